"""Values of any size in a conversation's state."""

import hashlib
import json
import re
import uuid
from collections.abc import Iterable, Iterator
from typing import Any, Self

from .._worker.call import Call

# The first byte of a record: the value follows, or the keys of its chunks.
_INLINE, _CHUNKED = b"=", b"@"
_RECORD, _OWN, _SHARED = "record/", "chunk/", "shared/"

_BASE64 = re.compile(rb"[A-Za-z0-9+/_-]{128,}")
_MIN_SHARED = 64 << 10
_MAX_CHUNK = 512 << 10


class Records:
    """A write-through copy of the state below a prefix. Each write is atomic.

    Frameworks repeat an attachment as base64 in every checkpoint, so long runs of base64 are stored
    once, by their hash. They stay until the conversation ends, because a concurrent call of the
    conversation may refer to them.
    """

    def __init__(self, call: Call, prefix: str) -> None:
        self._state = call.state
        self._prefix = prefix
        self._limit = min(call._hold.connection.session.max_payload, _MAX_CHUNK)
        self._stored: dict[str, bytes] = {}

    async def load(self) -> Self:
        async for key, value in self._state.items(self._prefix):
            self._stored[key.removeprefix(self._prefix)] = value
        return self

    def names(self, prefix: str) -> list[str]:
        keys = (key for key in self._stored if key.startswith(_RECORD + prefix))
        return sorted(key.removeprefix(_RECORD) for key in keys)

    def __contains__(self, name: str) -> bool:
        return _RECORD + name in self._stored

    def __getitem__(self, name: str) -> bytes:
        record = self._stored[_RECORD + name]
        if record.startswith(_INLINE):
            return record[1:]
        return b"".join(self._stored[key] for key in _chunks_of(record))

    async def put(self, name: str, value: bytes) -> None:
        if len(value) < min(self._limit, _MIN_SHARED):
            record = _INLINE + value
        else:
            keys = []
            for key, chunk in self._split(value):
                keys.append(key)
                if key not in self._stored:
                    await self._write(key, chunk)
            record = _CHUNKED + " ".join(keys).encode()
        replaced = self._stored.get(_RECORD + name, _INLINE)
        await self._write(_RECORD + name, record)
        await self._release(replaced)

    async def delete(self, names: Iterable[str]) -> None:
        for name in names:
            if (record := self._stored.pop(_RECORD + name, None)) is not None:
                await self._state.delete(self._prefix + _RECORD + name)
                await self._release(record)

    async def _write(self, key: str, value: bytes) -> None:
        await self._state.put(self._prefix + key, value)
        self._stored[key] = value

    async def _release(self, record: bytes) -> None:
        for key in _chunks_of(record):
            if key.startswith(_OWN) and self._stored.pop(key, None) is not None:
                await self._state.delete(self._prefix + key)

    def _split(self, value: bytes) -> Iterator[tuple[str, bytes]]:
        end = 0
        for run in _BASE64.finditer(value):
            if run.end() - run.start() >= _MIN_SHARED:
                yield from self._cut(value[end : run.start()], shared=False)
                yield from self._cut(run[0], shared=True)
                end = run.end()
        yield from self._cut(value[end:], shared=False)

    def _cut(self, data: bytes, *, shared: bool) -> Iterator[tuple[str, bytes]]:
        for start in range(0, len(data), self._limit):
            chunk = data[start : start + self._limit]
            key = _SHARED + hashlib.sha256(chunk).hexdigest() if shared else _OWN + uuid.uuid4().hex
            yield key, chunk


class Notes:
    """JSON values that the turns of one call share. The notes of a later call replace them."""

    _NAME = "notes"

    def __init__(self, records: Records, call_id: str) -> None:
        self._records = records
        self._call_id = call_id
        stored = json.loads(records[self._NAME]) if self._NAME in records else {}
        self._values: dict[str, Any] = stored.get(call_id, {})

    def get(self, key: str) -> Any:
        return self._values.get(key)

    async def set(self, key: str, value: object) -> None:
        if value != self.get(key):
            self._values[key] = value
            await self._records.put(self._NAME, json.dumps({self._call_id: self._values}).encode())


def digest(*parts: object) -> str:
    """Returns a short name for texts and numbers. It is stored, so it must never change."""
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:32]


def _chunks_of(record: bytes) -> list[str]:
    return record[1:].decode().split() if record.startswith(_CHUNKED) else []
