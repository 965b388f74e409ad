"""The steps of a resumable call: functions whose results the gateway stores."""

import asyncio
import dataclasses
import functools
import inspect
import math
import random
from collections.abc import Awaitable, Callable
from typing import Any, TypeVar, cast

from .. import proto as pb
from .._base import checks as check
from .._base import threads
from .._calls.files import content_limit
from .._calls.taskinfo import MAX_ATTEMPTS
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from ..errors import AetherError, CallLimit, Diverged, InvalidArgument, StepFailed
from . import scope
from .operation import Operation
from .order import DROP, RESULT, RETRY, RETRY_AFTER, UNSTORABLE, Entry, name_of, type_of
from .run import Run
from .scope import Step
from .state import Changes
from .values import Codec

F = TypeVar("F", bound=Callable[..., Any])

MAX_STEPS = 1000
_MAX_REPEATS = 10
"""How often a step's `RetryAfter` makes the call sleep, before it costs an attempt."""

_MAX_BACKOFF = 60
_MAX_RETRY_AFTER = 3600
_FAILED = StepFailed.codes[0]


@dataclasses.dataclass(frozen=True, slots=True)
class StepOptions:
    """A step's name with its options, for `Call.step`.

    Attributes:
        name: Unique in the call.
        attempts: The tries before the handler sees a failure. They share one `step_key`, and none
            starts before the last has returned.
        timeout: The seconds after which a try fails with `TimeoutError`.
        backoff: About the seconds before the second try. They double, up to a minute.
        type: The type of the result. The default is the function's return annotation, for a
            result that is neither JSON nor bytes.
    """

    name: str
    _: dataclasses.KW_ONLY
    attempts: int = 1
    timeout: float | None = None
    backoff: float = 0.5
    type: Any = None

    def __post_init__(self) -> None:
        check.text("the step's name", self.name, check.MAX_NAME, required=True)
        check.integer("attempts", self.attempts, 1, MAX_ATTEMPTS)
        check.milliseconds("timeout", self.timeout)
        check.number("backoff", self.backoff, _MAX_BACKOFF)


def passes_keywords(step: F) -> F:
    """Lets a step's function take `name` and `function`, which are also keywords of `step`."""

    def bound(self: object, /, *args: Any, **kwargs: Any) -> Any:
        if len(args) >= 2 and callable(args[1]) and kwargs.keys() & {"self", "name", "function"}:
            return step(self, args[0], functools.partial(args[1], **kwargs), *args[2:])
        return step(self, *args, **kwargs)

    async def awaited(self: object, /, *args: Any, **kwargs: Any) -> Any:
        return await bound(self, *args, **kwargs)

    return cast(F, functools.wraps(step)(awaited if inspect.iscoroutinefunction(step) else bound))


class Steps:
    """The steps of one turn."""

    def __init__(self, run: Run, changes: Changes) -> None:
        self._run = run
        self._changes = changes
        self._used: set[str] = set()
        self._raised: dict[BaseException, tuple[str, pb.JournalError]] = {}
        """The exceptions that mean more than a failure if they leave the handler."""

    @functools.cached_property
    def _counted(self) -> set[str]:
        ordered = (name_of(op_id) for op_id in self._run.order.results if type_of(op_id) == "step")
        return {*ordered, *self._run.log.steps}

    async def run(self, name: str | StepOptions, function: threads.Function) -> Any:
        """Returns the stored result of a step, after running the function if there is none."""
        options = name if isinstance(name, StepOptions) else StepOptions(name)
        run, name = self._run, options.name
        await run.check()
        if name in self._used:
            raise InvalidArgument(
                f"the call already has a step {name!r}; in a loop, put an index into the name"
            )
        # The gateway would reject the result only after the side effect.
        if len(self._counted) >= MAX_STEPS and name not in self._counted:
            raise CallLimit(f"a call has at most {MAX_STEPS} steps")
        self._used.add(name)
        self._counted.add(name)
        step = _StepOperation(run, self._changes, options, function)
        if not run.ordered and name in run.log.steps:
            await step.restore_unordered(run.log.steps.pop(name))
        else:
            if step.id in run.order.results and run.order.results[step.id].wrote:
                run.transcript.reach_step(name)
            await run.execute(step)
        assert step.result is not None
        if not step.result.failed:
            return step.take_value()
        error, stored = step.exception(step.result.error), step.result.error
        if stored.code == RETRY_AFTER:
            self._used.remove(name)  # The handler may wait, and try the step again.
        if stored.code in (RETRY_AFTER, UNSTORABLE):
            self._raised |= dict.fromkeys(leaves(error), (step.id, stored))
        raise error

    def is_final(self, error: BaseException) -> bool:
        """Whether a handler has failed at a result that no attempt could store."""
        return any(stored.code == UNSTORABLE for stored in self._causes(error).values())

    async def repeat(self, error: BaseException) -> pb.TaskOperation | None:
        """Returns the sleep before a step runs again, if its `RetryAfter` has left the handler."""
        run, causes = self._run, self._causes(error)
        ids = [entry.id for entry in run.order.tail() if entry.id in causes]
        if run.replay or not ids or not all(isinstance(e, RetryAfter) for e in leaves(error)):
            return None
        if run.order.repeats[ids[0]] >= _MAX_REPEATS:
            return None
        run.log.append(Entry(kind=RETRY, id=ids[0], at_ms=run.now_ms()))
        try:
            await run.log.flush()
        except AetherError:
            return None
        run.log.remember()
        return run.waits.hibernation(max(stored.retry_after_ms for stored in causes.values()))

    def _causes(self, error: BaseException) -> dict[str, pb.JournalError]:
        raised = leaves(error)
        return dict(cause for e, cause in self._raised.items() if any(e is x for x in raised))


class _StepOperation(Operation):
    has_effect = True

    def __init__(
        self, run: Run, changes: Changes, options: StepOptions, function: threads.Function
    ) -> None:
        super().__init__(run.numbers.take_next(f"step:{options.name}"))
        self._run = run
        self._changes = changes
        self._options = options
        self._function = function
        self._codec = Codec(function.target, options.type)
        self._value: Any = None
        self._cause: Exception | None = None
        self._in_thread = False
        self._storing = False

    def take_value(self) -> Any:
        value, self._value = self._value, None
        return value

    def exception(self, stored: pb.JournalError) -> BaseException:
        if stored.code == RETRY_AFTER:
            return self._cause or RetryAfter(stored.retry_after_ms / 1000, stored.message)
        if stored.code == DROP:
            return self._cause or Drop(stored.message)
        if stored.code not in (_FAILED, UNSTORABLE):
            self.data()
        name, (kind, _, text) = self._options.name, stored.message.partition(": ")
        failure = StepFailed(f"the step {name!r} failed: {stored.message}")
        failure.step, failure.reason = name, stored.message
        failure.type = kind if kind.isidentifier() else "Exception"
        failure.__cause__ = self._cause or type(failure.type, (Exception,), {})(text)
        return failure

    def interrupt(self) -> bool:
        if self._in_thread and self.task is not None:
            self._run.work.unwanted.add(self.task)
        return not self._in_thread and not self._storing and super().interrupt()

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
        await self._run.hold.files.fetch(stored)
        try:
            self._value = self._codec.decode(stored.media_type, stored.data)
        except Exception as error:
            reason = f"the result of the step {stored.name!r} no longer fits its type: {error}"
            raise Diverged(reason) from error

    async def perform(self) -> pb.JournalResult:
        options, tries = self._options, 0
        while True:
            tries += 1
            await self._run.hold.confirm_if_stale()
            step = Step(self._run.hold, options.name)
            scope.current.set(step)
            try:
                value = await self._invoke(step, last=tries == options.attempts)
            except BaseException as error:
                if self._run.hold.connection.is_interruption(error):
                    raise
                await self._discard(step)
                # A function can turn its cancellation into another exception.
                if self.cancelled or not isinstance(error, Exception):
                    raise
                stored = _classify(error)
                hint = stored.retry_after_ms / 1000
                if tries == options.attempts or stored.code == DROP or hint > _MAX_BACKOFF:
                    return await self._store_failure(stored, error)
            else:
                return await self._store_value(step, value)
            self._storing = False
            backoff = min(options.backoff * 2 ** (tries - 1), _MAX_BACKOFF)
            delay = max(backoff * random.uniform(0.5, 1), hint)
            await asyncio.sleep(0 if self._run.rehearsal else delay)

    async def _invoke(self, step: Step, *, last: bool) -> object:
        try:
            value: object = self._function.start()
            if isinstance(value, asyncio.Future):
                value = await self._join(value, last=last)
            if inspect.isawaitable(value):  # Also from a lambda.
                if self.cancelled:
                    threads.discard(value)
                    raise asyncio.CancelledError
                async with asyncio.timeout(self._options.timeout):
                    value = await value
            step.source.require_whole_characters()
            return value
        finally:
            self._storing, step.source.open = True, False

    async def _join(self, thread: asyncio.Future[object], *, last: bool) -> object:
        """Waits for a thread, which Python cannot stop. Only the last try leaves it behind."""
        work = self._run.work
        self._in_thread = True
        try:
            if last and self._options.timeout is not None:
                thread.add_done_callback(lambda _: thread.cancelled() or thread.exception())
                await asyncio.wait([thread], timeout=self._options.timeout)
                if not thread.done():
                    work.occupy(thread)
                    work.unwanted.add(thread)
                    raise TimeoutError
            return await thread
        finally:
            self._in_thread = False
            work.unwanted -= {self.task}

    async def _discard(self, step: Step) -> None:
        """Withdraws the output and the changes of the state that a try has made."""
        self._changes.drop(step)
        if self.task is not None:
            self.task.uncancel()
        if step.source.wrote and not self._run.hold.lost:
            await self._run.hold.void(step=step.name)

    async def _store_value(self, step: Step, value: object) -> pb.JournalResult:
        hold = self._run.hold
        try:
            media_type, data = self._codec.encode(value, content_limit(hold.connection))
            self._value = self._codec.decode(media_type, data)
            media_type, data, files = await hold.files.spill(media_type, data, "", hold.call_id)
        except Exception as error:
            await hold.check()  # The end of the turn may have interrupted the upload.
            await self._discard(step)
            stored = pb.JournalError(code=UNSTORABLE, message=check.describe(error))
            return await self._store_failure(stored, error)
        if step.source.wrote:
            await hold.output.flush()
        saved = pb.CallStep(name=step.name, media_type=media_type, data=data, files=files)
        result = pb.JournalResult(wrote=step.source.wrote, size=len(data))
        try:
            return await self._store(result, saved, self._changes.commit(step))
        finally:
            self._changes.drop(step)

    async def _store_failure(self, stored: pb.JournalError, cause: Exception) -> pb.JournalResult:
        self._cause = cause
        saved = pb.CallStep(name=self._options.name, data=stored.message.encode(), failed=True)
        passes = stored.code in (RETRY_AFTER, DROP)
        result = pb.JournalResult(failed=True, error=stored)
        return await self._store(result, None if passes else saved, [])

    async def _store(
        self,
        result: pb.JournalResult,
        saved: pb.CallStep | None,
        state: list[pb.JournalChange.StateChange],
    ) -> pb.JournalResult:
        run = self._run
        if run.ordered:
            result.at_ms = run.now_ms()
            run.log.append(Entry(kind=RESULT, id=self.id, result=result), saved, state)
            await run.log.flush()
        elif saved is not None:
            await run.log.save_unordered(saved, state)
        return result


def _classify(error: Exception) -> pb.JournalError:
    """In a group, a `Drop` counts first, and then the longest `RetryAfter`."""
    raised = leaves(error)
    if drops := [leaf for leaf in raised if isinstance(leaf, Drop)]:
        return pb.JournalError(code=DROP, message=check.diagnostic(drops[0]))
    if retries := [leaf for leaf in raised if isinstance(leaf, RetryAfter)]:
        longest = max(retries, key=lambda retry: retry.delay)
        delay = min(longest.delay, _MAX_RETRY_AFTER) if longest.delay > 0 else 0
        return pb.JournalError(
            code=RETRY_AFTER,
            message=check.diagnostic(longest),
            retry_after_ms=math.ceil(delay * 1000),
        )
    return pb.JournalError(code=_FAILED, message=check.describe(error))
