"""What the resumable calls of one client share."""

import asyncio
import dataclasses
import logging
from collections.abc import Awaitable, Callable

from .. import proto as pb
from .._messages.sender import Sender
from .arguments import Arguments
from .cache import Cache
from .quiet import Quiet

log = logging.getLogger("aether")

TIMEOUT_ACROSS_RELEASE = (
    "releases its worker inside a timeout of asyncio, which starts again in each run; "
    "use call.timeout"
)
CHANGED_ARGUMENT = (
    "has a step that changes its argument or a variable of its closure; "
    "a replay skips the step, so return the new value"
)
UNFINISHED_CHANGE = (
    "can see a variable that an unfinished step has changed; a replay repeats that change only "
    "with the step's result, so make it outside the step"
)
NESTED_TIMEOUTS = "nests timeouts of asyncio, so another one can fire in a replay; use call.timeout"


@dataclasses.dataclass(slots=True)
class Rehearsal:
    """How `aether.testing` runs a handler, and what it has found."""

    replay: bool
    """The handler runs again after each outcome, unless other work is running."""
    skipped_ms: dict[str, int] = dataclasses.field(default_factory=dict)
    """How far the clock of each call is ahead."""
    unanswered: frozenset[str] = frozenset()
    """The texts of the questions whose time is skipped too."""
    post: Callable[[str, str, str], Awaitable[None]] | None = None
    """Gets the id of a wait that finds no body, and the name and the URL of its callback."""
    called: set[str] = dataclasses.field(default_factory=set)
    """The addresses of the children."""
    detached: set[str] = dataclasses.field(default_factory=set)
    arguments: dict[tuple[str, int, str], Arguments] = dataclasses.field(default_factory=dict)
    """Of the steps that have run, by call, attempt and id."""
    sent: dict[str, pb.SendMessage] = dataclasses.field(default_factory=dict)
    """The messages of `call.send`, by id."""
    returned: bool = False
    """The tested handler has reached its end once."""
    leaves_at: Callable[[str], bool] | None = None
    """Gets the id of a wait for children or for input. True ends the run, as a deploy does."""
    awaited: set[str] = dataclasses.field(default_factory=set)
    """The ids of the children that the tested handler has waited for."""
    holds: dict[str, str] = dataclasses.field(default_factory=dict)
    """The cause for each held call."""
    differences: list[str] = dataclasses.field(default_factory=list)
    warnings: list[str] = dataclasses.field(default_factory=list)


class Shared:
    def __init__(self, loop: asyncio.AbstractEventLoop, sender: Sender) -> None:
        self.sender = sender
        self.cache = Cache()
        self.quiet = Quiet(loop)
        self.ordered = True
        """False for a handler that continues from checkpoints, and so repeats no order."""
        self.first_read: Callable[[pb.TaskAssignment], pb.CallStateOperation] | None = None
        """Predicts a handler's first use of the state, which then travels with the claim."""
        self.version = 0
        """That of the calls that the handler begins; 0 without `strict`."""
        self.oldest = 0
        """The lowest version that the handler takes."""
        self.holds_errors = False
        self.step_attempts = 1
        """The tries of a strict call's step that sets none."""
        self.reads_messages = False
        self.rehearsal: Rehearsal | None = None
        self._warned: set[object] = set()

    @property
    def handler_version(self) -> int:
        """A handler without `strict` runs strict calls as version 1."""
        return max(self.version, 1)

    def is_first(self, warning: object) -> bool:
        """Returns True once for each warning."""
        known = warning in self._warned
        self._warned.add(warning)
        return not known

    def warn_of_lost_fields(self, call_id: str, step: str, fields: set[str]) -> None:
        """Reports each set of fields once, because the names of steps have no bound."""
        names = ", ".join(map(repr, sorted(fields)))
        if names and self.is_first(names):
            text = "call %s has stored %s in the result of the step %r, whose type now lacks that"
            log.warning(text, call_id, names, step)

    def warn(self, call_id: str, construct: str) -> None:
        """Reports a construct that the journal cannot replay, once for each client."""
        if self.is_first(construct):
            log.warning("the handler of call %s %s", call_id, construct)
            if self.rehearsal:
                self.rehearsal.warnings.append(construct)
