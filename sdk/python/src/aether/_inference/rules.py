"""Connects the inference to one run of the engine."""

import asyncio
import weakref
from collections.abc import Awaitable, Callable

from .._base.taskorder import OrderedTask
from .._base.threads import Function
from .._journal import identity
from .._journal.log import StateChange
from .._journal.operation import Operation
from .._journal.order import COMMITTING, REOPEN, Entry, name_of, type_of
from .._journal.replay import Replay
from .._journal.rules import Executor, Rules, StepObserver, Store
from .._journal.run import Run
from .._journal.tries import StepOperation
from ..errors import Diverged
from . import passing
from .deferral import error_to_retry
from .failures import Failures
from .histories import History
from .mutations import Mutations
from .sharedkeys import SharedKeys
from .stepmutations import StepMutations


class InferredRules(Rules):
    """The rules of a call that has version 0."""

    def __init__(self, run: Run) -> None:
        self.changes = SharedKeys(run.order)
        self._run: Run = weakref.proxy(run)
        self._failures = Failures(run.errors)
        self._mutations = Mutations()
        self._histories: dict[str, History] = {}

    def start(self, handler: object) -> None:
        self._mutations.lifetimes.handler = handler
        task = asyncio.current_task()
        if isinstance(task, OrderedTask):
            task.capture = passing.capture

    def capture(self) -> object:
        return passing.capture()

    def observe_step(self, op_id: str, function: Function) -> StepObserver:
        return StepMutations(self._run, self._mutations, op_id, function)

    def before_begin(self, operation: Operation) -> None:
        run = self._run
        if run.replay and self._mutations.overdue and operation.has_effect:
            self._require_stored(operation, run.replay)
        if run.over or run.waits.failure:
            return
        if run.ordered and operation.id not in run.order.begins:
            self._defer_cleanup()
        if not run.waits.failure and type_of(operation.id) in COMMITTING:
            self._failures.note_begin()

    def before_abandon(self, operation: Operation) -> None:
        # A thread goes on, so its changes are not complete.
        if isinstance(operation, StepOperation) and not operation.in_thread:
            _mutations_of(operation).store_abandoned()

    def before_outcome(self, operation: Operation) -> None:
        self._mutations.review()
        if isinstance(operation, StepOperation):
            in_thread = operation.context.get(identity.thread) is not None
            _mutations_of(operation).repeat(abandoned=operation.abandoned, in_thread=in_thread)

    def after_outcome(self) -> None:
        if not self._run.closed:
            self._mutations.note_exposed()

    def after_replay(self) -> None:
        """The steps that an earlier run has finished precede all that this run starts."""
        run = self._run
        for op_id in filter(run.open.__contains__, run.order.results):
            self.before_outcome(run.open[op_id])

    def note_failure(self, op_id: str, error: BaseException) -> None:
        self._failures.add(op_id, error)

    def before_retry(self, error: BaseException) -> None:
        """Lets the next attempt repeat the failures for which the handler has raised an error."""
        run, order = self._run, self._run.order
        if run.ordered and not run.replay:
            tail = {entry.id for entry in order.tail()}
            for op_id in self._failures.behind(error):
                # An earlier attempt has seen who knew of its failure, and a replay may not.
                is_hidden = op_id not in order.inherited and order.reopens_cleanly(op_id)
                is_safe = self._failures.is_collected(op_id) or is_hidden
                if op_id not in tail and is_safe:
                    run.log.append(Entry(kind=REOPEN, id=op_id))

    async def get(
        self, run: Executor, key: str, send: Callable[[], Awaitable[bytes]], store: Store
    ) -> bytes:
        return await self._history(key).get(run, send, store)

    async def put(self, run: Executor, change: StateChange, store: Store) -> None:
        await self._history(change.key).change(run, change, store)

    def _history(self, key: str) -> History:
        return self._histories.setdefault(key, History(key))

    def _defer_cleanup(self) -> None:
        run = self._run
        error = error_to_retry(run, self._failures)
        if error is None or (run.replay and run.replay.expected(quiet=False)):
            return
        run.waits.fail_early(error)
        if run.replay:
            run.go_live()

    def _require_stored(self, operation: Operation, replay: Replay) -> None:
        """Fails a replay that may have taken another path, because it lacks a step's change."""
        is_new = operation.id not in self._run.order.begins
        if is_new and self._run.is_prompt() and replay.expected(quiet=False):
            step, variable = next(iter(self._mutations.overdue.items()))
            reason = (
                f"only a replay begins {name_of(operation.id)!r}: the step {name_of(step)!r} had "
                f"changed {variable!r} before its end; make that change outside the step"
            )
            self._run.fail(Diverged(reason))


def _mutations_of(step: StepOperation) -> StepMutations:
    assert isinstance(step.observer, StepMutations)
    return step.observer
