package create

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// causeTimeout bounds how long tracing delays a launch. After it, the launch has no span.
const causeTimeout = 500 * time.Millisecond

func validTraceparent(text string) bool {
	return text != "" && len(text) <= machine.MaxText &&
		trace.SpanContextFromContext(propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{"traceparent": text})).IsValid()
}

// traceparentOf returns the trace context that a new task or call continues, or "". A task with a start time does not
// continue that of its creator's handler, because a timer that sets itself again would make one endless trace.
func traceparentOf(r *aetherv1.CreateTaskRequest) string {
	inherited := r.GetTraceparent()
	if r.GetStartAtMs() != 0 {
		inherited = ""
	}
	for _, text := range [...]string{r.GetCall().GetTraceparent(), r.GetMetadata()["traceparent"], inherited} { // A2A and MCP use the metadata
		if validTraceparent(text) {
			return text
		}
	}
	return ""
}

// traceLaunch puts a new launch into the trace of the work that waits for it.
func (s *Service) traceLaunch(ctx context.Context, launch *store.Task) {
	if s.o.Traces == nil || launch.Mode != store.TaskStart {
		return
	}
	if cause := s.causeOf(ctx, launch); validTraceparent(cause) {
		launch.Spec.Traceparent = cause
	}
}

// causeOf returns the trace context of the first queued task of a launch's target, or else that of its oldest
// pending message. It returns "" if a lookup fails.
func (s *Service) causeOf(ctx context.Context, launch *store.Task) string {
	to, err := address.Parse(launch.Target)
	if err != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, causeTimeout)
	defer cancel()
	queue := store.TaskFilter{Target: launch.Target, Modes: []store.TaskMode{store.TaskTargeted}}
	if to.Prefix() == address.PrefixTaskBroadcast {
		queue = store.TaskFilter{Workspaces: []string{launch.Workspace}, Implementation: launch.Implementation, Modes: []store.TaskMode{store.TaskPool}}
	}
	first, _ := s.o.Store.QueuedTasks(ctx, queue, 1)
	switch {
	case len(first) > 0:
		return s.o.Traces.TraceparentOfWhole(&first[0])
	case s.o.PendingTrace == nil:
		return ""
	}
	return s.o.PendingTrace(ctx, to)
}
