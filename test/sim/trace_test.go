//go:build integration

package sim

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"
)

// trace holds the events of a run and the logs of its processes. It is safe for concurrent use.
type trace struct {
	mu   sync.Mutex
	text bytes.Buffer
}

// Write implements io.Writer.
func (t *trace) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.Write(p)
}

func (t *trace) note(format string, args ...any) {
	fmt.Fprintf(t, "time=%s %s\n", clock(time.Now()), fmt.Sprintf(format, args...))
}

func (t *trace) logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(t, &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey && a.Value.Kind() == slog.KindTime {
			a.Value = slog.StringValue(clock(a.Value.Time()))
		}
		return a
	}}))
}

// save writes the trace to a file that outlives the test, and returns its name.
func (t *trace) save(seed uint64) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	file, err := os.CreateTemp("", fmt.Sprintf("aether-sim-%d-*.log", seed))
	if err == nil {
		defer file.Close()
		_, err = file.Write(t.text.Bytes())
	}
	if err != nil {
		return fmt.Sprint("no file: ", err)
	}
	return file.Name()
}

// clock formats a virtual time. A bubble starts at midnight.
func clock(t time.Time) string {
	if t.IsZero() {
		return "never"
	}
	return t.UTC().Format("04:05.000")
}
