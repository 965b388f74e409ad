"""What a worker has decoded of a conversation, so that the next call decodes only what is new."""

from collections.abc import Callable, Hashable
from typing import Any, TypeVar

T = TypeVar("T")


class Memo:
    """Belongs to one call at a time. A key must determine its value."""

    def __init__(self, earlier: "Memo | None" = None) -> None:
        self.size = 0
        """About the bytes of memory that the values of this call hold."""
        self._used: dict[Hashable, tuple[Any, int]] = {}
        self._unused = earlier._used if earlier else {}

    def get(self, key: Hashable, compute: Callable[[], T], size_of: Callable[[T], int]) -> T:
        entry: tuple[T, int] | None = self._used.get(key)
        if entry is None:
            entry = self._unused.get(key)
            if entry is None:
                value = compute()
                entry = value, size_of(value)
            self._used[key] = entry
            self.size += entry[1]
        return entry[0]
