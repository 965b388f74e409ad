"""Coalesces the output of a call's handler, and appends it exactly once."""

import asyncio
import codecs
import collections
import contextlib
import copy
import dataclasses
import math
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from typing import Protocol

from .. import proto as pb
from .._base import fork
from .._connection.connection import Connection
from .._connection.query import query
from ..errors import AetherError, InvalidArgument, TurnEnded
from .live import LiveWriter
from .stepcopy import StepCopy, split_text

_TEXT, _DATA = pb.StoredEvent.KIND_TEXT, pb.StoredEvent.KIND_DATA
_MAX_EVENTS = 256
_MAX_BATCH = 256 << 10
"""Bytes of text in one event, and of data in one append. A larger part goes alone."""

_MAX_LENT = 16 << 10
"""The bytes of output that another request may carry."""

_MAX_STAGED = 4 << 20
"""The same for a request that stores a step with staged output. The rest follows the step."""


@dataclasses.dataclass(slots=True)
class Piece:
    """Output that waits to be appended, or a request that must keep its place among that."""

    name: str
    media_type: str
    """Empty for text."""
    data: bytearray
    step: str = ""
    child_id: str = ""
    child_seq: int = 0
    origin_seq: int = 0
    files: tuple[pb.FileRef, ...] = ()
    upload: Callable[[], Awaitable[pb.FileRef]] | None = None
    """Provides `files`, for a part that a replay had skipped."""
    request: pb.UpstreamMessage | None = None

    def continues(self, last: "Piece") -> bool:
        """Whether both are text of the same output and source, and neither is repeated."""
        same = self.name == last.name and self.step == last.step and self.child_id == last.child_id
        apart = self.origin_seq or last.origin_seq or last.request
        return same and not apart and not self.media_type and not last.media_type

    def encode(self) -> pb.StoredEvent:
        if not (self.media_type or self.step or self.child_id):
            return pb.StoredEvent(kind=_TEXT, name=self.name, data=bytes(self.data))
        return pb.StoredEvent(
            kind=_DATA if self.media_type else _TEXT,
            name=self.name,
            media_type=self.media_type,
            data=bytes(self.data),
            step=self.step,
            child_id=self.child_id,
            child_seq=self.child_seq,
            origin_seq=self.origin_seq,
            files=self.files,
        )


class Characters:
    """Holds back the start of a character that is split between two writes."""

    def __init__(self) -> None:
        self._rest: dict[str, bytes | str] = {}

    @property
    def incomplete(self) -> bool:
        return bool(self._rest)

    def complete(self, name: str, text: str | bytes) -> bytes:
        """Returns the whole characters as UTF-8. Invalid text changes nothing."""
        before = self._rest.get(name)
        if before is None and isinstance(text, str) and text.isascii():
            return text.encode()
        rest: bytes | str
        try:
            if isinstance(text, bytes) and not isinstance(before, str):
                joined = (before or b"") + text
                _, end = codecs.utf_8_decode(joined, "strict", False)
                whole, rest = joined[:end], joined[end:]
            elif isinstance(text, str) and not isinstance(before, bytes):
                # Text that was cut in UTF-16, as by a JSON encoder, ends with half a pair.
                chars = (before or "") + text
                end = len(chars) - ("\ud800" <= chars[-1:] <= "\udbff")
                paired = chars[:end].encode("utf-16-le", "surrogatepass").decode("utf-16-le")
                whole, rest = paired.encode(), chars[end:]
            else:
                raise InvalidArgument("the previous write ended inside a character")
        except UnicodeError:
            raise InvalidArgument("the text is not valid Unicode") from None
        self._rest.pop(name, None)
        if rest:
            self._rest[name] = rest
        return whole


class Source:
    """The origin of output: a step, or the handler outside its steps."""

    def __init__(self, step: str = "") -> None:
        self.step = step
        self.characters = Characters()
        self.open = True
        self.wrote = False
        self.copy: StepCopy | None = None
        """It also has what the end of the turn has rejected, in case the step still succeeds."""
        self.staged: list[Piece] = []
        """The parts that wait for the write that stores the step."""
        self.stages = False
        """Further parts go to `staged`, so a reader sees them only if their step is stored."""

    def keep(
        self, name: str, media_type: str, data: bytes, files: tuple[pb.FileRef, ...] = ()
    ) -> None:
        """Notes a write of a whole part, or without a media type of whole characters."""
        if self.open and (data or media_type):
            self.wrote = True
            if self.copy is not None:
                self.copy.add(name, media_type, data, files)

    def require_whole_characters(self) -> None:
        if self.characters.incomplete:
            raise InvalidArgument("the output ends inside a character")


class Filter(Protocol):
    """Decides which pieces of a resumable call reach `Output.add`."""

    def add(self, piece: Piece) -> None: ...
    def skips_part(self, name: str) -> bool: ...
    def writing(self) -> contextlib.AbstractContextManager[None]: ...


class Output:
    """The output of one turn. Writers wait while a full batch is buffered."""

    def __init__(self, connection: Connection, task_id: str, turn: int) -> None:
        self.offset = 0
        """The number of events that the gateway has confirmed."""
        self.handler = Source()
        self.filter: Filter | None = None
        self.relayed: dict[str, int] = {}
        """The seq of the last event that was relayed, by child."""
        self._connection = connection
        self._task_id = task_id
        self._turn = turn
        self._limit = min(connection.session.max_payload, _MAX_BATCH)
        self._pieces: collections.deque[Piece] = collections.deque()
        self._added = 0
        self._requests = 0
        self._answered = 0
        self._rejection: AetherError | None = None
        self._size = 0
        self._pass = -1
        """The loop's pass at the last write."""
        self._yielding = 0
        """The writers that wait for the next pass. A later one must not overtake them."""
        self._paused = False
        self._closed: AetherError | asyncio.CancelledError | None = None
        self._work = asyncio.Event()
        self._live = LiveWriter(connection, task_id, turn)
        self._urgent = False
        self._due = asyncio.Event()
        """Wakes a pump that waits for its interval."""
        self._changed = asyncio.Event()
        self._sending = asyncio.Lock()
        self._lent = 0
        """The first pieces, which another request is carrying."""
        self._withheld: list[Piece] | None = None

    def withhold(self) -> None:
        """Keeps all further output and requests in memory, until `publish`."""
        self._withheld = []

    def publish(self) -> None:
        pieces, self._withheld = self._withheld or [], None
        for piece in pieces:
            if piece.request:
                self.enqueue(piece.request)
            else:
                self.add(piece)

    async def text(self, source: Source, name: str, text: str | bytes) -> None:
        try:
            await self._admit(source)
        except TurnEnded:
            source.keep(name, "", source.characters.complete(name, text))
            raise
        data = source.characters.complete(name, text)
        source.keep(name, "", data)
        for piece in split_text(bytearray(data), self._limit):
            self._offer(Piece(name, "", piece, source.step))

    async def data(self, source: Source, name: str, media_type: str, data: bytes) -> None:
        try:
            await self._admit(source)
        except TurnEnded:
            source.keep(name, media_type, data)
            raise
        source.keep(name, media_type, data)
        self._offer_part(source, Piece(name, media_type, bytearray(data), source.step))

    async def file(
        self, source: Source, name: str, upload: Callable[[], Awaitable[pb.FileRef]]
    ) -> None:
        """Adds a part that is a file. A replay that skips the part uploads nothing."""
        await self._admit(source)
        piece = Piece(name, "text/plain", bytearray(), source.step)
        own_filter = None if source.step else self.filter
        if own_filter and own_filter.skips_part(name):
            piece.upload = upload
        else:
            with own_filter.writing() if own_filter else contextlib.nullcontext():
                piece.files = (await upload(),)
            await self._admit(source)
        source.keep(name, piece.media_type, b"", piece.files)
        self._offer_part(source, piece)

    def enqueue(self, request: pb.UpstreamMessage) -> None:
        """Sends a request about the output, after the earlier output and before any later one."""
        piece = Piece("", "", bytearray(), request=request)
        if self._withheld is not None:
            self._withheld.append(piece)
            return
        self._pieces.append(piece)
        self._requests += 1
        self._work.set()
        self._hurry()

    def relay(self, child_id: str, event: pb.StoredEvent) -> None:
        """Copies a child's event after `wait_for_room`. A split could lose a part in a crash."""
        self._check_open()
        is_data = event.kind == _DATA
        media_type = event.media_type if is_data else ""
        data = bytearray(event.data)
        files = tuple(map(copy.deepcopy, event.files))
        self._offer(
            Piece(event.name, media_type, data, "", child_id, event.seq, event.origin_seq, files)
        )
        self.relayed[child_id] = event.seq

    async def wait_for_room(self, *, always_yield: bool = False) -> None:
        fork.check()
        # A handler that never waits would otherwise starve the stream and miss its cancellation.
        current = self._connection.passes.current()
        if always_yield or self._pass == current or self._yielding or self._closed:
            self._yielding += 1
            try:
                await asyncio.sleep(0)
            finally:
                self._yielding -= 1
            current = self._connection.passes.current()
        self._pass = current
        while (self._full or self._paused) and not self._closed:
            self._changed.clear()
            await self._changed.wait()
        self._check_open()

    async def flush(self) -> None:
        """Waits until the gateway has stored all that is written."""
        added = self._added + self._requests
        while self.offset + self._answered < added and not self._closed:
            if self._pieces:
                self._hurry()
            self._changed.clear()
            await self._changed.wait()
        self._check_open()

    @contextlib.asynccontextmanager
    async def lend(self, staged: Sequence[list[Piece]] = ()) -> AsyncIterator[list[pb.StoredEvent]]:
        """As `flush`, but leaves the last events to a request that the block sends.

        They follow `offset`. If the block raises an error, the pump sends them instead.
        They end with the `staged` parts of steps, which the pump cannot take before the block.
        """
        if self._size > _MAX_LENT or self._count_batch(_MAX_LENT) < len(self._pieces):
            await self.flush()
        async with self._sending:
            self._check_open()
            fits = self._pieces and len(self._pieces[0].data) <= _MAX_LENT
            count = self._count_batch(_MAX_LENT) if fits else 0
            if any(staged):
                for parts in staged:
                    self.release(parts)
                count = self._count_batch(_MAX_STAGED)
            self._lent = count
            if count:
                self._live.begin_append()
            try:
                yield [self._pieces[index].encode() for index in range(count)]
            finally:
                self._lent = 0
            self._take(count)
            self.offset += count
            self._rest_if_idle()

    def release(self, staged: list[Piece]) -> None:
        """Moves the staged parts of a step into the buffer."""
        for piece in staged:
            self.add(piece)
        staged.clear()

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Makes writers wait."""
        self._paused = True
        try:
            yield
        finally:
            self._paused = False
            self._changed.set()

    def recheck(self) -> None:
        """Asks whether the turn still runs, because its end may have been lost with a session."""
        self._work.set()
        self.reader_joined()

    def reader_joined(self) -> None:
        self._live.forget_audience()
        self._due.set()

    def close(self, reason: AetherError | asyncio.CancelledError | None = None) -> None:
        """Rejects further writes with the first reason, and makes `pump` return."""
        self._closed = self._closed or reason or TurnEnded("the handler has returned")
        self._hurry()
        self._work.set()
        self._changed.set()

    def reject(self, error: AetherError) -> None:
        """Makes `pump` raise an error, which fails the attempt."""
        self._rejection = self._rejection or error
        self.close(error)

    async def pump(self) -> list[pb.StoredEvent]:
        """Appends output until `close`. Returns the last batch, for the turn's last operation."""
        loop, last = self._connection.loop, -math.inf
        while True:
            await self._work.wait()
            while not self._urgent and (due := last + self._live.interval) > loop.time():
                self._due.clear()
                timer = loop.call_at(due, self._due.set)
                await self._due.wait()
                timer.cancel()
            if self._pieces and self._pieces[-1].step:
                await asyncio.sleep(0)  # If the step has ended, its result carries the output.
            async with self._sending:
                if not self._work.is_set():
                    continue
                await self._prepare()
                batch = [piece.encode() for piece in self._take(self._count_batch(self._limit))]
                if self._closed and not self._pieces:
                    return batch
                self._rest_if_idle()
                last = loop.time()
                await self._append(batch)

    def _rest_if_idle(self) -> None:
        if not self._closed and not self._pieces:
            self._work.clear()
            self._urgent = False

    async def _prepare(self) -> None:
        """Sends the requests and the upload that precede the next batch."""
        while self._pieces and (frame := self._pieces[0].request) and not self._rejection:
            request = getattr(frame, frame.WhichOneof("payload") or "")
            request.task_id, request.turn = self._task_id, self._turn
            if isinstance(request, pb.RepairOutput):
                request.offset = self.offset
            await query(self._connection, frame, idempotent=True, patient=True)
            self._pieces.popleft()
            self._answered += 1
        if self._rejection is not None:
            raise self._rejection
        if self._pieces and (piece := self._pieces[0]).upload:
            try:
                piece.files, piece.upload = (await piece.upload(),), None
            except (OSError, ValueError) as error:
                raise InvalidArgument(f"a file cannot be written again: {error}") from error

    def _hurry(self) -> None:
        self._urgent = True
        self._due.set()

    async def _append(self, events: list[pb.StoredEvent]) -> None:
        request = pb.AppendTaskEvents(
            task_id=self._task_id, turn=self._turn, offset=self.offset, events=events
        )
        frame = pb.UpstreamMessage(append_task_events=request)
        self._live.begin_append()
        self._live.end_append(await query(self._connection, frame, idempotent=True, patient=True))
        self.offset += len(events)
        self._changed.set()

    @property
    def _full(self) -> bool:
        return self._size >= self._limit or len(self._pieces) >= _MAX_EVENTS

    def _check_open(self) -> None:
        if self._closed is None:
            return
        if isinstance(self._closed, AetherError):
            raise self._closed._copy()
        raise asyncio.CancelledError(*self._closed.args)

    async def _admit(self, source: Source) -> None:
        if self.filter is None or source.step:
            await self.wait_for_room()
        else:
            with self.filter.writing():  # Branches interleave alike if each run yields alike.
                await self.wait_for_room(always_yield=True)
        if not source.open:
            raise TurnEnded(f"the step {source.step!r} has ended")

    def _offer_part(self, source: Source, piece: Piece) -> None:
        if source.stages:
            source.staged.append(piece)
        else:
            self._offer(piece)

    def _offer(self, piece: Piece) -> None:
        (self.filter or self).add(piece)

    def add(self, piece: Piece) -> None:
        if self._withheld is not None:
            self._withheld.append(piece)
            return
        last = self._pieces[-1] if len(self._pieces) > self._lent else None
        if last and piece.continues(last) and len(last.data) + len(piece.data) <= self._limit:
            last.data += piece.data
            last.child_seq = piece.child_seq
        else:
            self._pieces.append(piece)
            self._added += 1
        self._size += len(piece.data)
        plain = not piece.media_type and not piece.origin_seq and self._answered == self._requests
        if self._live.add(piece.name, piece.data, joined=self._pieces[-1] is last, plain=plain):
            self._due.set()
        self._work.set()
        if self._full:
            self._hurry()

    def _count_batch(self, limit: int) -> int:
        """Returns how many of the first pieces one request can store."""
        count = size = 0
        for piece in self._pieces:
            size += len(piece.data)
            if piece.request or piece.upload or count == _MAX_EVENTS or (count and size > limit):
                break
            count += 1
        return count

    def _take(self, count: int) -> list[Piece]:
        batch = [self._pieces.popleft() for _ in range(count)]
        self._size -= sum(len(piece.data) for piece in batch)
        self._changed.set()
        return batch
