"""The operations that read input: the next body of a callback, and the messages of the caller."""

import asyncio
import contextvars
from collections.abc import Awaitable

from .. import proto as pb
from .operation import InputWait, Operation
from .run import Run

_POLL = 1.0
"""The seconds between two reads while other branches keep the call on its worker."""


class Receive(InputWait):
    """Reads the body at one position. That consumes nothing, so a cancellation loses no body."""

    def __init__(self, run: Run, callback: str, url: str, position: int) -> None:
        name = f"receive:{position} {callback}" if callback else f"messages:{position}"
        super().__init__(run.numbers.take(name), callback, position)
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
        run.receives[self.id] = self
        run.work.occupy(task)  # Until the first read: a body that is there needs no release.
        result = await self._poll()
        if result is None:
            if run.monitor.leaves_at_wait(run, self.id):
                run.waits.drain()
            elif await run.monitor.supply_input(run, self, self._url):
                result = await self._poll()
        while result is None:
            run.work.vacate(task)
            await self._pause()
            result = await self._poll()
        return result

    async def _poll(self) -> pb.JournalResult | None:
        """Returns None if there is no input yet."""
        began_ms = self._run.now_ms()
        request = pb.ReadInput(callback=self.callback, after=self.position, joins=True)
        page = await self._run.turn.request(pb.UpstreamMessage(read_input=request))
        result = None
        if page.inputs:
            result = pb.JournalResult(data=await self._take(page), at_ms=page.inputs[0].at_ms)
            result.joined.extend(event.call_id for event in page.inputs if event.call_id)
        self._read_ms = began_ms
        return result

    async def _take(self, page: pb.InputPage) -> bytes:
        return page.inputs[0].SerializeToString()

    async def _pause(self) -> None:
        # In the handler's context, the timer would count as a native one of the handler.
        loop = asyncio.get_running_loop()
        timer = loop.call_later(_POLL, self._read_again.set, context=contextvars.Context())
        self._read_again.clear()
        try:
            await self._read_again.wait()
        finally:
            timer.cancel()


class ReadMessages(Receive):
    """Reads the messages from one position on. Without `wait`, it may find none."""

    def __init__(self, run: Run, position: int, *, wait: bool) -> None:
        super().__init__(run, "", "", position)
        self.page = pb.InputPage()
        self.keeps_worker = not wait
        self.is_wait = wait

    async def perform(self) -> pb.JournalResult:
        if self.is_wait:
            return await super().perform()
        found = await self._poll() or pb.JournalResult()
        return pb.JournalResult(data=found.data, joined=found.joined)

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        self.page = pb.InputPage.FromString(result.data)
        return self._fetch_files() if any(event.files for event in self.page.inputs) else None

    async def _take(self, page: pb.InputPage) -> bytes:
        self.page = pb.InputPage(inputs=page.inputs)
        data = self.page.SerializeToString()
        await self._fetch_files()
        return data

    async def _fetch_files(self) -> None:
        for event in self.page.inputs:
            await self._run.turn.files.fetch(event)
