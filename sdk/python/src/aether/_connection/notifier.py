"""Queues notices for the program."""

import asyncio
import collections
import logging

from .. import notices
from .._base import fork
from ..notices import Notice

log = logging.getLogger("aether")

CAPACITY = 1024


class Notifier:
    """A bounded queue of notices. When it is full, it drops the oldest and reports `Missed`.

    It keeps notices from the first session on, so that a program that starts reading after it has
    connected misses no assignment.
    """

    def __init__(self) -> None:
        self.observed = False
        """The program reads notices."""
        self._queue: collections.deque[Notice] = collections.deque(maxlen=CAPACITY)
        self._missed = 0
        self._ready = asyncio.Event()
        self._finished = False
        self._warned = False

    def put(self, notice: Notice) -> None:
        if not self.observed:
            match notice:
                case notices.Rejected(error):
                    log.warning("the gateway rejected a frame: %s", error)
                # A slow receiver of broadcasts, which are not kept for it, would flood the log.
                case notices.Gap(topic, reason) if reason not in ("lagged", "local"):
                    log.warning(
                        "stored messages to %s may have been lost (%s); "
                        "read the client's notices to handle each Gap",
                        topic,
                        reason,
                    )
                case notices.LateReply(message):
                    self._warn_of_late_reply(message.source)
                    return
                case notices.HandlerFailed():
                    return  # It is logged, and would keep its payload in memory.
        if len(self._queue) == CAPACITY:
            self._missed += 1
        self._queue.append(notice)
        self._ready.set()

    async def get(self) -> Notice | None:
        """Returns the next notice, or None after the last one."""
        fork.check()
        while not self._queue:
            if self._finished:
                return None
            self._ready.clear()
            await self._ready.wait()
        if self._missed:
            missed, self._missed = self._missed, 0
            return notices.Missed(missed)
        return self._queue.popleft()

    def withdraw(self, *kinds: type[Notice]) -> None:
        """Drops the unread notices of some kinds."""
        others = (notice for notice in self._queue if not isinstance(notice, kinds))
        self._queue = collections.deque(others, maxlen=CAPACITY)

    def finish(self) -> None:
        self._finished = True
        self._ready.set()

    def _warn_of_late_reply(self, source: str) -> None:
        if not self._warned:
            self._warned = True
            log.warning(
                "dropped a reply from %s to a request that has ended; "
                "a request takes one reply, so use a call to stream an answer",
                source,
            )
