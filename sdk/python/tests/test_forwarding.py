"""A handler that passes its own context id on to another agent."""

import asyncio

import pytest


@pytest.mark.parametrize("in_background", [False, True])
async def test_users_with_one_context_id_stay_apart(world, in_background):
    remembered, ended, background = asyncio.Queue(), asyncio.Queue(), []

    async def remember(call):
        return "".join(message.text for message in await call.history())

    async def forward(call):
        if in_background:
            await ended.get()
        answer = await front.call(memory.address, call.text, context_id=call.context_id)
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
