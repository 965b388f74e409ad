// Package calltrace turns the stored changes of calls, tasks and launches into spans. The gateway that stores a change
// exports its span, so a replay repeats none, and the SDKs need no tracer. All ids are hashes of what is stored, so the
// gateways need not talk to each other. No span has a request, an answer or the text of an error.
//
// The spans of a call have aether.call.id, aether.call.attempt and gen_ai.agent.name, and those of a task have
// aether.task.id and aether.task.attempt. The span of a whole task adds aether.workspace and aether.task.status. That
// of a whole call adds aether.workspace, aether.call.status, gen_ai.operation.name, gen_ai.agent.id,
// gen_ai.conversation.id, gen_ai.usage.input_tokens and gen_ai.usage.output_tokens. The span of a run has
// aether.worker, and for a call aether.call.turn. That of a step has aether.step.tries.
//
// A span is exported when it ends, so that of a whole task or call appears last. A task with a start time begins a new
// trace, because a recurring task would otherwise make an endless one.
package calltrace

import (
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
)

// Recorder makes the spans. Its methods are safe for concurrent use, do not block, and do nothing if it is nil.
type Recorder struct {
	tracer   *tracing.Tracer
	events   store.TaskEvents
	endLater func(*store.Task)
}

// New returns nil if the tracer is nil.
func New(tracer *tracing.Tracer, events store.TaskEvents, chores *chore.Queue) *Recorder {
	if tracer == nil {
		return nil
	}
	r := &Recorder{tracer: tracer, events: events}
	r.endLater = chore.Define(chores, r.exportCall)
	return r
}

// parentOf returns the parent of the span of a call, task or launch, and whether that is traced.
func (r *Recorder) parentOf(t *store.Task) (parent trace.SpanContext, traced bool) {
	if r == nil {
		return parent, false
	}
	switch text := t.Spec.Traceparent; {
	case text != "":
		parent = trace.SpanContextFromContext(propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{"traceparent": text}))
	case t.Link != "", t.Mode == store.TaskStart: // a traced parent or cause would have passed its context on
		return parent, false
	default:
		sum := sha256.Sum256([]byte(t.ID))
		parent = parent.WithTraceID(trace.TraceID(sum[:16]))
	}
	return parent, r.tracer.Samples(parent)
}

// spanID returns the id of a span of a call. kind and number tell the call's spans apart.
func spanID(t *store.Task, kind string, number int64) trace.SpanID {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %s", t.ID, number, kind))
	return trace.SpanID(sum[:8])
}

func callSpan(t *store.Task) trace.SpanID { return spanID(t, "call", 0) }

// turnSpan returns the id of the span of a running handler. A task that resumes keeps its turn, so its runs
// differ only in their start.
func turnSpan(t *store.Task) trace.SpanID {
	if t.IsCall() {
		return spanID(t, "turn", t.Turn)
	}
	return spanID(t, fmt.Sprint("attempt ", t.Attempt), t.ChangedAt.UnixMilli())
}

// within returns the context of a sampled span in the trace of another.
func within(other trace.SpanContext, id trace.SpanID) trace.SpanContext {
	return other.WithSpanID(id).WithTraceFlags(trace.FlagsSampled).WithRemote(false)
}

// Traceparent returns the W3C context of a call's current turn or of a running task's attempt. It returns "" if
// that is not traced.
func (r *Recorder) Traceparent(t *store.Task) string { return r.contextOf(t, turnSpan) }

// TraceparentOfWhole is [Recorder.Traceparent] for the span of the whole call or task.
func (r *Recorder) TraceparentOfWhole(t *store.Task) string { return r.contextOf(t, callSpan) }

func (r *Recorder) contextOf(t *store.Task, span func(*store.Task) trace.SpanID) string {
	parent, traced := r.parentOf(t)
	if !traced || t.Mode == store.TaskStart { // a process does not continue the trace that has launched it
		return ""
	}
	return fmt.Sprintf("00-%s-%s-01", parent.TraceID(), span(t))
}

// phaseNames has the name of the span for the time that a call spends in a state.
var phaseNames = map[store.TaskState]string{
	store.TaskQueued:            "queue",
	store.TaskRunning:           "turn",
	store.TaskWaitingInput:      "wait for input",
	store.TaskWaitingAuthority:  "wait for authority",
	store.TaskWaitingDependency: "wait for calls",
	store.TaskHibernated:        "sleep",
}

// phaseName is [phaseNames] for calls and tasks. It returns "" for a state without a span.
func phaseName(t *store.Task) string {
	switch {
	case !t.IsCall() && t.State == store.TaskRunning:
		return "attempt"
	case !t.IsCall() && t.State == store.TaskWaitingDependency:
		return "wait for tasks"
	}
	return phaseNames[t.State]
}

// Write exports the spans that a stored write of a task ends.
func (r *Recorder) Write(before *store.Task, w *store.TaskWrite) {
	after := &w.Task
	if w.Step != nil {
		r.Step(before, w.Step)
	}
	if before.State == after.State && before.Attempt == after.Attempt {
		return
	}
	parent, traced := r.parentOf(after)
	if !traced {
		return
	}
	if machine.Launching(before) && !machine.Launching(after) {
		r.exportLaunch(parent, before, after)
	}
	if after.Mode == store.TaskStart { // the rest of it is the life of a process
		return
	}
	if name := phaseName(before); name != "" {
		span := &tracing.Recorded{
			Name: name, Parent: within(parent, callSpan(before)), ID: spanID(before, "phase", before.Rev), Start: before.ChangedAt, End: after.ChangedAt,
			Attributes: commonAttributes(before),
		}
		if before.State == store.TaskRunning {
			span.ID, span.Failure = turnSpan(before), turnFailure(before, after)
			span.Attributes = append(span.Attributes, attribute.String("aether.worker", before.AssignedTo))
			if before.IsCall() {
				span.Attributes = append(span.Attributes, attribute.Int64("aether.call.turn", before.Turn))
			}
		}
		r.tracer.Export(span)
	}
	if after.State.Over() {
		r.endLater(new(*after))
	}
}

// exportLaunch exports the span of one attempt of a launch. A task that is its own launch has it below its own span.
func (r *Recorder) exportLaunch(parent trace.SpanContext, before, after *store.Task) {
	span := &tracing.Recorded{
		Name: "launch " + before.Implementation, Parent: parent, ID: spanID(before, "launch", before.Rev), Start: before.ChangedAt, End: after.ChangedAt,
		Attributes: append(commonAttributes(before), attribute.String("aether.worker", before.AssignedTo)), Failure: turnFailure(before, after),
	}
	if before.Mode != store.TaskStart {
		span.Parent = within(parent, callSpan(before))
	} else if before.Attempt == 1 {
		span.Start = before.CreatedAt // it includes the wait for an orchestrator
	}
	r.tracer.Export(span)
}

func turnFailure(before, after *store.Task) string {
	switch {
	case after.Replay.Losses > before.Replay.Losses:
		return "worker_lost"
	case after.State == store.TaskFailed, after.Attempt > before.Attempt:
		return "failed"
	}
	return ""
}

// Step exports the span of a step that has just been stored.
func (r *Recorder) Step(t *store.Task, step *store.CallStep) {
	parent, traced := r.parentOf(t)
	if !traced {
		return
	}
	span := &tracing.Recorded{
		Name: "step " + step.Name, Parent: within(parent, turnSpan(t)), ID: spanID(t, "step "+step.Name, 0),
		Start: time.UnixMilli(step.SavedMS - step.DurationMS), End: time.UnixMilli(step.SavedMS),
		Attributes: append(commonAttributes(t), attribute.Int("aether.step.tries", int(max(step.Tries, 1)))),
	}
	if step.Failed { // a step succeeds once, but can fail many times
		span.ID, span.Failure = spanID(t, "step "+step.Name, step.SavedMS), "failed"
	}
	r.tracer.Export(span)
}

func commonAttributes(t *store.Task) []attribute.KeyValue {
	if !t.IsCall() {
		return []attribute.KeyValue{attribute.String("aether.task.id", t.ID), attribute.Int("aether.task.attempt", int(t.Attempt))}
	}
	return []attribute.KeyValue{
		attribute.String("aether.call.id", t.ID), attribute.Int("aether.call.attempt", int(t.Attempt)), attribute.String("gen_ai.agent.name", t.Implementation),
	}
}
