"""Options whose empty value turns off a protection."""

import pytest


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


@pytest.mark.parametrize("value", [None, "a", ""])
async def test_options_of_a_caller(world, caplog, listener, value):
    agent = await world.agent()
    key, context = ({} if value is None else {name: value} for name in ("key", "context_id"))
    for _ in range(2):
        answer = await agent.call(listener, "hello", **key, **context)
        await answer.send("more", **key)
        await agent.tasks.create(**({"key": "b"} if value else key))
    expected = ["call: key", "call: context_id", "answer.send: key", "tasks.create: key"]
    assert warned(caplog) == (expected if value == "" else [])


@pytest.mark.parametrize("resumable", [False, True])
@pytest.mark.parametrize("key", [{}, {"key": ""}])
async def test_options_of_a_handler(world, caplog, listener, resumable, key):
    def handle(call):
        if call.data:  # The agent is its own tool.
            return {"content": []}
        call.tool(agent.address, "refund", **key)
        return call.call(listener, "hello").send("more", **key)

    agent = await world.agent()
    agent.serve(handle, resumable=resumable)
    await (await (await world.user()).call(agent.address, "")).text()
    assert warned(caplog) == (["call: key", "answer.send: key"] if key else [])
