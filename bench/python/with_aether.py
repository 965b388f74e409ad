"""The workloads on a gateway. BENCH_AGENT is the workspace and the implementation."""

import asyncio
import contextlib
import os
from collections.abc import AsyncIterator

import conversations
import workloads

import aether

_NAME = os.environ["BENCH_AGENT"]
_TARGET = f"ag::{_NAME.replace('/', '::')}::agent"
_POOL = f"tb::{_NAME.replace('/', '::')}"
_RESUMABLE = {"resumable": True, "strict": True}  # The SDK of 1.0.0 needs `strict` for these rules.


class Caller:
    def __init__(self, client: aether.Client) -> None:
        self._client = client

    async def call(self, request: str) -> AsyncIterator[str]:
        async for event in await self._client.call(_TARGET, request, live=True):
            if event.text:
                yield event.text

    async def converse(self, conversation: str, request: str) -> str:
        answer = await self._client.call(_POOL, request, context_id=conversation, live=True)
        return await answer.text()

    async def send(self, payload: bytes) -> None:
        await self._client.send(_TARGET, payload)


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    if token := os.environ["BENCH_USER_TOKEN"]:
        connection = aether.connect(addr=addr, token=token, user="alice")
    else:
        connection = aether.connect(addr=addr, agent=f"{_NAME}/caller")
    async with connection as client:
        yield Caller(client)


def _serve_workloads(client: aether.Client, cell: str) -> None:
    behaviour = workloads.Agent()
    steps = workloads.steps_of(cell)
    options = _RESUMABLE if steps or cell in conversations.CELLS else {}

    @client.serve(concurrency=256, **options)
    async def answer(call: aether.Call) -> None:
        arguments = workloads.arguments_of(cell).values()
        for index in range(steps):
            await call.step(str(index), workloads.empty, *arguments)
        if cell == "sleep":
            await call.sleep(conversations.SLEEP)
        await behaviour.answer(call.text, call.write)

    @client.on_message
    async def receive(message: aether.Message) -> None:
        behaviour.receive(message.payload)


def _serve_children(client: aether.Client) -> None:
    @client.serve(concurrency=256, **_RESUMABLE)
    async def answer(call: aether.Call) -> str:
        async def child() -> str:
            return await (await call.call(_POOL, call.text)).text()

        if call.parent_id:
            return call.text
        return "".join(await asyncio.gather(*(child() for _ in range(conversations.CHILDREN))))


def _serve_chat(client: aether.Client, cell: str) -> None:
    # The other cells do without LangGraph's objects, which would slow their garbage collection.
    import chat

    from aether import langgraph

    langgraph.serve(client, chat.graph(cell).compile(), concurrency=conversations.TURNS_AT_ONCE)


@contextlib.asynccontextmanager
async def agent(addr: str, cell: str) -> AsyncIterator[None]:
    async with aether.connect(addr=addr, agent=f"{_NAME}/agent") as client:
        if cell in conversations.CHAT_CELLS:
            _serve_chat(client, cell)
        elif cell == "children":
            _serve_children(client)
        else:
            _serve_workloads(client, cell)
        yield
