"""The workloads of calls in conversations. Each checks every answer."""

import functools
import statistics
import time
import uuid
from collections.abc import Callable
from typing import Protocol

import workloads

CHILDREN = 100
TURNS = 5
TURNS_AT_ONCE = 16
TURNS_AROUND = 20
TURNS_IN_ROUND = 4
"""A deployment has ten rounds, which together cover TURNS_AROUND on both sides."""
CHAT_CELLS = ("turn", "turns", "long-chat", "paced-turns", "guarded-turn")
SLEEP = 0.2


class Caller(Protocol):
    async def converse(self, conversation: str, request: str) -> str:
        """Returns the whole answer of a call in a conversation."""


_warm: set[Caller] = set()
_next_turn: dict[Caller, int] = {}


def chat_tokens(turn: int) -> list[str]:
    """Returns the answer of a turn, counted from 1. Only an agent with its history can give it."""
    return [f"{turn}.{index} " for index in range(20)]


def paced_tokens(turn: int) -> list[str]:
    return [f"{turn}.{index} " for index in range(100)]


async def _measure(
    caller: Caller,
    count: int,
    *,
    at_once: int,
    expected: Callable[[int], str] = str,
    length: int = TURNS,
    warm_up: int = TURNS,
) -> workloads.Result:
    """Returns the median time of a call if they run one at a time, and otherwise the total time."""
    latencies: list[int] = []

    async def converse(turns: int) -> None:
        conversation = uuid.uuid4().hex
        for turn in range(1, turns + 1):
            sent = time.monotonic_ns()
            answer = await caller.converse(conversation, str(turn))
            latencies.append(time.monotonic_ns() - sent)
            if answer != expected(turn):
                raise ValueError(f"the answer of turn {turn} is {answer!r}")

    if caller not in _warm:
        await workloads.each(at_once, at_once, lambda _: converse(warm_up))
        _warm.add(caller)
    latencies.clear()
    print("begin", flush=True)
    began = time.monotonic_ns()
    lengths = [min(length, count - first) for first in range(0, count, length)]
    await workloads.each(len(lengths), at_once, lambda index: converse(lengths[index]))
    took = statistics.median_low(latencies) if at_once == 1 else time.monotonic_ns() - began
    return {"nanoseconds": took, "count": len(latencies)}


def _chat_answer(turn: int) -> str:
    return "".join(chat_tokens(turn))


async def _long_chat(caller: Caller, middle: int) -> workloads.Result:
    """Measures the next few of the turns around one turn of a conversation."""

    async def converse(conversation: str, turns: range) -> None:
        for turn in turns:
            answer = await caller.converse(conversation, str(turn))
            if answer != _chat_answer(turn):
                raise ValueError(f"the answer of turn {turn} is {answer!r}")

    if caller not in _next_turn:
        around = min(TURNS_AROUND, middle)
        _next_turn[caller] = middle - around + 1
        await converse("warm-up", range(1, 2 * around + 1))
        await converse("long", range(1, _next_turn[caller]))
    measured = range(_next_turn[caller], _next_turn[caller] + TURNS_IN_ROUND)
    _next_turn[caller] = measured.stop
    print("begin", flush=True)
    began = time.monotonic_ns()
    await converse("long", measured)
    return {"nanoseconds": time.monotonic_ns() - began, "count": len(measured)}


async def _paced_turns(caller: Caller, count: int) -> workloads.Result:
    """A turn takes two seconds, so the conversations are short."""

    def answer(turn: int) -> str:
        return "".join(paced_tokens(turn))

    return await _measure(
        caller, count, at_once=TURNS_AT_ONCE, expected=answer, length=2, warm_up=1
    )


async def _sleep(caller: Caller, count: int) -> workloads.Result:
    """Returns how much longer than its sleep the median call takes."""
    result = await _measure(caller, count, at_once=1, warm_up=1)
    result["nanoseconds"] -= int(SLEEP * 1e9)
    if result["nanoseconds"] < 0:
        raise ValueError("the sleeps have ended early")
    return result


CELLS = {
    "paced-turns": _paced_turns,
    "sleep": _sleep,
    "argument-steps": functools.partial(_measure, at_once=workloads.CALLS_AT_ONCE),
    "long-chat": _long_chat,
    "default-calls": functools.partial(_measure, at_once=workloads.CALLS_AT_ONCE),
    "default-latency": functools.partial(_measure, at_once=1),
    "default-steps": functools.partial(_measure, at_once=workloads.CALLS_AT_ONCE),
    "children": functools.partial(_measure, at_once=1, expected=lambda turn: str(turn) * CHILDREN),
    "turn": functools.partial(_measure, at_once=1, expected=_chat_answer),
    "guarded-turn": functools.partial(_measure, at_once=1, expected=_chat_answer),
    "turns": functools.partial(_measure, at_once=TURNS_AT_ONCE, expected=_chat_answer),
}
