//go:build integration

package restarts

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	workspace = "studio"
	// creators and workers are the two implementations.
	creators, workers = "producer", "render"
	// frames is the number of reports of a task.
	frames = 5
	// badScene is the reason of a task that must fail.
	badScene = "the scene has no camera"
)

// job is a user's order to a creator, and the payload of its task.
type job struct {
	Number, Batch, Attempts int
	User                    string
	Length                  time.Duration
	Fails                   bool
}

// runCreator creates a task for each job, and handles the ends of its tasks. It keeps no state.
func runCreator() error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := client.Connect(ctx, client.Options{})
	if err != nil {
		return err
	}
	for m := range c.Messages(ctx) {
		if m.Source == os.Getenv("AETHER_IDENTITY") {
			settle(m, handleEnd(m))
		} else {
			settle(m, createTask(context.Background(), c, m))
		}
	}
	err = c.Close(context.Background())
	return errors.Join(err, note(".", event{Kind: stopped}))
}

func settle(m *client.Message, err error) {
	if err != nil {
		log.Print(err)
		m.Nack(err.Error())
		return
	}
	m.Ack()
}

// createTask replies with the task's id.
func createTask(ctx context.Context, c *client.Client, m *client.Message) error {
	var j job
	err := json.Unmarshal(m.Payload, &j)
	if err != nil {
		return err
	}
	id, err := c.CreateTask(ctx, client.TaskSpec{
		Pool: workers, Type: "scene", Key: fmt.Sprint(j.Number), Payload: m.Payload, Attempts: j.Attempts, Viewer: j.User, Notify: true,
	})
	if err != nil {
		return err
	}
	err = note(".", event{Kind: created, Task: id, Job: j})
	if err != nil {
		return err
	}
	_, err = m.Reply(ctx, []byte(id))
	return err
}

func handleEnd(m *client.Message) error {
	var end struct {
		ID string `json:"task_id"`
		outcome
	}
	err := json.Unmarshal(m.Payload, &end)
	if err != nil {
		return err
	}
	if m.Subject != "task."+string(end.Status) {
		return fmt.Errorf("the end %s has the subject %q", m.Payload, m.Subject)
	}
	return note(".", event{Kind: handled, Task: end.ID, Outcome: end.outcome})
}

func runWorker(launcher, slots string) error {
	maxTasks, err := strconv.Atoi(slots)
	if err != nil {
		return err
	}
	handler := func(ctx context.Context, task *client.TaskRun) error { return render(ctx, task, launcher) }
	return client.Run(context.Background(), client.Options{MaxTasks: maxTasks, TaskHandler: handler}, nil)
}

// render begins its last frame only after the fault of its batch has begun. So the fault meets running
// tasks on a machine of any speed.
func render(ctx context.Context, task *client.TaskRun, launcher string) error {
	var j job
	err := json.Unmarshal(task.Payload, &j)
	if err != nil {
		return err
	}
	err = note(".", event{Kind: began, Task: task.ID, Job: j, Launcher: launcher, Attempt: task.Attempt})
	if err != nil {
		return err
	}
	for frame := 1; frame <= frames; frame++ {
		if frame == frames {
			awaitFile(ctx, releaseFile(j.Batch))
		}
		if !delay.Sleep(ctx, j.Length/frames) {
			return ctx.Err()
		}
		err = task.Report(ctx, client.Progress{Summary: "Rendering", Completion: float64(frame) / frames})
		if err != nil {
			return err
		}
	}
	err = note(".", event{Kind: finished, Task: task.ID, Attempt: task.Attempt})
	if err == nil && j.Fails {
		return client.Drop(errors.New(badScene))
	}
	return err
}

// releaseFile exists once the tasks of a batch may end.
func releaseFile(batch int) string { return fmt.Sprint("released-", batch) }

func awaitFile(ctx context.Context, name string) {
	for {
		_, err := os.Stat(name)
		if err == nil || !delay.Sleep(ctx, 50*time.Millisecond) {
			return
		}
	}
}
