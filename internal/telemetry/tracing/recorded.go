package tracing

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
)

// Recorded is a span of a call, task or launch that is reported after its end. Its maker chooses the ids, so that the spans of
// different gateways fit together.
type Recorded struct {
	Name string
	// Parent has only the trace id if the span is a root.
	Parent     trace.SpanContext
	ID         trace.SpanID
	Start, End time.Time
	Attributes []attribute.KeyValue
	// Failure is the class of the span's error, or empty.
	Failure string
}

// Samples reports whether the recorded spans below a parent are exported.
func (t *Tracer) Samples(parent trace.SpanContext) bool {
	probe := t.begin(&Recorded{Parent: parent}) // it never ends, so it is not exported
	return probe.SpanContext().IsSampled()
}

// Export queues a span, if it is sampled. It does not block.
func (t *Tracer) Export(r *Recorded) {
	span := t.begin(r)
	if r.Failure != "" {
		span.SetAttributes(attribute.String("error.type", r.Failure))
		span.SetStatus(codes.Error, r.Failure)
	}
	end := r.End
	if end.Before(r.Start) { // the two times may be from the clocks of different gateways
		end = r.Start
	}
	span.End(trace.WithTimestamp(end))
}

func (t *Tracer) begin(r *Recorded) trace.Span {
	ctx := context.WithValue(context.Background(), chosenIDs{}, r)
	if r.Parent.IsValid() {
		ctx = trace.ContextWithSpanContext(ctx, r.Parent)
	}
	_, span := t.recorder.Start(ctx, r.Name, trace.WithTimestamp(r.Start), trace.WithAttributes(r.Attributes...))
	return span
}

// chosenIDs is the id generator of recorded spans, and the context key of the span that begins.
type chosenIDs struct{}

func (chosenIDs) NewIDs(ctx context.Context) (trace.TraceID, trace.SpanID) {
	r, _ := ctx.Value(chosenIDs{}).(*Recorded)
	return r.Parent.TraceID(), r.ID
}

func (c chosenIDs) NewSpanID(ctx context.Context, _ trace.TraceID) trace.SpanID {
	_, id := c.NewIDs(ctx)
	return id
}
