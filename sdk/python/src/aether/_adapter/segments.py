"""The form of an adapter's state at the gateway: a sequence of segments, which never change.

A segment is one write of one call. Its key is PREFIX#POSITION/CALL/RANDOM/PARTS/PART, so no two
calls write the same key, and a key always has the same value.
"""

import dataclasses
import hashlib
import itertools
import secrets
from collections.abc import Iterator

import ormsgpack

from .. import proto as pb
from .._connection.session import JOURNAL
from .._worker.call import Call
from .chunks import reference_to

_MARK = "#"
_MAX_PART = 512 << 10
_CACHE_BYTES = 128 << 20
_CHUNK_OVERHEAD = 200
"""About the memory of a chunk beside its content."""


@dataclasses.dataclass(eq=False, slots=True)
class Segment:
    position: int
    call_id: str
    chunks: dict[bytes, bytes] = dataclasses.field(default_factory=dict)
    records: dict[str, bytes | None] = dataclasses.field(default_factory=dict)
    """The node of each changed record, or None for a deleted one."""
    replaces: bool = False
    """It has all records of its call."""
    final: bool = False
    """Its call has run to its end."""
    step: str = ""
    """The step that is stored with it."""
    keys: list[str] = dataclasses.field(default_factory=list)
    size: int = 0

    def encode(self, prefix: str, max_payload: int) -> dict[str, bytes]:
        """Returns the entries of the state, and sets `keys` and `size`."""
        fields = list(self.chunks.values()), self.records, self.replaces, self.final, self.step
        data, limit = ormsgpack.packb(fields), min(max_payload, _MAX_PART)
        parts = [data[start : start + limit] for start in range(0, len(data), limit)]
        name = f"{prefix}{_MARK}{self.position:014}/{self.call_id}/{secrets.token_hex(8)}"
        self.keys = [f"{name}/{len(parts)}/{index:05}" for index in range(len(parts))]
        self.size = len(data)
        return dict(zip(self.keys, parts, strict=True))


class Cache:
    """The segments of a worker's recent conversations. The gateway confirms them before a use."""

    def __init__(self) -> None:
        self._conversations: dict[object, tuple[list[Segment], int]] = {}
        self._bytes = 0

    def take(self, call: Call) -> list[Segment]:
        return self._remove(_conversation_of(call))

    def put(self, call: Call, segments: list[Segment]) -> None:
        self.take(call)
        # Another worker may continue an unfinished call, and replace its segments.
        end = max((index + 1 for index, s in enumerate(segments) if s.final), default=0)
        if not call.context_id or not end:
            return
        size = sum(s.size + _CHUNK_OVERHEAD * (len(s.chunks) + 5) for s in segments[:end])
        self._conversations[_conversation_of(call)] = segments[:end], size
        self._bytes += size
        while self._bytes > _CACHE_BYTES:
            self._remove(next(iter(self._conversations)))

    def _remove(self, conversation: object) -> list[Segment]:
        segments, size = self._conversations.pop(conversation, ([], 0))
        self._bytes -= size
        return segments


async def read_segments(
    call: Call, prefix: str, cache: Cache
) -> tuple[list[Segment], dict[str, bytes]]:
    """Returns the segments below a prefix, and the other entries. It reads what the cache lacks."""
    cached = cache.take(call) if JOURNAL in call._hold.connection.session.extensions else []
    request = pb.CallStateOperation(op=pb.CallStateOperation.OP_TYPE_LIST, key=prefix)
    if cached:
        keys = "".join(f"{key}\0" for segment in cached for key in segment.keys)
        request.after = cached[-1].keys[-1]
        request.known_sha256 = hashlib.sha256(keys.encode()).digest()
    page = await call.state._fetch(request)
    if cached and not page.known:
        return await read_segments(call, prefix, Cache())
    entries = {entry.key: entry.value for entry in page.entries}
    while page.more:
        request.after, request.known_sha256 = page.entries[-1].key, b""
        page = await call.state._fetch(request)
        entries |= {entry.key: entry.value for entry in page.entries}
    others = {k: v for k, v in entries.items() if not k.startswith(prefix + _MARK)}
    parts = {k: v for k, v in entries.items() if k not in others}
    return [*cached, *_decode(prefix, parts)], others


def _decode(prefix: str, parts: dict[str, bytes]) -> Iterator[Segment]:
    for name, group in itertools.groupby(parts, lambda key: key.rpartition("/")[0]):
        position, call_id, _, count = name.removeprefix(prefix + _MARK).split("/")
        segment = Segment(int(position), call_id, keys=list(group))
        data = b"".join(parts[key] for key in segment.keys)
        segment.size = len(data)
        # Release 0.3.0 of the gateway stores the parts one by one, so a crash can leave some.
        if len(segment.keys) == int(count):
            fields = ormsgpack.unpackb(data)
            chunks, segment.records, segment.replaces, segment.final, segment.step = fields
            segment.chunks = {reference_to(chunk): chunk for chunk in chunks}
        yield segment


def _conversation_of(call: Call) -> object:
    assigned = call._assignment.call
    return call.workspace, assigned.conversation_scope, assigned.key_owner, call.context_id
