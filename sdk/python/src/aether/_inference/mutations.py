"""Stores the changes that a step makes to its arguments and its closure, for a replay.

A mutation is the JSON `[path, mark of the path, key, fingerprint of the old value, new value]`.
"""

import contextlib
import functools
import inspect
import json
import sys
import traceback
import types
from typing import Any, NamedTuple

from .._base.threads import Function
from .changedvalues import ABSENT, MAX_BYTES, Decoder, Encoder, Path, has_identity
from .lifetimes import Lifetimes
from .snapshots import (
    SEQUENCES,
    Container,
    Marks,
    arguments_of,
    assign,
    compare,
    fingerprint,
    member_of,
    objects_in,
    take_snapshot,
)

_AWAITS = inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
_RUNTIME = (__name__.partition(".")[0], "asyncio")

Mutation = list[Any]


_Change = tuple[Container, object, object, object]
"""With a key, its old value and its new one."""


class _Expected(NamedTuple):
    container: Any
    key: Any
    old: int
    new: object
    existed: bool
    """The new value is an object that the step already had."""
    appends: bool
    """It extends a list whatever its length, because no other branch has run beside the step."""

    def is_made(self) -> bool:
        current = member_of(self.container, self.key)
        return current is self.new or (not self.existed and _is_equal(current, self.new))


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
        self._claims: dict[str, dict[tuple[int, object], object]] = {}
        """The same by running step, for what that has assigned before it first waited."""
        self._unfinished: dict[str, list[Container]] = {}
        """The snapshots of the steps since whose start the handler has not run."""

    def snapshot(self, op_id: str, function: Function) -> list[Container]:
        """Returns shallow copies of the containers that a step has, the outer ones first."""
        before = self._unfinished[op_id] = take_snapshot(arguments_of(function), self.lifetimes)
        return before

    def note_claims(self, op_id: str, before: list[Container]) -> None:
        """Follows a step's first wait. Other steps must not store its changes so far as theirs.

        Otherwise the step would find its own mark, such as "in progress", when it runs again.
        """
        if changes := self._unclaimed_changes(before):
            self._claims[op_id] = {(id(at.value), key): new for at, key, _, new in changes}

    def since(self, op_id: str, before: list[Container]) -> list[Mutation]:
        """Returns the changes since a snapshot that can be stored."""
        self._unfinished.pop(op_id, None)
        self._claims.pop(op_id, None)
        changes = self._unclaimed_changes(before)
        if not changes:
            return []
        self._by_steps |= {(id(container.value), key): new for container, key, _, new in changes}
        objects = reversed(objects_in(before).items())  # The shortest path counts.
        paths = {id(value): path for path, value in objects if has_identity(value)}
        encode = functools.partial(_encode, paths=paths, marks=Marks(before))
        if mutations := encode(changes):
            return mutations
        # A list cannot skip an index.
        omitted = {id(change[0].value) for change in changes if not encode([change])}
        return encode([c for c in changes if id(c[0].value) not in omitted])

    def note_exposed(self) -> None:
        """Notes the steps without a result of which the calling branch can see a change.

        Later changes may be the handler's own, so each step is checked only once.
        """
        frames = _program_frames() if self._unfinished else []
        if not frames:
            return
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

    def _variable_for(self, frame: types.FrameType, containers: list[Container]) -> str:
        """Returns a variable of a frame that leads to one of some containers, or ""."""
        variables = dict(frame.f_locals)
        paths = {id(found.value): found.path for found in take_snapshot(variables, self.lifetimes)}
        for path, value, _ in containers:
            if type(value) is types.CellType:  # A frame has only the name and the content.
                content = member_of(value, "cell_contents")
                if variables.get(str(path[-1]), value) is content:
                    return str(path[-1])
            if id(value) in paths:
                return str(paths[id(value)][0])
        return ""

    def _unclaimed_changes(self, before: list[Container]) -> list[_Change]:
        changes = self._changes(before)
        for claims in self._claims.values() if changes else ():
            changes = [
                (container, key, old, new)
                for container, key, old, new in changes
                if claims.get((id(container.value), key), claims) is not new
            ]
        return changes

    def _changes(self, before: list[Container]) -> list[_Change]:
        changes = [(found, *change) for found in before[1:] for change in compare(found)]
        if not changes:
            return []
        outliving = self.lifetimes.outliving(change[0].value for change in changes)
        return [change for change in changes if id(change[0].value) not in outliving]

    def expect(
        self, op_id: str, function: Function, mutations: list[Mutation], *, alone: bool
    ) -> bool:
        """Finds the targets of a stored step's mutations. Returns whether they exist.

        If the step has run `alone`, a list that differs now is one that new code has changed.
        """
        containers = take_snapshot(arguments_of(function), self.lifetimes)
        objects, marks = objects_in(containers), Marks(containers)
        decode, existing = Decoder(objects).decode, set(map(id, objects.values()))
        expected = []
        try:
            for stored_path, mark, stored_key, old, stored in mutations:
                path, key, new = decode(stored_path), decode(stored_key), decode(stored)
                container = objects[marks.find(path, mark) if alone else path]
                appends = alone and _extends(container, old)
                expected.append(_Expected(container, key, old, new, id(new) in existing, appends))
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

    def repeat(self, mutations: list[_Expected]) -> None:
        """Applies them, up to the first that no longer fits its container."""
        with contextlib.suppress(Exception):
            for mutation in mutations:
                container, key, old, new, _, appends = mutation
                if _extends(container, old):  # The entries before it may come with another step.
                    key = len(container) if appends else min(key, len(container))
                if appends or not mutation.is_made():  # Concurrent steps both store it.
                    assign(container, key, new)
                    self._by_steps[id(container), key] = new

    def _is_untouched(self, mutation: _Expected) -> bool:
        container, key, old, *_ = mutation
        current = member_of(container, key)
        is_from_step = self._by_steps.get((id(container), key), mutation) is current
        fits = mutation.appends or is_from_step or fingerprint(current) == old
        return fits and not mutation.is_made()


def _extends(container: object, old: int) -> bool:
    """Whether a mutation adds an element to a list."""
    return isinstance(container, SEQUENCES) and old == fingerprint(ABSENT)


def _encode(changes: list[_Change], paths: dict[int, Path], marks: Marks) -> list[Mutation]:
    """Returns no mutation unless all can be stored."""
    encode = Encoder(paths).encode
    try:
        mutations = [
            [encode(at.path), marks.of(at.path), encode(key), fingerprint(old), encode(new)]
            for at, key, old, new in changes
        ]
        return mutations if len(json.dumps(mutations)) <= MAX_BYTES else []
    except Exception:  # Also from the program's own validators and serialisers.
        return []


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
