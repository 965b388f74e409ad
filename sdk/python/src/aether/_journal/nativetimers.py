"""Finds a handler's timers on the event loop, which a release of its worker would lose."""

import asyncio
from typing import Any

from .._calls import hold as _hold
from .._calls.hold import Hold
from . import scope

_SDK = __name__.partition(".")[0] + "."


def may_have_timer(loop: asyncio.AbstractEventLoop, hold: Hold) -> bool:
    """Whether a handler may wait for a timer, such as `asyncio.timeout` or `asyncio.sleep`.

    asyncio has no public list of timers. For a loop without its private ones, the answer is yes.
    """
    standard: Any = loop
    try:
        # A timer that has just fired is among the ready callbacks, or the task that it woke is.
        handles = [*standard._scheduled, *standard._ready]
        return any(_belongs_to_handler(handle, hold) for handle in handles)
    except AttributeError:
        return True


def _belongs_to_handler(handle: Any, hold: Hold) -> bool:
    if handle.cancelled() or handle._context.get(_hold.current) is not hold:
        return False
    step = handle._context.get(scope.current)
    if step is not None and step.hold is hold:
        return False  # A step has left it behind, for example in a pool of connections.
    module = getattr(handle._callback, "__module__", None) or ""
    return not module.startswith(_SDK)
