"""One run of a call's handler, from the claim to the outcome."""

import asyncio
import math
from collections.abc import Awaitable, Callable
from typing import TypeAlias

from . import _checks as check
from . import proto as pb
from ._acks import Settlement, Verdict
from ._answer import operate
from ._call import Call, NeedsInput
from ._connection import Connection
from ._exits import Containment
from ._failure import leaves, settlement_of
from ._output import Output
from ._threads import handling
from .errors import AetherError, InvalidArgument, NotFound, TurnEnded

CallHandler: TypeAlias = Callable[[Call], Awaitable[object]]

_Operation = pb.TaskOperation


class Turn:
    """The worker's side of one assignment. It calls `on_end` when the worker loses the call."""

    def __init__(
        self,
        connection: Connection,
        assignment: pb.TaskAssignment,
        on_end: Callable[["Turn"], None],
    ) -> None:
        self.number: int = assignment.turn
        self.output = Output(connection, assignment.task_id, assignment.turn)
        self.call = Call(assignment, connection, self.output)
        self.claimed = False
        self._connection = connection
        self._handling: asyncio.Task[pb.TaskOperation] | None = None
        self._on_end = on_end
        self._rejected = False

    def end(self) -> None:
        """Cancels the handler, because this worker no longer holds the call."""
        if not self.call.cancelled:
            self.call.cancelled = True
            self.output.close(
                TurnEnded("the call was cancelled, or this worker no longer holds it")
            )
            # A second cancellation would abandon a thread, and free its slot while it runs.
            if self._handling is not None and not self._rejected:
                self._handling.cancel()
            self._on_end(self)

    async def claim(self) -> bool:
        self.claimed = await self._operate(_Operation(op=_Operation.OP_TYPE_CLAIM))
        return self.claimed and not self.call.cancelled

    async def give_back(self) -> None:
        """Returns a call that has not started to its queue, at no cost."""
        await self._operate(_Operation(op=_Operation.OP_TYPE_REJECT))

    async def interrupt(self) -> None:
        """Fails the attempt at once, so that the caller does not wait for the grace window."""
        self.end()
        await self._operate(_failure("the worker stopped"))

    async def run(self, handler: CallHandler, handled: Callable[[], None]) -> None:
        """Runs the handler of a claimed turn, calls `handled`, and reports the outcome."""
        pump = asyncio.create_task(self._pump())
        self._handling = asyncio.create_task(self._handle(handler))
        try:
            await asyncio.wait([self._handling])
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

    async def _pump(self) -> list[pb.StoredEvent] | AetherError:
        try:
            return await self.output.pump()
        except (TurnEnded, NotFound):
            self.end()
            return []
        except AetherError as error:
            # The output now has a hole, so the attempt fails even if the handler continues.
            self.output.close(error)
            if self._handling is not None and not self._handling.cancelling():
                self._rejected = self._handling.cancel(str(error))
            return error

    async def _handle(self, handler: CallHandler) -> pb.TaskOperation:
        handling.set(self._connection)
        try:
            with Containment():
                result = await handler(self.call)
            await self._write_result(result)
            outcome = _Operation(op=_Operation.OP_TYPE_COMPLETE)
        except BaseException as error:
            if self._connection.is_interruption(error):
                raise
            raised = leaves(error)
            if self.call.cancelled:
                return _failure(check.describe(error))
            if not all(isinstance(leaf, NeedsInput) for leaf in raised):
                return _settled(settlement_of(error, self.call.attempt, self.call))
            outcome = _Operation(
                op=_Operation.OP_TYPE_WAIT_FOR,
                reason=check.diagnostic(raised[0]),
                wait_spec=pb.WaitSpec(reason=pb.WAIT_REASON_INPUT),
            )
        if self.output.characters.incomplete:
            return _failure(InvalidArgument("the output ends inside a character"))
        return outcome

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
            await self._operate(outcome)
        except AetherError as error:
            await self._operate(_failure(error, outcome))

    async def _operate(self, operation: pb.TaskOperation) -> bool:
        """Returns False if the turn has ended."""
        operation.task_id, operation.turn = self.call.id, self.number
        try:
            await operate(self._connection, operation, patient=True)
        except (TurnEnded, NotFound):
            return False
        return True


def _failure(reason: object, replaced: pb.TaskOperation | None = None) -> pb.TaskOperation:
    """Fails the attempt. What the handler chose for the next attempt in `replaced` still holds."""
    failure = _Operation(op=_Operation.OP_TYPE_FAIL, reason=check.diagnostic(reason))
    if replaced is not None:
        failure.final, failure.retry_after_ms = replaced.final, replaced.retry_after_ms
    return failure


def _settled(settlement: Settlement) -> pb.TaskOperation:
    failure = _failure(settlement.reason)
    failure.final = settlement.verdict is Verdict.DROPPED
    failure.retry_after_ms = math.ceil(settlement.delay * 1000)
    return failure
