"""The limit with a claim: the agent confirms each call before the relay syncs and starts it.

The gateway makes this round trip too, so that a call to a dead or frozen worker costs no attempt.
"""

import asyncio
import contextlib
from collections.abc import AsyncIterator

from with_limit import agent, caller, commit, serving

__all__ = ["agent", "caller", "server"]


async def _sort(
    echoes: asyncio.Queue[bytes], claims: asyncio.Queue[bytes], answers: asyncio.Queue[bytes]
) -> None:
    """The agent's first echo of a frame is its claim, and the second is its answer."""
    claimed: set[bytes] = set()
    while True:
        for frame in (await echoes.get()).splitlines(keepends=True):
            (answers if frame in claimed else claims).put_nowait(frame)
            claimed ^= {frame}


@contextlib.asynccontextmanager
async def server(addr: str, cell: str) -> AsyncIterator[str]:
    to_agent, echoes, claims, answers = (asyncio.Queue[bytes]() for _ in range(4))
    async with serving(to_agent, to_agent, echoes, answers) as opened, asyncio.TaskGroup() as group:
        group.create_task(_sort(echoes, claims, answers))
        group.create_task(commit(claims, to_agent))
        yield opened
