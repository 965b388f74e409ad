"""A send: its options, its frame and its receipt."""

import asyncio
import functools
import hashlib
import logging
import os
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal, TypeAlias, TypedDict

from .. import proto as pb
from .._base import checks as check
from .._base.frozen import constructor
from .._base.posts import Batch
from .._base.time import Stopwatch
from ..errors import AetherError, InvalidArgument, NotSent, UnknownOutcome
from .messagetype import TYPES, MessageType

Outcome: TypeAlias = Literal["stored", "acked", "nacked", "timed_out"]

RETRY_WINDOW = 9 * 60
"""How long after its first write a send is retried. The gateway remembers ids for ten minutes."""

_MAX_MESSAGE_ID = 64
_MAX_SUBJECT_SEGMENTS = 20
_MAX_TRACKING = 3600
_TRACKING = {
    "first": pb.TRACKING_MODE_FIRST,
    "all": pb.TRACKING_MODE_ALL,
    "declared": pb.TRACKING_MODE_UNSPECIFIED,
}
_OUTCOMES: dict[int, Outcome] = {
    pb.SendReceipt.STATUS_ACKED: "acked",
    pb.SendReceipt.STATUS_NACKED: "nacked",
    pb.SendReceipt.STATUS_TIMED_OUT: "timed_out",
}

_REQUEST_KEY = "x-aether-request-key"
_MAX_REQUEST_KEY = 16 << 10
"""The limit of all metadata, in bytes."""


class SendOptions(TypedDict, total=False):
    """The keyword arguments of a send. Durations are in seconds.

    Attributes:
        type: The default is `opaque`, or the only type that an `event` or `metric` address accepts.
        message_id: An idempotency key; random by default. One above 64 bytes is replaced by its hex
            SHA-256.
        agent_scoped_id: All agents and tasks of this implementation share the id, and its first
            message counts. So do the processes of a service, and the windows of a user. It is true
            by default for an id that contains the key of a job, or the id of a pool's task, on
            which the client is working.
        request_key: Makes a request to an agent with a state safe to repeat, for example after a
            timeout. If the same user or program has already used the key with this subject, the
            agent sends its first reply again, and runs no handler. Other receivers only find the
            key in the metadata.
        subject: A dotted subject, which receivers can filter by.
        metadata: At most 64 keys and 16 KiB. No key may begin with `aether-`.
        ttl: The time after which the gateway no longer delivers the message.
        track: Wait for the first receiver, for all, or as the operators declared for the address.
        track_timeout: The time until the outcome is `timed_out`: 30 s by default, and at most an
            hour.
        workspace: The message's workspace, for a sender that has none.
        grant: The id of a grant, to send on behalf of its subject.
        fail_fast: Raise `Throttled` at once. The send may overtake earlier ones that wait.
        timeout: Bounds the send across reconnects. Its error says whether the message may be
            stored.
    """

    type: MessageType
    message_id: str
    agent_scoped_id: bool
    request_key: str
    subject: str
    metadata: Mapping[str, str] | None
    ttl: float | None
    track: Literal["first", "all", "declared"] | None
    track_timeout: float | None
    workspace: str
    grant: str
    fail_fast: bool
    timeout: float | None


@dataclass(frozen=True, slots=True)
class Receipt:
    """The outcome of a send.

    A nacked receipt has the receiver's own reason, or one of the gateway's.
    `no_eligible_subscribers` means that no subscriber was connected, or that no filter matched.
    `subscriber_left`, `lagged` and `gateway_lost` mean that a subscriber disconnected, fell behind,
    or was on a gateway that died; a send that waits for the first ack fails only with the last
    subscriber. `too_many_unacknowledged` means that a subscriber left 4,096 tracked broadcasts
    unanswered. `unfinished` means that a pool's worker nacked the last attempt, `queue_full` that a
    full pool dropped the job, and `expired` that the message expired. A retry with the same message
    id returns the first outcome, and delivers no second message.

    Attributes:
        duplicate: The gateway already had this message id, and did not store it again.
        outcome: `stored`, unless the send was tracked.
        reason: Why the outcome is `nacked`.
        acked: How many of the `eligible` receivers of a tracked send had acknowledged it.
        no_consumers: A tracked job is `nacked`, because its pool has no worker and is not durable.
            Any other send raises `NotFound` then.
        calls_only: The pool's connected members take only calls. The client also logs a warning.
    """

    message_id: str
    to: str
    duplicate: bool
    outcome: Outcome
    reason: str
    acked: int
    eligible: int
    no_consumers: bool
    calls_only: bool = False


_new_receipt = constructor(Receipt)


@functools.lru_cache(maxsize=256)
def _warn_once(pool: str) -> None:
    logging.getLogger("aether").warning(
        "the members of the pool %s take only calls, not messages; use client.call", pool
    )


def build_send(
    to: str, payload: check.Content, options: SendOptions, max_payload: int
) -> pb.UpstreamMessage:
    """Validates a send and returns its frame. The gateway checks the address grammar."""
    if options and (unknown := options.keys() - SendOptions.__optional_keys__):
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    frame = pb.UpstreamMessage()
    send = frame.send
    send.target_topic = check.text(
        "the address", to, check.MAX_ADDRESS, required=True, code="ERR_INVALID_TOPIC"
    )
    if isinstance(payload, dict | list):
        send.payload = check.as_json("the payload", payload, max_payload)
    else:
        send.payload = check.payload("the payload", payload, max_payload)
    kind = to.partition("::")[0]
    default = kind if kind in ("event", "metric") else "opaque"
    send.message_type = check.choice("type", options.get("type", default), TYPES)
    if "message_id" in options:
        send.message_id = _message_id(options["message_id"])
    else:
        send.message_id = _new_uuid()
    if not options:
        return frame
    send.subject = _subject(options.get("subject", ""))
    send.agent_scoped_id = bool(options.get("agent_scoped_id"))
    metadata = check.mapping("metadata", options.get("metadata"))
    if any(key.startswith("aether-") for key in metadata):
        raise InvalidArgument("metadata keys that begin with aether- are reserved")
    send.metadata.update(metadata)
    if "request_key" in options:
        key = check.text("request_key", options["request_key"], _MAX_REQUEST_KEY, required=True)
        send.metadata[_REQUEST_KEY] = key
    send.ttl_ms = check.milliseconds("ttl", options.get("ttl"))
    send.app_workspace = check.text("workspace", options.get("workspace", ""), check.MAX_ADDRESS)
    if grant := options.get("grant"):
        send.authorization.CopyFrom(on_behalf(grant))
    timeout_ms = check.milliseconds("track_timeout", options.get("track_timeout"), _MAX_TRACKING)
    if (track := options.get("track")) is not None:
        send.tracking.SetInParent()
        send.tracking.mode = check.choice("track", track, _TRACKING)
        send.tracking.timeout_ms = timeout_ms
    elif timeout_ms:
        raise InvalidArgument("track_timeout needs track")
    if (timeout := options.get("timeout")) is not None:
        check.seconds("timeout", timeout)
    return frame


def _new_uuid() -> str:
    """Returns a random UUID, in a third of the time of `str(uuid.uuid4())`."""
    h = os.urandom(16).hex()
    return f"{h[:8]}-{h[8:12]}-4{h[13:16]}-a{h[17:20]}-{h[20:]}"


def on_behalf(grant: str) -> pb.AuthorizationContext:
    grant_id = check.text("grant", grant, check.MAX_ID)
    return pb.AuthorizationContext(authority_mode="on_behalf_of", grant_id=grant_id)


def _message_id(given: str) -> str:
    """Hashes an id that is too long for the gateway, as all SDKs do."""
    encoded = check.utf8("message_id", given)
    if len(encoded) > _MAX_MESSAGE_ID:
        return hashlib.sha256(encoded).hexdigest()
    return check.text("message_id", given, _MAX_MESSAGE_ID, required=True)


def _subject(subject: str) -> str:
    segments = check.text("subject", subject, check.MAX_NAME, code="ERR_INVALID_TOPIC").split(".")
    if subject and (len(segments) > _MAX_SUBJECT_SEGMENTS or not all(segments)):
        raise InvalidArgument(
            f"a subject must have 1 to {_MAX_SUBJECT_SEGMENTS} non-empty segments",
            code="ERR_INVALID_TOPIC",
        )
    return subject


class Outgoing:
    """A send from its call to its outcome."""

    def __init__(self, frame: pb.UpstreamMessage, sequence: int, fail_fast: bool) -> None:
        self.frame = frame
        self.to: str = frame.send.target_topic
        self.message_id: str = frame.send.message_id
        self.request_id = frame.send.request_id = f"s{sequence:x}"
        self.size = frame.ByteSize()
        self.sequence = sequence
        self.fail_fast = fail_fast
        self.waits_for_log = False
        self.called = time.monotonic()
        self.outage_since: float | None = None
        self.is_post = False
        self.batch: Batch | None = None
        """Counts a post from its caller's return until the report of its outcome."""
        self.awaits_reply = False
        self.dropped = False
        """No receiver is left to answer this request."""
        self.result: asyncio.Future[Receipt] = asyncio.get_running_loop().create_future()
        self.admitted: asyncio.Future[None] | None = None
        """Set while the send waits for room in the queue."""
        self.timer: asyncio.TimerHandle | None = None
        self.in_flight = False
        """It is written in this session, and not answered."""
        self.writes = 0
        """The number of copies that the gateway may have stored."""
        self.first_write: Stopwatch | None = None
        self.delayed_since: float | None = None

    @property
    def deduplicated(self) -> bool:
        """Whether the gateway would still recognise a retry."""
        return self.first_write is None or self.first_write.elapsed() <= RETRY_WINDOW

    def release_caller(self) -> None:
        """Ends the caller's wait for room."""
        if self.admitted is not None and not self.admitted.done():
            self.admitted.set_result(None)

    def encode(self, resumes_from: int) -> bytes:
        """Returns the frame, and counts it."""
        send = self.frame.send
        send.await_reply = send.report_drop = self.awaits_reply
        send.sequence = 0 if self.fail_fast else self.sequence
        send.resumes_from = resumes_from
        if not self.writes:
            self.first_write = Stopwatch()
        self.writes += 1
        self.in_flight = True
        return self.frame.SerializeToString()

    def receipt(self, frame: pb.SendReceipt) -> Receipt:
        self.dropped = frame.dropped
        if frame.calls_only:
            _warn_once(self.to)
        return _new_receipt(
            self.message_id,
            self.to,
            frame.duplicate,
            _OUTCOMES.get(frame.status, "stored"),
            frame.reason,
            frame.acked,
            frame.eligible,
            frame.no_consumers,
            frame.calls_only,
        )

    def label(self, error: AetherError, *, not_stored: bool) -> AetherError:
        """Returns a copy of the error that names this send."""
        error = error._copy()
        error.to, error.message_id = self.to, self.message_id
        error.not_stored, error._deduplicated = not_stored, self.deduplicated
        return error

    def abandoned(self, reason: str) -> AetherError:
        """Returns the error of a send that the client gives up."""
        if self.writes:
            error = UnknownOutcome(f"may have been stored: {reason}", retryable=True)
            return self.label(error, not_stored=False)
        return self.label(NotSent(f"not sent: {reason}", retryable=True), not_stored=True)
