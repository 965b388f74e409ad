"""The calls that a handler makes with `Call.call`."""

import asyncio
import contextlib
import hashlib
import weakref
from collections.abc import Awaitable, Iterable

from .. import proto as pb
from .._calls.answer import Answer, CallOptions, attaching, build_call
from .._calls.event import Content
from .._calls.feeds import Feeds
from .._calls.files import File, StoredFileFields
from .._calls.ownedturn import OwnedTurn
from ..errors import AetherError, InvalidArgument, TurnEnded
from .childanswer import ChildAnswer
from .identity import Numbers, digest
from .operation import Operation
from .order import Order
from .run import Run
from .scope import require_outside_step


class Children:
    """The children of one turn. `run` is None unless the call is resumable."""

    def __init__(self, turn: OwnedTurn, feeds: Feeds, run: Run | None, *, first_run: bool) -> None:
        self.turn = turn
        self.feeds = feeds
        self.run = run
        self.first_run = first_run
        self._numbers: Numbers | None = None
        self._relaying: list[ChildAnswer] = []

    async def call(
        self,
        to: str,
        content: Content,
        options: CallOptions,
        *,
        relay: bool,
        detached: bool,
        after_end: bool,
    ) -> Answer:
        turn = self.turn
        require_outside_step(turn, "call.call")
        if after_end and relay:
            raise InvalidArgument("a child with after_end starts too late to be relayed")
        request = build_call(turn.connection, to, content, options)
        parent = request.call.parent
        parent.task_id, parent.turn, parent.after_end = turn.call_id, turn.number, after_end
        parent.link = parent.LINK_DETACHED if detached or after_end else parent.LINK_CHILD
        await turn.check()
        creation = _Creation(await self._identify(to, request, options), self, request, options)
        if self.run is None:
            await creation.perform()
        else:
            self.run.monitor.note_child(to)
            await self.run.execute(creation)
            creation.data()
            if parent.link == parent.LINK_DETACHED:
                self.run.monitor.note_detached(creation.call_id)
        live = bool(options.get("live"))
        answer = ChildAnswer(
            turn,
            self.feeds,
            self.run,
            creation,
            creation.call_id,
            to,
            first_run=self.first_run,
            relay=relay,
            live=live,
        )
        creation.answer = weakref.ref(answer)
        answer._readable = not after_end
        if relay and not detached:
            self._relaying.append(answer)
        return answer

    async def finish_relays(self) -> None:
        """Reads the relayed children whose outcome the handler has not seen."""
        for answer in self._relaying:
            if not answer._settled:
                await answer.text()

    async def _identify(self, to: str, request: pb.CreateTaskRequest, options: CallOptions) -> str:
        """Sets the request's ordinal, and returns the id of its operation."""
        parts: list[str | bytes] = [to, request.call.media_type, request.payload]
        if files := options.get("files"):
            options["files"] = files = list(files) if isinstance(files, Iterable) else [files]
            with self.run.transcript.writing() if self.run else contextlib.nullcontext():
                for file in files:
                    parts += await _describe(file)
        numbers = self._numbers = self._numbers or (
            self.run.numbers if self.run else Numbers(Order())
        )
        op_id = numbers.take(f"child:{digest(*parts)}")
        request.call.parent.ordinal = int(op_id.rpartition("#")[2])
        key = request.idempotency_key
        return numbers.take(f"child:key {key}") if key else op_id


async def _describe(file: object) -> list[str | bytes]:
    """Is equal for files with the same content, although each upload has a new id."""
    if isinstance(file, StoredFileFields):
        return [file._ref.sha256, file.name, file._ref.media_type]
    if not isinstance(file, File):
        raise InvalidArgument("files takes only aether.File and StoredFile")
    hashed = hashlib.sha256()
    async with file._open() as source:
        while chunk := await asyncio.to_thread(source.read, 1 << 20):
            hashed.update(chunk)
    return [hashed.digest(), file.name, file.media_type]


class _Creation(Operation):
    has_effect = True

    def __init__(
        self, op_id: str, children: Children, request: pb.CreateTaskRequest, options: CallOptions
    ) -> None:
        super().__init__(op_id)
        self.call_id = ""
        self.answer: weakref.ref[ChildAnswer] | None = None
        self._children = children
        self._request = request
        self._options = options

    async def perform(self) -> pb.JournalResult:
        turn, request = self._children.turn, self._request
        async with attaching(turn.connection, request, self._options, turn.call_id):
            try:
                self.call_id, _ = await self._children.feeds.create(request, live=False)
            except TurnEnded:
                await turn.lose_now()
                raise
        return pb.JournalResult(data=self.call_id.encode())

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        run, self.call_id = self._children.run, result.data.decode()
        stale = run is not None and self.id in run.order.stale_children and not result.failed
        if stale and run and run.fit:
            run.restarts.append(self._call_again)
            return None
        return self._call_again() if stale else None

    async def _call_again(self) -> None:
        """Makes the gateway retry or replace a child that failed in an earlier attempt."""
        with contextlib.suppress(AetherError):  # The handler then reads the child as it is.
            await self.perform()
        if self.answer and (answer := self.answer()):
            answer._restart(self.call_id)
