"""The answer of a child, which a resumable parent reads as one operation per batch of events."""

import contextlib
import functools
import operator
from collections.abc import AsyncGenerator, Awaitable, Callable, Iterable

from .. import proto as pb
from .._calls.answer import Answer
from .._calls.emptyoptions import checked_key
from .._calls.enduser import OMITTED
from .._calls.event import Content, Event, encode_content
from .._calls.feeds import Feeds
from .._calls.files import Attachment, Files
from .._calls.ownedturn import OwnedTurn
from ..errors import AetherError, CallFailed, InvalidArgument, NotFound
from .identity import digest
from .operation import Operation, Request
from .run import Run
from .scope import current_step

_Event, _Batch = pb.StoredEvent, pb.TaskEventBatch

_LAST = (_Batch.END_TERMINAL, _Batch.END_WAITING)
_WORKING = (
    pb.TASK_STATUS_QUEUED,
    pb.TASK_STATUS_RUNNING,
    pb.TASK_STATUS_HIBERNATED,
    pb.TASK_STATUS_WAITING_DEPENDENCY,
)
_MAX_INLINE = 32 << 10
"""The bytes of a batch that the journal copies. A replay reads a larger one from the child."""
APPROVED = "aether approved tool"
"""The step that marks an adapter's call, whose later runs may skip the child with the approval."""


class ChildAnswer(Answer):
    """The answer of a child. After its parent's handler has returned, it is like any other."""

    def __init__(
        self,
        turn: OwnedTurn,
        feeds: Feeds,
        run: Run | None,
        creation: Operation,
        call_id: str,
        to: str,
        *,
        first_run: bool,
        relay: bool,
        live: bool,
    ) -> None:
        # A relay copies only stored events, which it finds again by their seq.
        super().__init__(turn.connection, feeds, call_id, live=live and not relay)
        self._turn = turn
        self._run = run
        self._creation = creation.id
        self._to = to
        self._observe = self._relay if relay else None
        self._source = call_id
        """The call whose events were read. A replay may begin with one that was replaced."""
        self._inherited = not first_run and (relay or not creation.new)
        """An earlier run may have made the child, and this one has not looked at it."""
        self._stop: Event | None = None
        """The end or the question that the child had reached at that look."""
        self._settled = False
        self._readable = True
        self._last_read = ""
        self._asks_for_tool = False

    async def reply(
        self,
        content: Content,
        *,
        media_type: str = "",
        question: int | None = None,
        question_token: str = "",
        files: Iterable[Attachment] | None = None,
    ) -> None:
        send = functools.partial(
            super().reply,
            content,
            media_type=media_type,
            question=question,
            question_token=question_token,
            files=files,
        )
        await self._change("reply", send)
        self._settled = False

    async def send(
        self,
        content: Content,
        *,
        media_type: str = "",
        files: Iterable[Attachment] | None = None,
        key: str = OMITTED,
    ) -> None:
        checked_key(key)
        send = functools.partial(super().send, content, media_type=media_type, files=files)
        run = self._engine()
        if run is None or not run.ordered or run.over:
            await self._change("send", functools.partial(send, key=key))
            return
        encoded = encode_content(content, media_type)
        op_id = run.numbers.take(f"send:{digest(self._creation, *encoded)}")
        # With this key, a run that repeats the request after a crash adds no second message.
        request = Request(op_id, functools.partial(send, key=key or op_id), has_effect=True)
        await run.execute(request)
        request.data()

    async def cancel(self, reason: object = "") -> None:
        await self._change("cancel", functools.partial(super().cancel, reason))
        self._settled = True

    def _restart(self, call_id: str) -> None:
        """Follows the retry of a child that the handler already has, or its replacement."""
        if call_id != self._source and not self._taken and self._observe is not None:
            self._void(self._source, 0)
        self.id, self._inherited, self._stop = call_id, True, None

    def _engine(self) -> Run | None:
        """Returns the run, unless the caller is in a step or has outlived the handler."""
        run = self._run
        return None if run is None or run.closed or current_step(self._turn) else run

    async def _change(self, kind: str, send: Callable[[], Awaitable[None]]) -> None:
        # A `finally` block must not change a child that the next turn still needs.
        if self._turn.releasing and self._turn.lost:
            await self._turn.check()
        run, self._stop = self._engine(), None
        if run is None or not run.ordered or run.over:
            await send()
            return
        request = Request(run.numbers.take_next(f"{kind}:{self._creation}"), send, has_effect=True)
        await run.execute(request)
        request.data()

    async def _batches(self) -> AsyncGenerator[pb.TaskEventBatch, None]:
        if not self._readable:
            raise InvalidArgument("a child with after_end starts only when this call has ended")
        self._reach()
        async with contextlib.aclosing(_Subscription(self)) as subscription:
            while True:
                batch = await self._next_batch(subscription)
                if batch.task_id != self._source:
                    if self._taken:
                        yield _Batch(events=[_Event(kind=_Event.KIND_RESET, seq=self._seq + 1)])
                    self._source, self._seq = batch.task_id, 0
                    self._reach()
                yield batch
                await self._store_approval()
                if batch.end in _LAST:
                    return

    def _take(self, stored: pb.StoredEvent, files: Files | None) -> Event:
        event = super()._take(stored, files)
        if event.kind != "text" and (run := self._engine()) and run.shared.holds_errors:
            run.follows_approval |= self._shows_approval(event)
        return event

    def _shows_approval(self, event: Event) -> bool:
        """Whether an event is the approval of a tool call, or the result of an approved tool."""
        if event.question:
            self._asks_for_tool = _has_member(event, "tool_call")
        if event.kind == "input":
            return self._asks_for_tool and event.data == b"approve"
        return event.kind == "data" and _has_member(event, "_meta", "aether/approver")

    async def _store_approval(self) -> None:
        run = self._engine()
        if run and run.follows_approval and not run.ordered and APPROVED not in run.log.steps:
            step = run.log.steps[APPROVED] = pb.CallStep(name=APPROVED, data=b"null")
            await run.log.save_unordered(step, wrote=False)

    async def _next_batch(self, subscription: "_Subscription") -> pb.TaskEventBatch:
        if self._turn.lost:
            await self._turn.check()
        if run := self._engine():
            read = _Read(run, self, subscription)
            await run.execute(read)
            read.data()
            self._last_read = read.id
            return read.batch
        with self._turn.waiting():
            await self._look()
            return await subscription.next(None)

    def _subscribe(self) -> AsyncGenerator[pb.TaskEventBatch, None]:
        return super()._batches() if self._source == self.id else self._feeds.read(self.id, 0)

    def _reach(self) -> None:
        if self._run is not None and self._observe is not None:
            self._run.transcript.reach_child(self._source)

    async def _look(self) -> None:
        """Finds out how far a child of an earlier run is.

        A relay skips the output that the child has voided, which would cost the readers a reset.
        """
        if not self._inherited or self._turn.returned:
            return
        reset = 0
        with contextlib.suppress(NotFound):  # The journal may have all that the handler reads.
            async for batch in self._feeds.read(self.id, 0, outline=True):
                for event in batch.events:
                    if event.kind == _Event.KIND_RESET:
                        reset = event.seq
                    elif event.kind == _Event.KIND_STATUS:
                        self._stop = None if event.status in _WORKING else Event._decode(event)
        if self._observe is not None and reset > self._turn.output.relayed.get(self.id, 0):
            self._void(self.id, reset)
        self._inherited = False

    async def _relay(self, event: pb.StoredEvent) -> None:
        output = self._turn.output
        if self._turn.returned or event.seq <= output.relayed.get(self._source, 0):
            return
        if event.kind == _Event.KIND_RESET:
            self._void(self._source, event.seq)
        elif event.kind in (_Event.KIND_TEXT, _Event.KIND_DATA):
            output.relay(self._source, event)

    def _void(self, child_id: str, seq: int) -> None:
        output = self._turn.output
        if child_id in output.relayed:
            output.enqueue(pb.UpstreamMessage(void_output=pb.VoidOutput(child_id=child_id)))
        if self._run is not None:
            self._run.transcript.forget_child(child_id)
        output.relayed[child_id] = seq

    def _outcome(self, last: Event) -> AetherError | None:
        self._settled = True
        error = super()._outcome(last)
        if isinstance(error, CallFailed):
            ended = "was cancelled" if last.status == "cancelled" else "failed"
            error = type(error)(f"the child {self._source} at {self._to} {ended}: {error.message}")
            if self._run is not None and self._last_read:
                self._run.note_failure(self._last_read, error)
        return error


def _has_member(event: Event, *path: str) -> bool:
    try:
        return bool(functools.reduce(operator.getitem, path, event.json()))
    except (ValueError, LookupError, TypeError, RecursionError):
        return False


class _Subscription:
    """The new batches of one iteration. It subscribes only when the journal has no more."""

    def __init__(self, answer: ChildAnswer) -> None:
        self.question: Event | None = None
        """The question that follows the last batch."""
        self._answer = answer
        self._batches: AsyncGenerator[pb.TaskEventBatch, None] | None = None
        self._receiving = False
        self._rejected = 0

    async def aclose(self) -> None:
        batches, self._batches = self._batches, None
        if batches is not None and not self._receiving:  # Otherwise a cancellation closes it.
            await batches.aclose()

    async def next(self, read: "_Read | None") -> pb.TaskEventBatch:
        """Returns the next batch. A `read` passes the child's question up, and so ends the turn."""
        while True:
            if question := self.question:
                self.question = None
                await self.aclose()
                if read is not None and self._answer._engine():
                    await self._pass_up(read, question)
            batch = await self._receive()
            self._answer.queue_reason = batch.queue_reason
            if batch.end == _Batch.END_WAITING and read is not None and self._answer._engine():
                status = Event._decode(batch.status)
                if status.question:
                    self.question, batch = status, _Batch(events=batch.events)
            if batch.events or batch.end in _LAST:
                batch.task_id, batch.subscription_id = self._answer.id, ""
                return batch

    async def _pass_up(self, read: "_Read", question: Event) -> None:
        error = await read.ask(question)
        # The question may have closed in the meantime.
        if not isinstance(error, InvalidArgument) or self._rejected == question.question:
            raise error
        self._rejected = question.question

    async def _receive(self) -> pb.TaskEventBatch:
        turn = self._answer._turn
        if self._answer._observe is not None and not turn.returned:
            await turn.output.wait_for_room()
        self._batches = self._batches or self._answer._subscribe()
        self._receiving = True
        try:
            return await anext(self._batches)
        except NotFound:
            # Only the worker that owns the parent's turn may read a child.
            if not turn.returned:
                await turn.confirm()
            raise
        finally:
            self._receiving = False


class _Read(Operation):
    keeps_worker = False

    def __init__(self, run: Run, answer: ChildAnswer, subscription: _Subscription) -> None:
        super().__init__(run.numbers.take_next(f"read:{answer._creation}"))
        self.child_id = answer.id
        self.batch = _Batch()
        self._run = run
        self._answer = answer
        self._subscription = subscription

    async def perform(self) -> pb.JournalResult:
        answer = self._answer
        self.child_id = answer.id  # A retry may have replaced the child since the begin.
        first_seq = self._read_of(answer.id)
        try:
            self._catch_up(answer._inherited)
            await answer._look()
            stop = answer._stop
            self._catch_up(stop is not None)
            if stop is not None and stop.question and stop.seq <= first_seq:
                answer._stop = None
                self._catch_up(False)
                if stop.seq == first_seq:
                    self._subscription.question = stop
            self.batch = await self._subscription.next(self)
            result = self._encode(first_seq) if self._run.ordered else pb.JournalResult()
            await self._fetch_files()
            return result
        finally:
            self._catch_up(False)

    async def ask(self, question: Event) -> AetherError:
        self._catch_up(False)
        spec = pb.WaitSpec(
            reason=pb.WAIT_REASON_INPUT, child_id=self.child_id, child_question=question.question
        )
        return await self._run.waits.request(self, spec, question.reason)

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        return None if result.HasField("error") else self._restore(result)

    def _read_of(self, call_id: str) -> int:
        return self._answer._seq if self._answer._source == call_id else 0

    def _catch_up(self, behind: bool) -> None:
        """Delays releases and old timers while the child has news from before this run."""
        run, task = self._run, self.task
        assert task is not None
        if behind:
            run.waits.catching_up.add(self)
            run.work.occupy(task)
        elif self in run.waits.catching_up:
            run.waits.catching_up.remove(self)
            run.work.vacate(task)

    def _encode(self, first_seq: int) -> pb.JournalResult:
        batch = self.batch
        result = pb.JournalResult(
            first_seq=first_seq,
            last_seq=max([first_seq, *(event.seq for event in batch.events)]),
            last=batch.end == _Batch.END_TERMINAL,
            failed=batch.end in _LAST and batch.status.status != pb.TASK_STATUS_COMPLETED,
            at_ms=(batch.events[-1] if batch.events else batch.status).at_ms,
        )
        if batch.ByteSize() > _MAX_INLINE and self._answer._position is None:
            batch = _Batch(task_id=batch.task_id, end=batch.end, status=batch.status)
        result.data = batch.SerializeToString()
        return result

    async def _restore(self, result: pb.JournalResult) -> None:
        answer, self.batch = self._answer, _Batch.FromString(result.data)
        if answer._observe is not None:
            await answer._look()
        # Events before the batch are missing if a step has read them.
        after = self._read_of(self.batch.task_id)
        until = result.first_seq if self.batch.events else result.last_seq
        if after < until:
            missing = _Batch()
            async with contextlib.aclosing(
                answer._feeds.read(self.batch.task_id, after)
            ) as batches:
                async for batch in batches:
                    missing.events.extend(event for event in batch.events if event.seq <= until)
                    if batch.events and batch.events[-1].seq >= until:
                        break
            missing.MergeFrom(self.batch)
            self.batch = missing
        await self._fetch_files()

    async def _fetch_files(self) -> None:
        for event in self.batch.events:
            if event.files:
                await self._answer._files.prefetch(event)
