"""Knows for which work a handler creates tasks, and which idempotency keys its run has used."""

import contextlib
import contextvars
import heapq
from collections.abc import Iterator
from dataclasses import dataclass, field

from ..errors import InvalidArgument


@dataclass(slots=True)
class _Binding:
    """The content for which a run uses a key."""

    content: str
    by: "WorkRun"
    requests: int = 0
    """Those that are open or have succeeded."""


@dataclass(slots=True)
class _Numbering:
    """Counts the equal tasks of a run."""

    last: int = 0
    freed: list[int] = field(default_factory=list)

    def take(self) -> int:
        if self.freed:
            return heapq.heappop(self.freed)
        self.last += 1
        return self.last


class WorkRun:
    """One run of the handler of a message, a task or a call, or one try of a step.

    Attributes:
        stored_ms: When the message was first stored, which tells apart two messages with one key.
            It is None if the run's tasks get no automatic keys.
    """

    __slots__ = ("_bound", "_call", "_key", "_numbers", "stored_ms")

    def __init__(
        self, key: str, stored_ms: int | None = None, call: "WorkRun | None" = None
    ) -> None:
        self._key = key
        self._call = call
        self.stored_ms = stored_ms
        self._numbers: dict[str, _Numbering] = {}
        self._bound: dict[str, _Binding] = {} if call is None else call._bound

    def is_in(self, key: str) -> bool:
        """Whether a key contains that of the run's work, or of the call of its step."""
        return self._key in key or (self._call is not None and self._call.is_in(key))

    @contextlib.contextmanager
    def numbered(self, content: str) -> Iterator[str]:
        """Yields a name that every run of the work gives to its nth task with some content.

        After an exception, a retry gets the same name.
        """
        equal = self._numbers.setdefault(content, _Numbering())
        number = equal.take()
        try:
            yield f"{self._key} {self.stored_ms} {content} {number}"
        except BaseException:
            heapq.heappush(equal.freed, number)
            raise

    @contextlib.contextmanager
    def bound(self, key: str, content: str) -> Iterator[None]:
        """Reserves a key for some content, unless the block raises an exception.

        A further try of a step replaces what an earlier one has reserved.
        """
        binding = self._bound.get(key)
        if binding is None or binding.requests == 0 or self._repeats(binding.by):
            binding = self._bound[key] = _Binding(content, self)
        if binding.content != content:
            raise InvalidArgument(
                "this run of the handler has used the idempotency key for another task; "
                "give each task its own key",
                code="ERR_KEY_REUSED",
            )
        binding.requests += 1
        try:
            yield
        except BaseException:
            binding.requests -= 1
            raise

    def _repeats(self, other: "WorkRun") -> bool:
        return other is not self and other._key == self._key


current = contextvars.ContextVar[WorkRun | None]("work", default=None)
"""The run to which the running code belongs."""
