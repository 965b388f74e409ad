//go:build integration

package restarts

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// diaryFile has a line for each event of the clients.
const diaryFile = "diary.jsonl"

// The kinds of event.
const (
	// Of a creator:
	created = "created"
	handled = "handled"
	stopped = "stopped"
	// Of a worker:
	connected = "connected" // its Task names the launcher
	began     = "began"
	finished  = "finished"
	// Of a viewer:
	viewed = "viewed"
)

// outcome is how a task has ended.
type outcome struct {
	Status client.TaskStatus
	Reason string
}

type event struct {
	Kind, Task string
	PID        int
	At         time.Time
	Job        job     `json:",omitzero"`
	Outcome    outcome `json:",omitzero"`
	Launcher   string  `json:",omitzero"`
	Attempt    int     `json:",omitzero"`
}

// note appends an event to the diary of a directory.
func note(dir string, e event) error {
	e.PID, e.At = os.Getpid(), time.Now()
	file, err := os.OpenFile(filepath.Join(dir, diaryFile), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	// The empty line separates the event from one that a kill has cut short.
	line := bytes.NewBufferString("\n")
	encodeErr := json.NewEncoder(line).Encode(e)
	_, err = file.Write(line.Bytes())
	return errors.Join(encodeErr, err, file.Close())
}

// diary holds the events by their kind and their task, oldest first.
type diary map[string]map[string][]event

func readDiary(t *testing.T, dir string) diary {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, diaryFile))
	must(t, err)
	d := diary{}
	for line := range bytes.Lines(text) {
		var e event
		err := json.Unmarshal(line, &e)
		if err != nil {
			continue // the line is empty or incomplete
		}
		if d[e.Kind] == nil {
			d[e.Kind] = map[string][]event{}
		}
		d[e.Kind][e.Task] = append(d[e.Kind][e.Task], e)
	}
	return d
}

// count returns the number of events of a kind.
func (d diary) count(kind string) (n int) {
	for _, events := range d[kind] {
		n += len(events)
	}
	return n
}

// creatorStopped reports whether the process that created a task has been stopped.
func (d diary) creatorStopped(task string) bool {
	for _, e := range d[stopped][""] {
		if e.PID == d[created][task][0].PID {
			return true
		}
	}
	return false
}

// running returns the starts of the unfinished runs of a batch, by their launcher.
func (d diary) running(batch int) map[string][]event {
	runs := map[string][]event{}
	for task, starts := range d[began] {
		last := starts[len(starts)-1]
		if last.Job.Batch == batch && len(d[finished][task]) == 0 {
			runs[last.Launcher] = append(runs[last.Launcher], last)
		}
	}
	return runs
}
