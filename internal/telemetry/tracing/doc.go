// Package tracing creates OpenTelemetry spans for the steps of a message. The trace context in the
// message's metadata joins them, also across the log and between gateways. It also exports the
// [Recorded] spans of calls, tasks and launches.
//
// A nil [Tracer] and a nil [Span] disable tracing: their methods for messages do nothing and allocate nothing.
// The package reads encoded frames and imports none of our packages.
package tracing
