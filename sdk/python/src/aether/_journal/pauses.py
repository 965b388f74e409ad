"""Questions, sleeps and time limits, as operations."""

import asyncio
import contextlib
import json
import logging
import math
from collections.abc import AsyncIterator, Awaitable, Callable

from .. import proto as pb
from .._base import checks as check
from .._calls.event import JSON
from .._calls.question import Reply
from ..errors import QuestionExpired
from . import identity
from .identity import digest
from .operation import Operation
from .run import Run
from .waits import MAX_WAIT

log = logging.getLogger("aether")


class _Wait(Operation):
    """A wait that only the gateway ends. A later run gets its result."""

    keeps_worker = False
    is_wait = True

    def __init__(self, run: Run, prefix: str, spec: pb.WaitSpec, text: str) -> None:
        super().__init__(run.numbers.take(prefix))
        self.reply = pb.StoredEvent()
        self._run = run
        self._spec = spec
        self._text = text

    async def wait(self) -> None:
        await self._run.check()
        if ended := self._run.waits.ended.get(self._spec.key):
            self.reply = ended.popleft().reply
            await self._run.turn.files.fetch(self.reply)
        else:
            await self._run.execute(self)
            self.data()

    async def perform(self) -> pb.JournalResult:
        raise await self._run.waits.request(self, self._spec, self._text)

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        self.reply = pb.StoredEvent.FromString(result.data)
        return self._run.turn.files.fetch(self.reply) if self.reply.files else None


async def ask(run: Run, spec: pb.WaitSpec, text: str, key: str) -> Reply:
    if check.text("key", key, check.MAX_NAME):
        spec.key = digest(key, spec.key)
    question = _Wait(run, f"ask:{spec.key}", spec, text)
    question.begin.label = spec.key if key else _label_of(spec.question)
    question.begin.key = key
    await question.wait()
    if question.reply.kind != pb.StoredEvent.KIND_INPUT:
        raise QuestionExpired(f"no reply to the question {text[:256]!r}")
    return Reply._decode(question.reply, run.turn.files)


def _label_of(question: pb.Question) -> str:
    if question.media_type == JSON:
        return digest(json.dumps(json.loads(question.data), sort_keys=True, separators=(",", ":")))
    return digest(question.data) if question.data else ""


class _Timer(Operation):
    """Its first begin fixes when it is due."""

    on_due: Callable[[], None] | None = None

    def __init__(self, run: Run, prefix: str, duration_ms: int) -> None:
        super().__init__(run.numbers.take(prefix, duration_ms))
        self.begin.duration_ms = duration_ms

    def deliver(self) -> None:
        super().deliver()
        if self.on_due is not None and not self.cancelled and not self.abandoned:
            self.on_due()


def _milliseconds(seconds: float) -> int:
    if isinstance(seconds, int | float) and seconds < 0:
        return 0
    return math.ceil(check.number("seconds", seconds, MAX_WAIT) * 1000)


async def sleep(run: Run, seconds: float, key: str) -> None:
    duration = _milliseconds(seconds)
    check.text("key", key, check.MAX_NAME)
    if run.ordered:
        timer = _Timer(run, f"sleep:{key}", duration)
        timer.is_wait = True
        await run.execute(timer)
        timer.data()
    else:
        duration = max(duration, 1)
        await sleep_unordered(run, duration, f"sleep:{digest(key) if key else duration}", "")


async def sleep_unordered(run: Run, duration_ms: int, key: str, text: str) -> None:
    spec = pb.WaitSpec(reason=pb.WAIT_REASON_HIBERNATION, timeout_ms=duration_ms, key=key)
    await _Wait(run, "wait:", spec, text).wait()


async def _begin_limit(run: Run, seconds: float, key: str) -> _Timer | None:
    """Returns None in a call without an order."""
    duration = _milliseconds(seconds)
    check.text("key", key, check.MAX_NAME)
    await run.check()
    if not run.ordered:
        log.warning("call %s has no order, so it cannot store a timeout", run.turn.call_id)
        return None
    timer = _Timer(run, f"timeout:{key}", duration)
    run.begin(timer)
    return timer


@contextlib.asynccontextmanager
async def timeout(run: Run, seconds: float, key: str) -> AsyncIterator[None]:
    timer = await _begin_limit(run, seconds, key)
    async with asyncio.timeout(None if timer else seconds) as scope:
        if timer:
            timer.on_due = lambda: scope.reschedule(-math.inf)
        try:
            yield
        finally:
            if timer:
                run.cancel(timer)


async def limit_thread(run: Run, seconds: float, key: str) -> Callable[[], None]:
    """Begins a time limit for the operations of a plain handler. Returns what ends it."""
    timer, thread = await _begin_limit(run, seconds, key), identity.thread.get()
    if timer is None or thread is None:
        return lambda: None

    def expire() -> None:
        thread.expired.add(timer)
        if thread.operation is not None:
            run.cancel(thread.operation)

    def end() -> None:
        thread.expired.discard(timer)
        run.cancel(timer)

    timer.on_due = expire
    return end
