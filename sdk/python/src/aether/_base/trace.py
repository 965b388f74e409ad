"""Carries the W3C trace context of OpenTelemetry, if the program has imported that."""

import sys
from typing import Any


def _module() -> Any:
    trace = sys.modules.get("opentelemetry.trace")
    # Another thread may still be importing it, and this function comes last.
    return trace if hasattr(trace, "use_span") else None


def outgoing() -> str:
    """Returns the traceparent of the current span, or ""."""
    trace = _module()
    if trace is None or not (span := trace.get_current_span().get_span_context()).is_valid:
        return ""
    return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}"


def enter(traceparent: str) -> None:
    """Makes a call's trace context the current one for the rest of the task."""
    trace = _module()
    if trace is None or not traceparent:
        return
    # The gateway has checked its form.
    _, trace_id, span_id, flags = (int(part, 16) for part in traceparent.split("-")[:4])
    remote = trace.SpanContext(trace_id, span_id, True, trace.TraceFlags(flags))
    context = trace.set_span_in_context(trace.NonRecordingSpan(remote))
    sys.modules["opentelemetry.context"].attach(context)
