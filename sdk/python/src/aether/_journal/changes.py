"""The changes of the state that running steps have made."""

import asyncio

from .. import proto as pb
from ..errors import CallLimit, InvalidArgument
from .log import StateChange
from .order import Entry
from .scope import Step

_MAX_KEYS, _MAX_BYTES = 10_000, 64 << 20


def check_room(keys: int, step_bytes: int) -> None:
    # A step may delete all keys, and put as many others.
    if step_bytes > _MAX_BYTES or keys > 2 * _MAX_KEYS:
        raise CallLimit(f"the state may have at most {_MAX_KEYS} keys and {_MAX_BYTES} bytes")


class Changes:
    """Each change is stored with its step's result, or never. Until then the step owns the key."""

    def __init__(self) -> None:
        self._owners: dict[str, Step] = {}
        self._by_step: dict[Step, dict[str, StateChange]] = {}
        self._bytes: dict[Step, int] = {}

    async def settle(self, key: str) -> None:
        """Waits for an owner that has returned, and for which the handler can no longer wait."""
        owner = self._owners.get(key)
        if owner is not None and owner.settling is not None:
            await asyncio.wait([owner.settling])

    def add(self, step: Step, change: StateChange) -> None:
        self._require_free(change.key, step)
        own = self._by_step.setdefault(step, {})
        size = self._bytes.get(step, 0) + len(change.value)
        size -= len(own[change.key].value) if change.key in own else 0
        check_room(len(self._owners), size)
        own[change.key], self._owners[change.key], self._bytes[step] = change, step, size

    def visible(self, step: Step | None, read: pb.CallStateOperation) -> dict[str, StateChange]:
        """Returns what a GET or a LIST must show in place of the stored values."""
        own = self._by_step.get(step, {}) if step else {}
        if read.op == read.OP_TYPE_LIST:
            return {key: own[key] for key in own if key.startswith(read.key) and key > read.after}
        self._require_free(read.key, step)
        return {read.key: own[read.key]} if read.key in own else {}

    def note_read(self, step: Step, key: str, value: bytes | None) -> None:
        """Follows a step's read. It matters only where steps share a key."""

    def note_seen(self, reader: Step | None, key: str) -> Entry | None:
        """Follows a GET. It returns an entry only where steps share a key."""
        return None

    def overwrite(self, key: str) -> Entry | None:
        """Precedes a change outside the steps. It returns an entry only where steps share a key."""
        self._require_free(key, None)
        return None

    def commit(self, step: Step, result: pb.JournalResult) -> list[StateChange]:
        """Returns the changes that go with a step's result. Deletions come first, to make room."""
        return sorted(self._by_step.get(step, {}).values(), key=lambda change: not change.delete)

    def drop(self, step: Step) -> None:
        self._bytes.pop(step, None)
        for key in self._by_step.pop(step, ()):
            del self._owners[key]

    def _require_free(self, key: str, user: Step | None) -> None:
        owner = self._owners.get(key)
        if owner is None or owner is user:
            return
        if user is not None:
            user.may_retry = False  # Another try would repeat its effects, and hide the mistake.
        raise InvalidArgument(
            f"the key {key!r} of the state belongs to the running step {owner.name!r}, which has "
            "changed it; return the value from the step, and change the key in the handler"
        )
