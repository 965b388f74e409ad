"""Branches that change the same key of the state, while steps fail and workers crash."""

import asyncio
import collections
import contextlib
import random

import pytest

import aether
from world import crash, forever


async def append(call, item: str) -> str:
    items = (await call.state.get("items") or b"").decode() + item
    await call.state.put("items", items)
    return items


@pytest.mark.parametrize("second", ["step", "handler"])
@pytest.mark.parametrize("interruption", ["crash", "try", "attempt"])
async def test_change_that_another_branch_has_built_on_happens_once(world, second, interruption):
    added, stored, tries = asyncio.Event(), asyncio.Event(), []

    async def handle(call):
        async def first():
            tries.append(await append(call, "a"))
            added.set()
            if len(tries) == 1:
                await (forever() if interruption == "crash" else stored.wait())
                raise ConnectionError

        async def others():
            await call.step("gate", added.wait)
            await (
                call.step("second", append, call, "b") if second == "step" else append(call, "b")
            )
            await call.step("stored", lambda: None)
            stored.set()

        options = aether.StepOptions("first", attempts=2 if interruption == "try" else 1, backoff=0)
        await asyncio.gather(call.step(options, first), others())
        return await append(call, "c")

    agent = await world.serving(handle, attempts=2)
    answer = await (await world.user()).call(agent.address, "")
    if interruption == "crash":
        await stored.wait()
        await crash(agent)
        await world.serving(handle)
    assert await answer.text() == "abc"
    assert tries == ["a", "a"]


@pytest.mark.parametrize(("second_fails", "expected"), [(False, "ab"), (True, "a")])
async def test_step_repeats_while_the_one_that_built_on_it_runs(world, second_fails, expected):
    added, built, failed = asyncio.Event(), asyncio.Event(), asyncio.Event()

    async def handle(call):
        async def first():
            if built.is_set() and second_fails:
                await failed.wait()
            await append(call, "a")
            added.set()
            if not built.is_set():
                await built.wait()
                raise ConnectionError

        async def second():
            await added.wait()
            await append(call, "b")
            built.set()
            if second_fails:
                raise ConnectionError
            await repeated

        repeated = asyncio.create_task(call.step(aether.StepOptions("first", attempts=2), first))
        with contextlib.suppress(aether.StepFailed):
            await call.step("second", second)
        failed.set()
        await repeated
        return await append(call, "")

    agent = await world.serving(handle)
    assert await (await (await world.user()).call(agent.address, "")).text() == expected


@pytest.mark.parametrize("seed", range(12))
async def test_tickets_are_those_of_an_undisturbed_run(world, seed):
    """Each step draws three numbers from one counter, under a lock."""
    rng, crashes, failures = random.Random(seed), asyncio.Queue(), collections.Counter()
    points = [(name, draw) for name in "abcd" for draw in range(3)]
    fail_at, crash_at = set(rng.sample(points, 3)), set(rng.sample(points, 2))

    async def handle(call):
        lock = asyncio.Lock()

        async def draw(name):
            tickets = []
            for number in range(3):
                async with lock:
                    tickets.append(int(await call.state.get("counter") or 0))
                    await call.state.put("counter", str(tickets[-1] + 1))
                await asyncio.sleep(rng.choice([0, 0.002, 0.02]))
                if (name, number) in crash_at:
                    crash_at.remove((name, number))
                    crashes.put_nowait(name)
                    await forever()
                if (name, number) in fail_at:
                    fail_at.remove((name, number))
                    failures[name] += 1
                    raise ConnectionError
            return tickets

        options = (aether.StepOptions(name, attempts=4, backoff=0.01) for name in "abcd")
        drawn = await asyncio.gather(*(call.step(o, draw, o.name) for o in options))
        return (
            f"{sorted(t for tickets in drawn for t in tickets)} {await call.state.get('counter')}"
        )

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    for _ in range(2):
        await crashes.get()
        await crash(agent)
        agent = await world.serving(handle)
    assert await answer.text() == f"{list(range(12))} b'12'"
    assert failures.total() == 3
