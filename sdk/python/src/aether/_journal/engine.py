"""The calls that `Work` and `Waits` make upwards, to the `Run` that owns them."""

from typing import Protocol

from ..errors import AetherError
from .operation import Operation


class Engine(Protocol):
    """Decides what the handler gets next. Call it only on the client's event loop."""

    def advance(self) -> None:
        """Does the next thing now, if the handler is quiet."""

    def nudge(self) -> None:
        """Advances in the loop's next iteration."""

    def wake_in(self, seconds: float) -> None:
        """Advances after a delay."""

    def hand(self, operation: Operation, *, abandoned: bool) -> None:
        """Gives the handler an outcome."""

    def cancel(self, operation: Operation) -> None:
        """Notes that the handler has stopped waiting."""

    def refuse(self, error: AetherError) -> None:
        """Holds a strict call that this handler cannot continue, and fails any other."""
