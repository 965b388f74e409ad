"""Lets an event loop close while gRPC still ends its cancelled operations.

gRPC completes a cancelled read, write or connect later, on its own threads, and offers no way to
wait for that. All loops of a process share one queue of completions. The loop that finds one hands
it to the loop of its channel, and would raise "Event loop is closed" if that had ended meanwhile.
So the SDK's channels get a view of their loop that also accepts a completion after its end.
"""

import asyncio
import contextlib
import weakref
from collections.abc import Callable, Iterator
from typing import Any, cast

import grpc


class _ChannelLoop:
    """Stands for a loop. It equals that loop, so gRPC does not register it as another one."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop: Callable[[], Any] = weakref.ref(loop)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loop(), name)

    def __eq__(self, other: object) -> bool:
        return other is self or other is self._loop()

    def __hash__(self) -> int:
        return hash(self._loop())

    def create_future(self) -> Any:
        """Saves each operation the slow lookup through `__getattr__`."""
        return self._loop().create_future()

    def call_soon_threadsafe(self, complete: Callable[..., object], *args: object) -> None:
        """Takes a completion. On the loop itself it runs at once, as it would without this view."""
        loop = self._loop()
        if asyncio._get_running_loop() is loop:
            complete(*args)
            return
        try:
            loop.call_soon_threadsafe(complete, *args)
        except RuntimeError:
            if not loop.is_closed():  # Otherwise no task is left that could await it.
                raise


_views = weakref.WeakKeyDictionary[asyncio.AbstractEventLoop, _ChannelLoop]()
"""A view must live as long as its loop, because an operation has only a raw pointer to it."""


@contextlib.contextmanager
def channel_loop() -> Iterator[None]:
    """Gives the view to a channel that the block opens. A channel takes the running loop."""
    loop = asyncio.get_running_loop()
    view = _views.setdefault(loop, _ChannelLoop(loop))
    aio: Any = grpc.aio  # Its stubs lack these two functions.
    aio.init_grpc_aio()  # It registers the real loop, which other libraries' channels use.
    try:
        asyncio._set_running_loop(cast(asyncio.AbstractEventLoop, view))
        yield
    finally:
        asyncio._set_running_loop(loop)
        aio.shutdown_grpc_aio()  # gRPC counts its users, and the channel is one.
