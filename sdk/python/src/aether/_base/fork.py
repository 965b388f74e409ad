"""Keeps a forked child away from the gRPC state that it shares with its parent.

gRPC's threads do not survive a fork, and its sockets are shared. A child that used gRPC would hang
or crash, and one that released it would end the parent's stream. So a child that inherits a running
gRPC does neither, and gets `Forked` from the SDK.
"""

import asyncio
import contextlib
import ctypes
import gc
import os
import selectors
import threading
import time
import weakref
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Protocol, TypeVar

from ..errors import AetherError, Forked

T = TypeVar("T")

_FORK_SUPPORT = "GRPC_ENABLE_FORK_SUPPORT"
_SHUTDOWN_TIMEOUT = 5.0
"""How long the first fork after the last client's end waits for gRPC's threads to exit."""


class Connection(Protocol):
    loop: asyncio.AbstractEventLoop

    def abort(self, error: AetherError) -> None: ...


connections: weakref.WeakSet[Connection] = weakref.WeakSet()
"""Those that have connected and not yet ended."""
threads: weakref.WeakSet[threading.Thread] = weakref.WeakSet()
"""Those that refer to a stream, and exit soon after its connection has ended."""
inherited = False
"""gRPC was running when this process, or an ancestor, was forked."""

_objects: weakref.WeakSet[Any] = weakref.WeakSet()
"""The channels and streams. gRPC runs until the last one is freed."""
_started = False
_garbage = False
_running = False


def error() -> Forked:
    return Forked(
        "this process was forked from one with a connected client, and gRPC does not survive a "
        "fork; connect only after the fork (gunicorn: post_fork, Celery: worker_process_init), "
        'or start the process with multiprocessing\'s "spawn" method'
    )


def check() -> None:
    if inherited:
        raise error()


def track(grpc_object: T) -> T:
    """Registers a channel or a stream."""
    global _garbage
    _garbage = True
    _objects.add(grpc_object)
    return grpc_object


@contextlib.contextmanager
def starting_grpc() -> Iterator[None]:
    """Turns gRPC's fork handlers off, because they abort children that never use gRPC.

    gRPC reads the variable once, when it starts. Child programs must not inherit it.
    """
    global _started
    check()
    override = not _started and _FORK_SUPPORT not in os.environ
    if override:
        os.environ[_FORK_SUPPORT] = "0"
    try:
        yield
        _started = True
    finally:
        if override:
            os.environ.pop(_FORK_SUPPORT, None)


def _before() -> None:
    global _garbage, _running
    if _garbage and not connections and not inherited:
        _garbage = False
        for thread in list(threads):
            thread.join(_SHUTDOWN_TIMEOUT)
        gc.collect()  # The streams of closed clients are in reference cycles.
        deadline = time.monotonic() + _SHUTDOWN_TIMEOUT
        while not _objects and _has_grpc_threads() and time.monotonic() < deadline:
            time.sleep(0.005)
    _running = bool(connections or _objects or (_started and _has_grpc_threads()))


def _has_grpc_threads() -> bool:
    """Whether gRPC still runs, perhaps for another library. Only Linux shows that."""
    for name in Path("/proc/self/task").glob("*/comm"):
        with contextlib.suppress(OSError):  # The thread has ended.
            if name.read_bytes().startswith((b"grpc_", b"event_engine")):
                return True
    return False


def _in_child() -> None:
    global inherited
    if inherited or not _running:
        return
    inherited = True
    for kept in (*_objects, *connections):
        ctypes.pythonapi.Py_IncRef(ctypes.py_object(kept))  # Even the exit must not free it.
    for grpc_object in _objects:
        grpc_object.cancel = lambda: False  # gRPC calls it when a reading task is cancelled.
    for loop in {connection.loop for connection in connections}:
        _ignore_grpc_events(loop)
    for connection in list(connections):
        with contextlib.suppress(RuntimeError):  # The loop has closed, or is another thread's.
            connection.abort(error())


def _ignore_grpc_events(loop: Any) -> None:
    """A child that runs its parent's loop would consume the wake-ups of the parent's gRPC.

    The kernel's set of watched sockets is shared too, so the loop gets a copy first.
    """
    shared = getattr(loop, "_selector", None)
    if not isinstance(shared, selectors.BaseSelector):
        return
    loop._selector = type(shared)()
    for key in list(shared.get_map().values()):
        reader, _ = key.data
        if "PollerCompletionQueue" in repr(reader):
            reader.cancel()
        else:
            with contextlib.suppress(OSError):  # The socket is closed.
                loop._selector.register(key.fd, key.events, key.data)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before, after_in_child=_in_child)
