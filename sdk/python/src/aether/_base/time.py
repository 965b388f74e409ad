"""Backoff, clocks, and the conversion of the protocol's timestamps."""

import asyncio
import random
import time
from datetime import UTC, datetime


class Backoff:
    """Exponential backoff with full jitter, so that clients do not return together."""

    def __init__(self, least: float, most: float) -> None:
        self.least = least
        self.most = most
        self._limit = 0.0

    def reset(self) -> None:
        self._limit = 0.0

    def next(self, hint: float = 0) -> float:
        """Returns the next delay in seconds, at least the gateway's hint."""
        self._limit = min(self._limit * 2, self.most) if self._limit else self.least
        return max(random.uniform(0, self._limit), hint)


class Stopwatch:
    """Measures time as the gateway sees it: the monotonic clock stops while a machine sleeps."""

    __slots__ = ("_monotonic", "_wall")

    def __init__(self) -> None:
        self._monotonic = time.monotonic()
        self._wall = time.time()

    def elapsed(self) -> float:
        return max(time.monotonic() - self._monotonic, time.time() - self._wall)


class Passes:
    """Numbers the passes of an event loop, so that a task can tell whether it has yielded."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._number = 0
        self._counting = False

    def current(self) -> int:
        if not self._counting:
            self._counting = True
            self._loop.call_soon(self._next)
        return self._number

    def _next(self) -> None:
        self._number += 1
        self._counting = False


def from_seconds(seconds: float) -> datetime | None:
    """Converts Unix seconds. 0 means that there is no time."""
    return datetime.fromtimestamp(seconds, UTC) if seconds else None


def from_milliseconds(milliseconds: int) -> datetime | None:
    """Converts Unix milliseconds. 0 means that there is no time."""
    return from_seconds(milliseconds / 1000)
