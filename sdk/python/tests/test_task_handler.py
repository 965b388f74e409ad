"""What the conformance suite cannot show of tasks: signals, threads and bad options."""

import asyncio
import os
import signal
import sys
import threading
from datetime import UTC, datetime

import pytest

import aether
from aether import notices
from aether._tasks import served
from test_run import launcher
from world import forever, notice, reconnected, task_state, until

# Each handler outlasts the signal, because it sends the signal itself.
WORKERS = {
    "asyncio": """
async def render(task):
    os.kill(os.getpid(), signal.SIGTERM)
    await asyncio.sleep(0.3)
    await task.report(summary="after the signal")

aether.run(task_handler=render)
""",
    "blocking": """
def render(task):
    while signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
        time.sleep(0.01)
    os.kill(os.getpid(), signal.SIGTERM)
    time.sleep(0.3)
    task.report(summary="after the signal")

with aether.blocking.connect() as client:
    client.serve_tasks(render)
    client.run()
""",
}


@pytest.mark.parametrize("kind", WORKERS)
async def test_sigterm_drains_a_worker_of_gateway_run(world, kind):
    user = await world.user()
    program = "import asyncio, os, signal, time, aether\n" + WORKERS[kind]
    async with launcher(world, world.pool, "--", sys.executable, "-c", program):
        task_id = await user.tasks.create(pool="pool")
        assert (await ended(user, task_id)).status == "completed"


async def ended(client, task_id):
    async def end():
        info = await client.tasks.get(task_id)
        return info.terminal and info

    return await until(end)


async def terminate(client):
    """Sends SIGTERM to a running client, and returns its `run` once the close has begun."""
    running = asyncio.create_task(client.run())
    await asyncio.sleep(0)
    os.kill(os.getpid(), signal.SIGTERM)
    with pytest.raises(aether.Closed):
        await client.receive()
    return running


async def claimed(user, agent):
    task_id = await user.tasks.create(target=agent.address)
    await notice(agent, notices.TaskAssigned)
    await agent.tasks.claim(task_id)
    return task_id


@pytest.mark.parametrize("resumed", [False, True])
async def test_sigterm_waits_for_a_claimed_task_and_offers_no_other(world, resumed, caplog):
    user, agent = await world.user(), await world.agent(close_timeout=3600)
    task_id = await claimed(user, agent)
    if resumed:
        await user.tasks.pause(task_id)
        await task_state(agent, task_id, "waiting_input")
        await user.tasks.resume(task_id)

    async def is_waiting():
        return "closing waits" in caplog.text

    running = await terminate(agent)
    await until(is_waiting)  # After a resume, the SDK first reads the task's state.
    await user.tasks.create(target=agent.address)
    await agent.send(user.address, "the result")
    await agent.tasks.complete(task_id)
    await running
    assert not [n async for n in agent.notices() if isinstance(n, notices.TaskAssigned)]
    assert caplog.text.count(f"({task_id}); close_timeout limits the wait to 3600 s") == 1


async def test_close_ends_the_wait_for_a_claimed_task(world):
    user, agent = await world.user(), await world.agent(close_timeout=3600)
    await claimed(user, agent)
    running = await terminate(agent)
    assert await agent.close()
    await running


@pytest.mark.usefixtures("patient_close")
@pytest.mark.parametrize("has_other_task", [False, True])
async def test_sigterm_completes_the_claimed_task_that_launched_the_agent(world, has_other_task):
    user, orchestrator = await world.user(), await world.orchestrator("lazy")
    task_id = await user.tasks.create(target=world.agent_address("lazy"))
    launch = await notice(orchestrator, notices.LaunchAssigned)
    timeout = 0.1 if has_other_task else 3600
    agent = await world.connect(
        identity=launch.identity, task_token=launch.token, close_timeout=timeout
    )
    await agent.tasks.claim((await notice(agent, notices.TaskAssigned)).id)
    if has_other_task:
        await claimed(user, agent)
    await (await terminate(agent))
    assert (await ended(user, task_id)).status == "completed"


async def test_late_handler_gets_the_tasks_that_were_not_claimed(world):
    user, agent, runs = await world.user(), await world.agent(), []
    by_hand = await claimed(user, agent)
    early = [await user.tasks.create("sent", target=agent.address), await agent.tasks.create("own")]
    await notice(agent, notices.TaskAssigned)
    agent.serve_tasks(lambda task: runs.append(task.payload))
    for task_id in early:
        assert (await ended(agent, task_id)).status == "completed"
    await agent.tasks.complete(by_hand)
    assert sorted(runs) == [b"own", b"sent"]


async def test_paused_thread_cannot_report_and_its_task_runs_again(world):
    user, agent, events = await world.user(), await world.agent(), []
    stopped = threading.Event()

    @agent.serve_tasks
    def render(task):
        if stopped.is_set():
            task.fail("the second run")
            return
        try:
            while not stopped.wait(0.05):
                task.report(state="drawing")
        except aether.TurnEnded:
            events.append(task.cancelled)
            stopped.set()

    task_id = await user.tasks.create(target=agent.address)
    await task_state(user, task_id, "drawing")
    await user.tasks.pause(task_id)
    await asyncio.to_thread(stopped.wait, 60)
    await user.tasks.resume(task_id)
    assert ((await ended(user, task_id)).reason, events) == ("the second run", [True])


@pytest.mark.parametrize("error", [SystemExit, asyncio.CancelledError])
async def test_any_exception_fails_the_attempt(world, error):
    agent = await world.agent()

    @agent.serve_tasks
    async def render(task):
        raise error

    info = await ended(agent, await agent.tasks.create())
    assert (info.status, info.reason) == ("failed", error.__name__)


async def test_own_task_outlives_the_call_that_created_it(world):
    user, agent, answered = await world.user(), await world.agent(), asyncio.Event()
    asked = asyncio.Event()

    @agent.serve(resumable=True)
    async def answer(call):
        return await call.step("start", start) if call.text == "start" else call.user

    async def start():
        task_id = await agent.tasks.create()
        await asked.wait()  # Only a running call could pass on its user.
        return task_id

    @agent.serve_tasks
    async def render(task):
        who = await agent.call(agent.address, "who")
        asked.set()
        await answered.wait()
        await task.fail(f"user: {await who.text()!r}")

    task_id = await (await user.call(agent.address, "start")).text()
    answered.set()
    assert (await ended(agent, task_id)).reason == "user: ''"


async def test_reconnect_does_not_repeat_the_report_of_an_ended_attempt(world):
    proxy = await world.proxy()
    user, agent = await world.user(), await world.agent(addr=proxy.addr)
    task_id = await claimed(user, agent)
    await agent.report(task_id=task_id, state="drawing")
    await task_state(user, task_id, "drawing")
    await agent.tasks.complete(task_id)
    proxy.cut()
    await reconnected(agent)
    await agent.report(task_id="unknown")
    await agent.tasks.get(task_id)
    await notice(agent, notices.Rejected)
    await agent.close()
    assert not [n async for n in agent.notices() if isinstance(n, notices.Rejected)]


async def test_bad_options_are_named(world):
    agent = await world.agent()
    for option, value in [("viewer", 7), ("viewer", "x" * 9999), ("notify", "no")]:
        with pytest.raises(aether.AetherError, match=option):
            await agent.tasks.create(**{option: value})
    with pytest.raises(aether.InvalidArgument, match="include_viewed"):
        await anext(agent.tasks.list(include_viewed="yes"))
    for attempt in (0, -1, 1.5, "1", 1 << 31):
        for operation in (agent.tasks.complete, agent.tasks.fail, agent.report):
            with pytest.raises(aether.InvalidArgument, match="attempt"):
                await operation(task_id="t", attempt=attempt)
    with pytest.raises(aether.InvalidArgument, match="task_id"):
        await agent.report(attempt=1)
    with pytest.raises(aether.InvalidArgument, match="function"):
        agent.serve_tasks(None)
    with pytest.raises(aether.InvalidArgument, match="concurrency"):
        aether.run(task_handler=forever, concurrency=2)
    agent.serve_tasks(forever)
    with pytest.raises(aether.InvalidArgument, match="already"):
        agent.serve_tasks(forever)
    assert [task async for task in agent.tasks.list()] == []


async def test_a_start_time_needs_a_time_zone(world):
    agent = await world.agent()
    for start_at in (datetime.now(UTC).replace(tzinfo=None), 60, datetime.max.replace(tzinfo=UTC)):
        with pytest.raises(aether.InvalidArgument, match="start_at"):
            await agent.tasks.create(start_at=start_at)


async def test_a_clamped_completion_warns_once_and_nan_is_an_error(world, caplog):
    async def overshoot(task):
        for completion in (1.0000000000000002, 1.5, float("inf"), float("nan")):
            await task.report(completion=completion)

    agent = await world.agent()
    agent.serve_tasks(overshoot)
    assert "completion must be" in (await ended(agent, await agent.tasks.create())).reason
    assert [record.args for record in caplog.records if "clamped" in record.message] == [(1.5,)]


async def test_watchers_must_be_a_list(world):
    agent = await world.agent()
    with pytest.raises(aether.InvalidArgument, match="watchers must be a list"):
        await agent.tasks.create(viewer="alice", watchers="bob")
    assert [task async for task in agent.tasks.list()] == []


async def test_the_next_attempt_does_not_wait_for_ever_for_a_hung_handler(
    world, monkeypatch, caplog
):
    monkeypatch.setattr(served, "_HUNG_AFTER", 0.05)
    user, agent = await world.user(), await world.agent(max_tasks=1)
    release = asyncio.Event()

    async def hang(task):
        if task.attempt == 1:
            try:
                await forever()
            finally:
                await release.wait()

    agent.serve_tasks(hang)
    task_id = await user.tasks.create(
        target=agent.address, attempts=10, backoff=0.01, report_timeout=1
    )
    try:
        assert (await ended(user, task_id)).status == "completed"
    finally:
        release.set()
    assert "has not returned" in caplog.text
