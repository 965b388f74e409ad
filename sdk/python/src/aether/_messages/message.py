"""A received message, and the ways to settle it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol, Unpack, cast

from .. import proto as pb
from .._base import fork
from .._base.checks import Content, describe
from .._base.time import from_milliseconds
from .acks import ACK, Settlement
from .messagetype import TYPES, MessageType
from .metric import Metric, decode_metric
from .outgoing import Receipt, SendOptions

_TYPE_NAMES = {number: cast(MessageType, name) for name, number in TYPES.items()}

CORRELATION_ID = "correlation-id"
REPLY_TO = "reply-to"


class RetryAfter(Exception):
    """Raise it in a handler to fail the attempt and name the delay before the next one.

    The delay is in seconds, and is capped at one hour. It adds no attempt.
    The SDK also finds it, and `Drop`, inside an exception group.
    """

    def __init__(self, delay: float, reason: object = "") -> None:
        super().__init__(delay, reason)
        self.delay = float(delay)
        self.reason = reason

    def __str__(self) -> str:
        return str(self.reason or _cause(self) or f"retry after {self.delay:g} s")


class Drop(Exception):
    """Raise it in a handler to reject the message, or fail the call, without a retry."""

    def __str__(self) -> str:
        return super().__str__() or _cause(self)


class DeadLetter(Drop):
    """Raise it in a handler if no further attempt can succeed, as with an undecodable payload.

    The gateway moves the message to the dead-letter queue at once, where an operator can read the
    error and replay the message. For a broadcast, a task or a call it acts like `Drop`.

    A replay has the original's id in the metadata `aether-replay-of`. If the message was sent under
    a grant, replay it within seven days of the grant's expiry.

    Dead letters that count against no workspace's quota share the gateway's
    `streams.retention.max_bytes`. Beyond that, the gateway deletes the oldest, and reports the
    loss.
    """


class Unhandled(DeadLetter):
    """Raise it in a handler that does not know a task's type or a message's subject.

    During a rolling deploy a newer worker may know it, so a pool's task or job returns to its pool.
    That uses no attempt for the first 20 times, which take about six minutes. For a request, and
    for all other work, it acts like `DeadLetter`.
    """


def _cause(error: Exception) -> str:
    """Describes the exception that an error was raised from; empty if there is none."""
    return "" if error.__cause__ is None else describe(error.__cause__)


@dataclass(frozen=True, slots=True)
class Principal:
    """A kind of principal, such as `user`, and its id."""

    type: str
    id: str


class Origin(Protocol):
    """The client that received a message."""

    def settle(self, message: Message, settlement: Settlement) -> None: ...

    async def send(self, to: str, payload: Content, options: SendOptions) -> Receipt: ...


class MessageFields:
    """The content of a message.

    Attributes:
        source: The sender's address, verified by the gateway.
        topic: The address that it was sent to.
        id: The sender's message id.
        attempt: 1 plus the number of attempts that failed by a nack or a crash. With `in_order`,
            it counts this client's tries instead.
    """

    __slots__ = ("_frame", "attempt", "id", "source", "topic")

    def __init__(self, frame: pb.IncomingMessage) -> None:
        self._frame = frame
        self.source: str = frame.source_topic
        self.topic: str = frame.topic
        self.id: str = frame.message_id
        self.attempt: int = frame.failed_attempts + 1

    def __repr__(self) -> str:
        return f"<Message {self.id} from {self.source} to {self.topic}>"

    @property
    def payload(self) -> bytes:
        return self._frame.payload

    @property
    def text(self) -> str:
        """The payload as UTF-8. Invalid bytes become U+FFFD."""
        return self._frame.payload.decode(errors="replace")

    def json(self) -> Any:
        """Parses the payload as JSON."""
        return json.loads(self._frame.payload)

    def metric(self) -> Metric:
        """Decodes the payload of a message of the type `metric`."""
        return decode_metric(self._frame)

    @property
    def key(self) -> str:
        """The same for every copy of this message, whichever replica has sent it.

        No other agent can produce it. Store it to recognise a repeat.
        """
        return self._frame.key or f"{self.source} {self.topic} {self.id}"

    @property
    def type(self) -> MessageType:
        return _TYPE_NAMES.get(self._frame.message_type, "opaque")

    @property
    def subject(self) -> str:
        return self._frame.subject

    @property
    def metadata(self) -> Mapping[str, str]:
        """Set by the sender, and not verified."""
        return dict(self._frame.metadata)

    @property
    def workspace(self) -> str:
        return self._frame.workspace

    @property
    def time(self) -> datetime | None:
        """When the gateway accepted the message."""
        return from_milliseconds(self._frame.timestamp_ms)

    @property
    def roles(self) -> tuple[str, ...]:
        """The roles of a sending user, verified by the gateway. Other users do not get them."""
        return tuple(self._frame.roles)

    @property
    def on_behalf_of(self) -> Principal | None:
        """The subject of the sender's grant, verified by the gateway."""
        subject = self._frame.on_behalf_subject
        return (
            Principal(subject.principal_type, subject.principal_id) if subject.ByteSize() else None
        )

    @property
    def redelivered(self) -> bool:
        """The gateway knows of an earlier delivery. False proves nothing after a crash."""
        return self._frame.redelivered

    @property
    def position(self) -> int | None:
        """The position in the gateway's log, if it is known."""
        return self._frame.position if self._frame.HasField("position") else None


class Message(MessageFields):
    """One delivery. Only the first call of `ack`, `nack`, `dead_letter` or `drop` has an effect."""

    __slots__ = ("_origin",)

    def __init__(self, frame: pb.IncomingMessage, origin: Origin) -> None:
        super().__init__(frame)
        self._origin = origin

    def ack(self) -> None:
        """Acknowledges the message, so that the gateway does not deliver it again."""
        self._settle(ACK)

    def nack(self, reason: object = "", *, retry_after: float = 0) -> None:
        """Fails the attempt. The next one follows after `retry_after` seconds, or a backoff."""
        self._settle(Settlement.retry(reason, retry_after))

    def dead_letter(self, reason: object = "") -> None:
        """Moves the message to the dead-letter queue without a further attempt."""
        self._settle(Settlement.dead_letter(reason))

    def drop(self, reason: object = "") -> None:
        """Rejects the message without a retry."""
        self._settle(Settlement.drop(reason))

    def _settle(self, settlement: Settlement) -> None:
        fork.check()
        self._origin.settle(self, settlement)

    async def reply(self, payload: Content, **options: Unpack[SendOptions]) -> Receipt:
        """Replies to the address in the `reply-to` metadata, or else to the sender.

        The gateway rejects a `reply-to` that is not the sender's own address.
        Without `fail_fast`, it retries for up to a minute while the log is unavailable.
        A request takes one reply; use a call to stream an answer.
        """
        received = self._frame.metadata
        options.setdefault("type", self.type)
        correlation = {CORRELATION_ID: received.get(CORRELATION_ID) or self.id}
        options["metadata"] = {**correlation, **(options.get("metadata") or {})}
        return await self._origin.send(received.get(REPLY_TO) or self.source, payload, options)
