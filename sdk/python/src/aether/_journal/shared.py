"""What the resumable calls of one client share."""

import asyncio
import logging
from collections.abc import Callable

from .. import proto as pb
from .._messages.sender import Sender
from .cache import Cache
from .quiet import Quiet

log = logging.getLogger("aether")

TIMEOUT_ACROSS_RELEASE = (
    "releases its worker inside a timeout of asyncio, which starts again in each run; "
    "use call.timeout"
)
NESTED_TIMEOUTS = "nests timeouts of asyncio, so another one can fire in a replay; use call.timeout"


class Shared:
    def __init__(self, loop: asyncio.AbstractEventLoop, sender: Sender) -> None:
        self.sender = sender
        self.cache = Cache()
        self.quiet = Quiet(loop)
        self.ordered = True
        """False for a handler that continues from checkpoints, and so repeats no order."""
        self.first_read: Callable[[pb.TaskAssignment], pb.CallStateOperation] | None = None
        """Predicts a handler's first use of the state, which then travels with the claim."""
        self.version = 1
        """That of the calls that the handler begins."""
        self.oldest = 0
        """The lowest version that the handler takes."""
        self.holds_errors = False
        self.step_attempts = 1
        """The tries of a strict call's step that sets none."""
        self.reads_messages = False
        self.warnings: list[str] = []
        """The constructs that `warn` has reported."""
        self._warned: set[object] = set()

    def _is_first(self, warning: object) -> bool:
        """Returns True once for each warning."""
        known = warning in self._warned
        self._warned.add(warning)
        return not known

    def warn_of_lost_fields(self, call_id: str, step: str, fields: set[str]) -> None:
        """Reports each set of fields once, because the names of steps have no bound."""
        names = ", ".join(map(repr, sorted(fields)))
        if names and self._is_first(names):
            text = "call %s has stored %s in the result of the step %r, whose type now lacks that"
            log.warning(text, call_id, names, step)

    def warn(self, call_id: str, construct: str) -> None:
        """Reports a construct that the journal cannot replay, once for each client."""
        if self._is_first(construct):
            log.warning("the handler of call %s %s", call_id, construct)
            self.warnings.append(construct)
