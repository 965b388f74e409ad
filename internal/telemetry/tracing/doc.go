// Package tracing creates OpenTelemetry spans for the steps of a message. The trace context in the
// message's metadata joins them, also across the log and between gateways. It also exports the
// [Recorded] spans of calls, tasks and launches.
//
// A nil [Tracer] and a nil [Span] disable tracing: their methods for messages do nothing and allocate nothing.
// The package reads encoded frames and imports none of our packages.
//
// The exporter reads OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES. Progress reports and key-value operations have no
// spans.
package tracing
