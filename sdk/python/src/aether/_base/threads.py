"""Runs the program's plain functions in threads, where they cannot block acks and heartbeats."""

import asyncio
import contextlib
import contextvars
import functools
import inspect
import threading
from collections.abc import Awaitable, Callable
from types import FunctionType
from typing import Any, TypeAlias, TypeVar

from ..errors import InvalidArgument

T = TypeVar("T")

Executor: TypeAlias = Callable[[Callable[[], None]], None]
"""Hands a job to another thread."""

handling: contextvars.ContextVar[object] = contextvars.ContextVar("handling", default=None)
"""The connection whose handler is running. That handler must not wait for its own end."""


def is_async(function: Callable[..., object]) -> bool:
    """Whether calling the function returns a coroutine. A generator is an error."""
    if type(function) is FunctionType and function.__code__.co_flags & inspect.CO_COROUTINE:
        return True  # The usual case, which each step would otherwise pay four checks for.
    if not callable(function):
        raise InvalidArgument(f"expected a function, not {type(function).__name__}")
    if inspect.isasyncgenfunction(function) or inspect.isgeneratorfunction(function):
        raise InvalidArgument("a handler or a step must not be a generator")
    return inspect.iscoroutinefunction(function) or inspect.iscoroutinefunction(
        type(function).__call__
    )


def _new_thread(job: Callable[[], None]) -> None:
    """Starts a thread for a job.

    The loop's executor would limit the concurrency to a few threads, and the interpreter would
    wait for them when it exits.
    """
    threading.Thread(target=job, name="aether-handler", daemon=True).start()


def start(
    function: Callable[..., T], *args: object, executor: Executor = _new_thread
) -> asyncio.Future[T]:
    """Calls a function in another thread, with the current context."""
    loop = asyncio.get_running_loop()
    future: asyncio.Future[T] = loop.create_future()

    def settle(result: Any, error: BaseException | None) -> None:
        if future.done():
            return
        if isinstance(error, StopIteration):  # A future cannot hold it.
            future.set_exception(RuntimeError("the function raised StopIteration"))
        elif isinstance(error, asyncio.CancelledError):
            future.cancel()
        elif error is not None:
            future.set_exception(error)
        else:
            future.set_result(result)

    def run() -> None:
        result, error = None, None
        try:
            result = function(*args)
        except BaseException as raised:
            error = raised
        with contextlib.suppress(RuntimeError):  # The loop has closed.
            loop.call_soon_threadsafe(settle, result, error)

    executor(functools.partial(contextvars.copy_context().run, run))
    return future


class Function:
    """A plain or an async function with its arguments."""

    def __init__(
        self,
        function: Callable[..., object],
        args: tuple[object, ...],
        kwargs: dict[str, object],
        executor: Executor = _new_thread,
    ) -> None:
        if inspect.isawaitable(function):
            discard(function)
            raise InvalidArgument("pass the function and its arguments; do not call it")
        self.target = function
        self.arguments = (*args, *kwargs.values())
        self.is_async = is_async(function)
        self.call: Callable[[], Any] = functools.partial(function, *args, **kwargs)
        self._executor = executor

    def start(self) -> Awaitable[object]:
        return self.call() if self.is_async else start(self.call, executor=self._executor)


def discard(awaitable: object) -> None:
    """Prevents the warning about a coroutine that was never awaited."""
    if inspect.iscoroutine(awaitable):
        awaitable.close()


async def invoke(function: Callable[..., T | Awaitable[T]], *args: object) -> T:
    """Calls a plain or an async function, and returns its result."""
    result = function(*args) if is_async(function) else await start(function, *args)
    return await result if isinstance(result, Awaitable) else result


async def run_handler(function: Callable[[Any], T], argument: object) -> T:
    """Runs a plain handler.

    Python cannot interrupt a thread. The first cancellation therefore waits for the handler,
    which keeps its concurrency slot; the second abandons it.
    """
    future = start(function, argument)
    try:
        await asyncio.wait([future])
    except asyncio.CancelledError:
        await asyncio.gather(future, return_exceptions=True)
        raise
    result = future.result()
    if inspect.iscoroutine(result):
        result.close()
        raise TypeError("a plain function returned a coroutine; define the handler with async def")
    return result
