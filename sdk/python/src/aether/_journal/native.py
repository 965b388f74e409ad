"""Finds what a handler awaits besides its operations: the event loop's timers, and I/O.

asyncio has no public lists of these, so each function also has an answer for another loop.
"""

import asyncio
import contextvars
from typing import Any

from .._calls import ownedturn
from .._calls.ownedturn import OwnedTurn
from . import scope

_SDK = __name__.partition(".")[0] + "."
_JOINING = ("asyncio.locks", "asyncio.queues", "asyncio.taskgroups", f"{_SDK}_journal.run")
"""The modules in which a task waits for another branch, or for an operation."""


def hides_timers(loop: asyncio.AbstractEventLoop) -> bool:
    return not hasattr(loop, "_scheduled")


def may_have_timer(loop: asyncio.AbstractEventLoop, turn: OwnedTurn) -> bool:
    """Whether a handler may wait for a timer, such as `asyncio.timeout` or `asyncio.sleep`."""
    # A timer that has just fired is among the ready callbacks, or the task that it woke is.
    ready = getattr(loop, "_ready", None)
    if ready is None:
        return True
    return bool(timers(turn)) or any(_belongs_to_handler(handle, turn) for handle in list(ready))


def timers(turn: OwnedTurn) -> list[asyncio.TimerHandle]:
    scheduled = getattr(turn.connection.loop, "_scheduled", ())
    return [handle for handle in scheduled if _belongs_to_handler(handle, turn)]


def has_timeout(turn: OwnedTurn) -> bool:
    """Whether a handler is inside `asyncio.timeout`, `wait_for` or `wait(timeout=)`."""
    names = (getattr(callback, "__name__", "") for callback in _timer_callbacks(turn))
    return any(name in ("_on_timeout", "_release_waiter") for name in names)


def count_timeouts(turn: OwnedTurn, task: asyncio.Task[Any]) -> int:
    """Returns the `asyncio.timeout` blocks around a task that have not fired."""
    owners = (getattr(callback, "__self__", None) for callback in _timer_callbacks(turn))
    return sum(getattr(owner, "_task", None) is task for owner in owners)


def is_busy(turn: OwnedTurn) -> bool:
    """Whether a branch of a handler awaits something that ends without the other branches."""
    for task in asyncio.all_tasks():
        awaited = getattr(task, "_fut_waiter", None)
        if type(awaited) is not asyncio.Future:  # It joins other tasks.
            continue
        contexts = (context for _, context in awaited._callbacks or ())
        if any(_is_handlers(context, turn) for context in contexts) and not _joins(task):
            return True
    ready = list(getattr(turn.connection.loop, "_ready", ()))  # Its wait may just have ended.
    return any(_belongs_to_handler(handle, turn) for handle in ready)


def _joins(task: asyncio.Task[Any]) -> bool:
    modules, name = [""], ""
    coroutine: Any = task.get_coro()
    while frame := getattr(coroutine, "cr_frame", None):
        modules.append(frame.f_globals.get("__name__", ""))
        name, coroutine = frame.f_code.co_name, coroutine.cr_await
    if f"{_SDK}_base.threads" in modules:
        return False  # A plain handler may have any number of threads.
    return modules[-1] in _JOINING or (modules[-1] == "asyncio.tasks" and name != "sleep")


def _timer_callbacks(turn: OwnedTurn) -> list[object]:
    return [getattr(handle, "_callback", None) for handle in timers(turn)]


def _belongs_to_handler(handle: Any, turn: OwnedTurn) -> bool:
    if handle.cancelled() or not _is_handlers(handle._context, turn):
        return False
    module = getattr(handle._callback, "__module__", None) or ""
    return not module.startswith(_SDK)


def _is_handlers(context: contextvars.Context, turn: OwnedTurn) -> bool:
    """It is false for what a step has left behind, for example in a pool of connections."""
    step = context.get(scope.current)
    return context.get(ownedturn.current) is turn and (step is None or step.turn is not turn)
