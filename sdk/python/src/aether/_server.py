"""Takes the calls that the gateway assigns to a worker."""

import asyncio
import contextlib
import dataclasses
import logging

from . import proto as pb
from ._connection import Connection, Part
from ._link import Link
from ._query import insist
from ._session import CALLS
from ._turn import CallHandler, Turn
from .errors import AetherError, InvalidArgument, Unsupported

log = logging.getLogger("aether")


@dataclasses.dataclass(frozen=True, slots=True)
class Service:
    handler: CallHandler
    concurrency: int
    attempts: int


class Server(Part):
    """Runs one turn per assignment. The gateway bounds their number."""

    def __init__(self, connection: Connection) -> None:
        self.running: dict[asyncio.Task[None], Turn] = {}
        self._connection = connection
        self._service: Service | None = None
        self._slots = asyncio.Semaphore(0)
        self._latest: dict[str, Turn] = {}
        self._stopped = False
        connection.routes["turn_ended"] = self._on_turn_ended

    def serve(self, service: Service) -> None:
        connection = self._connection
        connection.check_open()
        if not connection.identity.is_worker:
            raise InvalidArgument("only agents and tasks serve calls", code="ERR_INVALID_PRINCIPAL")
        if CALLS not in connection.session.extensions:
            raise Unsupported(f"the gateway does not support {CALLS}")
        if self._service is not None:
            raise InvalidArgument("the client already has a call handler")
        self._service = service
        self._slots = asyncio.Semaphore(service.concurrency)
        if connection.link is not None:
            self.attach(connection.link)

    def stop(self) -> None:
        """Takes no more calls. The running ones continue."""
        self._stopped = True
        if self._connection.link is not None and self._service is not None:
            self._connection.link.spawn(self._announce(self._connection.link, self._service))

    async def interrupt(self) -> None:
        """Cancels the handlers and fails their attempts."""
        turns = [turn for turn in self.running.values() if turn.claimed]
        await asyncio.gather(*(turn.interrupt() for turn in turns), return_exceptions=True)

    def attach(self, link: Link) -> None:
        if self._service is not None and link.supports(CALLS):
            link.spawn(self._announce(link, self._service))
        for turn in self.running.values():
            turn.output.recheck()

    def finish(self, reason: AetherError) -> None:
        for task, turn in self.running.items():
            turn.end()
            task.cancel()

    def on_assignment(self, link: Link, assignment: pb.TaskAssignment) -> None:
        if previous := self._latest.get(assignment.task_id):
            if previous.number >= assignment.turn:
                return
            previous.end()
        turn = self._latest[assignment.task_id] = Turn(self._connection, assignment)
        task = asyncio.create_task(self._run(turn))
        self.running[task] = turn
        task.add_done_callback(self._forget)

    def _on_turn_ended(self, link: Link, frame: pb.TurnEnded) -> None:
        turn = self._latest.get(frame.task_id)
        if turn is not None and turn.number <= frame.turn:
            turn.end()

    async def _announce(self, link: Link, service: Service) -> None:
        try:
            while True:
                stopped = self._stopped
                request = pb.ServeCalls(
                    concurrency=0 if stopped else service.concurrency, max_attempts=service.attempts
                )
                await insist(link, pb.UpstreamMessage(serve_calls=request))
                if stopped == self._stopped:  # Otherwise a retry may have overtaken the stop.
                    return
        except AetherError as error:
            self._connection.abort(error)

    async def _run(self, turn: Turn) -> None:
        try:
            with contextlib.ExitStack() as slot:
                # The handler of a cancelled call keeps its slot until it returns.
                if self._service is not None and not self._stopped:
                    await self._slots.acquire()
                    slot.callback(self._slots.release)
                if turn.call.cancelled:
                    return
                if self._service is None or self._stopped:
                    await turn.give_back()
                elif await turn.claim():
                    await turn.run(self._service.handler, slot.close)
        except AetherError as error:
            if not self._connection.done.is_set():
                log.warning("the gateway rejected an operation on %r: %s", turn.call, error)

    def _forget(self, task: asyncio.Task[None]) -> None:
        turn = self.running.pop(task)
        if self._latest.get(turn.call.id) is turn:
            del self._latest[turn.call.id]
