"""Reads and writes a call's journal at the gateway."""

import asyncio
import collections
import contextlib
import copy
import dataclasses
import hashlib
import uuid
from collections.abc import Iterable, Iterator, Sequence

from .. import proto as pb
from .._calls.answer import operate
from .._calls.output import Piece
from .._calls.ownedturn import OwnedTurn
from .._calls.stepcopy import StepCopy
from .._connection.query import query
from ..errors import AetherError
from .cache import OVERHEAD, Cache, Stored
from .order import BEGIN, RESULT, Entry, Order, name_of, note, type_of

StateChange = pb.JournalChange.StateChange

_BATCH_BYTES = 1 << 20
_BATCH_STEPS = 1000
_FRAME_ROOM = 32 << 10
"""What a frame holds beyond the largest payload."""

_END_BYTES = 4 << 10
"""The entries that go with the operation that ends a turn."""


@dataclasses.dataclass(slots=True)
class Unstored:
    entry: Entry
    step: pb.CallStep | None
    state: Sequence[StateChange]
    showing: str
    output: StepCopy | None = None
    """Of a step that has succeeded."""
    staged: list[Piece] = dataclasses.field(default_factory=list)
    """The step's parts that no reader may see before it is stored."""


class Log:
    """The journal of one turn. It buffers entries until an operation needs them stored."""

    def __init__(self, turn: OwnedTurn, cache: Cache) -> None:
        self.order = Order()
        self.unstored: collections.deque[Unstored] = collections.deque()
        self.steps: dict[str, pb.CallStep] = {}
        """The steps that were read, and that the handler has not reached."""
        self.withheld = False
        """The end of the turn stores no entries, because the run may not fit the journal."""
        self._turn = turn
        self._cache = cache
        self._stored = Stored()
        self._appended = 0
        self._writer: asyncio.Task[None] | None = None
        self._writing = asyncio.Lock()
        self._rejection: AetherError | None = None

    async def open(self) -> pb.JournalPage:
        """Reads the records that the cache lacks, and returns the last page."""
        stored, page = self._cache.take(self._turn.call_id), pb.JournalPage(more=True)
        while page.more:
            request = pb.OpenJournal(after_seq=stored.seq, digest=stored.digest)
            page = await self._turn.request(pb.UpstreamMessage(open_journal=request))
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
            page: pb.CallJournal = await self._turn.request(frame)
            journal.MergeFrom(page)
            token = page.next_page_token
            if not token:
                self.steps = {step.name: step for step in journal.steps}
                self._stored = Stored(seq=journal.last_record)
                return journal

    @property
    def is_empty(self) -> bool:
        return not self._stored.seq

    @property
    def owes_events(self) -> bool:
        """The handler has got events whose calls would run unless the entries are stored."""
        return any(item.entry.result.joined for item in self.unstored)

    def remember(self) -> None:
        if self._stored.seq and self.order.entries:
            self._cache.put(self._turn.call_id, self._stored)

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
            if size > _BATCH_BYTES or len(names) == _BATCH_STEPS:
                break
        names = [name for name in names if name not in self._stored.steps]
        frame = pb.UpstreamMessage(read_steps=pb.ReadSteps(names=names))
        self.steps = {step.name: step for step in (await self._turn.request(frame)).steps}
        if name not in self.steps:
            raise AetherError(f"the gateway has lost the result of the step {name!r}")
        for step in self.steps.values():
            self._stored.keep(step)
        return self.steps.pop(name)

    def append(
        self,
        entry: Entry,
        step: pb.CallStep | None = None,
        state: Sequence[StateChange] = (),
        output: StepCopy | None = None,
        staged: Sequence[Piece] = (),
    ) -> None:
        last = entry
        if entry.kind == BEGIN and type_of(entry.id) in ("step", "child"):
            entry.position = len(self.order.entries)
        if entry.HasField("result"):
            *parts, last = _split(entry)
            for part in parts:
                self.unstored.append(Unstored(part, None, (), self._showing()))
            self._appended += len(parts)
        self.order.apply(entry)
        self.unstored.append(Unstored(last, step, state, self._showing(), output, [*staged]))
        self._appended += 1

    def _showing(self) -> str:
        return self.order.showing.label if self.order.showing else ""

    async def flush(self, *, inline: bool = False) -> None:
        """Waits until all entries are stored. A rejection also fails the attempt.

        A caller that is never cancelled may write `inline`, which saves a task.
        """
        wanted = self._appended
        while self._appended - len(self.unstored) < wanted:
            await self._turn.check()
            if self._rejection is not None:
                raise self._rejection._copy()
            if inline:
                await self._write()
                continue
            await asyncio.wait([self.start_write()])

    def start_write(self) -> asyncio.Task[None]:
        """Stores the next entries in the background."""
        if self._writer is None or self._writer.done():
            self._writer = asyncio.create_task(self._write())
        return self._writer

    async def save_unordered(
        self,
        step: pb.CallStep | None,
        state: Sequence[StateChange] = (),
        *,
        wrote: bool = True,
        staged: Sequence[Piece] = (),
    ) -> None:
        """Stores a step, state and the output that it `wrote`, in a call without an order."""
        op_id = f"step:{step.name}#0" if step else "put:#0"
        result = pb.JournalResult(failed=bool(step and step.failed), wrote=wrote)
        self.append(Entry(kind=RESULT, id=op_id, result=result), step, state, staged=staged)
        await self.flush()

    async def prepare_end(self) -> None:
        """Stores the entries that cannot go with the operation that ends the turn."""
        if not self.withheld and len(self._last_batch()) < len(self.unstored):
            await self.flush()

    async def release(self, operation: pb.TaskOperation) -> None:
        """Ends the turn of a handler that still runs, and stores its last entries and output."""
        output = self._turn.output
        async with self._writing, output.lend() as events:
            operation.events.extend(events)
            operation.offset = output.offset
            await self._send_end(operation)

    async def end_turn(self, operation: pb.TaskOperation) -> None:
        """Applies an operation and stores the last entries, or does neither."""
        async with self._writing:
            await self._send_end(operation)

    async def store_late(self) -> None:
        """Offers the gateway the steps that have succeeded after Stop, for a retry of the call."""
        turn = self._turn
        whole = [item for item in self.unstored if item.entry.kind != Entry.KIND_PART]
        entries = list(_join(item.entry for item in self.unstored))
        for item, entry in zip(whole, entries, strict=True):
            if item.output is None:
                continue
            entry.position = 0
            change = self._change_of([item])
            change.events.extend(item.output.events(turn.connection.session.max_payload))
            with contextlib.suppress(AetherError):  # The step then counts as interrupted.
                for frame in self._frames(change, change.record.SerializeToString()):
                    request = frame.write_journal
                    request.task_id, request.turn, request.late = turn.call_id, turn.number, True
                    await query(turn.connection, frame, idempotent=True)

    def abort(self) -> None:
        if self._writer is not None:
            self._writer.cancel()

    async def _send_end(self, operation: pb.TaskOperation) -> None:
        turn, batch = self._turn, self._last_batch()
        operation.task_id, operation.turn = turn.call_id, turn.number
        if operation.op != operation.OP_TYPE_COMPLETE:
            self.remember()
        if batch and not self._rejection and not self.withheld:
            operation.operation_id = uuid.uuid4().hex
            frame = self._last_frame(batch)
            frame.write_journal.end.CopyFrom(operation)
            await query(turn.connection, frame, idempotent=True, patient=True)
            return
        await operate(turn.connection, operation, patient=True)

    def _last_frame(self, batch: list[Unstored]) -> pb.UpstreamMessage:
        change = self._change_of(batch)
        request = pb.WriteJournal(
            task_id=self._turn.call_id,
            turn=self._turn.number,
            seq=self._stored.seq + 1,
            digest=self._next_digest(change.record.SerializeToString()),
            change=change.SerializeToString(),
        )
        return pb.UpstreamMessage(write_journal=request)

    def _last_batch(self) -> list[Unstored]:
        """Returns the first entries, as far as they fit beside any operation."""
        batch: list[Unstored] = []
        size = 0
        for item in self.unstored:
            size += item.entry.ByteSize()
            if item.step or item.state or size > _END_BYTES:
                break
            batch.append(item)
        return batch

    async def _write(self) -> None:
        wanted = self._appended  # Returning after each batch would wake all waiters each time.
        try:
            async with self._writing:
                while self._appended - len(self.unstored) < wanted and not self._rejection:
                    batch = self._next_batch()
                    await self._send(batch)
                    for _ in batch:
                        self.unstored.popleft()
        except AetherError as error:
            self._rejection = error
            self._turn.output.reject(error)

    def _next_batch(self) -> list[Unstored]:
        batch: list[Unstored] = []
        size = 0
        for item in self.unstored:
            size += OVERHEAD + item.entry.ByteSize()
            if item.step:
                size += OVERHEAD + item.step.ByteSize()
            for change in item.state:
                size += OVERHEAD + change.ByteSize()
            if batch and size > _BATCH_BYTES:
                break
            batch.append(item)
        return batch

    def _change_of(self, batch: list[Unstored]) -> pb.JournalChange:
        change = pb.JournalChange(showing=batch[-1].showing)
        entries = change.record.entries
        if self.is_empty and self.order.version:
            entries.append(note(f"version:{self.order.version}#0"))
        for item in batch:
            entries.append(item.entry)
            if item.step:
                change.steps.append(item.step)
            if item.state:
                change.state.extend(item.state)
        return change

    def _next_digest(self, record: bytes) -> bytes:
        chained = b"%s%d %s" % (self._stored.digest, self._turn.number, record)
        return hashlib.sha256(chained).digest()[:16]

    async def _send(self, batch: list[Unstored]) -> None:
        change = self._change_of(batch)
        if any((item.step or item.state) and item.entry.result.wrote for item in batch):
            async with self._turn.output.lend([item.staged for item in batch]) as events:
                change.events.extend(events)
                await self._send_change(change)
        else:
            await self._send_change(change)

    def _frames(self, change: pb.JournalChange, record: bytes) -> Iterator[pb.UpstreamMessage]:
        encoded, digest = change.SerializeToString(), self._next_digest(record)
        room = self._turn.connection.session.max_payload + _FRAME_ROOM
        for part, start in enumerate(range(0, len(encoded), room)):
            frame = pb.UpstreamMessage()
            request = frame.write_journal
            request.seq, request.digest = self._stored.seq + 1, digest
            request.change = encoded[start : start + room]
            request.part, request.more = part, start + room < len(encoded)
            yield frame

    async def _send_change(self, change: pb.JournalChange) -> None:
        turn, stored = self._turn, self._stored
        record = change.record.SerializeToString()
        for frame in self._frames(change, record):
            frame.write_journal.offset = turn.output.offset
            await turn.request(frame)
        stored.seq, stored.digest = stored.seq + 1, frame.write_journal.digest
        stored.records.append(record)
        for step in change.steps:
            stored.keep(step)


async def change_state(turn: OwnedTurn, change: StateChange) -> None:
    """Stores one change of the state by itself. A large value travels as a file."""
    request = pb.CallStateOperation(key=change.key)
    request.op = request.OP_TYPE_DELETE if change.delete else request.OP_TYPE_PUT
    content = "application/octet-stream", change.value
    async with turn.files.attach(*content, None, "", turn.call_id) as (_, request.value, files):
        if files:
            request.file.CopyFrom(files[0])
        await turn.request(pb.UpstreamMessage(call_state_op=request))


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
