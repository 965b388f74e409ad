package agent

import (
	"context"
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestMistakenRegistrationsPanic(t *testing.T) {
	a := New()
	OnMessage[int](a, "a.b", nil)
	OnTask[int](a, "a", nil)
	state := NewState[int](a)
	state.OnTimer("a", nil)
	for name, register := range map[string]func(){
		"an invalid pattern": func() { OnMessage[int](a, "#.b", nil) },
		"a repeated pattern": func() { OnRequest[int, int](a, "a.b", nil) },
		"a repeated type":    func() { OnTask[int](a, "a", nil) },
		"a second state":     func() { NewState[string](a) },
		"a repeated timer":   func() { state.OnTimer("a", nil) },
		"an empty user":      func() { ForUser("") },
		"an empty field":     func() { KeepUnknownFields("fax", "") },
	} {
		func() {
			defer func() { recover() }()
			register()
			t.Errorf("%s is accepted", name)
		}()
	}
}

func TestConfigureKeepsTheProgramsHandlers(t *testing.T) {
	o := client.Options{
		Handler:     func(context.Context, *client.Message) error { return io.EOF },
		TaskHandler: func(context.Context, *client.TaskRun) error { return io.EOF },
	}
	New().Configure(&o)
	message, task := o.Handler(t.Context(), &client.Message{}), o.TaskHandler(t.Context(), &client.TaskRun{})
	if message != io.EOF || task != io.EOF || !o.WaitForLog {
		t.Errorf("message: %v; task: %v; WaitForLog: %t", message, task, o.WaitForLog)
	}
}

func TestLogNamesRetryUnknownOnceWhereItWouldHelp(t *testing.T) {
	const pool = "tb::demo::worker"
	for name, test := range map[string]struct {
		retries  bool
		task     *client.TaskRun
		message  *client.Message
		warnings int
	}{
		"a pool's task":     {task: &client.TaskRun{Type: "new", Pool: "worker"}, warnings: 1},
		"a job":             {message: &client.Message{Topic: pool, Subject: "new"}, warnings: 1},
		"a targeted task":   {task: &client.TaskRun{Type: "new"}},
		"a request":         {message: &client.Message{Topic: pool, Subject: "new", Metadata: map[string]string{client.ReplyTo: "us::ann::1"}}},
		"the option is set": {retries: true, task: &client.TaskRun{Type: "new", Pool: "worker"}},
	} {
		var log strings.Builder
		o := client.Options{Logger: slog.New(slog.NewTextHandler(&log, nil))}
		(&Agent{RetryUnknown: test.retries}).Configure(&o)
		var err error
		for range 3 {
			if test.task != nil {
				err = o.TaskHandler(t.Context(), test.task)
			} else {
				err = o.Handler(t.Context(), test.message)
			}
		}
		if strings.Count(log.String(), "Agent.RetryUnknown") != test.warnings || !strings.HasSuffix(err.Error(), `"new"`) {
			t.Errorf("%s: the error is %v, and the log has %q", name, err, &log)
		}
	}
}
