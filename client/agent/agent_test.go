package agent

import (
	"context"
	"io"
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
	if message != io.EOF || task != io.EOF {
		t.Errorf("message: %v; task: %v", message, task)
	}
}
