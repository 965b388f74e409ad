"""The payload of a message to the metrics bridges."""

import functools
import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from google.protobuf.message import DecodeError

from .. import proto as pb
from ..errors import InvalidArgument


class MetricEntry(NamedTuple):
    """One measured quantity. The metrics bridge defines what `kind` means."""

    name: str
    qty: float
    kind: str = ""


@dataclass(frozen=True, slots=True)
class Metric:
    """1 to 1,024 quantities, with at most 64 labels in `metadata`. The gateway sets `workspace`."""

    entries: Sequence[MetricEntry]
    metadata: Mapping[str, str] = field(default_factory=dict)
    trace_id: str = ""


@functools.lru_cache(maxsize=256)
def _warn_once(name: str) -> None:
    logging.getLogger("aether").warning("the metric entry %r has no quantity and is left out", name)


def encode_metric(metric: Metric | Mapping[str, float | None]) -> bytes | None:
    """Leaves out each entry without a quantity, and returns None if that leaves no entry."""
    try:
        if isinstance(metric, Mapping):
            given = [(name, qty, "") for name, qty in metric.items()]
            metric = Metric([])
        else:
            given = [(entry.name, entry.qty, entry.kind) for entry in metric.entries]
        entries = []
        for name, qty, kind in given:
            if qty is None:  # Protobuf would send it as 0.
                _warn_once(name)
            else:
                entries.append(pb.MetricEntry(name=name, qty=qty, kind=kind))
        encoded = pb.Metric(entries=entries, metadata=metric.metadata, trace_id=metric.trace_id)
    except (AttributeError, OverflowError, TypeError, ValueError) as error:
        raise InvalidArgument(f"expected a Metric, or a dict of numbers: {error}") from None
    return None if given and not entries else encoded.SerializeToString()


def decode_metric(frame: pb.IncomingMessage) -> Metric:
    if frame.message_type != pb.MESSAGE_TYPE_METRIC:
        raise InvalidArgument("the message is not a metric")
    try:
        metric = pb.Metric.FromString(frame.payload)
    except DecodeError:
        raise InvalidArgument("the payload is not a metric") from None
    entries = [MetricEntry(e.name, e.qty, e.kind) for e in metric.entries]
    return Metric(entries, dict(metric.metadata), metric.trace_id)
