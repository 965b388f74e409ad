"""Acknowledgements: how a delivery ends, and how the gateway learns of it."""

import collections
import dataclasses
import enum
import math
import time
from collections.abc import Iterator, Sequence
from typing import Self, TypeVar

from .. import proto as pb
from .._base import checks as check

T = TypeVar("T")

_MAX_DELAY = 3600.0
_IDS_PER_FRAME = 1000
_NACKS_PER_FRAME = check.MAX_FRAME // 2 // check.MAX_REASON


class Verdict(enum.Enum):
    ACKED = enum.auto()
    REQUEUED = enum.auto()
    DROPPED = enum.auto()
    RELEASED = enum.auto()
    """A job that returns to its pool at no cost."""


@dataclasses.dataclass(frozen=True, slots=True)
class Settlement:
    """How a delivery ended. A delay of 0 leaves the backoff to the gateway."""

    verdict: Verdict
    reason: str = ""
    delay: float = 0
    is_dead_letter: bool = False
    """With `REQUEUED`, it asks the gateway to skip the remaining attempts."""
    is_unhandled: bool = False
    """With `REQUEUED`, it leaves a job to a newer worker."""
    is_chosen: bool = True
    """False if the reason is an exception's text, which `tasks.hide_errors` keeps from users."""
    tries: int = 1
    """The tries of `in_order` that a dead letter has had."""

    @property
    def asks_for_retry(self) -> bool:
        return self.verdict is Verdict.REQUEUED and not self.is_dead_letter

    @classmethod
    def retry(cls, reason: object, delay: float = 0) -> Self:
        delay = min(delay, _MAX_DELAY) if delay > 0 else 0
        return cls(Verdict.REQUEUED, check.diagnostic(reason), delay)

    @classmethod
    def dead_letter(cls, reason: object) -> Self:
        return cls(Verdict.REQUEUED, check.diagnostic(reason), is_dead_letter=True)

    @classmethod
    def drop(cls, reason: object) -> Self:
        return cls(Verdict.DROPPED, check.diagnostic(reason))


ACK = Settlement(Verdict.ACKED)
RELEASE = Settlement(Verdict.RELEASED)


class AckLog:
    """The open deliveries of one session, and the settlements that are not written yet."""

    def __init__(self) -> None:
        self.last = 0
        """The highest delivery id so far."""
        self.windowed = 0
        """The number of open deliveries that count against `max_unacked`."""
        self.closing = False
        """The next flush announces that the client ends the session on purpose."""
        self.retrying = False
        """That announcement says that the client was retrying a message in place."""
        self.reports_tries = False
        """The session supports reports of failed tries."""
        self._tries: list[pb.DeliveryAck] = []
        self._open: collections.OrderedDict[int, bool] = collections.OrderedDict()
        self._acked: list[int] = []
        self._released: list[int] = []
        self._nacks: list[pb.Nack] = []

    def received(self, delivery_id: int, windowed: bool) -> None:
        self.last = delivery_id
        self._open[delivery_id] = windowed
        self.windowed += windowed

    def tried(self, delivery_id: int, tries: int, reason: str, *nack: pb.Nack) -> None:
        """Records the failed tries of a delivery, in a frame that also has its nack, if any."""
        report = pb.FailedTry(delivery_id=delivery_id, tries=tries, reason=reason)
        self._tries.append(pb.DeliveryAck(failed_try=report, nack=nack))

    def settle(self, delivery_id: int, settlement: Settlement) -> None:
        if delivery_id not in self._open:
            return
        self.windowed -= self._open.pop(delivery_id)
        if settlement.verdict is Verdict.ACKED:
            self._acked.append(delivery_id)
        elif settlement.verdict is Verdict.RELEASED:
            self._released.append(delivery_id)
        else:
            nack = pb.Nack(
                delivery_id=delivery_id,
                reason=settlement.reason,
                requeue=settlement.verdict is Verdict.REQUEUED,
                retry_after_ms=math.ceil(settlement.delay * 1000),
                dead_letter=settlement.is_dead_letter,
                unhandled=settlement.is_unhandled,
                chosen=settlement.is_chosen,
            )
            # The gateway keeps only the latest report, so no other must come between these two.
            if self.reports_tries and settlement.is_dead_letter and settlement.tries > 1:
                self.tried(delivery_id, settlement.tries, settlement.reason, nack)
            else:
                self._nacks.append(nack)

    def flush(self) -> list[pb.DeliveryAck]:
        """Returns the frames for the new settlements.

        Nacks and releases go first, so that a cumulative ack never covers an unprocessed delivery.
        """
        if not (self._tries or self._nacks or self._released or self._acked or self.closing):
            return []
        frames = self._tries
        frames += (pb.DeliveryAck(nack=some) for some in _chunks(self._nacks, _NACKS_PER_FRAME))
        frames += (pb.DeliveryAck(released=ids) for ids in _chunks(self._released, _IDS_PER_FRAME))
        if self._acked:
            up_to = next(iter(self._open)) - 1 if self._open else self.last
            beyond = sorted(i for i in self._acked if i > up_to)
            if len(beyond) < len(self._acked):
                frames.append(pb.DeliveryAck(up_to=up_to))
            frames += (pb.DeliveryAck(ids=ids) for ids in _chunks(beyond, _IDS_PER_FRAME))
        if self.closing:
            frames.append(pb.DeliveryAck(closing=True, retrying=self.retrying))
        self._tries, self._nacks, self._released, self._acked = [], [], [], []
        self.closing = False
        return frames


@dataclasses.dataclass(frozen=True, slots=True)
class _LoggedNack:
    settlement: Settlement
    attempt: int
    session: int
    at: float


class NackLog:
    """Remembers the latest nacks, because a broken connection may lose them.

    If a later session delivers the same attempt, the client repeats the nack and does not run the
    handler again.
    """

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._nacks: collections.OrderedDict[bytes, _LoggedNack] = collections.OrderedDict()

    def add(self, key: bytes, attempt: int, session: int, settlement: Settlement) -> None:
        self._nacks[key] = _LoggedNack(settlement, attempt, session, time.monotonic())
        self._nacks.move_to_end(key)
        if len(self._nacks) > self._limit:
            self._nacks.popitem(last=False)

    def lost(self, key: bytes, attempt: int, session: int) -> Settlement | None:
        """Returns the nack of this attempt, if the gateway never received it."""
        nack = self._nacks.get(key)
        if nack is None or nack.session == session or nack.attempt != attempt:
            return None
        if not nack.settlement.delay:
            return nack.settlement
        remaining = nack.settlement.delay - (time.monotonic() - nack.at)
        return dataclasses.replace(nack.settlement, delay=max(remaining, 0.001))


def _chunks(items: Sequence[T], size: int) -> Iterator[Sequence[T]]:
    return (items[start : start + size] for start in range(0, len(items), size))
