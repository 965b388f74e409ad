"""The operation that waits for the next body of a callback."""

import asyncio
import contextvars
from typing import TYPE_CHECKING

from .. import proto as pb
from .._connection.session import JOURNAL
from .operation import Operation

if TYPE_CHECKING:
    from .run import Run

_POLL = 1.0
"""The seconds between two reads while other branches keep the call on its worker."""


class Receive(Operation):
    """Reads the body at one position. That consumes nothing, so a cancellation loses no body."""

    keeps_worker = False

    def __init__(self, run: "Run", callback: str, url: str, position: int) -> None:
        super().__init__(run.numbers.take(f"receive:{position} {callback}"))
        self.callback = callback
        self.position = position
        self._run = run
        self._url = url
        self._read_ms = 0
        """It has missed no body that came before this time."""
        self._read_again = asyncio.Event()

    def catch_up(self, timer: Operation, due_ms: int) -> bool:
        """Returns whether a timer may fire. If a body may precede that, it reads again at once."""
        if self.result is not None:
            # The worker's clock is too rough to call a body late that meets a timer of this run.
            return not timer.new and self.result.at_ms > due_ms
        if self._read_ms < due_ms:
            self._read_again.set()
        return self._read_ms >= due_ms

    async def perform(self) -> pb.JournalResult:
        run, task = self._run, self.task
        assert task is not None
        run.waits.receives[self.id] = self
        run.work.occupy(task)  # Until the first read: a body that is there needs no release.
        body = await self._read()
        if body is None and run.rehearsal and run.rehearsal.post:
            await run.rehearsal.post(f"{run.hold.call_id} {self.id}", self.callback, self._url)
            body = await self._read()
        while body is None:
            run.work.vacate(task)
            await self._pause()
            body = await self._read()
        return pb.JournalResult(data=body.SerializeToString(), at_ms=body.at_ms)

    async def _read(self) -> pb.StoredEvent | None:
        began_ms = self._run.now_ms()
        request = pb.ReadInput(callback=self.callback, after=self.position)
        page = await self._run.hold.request(pb.UpstreamMessage(read_input=request), JOURNAL)
        self._read_ms = began_ms
        return next(iter(page.inputs), None)

    async def _pause(self) -> None:
        # In the handler's context, the timer would count as a native one of the handler.
        loop = asyncio.get_running_loop()
        timer = loop.call_later(_POLL, self._read_again.set, context=contextvars.Context())
        self._read_again.clear()
        try:
            await self._read_again.wait()
        finally:
            timer.cancel()
