"""Sets that have the same order in each process. That of strings depends on a random seed."""

from collections.abc import Iterator
from typing import Any


class SortedSet(set[Any]):
    """A set in a step's result."""

    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=repr))

    def __repr__(self) -> str:
        return "{" + ", ".join(map(repr, self)) + "}" if self else "set()"


class SortedFrozenSet(frozenset[Any]):
    """A frozenset in a step's result."""

    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=repr))

    def __repr__(self) -> str:
        return f"frozenset({SortedSet(self)!r})" if self else "frozenset()"
