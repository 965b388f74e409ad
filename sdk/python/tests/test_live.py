"""Live output, and the frames of a short call."""

import asyncio

import pytest

import aether
from aether._calls import live as _live
from aether._connection import batch
from world import asked, crash, read_until, until


@pytest.fixture
def no_timed_appends(monkeypatch):
    """Only the first write of a turn is stored before the turn ends."""
    monkeypatch.setattr(_live.LiveWriter, "interval", 3600)


async def ahead(world, agent, user):
    """Returns an answer with the stored "one " and the unstored "two ", and its handler's queue."""
    words = asyncio.Queue()

    @agent.serve(resumable=True)
    async def dictate(call):
        while word := await words.get():
            await call.write(word)

    answer = await user.call(agent.address, "", live=True)
    events = aiter(answer)
    await anext(events)
    words.put_nowait("one ")
    await read_until(await (await world.user()).attach(answer.id), "one ")
    words.put_nowait("two ")
    while (event := await anext(events)).text != "two ":
        pass
    assert event.seq == 0
    await events.aclose()
    return answer, words


async def output(answer):
    return [e.text or e.kind async for e in answer if e.kind != "status"]


async def test_cancellation_resets_unstored_text(world, no_timed_appends):
    answer, _ = await ahead(world, await world.agent(), await world.user())
    await answer.cancel()
    assert answer.partial_text == "one two "
    with pytest.raises(aether.CallCancelled):
        await answer.text()
    assert answer.partial_text == "one "


async def test_reader_ahead_outlasts_its_gateway(own_world, no_timed_appends):
    world = await own_world()
    addr = (await world.proxy()).addr
    answer, words = await ahead(world, await world.agent(addr=addr), await world.user(addr=addr))
    world.gateway.stop()
    await asyncio.to_thread(world.gateway.start)
    words.put_nowait("three")
    words.put_nowait("")
    assert await output(answer) == ["three"]


async def test_crash_of_the_worker_costs_one_reset(world, no_timed_appends):
    agent = await world.agent()
    answer, _ = await ahead(world, agent, await world.user())
    await crash(agent)
    (await world.agent(wait_for_identity=30)).serve(lambda call: "one 2", resumable=True)
    assert await output(answer) == ["reset", "one ", "2"]


async def test_live_and_stored_readers_agree(world):
    agent, user = await world.agent(), await world.user()

    @agent.serve(resumable=True)
    async def mix(call):
        for i in range(600):
            await call.write(f"{i}é " * (5000 if i % 250 == 9 else 1), name="" if i % 7 else "x")
            if i % 50 == 20:
                await call.step(str(i), call.write_data, [i])
            if i == 300:
                await call.ask("More?")

    answer = await user.call(agent.address, "", live=True)
    await asked(answer)
    await answer.reply("yes")
    late = await user.attach(answer.id, live=True)
    for read in await asyncio.gather(output(answer), output(answer), output(late)):
        assert "reset" not in read
    assert answer.partial_text == late.partial_text == await (await user.attach(answer.id)).text()


async def test_short_call_needs_three_requests(world, monkeypatch):
    agent, user = await world.agent(), await world.user()

    @agent.serve
    async def echo(call):
        await call.write(call.text)

    await (await user.call(agent.address, "first")).text()
    frames, encode = [], batch.encode
    monkeypatch.setattr(batch, "encode", lambda frame: frames.append(frame) or encode(frame))
    assert await (await user.call(agent.address, "hello")).text() == "hello"
    assert [f.WhichOneof("payload") for f in frames] == ["create_task", "task_op", "task_op"]


async def test_unread_answer_gives_up_its_subscription(world):
    user = await world.user()
    answer = await user.call(world.agent_address(), "")
    await until(lambda: asyncio.sleep(0.05, not user._feeds._feeds))
    await world.serving(lambda call: "late")
    assert await answer.text() == "late"


async def test_write_yields_only_if_the_handler_has_not(world):
    agent, user = await world.agent(), await world.user()

    async def yields(call):
        ran = []
        asyncio.get_running_loop().call_soon(ran.append, True)
        await call.write("", name="probe")
        return bool(ran)

    @agent.serve
    async def probe(call):
        busy = [await yields(call) for _ in range(3)]
        await asyncio.sleep(0)
        return str([*busy, await yields(call)])

    assert await (await user.call(agent.address, "")).text() == "[False, True, True, False]"


async def test_unawaited_writes_keep_their_order(world):
    agent, user = await world.agent(), await world.user()

    @agent.serve
    async def careless(call):
        writes = [asyncio.create_task(call.write("a"))]
        loop = asyncio.get_running_loop()
        loop.call_soon(lambda: writes.append(asyncio.create_task(call.write("c"))))
        await asyncio.create_task(call.write("b"))
        await asyncio.gather(*writes)

    assert await (await user.call(agent.address, "")).text() == "abc"
