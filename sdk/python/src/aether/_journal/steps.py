"""The steps of a resumable call: functions whose results the gateway stores."""

import asyncio
import contextvars
import inspect
import json
import uuid
from collections.abc import Iterable
from typing import Any, TypeAlias

from .. import proto as pb
from .._base import checks as check
from .._base import threads
from .._calls.event import JSON, encode_value
from .._calls.files import content_limit
from .._calls.hold import Hold
from .._calls.output import Source
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from ..errors import AetherError, CallLimit, InvalidArgument, StepFailed, TurnEnded

MAX_STEPS = 1000

_Outcome: TypeAlias = pb.CallStep | BaseException

_KEYS = uuid.UUID("5e7c1b0a-8f0d-4c57-9a43-6b1de2a7c934")
"""The namespace of step keys. A change would repeat the side effects of open calls."""


class Step:
    """One run of a step's function."""

    def __init__(self, hold: Hold, name: str) -> None:
        self.hold = hold
        self.name = name
        self.source = Source(step=name)
        self.interruptible = True
        """False while a thread runs the function, and once the function has returned."""
        self.abandoned = False
        """The handler no longer waits for the result."""

    @property
    def key(self) -> str:
        return str(uuid.uuid5(_KEYS, f"{self.hold.call_id}/{self.name}"))


_current = contextvars.ContextVar[Step | None]("step", default=None)


def current_step(hold: Hold) -> Step | None:
    """Returns the step of a turn in whose context the caller runs."""
    step = _current.get()
    return step if step is not None and step.hold is hold else None


def require_outside_step(hold: Hold, operation: str) -> None:
    if step := current_step(hold):
        raise InvalidArgument(
            f"{operation} cannot be used inside the step {step.name!r}, which a replay skips"
        )


class Steps:
    """Runs the steps of one turn. Each has a task, so that a cancellation cannot lose a result."""

    def __init__(self, hold: Hold) -> None:
        self.running: dict[asyncio.Task[_Outcome], Step] = {}
        self.admitting = asyncio.Event()
        """Clear while the call prepares to release its worker."""
        self.admitting.set()
        self._hold = hold
        self._stored: dict[str, pb.CallStep] = {}
        self._used: set[str] = set()
        self._count = 0
        self._closed = False

    def restore(self, steps: Iterable[pb.CallStep]) -> None:
        self._stored = {step.name: step for step in steps}
        self._count = len(self._stored)

    async def run(self, name: str, function: threads.Function) -> Any:
        """Returns the stored result of a step, after running the function if there is none."""
        check.text("the step's name", name, check.MAX_NAME, required=True)
        await self._hold.check()
        if name in self._used:
            raise InvalidArgument(
                f"the call already has a step {name!r}; in a loop, put an index into the name"
            )
        self._used.add(name)
        result = self._stored.pop(name, None)
        if result is None:
            await self._admit()
            result = await self._execute(Step(self._hold, name), function)
        await self._hold.files.fetch(result)
        if result.failed:
            raise _failure(result)
        return json.loads(result.data) if result.media_type == JSON else result.data

    async def close(self, *, completing: bool) -> None:
        """Starts no further step, and waits for the running ones.

        A call that completes needs no result of a thread that the handler has abandoned.
        """
        self._closed = True
        self.admitting.set()
        for task, step in self.running.items():
            if completing and step.abandoned and step.source.open:
                task.cancel()
        await self.wait()

    async def wait(self) -> None:
        if self.running:
            await asyncio.wait(self.running)

    async def _admit(self) -> None:
        while not self.admitting.is_set():
            with self._hold.waiting():
                await self.admitting.wait()
        await self._hold.check()
        if self._closed:
            raise TurnEnded("the handler has returned")
        # The gateway would reject the result only after the side effect.
        if self._count >= MAX_STEPS:
            raise CallLimit(f"a call has at most {MAX_STEPS} steps")
        self._count += 1

    async def _execute(self, step: Step, function: threads.Function) -> pb.CallStep:
        task = asyncio.create_task(self._perform(step, function))
        self.running[task] = step
        task.add_done_callback(self.running.pop)
        try:
            with self._hold.waiting():
                await asyncio.wait([task])
        except asyncio.CancelledError:
            step.abandoned = True
            if step.interruptible:
                task.cancel()
                await asyncio.wait([task])
            raise
        if isinstance(outcome := task.result(), BaseException):
            raise outcome
        return outcome

    async def _perform(self, step: Step, function: threads.Function) -> _Outcome:
        """Returns the stored result, or the exception for the handler."""
        _current.set(step)
        try:
            return await self._store(step, function)
        except BaseException as error:
            if self._hold.connection.is_interruption(error):
                raise
            passing = error
        if task := asyncio.current_task():
            task.uncancel()
        if step.source.wrote and not self._hold.lost:
            try:
                await self._hold.void(step=step.name)
            except AetherError as error:
                return error
        return passing

    async def _store(self, step: Step, function: threads.Function) -> _Outcome:
        hold = self._hold
        cause = None
        saved = None
        await hold.confirm_if_stale()
        try:
            value = await _invoke(step, function)
            step.source.require_whole_characters()
            limit = content_limit(hold.connection)
            media_type, data = encode_value("the result", value, limit)
            result = pb.CallStep(name=step.name, media_type=media_type, data=data)
            media_type, data, files = await hold.files.spill(media_type, data, "", hold.call_id)
            saved = pb.CallStep(name=step.name, media_type=media_type, data=data, files=files)
        except Exception as error:
            # A function can turn its cancellation into another exception.
            if step.abandoned or any(isinstance(e, RetryAfter | Drop) for e in leaves(error)):
                raise
            cause = error
            result = pb.CallStep(name=step.name, data=check.describe(error).encode(), failed=True)
        if step.source.wrote:
            await hold.output.flush()
        save = pb.SaveStep(step=saved or result, offset=hold.output.offset)
        await hold.request(pb.UpstreamMessage(save_step=save))
        if cause is None:
            return result
        failure = _failure(result)
        failure.__cause__ = cause
        return failure


async def _invoke(step: Step, function: threads.Function) -> object:
    try:
        step.interruptible = function.is_async
        value = await function.start()
        if not function.is_async and inspect.isawaitable(value):  # As from a lambda.
            step.interruptible = True
            if step.abandoned:
                threads.discard(value)
                raise asyncio.CancelledError
            value = await value
        return value
    finally:
        step.interruptible = step.source.open = False


def _failure(result: pb.CallStep) -> StepFailed:
    reason = result.data.decode(errors="replace")
    failure = StepFailed(f"the step {result.name!r} failed: {reason}")
    failure.step, failure.reason = result.name, reason
    return failure
