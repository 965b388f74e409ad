"""Performs the operations of a run that has caught up, and selects the next outcome."""

import asyncio
import contextvars
import heapq
import itertools
import time
from typing import Any

from .. import proto as pb
from .._base.exits import start_uncontained
from ..errors import Diverged
from .engine import Engine
from .operation import InputWait, Operation, Postponed, failure
from .order import ABANDON, END, FORGIVEN, TIMERS, WRITE, note, type_of
from .replay import MARGIN
from .runstate import RunState

# The ranks of results. After a divergence, inserted steps go before the outcomes of earlier runs.
_INSERTED, _LOOSE, _NEW = range(3)

_OVERRUN = 30.0
"""The seconds for which a thread beyond its time limit delays new steps and children."""

_UNSTORED_BEGIN = 0.01
"""The seconds after which a strict step that has started at once stores its BEGIN."""

_OVERTAKEN = (
    "continues while a step's thread still runs beyond its time limit; "
    "give the function a timeout of its own"
)


class Work:
    """The open operations of one run. Each has a task, so that a cancellation loses no result."""

    def __init__(self, run: RunState, engine: Engine) -> None:
        self.busy: set[asyncio.Future[Any]] = set()
        """The work that keeps the call on its worker."""
        self.unwanted: set[asyncio.Future[Any]] = set()
        """The part of it that a call need not wait for if it completes."""
        self.resting: set[object] = set()
        """The part of it that waits between two tries, which another worker can do too."""
        self.admitting = asyncio.Event()
        """Clear while the call prepares to release its worker."""
        self.admitting.set()
        self.timers_on_time = asyncio.Event()
        """Clear while a due timer is delayed. No effect begins, because the timer may cancel it."""
        self.timers_on_time.set()
        self.stalled: dict[Operation, float] = {}
        """What an earlier run has abandoned, with the time by which this one must do so."""
        self.blocked = False
        """Nothing starts and no timer runs, because the run may not fit its journal."""
        self._blocked: dict[Operation, None] = {}
        self._run = run
        self._engine = engine
        self._loop = run.turn.connection.loop
        self._overrunning: dict[asyncio.Future[Any], float] = {}
        self._deferred: dict[Operation, None] = {}
        self._inserted: set[Operation] = set()
        self._abandoned: dict[Operation, None] = {}
        self._ended: list[tuple[int, int, int, Operation]] = []
        self._arrivals = itertools.count()
        self._loose_ranks: dict[str, int] = {}

    def add(self, operation: Operation) -> None:
        order = self._run.order
        loose = order.loose.get(operation.id)
        if loose and loose.kind == END:
            self._loose_ranks = self._loose_ranks or {
                op_id: n for n, op_id in enumerate(order.loose)
            }
            self._push(operation, _LOOSE, self._loose_ranks[operation.id])
        elif operation.cancelled:
            self._abandon(operation)
        elif loose:
            self.stalled[operation] = time.monotonic() + loose.wait_ms / 1000 + MARGIN
        elif operation.id in order.results:
            self._push(operation, _NEW, order.results[operation.id].at_ms)
        elif self.blocked:
            self._blocked[operation] = None
        elif type_of(operation.id) in TIMERS:
            self._run.timers[operation] = None
        else:
            if order.loose and operation.new and type_of(operation.id) == "step":
                self._inserted.add(operation)
            if self.admitting.is_set() or not operation.keeps_worker:
                self._start(operation)
            else:
                self._deferred[operation] = None

    def unblock(self) -> None:
        operations, self._blocked, self.blocked = self._blocked, {}, False
        for operation in operations:
            self.add(operation)

    def cancel(self, operation: Operation) -> None:
        loose = self._run.order.loose.get(operation.id)
        if loose and loose.kind != ABANDON:
            return  # An earlier run has seen its end.
        self.remove(operation)
        unwinding = operation.interrupt()
        if unwinding and operation.task is not None:
            self.occupy(operation.task)
            operation.task.add_done_callback(lambda _: self._abandon(operation))
        else:
            self._abandon(operation)

    def remove(self, operation: Operation) -> None:
        self._inserted.discard(operation)
        self._blocked.pop(operation, None)
        self._run.receives.pop(operation.id, None)
        for waiting in (self._deferred, self._abandoned, self.stalled, self._run.timers):
            waiting.pop(operation, None)

    def admit(self, admitting: bool) -> None:
        if not admitting:
            self.admitting.clear()
            return
        self.admitting.set()
        deferred, self._deferred = self._deferred, {}
        for operation in deferred:
            self._start(operation)

    def admit_state(self) -> None:
        """Starts deferred accesses to the state while a step runs, which may need their lock."""
        running = (o for o in self._run.open.values() if o.task in self.busy)
        if self._deferred and any(type_of(operation.id) == "step" for operation in running):
            for operation in [o for o in self._deferred if type_of(o.id) in ("get", "put")]:
                del self._deferred[operation]
                self._start(operation)

    def has_deferred(self) -> bool:
        """Whether some work waits only for a release."""
        return bool(self._deferred)

    def occupy(self, work: asyncio.Future[Any]) -> None:
        """Keeps the call on its worker until some work has ended."""
        if work not in self.busy:
            self.busy.add(work)
            work.add_done_callback(self.vacate)

    def note_overrun(self, work: asyncio.Future[Any]) -> None:
        """Keeps a compensation from overtaking a function that its time limit could not stop."""
        self._overrunning[work] = time.monotonic() + _OVERRUN

    def vacate(self, work: asyncio.Future[Any]) -> None:
        self.busy.discard(work)
        self.unwanted.discard(work)
        self._overrunning.pop(work, None)
        self._engine.nudge()

    def end(self, operation: Operation, result: pb.JournalResult) -> None:
        run = self._run
        if operation.done or operation.cancelled or run.turn.lost:
            return
        operation.result = result
        run.timers.pop(operation, None)
        if run.closed or not run.ordered:
            self._engine.hand(operation, abandoned=False)
        elif operation in self._inserted and self._has_loose():
            self._push(operation, _INSERTED, 0)
        else:
            self._inserted.discard(operation)
            self._push(operation, _NEW, result.at_ms or run.now_ms())

    def next_abandoned(self) -> Operation | None:
        return next(iter(self._abandoned), None)

    def next_ended(self) -> Operation | None:
        """Returns the operation whose result is next. It stays so until it is handed out."""
        while self._ended and self._ended[0][-1].done:
            heapq.heappop(self._ended)
        if not self._ended:
            return None
        rank, _, _, operation = self._ended[0]
        if rank == _LOOSE:
            return None if self._inserted else operation
        return None if operation.cancelled else operation

    def drop_next_ended(self) -> None:
        """Leaves the operation of `next_ended` open for the rest of the run."""
        heapq.heappop(self._ended)

    def check_stalled(self) -> None:
        """Fails a call whose new code would use what its old code has given up."""
        operation = min(self.stalled, key=self.stalled.__getitem__)
        patience = self.stalled[operation] - time.monotonic()
        if patience > 0:
            self._engine.wake_in(patience)
        elif self._run.strict:  # It would have been held, unless the operation was forgiven.
            del self.stalled[operation]
            self._run.log.append(note(FORGIVEN, operation.id))
            self.add(operation)
            self._engine.nudge()
        else:
            reason = f"an earlier run gave up {operation.id!r}, but the handler now waits for it"
            self._run.fail(Diverged(reason))

    async def finish(self, *, completing: bool, draining: bool) -> None:
        """Waits for the work that has begun, and cancels the branches that wait for others."""
        run = self._run
        self.admit(completing or not draining)
        for operation in list(run.open.values()):
            running = operation.task is not None and not operation.task.done()
            if operation in self._abandoned:
                self._engine.hand(operation, abandoned=True)
            elif not running:
                has_result = operation.task is not None and operation.result is not None
                self._engine.hand(operation, abandoned=not has_result)
            elif not operation.keeps_worker and not operation.child_id:
                self._engine.cancel(operation)
        if completing:
            for work in self.unwanted:
                work.cancel()
        await self.wait()

    async def wait(self) -> None:
        self.timers_on_time.set()
        if self.busy:
            await asyncio.wait(self.busy)
        run = self._run
        if run.ordered and run.turn.lost and not run.turn.releasing:
            await run.log.store_late()

    def detach(self, run: RunState, engine: Engine) -> None:
        """Takes weak references to the run after all work has ended, so that Python frees it."""
        self._run, self._engine = run, engine
        self._ended.clear()

    async def _await_overruns(self) -> None:
        """It leaves an operation half of the time until the next time limit."""
        run = self._run
        patience = max(self._overrunning.values()) - time.monotonic()
        patience = min(patience, run.seconds_to_limit() / 2)
        _, running = await asyncio.wait(list(self._overrunning), timeout=max(patience, 0))
        if running:
            run.shared.warn(run.turn.call_id, _OVERTAKEN)

    def _has_loose(self) -> bool:
        return any(rank == _LOOSE and not ended.done for rank, _, _, ended in self._ended)

    def _push(self, operation: Operation, rank: int, key: int) -> None:
        heapq.heappush(self._ended, (rank, key, next(self._arrivals), operation))
        if operation.task not in self.busy:  # Otherwise `vacate` follows.
            self._engine.nudge()

    def _abandon(self, operation: Operation) -> None:
        run = self._run
        if operation.done:
            return
        if run.closed or not run.ordered:
            self._engine.hand(operation, abandoned=True)
        else:
            self._abandoned[operation] = None
            self._engine.nudge()

    def _start(self, operation: Operation) -> None:
        operation.task = start_uncontained(self._perform(operation), self._loop, operation.context)
        if operation.keeps_worker:
            self.occupy(operation.task)

    async def _perform(self, operation: Operation) -> None:
        storing = None
        try:
            if operation.has_effect and not self._is_implied(operation):
                await self._run.log.flush()
            elif operation.has_effect and self._run.strict:
                storing = self._loop.call_later(
                    _UNSTORED_BEGIN, self._store_begin, operation, context=contextvars.Context()
                )
            if self._overrunning and type_of(operation.id) in ("step", "child"):
                await self._await_overruns()
            if operation.has_effect:
                await self.timers_on_time.wait()
            result = await operation.perform()
        except Postponed:
            self._postpone(operation)
            return
        except BaseException as error:
            if self._run.turn.connection.is_interruption(error):
                raise
            if isinstance(operation, InputWait) and operation.result is not None:
                return  # A rejected release has ended the wait, and has cancelled this task.
            operation.error, result = error, failure(error)
        finally:
            if storing is not None:
                storing.cancel()
        self.end(operation, result)
        task = operation.task
        if task is not None and task in self.busy and not operation.cancelled:
            # The task's callback would free the worker only two iterations of the loop later.
            task.remove_done_callback(self.vacate)
            self.busy.remove(task)
            self._engine.advance()

    def _store_begin(self, step: Operation) -> None:
        if step.id not in self._run.order.results and not self._run.over:
            self._run.log.start_write()

    def _postpone(self, step: Operation) -> None:
        """Lets a step wait like a timer."""
        step.task = None
        if self._run.closed:
            self._abandon(step)
        elif not step.cancelled:
            self._run.timers[step] = None

    def _is_implied(self, operation: Operation) -> bool:
        """Whether any later run begins the operation too, even without the unstored entries.

        A lone operation after a stored success is implied, so a sequential step costs one write.
        """
        run = self._run
        order = run.order
        if run.strict and (type_of(operation.id) != "step" or operation.due_ms):
            return False  # Other code might not begin it, and nothing would store it soon.
        if len(run.open) > 1 or not order.entries or order.entries[-1] is not operation.begin:
            return False
        earlier = [item.entry for item in run.log.unstored if item.entry.kind != WRITE][:-1]
        if len(earlier) > 1 or any(e.kind != END or type_of(e.id) != "step" for e in earlier):
            return False
        # Only its stored begin makes a failure final.
        return not any(map(order.is_failure, order.tail(omit=1)))
