"""Names operations, and tells the branches of a handler apart."""

import asyncio
import collections
import contextvars
import dataclasses
import hashlib
import time
import uuid
import zlib
from typing import NamedTuple

from .._base.passing import Passing
from .operation import Operation
from .order import BEGIN, Entry, Order

_KEYS = uuid.UUID("5e7c1b0a-8f0d-4c57-9a43-6b1de2a7c934")
"""The namespace of step keys. A change would repeat the side effects of open calls."""


def step_key(seed: str, name: str) -> str:
    return str(uuid.uuid5(_KEYS, f"{seed}/{name}"))


def digest(*parts: str | bytes) -> str:
    """Returns a short name for content. It is stored, so it must never change."""
    hashed = hashlib.sha256()
    for part in parts:
        data = part.encode() if isinstance(part, str) else part
        hashed.update(b"%d " % len(data))
        hashed.update(data)
    return hashed.hexdigest()[:32]


class Branch(NamedTuple):
    """What a task or a thread of the handler has last seen. A new task inherits it."""

    cause: int = 0
    """A checksum of its last outcome, and of what it has written since."""
    since: float = 0
    """The monotonic time of that outcome."""


@dataclasses.dataclass(eq=False, slots=True)
class Thread:
    """A thread of a plain handler. Each of its operations runs in a task of its own."""

    branch: Branch = dataclasses.field(default_factory=Branch)
    operation: Operation | None = None
    """Its last operation."""
    expired: set[Operation] = dataclasses.field(default_factory=set)
    """The time limits around it that have passed."""
    passing: Passing | None = None
    """The exception that it is handling."""


_START = Branch()

thread = contextvars.ContextVar[Thread | None]("thread", default=None)
_branch = contextvars.ContextVar[Branch]("branch")


def branch() -> Branch:
    caller = thread.get()
    return caller.branch if caller else _branch.get(_START)


def branch_owner() -> object:
    return thread.get() or asyncio.current_task()


def note_start() -> None:
    thread.set(None)
    _move(_START)


def note_outcome(operation_id: str) -> None:
    _move(Branch(zlib.crc32(operation_id.encode()), time.monotonic()))


def note_write(content: bytes | bytearray) -> None:
    before = branch()
    _move(Branch(zlib.crc32(content, before.cause), before.since))


def _move(to: Branch) -> None:
    if caller := thread.get():
        caller.branch = to
    else:
        _branch.set(to)


class Numbers:
    """Numbers the operations of one run that have the same type and name.

    Independent branches can arrive in another order than before. So an operation prefers the
    stored number that has its cause and its duration.
    """

    def __init__(self, order: Order) -> None:
        self._taken: set[str] = set()
        self._lowest = collections.Counter[str]()
        self._stored = collections.defaultdict[tuple[str, int], dict[str, Entry]](dict)
        for entry in (*order.entries, *order.begins.values()):
            if entry.kind == BEGIN:
                self._stored[entry.id.rpartition("#")[0], entry.cause][entry.id] = entry

    def take(self, prefix: str, duration_ms: int = 0) -> str:
        stored = self._stored.get((prefix, branch().cause), {})
        while stored:
            equal = (op_id for op_id, entry in stored.items() if entry.duration_ms == duration_ms)
            op_id = next(equal, None) or next(iter(stored))
            del stored[op_id]
            if op_id not in self._taken:
                self._taken.add(op_id)
                return op_id
        return self.take_next(prefix)

    def taken(self) -> list[str]:
        """Returns the ids so far, except those of steps, whose names are unique."""
        return sorted(op_id for op_id in self._taken if not op_id.startswith("step:"))

    def skip(self, taken: list[str]) -> None:
        self._taken.update(taken)

    def take_next(self, prefix: str) -> str:
        while (op_id := f"{prefix}#{self._lowest[prefix]}") in self._taken:
            self._lowest[prefix] += 1
        self._taken.add(op_id)
        return op_id
