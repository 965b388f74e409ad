"""Carries a handler's W3C trace context, also through OpenTelemetry if the program has that."""

import contextvars
import re
import sys
from collections.abc import MutableMapping
from typing import Any

from .checks import MAX_METADATA, MAX_METADATA_KEYS

KEY = "traceparent"
"""The metadata key of a message's trace context."""
_FORM = re.compile(r"[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})")

_of_handler = contextvars.ContextVar("traceparent", default="")


def _module() -> Any:
    trace = sys.modules.get("opentelemetry.trace")
    # Another thread may still be importing it, and this function comes last.
    return trace if hasattr(trace, "use_span") else None


def outgoing() -> str:
    """Returns the traceparent of OpenTelemetry's current span, or ""."""
    trace = _module()
    if trace is None or not (span := trace.get_current_span().get_span_context()).is_valid:
        return ""
    return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}"


def current() -> str:
    """Returns the traceparent of the current span, or else that of the running handler, or ""."""
    return outgoing() or _of_handler.get()


def enter(traceparent: str) -> None:
    """Makes a trace context the current one for the rest of the task. Ignores a malformed one."""
    found = _FORM.match(traceparent)
    _of_handler.set(found[0] if found else "")
    if found is None or (trace := _module()) is None:
        return
    trace_id, span_id, flags = (int(part, 16) for part in found.groups())
    remote = trace.SpanContext(trace_id, span_id, True, trace.TraceFlags(flags))
    context = trace.set_span_in_context(trace.NonRecordingSpan(remote))
    sys.modules["opentelemetry.context"].attach(context)


def add_to(metadata: MutableMapping[str, str], traceparent: str) -> None:
    """Adds a trace context to a message's metadata, if that has none and has room for it."""
    if KEY in metadata or len(metadata) >= MAX_METADATA_KEYS:
        return
    size = sum(len((key + value).encode()) for key, value in metadata.items())
    if size + len(KEY) + len(traceparent) <= MAX_METADATA:
        metadata[KEY] = traceparent
