"""Releases the worker of a resumable call: for a question, a sleep, a child or a shutdown."""

import asyncio
import collections
import dataclasses
import logging
from collections.abc import Callable, Iterable
from typing import Any, TypeAlias

from .. import proto as pb
from .._calls.answer import operate
from .._calls.hold import Hold
from ..errors import AetherError, NotFound, TurnEnded
from .steps import Steps

log = logging.getLogger("aether")

_SETTLE = 16
"""The iterations of the loop in which the handler can react to its last step before a release."""

Proposal: TypeAlias = Callable[[], pb.TaskOperation | None]
"""Returns the operation that ends the turn, or None if the reason for it has passed."""


@dataclasses.dataclass(eq=False, slots=True)
class _Release:
    propose: Proposal
    rejection: asyncio.Future[AetherError]


class Waits:
    """Sends one release at a time, when no step runs.

    The handler is cancelled only after the gateway has accepted the release. So a rejected
    question is an exception in the handler, and a handler that ignores its cancellation
    cannot delay the question.
    """

    def __init__(self, hold: Hold, steps: Steps) -> None:
        self._hold = hold
        self._steps = steps
        self._ended = collections.defaultdict[str, collections.deque[pb.EndedWait]](
            collections.deque
        )
        self._pending: list[_Release] = []
        self._sender: asyncio.Task[None] | None = None
        self._closed = False

    def restore(self, waits: Iterable[pb.EndedWait]) -> None:
        for wait in waits:
            self._ended[wait.key].append(wait)

    async def wait(self, spec: pb.WaitSpec, text: str = "") -> pb.EndedWait:
        """Returns the next ended wait with the key of `spec`, or else releases the worker."""
        await self._hold.check()
        if ended := self._ended.get(spec.key):
            return ended.popleft()
        raise await self.release(spec, text)

    async def release(self, spec: pb.WaitSpec, text: str) -> AetherError:
        """Ends the turn, which cancels the caller. It returns only the gateway's rejection."""
        await self._hold.check()
        if self._closed:
            raise TurnEnded("the handler has returned")
        operation = wait_for(spec, text)
        with self._hold.waiting():
            return await self._submit(lambda: operation)

    def propose(self, proposal: Proposal) -> None:
        """Ends the turn at the next step boundary, without the handler's doing."""
        if not self._closed and not self._hold.lost:
            self._submit(proposal).add_done_callback(self._report)

    async def close(self) -> None:
        """Withdraws the releases that are not sent, and waits for the outcome of one that is."""
        self._closed = True
        for release in self._pending:
            release.rejection.cancel()
        if self._sender is not None:
            await asyncio.wait([self._sender])

    def abort(self) -> None:
        if self._sender is not None:
            self._sender.cancel()

    def _submit(self, proposal: Proposal) -> asyncio.Future[AetherError]:
        release = _Release(proposal, asyncio.get_running_loop().create_future())
        self._pending.append(release)
        if self._sender is None or self._sender.done():
            self._sender = asyncio.create_task(self._send_all())
        return release.rejection

    def _report(self, rejection: asyncio.Future[AetherError]) -> None:
        if not rejection.cancelled() and not self._hold.connection.done.is_set():
            log.warning("call %s keeps its worker: %s", self._hold.call_id, rejection.result())

    async def _send_all(self) -> None:
        hold, steps = self._hold, self._steps
        steps.admitting.clear()
        while self._pending and not hold.lost:
            release = self._pending[0]
            if release.rejection.done():
                self._pending.remove(release)
            elif steps.running:
                work: list[asyncio.Future[Any]] = [release.rejection, *steps.running]
                await asyncio.wait(work, return_when=asyncio.FIRST_COMPLETED)
            else:
                try:
                    await self._send(release)
                except (TurnEnded, NotFound):
                    hold.lose()
                except AetherError as error:
                    hold.releasing = False
                    if not release.rejection.done():
                        release.rejection.set_result(error)
        if not hold.lost and not self._closed:
            steps.admitting.set()

    async def _send(self, release: _Release) -> None:
        hold = self._hold
        for _ in range(_SETTLE):
            await asyncio.sleep(0)
        with hold.output.paused():
            await hold.output.flush()
            if release.rejection.done() or (operation := release.propose()) is None:
                release.rejection.cancel()
                return
            operation.task_id, operation.turn = hold.call_id, hold.turn
            operation.offset = hold.output.offset
            hold.releasing = True
            await operate(hold.connection, operation, patient=True)
            hold.lose()


def wait_for(spec: pb.WaitSpec, text: str = "") -> pb.TaskOperation:
    return pb.TaskOperation(op=pb.TaskOperation.OP_TYPE_WAIT_FOR, wait_spec=spec, reason=text)
