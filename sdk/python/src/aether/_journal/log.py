"""Reads and writes a call's journal at the gateway, and caches recent journals."""

import asyncio
import collections
import copy
import dataclasses
import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence

from .. import proto as pb
from .._calls.hold import Hold
from .._connection.session import APPS, JOURNAL
from ..errors import AetherError, Unsupported
from .order import Entry, Order, name_of, type_of

StateChange = pb.JournalChange.StateChange

_CACHE_BYTES = 32 << 20
_CACHED_STEP_BYTES = 4 << 20
"""The results that the cache keeps of one call. A replay reads the others when it needs them."""

_BATCH_BYTES = 1 << 20
_FRAME_ROOM = 32 << 10
"""What a frame holds beyond the largest payload."""

_OVERHEAD = 512
"""About the memory of a message beside its content."""


@dataclasses.dataclass(slots=True)
class Stored:
    """The records that the gateway has confirmed, and some results of steps."""

    seq: int = 0
    digest: bytes = b""
    records: list[bytes] = dataclasses.field(default_factory=list)
    steps: dict[str, bytes] = dataclasses.field(default_factory=dict)
    step_bytes: int = 0

    def keep(self, step: pb.CallStep) -> None:
        if not step.failed and self.step_bytes + len(step.data) <= _CACHED_STEP_BYTES:
            self.steps[step.name] = step.SerializeToString()
            self.step_bytes += len(step.data) + _OVERHEAD


class Cache:
    """The journals of the calls that a client has released. It drops the oldest."""

    def __init__(self) -> None:
        self._journals: dict[str, tuple[Stored, int]] = {}
        self._bytes = 0

    def take(self, call_id: str) -> Stored:
        stored, size = self._journals.pop(call_id, (Stored(), 0))
        self._bytes -= size
        return stored

    def put(self, call_id: str, stored: Stored) -> None:
        self.take(call_id)
        size = _OVERHEAD + stored.step_bytes + sum(map(len, stored.records))
        own = dataclasses.replace(stored, records=stored.records[:], steps=dict(stored.steps))
        self._journals[call_id] = own, size
        self._bytes += size
        while self._bytes > _CACHE_BYTES:
            self.take(next(iter(self._journals)))


@dataclasses.dataclass(slots=True)
class Unstored:
    entry: Entry
    step: pb.CallStep | None
    state: Sequence[StateChange]
    showing: str


class Log:
    """The journal of one turn. Entries wait until somebody needs them stored.

    It calls `on_detached` if the client has moved to a gateway without the extension.
    It then still stores the steps, which leaves the call without an order.
    """

    def __init__(self, hold: Hold, cache: Cache, on_detached: Callable[[], None]) -> None:
        self.order = Order()
        self.unstored = collections.deque[Unstored]()
        self.steps: dict[str, pb.CallStep] = {}
        """The steps that were read, and that the handler has not reached."""
        self._hold = hold
        self._cache = cache
        self._on_detached = on_detached
        self._stored = Stored()
        self._appended = 0
        self._writer: asyncio.Task[None] | None = None
        self._rejection: AetherError | None = None
        self._detached = False

    async def open(self) -> pb.JournalPage:
        """Reads the records that the cache lacks, and returns the last page."""
        stored, page = self._cache.take(self._hold.call_id), pb.JournalPage(more=True)
        while page.more:
            request = pb.OpenJournal(after_seq=stored.seq, digest=stored.digest)
            try:
                page = await self._hold.request(pb.UpstreamMessage(open_journal=request), JOURNAL)
            except Unsupported:
                return pb.JournalPage(unordered=True)
            if page.after_seq != stored.seq:
                stored = Stored()
            stored.records += [record.SerializeToString() for record in page.records]
            stored.seq, stored.digest = len(stored.records), page.digest
        if not page.unordered:
            self._stored = stored
            for entry in _join(pb.JournalRecord.FromString(b"".join(stored.records)).entries):
                self.order.apply(entry)
        return page

    async def open_unordered(self) -> pb.CallJournal:
        journal, token = pb.CallJournal(), ""
        while True:
            frame = pb.UpstreamMessage(read_journal=pb.ReadJournal(page_token=token))
            page: pb.CallJournal = await self._hold.request(frame)
            journal.MergeFrom(page)
            token = page.next_page_token
            if not token:
                self.steps = {step.name: step for step in journal.steps}
                return journal

    def remember(self) -> None:
        if self._stored.seq:
            self._cache.put(self._hold.call_id, self._stored)

    def take_step(self, name: str) -> pb.CallStep | None:
        """Returns a stored step if that needs no request."""
        if name in self.steps:
            return self.steps.pop(name)
        cached = self._stored.steps.get(name)
        return pb.CallStep.FromString(cached) if cached else None

    async def read_step(self, name: str) -> pb.CallStep:
        """Reads a stored step, and those that the handler will probably reach next."""
        names: list[str] = []
        size = 0
        for op_id, result in self.order.results.items():
            if type_of(op_id) == "step" and not result.failed and (names or name_of(op_id) == name):
                names.append(name_of(op_id))
                size += result.size
            if size > _BATCH_BYTES:
                break
        names = [name for name in names if name not in self._stored.steps]
        frame = pb.UpstreamMessage(read_steps=pb.ReadSteps(names=names))
        self.steps = {step.name: step for step in (await self._hold.request(frame, JOURNAL)).steps}
        if name not in self.steps:
            raise AetherError(f"the gateway has lost the result of the step {name!r}")
        for step in self.steps.values():
            self._stored.keep(step)
        return self.steps.pop(name)

    def append(
        self, entry: Entry, step: pb.CallStep | None = None, state: Sequence[StateChange] = ()
    ) -> None:
        *parts, last = _split(entry)
        self.unstored += [Unstored(part, None, (), self._showing()) for part in parts]
        self.order.apply(entry)
        self.unstored.append(Unstored(last, step, state, self._showing()))
        self._appended += len(parts) + 1

    def _showing(self) -> str:
        return self.order.showing.label if self.order.showing else ""

    async def flush(self) -> None:
        """Waits until all entries are stored. A rejection also fails the attempt."""
        wanted = self._appended
        while self._appended - len(self.unstored) < wanted:
            await self._hold.check()
            if self._rejection is not None:
                raise self._rejection._copy()
            if self._writer is None or self._writer.done():
                self._writer = asyncio.create_task(self._write())
            await asyncio.wait([self._writer])

    async def save_unordered(self, step: pb.CallStep, state: Sequence[StateChange] = ()) -> None:
        for change in state:
            await change_state(self._hold, change)
        save = pb.SaveStep(step=step, offset=self._hold.output.offset)
        await self._hold.request(pb.UpstreamMessage(save_step=save))

    def abort(self) -> None:
        if self._writer is not None:
            self._writer.cancel()

    async def _write(self) -> None:
        batch = self._next_batch()
        try:
            if not self._detached:
                await self._send(batch)
            for item in batch:
                if item.step and self._detached:
                    await self.save_unordered(item.step, item.state)
                self.unstored.popleft()
        except AetherError as error:
            self._rejection = error
            self._hold.output.reject(error)

    def _next_batch(self) -> list[Unstored]:
        batch: list[Unstored] = []
        size = 0
        for item in self.unstored:
            messages = [item.entry, *item.state, *([item.step] if item.step else [])]
            size += sum(_OVERHEAD + message.ByteSize() for message in messages)
            if batch and size > _BATCH_BYTES:
                break
            batch.append(item)
        return batch

    async def _send(self, batch: list[Unstored]) -> None:
        hold, stored = self._hold, self._stored
        change = pb.JournalChange(
            record=pb.JournalRecord(entries=[item.entry for item in batch]),
            steps=[item.step for item in batch if item.step],
            state=[change for item in batch for change in item.state],
            showing=batch[-1].showing,
        )
        record, encoded = change.record.SerializeToString(), change.SerializeToString()
        digest = hashlib.sha256(b"%s%d %s" % (stored.digest, hold.turn, record)).digest()[:16]
        room = hold.connection.session.max_payload + _FRAME_ROOM
        try:
            for part, start in enumerate(range(0, len(encoded), room)):
                request = pb.WriteJournal(
                    seq=stored.seq + 1,
                    digest=digest,
                    change=encoded[start : start + room],
                    part=part,
                    offset=hold.output.offset,
                    more=start + room < len(encoded),
                )
                await hold.request(pb.UpstreamMessage(write_journal=request), JOURNAL)
        except Unsupported:
            self._detached = True
            self._on_detached()
            return
        stored.seq, stored.digest = stored.seq + 1, digest
        stored.records.append(record)
        for step in change.steps:
            stored.keep(step)


async def change_state(hold: Hold, change: StateChange) -> None:
    """Stores one change of the state by itself. A large value travels as a file."""
    request = pb.CallStateOperation(key=change.key)
    request.op = request.OP_TYPE_DELETE if change.delete else request.OP_TYPE_PUT
    content = "application/octet-stream", change.value
    async with hold.files.attach(*content, None, "", hold.call_id) as (_, request.value, files):
        if files:
            request.file.CopyFrom(files[0])
        await hold.request(pb.UpstreamMessage(call_state_op=request), JOURNAL if files else APPS)


def _split(entry: Entry) -> list[Entry]:
    """Returns entries that each fit into a record."""
    data = entry.result.data
    if len(data) <= _BATCH_BYTES:
        return [entry]
    starts = range(0, len(data), _BATCH_BYTES)
    parts = [Entry(kind=Entry.KIND_PART) for _ in starts[1:]] + [copy.copy(entry)]
    for part, start in zip(parts, starts, strict=True):
        part.position, part.result.data = start, data[start : start + _BATCH_BYTES]
    return parts


def _join(entries: Iterable[Entry]) -> Iterator[Entry]:
    """Undoes `_split`. It ignores the parts of an entry that was never completed."""
    data = b""
    for entry in entries:
        if entry.kind == Entry.KIND_PART:
            data = data[: entry.position] + entry.result.data
            continue
        if entry.HasField("result") and entry.position:
            entry.result.data = data + entry.result.data
        yield entry
