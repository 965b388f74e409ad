"""The event of which a trigger has made a call."""

import dataclasses

from .. import proto as pb


@dataclasses.dataclass(frozen=True, slots=True)
class Trigger:
    """Describes the event behind a call or a follow-up. Only the gateway sets it.

    Attributes:
        name: The trigger's name in the gateway's configuration.
        source: The verified sender of the event.
        subject: The event's subject, or "".
    """

    name: str
    source: str
    subject: str


def trigger_of(owner: pb.CallAssignment | pb.StoredEvent) -> Trigger | None:
    if not owner.HasField("trigger"):
        return None
    return Trigger(owner.trigger.name, owner.trigger.source, owner.trigger.subject)
