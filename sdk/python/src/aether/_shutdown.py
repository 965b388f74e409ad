"""Closes a client: gracefully at first, and by force when its time is up."""

import asyncio
import contextlib
import os
import signal
import threading
from collections.abc import Awaitable, Callable, Iterator

from . import proto as pb
from ._connection.connection import Connection
from ._messages.consumer import Consumer
from ._messages.receiver import Receiver
from ._messages.sender import Sender
from ._tasks.tasknotices import TaskNotices
from ._worker.server import Server
from .errors import AetherError, Closed

_HANDOVER_TIMEOUT = 1.0
"""Bounds the round trip in which the client reports interrupted handlers."""
_LEAVE_TIMEOUT = 10.0
"""Bounds the wait for the gateway's end of the stream after the client's."""
_CLAIMED_SHARE = 0.95
"""The part of the timeout for tasks that were claimed by hand. The rest allows a clean close."""

_on_sigterm: list[Callable[[], None]] = []
_forking = threading.local()


class Shutdown:
    """Runs in a task of its own, so that all callers of `close` share it."""

    def __init__(
        self,
        connection: Connection,
        sender: Sender,
        receiver: Receiver,
        consumer: Consumer,
        server: Server,
        tasks: TaskNotices,
    ) -> None:
        self._connection = connection
        self._sender = sender
        self._receiver = receiver
        self._consumer = consumer
        self._server = server
        self._tasks = tasks
        self._claimed: asyncio.Task[None] | None = None
        self._task: asyncio.Task[bool] | None = None
        self._grace: asyncio.Timeout | None = None
        self._forced = False

    def terminate(self, timeout: float) -> None:
        """Is `begin` for SIGTERM, which also waits for the tasks that were claimed by hand."""
        if self._task is None:
            self.begin(timeout)
            self._claimed = asyncio.create_task(self._tasks.await_claimed())

    def begin(self, timeout: float, *, clean: bool = True) -> asyncio.Task[bool]:
        """Starts closing, unless that has begun. The result says whether all work finished.

        Args:
            clean: Report a clean disconnect, which completes a launch.
        """
        if self._claimed is not None:
            self._claimed.cancel()
        if self._task is None:
            self._consumer.stop(Closed("the client is closed"))
            self._server.stop()
            self._tasks.served.stop()
            self._task = asyncio.create_task(self._run(timeout, clean))
        return self._task

    def force(self) -> None:
        """Stops waiting for handlers and sends."""
        self._forced = True
        if self._grace is not None and not self._grace.expired():
            self._grace.reschedule(0)

    async def _run(self, timeout: float, clean: bool) -> bool:
        connection = self._connection
        loop = asyncio.get_running_loop()
        deadline = loop.time() + timeout
        try:
            # The acks of an earlier outage cause a warning, but do not fail this close.
            recent = self._receiver.has_unsent_acks()
            if self._claimed is not None:
                await asyncio.wait([self._claimed], timeout=timeout * _CLAIMED_SHARE)
                self._claimed.cancel()
            finished = await self._within(deadline - loop.time(), self._finish_work)
            self._tasks.served.cut_off()
            if self._receiver.has_unsent_acks():
                recent = True
                await self._within(deadline - loop.time(), self._receiver.await_unsent_acks)
            acks_lost = self._receiver.report_unsent_acks() and recent
            if finished and clean and not self._tasks.served.has_open_launch():
                self._receiver.announce_retry()
                connection.leave()
                remaining = min(max(deadline - loop.time(), _HANDOVER_TIMEOUT), _LEAVE_TIMEOUT)
                await self._within(remaining, connection.done.wait)
            else:
                await self._hand_over()
        finally:
            connection.abort()
        await connection.done.wait()
        return finished and not acks_lost

    async def _within(self, timeout: float, step: Callable[[], Awaitable[object]]) -> bool:
        """Returns False if the timeout or `force` interrupted the step."""
        try:
            async with asyncio.timeout(0 if self._forced else timeout) as self._grace:
                await step()
        except TimeoutError:
            return False
        finally:
            self._grace = None
        return True

    async def _finish_work(self) -> None:
        ended = asyncio.create_task(self._connection.done.wait())
        try:
            while not ended.done() and (work := [*self._consumer.running, *self._server.running]):
                await asyncio.wait([*work, ended], return_when=asyncio.FIRST_COMPLETED)
        finally:
            ended.cancel()
        await self._tasks.served.drain()
        if sends := self._sender.close(Closed("the client is closed")):
            await asyncio.wait(sends)
        if self._receiver.held:
            await asyncio.wait(self._receiver.held)

    async def _hand_over(self) -> None:
        """Reports that the client ends on purpose, without a clean disconnect."""
        self._receiver.interrupt()
        for task in self._consumer.running:
            task.cancel()
        with contextlib.suppress(TimeoutError, AetherError):
            link = self._connection.connected()
            async with asyncio.timeout(_HANDOVER_TIMEOUT):
                await self._server.interrupt()
                await self._tasks.served.await_idle()
                # Cancelling a stream discards its buffered frames. The gateway answers a heartbeat
                # after it has read the frames before it.
                await link.exchange("heartbeat", pb.UpstreamMessage(heartbeat=pb.Heartbeat()))


@contextlib.contextmanager
def on_sigterm(callback: Callable[[], None]) -> Iterator[None]:
    """Calls back at SIGTERM, in the main thread only and unless the program handles that signal."""
    if threading.current_thread() is not threading.main_thread() or signal.getsignal(
        signal.SIGTERM
    ) not in (signal.SIG_DFL, _notify):
        yield
        return
    _on_sigterm.append(callback)
    signal.signal(signal.SIGTERM, _notify)
    try:
        yield
    finally:
        _on_sigterm.remove(callback)
        if not _on_sigterm and signal.getsignal(signal.SIGTERM) is _notify:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _notify(number: int, frame: object) -> None:
    for callback in list(_on_sigterm):
        callback()


def _hold_sigterm() -> None:
    """Delays SIGTERM during a fork. Python would discard one that a new child gets at once."""
    _forking.mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])


def _release_sigterm() -> None:
    signal.pthread_sigmask(signal.SIG_SETMASK, _forking.mask)


def _reset_sigterm() -> None:
    """Lets SIGTERM end a forked child, as `multiprocessing` expects."""
    if signal.getsignal(signal.SIGTERM) is _notify:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
    _release_sigterm()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(
        before=_hold_sigterm, after_in_parent=_release_sigterm, after_in_child=_reset_sigterm
    )
