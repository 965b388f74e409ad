"""Another user's call asks a waiting parent for its slot, which must not change the result."""

import asyncio

import pytest

from aether._journal.native import may_have_timer
from aether._worker.turn import Turn
from world import read_until, take


@pytest.fixture
def requests(monkeypatch):
    """Gets an item whenever the gateway has asked a parent for its slot."""
    seen, yield_slot = asyncio.Queue(), Turn.yield_slot

    def observe(turn, **options):
        yield_slot(turn, **options)
        seen.put_nowait(turn)

    monkeypatch.setattr(Turn, "yield_slot", observe)
    return seen


async def crowd(world, parent, impl="bot"):
    """Runs a parent in an agent's only slot. Returns its answer and that of a queued call."""
    alice, bob, started = await world.user(), await world.user("bob"), asyncio.Event()

    async def handle(call):
        started.set()
        return call.text or await parent(call)

    agent = await world.serving(handle, impl, concurrency=1)
    answer = await alice.call(agent.address, "")
    await started.wait()
    return answer, await bob.call(agent.address, "bob")


async def echo(call):
    return call.text


async def with_timeout(reading, seconds):
    async with asyncio.timeout(seconds):
        await reading


async def with_wait(reading, seconds):
    await asyncio.wait([reading], timeout=seconds)


async def with_race(reading, seconds):
    sleeping = asyncio.create_task(asyncio.sleep(seconds))
    await asyncio.wait([reading, sleeping], return_when=asyncio.FIRST_COMPLETED)


async def with_polling(reading, seconds):
    for _ in range(seconds * 100):
        await asyncio.wait([reading], timeout=0.01)


async def test_native_timeouts_fire_although_calls_wait_for_the_slot(world):
    async def check(limit):
        async def parent(call):
            child = await call.call(world.agent_address("offline"), "")
            reading = asyncio.create_task(child.text())
            await asyncio.gather(limit(reading, 3), return_exceptions=True)
            reading.cancel()
            return "fallback"

        answer, queued = await crowd(world, parent, limit.__name__)
        assert await queued.text() == "bob"
        assert (await answer.info()).status != "waiting_dependency", limit.__name__
        assert await answer.text() == "fallback"

    limits = with_timeout, asyncio.wait_for, with_wait, with_race, with_polling
    await asyncio.gather(*map(check, limits))


async def test_parent_warns_once_and_leaves_when_its_timer_is_gone(world, requests, caplog):
    timers = []

    async def parent(call):
        timers.append(asyncio.create_task(asyncio.sleep(3600)))
        await (await call.call(world.agent_address("offline"), "")).text()

    _, queued = await crowd(world, parent)
    await take(requests, 2)
    assert (await queued.info()).status == "queued"
    timers[0].cancel()
    assert await queued.text() == "bob"
    assert caplog.text.count("call.timeout") == 1


def test_loop_that_hides_its_timers_may_have_one():
    assert may_have_timer(asyncio.AbstractEventLoop(), turn=None)


async def test_children_keep_their_order_and_only_the_handlers_timers_count(world):
    async def keep_alive():
        asyncio.get_running_loop().call_later(3600, list)

    async def parent(call):
        await call.step("connect", keep_alive)
        children = [await call.call(world.agent_address(name), name * 4) for name in "abc"]
        async with call.timeout(3600):
            for text in asyncio.as_completed([child.text() for child in children]):
                await call.write(await text + " ")

    await world.serving(echo, "c")
    answer, queued = await crowd(world, parent)
    await read_until(answer, "cccc ")
    assert await queued.text() == "bob"
    await world.serving(echo, "b")
    await read_until(answer, "bbbb ")
    await world.serving(echo, "a")
    assert await answer.text() == "cccc bbbb aaaa "


async def test_timeout_that_has_fired_stays_so_after_the_child_has_ended(world):
    payments = []

    async def parent(call):
        child = await call.call(world.agent_address("late"), "child")
        try:
            source = await asyncio.wait_for(child.text(), 0.1)
        except TimeoutError:
            source = "fallback"
        await call.step(f"pay {source}", payments.append, source)
        await call.write(f"I used {source}. ")
        await child.text()
        await call.sleep(0.01)
        return "Finished."

    answer, queued = await crowd(world, parent)
    assert await queued.text() == "bob"
    await world.serving(echo, "late")
    assert await answer.text() == "I used fallback. Finished."
    assert payments == ["fallback"]


@pytest.mark.parametrize("through", [None, "middle"])
async def test_parents_with_timers_leave_a_deadlock(world, through):
    user, both, arrived = await world.user(), asyncio.Barrier(2), set()

    async def handle(call):
        if call.parent_id:
            return "leaf"
        if call.id not in arrived:
            arrived.add(call.id)
            await both.wait()
        async with asyncio.timeout(3600):
            return await forward(call, through)

    async def forward(call, to=None):
        return await (await call.call(world.agent_address(to or call.text), call.text)).text()

    await world.serving(forward, "middle")
    a, b = [await world.serving(handle, impl, concurrency=1) for impl in "ab"]
    answers = [await user.call(a.address, "b"), await user.call(b.address, "a")]
    assert [await answer.text() for answer in answers] == ["leaf", "leaf"]
