"""Lets running steps and the handler use the same key of the state."""

import itertools
import typing

from .. import proto as pb
from .._journal.changes import Changes, check_room
from .._journal.log import StateChange
from .._journal.order import RESULT, Entry, Order
from .._journal.scope import Step
from .accesses import Accesses

_MAX_SEEN_BYTES = 4 << 10
"""Each read may store this much, also in a loop that polls."""


class _Pending(typing.NamedTuple):
    change: StateChange
    time: int


class SharedKeys(Changes):
    """Each change is stored with its step's result, or never."""

    def __init__(self, order: Order) -> None:
        self._order = order
        self._by_key: dict[str, dict[Step, _Pending]] = {}
        """Oldest first."""
        self._bytes: dict[Step, int] = {}
        self._accesses: dict[Step, dict[str, Accesses]] = {}
        self._clock = itertools.count(1)
        self._seen: set[str] = set()
        """The keys for which this turn has made an entry in `note_seen`."""

    async def settle(self, key: str) -> None:
        """No step owns a key."""

    def add(self, step: Step, change: StateChange) -> None:
        replaced = self._by_key.get(change.key, {}).get(step)
        size = self._bytes.get(step, 0) + len(change.value)
        size -= len(replaced.change.value) if replaced else 0
        check_room(len(self._by_key), size)
        time = next(self._clock)
        if self._accesses_of(step, change.key).note_change(change, time):
            self._bytes[step] = size
            writers = self._by_key.setdefault(change.key, {})
            writers.pop(step, None)
            writers[step] = _Pending(change, time)

    def visible(self, step: Step | None, read: pb.CallStateOperation) -> dict[str, StateChange]:
        """Returns what a GET or a LIST must show in place of the stored values."""
        included = self._order.included.get(step.name, {}) if step else {}
        keys = [read.key]
        if read.op == read.OP_TYPE_LIST:
            keys = [k for k in (*self._by_key, *included) if k.startswith(read.key)]
            keys = [key for key in keys if key > read.after]
        found = {}
        for key in keys:
            earlier = step and key in included and self._accesses_of(step, key).earlier_read()
            if earlier:
                found[key] = earlier
            elif key in self._by_key:
                found[key] = next(reversed(self._by_key[key].values())).change
        return found

    def note_read(self, step: Step, key: str, value: bytes | None) -> None:
        self._accesses_of(step, key).note_read(value, next(self._clock))

    def note_seen(self, reader: Step | None, key: str) -> Entry | None:
        """Returns the entry for a read of what other steps have changed, unless it is stored.

        After a crash, the handler may still change the key by what it has read before.
        """
        time = next(self._clock)
        others = (by_key for step, by_key in self._accesses.items() if step is not reader)
        seen = b"".join(by_key[key].encode(time) for by_key in others if key in by_key)
        if len(seen) > _MAX_SEEN_BYTES:
            seen = b""
        if seen == self._stored_seen(key):
            return None
        self._seen.add(key)
        return _entry(key, pb.JournalResult(data=seen))

    def commit(self, step: Step, result: pb.JournalResult) -> list[StateChange]:
        """Returns a step's changes, and adds those that they include to its result.

        Older changes of other steps must not overwrite them later.
        """
        self._accesses.pop(step, None)
        changes = []
        for key, writers in self._by_key.items():
            if step in writers:
                while (oldest := next(iter(writers))) is not step:
                    del writers[oldest]
                changes.append(writers[step].change)
                self._include(result, key, writers[step].time)
        return sorted(changes, key=lambda change: not change.delete)  # Deletions make room.

    def drop(self, step: Step) -> None:
        self._accesses.pop(step, None)
        if self._bytes.pop(step, None) is not None:
            for writers in self._by_key.values():
                writers.pop(step, None)
            self._by_key = {key: writers for key, writers in self._by_key.items() if writers}

    def overwrite(self, key: str) -> Entry | None:
        """Precedes a change outside the steps. Returns an entry for those that it includes."""
        self._by_key.pop(key, None)
        seen = self._stored_seen(key)
        result = pb.JournalResult(included=b"" if key in self._seen else seen)
        self._include(result, key, next(self._clock))
        return _entry(key, result) if seen or result.included else None

    def _stored_seen(self, key: str) -> bytes:
        result = self._order.results.get(_id_of(key))
        return result.data if result else b""

    def _accesses_of(self, step: Step, key: str) -> Accesses:
        by_key = self._accesses.setdefault(step, {})
        if key not in by_key:
            by_key[key] = Accesses(self._order, step.name, key)
        return by_key[key]

    def _include(self, result: pb.JournalResult, key: str, time: int) -> None:
        for by_key in self._accesses.values():
            if key in by_key:
                by_key[key].include(result, time)


def _id_of(key: str) -> str:
    return f"included:{key}#0"


def _entry(key: str, result: pb.JournalResult) -> Entry:
    return Entry(kind=RESULT, id=_id_of(key), result=result)
