package create

import (
	"context"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestTraceThatATaskContinues(t *testing.T) {
	t.Parallel()
	const inherited, chosen = "00-0123456789abcdef0123456789abcdef-0000000000000001-01", "00-0123456789abcdef0123456789abcdef-0000000000000002-01"
	metadata := map[string]string{"traceparent": chosen}
	for name, c := range map[string]struct {
		request *aetherv1.CreateTaskRequest
		want    string
	}{
		"that of the handler": {&aetherv1.CreateTaskRequest{Traceparent: inherited}, inherited},
		"malformed":           {&aetherv1.CreateTaskRequest{Traceparent: "00-1"}, ""},
		"the metadata":        {&aetherv1.CreateTaskRequest{Traceparent: inherited, Metadata: metadata}, chosen},
		"a call's option":     {&aetherv1.CreateTaskRequest{Traceparent: inherited, Call: &aetherv1.CallRequest{Traceparent: chosen}}, chosen},
		"a timer":             {&aetherv1.CreateTaskRequest{Traceparent: inherited, StartAtMs: 1}, ""},
		"a timer's metadata":  {&aetherv1.CreateTaskRequest{Metadata: metadata, StartAtMs: 1}, chosen},
	} {
		if got := traceparentOf(c.request); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// emptyQueues has no queued task.
type emptyQueues struct{ unusedStore }

func (emptyQueues) QueuedTasks(context.Context, store.TaskFilter, int) ([]store.Task, error) {
	return nil, nil
}

func TestALaunchContinuesTheTraceOfItsPendingMessage(t *testing.T) {
	t.Parallel()
	const agent, cause = "ag::w::account::ann", "00-0123456789abcdef0123456789abcdef-0000000000000001-01"
	s := &Service{o: Options{Store: emptyQueues{}, Traces: &calltrace.Recorder{}}}
	s.o.PendingTrace = func(_ context.Context, a address.Address) string { return map[string]string{agent: cause}[a.String()] }
	for target, want := range map[string]string{agent: cause, "ag::w::account::bob": ""} {
		launch := store.Task{Mode: store.TaskStart, Target: target}
		s.traceLaunch(t.Context(), &launch)
		if got := launch.Spec.Traceparent; got != want {
			t.Errorf("the launch of %s continues %q, want %q", target, got, want)
		}
	}
}
