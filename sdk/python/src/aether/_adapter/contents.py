"""Shows that a list of messages is unchanged, without running Python code for each."""

import dataclasses
import itertools
import operator
from collections.abc import Iterable, Sized
from typing import Any

_IMMUTABLE = frozenset((str, bytes, int, float, bool, type(None)))
_ATTRIBUTES = ("__dict__", "__pydantic_extra__")


@dataclasses.dataclass(slots=True)
class Contents:
    """The places in some messages that can change, each followed by what they held at first."""

    models: list[object] = dataclasses.field(default_factory=list)
    attributes: list[object] = dataclasses.field(default_factory=list)
    containers: list[Sized] = dataclasses.field(default_factory=list)
    sizes: list[int] = dataclasses.field(default_factory=list)
    views: list[Iterable[object]] = dataclasses.field(default_factory=list)
    items: list[object] = dataclasses.field(default_factory=list)

    def extend(self, other: "Contents") -> None:
        self.models += other.models
        self.attributes += other.attributes
        self.containers += other.containers
        self.sizes += other.sizes
        self.views += other.views
        self.items += other.items

    def is_intact(self) -> bool:
        flatten = itertools.chain.from_iterable
        attributes = flatten(map(operator.attrgetter(*_ATTRIBUTES), self.models))
        return (
            all(map(operator.is_, attributes, self.attributes))
            and list(map(len, self.containers)) == self.sizes
            and all(map(operator.is_, flatten(self.views), self.items))
        )


def contents_of(message: object) -> Contents | None:
    """Returns None unless a message, or each field of its model, is a tree of plain data."""
    found, seen = Contents(), set[int]()
    if all(hasattr(message, name) for name in _ATTRIBUTES):
        found.models, found.attributes = [message], [getattr(message, n) for n in _ATTRIBUTES]
    pending: list[Any] = list(found.attributes or [message])
    for value in pending:
        if type(value) in _IMMUTABLE:
            continue
        if type(value) not in (dict, list) or id(value) in seen:
            return None
        seen.add(id(value))
        found.containers.append(value)
        found.sizes.append(len(value))
        for view in filter(None, (value, value.values()) if type(value) is dict else (value,)):
            found.views.append(view)
            found.items += view
            pending += view
    return found
