"""Keeps an interrupted step from repeating a change of the state that a stored value includes.

Two steps may each append to one key. If the second is stored first, its value has both items. So
its result records how the first step has used the key, and the next run of that step follows this.
"""

import bisect
import zlib

from .. import proto as pb
from .._journal.log import StateChange
from .._journal.order import Order

Access = pb.IncludedChanges.Access

_MAX_ACCESSES, _MAX_READ_BYTES = 1000, 256 << 10
"""What one try remembers of one key."""
_CHECKED_BYTES = 4 << 10
_MAX_INCLUDED_BYTES = 1 << 20


class Accesses:
    """How one try uses one key. It first repeats the accesses that the journal has."""

    def __init__(self, order: Order, step: str, key: str) -> None:
        self._step, self._key = step, key
        self._all = list(order.included.get(step, {}).get(key, ()))
        self._times = [0] * len(self._all)
        self._stored = len(self._all)
        self._position = 0
        self._has_read = False
        self._read_bytes = sum(len(access.read.value) for access in self._all)

    def earlier_read(self) -> StateChange | None:
        """Returns what the next read must show, if it repeats one."""
        repeats = self._position < len(self._all) and self._all[self._position].HasField("read")
        return self._all[self._position].read if repeats else None

    def note_read(self, value: bytes | None, time: int) -> None:
        self._has_read = True
        if self.earlier_read() is not None:
            self._position += 1
        elif self._position == len(self._all):
            self._read_bytes += len(value or b"")
            if self._read_bytes <= _MAX_READ_BYTES:
                read = StateChange(key=self._key, value=value, delete=value is None)
                self._append(Access(read=read), time)

    def note_change(self, change: StateChange, time: int) -> bool:
        """Returns whether the change is new. After a read, a repeat may have another value."""
        checksum, is_derived = zlib.crc32(change.value[:_CHECKED_BYTES]), self._has_read
        whole = zlib.crc32(change.value)
        self._has_read = False
        while self.earlier_read() is not None:
            self._position += 1
        if self._position < len(self._all):
            stored = self._all[self._position]
            # A stored access without `whole_checksum` covers only the start of the value.
            same_rest = not stored.HasField("whole_checksum") or stored.whole_checksum == whole
            if is_derived or (stored.checksum == checksum and same_rest):
                self._position += 1
                return False
            del self._all[self._position :], self._times[self._position :]
            self._stored = self._position
        self._append(Access(checksum=checksum, whole_checksum=whole), time)
        return True

    def encode(self, time: int) -> bytes:
        """Returns the unstored accesses before a time as `IncludedChanges`, if one is a change."""
        end = bisect.bisect(self._times, time)
        if end <= self._stored or all(access.HasField("read") for access in self._all[:end]):
            return b""
        included = pb.IncludedChanges()
        accesses = self._all[self._stored : end]
        included.keys.add(step=self._step, key=self._key, offset=self._stored, accesses=accesses)
        return included.SerializeToString()

    def include(self, result: pb.JournalResult, time: int) -> None:
        """Adds the accesses before another branch's change to the result that stores this."""
        encoded = self.encode(time)
        if encoded and len(result.included) + len(encoded) <= _MAX_INCLUDED_BYTES:
            result.included += encoded
            self._stored = bisect.bisect(self._times, time)

    def _append(self, access: Access, time: int) -> None:
        if len(self._all) < _MAX_ACCESSES:
            self._all.append(access)
            self._times.append(time)
            self._position += 1
