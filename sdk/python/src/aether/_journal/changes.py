"""The changes of the state that running steps have made.

Each is stored with its step's result, or never. But another branch may read such a change, and
store a value that builds on it. That value then *includes* the change, and the step's next try
skips it.
"""

import collections
import dataclasses

from .. import proto as pb
from ..errors import CallLimit
from .log import StateChange
from .order import Order
from .scope import Step

_MAX_KEYS, _MAX_BYTES = 10_000, 64 << 20

_MAX_SEEN, _MAX_SEEN_BYTES = 1000, 256 << 10
"""What one try remembers of its changes of one key."""
_MAX_INCLUDED_BYTES = 1 << 20

_UNREAD = StateChange()

Included = dict[str, tuple[StateChange, ...]]
"""By the name of a step, the `IncludedChanges.OfKey.seen` of one key."""


@dataclasses.dataclass(frozen=True, slots=True)
class Pending:
    change: StateChange
    included: Included


@dataclasses.dataclass(slots=True)
class _Access:
    """How one try, or the handler outside its steps, has used one key."""

    changes: int = 0
    seen: tuple[StateChange, ...] = ()
    room: int = _MAX_SEEN_BYTES
    last_read: StateChange | None = None
    included: Included = dataclasses.field(default_factory=dict)
    """By the value that it has last read."""

    def note_change(self, seen: StateChange) -> None:
        self.changes += 1
        self.last_read = None
        if self.changes <= _MAX_SEEN:
            self.seen += (seen,)
            self.room -= len(seen.value)


class Changes:
    """The changes of one turn. `order` has those that stored values include."""

    def __init__(self, order: Order) -> None:
        self._order = order
        self._by_key: dict[str, dict[Step, Pending]] = {}
        """Oldest first."""
        self._bytes: dict[Step, int] = {}
        self._accesses = collections.defaultdict[Step | None, dict[str, _Access]](dict)
        self._succeeded: set[str] = set()

    def add(self, step: Step, change: StateChange) -> None:
        access = self._accesses[step].setdefault(change.key, _Access())
        seen, pending = self._repeated(step, change.key)
        if seen is None:
            access.note_change(access.last_read or _UNREAD)
            pending = Pending(change, access.included | {step.name: access.seen})
        else:
            access.note_change(seen)
        # A step adopts a pending value that includes its change, because the other step may fail.
        if pending is not None:
            self._put(step, pending)

    def visible(self, step: Step | None, read: pb.CallStateOperation) -> dict[str, Pending]:
        """Returns what a GET or a LIST must show in place of the stored values."""
        keys = [read.key]
        if read.op == read.OP_TYPE_LIST:
            stored = self._order.included.get(step.name, {}) if step else {}
            keys = [
                k for k in (*self._by_key, *stored) if k.startswith(read.key) and k > read.after
            ]
        found: dict[str, Pending] = {}
        for key in keys:
            seen = self._repeated(step, key)[0] if step else None
            if seen is not None and seen.key:
                found[key] = Pending(seen, {})
            elif latest := self._latest(key):
                found[key] = latest
        return found

    def note_read(self, step: Step | None, key: str, value: bytes | None, of: Included) -> None:
        accesses = self._accesses[step]
        if step is None and not of:
            accesses.pop(key, None)
            return
        access = accesses.setdefault(key, _Access())
        access.included, access.last_read = of, None
        if step is not None and len(value or b"") <= access.room:
            access.last_read = StateChange(key=key, value=value, delete=value is None)

    def commit(self, step: Step, result: pb.JournalResult) -> list[StateChange]:
        """Returns a step's changes, and adds those that they include to its result.

        Older changes of other steps must not overwrite them later.
        """
        self._succeeded.add(step.name)
        changes = []
        for key, writers in self._by_key.items():
            if step in writers:
                while (oldest := next(iter(writers))) is not step:
                    del writers[oldest]
                changes.append(writers[step].change)
                self._include(result, key, writers[step].included)
        return sorted(changes, key=lambda change: not change.delete)  # Deletions make room.

    def drop(self, step: Step) -> None:
        self._accesses.pop(step, None)
        if self._bytes.pop(step, None) is not None:
            for writers in self._by_key.values():
                writers.pop(step, None)
            self._by_key = {key: writers for key, writers in self._by_key.items() if writers}

    def overwrite(self, key: str) -> pb.JournalResult:
        """Precedes a change outside the steps. The result has the changes that this includes."""
        self._by_key.pop(key, None)
        result = pb.JournalResult()
        self._include(result, key, self._accesses[None].pop(key, _Access()).included)
        return result

    def _put(self, step: Step, pending: Pending) -> None:
        key = pending.change.key
        replaced = self._by_key.get(key, {}).get(step)
        size = self._bytes.get(step, 0) + len(pending.change.value)
        size -= len(replaced.change.value) if replaced else 0
        # A step may delete all keys, and put as many others.
        if size > _MAX_BYTES or len(self._by_key) > 2 * _MAX_KEYS:
            raise CallLimit(f"the state may have at most {_MAX_KEYS} keys and {_MAX_BYTES} bytes")
        self._bytes[step] = size
        writers = self._by_key.setdefault(key, {})
        writers.pop(step, None)
        writers[step] = pending

    def _latest(self, key: str) -> Pending | None:
        return next(reversed(self._by_key.get(key, {}).values()), None)

    def _repeated(self, step: Step, key: str) -> tuple[StateChange | None, Pending | None]:
        """Whether a value includes the next change of a try, because an earlier try has made it.

        Returns what that try had read, and the value unless it is stored.
        """
        access, latest = self._accesses[step].get(key), self._latest(key)
        number = access.changes if access else 0
        stored = self._order.included.get(step.name, {}).get(key, ())
        if number < len(stored):
            return stored[number], None
        seen = latest.included.get(step.name, ()) if latest else ()
        return (seen[number], latest) if number < len(seen) else (None, None)

    def _include(self, result: pb.JournalResult, key: str, included: Included) -> None:
        for name, seen in included.items():
            stored = self._order.included.get(name, {}).get(key, ())
            if name not in self._succeeded and len(seen) > len(stored):
                changes = pb.IncludedChanges.OfKey(step=name, key=key, seen=seen)
                encoded = pb.IncludedChanges(keys=[changes]).SerializeToString()
                if len(result.included) + len(encoded) <= _MAX_INCLUDED_BYTES:
                    result.included += encoded
