"""The workloads on NATS JetStream.

A call is a message with an id in a work queue. Each token is a stored message, which the caller
gets by subscription. The agent acknowledges the call when its tokens are stored.
"""

import asyncio
import contextlib
import uuid
from collections.abc import AsyncIterator

import nats
import workloads
from nats.aio.msg import Msg
from nats.js import JetStreamContext
from nats.js.api import RetentionPolicy


class Caller:
    def __init__(self, stream: JetStreamContext) -> None:
        self._stream = stream
        self._answers: dict[str, asyncio.Queue[bytes]] = {}

    async def on_output(self, message: Msg) -> None:
        self._answers[message.subject.partition(".")[2]].put_nowait(message.data)

    async def call(self, request: str) -> AsyncIterator[str]:
        call_id = uuid.uuid4().hex
        answer = self._answers[call_id] = asyncio.Queue()
        await self._stream.publish("calls", request.encode(), headers={"Nats-Msg-Id": call_id})
        while text := await answer.get():
            yield text.decode()
        del self._answers[call_id]

    async def send(self, payload: bytes) -> None:
        await self._stream.publish("messages", payload, headers={"Nats-Msg-Id": uuid.uuid4().hex})


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    async with await nats.connect(addr) as connection:
        opened = Caller(connection.jetstream())
        await connection.subscribe("tokens.*", cb=opened.on_output)
        yield opened


@contextlib.asynccontextmanager
async def agent(addr: str, cell: str) -> AsyncIterator[None]:
    behaviour = workloads.Agent()
    async with await nats.connect(addr) as connection, asyncio.TaskGroup() as handlers:
        stream = connection.jetstream()

        async def answer(call: Msg) -> None:
            subject = f"tokens.{call.headers['Nats-Msg-Id']}"
            receipts = []

            async def write(text: str) -> None:
                receipts.append(await stream.publish_async(subject, text.encode()))

            await behaviour.answer(call.data.decode(), write)
            await write("")  # It ends the answer.
            for receipt in receipts:
                await receipt
            await call.ack()

        async def on_call(call: Msg) -> None:
            handlers.create_task(answer(call))

        async def on_message(message: Msg) -> None:
            behaviour.receive(message.data)

        await stream.add_stream(name="calls", retention=RetentionPolicy.WORK_QUEUE)
        await stream.add_stream(name="tokens", subjects=["tokens.*"])
        await stream.add_stream(name="messages")
        await stream.subscribe("calls", durable="agent", cb=on_call, manual_ack=True)
        await stream.subscribe("messages", durable="agent", cb=on_message)
        yield
