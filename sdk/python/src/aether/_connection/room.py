"""Keeps a client's requests within the queue that the gateway has for its session."""

import asyncio
import collections

from .. import proto as pb

UNITS, _UNIT_BYTES = 96, 32 << 10
"""A request takes one unit, and another for each `_UNIT_BYTES` of its size.

So the room leaves a quarter of the gateway's bounds, 128 queued requests with 4 MiB, to the
session's other requests.
"""

_ALWAYS_QUEUED = frozenset({"kv_op", "checkpoint_op", "authority_grant_op", "task_query"})


def units_for(size: int) -> int:
    """A request that is too large for the room gets all of it."""
    return min(1 + size // _UNIT_BYTES, UNITS)


def units_of(frame: pb.UpstreamMessage) -> int:
    """Returns 0 for a request about a call, because the gateway runs those beside its queue."""
    kind = frame.WhichOneof("payload")
    if kind == "create_task":
        queued = not frame.create_task.HasField("call")
    elif kind == "task_op":
        queued = not frame.task_op.turn and not frame.task_op.events
    else:
        queued = kind in _ALWAYS_QUEUED
    return units_for(getattr(frame, kind).ByteSize()) if kind and queued else 0


class Room:
    """Admits requests in the order of their arrival, so that the writes of one key keep theirs."""

    def __init__(self) -> None:
        self._used = 0
        self._waiting: collections.deque[tuple[int, asyncio.Future[None]]] = collections.deque()
        self._suspended = 0
        """The callers in `enter`, including those that are admitted and have not resumed yet."""

    async def enter(self, units: int) -> None:
        """Waits for units, which the caller passes to `leave`."""
        if not units or (not self._suspended and self._used + units <= UNITS):
            self._used += units
            return
        loop = asyncio.get_running_loop()
        turn = loop.create_future()
        self._waiting.append((units, turn))
        if len(self._waiting) == 1:
            loop.call_soon(self._admit)  # Not at once, because it would resume before the others.
        self._suspended += 1
        try:
            await turn
        except asyncio.CancelledError:
            self.leave(0 if turn.cancelled() else units)
            raise
        finally:
            self._suspended -= 1

    def leave(self, units: int) -> None:
        self._used -= units
        self._admit()

    def _admit(self) -> None:
        while self._waiting:
            units, turn = self._waiting[0]
            if not turn.cancelled():
                if self._used + units > UNITS:
                    return
                self._used += units
                turn.set_result(None)
            self._waiting.popleft()
