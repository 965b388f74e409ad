"""Encodes the values that a step has put into its arguments or its closure.

An object keeps its identity. One that the step already had is `["at", *path]`, and a new one that
occurs twice is `["again", number]`.
"""

import enum
from typing import Any, cast

from .._journal.details import ATOMS, SCALARS, fields_of
from .._journal.sortedsets import SortedFrozenSet, SortedSet
from .._journal.values import Codec, class_name, find_class

MAX_BYTES = 1 << 20
ABSENT = object()

_COLLECTIONS = {
    kind.__name__: kind for kind in (list, tuple, set, frozenset, SortedSet, SortedFrozenSet)
}
_BY_CLASS = Codec(lambda: None, None)

Path = tuple[object, ...]


def has_identity(value: object) -> bool:
    """Whether a copy would not do, because the value may change."""
    constant = (*SCALARS, bytes, tuple, frozenset, enum.Enum)
    return (
        type(value) not in ATOMS and value is not ABSENT and not issubclass(type(value), constant)
    )


class Encoder:
    """Encodes the values of one step. It takes the paths of the objects that this had, by id."""

    def __init__(self, paths: dict[int, Path]) -> None:
        self._paths = paths
        self._numbers: dict[int, int] = {}

    def encode(self, value: Any) -> Any:
        if not has_identity(value):
            return self._copy(value)
        if id(value) in self._paths:
            return ["at", *map(self._copy, self._paths[id(value)])]
        if id(value) in self._numbers:
            return ["again", self._numbers[id(value)]]
        copy = self._copy(value)
        self._numbers[id(value)] = len(self._numbers)
        return ["new", copy]

    def _copy(self, value: Any) -> Any:
        kind, encode = type(value), self.encode
        if kind in ATOMS:
            return value
        if value is ABSENT:
            return []
        if kind is dict:
            return ["dict", *([encode(key), encode(member)] for key, member in value.items())]
        if kind in _COLLECTIONS.values():
            return [kind.__name__, *map(encode, value)]
        if isinstance(value, enum.Enum):
            return ["enum", class_name(kind), encode(value.value)]
        self._require_unshared(value)
        media_type, data, details = _BY_CLASS.encode(value, MAX_BYTES, detailed=True)
        if type(_BY_CLASS.decode(media_type, data, details)) is not kind:
            raise ValueError("the value would lose its class")
        return [media_type, data.decode("latin-1"), details.decode()]

    def _require_unshared(self, value: Any) -> None:
        """The encoding by class copies all that a value holds."""
        members = value if isinstance(value, dict) else fields_of(value)
        for member in value if isinstance(value, list | tuple | set) else members.values():
            if id(member) in self._paths or id(member) in self._numbers:
                raise ValueError("a new object holds one that others hold too")
            self._require_unshared(member)


class Decoder:
    """Undoes one `Encoder`, in the same order. It takes this run's objects, by path."""

    def __init__(self, objects: dict[Path, object]) -> None:
        self._objects = objects
        self._new: list[object] = []

    def decode(self, stored: Any) -> Any:
        decode = self.decode
        match stored:
            case []:
                return ABSENT
            case ["at", *path]:
                return self._objects[tuple(map(decode, path))]
            case ["again", number]:
                return self._new[number]
            case ["new", copy]:
                self._new.append(decode(copy))
                return self._new[-1]
            case ["dict", *items]:
                return {decode(key): decode(member) for key, member in items}
            case ["enum", name, value]:
                return cast(type, find_class(name))(decode(value))
            case [name, *members] if name in _COLLECTIONS:
                return _COLLECTIONS[name](map(decode, members))
            case [media_type, data, details]:
                return _BY_CLASS.decode(media_type, data.encode("latin-1"), details.encode())
        return stored
