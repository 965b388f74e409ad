"""Something that a handler begins and waits for, and the stored form of its error."""

import asyncio
import contextvars
import math
from collections.abc import Awaitable, Callable

from .. import proto as pb
from .._base import checks as check
from .._connection import status
from .._messages.failure import leaves
from ..errors import AetherError


class Postponed(Exception):
    """`perform` raises it to be called again at `Operation.due_ms`."""


class Operation:
    """A step, a child's creation or read, a question, a timer, or an access to the state."""

    has_effect = False
    """It starts only when the entries before it are stored."""
    keeps_worker = True
    """The call does not release its worker while `perform` runs."""
    is_wait = False
    """It is a question, a sleep, or a wait for a callback or a message."""
    child_id = ""
    """The child whose end or question it waits for."""
    due_ms = 0
    """When a postponed step goes on, by the gateway's clock."""
    sleeps = False
    """That wait is long enough to release the worker."""
    ended_ms = 0
    """When a step's function ended for good, by that clock. Its result may still be unstored."""

    def __init__(self, id: str) -> None:
        self.id = id
        self.begin = pb.JournalEntry(kind=pb.JournalEntry.KIND_BEGIN, id=id)
        self.context = contextvars.copy_context()
        self.new = True
        """No earlier run has begun it."""
        self.task: asyncio.Task[None] | None = None
        self.result: pb.JournalResult | None = None
        self.error: BaseException | None = None
        """What `perform` has raised in this run."""
        self.cancelled = 0
        """`Task.cancelling()` when the handler stopped waiting."""
        self.cancelled_promptly = False
        """An outcome has caused that, and not a native timer."""
        self.done = False
        self.abandoned = False
        self.wake: asyncio.Future[None] | None = None

    async def perform(self) -> pb.JournalResult:
        """Does the work, if the journal has no result."""
        raise NotImplementedError

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        """Returns the I/O that a stored result needs, so that the handler gets it without any."""
        return None

    def interrupt(self) -> bool:
        """Stops the work. Returns whether the handler should wait until `task` has ended."""
        return self.task is not None and self.task.cancel()

    def deliver(self) -> None:
        self.done = True
        if self.wake is not None and not self.wake.done():
            self.wake.set_result(None)

    def data(self) -> bytes:
        """Returns the data of the result, or raises its error."""
        assert self.result is not None
        if self.result.HasField("error"):
            raise self.error or decode_error(self.result.error)
        return self.result.data


class InputWait(Operation):
    """Waits for the input at one position: a callback's body, or the caller's messages."""

    keeps_worker = False
    is_wait = True

    def __init__(self, id: str, callback: str, position: int) -> None:
        super().__init__(id)
        self.callback = callback
        """The empty name stands for the messages."""
        self.position = position

    def catch_up(self, timer: Operation, due_ms: int) -> bool:
        """Returns whether a timer may fire without overtaking input that has come in time."""
        raise NotImplementedError


class Request(Operation):
    """A request to the gateway that is safe to repeat."""

    def __init__(
        self,
        id: str,
        send: Callable[[], Awaitable[bytes | None]],
        *,
        has_effect: bool,
        history: int = 0,
    ) -> None:
        super().__init__(id)
        self.has_effect = has_effect
        self.history = history
        self._send = send

    async def perform(self) -> pb.JournalResult:
        return pb.JournalResult(data=await self._send(), history=self.history)


def failure(error: BaseException) -> pb.JournalResult:
    if not isinstance(error, AetherError):
        error = AetherError(check.describe(error))
    stored = pb.JournalError(
        code=error.code,
        message=check.diagnostic(error.message),
        retryable=error.retryable,
        retry_after_ms=math.ceil(error.retry_after * 1000),
        details=error.details,
    )
    return pb.JournalResult(failed=True, error=stored)


def causes(error: BaseException | None) -> set[int]:
    """Returns the identities of an error, of the members of a group, and of their causes."""
    found: set[int] = set()
    pending = [error]
    while pending:
        cause = pending.pop()
        if cause is not None and id(cause) not in found:
            found.add(id(cause))
            pending += [*leaves(cause), cause.__cause__]
    return found


def failed_within(errors: dict[str, BaseException], error: BaseException) -> set[str]:
    """Returns the operations whose exception is an error, or one of its causes."""
    found = causes(error)
    return {op_id for op_id, cause in errors.items() if id(cause) in found}


def decode_error(error: pb.JournalError) -> AetherError:
    return status.from_code(
        error.code,
        error.message,
        retryable=error.retryable,
        retry_after=error.retry_after_ms / 1000,
        details=error.details,
    )
