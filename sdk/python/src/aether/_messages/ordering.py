"""The option `in_order`: the client retries a failed message in place, and never nacks for a retry.

The receiver puts a failed message back at the head of its queue. This module decides when the head
may start, and when its tries are used up.
"""

import asyncio
import contextlib
import dataclasses
import logging
import random
from collections.abc import Callable

from .. import proto as pb
from .._connection.confirmation import Confirmation
from .._connection.link import Link
from ..errors import AetherError
from .acks import Settlement
from .delivery import Delivery

log = logging.getLogger("aether")

_MAX_TRIES = 20
_FIRST_BACKOFF, _MAX_BACKOFF, _JITTER = 0.2, 30.0, 0.2
"""They equal the gateway's default backoff."""
_MAX_OUTAGE_BACKOFF = 5.0
"""Follows a try that does not count, so that work continues soon after an outage."""


@dataclasses.dataclass(slots=True)
class FailedTries:
    """Outlasts a session, so that a redelivery continues the count and the backoff."""

    key: bytes
    counted: int = 0
    uncounted: int = 0
    """Since the last counted one."""
    reason: str = ""
    """Of the last one."""
    backoff: asyncio.TimerHandle | None = None


class Ordering:
    """Counts and spaces the tries of one message at a time.

    Args:
        wake: Makes the consumer ask for a message again.
        log_is_down: Whether an outage of the log delays the client's sends.
    """

    def __init__(self, wake: Callable[[], None], log_is_down: Callable[[], bool]) -> None:
        self._wake = wake
        self._log_is_down = log_is_down
        self._failed: FailedTries | None = None
        self._confirmation = Confirmation()
        self._confirming = False
        self._try_link: Link | None = None
        self._outages_before_try = 0

    @property
    def is_retrying(self) -> bool:
        """Whether a message has failed, and is not settled yet."""
        return self._failed is not None

    def attach(self) -> None:
        """A session begins. Its handshake is its first confirmation."""
        self._confirmation, self._confirming = Confirmation(), False

    def start_try(self, message: Delivery, link: Link | None) -> bool:
        """Numbers the next try of a message. Returns False if that try must wait for `wake`."""
        failed = self.failures_of(message)
        if link is None or link.ended.done() or (failed and failed.backoff):
            return False
        # A process that was frozen runs on before it has read the end of its session.
        if self._confirmation.is_stale():
            if not self._confirming:
                self._confirming = True
                link.spawn(self._confirm(link))
            return False
        self._try_link, self._outages_before_try = link, link.outages
        message._number_try(failed.counted if failed else 0, repeated=failed is not None)
        return True

    def end_try(self, message: Delivery, result: Settlement) -> Settlement | None:
        """Returns how to settle the message, or None if it gets another try."""
        failed = self.failures_of(message)
        if not result.asks_for_retry:
            if failed is None:
                return result
            self._forget()
            return dataclasses.replace(result, tries=failed.counted + 1)
        if failed is None:
            self._forget()
            failed = self._failed = FailedTries(message._key)
        failed.reason = result.reason
        if self._met_outage():
            backoff = _backoff(failed.uncounted, _MAX_OUTAGE_BACKOFF)
            failed.uncounted += 1
        else:
            backoff = _backoff(failed.counted, _MAX_BACKOFF)
            failed.counted, failed.uncounted = failed.counted + 1, 0
        if failed.counted == _MAX_TRIES:
            log.warning("%r is a dead letter after its last try: %s", message, result.reason)
            self._forget()
            return dataclasses.replace(result, is_dead_letter=True, delay=0, tries=_MAX_TRIES)
        delay = result.delay or backoff
        log.warning("retrying %r in %.1f s, before later ones: %s", message, delay, result.reason)
        failed.backoff = asyncio.get_running_loop().call_later(delay, self._end_backoff, failed)
        return None

    def stop(self) -> None:
        if self._failed and self._failed.backoff:
            self._failed.backoff.cancel()

    def failures_of(self, message: Delivery) -> FailedTries | None:
        return self._failed if self._failed and self._failed.key == message._key else None

    def _forget(self) -> None:
        self.stop()
        self._failed = None

    def _end_backoff(self, failed: FailedTries) -> None:
        failed.backoff = None
        self._wake()

    def _met_outage(self) -> bool:
        link = self._try_link
        assert link is not None
        rejected = link.outages != self._outages_before_try
        return link.ended.done() or link.draining or rejected or self._log_is_down()

    async def _confirm(self, link: Link) -> None:
        async def ask() -> None:
            # A response to a heartbeat would not say which heartbeat it answers.
            itself = pb.PrincipalRef(principal_id=link.session.address)
            request = pb.ConnectionStatusRequest(principal=itself)
            with contextlib.suppress(AetherError):  # A rejection is a response too.
                await link.ask(pb.UpstreamMessage(connection_status_request=request))

        await self._confirmation.renew_if_stale(ask)
        self._confirming = False
        self._wake()


def _backoff(failures: int, most: float) -> float:
    longest = min(_FIRST_BACKOFF * 2.0 ** min(failures, _MAX_TRIES), most)
    return longest * (1 - _JITTER * random.random())
