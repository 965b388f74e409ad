"""Uses each part of the Python SDK, and checks the results."""

import asyncio
import sys
from collections.abc import Awaitable

import aether

agent_token, worker_token = sys.argv[1:]
POOL = "tb::acme::py-pool"


async def raised(kind: type[aether.AetherError], operation: Awaitable[object]) -> str:
    try:
        await operation
    except kind as error:
        return error.message
    raise AssertionError(f"no {kind.__name__}")


async def messages(agent: aether.Client) -> None:
    offline = {"agent": "acme/py-boss/2", "token": agent_token}
    to = "ag::acme::py-boss::2"
    for duplicate in (False, True):
        receipt = await agent.send(to, "one", message_id="1", subject="a.b", metadata={"k": "v"})
        assert receipt.duplicate == duplicate
    await agent.send(to, b"\x00two")
    async with aether.connect(**offline) as reader:
        m = await reader.receive()
        assert (m.text, m.source, m.subject, m.metadata["k"]) == ("one", agent.address, "a.b", "v")
        m.ack()
        assert (await reader.receive()).payload == b"\x00two"
    async with aether.connect(**offline) as reader:
        assert (await reader.receive()).payload == b"\x00two"
    await raised(aether.PermissionDenied, agent.send("ag::elsewhere::x::1", ""))


async def pools(agent: aether.Client, worker: aether.Client) -> None:
    @worker.on_message
    async def handle(job: aether.Message) -> None:
        if job.text == "drop":
            raise aether.Drop("never")
        if job.attempt == 1:
            raise aether.RetryAfter(0.01)
        await job.reply(f"{job.text} {job.attempt}")

    assert (await agent.request(POOL, "job")).text == "job 2"
    assert (await agent.send(POOL, "drop", track="first")).outcome == "nacked"


async def tasks(agent: aether.Client, worker: aether.Client) -> None:
    task = await agent.tasks.create(pool="py-pool", type="render", payload="page", key="once")
    async for notice in worker.notices():
        if isinstance(notice, aether.notices.TaskAssigned):
            assert (notice.id, notice.payload) == (task, b"page")
            break
    assert (await worker.tasks.claim(task)).status == "running"
    await worker.tasks.fail(task, "out of memory")
    info = await agent.tasks.get(task)
    assert (info.status, info.reason) == ("failed", "out of memory")


async def keys(agent: aether.Client) -> None:
    kv = agent.keys()
    await kv.put("py", "1")
    assert not await kv.put_if_absent("py", "2")
    assert await kv.get("py") == b"1"
    assert await kv.add("py-counter", 5) == 5
    await agent.checkpoints.save("state", "step 4")
    assert (await agent.checkpoints.load("state")).data == b"step 4"


async def calls(agent: aether.Client, worker: aether.Client) -> None:
    read = asyncio.Event()

    @worker.serve
    async def script(call: aether.Call) -> object:
        match call.text:
            case "stream":
                await call.write("first ")
                await read.wait()
                return "second"
            case "ask":
                await call.write("plan;")
                raise call.needs_input("Which?")
            case "this":
                raise call.needs_input("Sure?")
            case "history":
                return "|".join(m.text for m in await call.history())
            case "retry" if call.attempt == 1:
                await call.write("void")
                raise ValueError("model is down")
            case "hang":
                await asyncio.Event().wait()
        return "done"

    answer = await agent.call(POOL, "stream")
    pieces = []
    async for event in answer:
        if event.text:
            pieces.append(event.text)
            read.set()
    assert pieces == ["first ", "second"], pieces
    assert await (await agent.attach(answer.id)).text() == "first second"

    answer = await agent.call(POOL, "ask", context_id="chat")
    assert await raised(aether.InputRequired, answer.text()) == "Which?"
    await answer.reply("this")
    assert await raised(aether.InputRequired, answer.text()) == "Sure?"
    # A reader that has not read the question names it, because it is not the call's first.
    await (await agent.attach(answer.id)).reply("yes", question=answer.question)
    assert await answer.text() == "plan;done"
    await raised(aether.InvalidArgument, answer.reply("again"))

    history = "ask|plan;|Which?|this|Sure?|yes|done"
    assert await (await agent.call(POOL, "history", context_id="chat")).text() == history
    records = [record async for record in agent.conversation("chat")]
    assert ["|".join(m.text for m in r.messages) for r in records] == [
        f"history|{history}",
        history,
    ]

    assert "model is down" in await raised(
        aether.CallFailed, (await agent.call(POOL, "retry")).text()
    )
    assert await (await agent.call(POOL, "retry", attempts=2)).text() == "done"
    answer = await agent.call(POOL, "hang")
    await answer.cancel()
    await raised(aether.CallCancelled, answer.text())

    def script_without_asyncio() -> str:
        with aether.blocking.connect(agent="acme/py-boss/3", token=agent_token) as client:
            return client.call(POOL, "hello").text()

    assert await asyncio.to_thread(script_without_asyncio) == "done"


async def main() -> None:
    card = aether.Card(description="Follows a script.", skills=[aether.Skill("script")])
    async with (
        aether.connect(agent="acme/py-boss/1", token=agent_token) as agent,
        aether.connect(
            worker="acme/py-pool", token=worker_token, durable=True, card=card
        ) as worker,
    ):
        await messages(agent)
        await pools(agent, worker)
        await tasks(agent, worker)
        await keys(agent)
        await calls(agent, worker)
    print("ok")


asyncio.run(main())
