"""A database that returns to an earlier state."""

import asyncio
import shutil

import pytest

import aether


def restart_after_copying(gateway, source, target):
    gateway.stop()
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target)
    gateway.start()


async def test_reply_to_a_lost_question_answers_no_other(own_world):
    world = await own_world()
    gateway, proxy, price = world.gateway, await world.proxy(), 10
    data, backup = gateway.directory / "data", gateway.directory / "backup"

    async def pay(call):
        amount = await call.step("quote", lambda: price)
        await call.write(f"It costs {amount}. ")
        return (await call.ask(f"Pay {amount}?")).text

    async def question(answer):
        with pytest.raises(aether.InputRequired) as asked:
            await answer.text()
        return asked.value

    user = await world.user(addr=proxy.addr)
    answer = await user.call(world.agent_address(), "go")
    await asyncio.to_thread(restart_after_copying, gateway, data, backup)
    agent = await world.agent(addr=proxy.addr)
    agent.serve(pay, resumable=True)
    lost = await question(answer)
    listed = await anext(user.questions())
    price = 9000
    await asyncio.to_thread(restart_after_copying, gateway, backup, data)

    window = await user.attach(answer.id)
    assert (await question(window)).id == lost.id
    with pytest.raises(aether.StaleQuestion):
        await answer.reply("yes", question=lost.id)
    with pytest.raises(aether.StaleQuestion):
        await listed.reply("yes")
    with pytest.raises(aether.StaleQuestion):
        await window.reply("yes", question=lost.id, question_token=lost.token)
    assert (await question(answer)).message == "Pay 9000?"
    await answer.reply("no")
    assert await answer.text() == "It costs 9000. no"


@pytest.mark.parametrize("resumable", [True, False], ids=["resumable parent", "plain parent"])
async def test_lost_children_keep_their_step_keys(own_world, resumable):
    world = await own_world()
    gateway, proxy, charges = world.gateway, await world.proxy(), []
    data, backup = gateway.directory / "data", gateway.directory / "backup"

    async def bank(call):
        await call.step("charge", lambda: charges.append((call.id, call.step_key)))

    async def shop(call):
        for options in {}, {}, {"key": "invoice"}:
            await (await call.call(world.agent_address("bank"), "5", **options)).text()

    user = await world.user(addr=proxy.addr)
    answer = await user.call(world.agent_address(), "go")
    for source, target in (data, backup), (backup, data):
        await asyncio.to_thread(restart_after_copying, gateway, source, target)
        agents = await world.serving(bank, "bank"), await world.serving(shop, resumable=resumable)
        await (await user.attach(answer.id)).text()
        for agent in agents:
            await agent.close()
    ids, keys = zip(*charges, strict=True)
    assert (len(set(ids)), len(set(keys))) == (6, 3)
    assert keys[:3] == keys[3:]
