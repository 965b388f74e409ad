"""What the resumable calls of one client share."""

import asyncio
import dataclasses

from .log import Cache
from .quiet import Quiet


@dataclasses.dataclass(slots=True)
class Rehearsal:
    """How `aether.testing` runs a handler, and what it has found."""

    replay: bool
    """The handler runs again after each outcome, unless other work is running."""
    skipped_ms: dict[str, int] = dataclasses.field(default_factory=dict)
    """How far the clock of each call is ahead."""
    unanswered: frozenset[str] = frozenset()
    """The texts of the questions whose time is skipped too."""
    called: set[str] = dataclasses.field(default_factory=set)
    """The addresses of the children."""
    detached: set[str] = dataclasses.field(default_factory=set)
    differences: list[str] = dataclasses.field(default_factory=list)


class Shared:
    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self.cache = Cache()
        self.quiet = Quiet(loop)
        self.ordered = True
        """False for a handler that continues from checkpoints, and so repeats no order."""
        self.rehearsal: Rehearsal | None = None
