"""Subscriptions to the stored events of tasks."""

import asyncio
import collections
import itertools
import logging
from collections.abc import AsyncGenerator

from .. import proto as pb
from .._base import fork
from .._connection import status
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.query import ask, query, query_backoff
from ..errors import AetherError, UnknownOutcome

log = logging.getLogger("aether")

WINDOW = 1 << 20
"""The bytes of events per subscription. It bounds the memory of a slow reader."""

_MAX_EARLY = 256
"""With this many subscriptions, a new call gets none before it is read."""

_EARLY_WINDOW = 64 << 10
_KEEP_EARLY = 0.5
"""The seconds for which the subscription of a new call waits for its reader, at least."""

_MAX_UNKNOWN = 256
"""The unknown targets that a client remembers having logged."""

_Batch = pb.TaskEventBatch
_LAST = (_Batch.END_TERMINAL, _Batch.END_WAITING, _Batch.END_STORED)
_ERROR = _Batch.END_ERROR
_Subscribe = pb.SubscribeTaskEvents


class _Feed:
    """The received batches of one subscription."""

    def __init__(self, link: Link, subscription_id: str) -> None:
        self.link = link
        self.id = subscription_id
        self.batches: collections.deque[pb.TaskEventBatch] = collections.deque()
        self.open = True
        self._waiter: asyncio.Future[None] | None = None

    @property
    def outdated(self) -> bool:
        """Whether it has ended at a status that a reply or a retry may have changed since."""
        final = self.batches and self.batches[-1].status.status == pb.TASK_STATUS_COMPLETED
        return not self.open and not final

    def changed(self) -> asyncio.Future[None]:
        """Returns the future that `wake` completes. A feed has one reader."""
        fork.check()
        self._waiter = asyncio.Future(loop=self.link.loop)
        return self._waiter

    def wake(self) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(None)


class Feeds(Part):
    """Reads the events of calls, with one subscription after another."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._ids = itertools.count(1)
        self._feeds: dict[str, _Feed] = {}
        self._early: dict[str, _Feed] = {}
        """The subscriptions that began with their calls and have no reader yet."""
        self._expiring = False
        self._unknown: collections.deque[str] = collections.deque(maxlen=_MAX_UNKNOWN)
        connection.routes["task_event_batch"] = self._on_batch

    async def create(self, request: pb.CreateTaskRequest, *, live: bool) -> tuple[str, str]:
        """Stores a call and subscribes to it. Returns its id, and `early` for `read`."""
        frame = pb.UpstreamMessage(create_task=request)
        link, feed, subscribed = self._connection.link, None, False
        # To the gateway, a subscription to a linked call means that its parent waits.
        allowed = len(self._feeds) < _MAX_EARLY and not request.call.HasField("parent")
        if allowed and link:
            feed = self._open(link)
            wanted = frame.create_task.call.subscribe
            wanted.subscription_id, wanted.max_bytes, wanted.live = feed.id, _EARLY_WINDOW, live
            wanted.explain_queue = True
        try:
            response = await query(self._connection, frame, idempotent=True)
            subscribed = response.subscribed and link is self._connection.link
        finally:
            if feed and not subscribed:
                self._close(feed)
        if not feed or not subscribed:
            return response.task_id, ""
        self._early[feed.id] = feed
        if not self._expiring:
            self._expire([])
        return response.task_id, feed.id

    async def read(
        self,
        task_id: str,
        after: int,
        *,
        end_user: str = "",
        outline: bool = False,
        position: pb.LivePosition | None = None,
        early: str = "",
        after_at_ms: int = 0,
    ) -> AsyncGenerator[pb.TaskEventBatch, None]:
        """Yields the batches after an event, once each. The last has the call's `status`.

        Args:
            outline: Yield only the events that are already stored, without the output.
            position: Makes the reader live, from there.
            early: The subscription from `create`. Only the first reader gets it.
            after_at_ms: The time of the event `after`, by which the gateway tells whether the
                database has lost it.
        """
        fork.check()
        backoff = query_backoff()
        last: pb.StoredEvent | None = None
        feed = self._early.pop(early, None)
        if feed and feed.outdated:
            self._close(feed)
            feed = None
        while True:
            subscribed = feed is not None
            if feed is None:
                link = await self._connection.usable_link()
                feed = self._open(link)
            try:
                if last is not None:
                    after, position = last.seq, position and last.position
                    after_at_ms = last.at_ms
                if not subscribed:
                    await _subscribe(feed, task_id, after, after_at_ms, end_user, outline, position)
                while feed.batches or feed.open:
                    if not feed.batches:
                        await feed.changed()
                        continue
                    batch = feed.batches.popleft()
                    if events := batch.events:
                        last = events[-1]
                        backoff.reset()
                    yield batch
                    if (end := batch.end) in _LAST:
                        return
                    if end == _ERROR:
                        raise status.from_code(batch.error_code, batch.error_message)
            except UnknownOutcome:
                continue
            except AetherError as error:
                if error.code not in status.TRANSIENT:
                    raise
                await asyncio.sleep(backoff.next(error.retry_after))
            finally:
                self._close(feed)
                feed = None

    def _open(self, link: Link) -> _Feed:
        feed = _Feed(link, str(next(self._ids)))
        self._feeds[feed.id] = feed
        return feed

    def _close(self, feed: _Feed) -> None:
        del self._feeds[feed.id]
        if feed.open:
            _unsubscribe(self._connection.link or feed.link, feed.id)

    def _expire(self, waiting: list[str]) -> None:
        for early in waiting:
            if feed := self._early.pop(early, None):
                self._close(feed)
        self._expiring = bool(self._early)
        if self._expiring:
            self._connection.loop.call_later(_KEEP_EARLY, self._expire, list(self._early))

    def detach(self) -> None:
        for feed in self._feeds.values():
            feed.open = False
            feed.wake()

    def _on_batch(self, link: Link, batch: pb.TaskEventBatch) -> None:
        if batch.target_unknown and batch.queue_reason not in self._unknown:
            self._unknown.append(batch.queue_reason)
            log.warning("call %s waits; check its address: %s", batch.task_id, batch.queue_reason)
        if not batch.end and (events := batch.events) and events[-1].held:
            log.warning("call %s is held; it continues after a fix of its agent", batch.task_id)
        if feed := self._feeds.get(batch.subscription_id):
            feed.batches.append(batch)
            feed.open = not batch.end
            feed.wake()
        elif not batch.end:  # The first unsubscribe may have overtaken its subscription.
            _unsubscribe(link, batch.subscription_id)


async def _subscribe(
    feed: _Feed,
    task_id: str,
    after: int,
    after_at_ms: int,
    end_user: str,
    outline: bool,
    position: pb.LivePosition | None,
) -> None:
    request = _Subscribe(
        subscription_id=feed.id,
        task_id=task_id,
        after_seq=after,
        after_at_ms=after_at_ms,
        until=_Subscribe.UNTIL_STORED if outline else _Subscribe.UNTIL_WAITING,
        skip_output=outline,
        omit_task=True,
        explain_queue=True,
        end_user=end_user,
        max_bytes=WINDOW,
        live=position is not None,
        position=position,
    )
    await ask(feed.link, pb.UpstreamMessage(subscribe_task_events=request))


def _unsubscribe(link: Link, subscription_id: str) -> None:
    request = pb.UnsubscribeTaskEvents(subscription_id=subscription_id)
    link.post(pb.UpstreamMessage(unsubscribe_task_events=request))
