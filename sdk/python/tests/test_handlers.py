"""Whatever a handler raises ends its own work only; a cancelled one keeps its slot."""

import asyncio
import signal
import threading

import pytest

import aether
from world import notice, take


class Unprintable(BaseException):
    def __str__(self):
        raise SystemExit


RAISED = {
    "BaseException": BaseException,
    "SystemExit": SystemExit,
    "KeyboardInterrupt": KeyboardInterrupt,
    "GeneratorExit": GeneratorExit,
    "CancelledError": asyncio.CancelledError,
    "BaseExceptionGroup": lambda: BaseExceptionGroup("both", [SystemExit(), ValueError()]),
    "Unprintable": Unprintable,
}


def plain(work):
    if work.text in RAISED and work.attempt == 1:
        raise RAISED[work.text]()
    return "done"


async def coroutine(work):
    if work.text.startswith("cancels") and work.attempt == 1:
        asyncio.current_task().cancel()
        if work.text == "cancels and waits":
            await asyncio.sleep(0)
        return None
    return plain(work)


@pytest.mark.parametrize("handler", [plain, coroutine])
async def test_any_exception_fails_only_its_call(world, handler):
    agent, user = await world.agent(), await world.user()
    agent.serve(handler, concurrency=1)
    reasons = {name: name for name in RAISED}
    if handler is coroutine:
        reasons |= dict.fromkeys(["cancels and waits", "cancels and returns"], "CancelledError")
    for text, reason in reasons.items():
        with pytest.raises(aether.CallFailed, match=reason):
            await (await user.call(agent.address, text)).text()
    assert await (await user.call(agent.address, "")).text() == "done"


@pytest.mark.parametrize("handler", [plain, coroutine])
async def test_any_exception_fails_only_its_job(world, handler):
    worker, user = await world.worker(), await world.user()
    worker.on_message(handler)
    for text in [*RAISED, *(["cancels and waits"] if handler is coroutine else [])]:
        sending = asyncio.create_task(user.send(world.pool, text, track="first"))
        failed = await notice(worker, aether.notices.HandlerFailed)
        assert failed.message.text == text
        await sending
    assert (await user.send(world.pool, "", track="first")).outcome == "acked"


async def test_any_exception_but_an_exit_leaves_the_notice_handler_running(world):
    agent, user, seen = await world.agent(), await world.user(), asyncio.Queue()

    @agent.on_notice
    async def handle(task):
        if isinstance(task, aether.notices.TaskAssigned):
            seen.put_nowait(task.payload.decode())
            task = type("Work", (), {"text": task.payload.decode(), "attempt": 1})
            await coroutine(task)

    for text in [*RAISED.keys() - {"SystemExit"}, "cancels and waits", "cancels and returns", ""]:
        await user.tasks.create(text, target=agent.address)
        assert await seen.get() == text


async def test_drop_in_a_task_group_fails_the_call_for_good(world):
    agent, user = await world.agent(), await world.user()

    async def fail(error):
        raise error

    @agent.serve(attempts=3)
    async def handle(call):
        async with asyncio.TaskGroup() as group:
            group.create_task(fail(aether.RetryAfter(0.01)))
            group.create_task(fail(aether.Drop("no such account")))

    answer = await user.call(agent.address, "")
    with pytest.raises(aether.CallFailed) as failure:
        await answer.text()
    assert failure.value.message == "no such account"
    assert (await user.tasks.get(answer.id)).attempt == 1


async def test_a_cancelled_thread_holds_up_no_call_of_its_pool(world):
    user, started, release = await world.user(), asyncio.Queue(), threading.Event()
    loop = asyncio.get_running_loop()

    def stubborn(call):
        loop.call_soon_threadsafe(started.put_nowait, call.text)
        release.wait()
        return "stubborn"

    (await world.worker()).serve(stubborn, concurrency=1)
    try:
        cancelled = await user.call(world.pool, "first")
        await started.get()
        queued = await user.call(world.pool, "second")
        await cancelled.cancel()
        idle = await world.worker()
        idle.serve(lambda call: "idle")
        assert await queued.text() == "idle"
        await idle.close()
    finally:
        release.set()
    assert await (await user.call(world.pool, "third")).text() == "stubborn"
    assert await take(started, 1) == ["third"]


async def test_an_exit_in_a_handlers_task_spares_a_blocking_client(world):
    async def handle(call):
        return (await asyncio.gather(coroutine(call)))[0]

    user = await world.user()
    agent = await asyncio.to_thread(aether.blocking.connect, **world.agent_options())
    try:
        await asyncio.to_thread(agent.serve, handle)
        for text in ("SystemExit", "KeyboardInterrupt"):
            with pytest.raises(aether.CallFailed, match=text):
                await (await user.call(agent.address, text)).text()
        assert await (await user.call(agent.address, "")).text() == "done"
    finally:
        await asyncio.to_thread(agent.close)


EXITING = """
import asyncio, os, signal, sys, time
import aether

async def tool(text):
    if text == "exit":
        sys.exit(2)
    if text == "wait":
        print("waiting", flush=True)
        time.sleep(60)
    return "done"

async def later():
    await asyncio.sleep(0)
    sys.exit(4)

async def handle(call, background=[]):
    if call.text == "leave":
        return background.append(asyncio.create_task(later()))
    if call.text == "wait here":
        return await tool("wait")
    return (await asyncio.gather(tool(call.text)))[0]

async def main():
    client = await aether.connect(agent=os.environ["AGENT"])
    client.serve(handle)
    client.on_notice(lambda n: isinstance(n, aether.notices.TaskAssigned) and sys.exit(6))
    await client.run()

signal.signal(signal.SIGTERM, lambda *_: sys.exit(3))
signal.signal(signal.SIGINT, signal.default_int_handler)
try:
    asyncio.new_event_loop().run_until_complete(main())
except SystemExit as error:
    os._exit(error.code)
except KeyboardInterrupt:
    os._exit(5)
"""


async def start_exiting(world):
    options = world.agent_options()
    return await world.python("-c", EXITING, AGENT=options["agent"], AETHER_TOKEN=options["token"])


async def test_an_exit_in_a_task_fails_the_call_while_its_handler_runs(world):
    process, user = await start_exiting(world), await world.user()
    answer = await user.call(world.agent_address(), "exit")
    with pytest.raises(aether.CallFailed, match="SystemExit: 2"):
        await answer.text()
    assert await (await user.call(world.agent_address(), "")).text() == "done"
    await user.call(world.agent_address(), "leave")
    assert await process.wait() == 4


async def test_a_notice_handler_can_end_the_program(world):
    process, user = await start_exiting(world), await world.user()
    assert await (await user.call(world.agent_address(), "")).text() == "done"
    await user.tasks.create("", target=world.agent_address())
    assert await process.wait() == 6


@pytest.mark.parametrize(
    ("text", "number", "code"), [("wait here", signal.SIGTERM, 3), ("wait", signal.SIGINT, 5)]
)
async def test_a_signal_that_interrupts_a_handler_ends_the_program(world, text, number, code):
    process, user = await start_exiting(world), await world.user()
    await user.call(world.agent_address(), text)
    await process.stdout.readline()
    process.send_signal(number)
    assert await process.wait() == code


async def test_drop_of_a_message_is_logged(world, caplog):
    agent, user = await world.agent(), await world.user()

    async def handle(message):
        raise aether.Drop("not a PDF")

    agent.on_message(handle)
    await user.send(agent.address, "", message_id="scan-7", track="first")
    assert any("scan-7" in line and "not a PDF" in line for line in caplog.messages)
