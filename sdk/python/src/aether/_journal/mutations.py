"""Stores the changes that a step makes to its arguments and its closure, for a replay.

Each container counts as a mapping: a list by index, a set by member, an object by attribute. A
mutation is the JSON `[path, key, fingerprint of the old value, new value]`.
"""

import collections
import enum
import functools
import json
import types
import zlib
from typing import Any, NamedTuple, cast

from .._base.threads import Function
from .details import fields_of
from .lifetimes import FUNCTIONS, Lifetimes, is_library, parts_of
from .values import SCALARS, Codec, class_name, find_class

_MAX_MEMBERS = 5_000
_MAX_BYTES = 1 << 20
_ATOMS = frozenset({str, int, float, bool, types.NoneType})
_COLLECTIONS = {kind.__name__: kind for kind in (list, tuple, set, frozenset)}
_CONTAINERS = (dict, list, tuple, set, collections.deque)
_ABSENT = object()
_BY_CLASS = Codec(lambda: None, None)

Mutation = list[Any]


class Container(NamedTuple):
    path: tuple[object, ...]
    value: object
    members: dict[Any, Any]


class _Expected(NamedTuple):
    container: Any
    key: object
    old: int
    new: object


def _snapshot(function: Function, lifetimes: Lifetimes) -> list[Container]:
    found = [Container((), None, _arguments_of(function))]
    seen = set(lifetimes.enclosed)
    room = _MAX_MEMBERS
    for outer in found:
        for key, value in outer.members.items():
            if type(value) in _ATOMS or id(value) in seen:
                continue
            if outer.path and _is_service(outer.value) and _is_service(value):
                continue
            if type(value) is types.FunctionType and not lifetimes.is_own(value):
                continue
            seen.add(id(value))
            members = _members_of(value, room)
            if members is not None:
                room -= len(members)
                found.append(Container((*outer.path, key), value, members))
    return found[1:]


class Mutations:
    """The mutations of one run. An object that outlives the run has kept its own."""

    def __init__(self) -> None:
        self.lifetimes = Lifetimes()
        self._expected: dict[str, list[_Expected]] = {}
        self._repeated: dict[tuple[int, object], object] = {}

    def snapshot(self, function: Function) -> list[Container]:
        """Returns shallow copies of the containers that a function has, the outer ones first."""
        return _snapshot(function, self.lifetimes)

    def since(self, before: list[Container]) -> list[Mutation] | None:
        """Returns the changes since a snapshot, or None if they cannot be stored."""
        changes = [(container, *change) for container in before for change in _compare(container)]
        if not changes:
            return []
        outliving = self.lifetimes.outliving(change[0].value for change in changes)
        try:
            mutations = [
                [_encode(container.path), _encode(key), _fingerprint(old), _encode(new)]
                for container, key, old, new in changes
                if id(container.value) not in outliving
            ]
            return mutations if len(json.dumps(mutations)) <= _MAX_BYTES else None
        except Exception:  # Also from the program's own validators and serialisers.
            return None

    def expect(self, op_id: str, function: Function, mutations: list[Mutation]) -> bool:
        """Finds the targets of a stored step's mutations. Returns whether they exist."""
        containers = {container.path: container.value for container in self.snapshot(function)}
        try:
            self._expected[op_id] = [
                _Expected(containers[_decode(path)], _decode(key), old, _decode(new))
                for path, key, old, new in mutations
            ]
        except Exception:  # New code passes other arguments.
            return False
        return True

    def review(self) -> None:
        """Precedes each outcome, and forgets what the handler has changed itself, beside a step."""
        for expected in self._expected.values():
            expected[:] = filter(self._is_untouched, expected)

    def take(self, op_id: str) -> list[_Expected]:
        """Returns the mutations of a step that this run lacks."""
        expected = self._expected.pop(op_id, [])
        outliving = self.lifetimes.outliving(mutation.container for mutation in expected)
        return [mutation for mutation in expected if id(mutation.container) not in outliving]

    def repeat(self, mutations: list[_Expected]) -> bool:
        """Returns whether they still fit their containers."""
        try:
            for container, key, _, new in mutations:
                if not _is_equal(_member(container, key), new):  # Concurrent steps both store it.
                    _assign(container, key, new)
                    self._repeated[id(container), key] = new
        except Exception:
            return False
        return True

    def _is_untouched(self, mutation: _Expected) -> bool:
        container, key, old, new = mutation
        current = _member(container, key)
        is_from_step = self._repeated.get((id(container), key), mutation) is current
        return (is_from_step or _fingerprint(current) == old) and not _is_equal(current, new)


def _is_equal(first: object, second: object) -> bool:
    try:
        return type(first) is type(second) and bool(first == second)
    except Exception:  # An array has no truth value.
        return False


def _member(container: Any, key: Any) -> object:
    if isinstance(container, dict):
        return container.get(key, _ABSENT)
    if isinstance(container, set):
        return key in container or _ABSENT
    if isinstance(container, list | collections.deque):
        return container[key] if key in range(len(container)) else _ABSENT
    return (_members_of(container) or {}).get(key, _ABSENT)


def _arguments_of(function: Function) -> dict[Any, Any]:
    target, arguments = function.target, function.arguments
    while isinstance(target, functools.partial):
        arguments = (*target.args, *target.keywords.values(), *arguments)
        target = target.func
    receiver = getattr(target, "__self__", None)
    return {"self": receiver} | dict(enumerate(arguments)) | {"function": target}


def _is_service(value: object) -> bool:
    """Whether an object is more than data. A chain of those would lead through the program."""
    return not issubclass(type(value), _CONTAINERS + FUNCTIONS) and not fields_of(value)


def _members_of(value: Any, limit: float = float("inf")) -> dict[Any, Any] | None:
    """Returns None for a value that is too large, or that is no data of the program."""
    kind = type(value)
    if kind in FUNCTIONS:
        return parts_of(value)
    if not issubclass(kind, _CONTAINERS):
        is_plain = kind is types.SimpleNamespace or not is_library(kind.__module__)
        fields = fields_of(value) or (getattr(value, "__dict__", None) if is_plain else None)
        return dict(fields) if isinstance(fields, dict) and len(fields) <= limit else None
    if len(value) > limit:
        return None
    if isinstance(value, dict):
        return dict(value)
    return dict.fromkeys(value, True) if isinstance(value, set) else dict(enumerate(tuple(value)))


def _compare(container: Container) -> list[tuple[object, object, object]]:
    """Returns each changed key with its old and its new value. A list shrinks from its end."""
    old, new = container.members, _members_of(container.value) or {}
    changes = [(key, old[key], _ABSENT) for key in reversed(old) if key not in new]
    for key, value in new.items():
        if old.get(key, _ABSENT) is not value:
            changes.append((key, old.get(key, _ABSENT), value))
    return changes


def _assign(container: Any, key: Any, value: object) -> None:
    if isinstance(container, set):
        (container.discard if value is _ABSENT else container.add)(key)
    elif not isinstance(container, dict | list | collections.deque):
        if value is _ABSENT:
            delattr(container, key)
        else:
            setattr(container, key, value)
    elif value is _ABSENT:
        del container[key]
    elif not isinstance(container, dict) and key == len(container):
        container.append(value)
    else:
        container[key] = value


def _fingerprint(value: object) -> int:
    """That of a container is its type, because the step may have changed its members too."""
    is_scalar = type(value) in _ATOMS or isinstance(value, SCALARS)
    return zlib.crc32((repr(value) if is_scalar else type(value).__name__).encode())


def _encode(value: Any) -> Any:
    kind = type(value)
    if kind in _ATOMS:
        return value
    if value is _ABSENT:
        return []
    if kind is dict:
        return ["dict", *([_encode(key), _encode(member)] for key, member in value.items())]
    if kind in _COLLECTIONS.values():
        return [kind.__name__, *map(_encode, value)]
    if isinstance(value, enum.Enum):
        return ["enum", class_name(kind), _encode(value.value)]
    media_type, data, details = _BY_CLASS.encode(value, _MAX_BYTES, detailed=True)
    return [media_type, data.decode("latin-1"), details.decode()]


def _decode(stored: Any) -> Any:
    match stored:
        case []:
            return _ABSENT
        case ["dict", *items]:
            return {_decode(key): _decode(member) for key, member in items}
        case ["enum", name, value]:
            return cast(type, find_class(name))(_decode(value))
        case [name, *members] if name in _COLLECTIONS:
            return _COLLECTIONS[name](map(_decode, members))
        case [media_type, data, details]:
            return _BY_CLASS.decode(media_type, data.encode("latin-1"), details.encode())
    return stored
