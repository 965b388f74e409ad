"""The steps of a resumable call: functions whose results the gateway stores."""

import functools
import inspect
from collections.abc import Callable
from typing import Any, TypeVar, cast

from .. import proto as pb
from .._base import checks as check
from .._base import threads
from .._messages.failure import leaves
from .._messages.message import RetryAfter
from ..errors import AetherError, CallLimit, InvalidArgument
from .operation import failed_within
from .order import MAX_REPEATS, RETRY, RETRY_AFTER, UNSTORABLE, Entry, describe, name_of, type_of
from .run import Run
from .tries import StepOperation
from .tries import StepOptions as StepOptions

F = TypeVar("F", bound=Callable[..., Any])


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

    def __init__(self, run: Run, limit: int) -> None:
        self._run = run
        self._limit = limit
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
                f"the call already has a step {name!r}; in a loop, put the item's id into the name"
            )
        # The gateway would reject the result only after the side effect.
        if len(self._counted) >= self._limit and name not in self._counted:
            raise CallLimit(f"a call has at most {self._limit} steps")
        self._used.add(name)
        self._counted.add(name)
        step = StepOperation(run, options, function)
        if not run.ordered and name in run.log.steps:
            await step.restore_unordered(run.log.steps.pop(name))
        else:
            step.observer.expect()
            if step.id in run.order.results and run.order.results[step.id].wrote:
                run.transcript.reach_step(name)
            run.monitor.note_step(run, step, name, function)
            await run.execute(step)
        assert step.result is not None
        if not step.result.failed:
            return step.take_value()
        error, stored = step.exception(step.result.error), step.result.error
        if stored.code == RETRY_AFTER:
            self._used.remove(name)  # The handler may wait, and try the step again.
        if stored.code in (RETRY_AFTER, UNSTORABLE):
            self._raised |= dict.fromkeys(leaves(error), (step.id, stored))
        run.note_failure(step.id, error)
        raise error

    def is_final(self, error: BaseException) -> bool:
        """Whether a handler has failed at a result that no attempt could store."""
        return any(stored.code == UNSTORABLE for stored in self._causes(error).values())

    def explain(self, error: BaseException, reason: str) -> str:
        """Completes the reason of an attempt that has ended at a step's final failure."""
        run, order = self._run, self._run.order
        replayed = failed_within(run.errors, error) & order.inherited
        final = [op_id for op_id in replayed - order.reopened if type_of(op_id) == "step"]
        when = " in an earlier attempt" if final else ""
        if not final and run.ordered and not self._not_final(error):
            final = [op_id for op_id in self._causes(error) if order.repeats[op_id] < MAX_REPEATS]
        if not final:
            return reason
        later = order.commitment_after(final)
        how = f", with {describe(later)}" if later else ""
        return check.diagnostic(
            f"{reason}; the step was not run again, "
            f"because the handler went on after this failure{when}{how}"
        )

    async def repeat(self, error: BaseException) -> pb.TaskOperation | None:
        """Prepares the retry of what has made the handler fail.

        Returns the sleep before a step runs again, if its `RetryAfter` has left the handler.
        """
        run, causes = self._run, self._causes(error)
        run.rules.before_retry(error)
        ids = self._not_final(error)
        wanted = (
            ids
            and not (run.strict or run.replay)
            and all(isinstance(e, RetryAfter) for e in leaves(error))
        )
        sleeps = wanted and run.order.repeats[ids[0]] < MAX_REPEATS
        if sleeps:
            run.log.append(Entry(kind=RETRY, id=ids[0], at_ms=run.now_ms()))
        try:
            await run.log.prepare_end()
        except AetherError:
            return None
        if not sleeps:
            return None
        return run.waits.hibernation(max(stored.retry_after_ms for stored in causes.values()))

    def _not_final(self, error: BaseException) -> list[str]:
        """Returns those of an error's `_causes` that a retry repeats."""
        order, causes = self._run.order, self._causes(error)
        repeated = [*(entry.id for entry in order.tail()), *sorted(order.reopened)]
        return [op_id for op_id in repeated if op_id in causes]

    def _causes(self, error: BaseException) -> dict[str, pb.JournalError]:
        raised = leaves(error)
        return dict(cause for e, cause in self._raised.items() if any(e is x for x in raised))
