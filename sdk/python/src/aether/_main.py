"""The main function of a program that serves one handler."""

import asyncio
import contextlib
import gc
from collections.abc import Callable
from typing import Any, Unpack

from ._client import Client, connect
from ._connection.card import Card
from ._worker.server import ServeOptions, is_resumable
from .errors import InvalidArgument

_GC_DEFAULTS, _GC_THRESHOLD = (700, 2000), 10_000
"""The new objects that start a garbage collection: in the versions of Python, and in `run`."""


def run(
    handler: Callable[[Any], Any] | None = None,
    /,
    *,
    task_handler: Callable[[Any], Any] | None = None,
    card: Card | None = None,
    wait_for_log: bool | None = None,
    **options: Unpack[ServeOptions],
) -> None:
    """Connects, serves a handler, and returns after SIGTERM, when its running steps have ended.

    The address, the identity and the credential come from the environment, which `gateway run`
    sets. The options are those of `Client.serve`, with the defaults `resumable=True` and
    `on_error="hold"`. `card` describes the agent to its callers. `task_handler` goes to
    `Client.serve_tasks`; a worker that has one needs no handler of calls. `wait_for_log` goes to
    `connect`.

    Because it owns the process, `run` calls `gc.freeze()` and raises the garbage collector's first
    threshold to 10,000, unless the program has changed that threshold.

    If you set your own asyncio task factory, `sys.exit` in a handler's task stops the whole event
    loop, and concurrent branches may start in another order in a replay.
    """
    if unknown := options.keys() - ServeOptions.__optional_keys__:
        raise InvalidArgument(f"unknown option {min(unknown)!r}")
    if task_handler is not None and not callable(task_handler):
        raise InvalidArgument(f"task_handler must be a function, not {type(task_handler).__name__}")
    if handler is None and task_handler is not None:
        if options:
            raise InvalidArgument(f"the option {min(options)!r} needs a handler of calls")
    elif not callable(handler):
        raise InvalidArgument(f"the handler must be a function, not {type(handler).__name__}")
    resumable = is_resumable(options.setdefault("resumable", True), options.get("strict"))
    options.setdefault("on_error", "hold" if resumable else "fail")

    def serve(client: Client) -> None:
        if handler is not None:
            client.serve(handler, **options)
        if task_handler is not None:
            client.serve_tasks(task_handler)

    run_until_stopped(serve, card, wait_for_log=wait_for_log)


def run_until_stopped(
    serve: Callable[[Client], object],
    card: Card | None,
    resources: Callable[[], contextlib.AbstractAsyncContextManager[None]] = contextlib.nullcontext,
    *,
    wait_for_log: bool | None,
) -> None:
    async def main() -> None:
        async with resources(), connect(card=card, wait_for_log=wait_for_log) as client:
            serve(client)
            await client.run()

    # The process only serves from here on, so collections can skip the imported modules.
    if gc.get_threshold()[0] in _GC_DEFAULTS:
        gc.collect()
        gc.freeze()
        gc.set_threshold(_GC_THRESHOLD)
    asyncio.run(main())
