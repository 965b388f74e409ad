"""Generates handlers as JSON data, and interprets them.

A program is a block: a list of nodes `[kind, site, number, *blocks]`. The site is unique, and the
number selects a variant. `python programs.py FAMILY COUNT` prints programs for other SDKs.
"""

import asyncio
import contextlib
import copy
import json
import random
import sys
import zlib
from collections.abc import Awaitable, Container
from typing import Any, Protocol

import aether

Block = list[Any]

LEAVES = ["step", "step", "step", "child", "ask", "sleep", "write", "state", "hops", "share"]
PLAIN = ["if", "loop", "try", "try", "finally"]
BRANCHES = ["gather", "gather", "collect", "group", "race", "deadline", "lock", "lock"]
FAMILIES = {
    "durable": (LEAVES, PLAIN + BRANCHES),
    "timeout": ([*LEAVES, "timed", "timed"], PLAIN + BRANCHES),
    "sequential": ([*LEAVES, "timed", "pause", "pause"], PLAIN),
    "mutated": ([*LEAVES, "ask", "ask", "ask"], PLAIN + BRANCHES),
    "ties": (["step", "step", "hops", "share"], ["collect", "collect", "race", "lock"]),
    "independent": (["step", "step", "pause"], ["collect", "collect", "if", "loop", "try"]),
    "repeatable": (["step", "step", "step", "child", "ask", "sleep", "write"], [*PLAIN, "collect"]),
}
"""The kinds of leaves and of inner nodes. A mutated program changes between two runs.

The effects of a repeatable one do not depend on its timing.
"""

CHANGES = ["rename", "add", "drop", "move", "text", "bug"]

FAILURES = (aether.StepFailed, aether.CallFailed)


def generate(rng: random.Random, family: str, depth: int = 3) -> Block:
    block = []
    for _ in range(rng.randint(1, 3)):
        leaves, inner = FAMILIES[family]
        if rng.random() < (0, 0.35, 0.5, 0.85)[depth]:
            kind = rng.choice(inner)
            count = 1 if kind in ("loop", "lock", "deadline") else 2
        else:
            kind, count = rng.choice(leaves), 0
        blocks = [generate(rng, family, depth - 1) for _ in range(count)]
        block.append([kind, f"{rng.getrandbits(32):x}", rng.randrange(12), *blocks])
    return block


def blocks_of(block: Block) -> list[Block]:
    return [block] + [found for node in block for inner in node[3:] for found in blocks_of(inner)]


def mutate(rng: random.Random, program: Block) -> Block:
    """Returns the program after a deploy."""
    program = copy.deepcopy(program)
    for _ in range(rng.randint(1, 3)):
        block = rng.choice(blocks_of(program)[: rng.choice([2, 99])])
        at, leaf = rng.randrange(len(block) or 1), generate(rng, "mutated", 0)[0]
        match rng.choice(["insert", "replace", "drop", "reverse", "swap branches"]):
            case "insert":
                block.insert(at, leaf)
            case "replace":
                block[at : at + 1] = [leaf]
            case "drop":
                del block[at : at + 1]
            case "reverse":
                block.reverse()
            case "swap branches" if block:
                block[at][3:] = reversed(block[at][3:])
    return program


def change(rng: random.Random, program: Block, how: str, reached: Container[str]) -> Block:
    """Returns the program with one of CHANGES, at a step. It prefers a `reached` site."""
    program = copy.deepcopy(program)
    steps = [(block, node) for block in blocks_of(program) for node in block if node[0] == "step"]
    block, step = rng.choice([found for found in steps if found[1][1] in reached] or steps)
    at = block.index(step)
    match how:
        case "rename":
            step[0] = "renamed"
        case "drop":
            del block[at]
        case "move":
            others = [index for index in range(len(block)) if index != at]
            (block if others else program).insert(rng.choice(others or [0]), block.pop(at))
        case _:
            block.insert(at, [{"add": "step", "text": "write", "bug": "bug"}[how], "new", 11])
    return program


async def race(*branches: Any, until: str = asyncio.FIRST_COMPLETED) -> list[Any]:
    """Cancels the losers, and waits for them."""
    tasks = [asyncio.create_task(branch) for branch in branches]
    try:
        done, _ = await asyncio.wait(tasks, return_when=until)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    return [task.result() for task in tasks if task in done]


class Outside(Protocol):
    """The world on which a program has effects."""

    child_address: str

    async def pause(self) -> None: ...
    async def effect(self, run: "Interpreter", label: str) -> str: ...


class Interpreter:
    """One run of a program.

    `seen` is a digest of all that a branch has seen, and decides its control flow. The label of an
    operation is "PLACE SEEN", and its result is "LABEL=RANDOM".
    """

    def __init__(self, call: aether.Call, outside: Outside) -> None:
        self.call = call
        self.crashed = False
        self.begun: set[str] = set()
        self.results: dict[str, str] = {}
        self.asking: list[str] = []
        self.text = ""
        self._outside = outside
        self._lock = asyncio.Lock()
        self._shared = 0

    async def block(self, nodes: Block, seen: int = 0, path: str = "", locked: bool = False) -> int:
        for node in nodes:
            kind, site, number, *blocks = node
            if blocks:
                value = await self._inner(node, seen, path, locked)
            else:
                value = await self._leaf(kind, site + path, number, seen)
            if site != "new":  # An added node leaves the control flow as it is.
                seen = zlib.crc32(json.dumps([seen, value], default=lambda _: "failure").encode())
        return seen

    async def _leaf(self, kind: str, place: str, number: int, seen: int) -> Any:
        label = f"{place} {seen}"
        match kind:
            case "bug":
                raise NameError("a planned bug")
            case "step" | "renamed":
                name = place if kind == "step" else f"renamed {place}"
                return await self._observe(label, self.call.step(name, self._step, place, label))
            case "child":
                return await self._observe(label, self._child(str(number % 2), label))
            case "ask":  # It shows an action, and asks in words that do not name it.
                await self._leaf("step" if number % 2 else "write", f"show-{place}", 11, seen)
                return await self._observe(f"?{label}", self._ask(f"?{label}", place, number > 9))
            case "sleep":
                await self.call.sleep(seconds(number))
            case "write":
                text = "." * number if number < 4 else f"{place}:{seen % 100} "
                await self.call.write(text)
                self.text += text
            case "state":
                return [key async for key, _ in self.call.state.items()]
            case "hops":
                for _ in range(number // 2):
                    await asyncio.sleep(0)
            case "pause":
                await self._outside.pause()
            case "share":
                self._shared += 1
                return self._shared
            case "timed":
                kinds = [["step"], ["child"], ["step", "child"]][number // 4]
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(seconds(number)):
                        return await self.block([[k, place + k, number] for k in kinds], seen)
        return None

    async def _inner(self, node: Block, seen: int, path: str, locked: bool) -> Any:
        kind, _, number, *blocks = node

        def run(nodes: Block, seen: int = seen, path: str = path, locked: bool = locked) -> Any:
            return self.block(nodes, seen, path, locked)

        match kind:
            case "if":
                return await run(blocks[seen % 2])
            case "loop":
                return await run(blocks[0], await run(blocks[0], path=path + "/0"), path + "/1")
            case "try":
                try:
                    return await run(blocks[0])
                except FAILURES:
                    return await run(blocks[1], seen + 1)
            case "finally":
                try:
                    seen = await run(blocks[0])
                finally:
                    seen = await run(blocks[1], seen)
                return seen
            case "lock":
                async with contextlib.nullcontext() if locked else self._lock:
                    self._shared += 1
                    return await run(blocks[0], seen + self._shared, locked=True)
            case "gather" | "collect":
                return await asyncio.gather(*map(run, blocks), return_exceptions=kind == "collect")
            case "group":
                return await race(*map(run, blocks), until=asyncio.FIRST_EXCEPTION)
            case "race":
                return await race(*map(run, blocks))
            case "deadline" if number < 6:
                return await race(run(blocks[0]), self.call.sleep(seconds(number)))
            case "deadline":
                with contextlib.suppress(TimeoutError):
                    async with self.call.timeout(seconds(number)):
                        return await run(blocks[0])
        return None

    async def _observe(self, label: str, operation: Awaitable[str]) -> str:
        self.begun.add(label)
        self.results[label] = await operation
        return self.results[label]

    async def _step(self, place: str, label: str) -> str:
        await self.call.state.put(place, label)
        await self.call.write(f"{place};", name="steps")
        return await self._outside.effect(self, label)

    async def _child(self, content: str, label: str) -> str:
        address = self._outside.child_address
        return await (await self.call.call(address, content, metadata={"label": label})).text()

    async def _ask(self, label: str, place: str, keyed: bool) -> str:
        self.asking.append(label)
        try:
            return (await (self.call.ask("Go?", key=place) if keyed else self.call.ask("Go?"))).text
        finally:
            if not self.call.cancelled:
                self.asking.remove(label)


def seconds(number: int) -> float:
    return (0.002, 0.02, 0.06, 0.2)[number % 4]


if __name__ == "__main__":
    for seed in range(int(sys.argv[2])):
        print(json.dumps(generate(random.Random(seed), sys.argv[1])))
