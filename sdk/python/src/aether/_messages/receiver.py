"""Takes deliveries from the stream, drops duplicates, and reports how each one ended."""

import asyncio
import logging
import time
from collections.abc import Container
from typing import Protocol

from .. import notices
from .. import proto as pb
from .._base.checks import Content
from .._base.posts import WorkPosts
from .._base.work import WorkRun
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.options import encode_filters
from .._connection.session import TRIES
from ..errors import Unavailable
from .acks import ACK, RELEASE, AckLog, NackLog, Settlement, Verdict
from .delivery import DedupeWindow, Delivery
from .failure import settlement_of
from .inbox import Inbox
from .message import Message
from .ordering import Ordering
from .outgoing import Receipt, SendOptions
from .prefetch import SHRINK_AFTER, Demand, Prefetch, Prefetcher
from .requests import Requests
from .sender import Sender

log = logging.getLogger("aether")

_ACK_INTERVAL = 0.002
"""The seconds between the acks of a backlog. A gRPC write costs as much as several deliveries."""

_REDELIVERY_WAIT = 2.0
"""The seconds for which a new session expects redeliveries. A message may have expired."""

_DEDUPE_WINDOW = 65_536
_GAP_REASONS = {
    pb.HistoryGap.REASON_RETENTION: "retention",
    pb.HistoryGap.REASON_LAGGED: "lagged",
    pb.HistoryGap.REASON_RECREATED: "recreated",
    pb.HistoryGap.REASON_DAMAGED: "damaged",
    pb.HistoryGap.REASON_RECONNECTED: "reconnected",
}


class Consumer(Protocol):
    """Hands messages to the program."""

    running: set[asyncio.Task[None]]

    def offer(self) -> None:
        """A message may be ready for `Receiver.take`."""

    def demand(self) -> Demand: ...


class Receiver(Part):
    """The receiving side of a client. It never makes the reader wait."""

    consumer: Consumer

    def __init__(self, connection: Connection, sender: Sender, requests: Requests) -> None:
        self._connection = connection
        self._options = options = connection.options
        self._sender = sender
        self._requests = requests
        self.filters = encode_filters(options.filters)
        self._inbox = Inbox()
        self._dropped = 0
        window = options.dedupe_window
        if window is None:
            # After a break the open messages come again, and those acknowledged beyond a hole.
            window = max(_DEDUPE_WINDOW, 17 * options.max_unacked)
        self._processed = DedupeWindow(window)
        self._broadcasts = DedupeWindow(window)
        self._open: dict[bytes, Delivery] = {}
        """The unsettled messages that the gateway would deliver again."""
        self._undone: dict[bytes, Delivery] = {}
        """The void messages whose handlers still run. A redelivery waits for them."""
        self._started_jobs: set[Delivery] = set()
        self._nacks = NackLog(options.max_unacked)
        self._unsent_acks: set[bytes] = set()
        """The messages acknowledged after their session's end. Each ack needs a redelivery."""
        self.held: set[asyncio.Task[None]] = set()
        """The settlements that wait for posts."""
        self._stopped = False
        self._interrupted = False
        self._ordering: Ordering | None = None
        if options.in_order:
            self._ordering = Ordering(lambda: self.consumer.offer(), sender.log_is_down)

        self._link: Link | None = None
        self._session = 0
        self._acks = AckLog()
        self._flushed_at = self._delayed_since = 0.0
        self._adaptive = False
        self._prefetcher = Prefetcher(options.max_unacked)
        self._announced = Prefetch()
        self._review: asyncio.TimerHandle | None = None

        connection.routes["msg"] = self._on_message
        connection.routes["reply"] = self._on_reply
        connection.routes["gap"] = self._on_gap

    def introduce(self, init: pb.InitConnection) -> None:
        delivery = init.delivery
        delivery.ack_mode = pb.ACK_MODE_CLIENT
        delivery.max_unacked = self._options.max_unacked
        delivery.filters.extend(self.filters)
        delivery.echo = bool(self._options.echo)
        delivery.durable = bool(self._options.durable)
        delivery.not_durable = self._options.durable is False
        delivery.batch = True
        if self._connection.identity.kind == "ta":
            self._announced = self._wanted()
            delivery.prefetch.CopyFrom(self._announced.encode())
            delivery.prefetch.SetInParent()  # An absent prefetch would mean max_unacked.

    def forget_history(self) -> None:
        """Makes each redelivery a new message, and voids those that the program still has."""
        for key, message in self._open.items():
            message._void = True
            if message._handling:
                self._undone[key] = message
        self._open.clear()
        self._processed.clear()
        self._unsent_acks.clear()
        self._nacks = NackLog(self._options.max_unacked)

    def end_handling(self, message: Delivery) -> None:
        """A message's handler has returned."""
        message._handling = False
        if self._undone.get(message._key) is message:
            del self._undone[message._key]

    def attach(self, link: Link) -> None:
        self._link = link
        self._acks.reports_tries = link.supports(TRIES)
        if self._ordering is not None:
            self._ordering.attach()
        self._adaptive = self._connection.identity.kind == "ta"

    def detach(self) -> None:
        """Forgets the unstarted messages, which the gateway delivers again."""
        if not self.has_unsent_acks():
            self._unsent_acks.clear()
        self._link = None
        self._session += 1
        self._acks = AckLog()
        self._prefetcher = Prefetcher(self._options.max_unacked)
        if self._review is not None:
            self._review.cancel()
            self._review = None
        for message in self._inbox.discard(lambda m: not m._shared):
            self._open.pop(message._key, None)
        if self._ordering is not None:  # Broadcasts may have waited behind a backoff.
            self._connection.loop.call_soon(self.consumer.offer)

    def outgoing(self, link: Link) -> list[bytes]:
        if self._delays_acks(link):
            return []
        if frames := self._acks.flush():
            self._flushed_at = time.monotonic()
        if self._adaptive and (wanted := self._wanted()) != self._announced:
            # It goes first, so that the gateway does not refill the slots that these frames free.
            frames = frames or [pb.DeliveryAck()]
            frames[0].prefetch.CopyFrom(wanted.encode())
            frames[0].prefetch.SetInParent()
            self._announced = wanted
        return [pb.UpstreamMessage(ack=frame).SerializeToString() for frame in frames]

    def _delays_acks(self, link: Link) -> bool:
        """Whether acks wait for more, because a quick handler works through a backlog."""
        recent = time.monotonic() - self._flushed_at < _ACK_INTERVAL
        if not recent or self._adaptive or self._stopped or self._interrupted:
            return False
        if not self._inbox or not self.consumer.running:
            return False
        if self._delayed_since != self._flushed_at:
            self._delayed_since = self._flushed_at
            self._connection.loop.call_later(_ACK_INTERVAL, self._release_acks, link)
        return True

    def _release_acks(self, link: Link) -> None:
        self._delayed_since = 0.0  # A timer that fires early is set again.
        link.wake()

    def take(self, busy_senders: Container[str] = ()) -> Delivery | None:
        """Hands out the oldest message whose sender is not busy."""
        if self._stopped or not self._may_start_first():
            return None
        message = self._inbox.take(busy_senders, self._undone)
        if message is None:
            return None
        if message._shared and self._dropped:
            self._connection.notifier.put(notices.Gap("", "local", self._dropped))
            self._dropped = 0
        if message._job:
            message._since = time.monotonic()
            self._started_jobs.add(message)
            self._prefetcher.running += len(message._ids)
        return message

    def _may_start_first(self) -> bool:
        if self._ordering is not None and self.held:  # A post can still fail the last try.
            return False
        if self._ordering is None or (first := self._inbox.first()) is None or first._shared:
            return True
        return self._ordering.start_try(first, self._link)

    def has_job_in(self, message_id: str) -> bool:
        """Whether an id contains the key of a job that the program is working on."""
        return any(job.key in message_id for job in self._started_jobs)

    def adapt(self) -> None:
        """The consumer's demand has changed."""
        if self._adaptive and self._link is not None:
            self._link.wake()

    def settle(self, message: Message, settlement: Settlement) -> None:
        """Ends a delivery, after the posts for it. Only the first settlement counts."""
        assert isinstance(message, Delivery)
        posts = message._posts
        if posts is not None and settlement.verdict is not Verdict.RELEASED:
            if posts.ended:
                return
            posts.ended = True
            if posts.has_any() and message._ids and not settlement.asks_for_retry:
                hold = self._settle_after(posts, message, settlement)
                self.held.add(self._connection.loop.create_task(hold))
                return
        self._settle_now(message, settlement)

    async def _settle_after(self, posts: WorkPosts, message: Delivery, result: Settlement) -> None:
        """Waits for a message's posts, while the next handler runs. A failed one is a nack."""
        try:
            failure = await posts.wait()
        finally:
            self.held.discard(asyncio.current_task(self._connection.loop))
        if failure is not None and result.verdict is Verdict.ACKED:
            result = settlement_of(failure, message.attempt, message)
            self._connection.notifier.put(notices.HandlerFailed(message, failure))
        self._settle_now(message, result)
        self.consumer.offer()

    def _settle_now(self, message: Delivery, settlement: Settlement) -> None:
        failed = settlement.verdict is Verdict.REQUEUED
        if message._settled or not message._ids or (failed and self._interrupted):
            return
        message._settled = True
        if message._void:
            self._started_jobs.discard(message)
            return
        if not message._shared:
            self._open.pop(message._key, None)
            if self._ordering is not None:
                if (last := self._ordering.end_try(message, settlement)) is None:
                    self._queue_retry(message)
                    return
                settlement = last
            if failed:
                attempt = message._delivered_attempt
                self._nacks.add(message._key, attempt, message._session, settlement)
            elif settlement.verdict is not Verdict.RELEASED:
                self._processed.add(message._key, settlement.verdict)
        started = message in self._started_jobs
        self._started_jobs.discard(message)
        if message._session != self._session or self._link is None:
            has_room = len(self._unsent_acks) < self._options.max_unacked
            if settlement.verdict is Verdict.ACKED and not message._shared and has_room:
                self._unsent_acks.add(message._key)
            return
        if started:
            self._prefetcher.measure(time.monotonic() - message._since, failed)
            self._prefetcher.running -= len(message._ids)
        for delivery_id in message._ids:
            self._acks.settle(delivery_id, settlement)
        if not self._delays_acks(self._link):
            self._link.wake()

    def run_of_message_in(self, key: str) -> WorkRun | None:
        """Returns the run of an unsettled message whose key is a part of a task's key."""
        if "::" not in key:  # The key of a message has its address.
            return None
        found = next((message for message in self._open.values() if message.key in key), None)
        return None if found is None else found._work or found._begin_run()

    def _queue_retry(self, failed: Delivery) -> None:
        """Puts a message back, unless its session has ended. Then it waits for a redelivery."""
        if failed._session == self._session:
            retry = self._open[failed._key] = failed._copy_for_retry()
            self._inbox.put_first(retry)
            self._report_tries(retry)

    def _report_tries(self, message: Delivery) -> None:
        """Tells the session why a message waits for another try, if it has failed before."""
        failed = self._ordering.failures_of(message) if self._ordering else None
        if failed and self._link is not None and self._acks.reports_tries:
            self._acks.tried(message._ids[0], failed.counted, failed.reason)
            self._link.wake()

    async def send(self, to: str, payload: Content, options: SendOptions) -> Receipt:
        return await self._sender.reply(to, payload, options)

    def stop(self) -> None:
        """Hands out no more messages, and returns the unstarted jobs to their pool."""
        self._stopped = True
        if self._ordering is not None:
            self._ordering.stop()
        self._release_unstarted()
        self.adapt()

    def has_unsent_acks(self) -> bool:
        """Whether acks wait for redeliveries that may still come."""
        overdue = self._link is not None and time.monotonic() - self._link.began >= _REDELIVERY_WAIT
        return bool(self._unsent_acks) and not overdue

    async def await_unsent_acks(self) -> None:
        while self.has_unsent_acks() and not self._connection.done.is_set():  # noqa: ASYNC110 - it also depends on the time
            await asyncio.sleep(_REDELIVERY_WAIT / 100)

    def report_unsent_acks(self) -> bool:
        """Warns of unsent acks, and returns whether there are any."""
        if self._unsent_acks:
            log.warning("closing with unsent acks; their messages may be redelivered")
        return bool(self._unsent_acks)

    def interrupt(self) -> None:
        """Reports that the client ends on purpose, so that running handlers cost no attempt."""
        self._interrupted = True
        if self._link is not None:
            for message in list(self._started_jobs):
                self.settle(message, RELEASE)
            self._acks.closing = True
            self._link.wake()
        self.announce_retry()

    def announce_retry(self) -> None:
        """Reports that the close interrupts a retry, so that the launch begins no cooldown."""
        is_retrying = self._ordering is not None and self._ordering.is_retrying
        if is_retrying and self._link is not None:
            self._acks.closing = self._acks.retrying = True

    def forget_broadcasts(self) -> None:
        """Drops the broadcasts of the workspace that a user has left."""
        self._inbox.discard(lambda m: not m._ids)
        self._dropped = 0

    def _wanted(self) -> Prefetch:
        return Prefetch() if self._stopped else self._prefetcher.wanted(self.consumer.demand())

    def _on_message(self, link: Link, frame: pb.IncomingMessage) -> None:
        message = Delivery(frame, self, self._session)
        if message._ids:
            self._count(frame.delivery_id, message)
        if self._is_duplicate(link, message):
            return
        if self._requests.claim(message):
            self.settle(message, ACK)
        elif message._shared:
            self._queue_broadcast(message)
        else:
            self._queue(link, message)

    def _count(self, delivery_id: int, message: Delivery) -> None:
        acks = self._acks
        if delivery_id <= acks.last:
            problem = f"delivery id {delivery_id} after {acks.last}"
            raise Unavailable(f"the gateway sent {problem}", retryable=True)
        acks.received(delivery_id, not message._shared)
        if acks.windowed > 2 * self._options.max_unacked + 64:
            raise Unavailable("the gateway sent far more than max_unacked", retryable=True)

    def _is_duplicate(self, link: Link, message: Delivery) -> bool:
        """Settles the duplicate of a processed message, and ties that of an open one to it."""
        window = self._broadcasts if message._shared else self._processed
        if verdict := window.get(message._key):
            self._unsent_acks.discard(message._key)
            for delivery_id in message._ids:
                self._acks.settle(delivery_id, Settlement(verdict, "duplicate"))
                link.wake()
            return True
        if message._shared:
            window.add(message._key, Verdict.ACKED)
            return False
        first = self._open.setdefault(message._key, message)
        if first is message:
            return False
        if first._session != self._session:
            first._session, first._ids = self._session, []
        first._ids += message._ids
        if first in self._started_jobs:
            self._prefetcher.running += 1
            self.adapt()
        return True

    def _queue(self, link: Link, message: Delivery) -> None:
        lost = self._nacks.lost(message._key, message.attempt, self._session)
        message._job = self._adaptive and message.topic.startswith("tb::")
        if lost is not None:
            self.settle(message, lost)
        elif message._job and self._stopped:
            self.settle(message, RELEASE)
        else:
            message._since = time.monotonic()
            self._inbox.put(message)
            self._report_tries(message)
            self.consumer.offer()
            if message._job and self._review is None:
                self._schedule_review(SHRINK_AFTER)

    def _queue_broadcast(self, message: Delivery) -> None:
        if self._inbox.shared >= self._options.shared_buffer:
            self._dropped += 1
            self.settle(self._inbox.shed(), Settlement.drop("the receiver is behind"))
        kind = message.topic.partition("::")[0]
        fair = kind == "metric" or any(f.fair and f.topic_prefix == kind for f in self.filters)
        self._inbox.put(message, fair)
        self.consumer.offer()

    def _schedule_review(self, delay: float) -> None:
        self._review = asyncio.get_running_loop().call_later(delay, self._review_unstarted)

    def _review_unstarted(self) -> None:
        self._review = None
        oldest = self._inbox.find(lambda m: m._job)
        delay = self._prefetcher.review(oldest._since if oldest else None, time.monotonic())
        if delay == 0:
            self._release_unstarted()
        elif delay is not None:
            self._schedule_review(delay)
        self.adapt()

    def _release_unstarted(self) -> None:
        for message in self._inbox.discard(lambda m: m._job):
            self.settle(message, RELEASE)

    def _on_reply(self, link: Link, frame: pb.IncomingMessage) -> None:
        self._requests.claim_copy(Delivery(frame, self, self._session))

    def _on_gap(self, link: Link, gap: pb.HistoryGap) -> None:
        reason = _GAP_REASONS.get(gap.reason, "unknown")
        self._connection.notifier.put(notices.Gap(gap.topic, reason, gap.dropped))
