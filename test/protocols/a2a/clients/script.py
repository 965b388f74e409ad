"""The long answer of both agents."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path

HALF = "".join(f"{i} " for i in range(100))
WHOLE = "".join(f"{i} " for i in range(200))


async def appears(path: str) -> None:
    """Waits until a file exists."""
    while True:
        if await asyncio.to_thread(Path(path).exists):
            return
        await asyncio.sleep(0.02)


async def count(gate: str, write: Callable[[str], Awaitable[object]]) -> None:
    """Writes 100 numbers, waits for the file `gate`, and writes 100 more.

    A cancellation creates the file `gate.cancelled`.
    """
    try:
        for i in range(200):
            if i == 100:
                await appears(gate)
            await write(f"{i} ")
    except asyncio.CancelledError:
        await asyncio.to_thread(Path(gate + ".cancelled").touch)
        raise
