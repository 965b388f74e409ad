"""Calls in conversations on Restate. The address lists the ingress, admin API and service."""

import asyncio
import contextlib
import sys
import uuid
from collections.abc import AsyncIterator

import aiohttp
import conversations
import hypercorn
import hypercorn.asyncio
import restate
import workloads


class Caller:
    def __init__(self, session: aiohttp.ClientSession) -> None:
        self._session = session

    async def converse(self, conversation: str, request: str) -> str:
        path, key = f"/Conversation/{conversation}/answer", {"idempotency-key": uuid.uuid4().hex}
        async with self._session.post(path, json=request, headers=key) as response:
            return await response.json()


async def _post_until_accepted(url: str, body: object) -> None:
    async with aiohttp.ClientSession(raise_for_status=True) as session:
        while True:
            try:
                async with session.post(url, json=body):
                    return
            except aiohttp.ClientError as error:
                print("Restate is not ready:", error, file=sys.stderr)
                await asyncio.sleep(0.2)


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    ingress, admin, service = (f"http://{part}" for part in addr.split(","))
    await _post_until_accepted(f"{admin}/deployments", {"uri": service})
    # Calls with random keys wait until each of the server's partitions has started.
    await workloads.each(256, 32, lambda _: _post_until_accepted(f"{ingress}/Child/echo", ""))
    async with aiohttp.ClientSession(ingress, raise_for_status=True) as session:
        yield Caller(session)


@contextlib.asynccontextmanager
async def agent(addr: str, cell: str) -> AsyncIterator[None]:
    conversation, child = restate.VirtualObject("Conversation"), restate.Service("Child")

    @child.handler()
    async def echo(_: restate.Context, request: str) -> str:
        return request

    @conversation.handler()
    async def answer(context: restate.ObjectContext, request: str) -> str:
        arguments = workloads.arguments_of(cell)
        for index in range(workloads.steps_of(cell)):
            await context.run_typed(str(index), workloads.empty, **arguments)
        if cell != "children":
            return request
        children = [context.service_call(echo, request) for _ in range(conversations.CHILDREN)]
        return "".join([await result for result in children])

    config = hypercorn.Config()
    config.bind = [addr.rpartition(",")[2]]
    # Hypercorn's defaults would close the connection in the middle of a measurement.
    config.keep_alive_max_requests = config.h2_max_concurrent_streams = 2**31 - 1
    app, never = restate.app([conversation, child]), asyncio.Event()
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(hypercorn.asyncio.serve(app, config, shutdown_trigger=never.wait))
        yield
