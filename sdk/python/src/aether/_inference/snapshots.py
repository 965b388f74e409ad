"""Copies, compares and changes the containers that a step can reach.

Each container counts as a mapping: a list by index, a set by member, an object by attribute.
"""

import argparse
import collections
import contextlib
import functools
import itertools
import types
import zlib
from typing import Any, NamedTuple

from .._base.threads import Function
from .._journal.details import ATOMS, SCALARS, fields_of
from .changedvalues import ABSENT, Path
from .lifetimes import FUNCTIONS, Lifetimes, is_library, parts_of

_MAX_MEMBERS = 5_000
_CONTAINERS = (dict, list, tuple, set, collections.deque)
SEQUENCES = (list, tuple, collections.deque)
_HOLDERS = (
    types.SimpleNamespace,
    argparse.Namespace,
    collections.UserDict,
    collections.UserList,
    collections.ChainMap,
)
"""The classes of the standard library that keep only the program's data in their attributes."""

_OUTLINE = object()
"""The key of a change that the SDK can see, but not store."""


class Container(NamedTuple):
    path: Path
    value: object
    members: dict[Any, Any]


def take_snapshot(roots: dict[Any, Any], lifetimes: Lifetimes) -> list[Container]:
    """The first container has the roots."""
    found = [Container((), None, roots)]
    seen = set(lifetimes.enclosed)
    room = _MAX_MEMBERS
    for outer in found:
        for key, value in outer.members.items():
            if type(value) in ATOMS or id(value) in seen:
                continue
            if outer.path and _is_service(outer.value) and _is_service(value):
                continue
            if type(value) is types.FunctionType and not lifetimes.is_own(value):
                continue
            seen.add(id(value))
            members = _members_of(value, room)
            if members is not None:
                room -= len(members)
            elif issubclass(type(value), (*_CONTAINERS, bytearray)):
                members = {_OUTLINE: _outline(value)}
            else:
                continue
            found.append(Container((*outer.path, key), value, members))
    return found


def objects_in(containers: list[Container]) -> dict[Path, object]:
    return {
        (*container.path, key): value
        for container in containers
        for key, value in container.members.items()
        if type(value) not in ATOMS
    }


def _outline(container: Any) -> int:
    """Returns a cheap checksum of a container whose members are not copied."""
    members = container.values() if isinstance(container, dict) else container
    return hash((len(container), *map(id, itertools.islice(members, 32))))


def member_of(container: Any, key: Any) -> object:
    if isinstance(container, dict):
        return container.get(key, ABSENT)
    if isinstance(container, set):
        return key in container or ABSENT
    if isinstance(container, list | collections.deque):
        return container[key] if key in range(len(container)) else ABSENT
    return (_members_of(container) or {}).get(key, ABSENT)


def arguments_of(function: Function) -> dict[Any, Any]:
    """Returns what a step is given. Where it can, it names an argument, since new code moves it."""
    target: Any = function.call
    positional: tuple[object, ...] = ()
    keywords: dict[str, object] = {}
    while isinstance(target, functools.partial):
        positional, keywords = (*target.args, *positional), target.keywords | keywords
        target = target.func
    code = getattr(target, "__code__", None)
    names = code.co_varnames[: code.co_argcount] if isinstance(code, types.CodeType) else ()
    names = names[1:] if isinstance(target, types.MethodType) else names
    keys = itertools.chain(names, itertools.count())
    arguments = dict(zip(keys, positional, strict=False)) | keywords
    return {"<self>": getattr(target, "__self__", None)} | arguments | {"<function>": target}


def _is_service(value: object) -> bool:
    """Whether an object is more than data. A chain of those would lead through the program."""
    return not issubclass(type(value), _CONTAINERS + _HOLDERS + FUNCTIONS) and not fields_of(value)


def _members_of(value: Any, limit: float = float("inf")) -> dict[Any, Any] | None:
    """Returns None for a value that is too large, or that is no data of the program."""
    kind = type(value)
    if kind in FUNCTIONS:
        return parts_of(value)
    if not issubclass(kind, _CONTAINERS):
        is_own = kind in _HOLDERS or not is_library(kind.__module__)
        fields = fields_of(value) or (_attributes_of(value) if is_own else None)
        return fields if fields is not None and len(fields) <= limit else None
    if len(value) > limit:
        return None
    if isinstance(value, dict):
        return dict(value)
    return dict.fromkeys(value, True) if isinstance(value, set) else dict(enumerate(tuple(value)))


def _attributes_of(value: object) -> dict[str, Any] | None:
    own, slots = getattr(value, "__dict__", None), {}
    for kind in type(value).__mro__:
        for name, slot in vars(kind).items() if "__slots__" in vars(kind) else ():
            if isinstance(slot, types.MemberDescriptorType):
                with contextlib.suppress(AttributeError):  # It has no value yet.
                    slots[name] = slot.__get__(value)
    return own | slots if isinstance(own, dict) else slots or None


def compare(container: Container) -> list[tuple[object, object, object]]:
    """Returns each changed key with its old and its new value. A list shrinks from its end."""
    old, unstorable = container.members, (_OUTLINE, ABSENT, ABSENT)
    if _OUTLINE in old:
        return [] if old[_OUTLINE] == _outline(container.value) else [unstorable]
    new = _members_of(container.value) or {}
    changes: list[tuple[object, object, object]] = []
    if isinstance(container.value, collections.OrderedDict):
        kept = [key for key in old if key in new]
        changes += [] if kept == list(new)[: len(kept)] else [unstorable]
    changes += [(key, old[key], ABSENT) for key in reversed(old) if key not in new]
    for key, value in new.items():
        if old.get(key, ABSENT) is not value:
            changes.append((key, old.get(key, ABSENT), value))
    return changes


def assign(container: Any, key: Any, value: object) -> None:
    if isinstance(container, set):
        (container.discard if value is ABSENT else container.add)(key)
    elif not isinstance(container, dict | list | collections.deque):
        if value is ABSENT:
            delattr(container, key)
        else:
            setattr(container, key, value)
    elif value is ABSENT:
        del container[key]
    elif not isinstance(container, dict) and key == len(container):
        container.append(value)
    else:
        container[key] = value


def fingerprint(value: object) -> int:
    """That of a container is its type, because the step may have changed its members too."""
    return zlib.crc32((repr(value) if _is_plain(value) else type(value).__name__).encode())


def _is_plain(value: object) -> bool:
    return type(value) in ATOMS or isinstance(value, SCALARS)


class Marks:
    """Recognises the containers of a snapshot although new code has reordered a list."""

    def __init__(self, containers: list[Container]) -> None:
        self._containers = {container.path: container for container in containers}
        self._known: dict[Path, int] = {(): 0}

    def of(self, path: Path) -> int:
        """Returns a checksum of a path in which an element's plain values replace its index."""
        if path not in self._known:
            place = path[-1]
            if isinstance(self._containers[path[:-1]].value, SEQUENCES):
                place = [
                    item for item in self._containers[path].members.items() if _is_plain(item[1])
                ]
            self._known[path] = zlib.crc32(repr(place).encode(), self.of(path[:-1]))
        return self._known[path]

    def find(self, path: Path, mark: int) -> Path:
        """Returns the path of the only container with a mark, or else the stored one."""
        if path in self._containers and self.of(path) == mark:
            return path
        found = self._by_mark.get(mark, ())
        return found[0] if len(found) == 1 else path

    @functools.cached_property
    def _by_mark(self) -> dict[int, list[Path]]:
        paths = collections.defaultdict(list)
        for path in self._containers:
            paths[self.of(path)].append(path)
        return paths
