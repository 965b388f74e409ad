"""Tasks, progress and on-demand launch."""

import asyncio

import pytest

import aether
from aether import notices
from aether import proto as pb
from world import notice, reconnected, task_state, texts, until


async def test_task_fails_once_and_completes(world):
    worker, user = await world.worker(), await world.user()
    task_id = await user.tasks.create(
        b"job", pool="pool", type="render", metadata={"k": "v"}, attempts=2, backoff=0.01
    )
    first = await notice(worker, notices.TaskAssigned)
    assert first == notices.TaskAssigned(task_id, "render", world.name, {"k": "v"}, b"job", 1)
    assert (await worker.tasks.claim(task_id)).status == "running"
    assert (await worker.tasks.fail(task_id, "trace\n" * 10_000)).status == "queued"
    assert (await notice(worker, notices.TaskAssigned)).attempt == 2
    await worker.tasks.claim(task_id)
    await worker.tasks.complete(task_id)
    await task_state(user, task_id, "completed")
    info = await user.tasks.get(task_id)
    assert (info.terminal, info.attempt, info.worker) == (True, 2, worker.address)


async def test_worker_fails_only_the_listed_attempts_that_it_does_not_have(world):
    worker, user = await world.agent(), await world.user()
    started, release = asyncio.Event(), asyncio.Event()

    @worker.serve
    async def handle(call):
        started.set()
        await release.wait()

    answer = await user.call(worker.address, "hello")
    await started.wait()
    held, finished = [await user.tasks.create(target=worker.address) for _ in range(2)]
    for _ in range(2):
        await worker.tasks.claim((await notice(worker, notices.TaskAssigned)).id)
    with worker._tracker.ending(finished):
        pass  # The database has lost this task's completion.

    listed = pb.RunningTasks(turns={answer.id: 1, held: 1, finished: 1})
    connection = worker._connection
    connection.dispatch(connection.link, pb.DownstreamMessage(running_tasks=listed))
    await task_state(user, finished, "failed")
    await worker.tasks.complete(held)
    release.set()
    await answer.text()


async def test_creator_controls_its_task(world):
    user, stranger = await world.user(), await world.user("bob")
    task_id = await user.tasks.create(key="once")
    assert await user.tasks.create(key="once") == task_id
    await user.tasks.claim(task_id)
    assert (await user.tasks.pause(task_id)).status == "waiting_input"
    assert (await user.tasks.resume(task_id)).status == "running"
    assert (await user.tasks.cancel(task_id, "enough")).reason == "enough"
    assert (await user.tasks.retry(task_id)).attempt == 2
    with pytest.raises(aether.NotFound):
        await stranger.tasks.get(task_id)
    with pytest.raises(aether.TooLarge):
        await user.tasks.create(b"x" * (5 << 20))
    with pytest.raises(aether.InvalidArgument):
        await user.tasks.create(target=world.agent_address(), pool="pool")


async def test_list_covers_all_pages(world):
    user = await world.user()
    created = [await user.tasks.create(type="many") for _ in range(120)]
    await user.tasks.cancel(await user.tasks.create(type="many"))
    listed = [task.id async for task in user.tasks.list(type="many", statuses=["queued"])]
    assert sorted(listed) == sorted(created)


async def test_repeated_failure_does_not_end_the_next_attempt(world):
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user()
    task_id = await user.tasks.create(target=agent.address, attempts=3, backoff=0.01)
    await notice(agent, notices.TaskAssigned)
    await agent.tasks.claim(task_id)
    await task_state(user, task_id, "running")
    proxy.drop_responses()
    failing = asyncio.create_task(agent.tasks.fail(task_id, "once"))
    await task_state(user, task_id, "queued")
    proxy.cut()
    assert (await failing).attempt == 2


async def test_missed_outcomes_are_recovered_after_a_reconnect(world):
    proxy = await world.proxy()
    worker, creator = await world.worker(addr=proxy.addr), await world.user(addr=proxy.addr)
    task_id = await creator.tasks.create(pool="pool")
    await notice(worker, notices.TaskAssigned)
    await worker.tasks.claim(task_id)
    proxy.go_offline()
    await (await world.user()).tasks.cancel(task_id, "from another window")
    proxy.online = True
    for client in (worker, creator):
        assert (await task_state(client, task_id, "cancelled")).summary == "from another window"


async def test_new_process_inherits_running_tasks(world):
    agent, user = await world.agent(), await world.user()
    task_id = await user.tasks.create(target=agent.address)
    await notice(agent, notices.TaskAssigned)
    await agent.tasks.claim(task_id)
    await agent.close()
    inherited = await notice(await world.agent(), notices.TaskInherited)
    assert (inherited.task.id, inherited.status) == (task_id, "running")


async def test_follow_continues_after_a_reconnect(world):
    proxy = await world.proxy()
    agent, user = await world.agent(), await world.user(addr=proxy.addr)
    task_id = await user.tasks.create(target=agent.address)
    subscription = await user.tasks.follow(task_id)
    proxy.cut()
    await reconnected(user)
    await agent.tasks.claim(task_id)
    await notice(user, notices.TaskChanged, lambda n: n.status == "running")
    await agent.report(task_id=task_id, completion=0.5)
    assert (
        await notice(user, notices.TaskChanged, lambda n: n.progress)
    ).progress.completion == 0.5
    await user.tasks.unfollow(subscription)
    with pytest.raises(aether.NotFound):
        await user.tasks.follow("no such task")


async def test_follower_learns_the_present_state_once_after_a_reconnect(world):
    proxy = await world.proxy()
    agent, user = await world.agent(), await world.user(addr=proxy.addr)
    routes, events = user._connection.routes, asyncio.Queue()
    deliver = routes["task_event"]

    def with_clock_skew(link, event):
        if event.status_changed.to_status == pb.TASK_STATUS_RUNNING:
            event.emitted_at_unix_ms += 3_600_000
        deliver(link, event)
        events.put_nowait(event)

    routes["task_event"] = with_clock_skew
    task_id = await user.tasks.create(target=agent.address)
    await user.tasks.follow(task_id)
    await agent.tasks.claim(task_id)
    while (await events.get()).status_changed.to_status != pb.TASK_STATUS_RUNNING:
        pass
    proxy.go_offline()
    await agent.tasks.complete(task_id)
    proxy.online = True
    while (await events.get()).status_changed.to_status != pb.TASK_STATUS_COMPLETED:
        pass
    proxy.cut()
    await events.get()  # The gateway sends the same state again.
    await user.close()
    statuses = [n.status async for n in user.notices() if isinstance(n, notices.TaskChanged)]
    assert [status for status in statuses if status != "queued"] == ["running", "completed"]


async def test_progress_reaches_the_notice_handler(world):
    agent, user = await world.agent(), await world.user()
    reports = asyncio.Queue()

    @user.on_notice
    async def observe(found):
        if isinstance(found, notices.Connected):
            raise RuntimeError("a failure does not stop later notices")
        reports.put_nowait(found.progress)

    step = aether.Step("load", number=1, total=3)
    await agent.report(summary="x" * 20_000, step=step, kind="app")
    report = await reports.get()
    assert (report.source, report.step, report.kind) == (agent.address, step, "app")
    assert report.summary.endswith(" [truncated]")
    with pytest.raises(aether.InvalidArgument):
        await agent.report(completion=float("nan"))


async def test_orchestrator_launches_an_agent(world):
    user = await world.user()
    orchestrator = await world.orchestrator("lazy")
    await user.send(world.agent_address("lazy"), "wake up")
    declined = await notice(orchestrator, notices.LaunchAssigned)
    await orchestrator.tasks.reject(declined.task_id, "no room")
    launch = await notice(orchestrator, notices.LaunchAssigned)
    assert launch.params == {"size": "small"}
    assert launch.token not in repr(launch)
    agent = await world.connect(identity=launch.identity, task_token=launch.token)
    assert (await agent.config()).task["lp.size"] == "small"
    assert await texts(agent, 1) == ["wake up"]
    await agent.close()
    await task_state(user, launch.task_id, "completed")


async def test_hosted_agent_reads_its_config_on_demand(world):
    await world.command("impl", "register", "--impl", "cart", "--workspace", world.name, "--hosted")
    token = world.gateway.token(kind="orchestrator", workspaces=[world.name], impl="cart", spec="*")
    host = await world.connect(orchestrator=f"cart/{world.name}", profiles=["*"], token=token)
    user = await world.user()
    await user.send(world.agent_address("cart"), "wake up")
    launch = await notice(host, notices.LaunchAssigned)
    agent = await world.connect(identity=launch.identity, task_token=launch.token)
    await agent.keys().put("model", b"small")
    await agent.keys().add_member("a set", b"x")
    config = await agent.config()
    assert (config.workspace_keys, config.truncated) == ({"model": b"small"}, False)
    assert config.task["task_id"] == launch.task_id
    await agent.keys().put("model", b"large")
    assert await agent.config() == config


@pytest.mark.parametrize("error", [ZeroDivisionError(), SystemExit(1)], ids=repr)
async def test_exception_does_not_complete_the_launch(own_world, error):
    world = await own_world(AETHER_TASKS_GRACE_WINDOW="0s", AETHER_TASKS_START_ATTEMPTS="1")
    user = await world.user()
    orchestrator = await world.orchestrator("lazy")
    task_id = await user.tasks.create(target=world.agent_address("lazy"))
    launch = await notice(orchestrator, notices.LaunchAssigned)
    options = {"identity": launch.identity, "task_token": launch.token, "addr": world.gateway.addr}
    with pytest.raises(type(error)):
        async with aether.connect(**options):
            raise error
    ended = await notice(
        user, notices.Progressed, lambda n: n.progress.state in ("completed", "failed")
    )
    assert (ended.progress.task_id, ended.progress.state) == (task_id, "failed")


async def test_silent_task_keeps_its_report_and_fails(world):
    worker, user = await world.worker(), await world.user()
    step = aether.Step("encode", number=2, total=5)

    async def report_in_time():
        """On a slow machine, a task may fail before its first report."""
        task_id = await user.tasks.create(pool="pool", report_timeout=1)
        await notice(worker, notices.TaskAssigned)
        await worker.report(task_id=task_id, summary="Encoding", completion=0.4, step=step)
        return None if (await worker.tasks.get(task_id)).terminal else task_id

    task_id = await until(report_in_time)
    failure = await notice(worker, notices.Progressed, lambda n: n.progress.task_id == task_id)
    assert "report_timeout" in failure.progress.summary
    info = await user.tasks.get(task_id)
    while info.last_report is None:
        info = await user.tasks.get(task_id)
    assert (info.status, info.report_timeout) == ("failed", 1)
    await user.tasks.follow(task_id)
    for report in (info.last_report, (await notice(user, notices.TaskChanged)).progress):
        assert (report.summary, report.completion, report.step) == ("Encoding", 0.4, step)
        assert (report.attempt, report.source) == (1, worker.address)
        assert report.age >= 1


async def test_bad_report_timeout_creates_nothing(world):
    user = await world.user()
    for timeout in (0, 0.5, -1, 604_801, float("nan"), float("inf"), "5", True):
        with pytest.raises(aether.InvalidArgument, match="report_timeout"):
            await user.tasks.create(pool="pool", report_timeout=timeout)
    assert [task async for task in user.tasks.list()] == []
