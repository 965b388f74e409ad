"""The limit: a bare gRPC relay in Python, which syncs each request to SQLite before it forwards it.

A frame is a line with a call's id and its text, and an answer is one frame. Concurrent frames share
a gRPC message and a commit.
"""

import asyncio
import contextlib
import itertools
import sqlite3
import tempfile
from collections.abc import AsyncIterator

import grpc


async def _drain(queue: asyncio.Queue[bytes]) -> AsyncIterator[bytes]:
    while True:
        first = await queue.get()
        yield b"".join([first, *(queue.get_nowait() for _ in range(queue.qsize()))])


def _relay(into: asyncio.Queue[bytes], out_of: asyncio.Queue[bytes]) -> grpc.RpcMethodHandler:
    async def read(frames: AsyncIterator[bytes]) -> None:
        async for frame in frames:
            into.put_nowait(frame)

    async def handle(frames: AsyncIterator[bytes], context: grpc.aio.ServicerContext) -> None:
        async with asyncio.TaskGroup() as group:
            group.create_task(read(frames))
            async for frame in _drain(out_of):
                await context.write(frame)

    return grpc.stream_stream_rpc_method_handler(handle)


async def commit(requests: asyncio.Queue[bytes], stored: asyncio.Queue[bytes]) -> None:
    database = sqlite3.connect(f"{tempfile.mkdtemp()}/calls.db")
    database.executescript(
        "pragma journal_mode = wal; pragma synchronous = full; create table calls (frame blob)"
    )
    async for frames in _drain(requests):
        with database:
            database.executemany("insert into calls values (?)", zip(frames.splitlines()))
        stored.put_nowait(frames)


@contextlib.asynccontextmanager
async def serving(
    from_caller: asyncio.Queue[bytes],
    to_agent: asyncio.Queue[bytes],
    from_agent: asyncio.Queue[bytes],
    to_caller: asyncio.Queue[bytes],
) -> AsyncIterator[str]:
    methods = {"Caller": _relay(from_caller, to_caller), "Agent": _relay(from_agent, to_agent)}
    relay = grpc.aio.server(handlers=[grpc.method_handlers_generic_handler("Relay", methods)])
    port = relay.add_insecure_port("127.0.0.1:0")
    await relay.start()
    yield f"127.0.0.1:{port}"


@contextlib.asynccontextmanager
async def server(addr: str, cell: str) -> AsyncIterator[str]:
    requests, stored, answers = (asyncio.Queue[bytes]() for _ in range(3))
    async with serving(requests, stored, answers, answers) as opened, asyncio.TaskGroup() as group:
        group.create_task(commit(requests, stored))
        yield opened


class Caller:
    def __init__(self) -> None:
        self._requests = asyncio.Queue[bytes]()
        self._answers: dict[int, asyncio.Future[str]] = {}
        self._ids = itertools.count()

    async def run(self, channel: grpc.aio.Channel) -> None:
        async for frames in channel.stream_stream("/Relay/Caller")(_drain(self._requests)):
            for frame in frames.splitlines():
                call_id, _, text = frame.partition(b" ")
                self._answers.pop(int(call_id)).set_result(text.decode())

    async def call(self, request: str) -> AsyncIterator[str]:
        yield await self.converse("", request)

    async def converse(self, conversation: str, request: str) -> str:
        call_id = next(self._ids)
        answer = self._answers[call_id] = asyncio.Future()
        self._requests.put_nowait(f"{call_id} {request}\n".encode())
        return await answer


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    async with grpc.aio.insecure_channel(addr) as channel, asyncio.TaskGroup() as group:
        opened = Caller()
        group.create_task(opened.run(channel))
        yield opened


@contextlib.asynccontextmanager
async def agent(addr: str, cell: str) -> AsyncIterator[None]:
    async def echo(stream: grpc.aio.StreamStreamCall) -> None:
        async for frame in stream:
            await stream.write(frame)

    async with grpc.aio.insecure_channel(addr) as channel, asyncio.TaskGroup() as group:
        group.create_task(echo(channel.stream_stream("/Relay/Agent")()))
        yield
