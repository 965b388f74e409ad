package calltrace

import (
	"context"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
)

// The bounds of one read of a call's events.
const (
	pageEvents = 1000
	pageBytes  = 1 << 20
)

// lifetime is a call's time from its creation, or from an explicit retry, to its end.
type lifetime struct {
	start   time.Time
	retried bool
	tokens  store.Tokens
}

// exportCall exports the span of a call or a task that has ended. An exported span cannot be extended, so each
// explicit retry gets another one below the first.
func (r *Recorder) exportCall(ctx context.Context, t *store.Task) {
	parent, _ := r.parentOf(t)
	life := r.readLifetime(ctx, t)
	span := &tracing.Recorded{
		Parent: parent, ID: callSpan(t), Start: life.start, End: t.EndedAt,
		Attributes: append(commonAttributes(t), attribute.String("aether.workspace", t.Workspace)),
	}
	if t.IsCall() {
		span.Name, span.Attributes = "invoke_agent "+t.Implementation, append(span.Attributes, callAttributes(t, life.tokens)...)
	} else {
		span.Name, span.Attributes = strings.TrimSpace("task "+t.Type), append(span.Attributes, attribute.String("aether.task.status", string(t.State)))
	}
	if life.retried {
		span.Parent, span.ID = within(parent, callSpan(t)), spanID(t, "retry", int64(t.Attempt))
	}
	if t.State == store.TaskFailed || t.State == store.TaskRejected {
		span.Failure = string(t.State)
	}
	r.tracer.Export(span)
}

func callAttributes(t *store.Task, tokens store.Tokens) []attribute.KeyValue {
	all := []attribute.KeyValue{
		attribute.String("gen_ai.operation.name", "invoke_agent"), attribute.String("gen_ai.agent.id", machine.QueueAddress(t)),
		attribute.String("aether.call.status", string(t.State)),
	}
	if t.ContextID != "" {
		all = append(all, attribute.String("gen_ai.conversation.id", t.ContextID))
	}
	if tokens != (store.Tokens{}) {
		all = append(all, attribute.Int64("gen_ai.usage.input_tokens", tokens.Input), attribute.Int64("gen_ai.usage.output_tokens", tokens.Output))
	}
	return all
}

// readLifetime returns what it can read, because a trace without its root is worse than one without tokens.
func (r *Recorder) readLifetime(ctx context.Context, t *store.Task) lifetime {
	life, cursor, ended := lifetime{start: t.CreatedAt}, store.TaskCursor{TaskID: t.ID}, false
	if !t.IsCall() && t.Attempt == 1 { // it has neither tokens nor a retry
		return life
	}
	for more := true; more; {
		pages, err := r.events.ReadTaskEvents(ctx, []store.TaskCursor{cursor}, pageEvents, pageBytes)
		if err != nil {
			break
		}
		for _, e := range pages[0].Events {
			if e.Attempt > t.Attempt {
				return life
			}
			if ended {
				life = lifetime{start: e.At, retried: true}
			}
			tokens := e.ReportedTokens()
			life.tokens.Input += tokens.Input
			life.tokens.Output += tokens.Output
			cursor.After, ended = e.Seq, e.Kind == store.EventStatus && store.TaskState(e.Name).Over()
		}
		more = pages[0].More
	}
	return life
}
