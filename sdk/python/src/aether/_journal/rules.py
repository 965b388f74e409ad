"""The points at which a call of version 0 departs from the engine's own rules."""

from collections.abc import Awaitable, Callable
from typing import Protocol

from .. import proto as pb
from .._base.threads import Function
from .changes import Changes
from .identity import Numbers, digest
from .log import StateChange
from .operation import Operation, Request
from .order import Order

Store = Callable[[StateChange], Awaitable[None]]


class Executor(Protocol):
    """The part of a run with which the rules read and change the state."""

    order: Order
    numbers: Numbers

    async def execute(self, operation: Operation) -> None:
        """Begins an operation, and waits for its outcome."""


class StepObserver:
    """Follows one step. In a strict call, only the step's result, output and state survive."""

    def expect(self) -> None:
        """The handler begins the step, which may have a stored result."""

    def snapshot(self) -> None:
        """Precedes the first try of this run."""

    def watch(self, work: Awaitable[object]) -> Awaitable[object]:
        """Surrounds an async try."""
        return work

    def store_failed_try(self) -> None:
        """Precedes a TRY."""

    def add_to(self, result: pb.JournalResult) -> None:
        """Precedes the RESULT."""


class Rules:
    """The rules of a strict run, which infer nothing. The package `_inference` has the others."""

    def __init__(self) -> None:
        self.changes = Changes()

    def start(self, handler: object) -> None:
        """Precedes the handler's first line, in its task."""

    def capture(self) -> object:
        """Returns `Thread.passing`, in the thread of a plain handler."""
        return None

    def observe_step(self, op_id: str, function: Function) -> StepObserver:
        return StepObserver()

    def before_begin(self, operation: Operation) -> None:
        """The current task is about to begin an operation and to wait for it."""

    def before_abandon(self, operation: Operation) -> None:
        """Precedes a new ABANDON."""

    def before_outcome(self, operation: Operation) -> None:
        """The engine is about to hand out an outcome."""

    def after_outcome(self) -> None:
        """The current task has got an outcome."""

    def after_replay(self) -> None:
        """The run has reached the end of the stored order."""

    def note_failure(self, op_id: str, error: BaseException) -> None:
        """The current task gets an exception for a step or a child."""

    def before_retry(self, error: BaseException) -> None:
        """The handler has raised an exception."""

    async def get(
        self, run: Executor, key: str, send: Callable[[], Awaitable[bytes]], store: Store
    ) -> bytes:
        """Reads a key of the state outside the steps."""
        request = Request(run.numbers.take(f"get:{digest('get', key, '')}"), send, has_effect=False)
        await run.execute(request)
        return request.data()

    async def put(self, run: Executor, change: StateChange, store: Store) -> None:
        """Changes a key of the state outside the steps."""
        name = digest("delete" if change.delete else "put", change.key)
        request = Request(run.numbers.take(f"put:{name}"), lambda: store(change), has_effect=True)
        await run.execute(request)
        request.data()
