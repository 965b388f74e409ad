"""Gives a set of a resumable handler's tasks the same order in each run.

`TaskGroup` cancels its tasks, and `asyncio.wait` returns them, in the order of a set. By default
that depends on their addresses in memory.
"""

import asyncio
import itertools
import sys
import types
import zlib
from collections.abc import Callable
from typing import Any

_SDK = __name__.partition(".")[0] + "."
_clock = itertools.count()


class OrderedTask(asyncio.Task[Any]):
    """Its hash depends only on its creator's, and on how many tasks that has made before."""

    def __init__(
        self, work: Any, place: int, creator: "OrderedTask | None", **options: Any
    ) -> None:
        self.creator = creator
        self.created = now()
        self.capture: Callable[[], object] = creator.capture if creator else lambda: None
        """Finds `passing`. Only a call that is not strict sets it."""
        self.passing: object = (self.capture() or creator.passing) if creator else None
        """The exception that was being handled when it was made, as by `shield` in `finally`."""
        self._place = place
        self._made = itertools.count()
        super().__init__(work, **options)

    def __hash__(self) -> int:
        return self._place

    def lineage(self) -> list["OrderedTask"]:
        """Returns this task, its creator, and so on up to the handler's."""
        tasks = [self]
        while tasks[-1].creator is not None:
            tasks.append(tasks[-1].creator)
        return tasks


def now() -> int:
    """Returns a number that is greater than the `created` of all tasks so far."""
    return next(_clock)


def start_root(work: Any, name: str) -> asyncio.Task[Any]:
    return OrderedTask(work, zlib.crc32(name.encode()), None)


def start(work: Any, loop: asyncio.AbstractEventLoop, **options: Any) -> asyncio.Task[Any]:
    """Makes a task for a task factory. The SDK's own differ between runs, so they do not count."""
    creator = asyncio.current_task(loop)
    if isinstance(creator, OrderedTask) and not _is_made_by_sdk():
        place = hash((creator, next(creator._made)))
        return OrderedTask(work, place, creator, loop=loop, **options)
    return asyncio.Task(work, loop=loop, **options)


def _is_made_by_sdk() -> bool:
    frame: types.FrameType | None = sys._getframe(3)  # The caller of the factory.
    while frame is not None:
        module: str = frame.f_globals.get("__name__", "")
        if not module.startswith("asyncio."):
            return module.startswith(_SDK)
        frame = frame.f_back
    return False
