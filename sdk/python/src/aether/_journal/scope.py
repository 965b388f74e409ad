"""Tells the SDK in which step its caller runs."""

import asyncio
import collections
import contextvars

from .._base import work
from .._calls.output import Source
from .._calls.ownedturn import OwnedTurn
from ..errors import InvalidArgument
from .identity import step_key


class Step:
    """One try of a step's function."""

    def __init__(self, turn: OwnedTurn, name: str) -> None:
        self.turn = turn
        self.name = name
        self.source = Source(step=name)
        self.may_retry = True
        self.sent: set[str] = set()
        """The keys of its `call.send`."""
        self.scheduled = collections.Counter[str]()
        """How often its `call.schedule` has used each name."""
        self.settling: asyncio.Task[None] | None = None
        """The task that stores its result, if the handler has given it up after it returned."""

    @property
    def key(self) -> str:
        return step_key(self.turn.key_seed, self.name)


current = contextvars.ContextVar[Step | None]("step", default=None)


def enter(step: Step) -> None:
    """Makes a step the current one for the rest of the task."""
    current.set(step)
    work.current.set(work.WorkRun(step.key, call=step.turn.work))


def current_step(turn: OwnedTurn) -> Step | None:
    """Returns the step of a turn in whose context the caller runs."""
    step = current.get()
    return step if step is not None and step.turn is turn else None


def require_outside_step(turn: OwnedTurn, operation: str) -> None:
    if step := current_step(turn):
        raise InvalidArgument(
            f"{operation} cannot be used inside the step {step.name!r}, which a replay skips"
            + alternative_to(operation)
        )


def alternative_to(operation: str) -> str:
    """Ends the error for an operation that a step or a tool cannot use."""
    return "; to continue later, use call.schedule" if operation == "call.sleep" else ""
