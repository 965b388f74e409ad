"""Finds the moments at which a handler has finished reacting."""

import asyncio
import contextvars
from collections.abc import Callable

ITERATIONS = 32
"""A handler is quiet after this many iterations of the loop without a call to the SDK."""


class Quiet:
    """Counts the iterations for all handlers of a client, with one callback in each."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._iteration = 0
        self._waiting: dict[Callable[[], None], int] = {}
        self._ticking = False

    def __contains__(self, callback: Callable[[], None]) -> bool:
        return callback in self._waiting

    def restart(self, callback: Callable[[], None]) -> None:
        """Calls back once the handler is quiet, counted from now."""
        self._waiting.pop(callback, None)
        self._waiting[callback] = self._iteration + ITERATIONS
        if not self._ticking:
            self._ticking = True
            self._loop.call_soon(self._tick, context=contextvars.Context())

    def forget(self, callback: Callable[[], None]) -> None:
        self._waiting.pop(callback, None)

    def _tick(self) -> None:
        self._iteration += 1
        # If the standard loop has nothing else to run, further iterations would change nothing.
        if not getattr(self._loop, "_ready", True):
            self._iteration += ITERATIONS
        waiting = self._waiting
        try:
            while waiting:
                callback = next(iter(waiting))
                if waiting[callback] > self._iteration:
                    break
                del waiting[callback]
                callback()
        finally:
            self._ticking = bool(waiting)
            if self._ticking:
                self._loop.call_soon(self._tick)
