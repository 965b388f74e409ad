"""Takes the calls that the gateway assigns to a worker."""

import asyncio
import dataclasses
import logging
import uuid
from collections.abc import Callable
from typing import Literal, TypedDict

from .. import proto as pb
from .._calls.answer import WhenBusy
from .._calls.feeds import Feeds
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.query import insist
from .._journal import native
from .._journal.clock import Clock
from .._journal.monitor import Monitor
from .._journal.shared import Shared
from .._messages.sender import Sender
from ..errors import AetherError, InvalidArgument
from .turn import CallHandler, Turn

log = logging.getLogger("aether")


class ServeOptions(TypedDict, total=False):
    """The keyword arguments of `Client.serve`, which has their details and defaults.

    Attributes:
        concurrency: The number of handlers at once.
        attempts: The attempts of a call whose caller has set none.
        resumable: The handler's side effects are in steps, so any replica can run it again.
        when_busy: What a call does while its conversation has a queued or running call.
        keep_state: Later calls see a call's state even if it waits, fails or is cancelled.
        messages: The handler reads the caller's further messages.
        strict: True is an older name for `resumable=True`.
        version: The version of the calls that this resumable handler begins.
        oldest: The lowest version that this resumable handler takes.
        on_error: Whether an exception fails a resumable call that has waited, or holds it.
    """

    concurrency: int
    attempts: int
    resumable: bool
    when_busy: WhenBusy | None
    keep_state: bool
    messages: bool
    strict: bool | None
    version: int
    oldest: int
    on_error: Literal["fail", "hold"]


def is_resumable(resumable: bool, strict: bool | None) -> bool:
    """Combines the option `resumable` with its older name."""
    if resumable and strict is not None and not strict:
        raise InvalidArgument(
            "remove strict=False: every resumable handler and every adapter is strict, "
            "because a deploy could otherwise repeat the steps of an open call"
        )
    return bool(resumable or strict)


@dataclasses.dataclass(frozen=True, slots=True)
class Service:
    handler: CallHandler
    concurrency: int
    attempts: int
    resumable: bool
    when_busy: pb.WhenBusy
    keep_state: bool
    messages: bool
    version: int
    oldest: int
    holds_errors: bool
    id: str = dataclasses.field(default_factory=lambda: uuid.uuid4().hex)
    """By it the gateway remembers which handlers have held a call."""


class Server(Part):
    """Runs one turn per assignment. The gateway bounds their number."""

    def __init__(self, connection: Connection, feeds: Feeds, sender: Sender) -> None:
        self.running: dict[asyncio.Task[None], Turn] = {}
        self.shared = Shared(connection.loop, sender)
        self.new_clock: Callable[[pb.TaskAssignment], Clock] = Clock
        self.monitor = Monitor()
        self._connection = connection
        self._feeds = feeds
        self._service: Service | None = None
        self._busy: set[Turn] = set()
        """The turns that have a slot. A cancelled handler keeps its slot until it returns."""
        self._announcing = asyncio.Lock()
        self._latest: dict[str, Turn] = {}
        self._stopped = False
        connection.routes["turn_ended"] = self._on_turn_ended
        connection.routes["reader_joined"] = self._on_reader_joined
        connection.routes["release_call"] = self._on_release_call

    def serve(self, service: Service) -> None:
        connection = self._connection
        connection.check_open()
        if not connection.identity.is_worker:
            raise InvalidArgument("only agents and tasks serve calls", code="ERR_INVALID_PRINCIPAL")
        if self._service is not None:
            raise InvalidArgument("the client already has a call handler")
        self._service = service
        connection.note_handler()
        self.shared.reads_messages = service.messages
        self.shared.version, self.shared.step_attempts = service.version, service.attempts
        self.shared.oldest, self.shared.holds_errors = service.oldest, service.holds_errors
        if service.resumable and self.shared.ordered and native.hides_timers(connection.loop):
            log.warning(
                "the event loop of %s hides its timers, so asyncio.timeout, wait_for or sleep "
                "outside a step can send a replay down another branch; use call.timeout and "
                "call.sleep, or the standard loop",
                type(connection.loop).__module__,
            )
        if connection.link is not None:
            self.attach(connection.link)

    def stop(self) -> None:
        """Takes no more calls. Resumable ones leave after their running steps; others continue."""
        self._stopped = True
        self._announce()
        for turn in self.running.values():
            turn.drain()

    async def interrupt(self) -> None:
        """Cancels the handlers and ends their turns."""
        turns = [turn for turn in self.running.values() if turn.claimed]
        await asyncio.gather(*(turn.interrupt() for turn in turns), return_exceptions=True)

    def attach(self, link: Link) -> None:
        self._announce()
        self._recheck()

    def finish(self, reason: AetherError) -> None:
        for task, turn in self.running.items():
            turn.end()
            task.cancel()

    def has(self, call_id: str) -> bool:
        return call_id in self._latest

    def on_assignment(self, link: Link, assignment: pb.TaskAssignment) -> None:
        if previous := self._latest.get(assignment.task_id):
            if previous.number >= assignment.turn:
                return
            previous.end()
        turn = Turn(
            self._connection,
            self._feeds,
            self.shared,
            assignment,
            self.new_clock,
            self.monitor,
            self._on_linger,
        )
        self._latest[assignment.task_id] = turn
        task = asyncio.create_task(self._run(turn))
        self.running[task] = turn
        task.add_done_callback(self._forget)

    def _on_turn_ended(self, link: Link, frame: pb.TurnEnded) -> None:
        turn = self._latest.get(frame.task_id)
        if turn is not None and turn.number <= frame.turn:
            turn.end()

    def _on_reader_joined(self, link: Link, frame: pb.ReaderJoined) -> None:
        if turn := self._latest.get(frame.task_id):
            turn.output.reader_joined()

    def _on_release_call(self, link: Link, frame: pb.ReleaseCall) -> None:
        turn = self._latest.get(frame.task_id)
        number = frame.turn or frame.optional_turn or frame.parked_turn
        if turn is not None and turn.number == number:
            turn.yield_slot(deadlock=frame.turn != 0, parks=frame.parked_turn != 0)

    def _on_linger(self, turn: Turn) -> None:
        if turn in self._busy:
            self._announce()

    def _release(self, turn: Turn) -> None:
        if turn in self._busy:
            self._busy.remove(turn)
            if turn.lingering:
                self._announce()

    def _recheck(self) -> None:
        for turn in self._busy:
            turn.output.recheck()

    def _lingering(self) -> int:
        """Counts the handlers that still run, although the gateway has freed their slots."""
        return sum(turn.lingering for turn in self._busy)

    def _has_room(self, turn: Turn) -> bool:
        service = self._service
        if service is None:
            return False
        if turn.borrowed:  # An ancestor that cannot be released finishes only after this call.
            return not self._stopped or not service.resumable
        if self._stopped:
            return False
        limit = service.concurrency
        return (
            len(self._busy) < limit
            or sum(not t.borrowed or t.lingering for t in self._busy) < limit
        )

    def _announce(self) -> asyncio.Future[object] | None:
        """Sends the current capacity, if there is a session."""
        link = self._connection.link
        if link is None or self._service is None:
            return None
        return link.spawn(self._send_capacity(link, self._service))

    async def _send_capacity(self, link: Link, service: Service) -> None:
        try:
            async with self._announcing:  # A retry must not overtake a newer announcement.
                await insist(link, pb.UpstreamMessage(serve_calls=self._capacity(service)))
        except AetherError as error:
            self._connection.abort(error)

    def _capacity(self, service: Service) -> pb.ServeCalls:
        lingering = self._lingering()
        retries_in_steps = service.resumable and self.shared.ordered
        request = pb.ServeCalls(
            concurrency=0 if self._stopped else max(service.concurrency - lingering, 0),
            # The gateway never lowers a call's attempts, so a call of version 0 keeps its own.
            max_attempts=1 if retries_in_steps else service.attempts,
            handler_id=service.id if service.resumable else "",
            lingering=lingering,
            resumable=service.resumable,
            journal=service.resumable,
            when_busy=service.when_busy,
            keep_state=service.keep_state,
            messages=service.messages,
        )
        if service.resumable:
            request.versions.current = service.version
            request.versions.oldest = service.oldest
        return request

    async def _run(self, turn: Turn) -> None:
        try:
            # Without the announcement, the gateway would assign a returned call here again.
            if not self._has_room(turn) and (announced := self._announce()):
                await asyncio.wait([announced])
            if turn.call.cancelled:
                return
            if self._service is None or not self._has_room(turn):
                if not self._stopped and not self._lingering():
                    self._recheck()  # The gateway saw a free slot, so a turn may have ended.
                await turn.give_back()
                return
            self._busy.add(turn)
            try:
                if await turn.claim():
                    await turn.run(self._service.handler, lambda: self._release(turn))
            finally:
                self._release(turn)
        except AetherError as error:
            if not self._connection.done.is_set():
                log.warning("the gateway rejected an operation on %r: %s", turn.call, error)

    def _forget(self, task: asyncio.Task[None]) -> None:
        turn = self.running.pop(task)
        if self._latest.get(turn.call.id) is turn:
            del self._latest[turn.call.id]
