"""Calls with steps as DBOS workflows. They run in the caller's process, without a queue."""

import contextlib
from collections.abc import AsyncIterator

import workloads
from dbos import DBOS


@DBOS.step()
async def empty() -> None:
    pass


@DBOS.workflow()
async def answer(request: str) -> str:
    for _ in range(workloads.STEPS):
        await empty()
    return request


class Caller:
    async def call(self, request: str) -> AsyncIterator[str]:
        yield await answer(request)


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    url = addr.replace("postgres://", "postgresql://")
    DBOS(config={"name": "bench", "system_database_url": url, "run_admin_server": False})
    DBOS.launch()
    yield Caller()
