"""Uses of asyncio that are known to break the replays of durable runtimes."""

import asyncio
import contextlib
import random

import pytest

import aether
from test_journal import fail, replying, start
from world import asked, forever, read_until


async def branch(call: aether.Call, name: str) -> str:
    for number in range(2):
        await call.step(f"{name}{number}", asyncio.sleep, random.random() / 100)
    return name


async def as_completed(call: aether.Call) -> list[str]:
    """It starts its coroutines in the order of a set."""
    return [await done for done in asyncio.as_completed([branch(call, n) for n in "abcdef"])]


async def wait_and_cancel(call: aether.Call) -> list[str]:
    tasks = {asyncio.create_task(branch(call, name)) for name in "abcdef"}
    done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for task in pending:
        task.cancel()
    return [task.result() for task in done]


async def semaphore(call: aether.Call) -> list[str]:
    slots, ended = asyncio.Semaphore(2), []

    async def limited(name: str) -> None:
        async with slots:
            ended.append(await branch(call, name))

    await asyncio.gather(*map(limited, "abcdef"))
    return ended


async def cancelled_timer(call: aether.Call) -> list[str]:
    timer = asyncio.create_task(call.sleep(3600))
    name = await branch(call, "a")
    timer.cancel()
    return [name]


async def shield(call: aether.Call) -> list[str]:
    protected = asyncio.create_task(branch(call, "a"))
    with contextlib.suppress(TimeoutError):
        async with call.timeout(0.01):
            return [await asyncio.shield(protected)]
    return ["late", await protected]


async def task_group(call: aether.Call) -> list[str]:
    undone = []

    async def compensating() -> None:
        try:
            await call.step("hangs", forever)
        finally:
            undone.append(await branch(call, "undo"))

    with pytest.raises(ExceptionGroup):  # noqa: PT012 - the group's exit raises it
        async with asyncio.TaskGroup() as group:
            group.create_task(compensating())
            group.create_task(call.step("fails", fail))
    return undone


@pytest.mark.parametrize(
    "idiom", [as_completed, wait_and_cancel, semaphore, cancelled_timer, shield, task_group]
)
async def test_replay_sees_what_the_first_run_saw(world, idiom):
    seen = []

    async def handle(call):
        seen.append(await idiom(call))
        await call.ask("Go?")

    await replying(await start(world, handle), "yes")
    first, replay = seen
    assert first == replay != []


async def test_retry_after_a_cancellation_continues_the_step_and_the_child(world):
    stopped = asyncio.Event()

    async def handle(call):
        async def work():
            await call.write("started")
            if call.attempt == 1:
                try:
                    await forever()
                finally:
                    stopped.set()

        if call.parent_id:
            return await call.step("work", work)
        await (await call.call(world.agent_address(), "", relay=True)).text()
        return " and done"

    answer = await start(world, handle)
    await read_until(answer, "started")
    await answer.cancel()
    await stopped.wait()
    await world.command("tasks", "retry", answer.id)
    assert await answer.text() == "started and done"


@pytest.mark.parametrize("timer", ["sleep", "timeout"])
async def test_equal_timers_stay_with_branches_whose_io_ends_in_another_order(world, caplog, timer):
    runs = []

    async def handle(call):
        runs.append(call)
        first, fetched = "ab"[len(runs) % 2], asyncio.Event()

        async def branch(name):
            await (asyncio.sleep(0.02) if name == first else fetched.wait())
            fetched.set()
            if timer == "sleep":
                await call.sleep(0.001)
            async with call.timeout(3600) if timer == "timeout" else contextlib.nullcontext():
                return (await call.ask(f"{name}?")).text

        return "".join(await asyncio.gather(branch("a"), branch("b")))

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    for _ in "ab":
        await answer.reply((await asked(answer)).message[0].upper())
    assert await answer.text() == "AB"
    assert "differs from its journal" not in caplog.text
