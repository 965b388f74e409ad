"""Waits out throttling without reordering sends.

When the gateway throttles a send, it also rejects the later sends to that address;
`aether.v1.SendMessage.sequence` describes the protocol. The client delays them all, pauses, and
writes them again in order. Sends to other addresses continue.
"""

import bisect
import operator
import time

from ..errors import AetherError
from .outgoing import Outgoing

TICK = 0.01
"""Paces the sends after a pause: one in the first tick, then twice as many in each."""

# The gateway saves up two seconds of each rate, so these pauses cost no throughput.
_MIN_PAUSE = 0.05
_MAX_PAUSE = 1.0
_MAX_BURST = 4096


class Throttle:
    """The state of one throttled address in the current session."""

    def __init__(self, cause: AetherError) -> None:
        self.delayed: list[Outgoing] = []
        """In order of their sequence. They count against the bounds of the send queue."""
        self.cause = cause
        self.first = 0
        """The sequence of the earliest throttled send."""
        self.outage = False
        """The log has failed a send, and no send has had a receipt since."""
        self._paused = False
        self._pause = 0.0
        self._retry_at = 0.0
        self._burst = 0
        self._credit = 0
        self._resuming = False

    def rejected(self, send: Outgoing, first: int, error: AetherError) -> None:
        """Delays a send that the gateway throttled, and pauses the address."""
        now = time.monotonic()
        if self._paused:
            first = min(first, self.first)
        else:
            previous = self._pause if first == self.first else 0
            self._pause = min(max(2 * previous, _MIN_PAUSE), _MAX_PAUSE)
            self._paused, self._credit, self.cause = True, 0, error
            self._retry_at = now + self._pause
        self.first = first
        self._retry_at = max(self._retry_at, now + error.retry_after)
        self._delay(send)

    def admits(self, send: Outgoing) -> bool:
        """Whether a new send may be written now. Otherwise the throttle delays it."""
        if self._resuming or self.delayed or not self._credit:
            self._delay(send)
            return False
        self._credit -= 1
        return True

    def release(self) -> tuple[Outgoing, int] | None:
        """Returns a delayed send that may be written now, and its `resumes_from`."""
        if not self._credit or not self.delayed:
            return None
        self._credit -= 1
        resumes_from = self.first if self._resuming else 0
        self._resuming = False
        return self.delayed.pop(0), resumes_from

    def tick(self, now: float, rejections_due: bool, awaits_log: bool) -> bool:
        """Ends the pause and grants credit. Returns False when the throttle is over."""
        if self._paused and (rejections_due or now < self._retry_at):
            return True
        if not self.delayed and not awaits_log:
            return False
        if self._paused:
            self._paused, self._resuming, self._burst = False, True, 1
        elif not self._credit:
            self._burst = min(2 * self._burst, _MAX_BURST)
        self._credit = self._burst
        return True

    def _delay(self, send: Outgoing) -> None:
        if send.delayed_since is None:
            send.delayed_since = time.monotonic()
        bisect.insort(self.delayed, send, key=operator.attrgetter("sequence"))
