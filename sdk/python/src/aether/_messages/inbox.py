"""The messages that wait for the program."""

import collections
from collections.abc import Callable, Container

from .delivery import Delivery

_Flow = tuple[str, str]


class Inbox:
    """A queue in order of arrival, with optional fair queuing across senders.

    The reader never waits for the program, so a flood piles up here and the gateway's fair queuing
    alone would not help. A fair flow, which is one sender at one address, has only one message in
    the queue. Its next message joins the end of the queue when that one leaves.

    The gateway's window bounds the messages that need an ack. The receiver bounds the shared ones
    with `shed`.
    """

    def __init__(self) -> None:
        self.shared = 0
        """The number of shared messages, including those that are deferred."""
        self._queue: collections.OrderedDict[Delivery, None] = collections.OrderedDict()
        self._lines: dict[_Flow, collections.deque[Delivery]] = {}
        """The messages of each fair flow. The first is in the queue."""
        self._deferred = 0

    def __bool__(self) -> bool:
        return bool(self._queue)

    def put(self, message: Delivery, fair: bool = False) -> None:
        if message._shared:
            self.shared += 1
            flow = (message.source, message.topic)
            # A flow keeps its line after a change of filters, so that nothing overtakes.
            if line := self._lines.get(flow):
                line.append(message)
                self._deferred += 1
                return
            if fair:
                self._lines[flow] = collections.deque([message])
        self._queue[message] = None

    def put_first(self, message: Delivery) -> None:
        """Puts a message that is not shared at the head of the queue."""
        self._queue[message] = None
        self._queue.move_to_end(message, last=False)

    def first(self) -> Delivery | None:
        return next(iter(self._queue), None)

    def take(
        self, busy_senders: Container[str] = (), busy_keys: Container[bytes] = ()
    ) -> Delivery | None:
        """Removes the oldest message for which neither its sender nor its key is busy."""
        for message in self._queue:
            if message.source not in busy_senders and message._key not in busy_keys:
                self._remove(message)
                return message
        return None

    def find(self, matches: Callable[[Delivery], bool]) -> Delivery | None:
        return next(filter(matches, self._queue), None)

    def shed(self) -> Delivery:
        """Removes the oldest shared message; of the busiest sender, if most are deferred."""
        if 2 * self._deferred >= self.shared:
            line = max(self._lines.values(), key=len)
            message = line[1]
            del line[1]
            self._deferred -= 1
            self.shared -= 1
            return message
        message = next(m for m in self._queue if m._shared)
        self._remove(message)
        return message

    def discard(self, matches: Callable[[Delivery], bool]) -> list[Delivery]:
        """Removes and returns all matching messages."""
        removed = []
        while found := list(filter(matches, self._queue)):
            for message in found:
                self._remove(message)
            removed += found
        return removed

    def _remove(self, message: Delivery) -> None:
        del self._queue[message]
        if not message._shared:
            return
        self.shared -= 1
        flow = (message.source, message.topic)
        line = self._lines.get(flow)
        if line is None or line[0] is not message:
            return
        line.popleft()
        if line:
            self._deferred -= 1
            self._queue[line[0]] = None
        else:
            del self._lines[flow]
