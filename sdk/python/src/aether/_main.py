"""The main function of a program that serves one handler."""

import asyncio
from collections.abc import Callable
from typing import Any, Unpack

from ._client import connect
from ._connection.card import Card
from ._worker.server import ServeOptions
from .errors import InvalidArgument


def run(
    handler: Callable[[Any], Any], /, *, card: Card | None = None, **options: Unpack[ServeOptions]
) -> None:
    """Connects, serves a handler, and returns after SIGTERM, when its running steps have ended.

    The address, the identity and the credential come from the environment, which `gateway run`
    sets. The options are those of `Client.serve`, with the defaults `strict=True` and
    `on_error="hold"`. `card` describes the agent to its callers.
    """
    if unknown := options.keys() - ServeOptions.__optional_keys__:
        raise InvalidArgument(f"unknown option {min(unknown)!r}")
    if not callable(handler):
        raise InvalidArgument(f"the handler must be a function, not {type(handler).__name__}")
    options.setdefault("strict", options.get("resumable", True))
    options.setdefault("on_error", "hold" if options["strict"] else "fail")

    async def main() -> None:
        async with connect(card=card) as client:
            client.serve(handler, **options)
            await client.run()

    asyncio.run(main())
