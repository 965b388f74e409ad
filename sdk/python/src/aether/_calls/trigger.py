"""The event of which a trigger has made a call."""

import dataclasses
from datetime import datetime

from .. import proto as pb
from .._base.pickles import loads_older_pickles
from .._base.time import from_milliseconds


@loads_older_pickles
@dataclasses.dataclass(frozen=True, slots=True)
class Trigger:
    """Describes the event behind a call or a follow-up. Only the gateway sets it.

    A trigger compares the numbers in its key as text, so 8.0 differs from 8. Its calls have the
    task type `trigger:NAME`. A payload that is not UTF-8 text has the media type
    `application/octet-stream`.

    Attributes:
        name: The trigger's name in the gateway's configuration.
        source: The verified sender of the event.
        subject: The event's subject, or "".
        id: The event's message id; "" if the call was stored without it.
        time_ms: `time` in Unix milliseconds, or 0.
    """

    name: str
    source: str
    subject: str
    # Programs compare a trigger with one of three fields, and turn its fields into JSON.
    id: str = dataclasses.field(default="", compare=False)
    time_ms: int = dataclasses.field(default=0, compare=False)

    @property
    def time(self) -> datetime | None:
        """When the gateway accepted the event; None if the call was stored without it."""
        return from_milliseconds(self.time_ms)


def trigger_of(owner: pb.CallAssignment | pb.StoredEvent) -> Trigger | None:
    if not owner.HasField("trigger"):
        return None
    wire = owner.trigger
    return Trigger(wire.name, wire.source, wire.subject, wire.event_id, wire.at_ms)
