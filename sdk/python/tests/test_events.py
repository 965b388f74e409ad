"""Sends and reports of a handler, message keys, and workflow engines."""

import asyncio
import hmac
import json
import subprocess
import urllib.request
import uuid

import pytest

import aether
from aether._journal import sends
from aether.testing import RunsDiffer, agent_tester
from gateway import clean_environment
from world import World, notice, take, texts

__all__ = ["agent_tester"]


async def engine(world, name, *also):
    token = world.gateway.token(kind="workflow_engine", workspaces=[world.name, *also], spec=name)
    return await world.connect(workflow_engine=name, token=token, wait_for_identity=5)


@pytest.fixture
async def other_world(world):
    other = World(world.gateway)
    yield other
    await other.close()


async def test_repeated_request_to_a_hook_makes_no_second_call(own_world, tmp_path):
    (tmp_path / "secret").write_text("words")
    hook = {"name": "git", "scheme": "github", "secret_file": f"{tmp_path}/secret"}
    trigger = {"name": "review", "from": "event::dev", "call": "ag::dev::bot::1", "key": "subject"}
    world = await own_world(
        AETHER_HOOKS=json.dumps([hook | {"to": "event::dev"}]),
        AETHER_TRIGGERS=json.dumps([trigger]),
    )
    world.name, calls = "dev", asyncio.Queue()

    def post(delivery):
        signature = hmac.digest(b"words", delivery.encode(), "sha256").hex()
        headers = {"X-GitHub-Delivery": delivery, "X-Hub-Signature-256": f"sha256={signature}"}
        url = f"http://{world.gateway.http_addr}/v1/hooks/git"
        urllib.request.urlopen(urllib.request.Request(url, delivery.encode(), headers)).close()

    async def handle(call):
        calls.put_nowait((call.text, call.trigger.source))

    await asyncio.to_thread(post, "first")
    await asyncio.to_thread(post, "first")
    await asyncio.to_thread(world.gateway.stop)
    await asyncio.to_thread(world.gateway.start)
    await asyncio.to_thread(post, "first")
    await asyncio.to_thread(post, "second")
    await world.serving(handle)
    assert await take(calls, 2) == [("first", "br::hook::git"), ("second", "br::hook::git")]


async def test_id_belongs_to_the_process_unless_it_is_agent_scoped(world):
    receiver = await world.agent()
    senders = [await world.replica(), await world.replica(), await world.replica("stranger")]
    duplicates = [
        (await s.send(receiver.address, s.address, message_id="1", agent_scoped_id=own)).duplicate
        for own in (False, True)
        for s in senders
    ]
    assert duplicates == [False, False, False, False, True, False]
    keys = set()
    for _ in range(5):
        message = await receiver.receive()
        message.ack()
        keys.add(message.key)
    assert len(keys) == 5


@pytest.mark.parametrize("mode", ["strict", "version 0", "unordered", "in a step"])
async def test_send_waits_out_an_outage(world, monkeypatch, mode):
    user, runs, tries = await world.user(), [], []

    async def tool(call):
        await call.send(user.address, "paid", key="paid")

    async def handle(call):
        runs.append(call.attempt)
        await (call.step("tool", tool, call) if mode == "in a step" else tool(call))

    agent = await world.serving(handle, version_0=mode == "version 0")
    agent._server.shared.ordered = mode != "unordered"
    submit = agent._sender.submit

    async def fail_once(to, payload, options, **more):
        tries.append(options["message_id"])
        if len(tries) == 1:
            raise aether.Unavailable("the log is down", code="ERR_UNAVAILABLE", retryable=True)
        return await submit(to, payload, options | {"timeout": None}, **more)

    monkeypatch.setattr(agent._sender, "submit", fail_once)
    monkeypatch.setattr(sends, "RETRY", 1 if mode == "strict" else 0.1)
    await (await user.call(agent.address, "")).text()
    assert tries == [(await user.receive()).id] * 2
    assert runs == ([1] if mode == "in a step" else [1, 1])


@pytest.mark.parametrize("version_0", [False, True])
async def test_retry_of_the_call_repeats_a_refused_send(world, version_0):
    async def handle(call):
        await call.send(world.pool, "job", key="job")

    user, agent = await world.user(), await world.serving(handle, version_0=version_0)
    answer = await user.call(agent.address, "")
    with pytest.raises(aether.CallFailed, match="no worker"):
        await answer.text()
    worker = await world.worker()
    await user.tasks.retry(answer.id)
    assert await texts(worker, 1) == ["job"]


def test_tester_lists_what_a_plain_handler_has_sent(agent_tester):
    def handle(call):
        call.send("event::shop", {"order": 7}, subject="order.7.paid", key="paid")
        call.report(0.5, "Packing")
        call.step("tool", lambda: call.send("event::shop", "packed", key="paid"))
        call.sleep(60)

    outcome = agent_tester.call(handle)
    paid, packed = outcome.sent
    assert (paid.to, paid.subject, paid.json()) == ("event::shop", "order.7.paid", {"order": 7})
    assert (packed.text, outcome.text, outcome.json) == ("packed", "", None)


def test_tester_finds_a_message_that_differs_in_a_replay(agent_tester):
    async def handle(call):
        await call.send("event::shop", str(uuid.uuid4()), key="paid")

    with pytest.raises(RunsDiffer, match="paid"):
        agent_tester.call(handle)


async def test_report_is_checked_and_stays_out_of_the_history(world):
    async def handle(call):
        for wrong in (float("nan"), "0.5"):
            with pytest.raises(aether.InvalidArgument):
                await call.report(wrong)
        with pytest.raises(aether.InvalidArgument, match="send needs a call that began"):
            await call.send(call.caller, "", key="k")
        for completion in (1, 50, -1):  # Those outside the range are clamped.
            await call.report(completion)
        return ",".join(message.role for message in await call.history())

    user, agent = await world.user(), await world.serving(handle, resumable=False)
    for roles in ("", "caller"):
        assert await (await user.call(agent.address, "hi", context_id="c")).text() == roles


async def test_among_users_only_the_caller_gets_a_report_on_a_call(world):
    alice, bob, watcher = await world.user(), await world.user("bob"), await world.agent("watcher")

    async def handle(call):
        await agent.report(task_id=call.id, summary="private")
        await agent.report(task_id=await agent.tasks.create("work"), summary="public")

    agent = await world.serving(handle, resumable=False)
    await (await alice.call(agent.address, "")).text()
    first = [await notice(client, aether.notices.Progressed) for client in (alice, bob, watcher)]
    assert [found.progress.summary for found in first] == ["private", "public", "private"]


async def test_engines_of_one_name_in_two_workspaces_are_apart(world, other_world):
    name, engines = world.name, []
    for own in (world, other_world):
        await (await own.agent()).send(f"event::{own.name}", own.name)
        client = await engine(own, name)
        assert await texts(client, 1) == [own.name]
        assert await client.checkpoints.load("at") is None
        await client.checkpoints.save("at", own.name)
        for scope in ("exclusive", "workspace_exclusive"):
            assert await client.keys(scope).add("count") == 1
        engines.append(client)
    first, second = engines

    rule = ["--principal", f"wfe::{name}", "--action", "send", "--address", other_world.pool]
    await world.command("rule", "add", "deny", *rule)
    with pytest.raises(aether.PermissionDenied):
        await second.send(other_world.pool, "")

    assert await second.purge_identity() == 3
    await first.close()
    with_more_workspaces = await engine(world, name, f"a{name}")
    assert (await with_more_workspaces.checkpoints.load("at")).data == world.name.encode()


async def test_engine_gets_only_its_own_dead_letters(world, other_world):
    async def fail(message):
        raise RuntimeError(message.source)

    receivers = [await world.agent(), await other_world.agent()]
    first = await engine(world, world.name)
    second = await engine(other_world, world.name)
    for sender, receiver in zip((first, second), receivers, strict=True):
        receiver.on_message(fail)
        await sender.send(receiver.address, "")
        dead = await notice(sender, aether.notices.DeadLettered)
        assert dead.topic == receiver.address


async def test_send_command_tracks_and_pause_names_its_limits(world):
    async def handle(message):
        if message.text == "bad":
            raise aether.Drop("no such order")

    async def run(*args):
        command = [world.gateway.program, *args, "--data-dir", "data", "--timeout", "60s"]
        options = {"cwd": world.gateway.directory, "env": clean_environment(), "text": True}
        return await asyncio.to_thread(subprocess.run, command, capture_output=True, **options)

    agent = await world.agent()
    agent.on_message(handle)
    send = ["send", "--as", world.agent_address("cli"), "--to", agent.address, "--track", "first"]
    good, bad = await run(*send, "--text", "good"), await run(*send, "--text", "bad")
    assert (good.returncode, good.stdout.split()[:1]) == (0, ["acked"]), good.stderr
    assert (bad.returncode, "no such order" in bad.stderr) == (1, True)
    assert "jobs and messages go on" in (await run("agents", "pause", world.pool)).stderr


async def test_an_entry_without_a_quantity_is_left_out(world, caplog):
    token = world.gateway.token(kind="metrics_bridge", spec="main")
    bridge, received = await world.connect(metrics_bridge="main", token=token), asyncio.Queue()
    bridge.on_message(received.put)
    agent = await world.agent("scale")
    assert (await agent.send_metric({"kg": None})).message_id == ""
    await agent.send_metric({"kg": None, "parcels": 0})
    assert (await received.get()).metric().entries == [aether.MetricEntry("parcels", 0)]
    assert caplog.text.count("'kg'") == 1
    with pytest.raises(aether.InvalidArgument):
        await agent.send_metric({"kg": "heavy"})
