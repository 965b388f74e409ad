"""Sends files to the pool of old_worker.py, first without and then with a current worker."""

import asyncio
import contextlib
import sys

import aether

agent_token, worker_token = sys.argv[1:]
POOL = "tb::acme::py-pool"
FILES = [aether.File(b"pdf", name="a.pdf")]
LARGE = "x" * 1_100_000


async def outcome(answer: aether.Answer) -> str:
    try:
        return await answer.text()
    except aether.CallFailed as error:
        return error.message


async def mixed(agent: aether.Client, worker: aether.Client) -> None:
    asking = await agent.call(POOL, "ask")
    with contextlib.suppress(aether.InputRequired):
        await asking.text()
    busy, proceed = asyncio.Event(), asyncio.Event()

    @worker.serve(concurrency=1)
    async def handle(call: aether.Call) -> None:
        busy.set()
        await proceed.wait()
        await call.write("new")
        await call.write_file(b"png", name="b.png")

    while not busy.is_set():  # until the gateway knows that the worker serves
        await agent.call(POOL, "occupy", files=FILES)
        await asyncio.sleep(0.05)
    await asking.reply("this", files=FILES)
    waiting = [asking, await agent.call(POOL, LARGE, context_id="c")]
    waiting += [await agent.call(POOL, "read", files=FILES, context_id=c) for c in "cde"]
    assert await outcome(await agent.call(POOL, "overtake")) == "old"
    proceed.set()
    answers = [await outcome(answer) for answer in waiting]
    assert answers == ["new"] * 5, answers


async def main() -> None:
    async with aether.connect(agent="acme/py-boss/1", token=agent_token) as agent:
        for text, files in (("read", FILES), (LARGE, [])):
            error = await outcome(await agent.call(POOL, text, files=files))
            assert "ERR_NOT_IMPLEMENTED" in error, error
        async with aether.connect(worker="acme/py-pool", token=worker_token) as worker:
            await mixed(agent, worker)
        history = await outcome(await agent.call(POOL, "history", context_id="c"))
        for placeholder in (
            "old|[file: text, 1100000 bytes]",
            'read\n[file "a.pdf": application/pdf, 3 bytes]',
            '[file "b.png": image/png, 3 bytes]',
        ):
            assert placeholder in history, history
    print("ok")


asyncio.run(main())
