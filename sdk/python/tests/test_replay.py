"""Random handlers that are interrupted at random points give the text of an undisturbed run.

AETHER_TEST_SEEDS sets the number of seeds.
"""

import asyncio
import collections
import itertools
import os
import random

import pytest

import aether
from world import crash

FAULTS = 4
"""The interruptions of one run. A fifth loss without a new step would fail the call."""


def script(rng, names, depth=0):
    """Returns a random list of actions, each with a unique name."""
    kinds = ["write", "step", "step", "failure", "steps", "ask", "sleep"]
    kinds += ["child", "relay"] if depth < 2 else []
    return [
        [
            kind,
            f"é{next(names)}",
            script(rng, names, depth + 1) if kind in ("child", "relay") else [],
        ]
        for kind in rng.choices(kinds, k=8 if depth == 0 else 3)
    ]


def expected(actions):
    """Returns the text of an undisturbed run."""
    texts = {
        "write": "{0};",
        "step": "({0}){0}",
        "failure": "!",
        "steps": "{0}a{0}b",
        "ask": "re {0}",
    }
    return "".join(
        texts.get(kind, "").format(name) + expected(inner) for kind, name, inner in actions
    )


def count(actions):
    return sum(1 + count(inner) for _, _, inner in actions)


class Agent:
    """Runs scripts, and reports each point at which it can be interrupted."""

    def __init__(self, address, points):
        self.address = address
        self.points = points
        self.passed = 0
        self.faults = asyncio.Queue()
        self.returned = set()
        """The steps whose result has reached a handler."""
        self.repeated = []
        self.calls = collections.defaultdict(set)

    async def point(self):
        self.passed += 1
        if self.passed in self.points:
            self.faults.put_nowait(self.points[self.passed])
            await asyncio.sleep(self.passed % 3 * 0.03)

    async def step(self, call, name, *, writes=False, fails=False):
        async def work():
            if name in self.returned:
                self.repeated.append(name)
            for piece in ("(", name, ")") if writes else ("",):
                await call.write(piece)
                await self.point()
            if fails:
                raise ValueError(name)
            return name

        try:
            result = await call.step(name, work)
        except aether.StepFailed:
            result = "!"
        self.returned.add(name)
        return result

    async def handle(self, call):
        assert call.attempt == 1
        for kind, name, inner in call.json():
            await self.point()
            await call.write(await self.act(call, kind, name, inner))

    async def act(self, call, kind, name, inner):
        match kind:
            case "write":
                return f"{name};"
            case "step" | "failure":
                return await self.step(call, name, writes=True, fails=kind == "failure")
            case "steps":
                return "".join(await asyncio.gather(*(self.step(call, name + s) for s in "ab")))
            case "ask":
                return (await call.ask(name)).text
            case "sleep":
                return await call.sleep(0.001) or ""
            case _:
                child = await call.call(self.address, inner, relay=kind == "relay")
                self.calls[name].add(child.id)
                text = await child.text()
                return "" if kind == "relay" else text


async def converse(answer):
    """Replies to each question, and returns the text and the questions."""
    questions = []
    while True:
        try:
            return await answer.text(), questions
        except aether.InputRequired as question:
            questions.append(question.message)
            await answer.reply(f"re {question.message}")


@pytest.mark.parametrize("seed", range(int(os.environ.get("AETHER_TEST_SEEDS", "4"))))
async def test_interrupted_run_gives_the_text_of_an_undisturbed_one(world, seed):
    rng, user, proxy = random.Random(seed), await world.user(), await world.proxy()
    actions = script(rng, itertools.count())
    faults = rng.choices(["crash", "close", "force", "cut"], k=FAULTS)
    agent = Agent(
        world.agent_address(),
        dict(zip(rng.sample(range(1, 3 * count(actions)), FAULTS), faults, strict=True)),
    )

    async def start():
        client = await world.agent(addr=proxy.addr, wait_for_identity=60)
        client.serve(agent.handle, resumable=True)
        return client

    async def interrupt(client):
        while fault := await agent.faults.get():
            if fault == "cut":
                proxy.cut()
                continue
            await (crash(client) if fault == "crash" else client.close(60 * (fault == "close")))
            client = await start()

    interrupting = asyncio.create_task(interrupt(await start()))
    try:
        text, questions = await converse(await user.call(agent.address, actions, context_id="c"))
    finally:
        agent.faults.put_nowait(None)
        await interrupting
    assert text == expected(actions)
    assert (agent.repeated, len(set(questions))) == ([], len(questions))
    assert all(len(ids) == 1 for ids in agent.calls.values())
    (record,) = [record async for record in user.conversation("c")]
    assert "".join(m.text for m in record.messages if m.role == "agent" and not m.question) == text
