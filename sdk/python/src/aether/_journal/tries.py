"""One step: the tries of its function, and the storing and loading of its result."""

import asyncio
import contextlib
import dataclasses
import inspect
import logging
import math
import random
import time
from collections.abc import Awaitable
from typing import Any

from .. import proto as pb
from .._base import checks as check
from .._base import threads
from .._base.posts import WorkPosts
from .._calls.output import Source
from .._calls.stepcopy import StepCopy
from .._calls.taskinfo import MAX_ATTEMPTS
from .._messages.failure import is_chosen, leaves
from .._messages.message import Drop, RetryAfter
from ..errors import Diverged, QuotaExceeded, StepFailed
from . import scope
from .log import StateChange
from .losses import Losses
from .operation import Operation, Postponed
from .order import DROP, RESULT, RETRY_AFTER, TRY, UNSTORABLE, Entry, type_of
from .run import Run
from .scope import Step
from .values import Codec

log = logging.getLogger("aether")

_MAX_BACKOFF = 60
_MAX_RETRY_AFTER = 3600
_FAILED = StepFailed.codes[0]
_TRY_FAILED = "try %d of the step %r of call %s failed; retrying: %s"
_MIN_RETRY_AFTER_MS = 10
_SLEEP_MS = 1000
"""From this `RetryAfter` on, a strict step releases the worker."""


class _Unset(int):
    """The default of `StepOptions.attempts`, which differs from an explicit 1."""


_UNSET = _Unset(1)


@dataclasses.dataclass(frozen=True, slots=True)
class StepOptions:
    """A step's name with its options, for `Call.step`.

    The thread of a plain function cannot be stopped. After its last try has timed out, or after a
    `Call.timeout`, new steps and children wait for it: up to 30 seconds, and at most half of the
    time until another `Call.timeout`. They do not wait after an asyncio timeout or a lost race.

    Attributes:
        name: Unique in the call.
        attempts: The tries before the handler sees a failure. They share one `step_key`, and none
            starts before the last has returned. The default is that of `serve`.
        timeout: The seconds after which a try fails with `TimeoutError`.
        backoff: About the seconds before the second try. They double, up to a minute.
        type: The type of the result. The default is the function's return annotation, for a
            result that is neither JSON nor bytes.
    """

    name: str
    _: dataclasses.KW_ONLY
    attempts: int = _UNSET
    timeout: float | None = None
    backoff: float = 0.5
    type: Any = None

    def __post_init__(self) -> None:
        check.text("the step's name", self.name, check.MAX_NAME, required=True)
        check.integer("attempts", self.attempts, 1, MAX_ATTEMPTS)
        check.milliseconds("timeout", self.timeout)
        check.number("backoff", self.backoff, _MAX_BACKOFF)


class StepOperation(Operation):
    has_effect = True

    def __init__(self, run: Run, options: StepOptions, function: threads.Function) -> None:
        super().__init__(run.numbers.take_next(f"step:{options.name}"))
        self._run = run
        self._changes = run.rules.changes
        self._options = options
        self._function = function
        self._codec = Codec(function.target, options.type)
        self._value: Any = None
        self._cause: BaseException | None = None
        self.in_thread = False
        self._storing = False
        self._returned: Step | None = None
        self.observer = run.rules.observe_step(self.id, function)
        self._tries = 0
        self._started = 0.0
        self._attempts = options.attempts
        if run.strict and isinstance(options.attempts, _Unset):
            self._attempts = run.shared.step_attempts

    def take_value(self) -> Any:
        value, self._value = self._value, None
        return value

    def exception(self, stored: pb.JournalError) -> BaseException:
        if stored.code == RETRY_AFTER:
            return self._cause or RetryAfter(stored.retry_after_ms / 1000, stored.message)
        if stored.code == DROP:
            return self._cause or _replayed_drop(stored)
        if stored.code not in (_FAILED, UNSTORABLE):
            self.data()
        name, (kind, _, text) = self._options.name, stored.message.partition(": ")
        failure = StepFailed(f"the step {name!r} failed: {stored.message}")
        failure.step, failure.reason = name, stored.message
        failure.type = kind if kind.isidentifier() else "Exception"
        failure.__cause__ = self._cause or type(failure.type, (Exception,), {})(text)
        return failure

    def interrupt(self) -> bool:
        if self._returned is not None:
            self._returned.settling = self.task
        if self.in_thread and self.task is not None:
            self._run.work.unwanted.add(self.task)
            if type_of(self._run.last_end) == "timeout":
                self._run.work.note_overrun(self.task)
        return not self.in_thread and not self._storing and super().interrupt()

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        return None if result.failed else self._restore(self._run.log.take_step(self._options.name))

    async def restore_unordered(self, stored: pb.CallStep) -> None:
        self.result = pb.JournalResult(failed=stored.failed)
        if stored.failed:
            self.result.error.code = _FAILED
            self.result.error.message = stored.data.decode(errors="replace")
        else:
            await self._restore(stored)

    async def _restore(self, stored: pb.CallStep | None) -> None:
        stored = stored or await self._run.log.read_step(self._options.name)
        await self._run.turn.files.fetch(stored)
        assert self.result is not None
        lost = Losses()
        try:
            self._value = self._codec.decode(stored.media_type, stored.data, self.result.data, lost)
        except Exception as error:
            reason = f"the result of the step {stored.name!r} no longer fits its type: {error}"
            raise Diverged(reason) from error
        if lost.rename and self._run.strict:
            old, new = lost.rename
            raise Diverged(
                f"the result of the step {stored.name!r} no longer fits its type: its field "
                f"{old!r} would be lost, and {new!r} has no stored value; "
                "keep the old field until the open calls have ended"
            )
        self._run.shared.warn_of_lost_fields(self._run.turn.call_id, stored.name, lost.fields)

    async def perform(self) -> pb.JournalResult:
        options, self._started = self._options, time.monotonic()
        if self._run.ordered:
            self.observer.snapshot()
        if earlier := self._run.order.tries.get(self.id):
            self._tries = earlier.position
            left_ms = max(earlier.at_ms - self._run.now_ms(), 0)
            if earlier.label != RETRY_AFTER:
                await self._run.waits.back_off(left_ms / 1000)
            elif left_ms:
                self.due_ms, self.sleeps = earlier.at_ms, left_ms >= _SLEEP_MS
                raise Postponed
        while True:
            tries = self._tries = self._tries + 1
            await self._run.turn.confirm_if_stale()
            await self._run.work.timers_on_time.wait()
            step = Step(self._run.turn, options.name)
            if self._run.ordered:
                step.source.copy = StepCopy(step.name)
            scope.enter(step)
            try:
                value = await self._invoke(step, last=tries >= self._attempts)
            except BaseException as error:
                if self._run.turn.connection.is_interruption(error):
                    raise
                await self._discard(step)
                if not self._is_own_failure(error):
                    raise
                stored = _classify(error)
                hint = stored.retry_after_ms / 1000
                if self._run.strict and stored.code == RETRY_AFTER and step.may_retry:
                    await self._postpone(stored.retry_after_ms)
                    raise Postponed from None
                is_last = tries >= self._attempts or not step.may_retry
                if is_last or stored.code == DROP or hint > _MAX_BACKOFF:
                    return await self._store_failure(stored, error)
            else:
                self._returned, self.ended_ms = step, self._run.now_ms()
                return await self._store_value(step, value)
            self._storing = False
            log.warning(_TRY_FAILED, tries, options.name, self._run.turn.call_id, stored.message)
            backoff = min(options.backoff * 2 ** (tries - 1), _MAX_BACKOFF)
            delay = max(backoff * random.uniform(0.5, 1), hint)
            await self._store_try(self._run.now_ms() + math.ceil(delay * 1000))
            await self._run.waits.back_off(delay)

    def _is_own_failure(self, error: BaseException) -> bool:
        if self.cancelled:  # A function can turn its cancellation into another exception.
            return False
        # A replay could not repeat an exit, so a strict step stores it like any other failure.
        return isinstance(error, Exception) or (self._run.strict and not self._run.over)

    async def _postpone(self, delay_ms: int) -> None:
        """Follows a strict step's `RetryAfter`, which costs no try."""
        delay_ms = delay_ms or math.ceil(self._options.backoff * 1000)
        self._tries -= 1
        self._storing = False
        self.due_ms = self._run.now_ms() + max(delay_ms, _MIN_RETRY_AFTER_MS)
        self.sleeps = delay_ms >= _SLEEP_MS
        if self.sleeps:
            await self._store_try(self.due_ms, RETRY_AFTER)

    async def _store_try(self, due_ms: int, label: str = "") -> None:
        run = self._run
        if run.ordered:
            self.observer.store_failed_try()
            run.log.append(
                Entry(kind=TRY, id=self.id, position=self._tries, at_ms=due_ms, label=label)
            )
            await run.log.flush()

    async def _invoke(self, step: Step, *, last: bool) -> object:
        try:
            async with WorkPosts(self._run.turn.connection.loose_posts):
                value: object = self._function.start()
                if isinstance(value, asyncio.Future):
                    value = await self._join(value, last=last)
                if inspect.isawaitable(value):  # Also from a lambda.
                    if self.cancelled:
                        threads.discard(value)
                        raise asyncio.CancelledError
                    limit = self._options.timeout
                    timeout = contextlib.nullcontext() if limit is None else asyncio.timeout(limit)
                    async with timeout:
                        value = await self.observer.watch(value)
            step.source.require_whole_characters()
            return value
        finally:
            self._storing, step.source.open = True, False

    async def _join(self, thread: asyncio.Future[object], *, last: bool) -> object:
        """Waits for a thread, which Python cannot stop. Only the last try leaves it behind."""
        work = self._run.work
        self.in_thread = True
        try:
            if last and self._options.timeout is not None:
                thread.add_done_callback(lambda _: thread.cancelled() or thread.exception())
                await asyncio.wait([thread], timeout=self._options.timeout)
                if not thread.done():
                    work.occupy(thread)
                    work.unwanted.add(thread)
                    work.note_overrun(thread)
                    raise TimeoutError
            return await thread
        finally:
            self.in_thread = False
            work.unwanted -= {self.task}

    async def _discard(self, step: Step) -> None:
        """Withdraws the output and the changes of the state that a try has made."""
        self._changes.drop(step)
        if self.task is not None:
            self.task.uncancel()
        if step.source.wrote and not self._run.turn.lost:
            await self._run.turn.void(step=step.name)

    async def _store_value(self, step: Step, value: object) -> pb.JournalResult:
        turn = self._run.turn
        try:
            ordered = self._run.ordered
            media_type, data, details = self._codec.encode(
                value, check.MAX_INT64, detailed=ordered, exact_keys=True
            )
            self._value = self._codec.decode(media_type, data, details)
            media_type, data, files = await turn.files.spill(media_type, data, "", turn.call_id)
        except Exception as error:
            await turn.check()  # The end of the turn may have interrupted the upload.
            await self._discard(step)
            stored = pb.JournalError(code=UNSTORABLE, message=check.describe(error))
            return await self._store_failure(stored, error)
        saved = pb.CallStep(name=step.name, media_type=media_type, data=data, files=files)
        result = pb.JournalResult(wrote=step.source.wrote, size=len(data), data=details)
        try:
            state = self._changes.commit(step, result)
            return await self._store(result, saved, state, step.source)
        except QuotaExceeded:
            self._run.lost_result = True
            raise
        finally:
            step.source.copy = None
            self._changes.drop(step)

    async def _store_failure(
        self, stored: pb.JournalError, cause: BaseException
    ) -> pb.JournalResult:
        self._cause = cause
        saved = pb.CallStep(name=self._options.name, data=stored.message.encode(), failed=True)
        passes = stored.code in (RETRY_AFTER, DROP)
        result = pb.JournalResult(failed=True, error=stored)
        return await self._store(result, None if passes else saved, [])

    async def _store(
        self,
        result: pb.JournalResult,
        saved: pb.CallStep | None,
        state: list[StateChange],
        source: Source | None = None,
    ) -> pb.JournalResult:
        run = self._run
        copy, staged = (source.copy, source.staged) if source else (None, [])
        run.monitor.note_step_end(run, self)
        if saved is not None:
            saved.tries = self._tries
            saved.duration_ms = round((time.monotonic() - self._started) * 1000)
        if run.ordered:
            result.at_ms = self.ended_ms = self.ended_ms or run.now_ms()
            self.observer.add_to(result)
            run.log.append(
                Entry(kind=RESULT, id=self.id, result=result), saved, state, copy, staged
            )
            await run.log.flush(inline=len(run.open) == 1)  # Concurrent steps share a write.
        elif saved is not None:
            await run.log.save_unordered(saved, state, wrote=result.wrote, staged=staged)
        return result


def _replayed_drop(stored: pb.JournalError) -> Drop:
    """A `Drop` that had no reason gets its text from a cause again, so that it stays hidden."""
    if stored.details.get("chosen") != "false":
        return Drop(stored.message)
    kind, _, text = stored.message.partition(": ")
    drop = Drop()
    drop.__cause__ = type(kind, (Exception,), {})(text)
    return drop


def _classify(error: BaseException) -> pb.JournalError:
    """In a group, a `Drop` counts first, and then the longest `RetryAfter`."""
    raised = leaves(error)
    if drops := [leaf for leaf in raised if isinstance(leaf, Drop)]:
        details = {} if is_chosen(drops[0]) else {"chosen": "false"}
        return pb.JournalError(code=DROP, message=check.diagnostic(drops[0]), details=details)
    if retries := [leaf for leaf in raised if isinstance(leaf, RetryAfter)]:
        longest = max(retries, key=lambda retry: retry.delay)
        delay = min(longest.delay, _MAX_RETRY_AFTER) if longest.delay > 0 else 0
        return pb.JournalError(
            code=RETRY_AFTER,
            message=check.diagnostic(longest),
            retry_after_ms=math.ceil(delay * 1000),
        )
    return pb.JournalError(code=_FAILED, message=check.describe(error))
