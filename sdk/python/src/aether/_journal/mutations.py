"""Stores the changes that a step makes to its arguments and its closure, for a replay.

Each container counts as a mapping: a list by index, a set by member, an object by attribute. A
mutation is the JSON `[path, key, fingerprint of the old value, new value]`.
"""

import collections
import functools
import inspect
import itertools
import json
import sys
import traceback
import types
import zlib
from typing import Any, NamedTuple

from .._base.threads import Function
from .changedvalues import ABSENT, ATOMS, MAX_BYTES, Decoder, Encoder, Path, has_identity
from .details import fields_of
from .lifetimes import FUNCTIONS, Lifetimes, is_library, parts_of
from .values import SCALARS

_MAX_MEMBERS = 5_000
_AWAITS = inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
_RUNTIME = (__name__.partition(".")[0], "asyncio")
_CONTAINERS = (dict, list, tuple, set, collections.deque)

_OUTLINE = object()
"""The key of a change that the SDK can see, but not store."""

Mutation = list[Any]


class Container(NamedTuple):
    path: Path
    value: object
    members: dict[Any, Any]


_Change = tuple[Container, object, object, object]
"""With a key, its old value and its new one."""


class _Expected(NamedTuple):
    container: Any
    key: object
    old: int
    new: object
    existed: bool
    """The new value is an object that the step already had."""

    def is_made(self) -> bool:
        current = _member(self.container, self.key)
        return current is self.new or (not self.existed and _is_equal(current, self.new))


def _snapshot(roots: dict[Any, Any], lifetimes: Lifetimes) -> list[Container]:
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


def _objects_in(containers: list[Container]) -> dict[Path, object]:
    return {
        (*container.path, key): value
        for container in containers
        for key, value in container.members.items()
        if type(value) not in ATOMS
    }


class Mutations:
    """The mutations of one run. An object that outlives the run has kept its own."""

    def __init__(self) -> None:
        self.lifetimes = Lifetimes()
        self.exposed: dict[str, str] = {}
        """By step: the variable in which another branch could see a change before its end."""
        self.overdue: dict[str, str] = {}
        """The same for the stored steps whose changes this run still lacks."""
        self._expected: dict[str, list[_Expected]] = {}
        self._by_steps: dict[tuple[int, object], object] = {}
        """The last value that a step has assigned, by the container's id and the key."""
        self._unfinished: dict[str, list[Container]] = {}
        """The snapshots of the steps since whose start the handler has not run."""

    def snapshot(self, op_id: str, function: Function) -> list[Container]:
        """Returns shallow copies of the containers that a step has, the outer ones first."""
        before = self._unfinished[op_id] = _snapshot(_arguments_of(function), self.lifetimes)
        return before

    def since(self, op_id: str, before: list[Container]) -> tuple[list[Mutation], bool]:
        """Returns the changes since a snapshot that can be stored, and whether those are all."""
        self._unfinished.pop(op_id, None)
        changes = self._changes(before)
        if not changes:
            return [], True
        self._by_steps |= {(id(container.value), key): new for container, key, _, new in changes}
        objects = reversed(_objects_in(before).items())  # The shortest path counts.
        paths = {id(value): path for path, value in objects if has_identity(value)}
        if mutations := _encode(changes, paths):
            return mutations, True
        # A list cannot skip an index.
        omitted = {id(change[0].value) for change in changes if not _encode([change], paths)}
        return _encode([c for c in changes if id(c[0].value) not in omitted], paths), False

    def exposes_unfinished(self) -> bool:
        """Whether the calling branch can see a change by a step that has no result.

        Later changes may be the handler's own, so each step is checked only once.
        """
        frames = _program_frames() if self._unfinished else []
        if not frames:
            return False
        snapshots, self._unfinished = self._unfinished, {}
        for op_id, before in snapshots.items():
            changed = [
                container
                for container, key, _, new in self._changes(before)
                if self._by_steps.get((id(container.value), key), before) is not new
            ]
            for frame in frames if changed else ():
                if variable := self._variable_for(frame, changed):
                    self.exposed[op_id] = variable
        return not self.exposed.keys().isdisjoint(snapshots)

    def _variable_for(self, frame: types.FrameType, containers: list[Container]) -> str:
        """Returns a variable of a frame that leads to one of some containers, or ""."""
        variables = dict(frame.f_locals)
        paths = {id(found.value): found.path for found in _snapshot(variables, self.lifetimes)}
        for path, value, _ in containers:
            if type(value) is types.CellType:  # A frame has only the name and the content.
                content = _member(value, "cell_contents")
                if variables.get(str(path[-1]), value) is content:
                    return str(path[-1])
            if id(value) in paths:
                return str(paths[id(value)][0])
        return ""

    def _changes(self, before: list[Container]) -> list[_Change]:
        changes = [(found, *change) for found in before[1:] for change in _compare(found)]
        if not changes:
            return []
        outliving = self.lifetimes.outliving(change[0].value for change in changes)
        return [change for change in changes if id(change[0].value) not in outliving]

    def expect(self, op_id: str, function: Function, mutations: list[Mutation]) -> bool:
        """Finds the targets of a stored step's mutations. Returns whether they exist."""
        objects = _objects_in(_snapshot(_arguments_of(function), self.lifetimes))
        decode, existing = Decoder(objects).decode, set(map(id, objects.values()))
        expected = []
        try:
            for path, key, old, stored in mutations:
                container, key, new = objects[decode(path)], decode(key), decode(stored)
                expected.append(_Expected(container, key, old, new, id(new) in existing))
        except Exception:  # New code passes other arguments.
            return False
        self._expected[op_id] = expected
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
            for mutation in mutations:
                if not mutation.is_made():  # Concurrent steps both store it.
                    _assign(mutation.container, mutation.key, mutation.new)
                    self._by_steps[id(mutation.container), mutation.key] = mutation.new
        except Exception:
            return False
        return True

    def _is_untouched(self, mutation: _Expected) -> bool:
        container, key, old, *_ = mutation
        current = _member(container, key)
        is_from_step = self._by_steps.get((id(container), key), mutation) is current
        return (is_from_step or _fingerprint(current) == old) and not mutation.is_made()


def _encode(changes: list[_Change], paths: dict[int, Path]) -> list[Mutation]:
    """Returns no mutation unless all can be stored."""
    encode = Encoder(paths).encode
    try:
        mutations = [
            [encode(container.path), encode(key), _fingerprint(old), encode(new)]
            for container, key, old, new in changes
        ]
        return mutations if len(json.dumps(mutations)) <= MAX_BYTES else []
    except Exception:  # Also from the program's own validators and serialisers.
        return []


def _outline(container: Any) -> int:
    """Returns a cheap checksum of a container whose members are not copied."""
    members = container.values() if isinstance(container, dict) else container
    return hash((len(container), *map(id, itertools.islice(members, 32))))


def _program_frames() -> list[types.FrameType]:
    """Returns the frames of the program in the current task."""
    frames = []
    for frame, _ in traceback.walk_stack(sys._getframe()):
        module = str(frame.f_globals.get("__name__"))
        if module == "asyncio.events":
            break
        if module.partition(".")[0] not in _RUNTIME and frame.f_code.co_flags & _AWAITS:
            frames.append(frame)
    return frames


def _is_equal(first: object, second: object) -> bool:
    try:
        return type(first) is type(second) and bool(first == second)
    except Exception:  # An array has no truth value.
        return False


def _member(container: Any, key: Any) -> object:
    if isinstance(container, dict):
        return container.get(key, ABSENT)
    if isinstance(container, set):
        return key in container or ABSENT
    if isinstance(container, list | collections.deque):
        return container[key] if key in range(len(container)) else ABSENT
    return (_members_of(container) or {}).get(key, ABSENT)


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


def _assign(container: Any, key: Any, value: object) -> None:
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


def _fingerprint(value: object) -> int:
    """That of a container is its type, because the step may have changed its members too."""
    is_scalar = type(value) in ATOMS or isinstance(value, SCALARS)
    return zlib.crc32((repr(value) if is_scalar else type(value).__name__).encode())
