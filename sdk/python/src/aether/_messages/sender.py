"""Keeps sends in order until the gateway has answered them, across sessions."""

import asyncio
import collections
import itertools
import time
from collections.abc import Callable

from .. import notices
from .. import proto as pb
from .._base import fork, trace
from .._base.checks import Content
from .._base.posts import current_set
from .._connection import batch
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.options import Default
from ..errors import AetherError, InvalidArgument, NotFound
from . import outage
from .outgoing import Outgoing, Receipt, SendOptions, build_send
from .overflow import Overflow
from .throttle import TICK, Throttle

_MAX_WRITES = 8
"""If the connection broke after each of this many writes, the send may be the cause."""
THROTTLE_TIMEOUT = 30.0
"""How long a send without a timeout waits out throttling."""
_EXPIRIES_PER_TICK = 128
"""Paces the failures of posts, so that their notices do not overrun the program."""
_REPLY_RETRY = 1.0
_REPLY_PATIENCE = 60.0
"""How long a reply waits out an outage of the log."""


class Sender(Part):
    """The send queue. It is bounded by count and bytes; further callers wait in order."""

    def __init__(self, connection: Connection, names_pool_work: Callable[[str], bool]) -> None:
        self._connection = connection
        self._names_pool_work = names_pool_work
        self._options = connection.options
        self._sequences = itertools.count(1)
        self._pending: dict[str, Outgoing] = {}
        self._unwritten: collections.OrderedDict[str, Outgoing] = collections.OrderedDict()
        self._waiting: collections.OrderedDict[str, Outgoing] = collections.OrderedDict()
        self._overflow = Overflow()
        self._bytes = 0
        self._throttles: dict[str, Throttle] = {}
        self._ticker: asyncio.TimerHandle | None = None
        self._closed: AetherError | None = None
        connection.routes["receipt"] = self._on_receipt
        connection.routes["dead_letter"] = self._on_dead_letter

    async def send(self, to: str, payload: Content, options: SendOptions) -> Receipt:
        return await (await self.submit(to, payload, options)).result

    async def reply(self, to: str, payload: Content, options: SendOptions) -> Receipt:
        """Sends, and waits out an outage of the log, because a handler that fails runs again."""
        began, timeout, not_stored = time.monotonic(), options.get("timeout"), True
        while True:
            try:
                return await self.send(to, payload, options)
            except AetherError as error:
                error.not_stored = not_stored = not_stored and error.not_stored
                spent = time.monotonic() - began + _REPLY_RETRY
                if (
                    error.code not in ("ERR_UNAVAILABLE", "ERR_PUBLISH_FAILED")
                    or not error.safe_to_retry
                    or options.get("fail_fast", self._options.fail_fast)
                    or spent >= min(timeout or _REPLY_PATIENCE, _REPLY_PATIENCE)
                ):
                    raise
                options = SendOptions(message_id=error.message_id) | options
                if timeout:
                    options["timeout"] = timeout - spent
            await asyncio.sleep(_REPLY_RETRY)

    async def post(self, to: str, payload: Content, options: SendOptions) -> str:
        if options.get("track") is not None:
            raise InvalidArgument("a post has no receipt, so it cannot track an outcome")
        send = await self.submit(to, payload, options, is_post=True)
        send.batch = current_set(self._connection.loose_posts).add()
        send.result.add_done_callback(lambda _: self._report_post(send))
        return send.message_id

    async def submit(
        self,
        to: str,
        payload: Content,
        options: SendOptions,
        *,
        awaits_reply: bool = False,
        is_post: bool = False,
        hops: int = 0,
    ) -> Outgoing:
        """Queues a send, and waits for room if necessary. Cancelling its result abandons it."""
        try:
            fork.check()
            frame = build_send(to, payload, options, self._connection.session.max_payload)
            if traceparent := trace.current():
                trace.add_to(frame.send.metadata, traceparent)
            if options.get("agent_scoped_id"):
                frame.send.hops = hops
            elif "message_id" in options and "agent_scoped_id" not in options:
                frame.send.agent_scoped_id = self._names_pool_work(options["message_id"])
        except AetherError as error:
            error.not_stored = True
            raise
        fail_fast = options.get("fail_fast", self._options.fail_fast)
        send = Outgoing(frame, next(self._sequences), fail_fast)
        send.awaits_reply, send.is_post = awaits_reply, is_post
        send.waits_for_log = (is_post or self._connection.waits_for_log) and not fail_fast
        if self._closed is not None:
            raise send.label(self._closed, not_stored=True)
        loop = self._connection.loop
        if timeout := options.get("timeout"):
            send.timer = loop.call_later(timeout, self._give_up, send, f"timeout of {timeout:g} s")
        send.result.add_done_callback(lambda _: self._remove(send))
        if not self._waiting and not self._overflow.posts and self._fits(send):
            self._admit(send)
            return send
        send.admitted = loop.create_future()
        self._waiting[send.request_id] = send
        if is_post:
            self._buffer_posts()
        try:
            await send.admitted
        except BaseException:
            send.result.cancel()
            raise
        return send

    def close(self, reason: AetherError) -> list[asyncio.Future[Receipt]]:
        """Rejects new sends, and returns the results that are pending."""
        self._closed = self._closed or reason
        waiting, self._waiting = self._waiting, collections.OrderedDict()
        for send in waiting.values():
            self._fail(send, send.label(self._closed, not_stored=True))
        return [send.result for send in self._accepted()]

    def finish(self, reason: AetherError) -> None:
        self.close(reason)
        for send in self._accepted():
            error = send.abandoned(str(reason))
            error.__cause__ = reason
            self._fail(send, error)
            self._report_post(send)  # The notices end before a callback would run.

    def attach(self, link: Link) -> None:
        self._unwritten = collections.OrderedDict(self._pending)
        for send in list(self._pending.values()):
            if send.writes >= _MAX_WRITES or (send.writes and not send.deduplicated):
                self._fail(send, send.abandoned("the connection broke, and a retry is not safe"))

    def detach(self) -> None:
        self._throttles.clear()
        for send in self._pending.values():
            send.in_flight, send.delayed_since = False, None

    def outgoing(self, link: Link) -> list[bytes]:
        frames: list[bytes] = []
        size = 0
        while not link.draining and len(frames) < batch.MAX_FRAMES and size < batch.MAX_BYTES:
            if (due := self._next()) is None:
                break
            send, resumes_from = due
            if not send.result.done():
                frames.append(send.encode(resumes_from))
                size += send.size
        return frames

    def rejected(self, request_id: str, error: AetherError) -> bool:
        send = self._pending.get(request_id)
        if send is None:
            return False
        if send.in_flight and (error.not_stored or send.writes > 1):
            send.writes -= 1  # All copies that the log has not confirmed count as one.
        first = error.details.get("throttled_from", "")
        if send.in_flight and not send.fail_fast and first.isdecimal():
            send.in_flight = False
            throttle = self._throttles.setdefault(send.to, Throttle(error))
            throttle.rejected(send, int(first), error)
            if outage.is_outage(error):
                throttle.outage = True
                if not send.waits_for_log:
                    self._fail(send, outage.error_of(send))
            self._schedule_tick()
        else:
            # An earlier session may have stored a copy.
            self._fail(send, send.label(error, not_stored=error.not_stored and not send.writes))
        return True

    def _next(self) -> tuple[Outgoing, int] | None:
        for throttle in self._throttles.values():
            if released := throttle.release():
                return released
        while self._unwritten:
            _, send = self._unwritten.popitem(last=False)
            pacing = self._throttles.get(send.to)
            if pacing is None or send.fail_fast or pacing.admits(send):
                return send, 0
        return None

    def log_is_down(self) -> bool:
        """Whether an outage of the log still delays an address."""
        return any(throttle.outage for throttle in self._throttles.values())

    def _accepted(self) -> list[Outgoing]:
        return [*self._pending.values(), *self._overflow.posts.values()]

    def _buffer_posts(self) -> None:
        """Lets the blocked posts return during an outage, while their bytes fit."""
        if not isinstance(self._options.max_pending, Default):
            return
        if not self.log_is_down():
            return
        buffered = []
        for send in self._waiting.values():
            if send.is_post and send.waits_for_log:
                if self._bytes + self._overflow.size + send.size > self._options.pending_bytes:
                    break
                self._overflow.add(send, time.monotonic())
                buffered.append(send)
        for send in buffered:
            del self._waiting[send.request_id]
            send.release_caller()

    def _admit_in_order(self) -> None:
        """Admits waiting senders and buffered posts, oldest first, while there is room."""
        while self._waiting or self._overflow.posts:
            lines = (self._waiting, self._overflow.posts)
            heads = [next(iter(line.values())) for line in lines if line]
            send = min(heads, key=lambda head: head.sequence)
            if not self._fits(send):
                return
            self._waiting.pop(send.request_id, None)
            self._overflow.discard(send)
            self._admit(send)

    def _fits(self, send: Outgoing) -> bool:
        return not self._pending or (
            len(self._pending) < self._options.max_pending
            and self._bytes + send.size <= self._options.pending_bytes
        )

    def _admit(self, send: Outgoing) -> None:
        self._pending[send.request_id] = self._unwritten[send.request_id] = send
        self._bytes += send.size
        send.release_caller()
        self._wake()

    def _remove(self, send: Outgoing) -> None:
        """Forgets a send that has its result, and admits the senders that wait."""
        if send.timer is not None:
            send.timer.cancel()
        self._waiting.pop(send.request_id, None)
        self._overflow.discard(send)
        self._unwritten.pop(send.request_id, None)
        if self._pending.pop(send.request_id, None):
            self._bytes -= send.size
        if throttle := self._delaying(send):
            throttle.delayed.remove(send)
        self._admit_in_order()

    def _fail(self, send: Outgoing, error: AetherError) -> None:
        waits = send.admitted is not None and not send.admitted.done()
        future = send.admitted if waits else send.result
        if future is not None and not future.done():
            future.set_exception(error)
        self._remove(send)

    def _delaying(self, send: Outgoing) -> Throttle | None:
        throttle = self._throttles.get(send.to)
        return throttle if throttle and not send.in_flight and send in throttle.delayed else None

    def _give_up(self, send: Outgoing, reason: str) -> None:
        throttle = self._delaying(send)
        if (throttle and throttle.outage) or send.request_id in self._overflow.posts:
            error = outage.error_of(send)
        elif throttle:
            error = send.label(throttle.cause, not_stored=not send.writes)
            error.message = f"still throttled at the {reason}: {error.message}"
        else:
            error = send.abandoned(reason)
        self._fail(send, error)

    def _schedule_tick(self) -> None:
        if self._ticker is None and self._throttles:
            self._ticker = asyncio.get_running_loop().call_later(TICK, self._tick)

    def _limit_outages(self, now: float) -> set[str]:
        """Fails the sends that an outage has delayed too long. Returns the addresses that wait."""
        affected = {to for to, throttle in self._throttles.items() if throttle.outage}
        if not affected:
            return affected
        delayed = [s for s in self._pending.values() if s.to in affected and outage.delays(s)]
        for send in delayed:
            send.delayed_since = now  # An outage does not count towards THROTTLE_TIMEOUT.
            send.outage_since = send.outage_since or now
        expiries = _EXPIRIES_PER_TICK
        # The sends that wait for the log may fill the queue.
        for send in [*self._waiting.values(), *delayed]:
            if outage.is_overdue(send, now) and (expiries > 0 or not send.is_post):
                expiries -= 1
                self._fail(send, outage.error_of(send))
        for send in self._overflow.overdue(now, limit=max(expiries, 0)):
            self._fail(send, outage.error_of(send))
        self._buffer_posts()
        return {send.to for send in delayed}

    def _tick(self) -> None:
        self._ticker = None
        now = time.monotonic()
        awaiting_log = self._limit_outages(now)
        rejections_due = set()
        for send in list(self._pending.values()):
            throttle = self._throttles.get(send.to)
            if throttle is None:
                continue
            if send.in_flight:
                if not send.fail_fast and send.sequence >= throttle.first:
                    rejections_due.add(send.to)
            elif (
                not send.timer
                and send.delayed_since
                and now - send.delayed_since >= THROTTLE_TIMEOUT
            ):
                self._give_up(send, f"limit of {THROTTLE_TIMEOUT:g} s")
        self._throttles = {
            to: throttle
            for to, throttle in self._throttles.items()
            if throttle.tick(now, to in rejections_due, to in awaiting_log)
        }
        self._wake()
        self._schedule_tick()

    def _wake(self) -> None:
        if self._connection.link is not None:
            self._connection.link.wake()

    def _on_receipt(self, link: Link, frame: pb.SendReceipt) -> None:
        send = self._pending.get(frame.request_id)
        if send is not None and not send.result.done():
            receipt = send.receipt(frame)
            if receipt.no_consumers and receipt.outcome == "stored" and not send.awaits_reply:
                problem = f"the pool {send.to} has no worker and is not durable"
                lost = NotFound(
                    f"{problem}; connect a worker first", details={"reason": "no_consumers"}
                )
                send.result.set_exception(send.label(lost, not_stored=True))
            else:
                send.result.set_result(receipt)
            if throttle := self._throttles.get(send.to):
                throttle.outage = False

    def _on_dead_letter(self, link: Link, frame: pb.DeadLetterNotice) -> None:
        self._connection.notifier.put(
            notices.DeadLettered(
                frame.message_id,
                frame.topic,
                frame.reason,
                frame.attempts,
                frame.error,
                frame.failed_by,
            )
        )

    def _report_post(self, send: Outgoing) -> None:
        """Reports the outcome of a post, once, to the program and to the work that has made it."""
        counted, send.batch, result = send.batch, None, send.result
        if counted is None:
            return
        error = result.exception()
        if isinstance(error, AetherError):
            self._connection.notifier.put(notices.Rejected(error))
        counted.remove(error if isinstance(error, AetherError) else None)
