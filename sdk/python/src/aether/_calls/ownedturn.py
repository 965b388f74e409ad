"""The turn of a call that this worker owns. All operations of the handler share it."""

import asyncio
import contextvars
import weakref
from collections.abc import Callable
from typing import Any

from .. import proto as pb
from .._base import fork
from .._base.work import WorkRun
from .._connection.confirmation import Confirmation
from .._connection.connection import Connection
from .._connection.query import query
from ..errors import NotFound, TurnEnded
from .files import Files
from .output import Output

current = contextvars.ContextVar["OwnedTurn | None"]("turn", default=None)
"""The turn of the handler that is running."""

_by_context_id = weakref.WeakValueDictionary[int, "OwnedTurn"]()
"""The turns, by the identity of the string object that is their handler's `call.context_id`."""


def calling_handler(context_id: str) -> "OwnedTurn | None":
    """Returns the turn of the handler that makes a call with a context id.

    A thread or a shared task lacks the handler's context variables, or has another handler's. Its
    call would then mix the users who chose the same id, so a forwarded id names its own handler.
    """
    turn = current.get()
    if turn is None or turn.context_id == context_id:
        return _by_context_id.get(id(context_id), turn)
    return turn


class _Waiting:
    """Keeps a task in a set. Each operation uses one, and a generator would cost more."""

    __slots__ = ("_task", "_waiters")

    def __init__(self, waiters: set[asyncio.Task[Any]], task: asyncio.Task[Any] | None) -> None:
        assert task is not None
        self._waiters = waiters
        self._task = task

    def __enter__(self) -> None:
        self._waiters.add(self._task)

    def __exit__(self, *_: object) -> None:
        self._waiters.discard(self._task)


class OwnedTurn:
    """Fences the handler's requests by its turn. It calls `lose` if one finds the turn ended."""

    def __init__(
        self, connection: Connection, assignment: pb.TaskAssignment, lose: Callable[[], None]
    ) -> None:
        self.connection = connection
        self.work = WorkRun(assignment.task_id)
        # The join makes a new object, also of a single character, which Python would share.
        context_id = assignment.call.context_id
        self.context_id: str = "".join([*context_id, ""])
        if self.context_id is not context_id:
            _by_context_id[id(self.context_id)] = self
        self.call_id: str = assignment.task_id
        self.key_seed: str = assignment.call.key_seed or self.call_id
        self.number: int = assignment.turn
        self.output = Output(connection, self.call_id, self.number)
        self.files = Files(connection)
        self.lose = lose
        self.lost = False
        """The gateway has ended the turn, or the worker has given it up, while the handler ran."""
        self.releasing = False
        """The worker has asked the gateway to end the turn, so that a later one continues."""
        self.returned = False
        """The handler and its steps have ended."""
        self.question: Exception | None = None
        """The last result of `needs_input`. It has a traceback once the handler has raised it."""
        self._waiters: set[asyncio.Task[Any]] = set()
        self._confirmation = Confirmation()

    def interruption(self) -> asyncio.CancelledError | TurnEnded:
        """Returns the exception for an operation after the turn's end.

        After a release it is no `Exception`, because the handler must not take it for a failure.
        """
        if not self.lost:
            return TurnEnded("the handler has returned")
        if self.releasing:
            return asyncio.CancelledError("the call has released its worker")
        return TurnEnded("the call was cancelled, or this worker no longer holds it")

    async def check(self) -> None:
        """Raises if the turn has ended. Otherwise it does not yield."""
        fork.check()
        if self.lost or self.returned:
            await asyncio.sleep(0)  # A handler that retries would otherwise block the loop.
            raise self.interruption()

    def waiting(self) -> _Waiting:
        """Surrounds a wait that `cancel_waiters` interrupts."""
        return _Waiting(self._waiters, asyncio.current_task())

    def cancel_waiters(self) -> None:
        """Cancels the waits that the handler's cancellation has not reached, as in a thread."""
        while self._waiters:
            self._waiters.pop().cancel()

    async def request(self, frame: pb.UpstreamMessage) -> Any:
        """Sends an idempotent request in the name of the turn, and returns the response."""
        await self.check()
        request = getattr(frame, frame.WhichOneof("payload") or "")
        request.task_id, request.turn = self.call_id, self.number
        try:
            return await query(self.connection, frame, idempotent=True, patient=True)
        except (TurnEnded, NotFound):
            await self.lose_now()
            raise

    async def lose_now(self) -> None:
        """Ends the turn after a rejection that reports its end, and raises the interruption."""
        if not self.returned:
            self.lose()
        await self.check()

    async def confirm(self) -> None:
        """Asks the gateway whether the turn still runs, and raises if it does not."""
        await self.request(pb.UpstreamMessage(append_task_events=pb.AppendTaskEvents()))

    async def confirm_if_stale(self) -> None:
        """Raises if the turn has ended. Call it before code that may have a side effect."""
        await self._confirmation.renew_if_stale(self.confirm)
        await self.check()

    def is_active(self) -> bool:
        return not self.lost and not self.returned

    async def void(self, *, step: str) -> None:
        """Withdraws the output of a step."""
        await self.output.flush()
        request = pb.VoidOutput(step=step)
        await self.request(pb.UpstreamMessage(void_output=request))
