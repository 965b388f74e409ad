"""Writes the creations of tasks in the order of their calls."""

from __future__ import annotations

import asyncio
import bisect
import collections
import contextlib
from collections.abc import Iterator

from .. import proto as pb
from .room import UNITS, units_for


class Place:
    """A creation from its call until its outcome."""

    def __init__(self, window: Window, request: pb.CreateTaskRequest, previous: Place | None):
        self._window = window
        self.key: str = request.idempotency_key
        self.units = units_for(request.ByteSize())
        self.number: int = previous.number + 1 if previous else 0
        self.previous = previous
        self.turn: asyncio.Future[None] | None = None
        """Is set while the caller waits for its turn."""
        self.admitted = self.left = False

    async def await_turn(self) -> None:
        """Waits until the next try may be written."""
        turn = self.turn = asyncio.get_running_loop().create_future()
        self._window.admit(asking=self)
        # Earlier callers may have their turns, and not have run yet.
        await (asyncio.sleep(0) if turn.done() else turn)

    def follows(self) -> str:
        """Returns the key of the previous creation, if that is still open."""
        return self.previous.key if self.previous and not self.previous.left else ""

    def requeue(self) -> None:
        """Follows a failed try."""
        self._window.requeue(self)


class Window:
    """Admits only as many creations as fit into an empty `Room`.

    One that waits for a retry holds the later ones back.
    """

    def __init__(self) -> None:
        self._newest: Place | None = None
        self._waiting: collections.deque[Place] = collections.deque()
        self._used = 0

    @contextlib.contextmanager
    def place(self, request: pb.CreateTaskRequest) -> Iterator[Place]:
        place = self._newest = Place(self, request, self._newest)
        self._waiting.append(place)
        try:
            yield place
        finally:
            self._withdraw(place)
            place.left, place.previous = True, None
            self.admit()

    def admit(self, asking: Place | None = None) -> None:
        while self._waiting:
            place = self._waiting[0]
            if place.turn is None or place.turn.cancelled():
                return
            if self._used + place.units > UNITS:
                return
            self._waiting.popleft()
            self._used += place.units
            place.turn.set_result(None)
            place.turn, place.admitted = None, True
            if place is asking and self._waiting:
                # It does not await its turn yet, so the later ones would resume before it.
                asyncio.get_running_loop().call_soon(self.admit)
                return

    def requeue(self, place: Place) -> None:
        self._withdraw(place)
        bisect.insort(self._waiting, place, key=lambda other: other.number)
        self.admit()

    def _withdraw(self, place: Place) -> None:
        if place.admitted:
            place.admitted = False
            self._used -= place.units
        else:
            self._waiting.remove(place)
