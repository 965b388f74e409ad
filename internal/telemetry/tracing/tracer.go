package tracing

import (
	"context"
	"fmt"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Options configure a [Tracer]. Endpoint is required.
type Options struct {
	// Endpoint and HTTP are those of a [Destination].
	Endpoint string
	HTTP     bool
	// OneIn samples one in this many messages without a trace context; at least 1. A message with one
	// follows its sampling decision.
	OneIn int64
	// CallsOneIn is the same for tasks and trees of calls.
	CallsOneIn int64
	// StandardSampler leaves the sampling to OTEL_TRACES_SAMPLER, in place of both.
	StandardSampler bool
	// Instance and Version name the gateway.
	Instance, Version string
	// Failed receives the reason when spans are lost; it may be nil.
	Failed func(error)
}

// Tracer creates spans and exports them in batches in the background. Its queue is bounded and
// drops further spans. Methods are safe for concurrent use.
type Tracer struct {
	provider *sdk.TracerProvider
	tracer   trace.Tracer
	recorder trace.Tracer // of recorded spans; it shares the queue of provider
}

// Open returns a tracer. It connects in the background. It must be closed. The library
// applies further OTEL_ variables, such as headers and certificates.
func Open(ctx context.Context, o Options) (*Tracer, error) {
	var exporter sdk.SpanExporter
	var err error
	if o.HTTP {
		exporter, err = otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(o.Endpoint))
	} else {
		exporter, err = otlptracegrpc.New(ctx, otlptracegrpc.WithEndpointURL(o.Endpoint))
	}
	if err != nil {
		return nil, fmt.Errorf("tracing: %w", err)
	}
	return open(sdk.WithBatcher(reportingExporter{exporter, o.Failed}), o), nil
}

// reportingExporter passes export failures to a callback.
type reportingExporter struct {
	sdk.SpanExporter
	failed func(error)
}

// ExportSpans implements [sdk.SpanExporter].
func (e reportingExporter) ExportSpans(ctx context.Context, spans []sdk.ReadOnlySpan) error {
	if err := e.SpanExporter.ExportSpans(ctx, spans); err != nil && e.failed != nil {
		e.failed(err)
	}
	return nil // it is reported; the library must not log it again
}

func open(to sdk.TracerProviderOption, o Options) *Tracer {
	// OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES come last, and so override the defaults.
	options := []sdk.TracerProviderOption{to, sdk.WithResource(resource.NewSchemaless(append([]attribute.KeyValue{
		attribute.String("service.name", "aether-gateway"), attribute.String("service.instance.id", o.Instance),
		attribute.String("service.version", o.Version),
	}, resource.Environment().Attributes()...)...))}
	newProvider := func(oneIn int64, own ...sdk.TracerProviderOption) *sdk.TracerProvider {
		if !o.StandardSampler {
			own = append(own, sdk.WithSampler(sdk.ParentBased(sdk.TraceIDRatioBased(1/float64(max(oneIn, 1))))))
		}
		return sdk.NewTracerProvider(append(own, options...)...)
	}
	const scope = "github.com/aether-gateway/gateway"
	messages, calls := newProvider(o.OneIn), newProvider(o.CallsOneIn, sdk.WithIDGenerator(chosenIDs{}))
	return &Tracer{provider: messages, tracer: messages.Tracer(scope), recorder: calls.Tracer(scope)}
}

// Close exports the queued spans until ctx ends, and stops.
func (t *Tracer) Close(ctx context.Context) error {
	if t == nil {
		return nil
	}
	return t.provider.Shutdown(ctx)
}

// Span is one step in the handling of a message. Its methods are safe for concurrent use. Only the
// first call of End has an effect.
type Span struct {
	t    *Tracer
	ctx  context.Context
	span trace.Span
}

// carrier reads and writes the trace context in a message's metadata.
var carrier = propagation.TraceContext{}

// Start begins a span in the trace that a message's metadata names, or in a new trace. It returns
// nil if the message is not sampled.
func (t *Tracer) Start(name string, metadata map[string]string) *Span {
	if t == nil {
		return nil
	}
	ctx := carrier.Extract(context.Background(), propagation.MapCarrier(metadata))
	return t.start(ctx, name)
}

func (t *Tracer) start(ctx context.Context, name string, options ...trace.SpanStartOption) *Span {
	ctx, span := t.tracer.Start(ctx, name, options...)
	if !span.IsRecording() {
		return nil
	}
	return &Span{t: t, ctx: ctx, span: span}
}

// Child begins a span within this one.
func (s *Span) Child(name string) *Span {
	if s == nil {
		return nil
	}
	return s.t.start(s.ctx, name)
}

// Inject returns a copy of the metadata that names this span as the parent of the message's next
// step.
func (s *Span) Inject(metadata map[string]string) map[string]string {
	if s == nil {
		return metadata
	}
	own := make(map[string]string, len(metadata)+2)
	for k, v := range metadata {
		own[k] = v
	}
	carrier.Inject(s.ctx, propagation.MapCarrier(own))
	return own
}

// Of records the message id and the kind of its address.
func (s *Span) Of(messageID, prefix string) {
	if s != nil {
		s.span.SetAttributes(attribute.String("messaging.message.id", messageID), attribute.String("aether.prefix", prefix))
	}
}

// End ends the span. outcome is "" for success, and otherwise describes the failure.
func (s *Span) End(outcome string) {
	if s == nil {
		return
	}
	if outcome != "" {
		s.span.SetStatus(codes.Error, outcome)
	}
	s.span.End()
}
