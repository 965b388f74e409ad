"""Hands messages to the program: to its handler, or to its calls of `receive`."""

import asyncio
import collections
import contextvars
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from .. import notices
from .._base import fork, trace, work
from .._base.exits import Containment
from .._base.posts import WorkPosts
from .._base.threads import handling
from .._connection.connection import Connection, Part
from ..errors import AetherError, InvalidArgument
from .acks import ACK
from .delivery import Delivery
from .failure import settlement_of
from .message import Message
from .prefetch import Demand
from .receiver import Receiver

_POLL_MEMORY = 60.0
"""How long a cancelled `receive` keeps its prefetch slot.

Without the slot, a program that polls with a timeout below one round trip would get no job.
"""


@dataclass(frozen=True, slots=True)
class Handler:
    function: Callable[[Message], Awaitable[object]]
    concurrency: int
    ordered: bool
    explicit_acks: bool
    context: contextvars.Context = field(default_factory=contextvars.copy_context)
    """Each run gets a copy, so that it does not inherit the variables of the run before it."""


class Consumer(Part):
    """Runs at most `concurrency` handlers, or wakes the callers of `receive`."""

    def __init__(self, connection: Connection, receiver: Receiver) -> None:
        self._connection = connection
        self._receiver = receiver
        self._handler: Handler | None = None
        self.running: set[asyncio.Task[None]] = set()
        self._busy_senders: set[str] = set()
        self._waiters: collections.deque[asyncio.Future[None]] = collections.deque()
        self._polled_at: float | None = None
        self._end: AetherError | None = None
        receiver.consumer = self

    def set_handler(self, handler: Handler) -> None:
        fork.check()
        if self._handler is not None or self._waiters:
            raise InvalidArgument("the client already has a message handler or calls receive")
        if self._connection.options.in_order and (handler.explicit_acks or handler.concurrency > 1):
            raise InvalidArgument("in_order allows neither explicit_acks nor a concurrency above 1")
        self._handler = handler
        self._connection.note_handler()
        self.offer()
        self._receiver.adapt()

    async def receive(self) -> Message:
        fork.check()
        if self._handler is not None:
            raise InvalidArgument("receive and messages are for a client without a handler")
        if self._connection.options.in_order:
            raise InvalidArgument("in_order needs a handler; use on_message instead of receive")
        # The caller takes the message itself, so a cancellation cannot lose one.
        while (message := self._receiver.take()) is None:
            if self._end is not None:
                raise self._end._copy()
            waiter = asyncio.get_running_loop().create_future()
            self._waiters.append(waiter)
            self._receiver.adapt()
            try:
                await waiter
            except asyncio.CancelledError:
                self._polled_at = time.monotonic()
                self.offer()  # The wake-up may have been for this caller.
                raise
            finally:
                self._waiters.remove(waiter)
                self._receiver.adapt()
        self._polled_at = None
        message._posts = WorkPosts(self._connection.loose_posts)
        return message

    def offer(self) -> None:
        handler = self._handler
        if handler is None:
            if waiter := next((w for w in self._waiters if not w.done()), None):
                waiter.set_result(None)
            return
        while len(self.running) < handler.concurrency:
            message = self._receiver.take(self._busy_senders)
            if message is None:
                return
            message._handling = True
            if handler.ordered:
                self._busy_senders.add(message.source)
            task = self._connection.loop.create_task(
                self._handle(handler, message), context=handler.context.copy()
            )
            self.running.add(task)
            task.add_done_callback(self.running.discard)

    def demand(self) -> Demand:
        if (handler := self._handler) is not None:
            return Demand(
                free=handler.concurrency - len(self.running),
                running=len(self.running),
                lanes=handler.concurrency if handler.ordered else 0,
                explicit_acks=handler.explicit_acks,
            )
        polls = self._polled_at is not None and time.monotonic() - self._polled_at < _POLL_MEMORY
        return Demand(free=len(self._waiters) or int(polls))

    def stop(self, reason: AetherError) -> None:
        """Starts no more handlers, and fails the callers of `receive`."""
        self._end = self._end or reason
        self._receiver.stop()
        for waiter in self._waiters:
            if not waiter.done():
                waiter.set_result(None)

    def finish(self, reason: AetherError) -> None:
        self.stop(reason)
        for task in self.running:
            task.cancel()

    async def _handle(self, handler: Handler, message: Delivery) -> None:
        task = asyncio.current_task(self._connection.loop)
        assert task is not None
        handling.set(self._connection)
        trace.enter(message._frame.metadata.get(trace.KEY, ""))
        message._posts = WorkPosts(self._connection.loose_posts)
        message._posts.enter()
        run = message._begin_run()
        work.current.set(run)
        try:
            with Containment():
                await handler.function(message)
        except BaseException as error:
            if self._connection.is_interruption(error):
                raise
            if task.cancelling() and self._end:
                return  # The client has cut the handler off, so it has not failed.
            self._receiver.settle(message, settlement_of(error, message.attempt, message))
            self._connection.notifier.put(notices.HandlerFailed(message, error))
        else:
            if not handler.explicit_acks:
                self._receiver.settle(message, ACK)
        finally:
            run.stored_ms = None  # An asyncio task that outlives the handler is no part of it.
        task.remove_done_callback(self.running.discard)
        self.running.discard(task)
        self._busy_senders.discard(message.source)
        self._receiver.end_handling(message)
        self.offer()
        self._receiver.adapt()
