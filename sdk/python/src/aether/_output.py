"""Coalesces the output of a call's handler, and appends it exactly once."""

import asyncio
import codecs
import collections
import contextlib
import dataclasses

from . import _fork
from . import proto as pb
from ._connection import Connection
from ._query import query
from .errors import AetherError, InvalidArgument, TurnEnded

INTERVAL = 0.05
"""The least time between two appends, unless a batch is full. The first append is immediate."""

_MAX_EVENTS = 256
_MAX_BATCH = 256 << 10
"""Bytes of text in one event, and of data in one append. A larger part goes alone."""


@dataclasses.dataclass(slots=True)
class _Piece:
    name: str
    media_type: str
    """Empty for text."""
    data: bytearray

    def encode(self) -> pb.StoredEvent:
        kind = pb.StoredEvent.KIND_DATA if self.media_type else pb.StoredEvent.KIND_TEXT
        return pb.StoredEvent(
            kind=kind, name=self.name, media_type=self.media_type, data=bytes(self.data)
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


class Output:
    """The output of one turn. Writers wait while a full batch is buffered."""

    def __init__(self, connection: Connection, task_id: str, turn: int) -> None:
        self.offset = 0
        """The number of events that the gateway has confirmed."""
        self.characters = Characters()
        self._connection = connection
        self._task_id = task_id
        self._turn = turn
        self._limit = min(connection.session.max_payload, _MAX_BATCH)
        self._pieces: collections.deque[_Piece] = collections.deque()
        self._size = 0
        self._closed: AetherError | None = None
        self._work = asyncio.Event()
        self._urgent = asyncio.Event()
        self._room = asyncio.Event()

    async def text(self, name: str, text: str | bytes) -> None:
        await self._wait_for_room()
        data = self.characters.complete(name, text)
        start = 0
        while start < len(data):
            end = start + max(self._limit, 4)
            while end < len(data) and data[end] & 0xC0 == 0x80:  # a continuation byte
                end -= 1
            self._add(name, "", data[start:end])
            start = end

    async def data(self, name: str, media_type: str, data: bytes) -> None:
        await self._wait_for_room()
        self._add(name, media_type, data)

    def recheck(self) -> None:
        """Asks whether the turn still runs, because its end may have been lost with a session."""
        self._work.set()

    def close(self, reason: AetherError | None = None) -> None:
        """Rejects further writes with the first reason, and makes `pump` return."""
        self._closed = self._closed or reason or TurnEnded("the handler has returned")
        for event in (self._work, self._urgent, self._room):
            event.set()

    async def pump(self) -> list[pb.StoredEvent]:
        """Appends output until `close`. Returns the last batch, for the turn's last operation."""
        while True:
            await self._work.wait()
            batch = self._take()
            if self._closed and not self._pieces:
                return batch
            if not self._closed and not self._pieces:
                self._work.clear()
                self._urgent.clear()
            due = asyncio.get_running_loop().time() + INTERVAL
            await self._append(batch)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout_at(due):
                    await self._urgent.wait()

    async def _append(self, events: list[pb.StoredEvent]) -> None:
        request = pb.AppendTaskEvents(
            task_id=self._task_id, turn=self._turn, offset=self.offset, events=events
        )
        frame = pb.UpstreamMessage(append_task_events=request)
        await query(self._connection, frame, idempotent=True, patient=True)
        self.offset += len(events)

    @property
    def _full(self) -> bool:
        return self._size >= self._limit or len(self._pieces) >= _MAX_EVENTS

    async def _wait_for_room(self) -> None:
        _fork.check()
        # A handler that never waits would otherwise starve the stream and miss its cancellation.
        await asyncio.sleep(0)
        while self._full and not self._closed:
            self._room.clear()
            await self._room.wait()
        if self._closed:
            raise self._closed._copy()

    def _add(self, name: str, media_type: str, data: bytes) -> None:
        last = self._pieces[-1] if self._pieces else None
        same_text = last and not media_type and not last.media_type and last.name == name
        if last and same_text and len(last.data) + len(data) <= self._limit:
            last.data += data
        else:
            self._pieces.append(_Piece(name, media_type, bytearray(data)))
        self._size += len(data)
        self._work.set()
        if self._full:
            self._urgent.set()

    def _take(self) -> list[pb.StoredEvent]:
        batch: list[pb.StoredEvent] = []
        size = 0
        while self._pieces and len(batch) < _MAX_EVENTS:
            length = len(self._pieces[0].data)
            if batch and size + length > self._limit:
                break
            batch.append(self._pieces.popleft().encode())
            size += length
        self._size -= size
        self._room.set()
        return batch
