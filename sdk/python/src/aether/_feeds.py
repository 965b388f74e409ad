"""Subscriptions to the stored events of tasks."""

import asyncio
import collections
import itertools
from collections.abc import AsyncGenerator

from . import _fork, _status
from . import proto as pb
from ._connection import Connection, Part
from ._link import Link
from ._query import ask, query_backoff, require
from ._session import APPS, CALLS
from .errors import AetherError, UnknownOutcome

WINDOW = 1 << 20
"""The bytes of events per subscription. It bounds the memory of a slow reader."""

_Batch = pb.TaskEventBatch
_Subscribe = pb.SubscribeTaskEvents


class _Feed:
    """The received batches of one subscription."""

    def __init__(self) -> None:
        self.batches: collections.deque[pb.TaskEventBatch] = collections.deque()
        self.open = True
        self.changed = asyncio.Event()

    async def next(self) -> pb.TaskEventBatch | None:
        """Returns the next batch, or None if the session ended before it."""
        _fork.check()
        while self.open and not self.batches:
            self.changed.clear()
            await self.changed.wait()
        return self.batches.popleft() if self.batches else None


class Feeds(Part):
    """Reads the events of calls, with one subscription after another."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._ids = itertools.count(1)
        self._feeds: dict[str, _Feed] = {}
        connection.routes["task_event_batch"] = self._on_batch

    async def read(
        self, task_id: str, after: int, *, end_user: str = "", outline: bool = False
    ) -> AsyncGenerator[pb.TaskEventBatch, None]:
        """Yields the batches after an event, once each. The last has the call's `status`.

        Args:
            outline: Yield only the events that are already stored, without the output.
        """
        backoff = query_backoff()
        while True:
            link = await self._connection.usable_link()
            require(link, APPS if end_user else CALLS)
            request = _Subscribe(
                subscription_id=str(next(self._ids)),
                task_id=task_id,
                after_seq=after,
                until=_Subscribe.UNTIL_STORED if outline else _Subscribe.UNTIL_WAITING,
                skip_output=outline,
                end_user=end_user,
                max_bytes=WINDOW,
            )
            feed = self._feeds[request.subscription_id] = _Feed()
            try:
                await ask(link, pb.UpstreamMessage(subscribe_task_events=request))
                while (batch := await feed.next()) is not None:
                    if batch.events:
                        after = batch.events[-1].seq
                        backoff.reset()
                    yield batch
                    if batch.end in (_Batch.END_TERMINAL, _Batch.END_WAITING, _Batch.END_STORED):
                        return
                    if batch.end == _Batch.END_ERROR:
                        raise _status.from_code(batch.error_code, batch.error_message)
            except UnknownOutcome:
                continue
            except AetherError as error:
                if error.code not in _status.TRANSIENT:
                    raise
                await asyncio.sleep(backoff.next(error.retry_after))
            finally:
                del self._feeds[request.subscription_id]
                if feed.open:
                    _unsubscribe(link, request.subscription_id)

    def detach(self) -> None:
        for feed in self._feeds.values():
            feed.open = False
            feed.changed.set()

    def _on_batch(self, link: Link, batch: pb.TaskEventBatch) -> None:
        if feed := self._feeds.get(batch.subscription_id):
            feed.batches.append(batch)
            feed.open = not batch.end
            feed.changed.set()
        elif not batch.end:  # The first unsubscribe may have overtaken its subscription.
            _unsubscribe(link, batch.subscription_id)


def _unsubscribe(link: Link, subscription_id: str) -> None:
    request = pb.UnsubscribeTaskEvents(subscription_id=subscription_id)
    link.post(pb.UpstreamMessage(unsubscribe_task_events=request))
