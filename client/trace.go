package client

import (
	"context"
	"regexp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// traceparentName is the metadata key of a message's trace context.
const traceparentName = "traceparent"

// traceparentForm matches the part of a W3C trace context that all its versions have.
var traceparentForm = regexp.MustCompile(`^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}`)

type traceparentKey struct{}

// ContextWithTraceparent returns a context whose messages, tasks and calls continue the trace of a W3C trace context.
// The context of a handler already has the trace of its message, task or call. With an empty or malformed
// traceparent, the result has no trace.
func ContextWithTraceparent(ctx context.Context, traceparent string) context.Context {
	if traceparent != "" {
		traceparent = traceparentForm.FindString(traceparent)
	}
	if traceparent == TraceparentFromContext(ctx) {
		return ctx
	}
	return context.WithValue(ctx, traceparentKey{}, traceparent)
}

// TraceparentFromContext returns the W3C trace context of a handler or of [ContextWithTraceparent], or "". Pass it to
// an OpenTelemetry propagator to put your own spans into the trace.
func TraceparentFromContext(ctx context.Context) string {
	traceparent, _ := ctx.Value(traceparentKey{}).(string)
	return traceparent
}

// WithTraceOf makes a message continue the trace of a context. [Client.Send] does so for its own context, so only
// [Client.PrepareSend] needs it. Pass it after any [WithMetadata].
func WithTraceOf(ctx context.Context) SendOption {
	return func(msg *aetherv1.SendMessage) { continueTrace(ctx, msg) }
}

// continueTrace adds a context's trace to a message that has none, if its metadata has room for that.
func continueTrace(ctx context.Context, msg *aetherv1.SendMessage) {
	traceparent := TraceparentFromContext(ctx)
	if traceparent == "" {
		return
	}
	size := len(traceparentName) + len(traceparent)
	for key, value := range msg.GetMetadata() {
		if key == traceparentName {
			return
		}
		size += len(key) + len(value)
	}
	if len(msg.GetMetadata()) < maxMetadataKeys && size <= maxMetadataBytes {
		WithMetadata(map[string]string{traceparentName: traceparent})(msg)
	}
}
