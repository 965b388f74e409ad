"""Names operations, and tells the branches of a handler apart."""

import asyncio
import collections
import contextvars
import dataclasses
import hashlib
import time
import uuid
import zlib
from collections.abc import Container
from typing import Any, NamedTuple

from .._base.taskorder import OrderedTask
from .operation import Operation
from .order import BEGIN, Entry, Order, type_of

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
    passing: object = None
    """The exception that it is handling, in a call that is not strict."""


_START = Branch()

thread = contextvars.ContextVar[Thread | None]("thread", default=None)
_branch = contextvars.ContextVar[Branch]("branch")


def branch() -> Branch:
    caller = thread.get()
    return caller.branch if caller else _branch.get(_START)


def branch_owner() -> object:
    return thread.get() or asyncio.current_task()


def task_label(task: asyncio.Task[Any] | None) -> str:
    """Names a task that the handler has started, alike in each run. It is empty for any other."""
    return f"task {hash(task):x}" if isinstance(task, OrderedTask) and task.creator else ""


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
    stored number that has its cause and its duration. If I/O has preceded the begin of a timer,
    its label names the task for which that number is reserved.
    """

    def __init__(self, order: Order) -> None:
        self._taken: set[str] = set()
        self._lowest: dict[str, int] = {}
        self._stored: dict[tuple[str, int], dict[str, Entry]] = collections.defaultdict(dict)
        self._owners: dict[str, str] = {}
        self._owned: dict[tuple[str, int, str], dict[str, None]] = collections.defaultdict(dict)
        for entry in (*order.entries, *order.begins.values()):
            if entry.kind == BEGIN:
                prefix = entry.id.rpartition("#")[0]
                self._stored[prefix, entry.cause][entry.id] = entry
                if entry.label and type_of(entry.id) != "ask":
                    self._owners[entry.id] = entry.label
                    self._owned[prefix, entry.cause, entry.label][entry.id] = None

    def take(self, prefix: str, duration_ms: int = 0) -> str:
        if not self._stored:
            return self.take_next(prefix)
        cause, reserved = branch().cause, set[str]()
        if self._owners:
            label = task_label(asyncio.current_task())
            for op_id in self._owned.get((prefix, cause, label), ()):
                if op_id not in self._taken:
                    return self._claim(op_id)
            others = set(map(task_label, asyncio.all_tasks())) - {label}
            reserved = {op_id for op_id, owner in self._owners.items() if owner in others}
        stored = self._stored.get((prefix, cause), {})
        for op_id in reserved:
            stored.pop(op_id, None)
        while stored:
            equal = (op_id for op_id, entry in stored.items() if entry.duration_ms == duration_ms)
            op_id = next(equal, None) or next(iter(stored))
            del stored[op_id]
            if op_id not in self._taken:
                return self._claim(op_id)
        return self.take_next(prefix, reserved)

    def taken(self) -> list[str]:
        """Returns the ids so far, except those of steps, whose names are unique."""
        return sorted(op_id for op_id in self._taken if not op_id.startswith("step:"))

    def skip(self, taken: list[str]) -> None:
        self._taken.update(taken)

    def take_next(self, prefix: str, reserved: Container[str] = ()) -> str:
        number = self._lowest.get(prefix, 0)
        while f"{prefix}#{number}" in self._taken:
            number = self._lowest[prefix] = number + 1
        while (op_id := f"{prefix}#{number}") in self._taken or op_id in reserved:
            number += 1
        return self._claim(op_id)

    def _claim(self, op_id: str) -> str:
        self._taken.add(op_id)
        self._owners.pop(op_id, None)
        return op_id
