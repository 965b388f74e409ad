"""One run of a call's handler, from the claim to the outcome."""

import asyncio
import math
import weakref
from collections.abc import Awaitable, Callable
from typing import TypeAlias

from .. import proto as pb
from .._base import checks as check
from .._base import trace, work
from .._base.exits import Containment, start_ordered
from .._base.posts import WorkPosts
from .._base.threads import handling
from .._calls import ownedturn
from .._calls.answer import operate
from .._calls.feeds import Feeds
from .._calls.ownedturn import OwnedTurn
from .._calls.transfer import handler_is_active
from .._connection.connection import Connection
from .._journal.children import Children
from .._journal.clock import Clock
from .._journal.monitor import Monitor
from .._journal.rules import Rules
from .._journal.run import Run
from .._journal.shared import Shared
from .._journal.waits import rejection, wait_for
from .._messages.acks import Settlement, Verdict
from .._messages.failure import leaves, settlement_of
from .._messages.message import Drop
from ..errors import AetherError, Diverged, InvalidArgument, NotFound, TurnEnded
from .call import USE_ASK, Call, NeedsInput
from .failure import describe_failure, traceback_of
from .onerror import report_of

CallHandler: TypeAlias = Callable[[Call], Awaitable[object]]

_Operation = pb.TaskOperation


_UNWIND = 0.01
"""The seconds in which a cancellation spreads through the handler's tasks by itself."""
_CAUGHT_QUESTION = (
    "the handler has caught its own question, so the caller was not asked; "
    "put `except aether.NeedsInput: raise` before `except Exception`"
)


class Turn:
    """The worker's side of one assignment. It calls `on_linger` when it begins to linger."""

    def __init__(
        self,
        connection: Connection,
        feeds: Feeds,
        shared: Shared,
        assignment: pb.TaskAssignment,
        new_clock: Callable[[pb.TaskAssignment], Clock],
        monitor: Monitor,
        on_linger: Callable[["Turn"], None],
    ) -> None:
        call = assignment.call
        self._owned = owned = OwnedTurn(connection, assignment, _weakly(self.end))
        self._run = run = (
            Run(owned, shared, assignment, new_clock(assignment), monitor)
            if call.resumable
            else None
        )
        first_run = not call.replay and assignment.attempt <= 1 and not call.HasField("input")
        self._children = Children(owned, feeds, run, first_run=first_run)
        self.number: int = assignment.turn
        self.borrowed: bool = call.borrowed
        self.output = owned.output
        self.call = Call(assignment, owned, self._children, run)
        self.claimed = False
        self.lingering = False
        """The gateway has freed the slot, although the handler may still run."""
        self._connection = connection
        self._has_journal: bool = call.replay
        self._handling: asyncio.Task[pb.TaskOperation] | None = None
        self._on_linger = on_linger
        self._rejected = False
        self._draining = False

    def end(self) -> None:
        """Cancels the handler, because this worker no longer owns the turn."""
        owned = self._owned
        if self.call.cancelled:
            return
        self.call.cancelled, owned.lost = True, not owned.returned
        self.output.close(owned.interruption())
        # A second cancellation would abandon a thread, and free its slot while it runs.
        if self._handling is not None and not self._rejected:
            self._handling.cancel()
        if not owned.releasing:  # A released handler usually ends in time to save two requests.
            self._linger()
        if owned.lost:
            self._connection.loop.call_later(_UNWIND, self._cancel_rest)

    def _cancel_rest(self) -> None:
        self._owned.cancel_waiters()
        self._linger()

    def _linger(self) -> None:
        if not self.lingering:
            self.lingering = True
            self._on_linger(self)

    def drain(self) -> None:
        """Returns a resumable call to its queue, as soon as no step runs."""
        self._draining = True
        if self._run is not None and self._handling is not None:
            self._run.waits.drain()

    def yield_slot(self, *, deadlock: bool, parks: bool = False) -> None:
        """Releases a resumable call that waits for its children."""
        if self._run is not None and (not parks or self._run.waits.may_park()):
            self._run.waits.yield_slot(deadlock=deadlock)

    async def claim(self) -> bool:
        if self._run is not None and (predict := self._run.shared.first_read):
            self.call.state._read_ahead(predict(self.call._assignment))
        self.claimed = await self._operate(_Operation(op=_Operation.OP_TYPE_CLAIM))
        return self.claimed and not self.call.cancelled

    async def give_back(self) -> None:
        """Returns a call that has not started to its queue, at no cost."""
        await self._operate(rejection())

    async def interrupt(self) -> None:
        """Ends the turn at once, so that the caller does not wait for the grace window.

        A resumable call returns to its queue. For any other, the attempt fails.
        """
        self._owned.releasing |= self._run is not None and not self._owned.lost
        self.end()
        await self._operate(rejection() if self._run else _failure("the worker stopped"))

    async def run(self, handler: CallHandler, handled: Callable[[], None]) -> None:
        """Runs the handler of a claimed turn, calls `handled`, and reports the outcome."""
        if self._draining and self._run is not None:
            await self.give_back()
            return
        if self._run is not None and self._run.ordered:
            self._handling = start_ordered(self._handle(handler), self.call.id)
        else:
            self._handling = self._connection.loop.create_task(self._handle(handler))
        pump = self._connection.loop.create_task(self._pump())
        try:
            await asyncio.sleep(0)  # A handler that never waits has then ended.
            if not self._handling.done():
                await asyncio.wait([self._handling])
            if self._run is not None:
                await self._run.work.wait()  # A step's thread keeps the slot.
            self._owned.returned = True
            handled()
            self.output.close()
            if self.call.cancelled:
                return
            rest = await pump
            if self._handling.cancelled():  # The handler cancelled its own task, and returned.
                outcome = _failure("CancelledError")
            else:
                outcome = self._handling.result()
            if isinstance(rest, AetherError):
                await self._operate(_failure(rest, outcome))
            elif not self.call.cancelled:
                await self._finish(outcome, rest)
        finally:
            pump.cancel()
            self._handling.cancel()
            self._handling = None  # The traceback of its cancellation refers to this turn.
            if self._run is not None:
                self._run.abort()

    async def _pump(self) -> list[pb.StoredEvent] | AetherError:
        try:
            return await self.output.pump()
        except (TurnEnded, NotFound):
            self.end()
            return []
        except AetherError as error:
            # The output now has a hole, so the attempt fails even if the handler continues.
            self.output.close(error)
            if self._run is not None:
                self._run.fail(error)
            if self._handling is not None and not self._handling.cancelling():
                self._rejected = self._handling.cancel(str(error))
                self._connection.loop.call_later(_UNWIND, self._owned.cancel_waiters)
            return error

    async def _handle(self, handler: CallHandler) -> pb.TaskOperation:
        handling.set(self._connection)
        ownedturn.current.set(self._owned)
        work.current.set(self._owned.work)
        handler_is_active.set(self._owned.is_active)
        try:
            await self._invoke(handler)
            if self._run is not None and await self._run.replays_end():
                return rejection()
            self.output.close()  # Before the pump wakes, so that a short answer ends in one frame.
            outcome = _Operation(op=_Operation.OP_TYPE_COMPLETE)
        except BaseException as error:
            if self._connection.is_interruption(error):
                raise
            if self.call.cancelled:
                return _failure(check.describe(error))
            if not all(isinstance(leaf, NeedsInput) for leaf in leaves(error)):
                return await self._settle(error)
            if self._run is not None:
                return _failure(InvalidArgument(USE_ASK))
            spec = pb.WaitSpec(reason=pb.WAIT_REASON_INPUT)
            outcome = wait_for(spec, check.diagnostic(leaves(error)[0]))
        try:
            self.output.handler.require_whole_characters()
        except InvalidArgument as error:
            return _failure(error)
        return outcome

    async def _settle(self, error: BaseException) -> pb.TaskOperation:
        """Returns the operation that ends the turn of a handler that has raised an exception."""
        steps = self.call._steps
        sleep = await steps.repeat(error) if steps else None
        if sleep is not None:
            return sleep
        failure = _settled(settlement_of(error, self.call.attempt, self.call))
        describe_failure(failure, error)
        failure.final |= steps is not None and steps.is_final(error)
        if steps is not None and not failure.final:
            failure.reason = steps.explain(error, failure.reason)
        return failure

    async def _invoke(self, handler: CallHandler) -> None:
        completing = False
        try:
            trace.enter(self.call.traceparent)
            if self._run is not None and self._has_journal:
                await self._run.restore(self.call.attempt)
            await self.call._fetch()
            await self._owned.confirm_if_stale()
            if self._run is not None:
                self._run.start(handler, self._settle, _inferred_rules)
                await self._run.require_version()
            with Containment():
                async with WorkPosts(self._connection.loose_posts):
                    result = await handler(self.call)
            if not isinstance(result, NeedsInput):
                if self._owned.question and self._owned.question.__traceback__:
                    raise InvalidArgument(_CAUGHT_QUESTION)
                await self._children.finish_relays()
            await self._write_result(result)
            if self._run is not None:
                await self._run.require_fit("returns")
            completing = True
        except BaseException as error:
            await self._hold_for(error)
            raise
        finally:
            self._owned.question = None  # Its traceback refers to this turn.
            if self._run is not None and not self._owned.lost:
                await self._run.close(completing=completing)

    async def _hold_for(self, error: BaseException) -> None:
        """Holds the call if an exception has come before the journal's end, or by `on_error`."""
        run = self._run
        if run is None or run.over or self._connection.is_interruption(error):
            return
        dropped = any(isinstance(leaf, Drop) for leaf in leaves(error))
        if run.strict and (run.is_outdated or not dropped):
            await run.require_fit(f"raises {check.describe(error)}", traceback_of(error))
        report = report_of(run, error)
        if report is not None:
            await run.hold_call(report)

    async def _write_result(self, result: object) -> None:
        if isinstance(result, NeedsInput):
            raise result
        if isinstance(result, str):
            await self.call.write(result)
        elif isinstance(result, dict | list | bytes):
            await self.call.write_data(result)
        elif result is not None:
            raise InvalidArgument(
                f"a handler returns a str, dict, list, bytes or None, not {type(result).__name__}"
            )

    async def _finish(self, outcome: pb.TaskOperation, rest: list[pb.StoredEvent]) -> None:
        outcome.events.extend(rest)
        outcome.offset = self.output.offset
        try:
            await self._operate(outcome, self._run)
        except AetherError as error:
            await self._operate(_failure(error, outcome))

    async def _operate(self, operation: pb.TaskOperation, run: Run | None = None) -> bool:
        """Returns False if the turn has ended. A `run` adds its last entries."""
        operation.task_id, operation.turn = self.call.id, self.number
        if operation.op == _Operation.OP_TYPE_FAIL and self._run and self._run.lost_result:
            operation.final = True
        try:
            if run is None:
                await operate(self._connection, operation, patient=True)
            else:
                await run.end_turn(operation)
        except (TurnEnded, NotFound):
            return False
        return True


def _inferred_rules(run: Run) -> Rules:
    """Loads the package `_inference`, which a program with only strict calls never needs."""
    from .._inference.rules import InferredRules

    return InferredRules(run)


def _weakly(method: Callable[[], None]) -> Callable[[], None]:
    """Avoids a cycle, which would keep a call's payload until Python's next full collection."""
    reference = weakref.WeakMethod(method)

    def call() -> None:
        if alive := reference():
            alive()

    return call


def _failure(reason: object, replaced: pb.TaskOperation | None = None) -> pb.TaskOperation:
    """Fails the attempt. What the handler chose for the next attempt in `replaced` is kept."""
    failure = _Operation(op=_Operation.OP_TYPE_FAIL, reason=check.diagnostic(reason))
    if replaced is not None:
        failure.final, failure.retry_after_ms = replaced.final, replaced.retry_after_ms
    failure.failure.SetInParent()  # Otherwise a final reason counts as chosen for the caller.
    failure.final |= isinstance(reason, Diverged)
    return failure


def _settled(settlement: Settlement) -> pb.TaskOperation:
    failure = _failure(settlement.reason)
    failure.final = settlement.verdict is Verdict.DROPPED
    failure.retry_after_ms = math.ceil(settlement.delay * 1000)
    return failure
