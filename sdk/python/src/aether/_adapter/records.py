"""The named values of each call in a conversation. A write stores only the chunks that are new."""

import asyncio
import contextlib
import functools
import hashlib
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable
from typing import Any, Self

import ormsgpack

from .._messages.message import Drop
from .._worker.call import Call
from . import host
from .chunks import Chunks, MissingChunk
from .host import StateChange
from .memo import Memo
from .segments import Cache, Segment, read_segments

SHARED = "shared/"
"""Begins the name of a record that later calls read. Only its first turn may change it."""
STANDALONE = SHARED + "standalone/"
"""Begins a shared record that uses no chunk of another call, so it outlives that call's erasure."""

_MIN_KEPT = 8 << 10
"""A compaction keeps a segment if so many of its bytes, and at least half, are still used."""
_COMPACT_BYTES, _COMPACT_SEGMENTS = 8 << 20, 1000
"""The growth after which a running call compacts its segments."""
_REFERENCE_MEMORY, _RECORD_MEMORY = 100, 1000
"""About the bytes of a reference in a set, and of a decoded record beside its content."""


class Records:
    """One call's records. A value must not change after `put` or `get`.

    Changes stay in memory until `flush` or `writing`, which store all of them or none.
    """

    def __init__(self, call: Call, cache: Cache) -> None:
        self.call = call
        self.segments: list[Segment] = []
        """Those of all calls, in order."""
        self.old_entries: dict[str, bytes] = {}
        """The entries below the prefix that are no segments; see `unsegmented`."""
        self.follows_stopped = False
        """The conversation's previous call to this agent was cancelled or has failed."""
        self.memo = Memo()
        self._prefix = cache.prefix
        self._cache = cache
        self._nodes: dict[str, dict[str, bytes]] = {call.id: {}}
        """The stored records, by call and name."""
        self._values: dict[str, Any] = {}
        self._changed: set[str] = set()
        self._cleanup: list[StateChange] = []
        """The changes that follow the segment of the next write."""
        self._unconfirmed: list[str] = []
        """The keys that the next write deletes before its segment."""
        self._lock = asyncio.Lock()
        self._new_bytes = self._new_segments = 0
        self._index()

    async def load(self) -> Self:
        cached = self._cache.take(self.call)
        listing = await read_segments(self.call, self._prefix, cached.segments)
        self.segments, self.follows_stopped = listing.segments, listing.follows_stopped
        self.old_entries = {k.removeprefix(self._prefix): v for k, v in listing.others.items()}
        self.memo = cached.memo
        self._discard_unconfirmed()
        self._cache.put(self.call, self.segments, Memo())
        for segment in self.segments:
            self._apply(segment)
        self._index()
        try:
            self._values = {n: self.read(self.call.id, n) for n in self._nodes[self.call.id]}
        except MissingChunk:
            raise Drop("the call cannot continue, because an earlier one was erased") from None
        own = self._own_segments()
        self._new_bytes, self._new_segments = sum(segment.size for segment in own), len(own)
        return self

    def names(self, prefix: str) -> list[str]:
        return sorted(name for name in self._values if name.startswith(prefix))

    def get(self, name: str) -> Any:
        return self._values.get(name)

    def put(self, name: str, value: object) -> None:
        """None deletes the record."""
        if value != self.get(name):
            self._changed.add(name)
            self._values[name] = value
            if value is None:
                del self._values[name]

    def delete(self, names: Iterable[str]) -> None:
        for name in names:
            self.put(name, None)

    def stored(self, prefix: str) -> list[tuple[str, str]]:
        """Returns the names and call ids of all calls' stored records, ordered by name."""
        calls = self._nodes.items()
        return sorted(
            (n, call_id) for call_id, nodes in calls for n in nodes if n.startswith(prefix)
        )

    def read(self, call_id: str, name: str) -> Any:
        """Returns a stored record of any call, or raises MissingChunk."""
        node = self._nodes[call_id][name]
        if not name.startswith(STANDALONE):  # An erasure may have removed one of its chunks.
            return self._chunks.decode(node)
        return self.memo.get(node, lambda: self._chunks.decode(node), _record_memory)

    def next_position(self) -> int:
        """The clock orders the calls that do not see each other."""
        last = self.segments[-1].position if self.segments else 0
        return max(last + 1, time.time_ns() // 1_000_000)

    def delete_old_entries(self) -> None:
        self._cleanup += _deletions([self._prefix + key for key in self.old_entries])
        self.old_entries = {}

    def delete_calls(self, call_ids: Collection[str]) -> None:
        """Precedes `finish`, which then stores the chunks of theirs that this call uses."""
        keys = [key for s in self.segments if s.call_id in call_ids for key in s.keys]
        self._cleanup += _deletions(keys)
        self.segments = [s for s in self.segments if s.call_id not in call_ids]
        self._borrowable = set()

    @contextlib.asynccontextmanager
    async def writing(self, step: str = "") -> AsyncIterator[list[StateChange]]:
        """Yields the changes of the state, which the block must store with the step."""
        async with self._lock:
            segment = Segment(self.next_position(), self.call.id, step=step)
            async with self._appending(segment, self._changed) as changes:
                yield changes
            if self._new_bytes > _COMPACT_BYTES or self._new_segments > _COMPACT_SEGMENTS:
                async with self._compacting(final=False) as changes:
                    await self._store(changes)
                self._index()

    async def with_step(
        self, step: str, body: Callable[[], Awaitable[object]], run: Callable[..., Awaitable[Any]]
    ) -> Any:
        """Stores the changes in the write that has a step's result. `run` is like `Call.step`."""
        async with contextlib.AsyncExitStack() as stack:

            async def perform() -> object:
                result = await body()
                for change in await stack.enter_async_context(self.writing(step)):
                    await host.change_state(self.call, change)
                return result

            return await run(step, perform)

    async def flush(self) -> None:
        async with self.writing() as changes:
            await self._store(changes)

    @contextlib.asynccontextmanager
    async def finishing(self, step: str) -> AsyncIterator[list[StateChange]]:
        """As `writing`, for the call's last step. `finish` then has nothing left to store."""
        if self.call.context_id:
            async with self._lock, self._compacting(final=True) as changes:
                yield changes
        else:
            async with self.writing(step) as changes:
                yield changes

    async def finish(self) -> None:
        """Stores the changes, and drops the chunks that the call no longer uses."""
        async with self._lock:
            own = self._own_segments()
            if self._changed or self._cleanup or not own or not own[-1].final:
                async with self._compacting(final=True) as changes:
                    await self._store(changes)
        self._cache.put(self.call, self.segments, self.memo)

    @contextlib.asynccontextmanager
    async def _compacting(self, *, final: bool) -> AsyncIterator[list[StateChange]]:
        used: set[bytes] = set()
        for value in self._values.values():
            self._chunks.collect(self._chunks.encode(value), used)
        for segment in self._own_segments():
            size = sum(len(chunk) for key, chunk in segment.chunks.items() if key in used)
            if size < max(_MIN_KEPT, segment.size // 2):
                self.segments.remove(segment)
                self._cleanup += _deletions(segment.keys)
        self._index_own()
        segment = Segment(self.next_position(), self.call.id, replaces=True, final=final)
        async with self._appending(segment, self._values) as changes:
            yield changes
        self._new_bytes = self._new_segments = 0

    @contextlib.asynccontextmanager
    async def _appending(
        self, segment: Segment, names: Iterable[str]
    ) -> AsyncIterator[list[StateChange]]:
        for name in names:
            self._add_record(segment, name)
        changed, self._changed = self._changed, set()
        if not segment.records:
            yield []
            return
        entries = segment.encode(self._prefix, host.max_payload(self.call))
        puts = [StateChange(key=key, value=value) for key, value in entries.items()]
        # `load` discards a segment whose step is missing, so no deletion may rely on it.
        cleanup = [] if segment.step else self._cleanup[:]
        try:
            yield [*_deletions(self._unconfirmed), *puts, *cleanup]
        except BaseException:
            self._changed |= changed | segment.records.keys()
            self._unconfirmed += segment.keys
            self._index_own()
            raise
        self._unconfirmed, self._cleanup = [], self._cleanup[len(cleanup) :]
        self.segments.append(segment)
        self._apply(segment)
        self._new_bytes += segment.size
        self._new_segments += 1

    def _add_record(self, segment: Segment, name: str) -> None:
        if name not in self._values:
            if name in self._nodes[self.call.id]:
                segment.records[name] = None
            return
        node = segment.records[name] = self._chunks.encode(self._values[name])
        standalone = name.startswith(STANDALONE)
        for key, chunk in self._chunks.collect(node, self._visited[standalone]).items():
            if key not in self._own_chunks and (standalone or key not in self._borrowable):
                self._own_chunks.add(key)
                segment.chunks[key] = chunk

    async def _store(self, changes: list[StateChange]) -> None:
        if changes:
            await host.store_state(self.call, changes)

    @functools.cached_property
    def _borrowable(self) -> set[bytes]:
        """The chunks of earlier calls' shared records. `replaces` may remove a later call."""
        by_call: dict[str, list[Segment]] = {}
        for segment in self.segments:
            if segment.call_id < self.call.id:
                by_call.setdefault(segment.call_id, []).append(segment)
        found: set[bytes] = set()
        for segments in by_call.values():
            collect = functools.partial(self._shared_chunks, segments)
            found |= self.memo.get(tuple(s.keys[0] for s in segments), collect, _set_memory)
        return found

    def _shared_chunks(self, of_call: list[Segment]) -> set[bytes]:
        chunks = _chunks_of(of_call)
        found: set[bytes] = set()
        for name, node in self._nodes[of_call[0].call_id].items():
            if name.startswith(SHARED):
                chunks.collect(node, found)
        return found

    def _apply(self, segment: Segment) -> None:
        before = {} if segment.replaces else self._nodes.get(segment.call_id, {})
        after = {**before, **segment.records}
        self._nodes[segment.call_id] = {name: node for name, node in after.items() if node}

    def _own_segments(self) -> list[Segment]:
        return [segment for segment in self.segments if segment.call_id == self.call.id]

    def _index(self) -> None:
        self._chunks = _chunks_of(self.segments)
        self._index_own()

    def _index_own(self) -> None:
        self._own_chunks = {key for segment in self._own_segments() for key in segment.chunks}
        self._visited: dict[bool, set[bytes]] = {False: set(), True: set()}
        """The trees that are stored, by whether they are standalone."""

    def _discard_unconfirmed(self) -> None:
        """A stored segment counts only if the step that it names is stored too."""
        steps = host.stored_steps(self.call, "an adapter")
        for segment in self._own_segments()[-1:]:
            if segment.step and segment.step not in steps:
                self.segments.remove(segment)
                self._unconfirmed += segment.keys


def digest(*parts: object) -> str:
    """Returns a short name for texts and numbers. It is stored, so it must never change."""
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:32]


def _chunks_of(segments: list[Segment]) -> Chunks:
    known: dict[bytes, bytes] = {}
    for segment in segments:
        known |= segment.chunks
    return Chunks(known)


def _record_memory(value: object) -> int:
    return _RECORD_MEMORY + len(ormsgpack.packb(value))


def _set_memory(references: set[bytes]) -> int:
    return _REFERENCE_MEMORY * len(references)


def _deletions(keys: list[str]) -> list[StateChange]:
    return [StateChange(key=key, delete=True) for key in keys]
