"""Waits for a model that is unavailable, where its error would hold or lose the call.

The backoff grows from a second to a minute, and honours `Retry-After`.

A request of the served agent, or of the model node of `create_agent`, releases the worker after the
author's own retries and fallbacks. Middleware around the request runs for each try.

`invoke` or `ainvoke` in any other node or tool of a graph, or beside a running node, keeps the
worker, so that no effect repeats. That wait follows the first choice of `with_fallbacks`, and
precedes the author's other error handling.
"""

import contextlib
import logging
import random
from collections.abc import Iterator

from .._base import checks as check
from .._messages.message import Drop, RetryAfter
from .._worker.call import Call
from .._worker.turn import CallHandler
from . import host
from .modelerrors import causes, is_outage, retry_after
from .records import digest

log = logging.getLogger("aether")

_MAX_RELEASED, _MAX_WITH_WORKER, _MAX_BACKOFF = 3600, 300, 60
_WAITING = "The model is unavailable. The call waits, and will then continue."
_SCHEDULE = "aether.schedule"
"""The metadata key of a call that a schedule has made."""
_REQUEST = "_aether_request"
"""The attribute by which a model's error differs from the same error of a tool."""


class Unstored(RetryAfter):
    """Carries its cause out of a step, which then stores no failure."""


async def honour_retry_after(handler: CallHandler, call: Call) -> object:
    try:
        return await handler(call)
    except Exception as error:
        is_chosen = any(isinstance(cause, Drop | RetryAfter) for cause in causes(error))
        if not is_chosen and host.attempts_remain(call) and (delay := retry_after(error)):
            log.warning("call %s is retried in %.0f s: %s", call.id, delay, check.describe(error))
            raise RetryAfter(delay) from error
        raise


def would_hold(call: Call) -> bool:
    """Whether an exception would hold the call. A call of version 0 is never held."""
    return call.version > 0 and host.has_waited(call) and not host.attempts_remain(call)


def waits_out(call: Call) -> bool:
    """Whether a call waits for its model. A caller who can ask again gets the error instead."""
    is_unattended = call.trigger is not None or _SCHEDULE in call.metadata
    return would_hold(call) or (is_unattended and not host.attempts_remain(call))


def mark(error: Exception, request: object) -> None:
    """Allows a release if the error ends the agent. `request` must be the same in each turn."""
    for cause in causes(error):
        setattr(cause, _REQUEST, request)


@contextlib.contextmanager
def own_step(call: Call, request: object) -> Iterator[None]:
    """Surrounds a request inside its step."""
    try:
        yield
    except Exception as error:
        if not (waits_out(call) and is_outage(error)):
            raise
        mark(error, request)
        raise Unstored(0) from error


async def release(call: Call, error: Exception) -> None:
    """Ends the turn until the next try of a marked request. Returns if there will be none."""
    if request := next(filter(None, (getattr(c, _REQUEST, None) for c in causes(error))), None):
        # The key of each wait has its time, so later turns know when the outage began.
        prefix = f"{host.MODEL_WAIT}{digest(call.attempt, request)}:"
        now = host.clock_of(call).now_ms()
        times = (key[len(prefix) :] for key in host.ended_waits(call) if key.startswith(prefix))
        if delay := next_delay(call, error, min(map(int, times), default=now), _MAX_RELEASED):
            await host.hibernate(call, delay, f"{prefix}{now}", _WAITING)


def next_delay(call: Call, error: Exception, since_ms: int, limit: int = _MAX_WITH_WORKER) -> int:
    """Returns the milliseconds before the next try, or 0 if that would exceed the limit."""
    waited = (host.clock_of(call).now_ms() - since_ms) / 1000
    backoff = min(max(waited / 4, 1), _MAX_BACKOFF) * random.uniform(0.8, 1)
    delay = max(backoff, retry_after(error))
    if waited + delay > limit:
        return 0
    log.warning("call %s waits %.0f s for its model: %s", call.id, delay, check.describe(error))
    return host.clock_of(call).wait_ms(round(delay * 1000))
