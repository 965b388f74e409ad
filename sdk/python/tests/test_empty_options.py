"""Options whose empty value turns off a protection."""

import contextlib

import pytest

import aether


def warned(caplog):
    return [text.partition(" is empty")[0] for text in caplog.messages if " is empty" in text]


@pytest.fixture
async def listener(world):
    async def handle(call):
        await call.sleep(3600)

    worker = await world.worker()
    worker.serve(handle, resumable=True, messages=True)
    async for event in await (await world.user()).call(world.pool, ""):
        if event.status == "hibernated":  # The gateway knows the handler's options.
            break
    return world.pool


def refused_if(empty: bool) -> contextlib.AbstractContextManager[object]:
    refusal = pytest.raises(aether.InvalidArgument, match="key is empty")
    return refusal if empty else contextlib.nullcontext()


@pytest.mark.parametrize("value", [None, "a", ""])
async def test_options_of_a_caller(world, caplog, listener, value):
    agent = await world.agent()
    key, context = ({} if value is None else {name: value} for name in ("key", "context_id"))
    for _ in range(2):
        answer = await agent.call(listener, "hello", **context)
        with refused_if(value == ""):
            await agent.call(listener, "hello", **key)
        with refused_if(value == ""):
            await answer.send("more", **key)
        with refused_if(value == ""):
            await agent.tasks.create(**({"key": "b"} if value else key))
    assert warned(caplog) == (["call: context_id"] if value == "" else [])


@pytest.mark.parametrize("resumable", [False, True])
@pytest.mark.parametrize("key", [{}, {"key": ""}])
async def test_options_of_a_handler(world, listener, resumable, key):
    def handle(call):
        if call.data:  # The agent is its own tool.
            return {"content": []}
        with refused_if(bool(key)):
            call.tool(agent.address, "refund", **key)
        with refused_if(bool(key)):
            call.call(listener, "hello").send("more", **key)
        return "done"

    agent = await world.agent()
    agent.serve(handle, resumable=resumable)
    assert await (await (await world.user()).call(agent.address, "")).text() == "done"
