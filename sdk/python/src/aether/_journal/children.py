"""The calls that a handler makes with `Call.call`."""

import collections
import contextlib
import hashlib
from collections.abc import AsyncGenerator, Iterable

from .. import proto as pb
from .._calls.answer import Answer, CallOptions, attaching, build_call
from .._calls.event import Content, Event
from .._calls.feeds import Feeds
from .._calls.files import Attachment
from .._calls.hold import Hold
from .._connection.session import APPS
from ..errors import AetherError, CallFailed, InvalidArgument, NotFound, TurnEnded
from .steps import current_step, require_outside_step
from .waits import Waits, wait_for

_Event = pb.StoredEvent


class Children:
    """The children of one turn. `waits` is None unless the call is resumable."""

    def __init__(self, hold: Hold, feeds: Feeds, waits: Waits | None, *, first_run: bool) -> None:
        self.hold = hold
        self.feeds = feeds
        self.waits = waits
        self.first_run = first_run
        self.relayed: dict[str, int] = {}
        """The seq of the last event that was relayed, by child."""
        self.awaited: list[str] = []
        """The children that the handler is reading outside its steps."""
        self._ordinals: dict[tuple[str, str, bytes], int] = collections.defaultdict(int)
        self._relaying: list[ChildAnswer] = []

    async def call(
        self, to: str, content: Content, options: CallOptions, *, relay: bool, detached: bool
    ) -> Answer:
        hold = self.hold
        require_outside_step(hold, "call.call")
        request = build_call(hold.connection, to, content, options)
        await hold.check()
        async with attaching(hold.connection, request, options, hold.call_id):
            same = (to, request.call.media_type, _digest(request))
            parent = request.call.parent
            parent.task_id, parent.turn, parent.ordinal = (
                hold.call_id,
                hold.turn,
                self._ordinals[same],
            )
            parent.link = pb.CallParent.LINK_DETACHED if detached else pb.CallParent.LINK_CHILD
            self._ordinals[same] += 1
            try:
                child_id, _ = await self.feeds.create(request, APPS, live=False)
            except TurnEnded:
                await hold.lose_now()
                raise
        answer = ChildAnswer(self, child_id, to, relay=relay, live=bool(options.get("live")))
        if relay and not detached:
            self._relaying.append(answer)
        return answer

    async def finish_relays(self) -> None:
        """Reads the relayed children whose outcome the handler has not seen."""
        for answer in self._relaying:
            if not answer._settled:
                await answer.text()

    def propose_wait(self) -> pb.TaskOperation | None:
        """Returns the operation that waits for the children without a worker."""
        if not self.awaited:
            return None
        children = sorted(set(self.awaited))
        reason = pb.WAIT_REASON_DEPENDENCY
        return wait_for(pb.WaitSpec(reason=reason, depends_on=children, wake_on_any=True))


def _digest(request: pb.CreateTaskRequest) -> bytes:
    """Is equal for requests with the same content, although each upload has a new id."""
    files = [(f.sha256, f.name, f.media_type, f.content) for f in request.call.files]
    return hashlib.sha256(repr(files).encode() + request.payload).digest()


class ChildAnswer(Answer):
    """The answer of a child. After its parent's handler has returned, it is like any other."""

    def __init__(
        self, children: Children, call_id: str, to: str, *, relay: bool, live: bool
    ) -> None:
        # A relay copies only stored events, which it finds again by their seq.
        super().__init__(children.hold.connection, children.feeds, call_id, live=live and not relay)
        self._children = children
        self._hold = children.hold
        self._to = to
        self._observe = self._relay if relay else None
        self._scanned = children.first_run or not relay
        self._settled = False

    async def reply(
        self,
        content: Content,
        *,
        media_type: str = "",
        question: int | None = None,
        question_token: str = "",
        files: Iterable[Attachment] | None = None,
    ) -> None:
        await self._check_release()
        await super().reply(
            content,
            media_type=media_type,
            question=question,
            question_token=question_token,
            files=files,
        )
        self._settled = False

    async def cancel(self, reason: object = "") -> None:
        await self._check_release()
        await super().cancel(reason)
        self._settled = True

    async def _check_release(self) -> None:
        """Keeps a `finally` block from changing a child that the next turn still needs."""
        if self._hold.releasing and self._hold.lost:
            await self._hold.check()

    async def _batches(self) -> AsyncGenerator[pb.TaskEventBatch, None]:
        hold, waits = self._hold, self._children.waits
        if not self._scanned and not hold.returned:
            await self._skip_voided()
        rejected: tuple[int, AetherError] | None = None
        while True:
            async with contextlib.aclosing(self._read()) as batches:
                async for batch in batches:
                    yield batch
            last = Event._decode(batch.status)
            # A release waits for the running steps, so a step cannot wait for a reply.
            if waits is None or not last.question or hold.returned or current_step(hold):
                return
            if rejected is not None and rejected[0] == last.question:
                raise rejected[1]
            spec = pb.WaitSpec(
                reason=pb.WAIT_REASON_INPUT, child_id=self.id, child_question=last.question
            )
            error = await waits.release(spec, last.reason)
            if not isinstance(error, InvalidArgument):
                raise error
            rejected = last.question, error  # The question may have closed in the meantime.

    async def _read(self) -> AsyncGenerator[pb.TaskEventBatch, None]:
        """Yields the batches of one subscription, which the loss of the turn interrupts."""
        hold = self._hold
        awaited = [] if current_step(hold) else self._children.awaited
        awaited.append(self.id)
        try:
            async with contextlib.aclosing(super()._batches()) as batches:
                while True:
                    if hold.lost:
                        await hold.check()
                    with hold.waiting():
                        batch = await anext(batches, None)
                    if batch is None:
                        return
                    yield batch
        except NotFound:
            # Only the holder of the parent may read a child.
            if not hold.returned:
                await hold.confirm()
            raise
        finally:
            awaited.remove(self.id)

    async def _relay(self, event: pb.StoredEvent) -> None:
        hold, relayed = self._hold, self._children.relayed
        if hold.returned or event.seq <= relayed.get(self.id, 0):
            return
        if event.kind == _Event.KIND_RESET:
            await self._void(event.seq)
        elif event.kind in (_Event.KIND_TEXT, _Event.KIND_DATA):
            await hold.output.wait_for_room()
            if event.seq > relayed.get(self.id, 0):  # Another iteration may have relayed it.
                relayed[self.id] = event.seq
                hold.output.relay(self.id, event)

    async def _skip_voided(self) -> None:
        """Skips the output that the child has voided, which would cost the readers a reset."""
        relayed = self._children.relayed
        reset = 0
        async for batch in self._feeds.read(self.id, relayed.get(self.id, 0), outline=True):
            resets = (event.seq for event in batch.events if event.kind == _Event.KIND_RESET)
            reset = max(resets, default=reset)
        if reset > relayed.get(self.id, 0):
            await self._void(reset)
        self._scanned = True

    async def _void(self, seq: int) -> None:
        relayed = self._children.relayed
        if self.id in relayed:
            await self._hold.void(child_id=self.id)
        relayed[self.id] = max(seq, relayed.get(self.id, 0))

    def _outcome(self, last: Event) -> AetherError | None:
        self._settled = True
        error = super()._outcome(last)
        if isinstance(error, CallFailed):
            ended = "was cancelled" if last.status == "cancelled" else "failed"
            return type(error)(f"the child {self.id} at {self._to} {ended}: {error.message}")
        return error
