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
from .._worker.call import Call
from . import host
from .chunks import reference_to
from .memo import Memo

_MARK = "#"
_MAX_PART = 512 << 10
_CACHE_BYTES = 128 << 20
_MAX_MEMO = _CACHE_BYTES // 4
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


@dataclasses.dataclass(slots=True)
class _Cached:
    segments: list[Segment] = dataclasses.field(default_factory=list)
    memo: Memo = dataclasses.field(default_factory=Memo)
    size: int = 0


class Cache:
    """The segments of a worker's recent conversations. The gateway confirms them before a use."""

    def __init__(self, prefix: str) -> None:
        self.prefix = prefix
        """Begins the adapter's keys in the state."""
        self._conversations: dict[object, _Cached] = {}
        self._bytes = 0

    def first_read(self, assignment: pb.TaskAssignment) -> pb.CallStateOperation:
        cached = self._conversations.get(conversation_of(assignment))
        return _list_after(self.prefix, cached.segments if cached else [])

    def take(self, call: Call) -> _Cached:
        return self._remove(conversation_of(host.assignment_of(call)))

    def put(self, call: Call, segments: list[Segment], memo: Memo) -> None:
        self.take(call)
        # Another worker may continue an unfinished call, and replace its segments.
        end = max((index + 1 for index, s in enumerate(segments) if s.final), default=0)
        if not call.context_id or not end:
            return
        size = sum(s.size + _CHUNK_OVERHEAD * (len(s.chunks) + 5) for s in segments[:end])
        if memo.size > _MAX_MEMO:
            memo = Memo()
        cached = _Cached(segments[:end], Memo(memo), size + memo.size)
        self._conversations[conversation_of(host.assignment_of(call))] = cached
        self._bytes += cached.size
        while self._bytes > _CACHE_BYTES:
            self._remove(next(iter(self._conversations)))

    def _remove(self, conversation: object) -> _Cached:
        cached = self._conversations.pop(conversation, _Cached())
        self._bytes -= cached.size
        return cached


@dataclasses.dataclass(frozen=True, slots=True)
class Listing:
    """The state below a prefix."""

    segments: list[Segment]
    others: dict[str, bytes]
    follows_stopped: bool
    """The previous call was cancelled or has failed."""


async def read_segments(call: Call, prefix: str, cached: list[Segment]) -> Listing:
    """Reads what follows the cached segments, or everything if those are outdated."""
    request = _list_after(prefix, cached)
    first = page = await host.read_state(call, request)
    if cached and not page.known:
        return await read_segments(call, prefix, [])
    entries = {entry.key: entry.value for entry in page.entries}
    while page.more:
        request.after, request.known_sha256 = page.entries[-1].key, b""
        page = await host.read_state(call, request)
        entries |= {entry.key: entry.value for entry in page.entries}
    others = {k: v for k, v in entries.items() if not k.startswith(prefix + _MARK)}
    parts = {k: v for k, v in entries.items() if k not in others}
    return Listing([*cached, *_decode(prefix, parts)], others, first.follows_stopped)


def _list_after(prefix: str, cached: list[Segment]) -> pb.CallStateOperation:
    request = pb.CallStateOperation(op=pb.CallStateOperation.OP_TYPE_LIST, key=prefix)
    if cached:
        keys = "".join(f"{key}\0" for segment in cached for key in segment.keys)
        request.after = cached[-1].keys[-1]
        request.known_sha256 = hashlib.sha256(keys.encode()).digest()
    return request


def _decode(prefix: str, parts: dict[str, bytes]) -> Iterator[Segment]:
    for name, group in itertools.groupby(parts, lambda key: key.rpartition("/")[0]):
        position, call_id, _, count = name.removeprefix(prefix + _MARK).split("/")
        segment = Segment(int(position), call_id, keys=list(group))
        data = b"".join(parts[key] for key in segment.keys)
        segment.size = len(data)
        # A stored segment can lack parts, if they were written one by one. It counts as empty.
        if len(segment.keys) == int(count):
            fields = ormsgpack.unpackb(data)
            chunks, segment.records, segment.replaces, segment.final, segment.step = fields
            segment.chunks = {reference_to(chunk): chunk for chunk in chunks}
        yield segment


def conversation_of(assignment: pb.TaskAssignment) -> object:
    call = assignment.call
    return assignment.workspace, call.conversation_scope, call.key_owner, call.context_id
