"""Calls with steps as DBOS workflows. They run in the caller's process, without a queue."""

import contextlib
from collections.abc import AsyncIterator

import workloads
from dbos import DBOS


@DBOS.step()
async def empty() -> None:
    pass


@DBOS.workflow()
async def answer(request: str, steps: int) -> str:
    for _ in range(steps):
        await empty()
    return request


class Caller:
    def __init__(self, steps: int) -> None:
        self._steps = steps

    async def converse(self, conversation: str, request: str) -> str:
        return await answer(request, self._steps)

    async def call(self, request: str) -> AsyncIterator[str]:
        yield await answer(request, self._steps)


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    url = addr.replace("postgres://", "postgresql://")
    DBOS(config={"name": "bench", "system_database_url": url, "run_admin_server": False})
    DBOS.launch()
    yield Caller(workloads.steps_of(cell))
