"""Buffers the posts that find the send queue full during an outage of the log."""

import collections
import itertools

from . import outage
from .outgoing import Outgoing

_SCAN_INTERVAL = 1.0


class Overflow:
    """Unwritten posts whose callers have returned. They share `pending_bytes` with the queue."""

    def __init__(self) -> None:
        self.posts: collections.OrderedDict[str, Outgoing] = collections.OrderedDict()
        self.size = 0
        self._next_scan = 0.0

    def add(self, post: Outgoing, now: float) -> None:
        self.posts[post.request_id] = post
        self.size += post.size
        post.outage_since = now

    def discard(self, send: Outgoing) -> None:
        if self.posts.pop(send.request_id, None):
            self.size -= send.size

    def overdue(self, now: float, limit: int) -> list[Outgoing]:
        """Returns up to `limit` posts that have used up their time, at most a second late."""
        if now < self._next_scan:
            return []
        expired = (post for post in self.posts.values() if outage.is_overdue(post, now))
        found = list(itertools.islice(expired, limit))
        if len(found) < limit:
            self._next_scan = now + _SCAN_INTERVAL
        return found
