"""The workloads, which are the same for every system. Each checks what it receives."""

import asyncio
import statistics
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Protocol, TypeAlias

CALLS_AT_ONCE = 32
MESSAGES_AT_ONCE = 256
MESSAGE_BYTES = 256
STEPS = 10
TOKENS = 200
TOKEN_EVERY = 0.02
WARM_UP = 10

Result: TypeAlias = dict[str, int]


class Caller(Protocol):
    def call(self, request: str) -> AsyncIterator[str]:
        """Yields the text of the answer, in pieces."""

    async def send(self, payload: bytes) -> None:
        """Returns when the message is stored."""


class Agent:
    """The behaviour of the called side."""

    def __init__(self) -> None:
        self._received: set[int] = set()

    def receive(self, payload: bytes) -> None:
        self._received.add(int(payload))

    async def answer(self, request: str, write: Callable[[str], Awaitable[object]]) -> None:
        match request.split():
            case ["stream", begin]:
                for index in range(TOKENS):
                    await asyncio.sleep(float(begin) + index * TOKEN_EVERY - time.monotonic())
                    await write(f"{index}:{time.monotonic_ns()} ")
            case ["await", count]:
                while len(self._received) < int(count):  # noqa: ASYNC110
                    await asyncio.sleep(0.001)
                self._received.clear()
                await write(request)
            case _:
                await write(request)


def steps_of(cell: str) -> int:
    return STEPS if cell in ("steps", "default-steps", "argument-steps") else 0


def arguments_of(cell: str) -> dict[str, object]:
    """Returns what one call gives each of its steps."""
    if cell != "argument-steps":
        return {}
    return {"messages": [{"role": "user", "content": f"{index:200}"} for index in range(50)]}


async def empty(messages: object = None) -> None:
    """Is the function of each step."""


async def _echo(caller: Caller, request: object) -> int:
    """Makes a call, and returns the nanoseconds to its first text."""
    began, first, answer = time.monotonic_ns(), 0, ""
    async for text in caller.call(str(request)):
        first = first or time.monotonic_ns() - began
        answer += text
    if answer != str(request):
        raise ValueError(f"the answer to {request!r} is {answer!r}")
    return first


async def _begin(caller: Caller) -> int:
    for index in range(WARM_UP):
        await _echo(caller, index)
    print("begin", flush=True)
    return time.monotonic_ns()


async def each(count: int, at_once: int, work: Callable[[int], Awaitable[object]]) -> None:
    indexes = iter(range(count))

    async def lane() -> None:
        for index in indexes:
            await work(index)

    await asyncio.gather(*(lane() for _ in range(at_once)))


async def tokens(caller: Caller, answers: int) -> Result:
    await _begin(caller)
    begin = time.monotonic() + 1  # All handlers run by then.
    latencies: list[int] = []

    async def read(answer: int) -> None:
        indexes = []
        async for text in caller.call(f"stream {begin + answer * TOKEN_EVERY / answers}"):
            now = time.monotonic_ns()
            for token in text.split():
                index, written = token.split(":")
                indexes.append(int(index))
                latencies.append(now - int(written))
        if indexes != list(range(TOKENS)):
            raise ValueError(f"answer {answer} has the tokens {indexes}")

    await each(answers, answers, read)
    return {"nanoseconds": statistics.median_low(latencies), "count": len(latencies)}


async def first_token(caller: Caller, count: int) -> Result:
    await _begin(caller)
    latencies = [await _echo(caller, index) for index in range(count)]
    return {"nanoseconds": statistics.median_low(latencies), "count": count}


async def calls(caller: Caller, count: int) -> Result:
    began = await _begin(caller)
    await each(count, CALLS_AT_ONCE, lambda index: _echo(caller, index))
    return {"nanoseconds": time.monotonic_ns() - began, "count": count}


async def messages(caller: Caller, count: int) -> Result:
    began = await _begin(caller)
    await each(count, MESSAGES_AT_ONCE, lambda index: caller.send(b"%*d" % (MESSAGE_BYTES, index)))
    await _echo(caller, f"await {count}")
    return {"nanoseconds": time.monotonic_ns() - began, "count": count}


CELLS: dict[str, Callable[[Caller, int], Awaitable[Result]]] = {
    "token-1": tokens,
    "token-200": tokens,
    "first-token": first_token,
    "python-calls": calls,
    "messages": messages,
    "steps": calls,
}
