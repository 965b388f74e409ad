"""Makes the calls of turncost_test.go: turns.py ADDR ECHO_TOKEN CHAT_TOKEN CALLER_TOKEN.

Each line "POOL CONVERSATION" starts a call. Before the first token, the agent prints the call's id
and the client's round trips, and waits for another line. The caller prints the id at the end.
"""

import asyncio
import math
import sys
import time
from typing import Any

import chat
import conversations

import aether
from aether import langgraph
from aether import proto as pb
from aether._connection import confirmation
from aether._connection.link import Link

_exchange, _chat_tokens = Link.exchange, conversations.chat_tokens


class SlowClockLoop(asyncio.SelectorEventLoop):
    """Keeps a busy machine from firing the timers that store output early."""

    def time(self) -> float:
        return time.monotonic() / 100


class Trips:
    """Counts the longest chain of requests in which each was sent after the last one's response."""

    def __init__(self) -> None:
        self.call_id = ""
        self.answered = 0

    async def exchange(self, link: Link, key: str, frame: pb.UpstreamMessage) -> Any:
        if frame.HasField("create_task"):
            self.answered = 1  # The way from the caller to the agent.
            return await _exchange(link, key, frame)
        self.call_id, number = frame.task_op.task_id or self.call_id, self.answered + 1
        response = await _exchange(link, key, frame)
        self.answered = max(self.answered, number)
        return response

    def report(self) -> None:
        """Blocks the event loop, so that the test counts no later request."""
        print(self.call_id, self.answered + 1, flush=True)  # With the token's way to the caller.
        input()


async def main(addr: str, echo_token: str, chat_token: str, caller_token: str) -> None:
    trips = Trips()

    def chat_tokens(turn: int) -> list[str]:
        trips.report()
        return _chat_tokens(turn)

    async def exchange(link: Link, key: str, frame: pb.UpstreamMessage) -> Any:
        return await trips.exchange(link, key, frame)

    async def echo(call: aether.Call) -> None:
        trips.report()
        await call.write(call.text)

    Link.exchange, conversations.chat_tokens = exchange, chat_tokens
    confirmation._TRUST_FOR = math.inf  # A slow turn would ask whether it still runs.
    async with (
        aether.connect(addr=addr, agent="shop/echo/1", token=echo_token) as echo_agent,
        aether.connect(addr=addr, agent="shop/chat/1", token=chat_token) as chat_agent,
        aether.connect(addr=addr, agent="shop/caller/1", token=caller_token) as caller,
    ):
        echo_agent.serve(echo, resumable=True)
        langgraph.serve(chat_agent, chat.graph().compile())
        while line := await asyncio.to_thread(sys.stdin.readline):
            pool, conversation = line.split()
            answer = await caller.call(
                f"tb::shop::{pool}", "hi", context_id=conversation, live=True
            )
            await answer.text()
            print(answer.id, flush=True)


if __name__ == "__main__":
    with asyncio.Runner(loop_factory=SlowClockLoop) as runner:
        runner.run(main(*sys.argv[1:]))
