"""Keeps a worker from acting for a turn or a session that has ended without its knowledge.

The gateway's notice is not enough. A process that was frozen, suspended or cut off, or whose event
loop was blocked, runs on before it has read that notice.
"""

import asyncio
from collections.abc import Awaitable, Callable

from .._base.time import Stopwatch

_TRUST_FOR = 1.0
"""The seconds for which a worker acts on the gateway's word that it owns a turn or a session."""
_PATIENCE_GROWTH = 4
"""Multiplies the time that each further request may take, so that a slow gateway stops no call."""


class Confirmation:
    """When the worker last knew that it owns a turn or a session. Create it before the claim."""

    def __init__(self) -> None:
        self._age = Stopwatch()
        self._asked: asyncio.Event | None = None
        """Wakes all waiters at once, so that concurrent steps still share their writes."""

    def is_stale(self) -> bool:
        return self._age.elapsed() >= _TRUST_FOR

    async def renew_if_stale(self, ask: Callable[[], Awaitable[None]]) -> None:
        """Calls `ask`, which raises if the turn has ended. Concurrent callers share a request."""
        while self._asked is not None:
            await self._asked.wait()
        if not self.is_stale():
            return
        asked = self._asked = asyncio.Event()
        try:
            patience = _TRUST_FOR
            while True:
                round_trip = Stopwatch()
                await ask()
                # A late response may have waited in a buffer during a freeze.
                if round_trip.elapsed() < patience:
                    break
                patience *= _PATIENCE_GROWTH
            self._age = Stopwatch()
        finally:
            self._asked = None
            asked.set()
