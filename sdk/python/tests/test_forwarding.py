"""A handler that passes its own context id on to another agent."""

import asyncio

import pytest

import aether.blocking


@pytest.mark.parametrize("suffix", ["", "/notes"])
@pytest.mark.parametrize("in_background", [False, True])
async def test_users_with_one_context_id_stay_apart(world, in_background, suffix):
    remembered, ended, background = asyncio.Queue(), asyncio.Queue(), []

    async def remember(call):
        return "".join(message.text for message in await call.history())

    async def forward(call):
        if in_background:
            await ended.get()
        answer = await front.call(memory.address, call.text, context_id=call.context_id + suffix)
        remembered.put_nowait(await answer.text())

    async def handle(call):
        if in_background:
            background.append(asyncio.create_task(forward(call)))
        else:
            await call.step("forward", forward, call)

    memory, front = await world.serving(remember, "memory"), await world.serving(handle)
    alice, bob = await world.user("alice"), await world.user("bob")
    for user, text, earlier in [(alice, "secret", ""), (bob, "hi", ""), (alice, "more", "secret")]:
        await (await user.call(front.address, text, context_id="chat-1")).text()
        ended.put_nowait(None)
        assert await remembered.get() == earlier


@pytest.mark.parametrize("context_id", ["chat-1", "1"])
async def test_users_stay_apart_in_a_thread_and_after_a_deletion(world, context_id):
    both_run = asyncio.Barrier(2)

    async def remember(call):
        return "".join(message.text for message in await call.history())

    def forward(call):
        client = aether.blocking.Client(front)
        return client.call(memory.address, call.text, context_id=call.context_id).text()

    async def handle(call):
        await both_run.wait()
        return await asyncio.get_running_loop().run_in_executor(None, forward, call)

    async def say(user, text):
        return await (await user.call(front.address, text, context_id=context_id)).text()

    memory, front = await world.serving(remember, "memory"), await world.serving(handle)
    alice, bob = await world.user("alice"), await world.user("bob")
    assert await asyncio.gather(say(alice, "secret"), say(bob, "hi")) == ["", ""]
    assert await asyncio.gather(say(alice, "a"), say(bob, "b")) == ["secret", "hi"]
    await alice.delete_conversation(context_id)
    assert await asyncio.gather(say(alice, "a"), say(bob, "b")) == ["", "hibhi"]
