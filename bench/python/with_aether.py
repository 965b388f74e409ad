"""The workloads on a gateway. BENCH_AGENT is the workspace and the implementation."""

import contextlib
import os
from collections.abc import AsyncIterator

import workloads

import aether

_NAME = os.environ["BENCH_AGENT"]
_TARGET = f"ag::{_NAME.replace('/', '::')}::agent"


class Caller:
    def __init__(self, client: aether.Client) -> None:
        self._client = client

    async def call(self, request: str) -> AsyncIterator[str]:
        async for event in await self._client.call(_TARGET, request, live=True):
            if event.text:
                yield event.text

    async def send(self, payload: bytes) -> None:
        await self._client.send(_TARGET, payload)


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    async with aether.connect(addr=addr, agent=f"{_NAME}/caller") as client:
        yield Caller(client)


async def _empty() -> None:
    pass


@contextlib.asynccontextmanager
async def agent(addr: str, cell: str) -> AsyncIterator[None]:
    behaviour = workloads.Agent()
    steps = workloads.STEPS if cell == "steps" else 0
    async with aether.connect(addr=addr, agent=f"{_NAME}/agent") as client:

        @client.serve(concurrency=256, resumable=steps > 0)
        async def answer(call: aether.Call) -> None:
            for index in range(steps):
                await call.step(str(index), _empty)
            await behaviour.answer(call.text, call.write)

        @client.on_message
        async def receive(message: aether.Message) -> None:
            behaviour.receive(message.payload)

        yield
