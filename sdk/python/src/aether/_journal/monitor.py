"""The points at which the owner of a worker can watch its runs, and end them early."""

from collections.abc import Callable

from .._base.threads import Function
from .._messages.outgoing import SendOptions
from .operation import InputWait, Operation
from .runstate import RunState

AwaitedChildren = Callable[[], list[str]]
"""Returns the ids of the children that a handler is reading."""


class Monitor:
    """Ignores all events. A run that leaves returns its call to the queue, for a replay."""

    checks_timeouts = False
    """The run looks for nested timeouts of asyncio before each operation, which is slow."""
    leaves_at_outcomes = False
    """The run leaves after each new outcome, unless other work is running."""

    def leaves_at_end(self, run: RunState) -> bool:
        """Whether a run whose handler has returned leaves instead of completing the call."""
        return False

    def leaves_at_wait(self, run: RunState, wait_id: str) -> bool:
        """Whether a run leaves instead of waiting for input."""
        return False

    def leaves_at_children(self, run: RunState, children: AwaitedChildren) -> bool:
        """Whether an idle run leaves instead of waiting for its children."""
        return False

    def leaves_before(self, run: RunState, ended: Operation, children: AwaitedChildren) -> bool:
        """Whether a run leaves instead of giving its handler a result."""
        return False

    async def supply_input(self, run: RunState, wait: InputWait, url: str) -> bool:
        """May send the input that a wait lacks. Returns whether the wait should read again."""
        return False

    def intercept_send(self, to: str, payload: bytes, options: SendOptions) -> bool:
        """Returns True to keep a message of `call.send` from the gateway."""
        return False

    def note_step(self, run: RunState, step: Operation, name: str, function: Function) -> None:
        """The handler begins a step, which may have a stored result."""

    def note_step_end(self, run: RunState, step: Operation) -> None:
        """The run is about to store a step's result."""

    def note_child(self, to: str) -> None:
        """The handler is about to call an address."""

    def note_detached(self, child_id: str) -> None:
        """The handler has made a child that outlives it."""

    def note_held(self, run: RunState, cause: str) -> None:
        """The call will wait for other code."""

    def note_difference(self, how: str) -> None:
        """A replay differs from an earlier run."""
