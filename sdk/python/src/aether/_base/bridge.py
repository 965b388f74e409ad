"""Lets other threads use objects that live on an event loop."""

import asyncio
import concurrent.futures
import contextlib
import functools
import os
import queue
from collections.abc import AsyncIterable, Callable, Coroutine, Iterator
from typing import Any, Concatenate, Generic, ParamSpec, TypeAlias, TypeVar

from ..errors import Closed
from . import fork

P = ParamSpec("P")
T = TypeVar("T")
R = TypeVar("R")

_LOOP_CHECK = 1.0

Jobs: TypeAlias = queue.SimpleQueue[Callable[[], None] | None]


class Bridge:
    """Runs coroutines on a loop, and waits for them in the calling thread.

    Attributes:
        timeout: The seconds after which a wait raises TimeoutError, or None.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, timeout: float | None = None) -> None:
        self.loop = loop
        self.timeout = timeout
        self._pid = os.getpid()

    @property
    def forked(self) -> bool:
        """The loop runs in the parent of this process."""
        return fork.inherited or self._pid != os.getpid()

    def cancellation(self) -> BaseException:
        """Returns the exception for work that was cancelled on the loop."""
        return Closed("the client is closed")

    def wait(
        self, work: Coroutine[Any, Any, R], *, bounded: bool = True, jobs: Jobs | None = None
    ) -> R:
        """Runs a coroutine. While the thread waits, it runs the `jobs` that the coroutine adds."""

        async def run() -> R:
            # On the loop, a timeout cannot discard a result that has just arrived.
            async with asyncio.timeout(self.timeout if bounded else None):
                return await work

        try:
            future = self._submit(run())
        except BaseException:
            work.close()
            raise
        try:
            if jobs is not None:
                future.add_done_callback(lambda _: jobs.put(None))
                self._run_jobs(jobs)
            # A loop that closes drops the work that it has not started.
            while not (future.done() or self.loop.is_closed()):
                with contextlib.suppress(TimeoutError):
                    future.exception(_LOOP_CHECK)
            future.cancel()
            return future.result()
        except concurrent.futures.CancelledError:
            raise self.cancellation() from None
        finally:
            future.cancel()  # After Ctrl-C.

    def call(self, function: Callable[[], R]) -> R:
        async def run() -> R:
            return function()

        return self.wait(run())

    def iterate(self, items: AsyncIterable[R]) -> Iterator[R]:
        iterator = aiter(items)

        async def step() -> list[R]:
            async for item in iterator:
                return [item]
            return []

        # The loop finalises an abandoned generator.
        while found := self.wait(step()):
            yield found[0]

    def _run_jobs(self, jobs: Jobs) -> None:
        while not self.loop.is_closed():
            with contextlib.suppress(queue.Empty):
                if (job := jobs.get(timeout=_LOOP_CHECK)) is None:
                    return
                job()

    def _submit(self, work: Coroutine[Any, Any, R]) -> concurrent.futures.Future[R]:
        if self.forked:
            work.close()
            raise fork.error()
        try:
            own_thread = asyncio.get_running_loop() is self.loop
        except RuntimeError:
            own_thread = False
        if own_thread:
            work.close()
            raise RuntimeError("a blocking call on the client's own event loop would never return")
        try:
            return asyncio.run_coroutine_threadsafe(work, self.loop)
        except RuntimeError:
            work.close()
            raise Closed("the client is closed") from None


class View(Generic[T]):
    """The blocking view of an object."""

    def __init__(self, target: T, bridge: Bridge) -> None:
        self._target = target
        self._bridge = bridge


def waits(
    method: Callable[Concatenate[T, P], Coroutine[Any, Any, R]],
) -> Callable[Concatenate[View[T], P], R]:
    """Makes a view's method of an async method, with the same signature."""

    def blocking(view: View[T], /, *args: P.args, **kwargs: P.kwargs) -> R:
        return view._bridge.wait(method(view._target, *args, **kwargs))

    functools.update_wrapper(blocking, method)
    return blocking


def calls(method: Callable[Concatenate[T, P], R]) -> Callable[Concatenate[View[T], P], R]:
    """Makes a view's method of a plain method that must run on the loop."""

    def blocking(view: View[T], /, *args: P.args, **kwargs: P.kwargs) -> R:
        return view._bridge.call(lambda: method(view._target, *args, **kwargs))

    functools.update_wrapper(blocking, method)
    return blocking


def iterates(
    method: Callable[Concatenate[T, P], AsyncIterable[R]],
) -> Callable[Concatenate[View[T], P], Iterator[R]]:
    """Makes a view's method of a method that returns an async iterator."""

    def blocking(view: View[T], /, *args: P.args, **kwargs: P.kwargs) -> Iterator[R]:
        return view._bridge.iterate(method(view._target, *args, **kwargs))

    functools.update_wrapper(blocking, method)
    return blocking
