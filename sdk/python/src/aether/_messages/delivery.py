"""The client's state of a received message, and its memory of processed ones."""

import collections
import hashlib

from .. import proto as pb
from .._base.posts import WorkPosts
from .._base.work import WorkRun
from .acks import Verdict
from .message import Message, Origin

_SHARED_KINDS = ("ga::", "gu::", "uw::", "pg::", "metric::")


def key_of(frame: pb.IncomingMessage) -> bytes:
    """Identifies a message. Senders choose ids, so an id is unique only per sender and address."""
    name = f"{frame.key or frame.source_topic}\0{frame.topic}\0{frame.message_id}"
    return hashlib.blake2b(name.encode(), digest_size=16).digest()


class Delivery(Message):
    """A message with the state that the receiver keeps about it."""

    __slots__ = (
        "_delivered_attempt",
        "_handling",
        "_ids",
        "_job",
        "_key",
        "_posts",
        "_session",
        "_settled",
        "_shared",
        "_since",
        "_void",
        "_work",
    )

    def __init__(self, frame: pb.IncomingMessage, origin: Origin, session: int) -> None:
        super().__init__(frame, origin)
        self._key = key_of(frame)
        self._delivered_attempt = self.attempt
        """The gateway's count. With `in_order`, `attempt` is the client's."""
        self._session = session
        """The session that `_ids` belong to."""
        self._ids = [frame.delivery_id] if frame.delivery_id else []
        """The delivery ids of all its copies. A message that needs no ack has none."""
        self._shared = not self._ids or self.topic.startswith(_SHARED_KINDS)
        """It went to many receivers, and the gateway does not deliver it again."""
        self._job = False
        """It belongs to a pool, and counts against the prefetch."""
        self._posts: WorkPosts | None = None
        """Is set when the program gets the message."""
        self._handling = False
        """Its handler has started, and has not returned."""
        self._void = False
        """It belongs to an earlier history of the store, so its result does not count."""
        self._settled = False
        self._since = 0.0
        """When the job arrived or, later, started."""
        self._work: WorkRun | None = None

    def _begin_run(self) -> WorkRun:
        """Begins a run. A broadcast's receivers share its key, so they get no automatic keys."""
        stored_ms = self._frame.first_stored_ms or self._frame.timestamp_ms
        self._work = WorkRun(self.key, None if self._shared or not self.id else stored_ms)
        return self._work

    def _copy_for_retry(self) -> "Delivery":
        """Returns an unsettled copy, so that a late call on this one cannot end the next try."""
        frame = pb.IncomingMessage()
        frame.CopyFrom(self._frame)
        copy = Delivery(frame, self._origin, self._session)
        copy._ids, copy._delivered_attempt = self._ids, self._delivered_attempt
        return copy

    def _number_try(self, failed_tries: int, *, repeated: bool) -> None:
        self.attempt = failed_tries + 1
        self._frame.failed_attempts = failed_tries  # The blocking view reads the frame.
        self._frame.redelivered |= repeated


class DedupeWindow:
    """Remembers the verdicts on the latest processed messages, and forgets the oldest."""

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._verdicts: dict[bytes, Verdict] = {}
        self._order: collections.deque[bytes] = collections.deque()

    def clear(self) -> None:
        self._verdicts.clear()
        self._order.clear()

    def get(self, key: bytes) -> Verdict | None:
        return self._verdicts.get(key)

    def add(self, key: bytes, verdict: Verdict) -> None:
        if key not in self._verdicts:
            self._order.append(key)
        self._verdicts[key] = verdict
        if len(self._order) > self._limit:
            del self._verdicts[self._order.popleft()]
