"""Handlers, acks, retries, broadcasts and closing."""

import asyncio
import contextvars
import threading

import pytest

import aether
from aether import notices
from world import forever, notice, reconnected, take, texts


async def test_handler_dead_letters_its_message_at_once(world):
    agent, user = await world.agent(), await world.user()

    @agent.on_message
    async def fail(message):
        if message.text == "raise":
            raise ExceptionGroup("", [aether.Drop("other"), aether.DeadLetter("raise")])
        message.dead_letter(message.text)

    for text in ("raise", "method"):
        await user.send(agent.address, text)
        dead = await notice(user, notices.DeadLettered)
        assert (dead.attempts, dead.last_error) == (1, text)


async def test_failed_message_is_retried_and_dead_lettered(world):
    agent, user = await world.agent(), await world.user()
    attempts = []

    @agent.on_message
    async def fail(message):
        attempts.append(message.attempt)
        if message.attempt == 1:
            raise aether.RetryAfter(0.01)
        if message.attempt == 2:
            raise asyncio.CancelledError  # As from awaiting a cancelled task.
        raise ValueError("\0" + "é" * 20_000)

    await user.send(agent.address, "")
    letter = await notice(user, notices.DeadLettered)
    assert attempts == [1, 2, 3]
    assert letter.last_error.startswith("ValueError: \ufffdé")
    assert letter.last_error.endswith("é [truncated]")


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (aether.RetryAfter(1), "KeyError: 'customer'"),
        (aether.RetryAfter(1, "busy"), "busy"),
        (aether.Drop(), "KeyError: 'customer'"),
        (aether.Drop("unwanted"), "unwanted"),
    ],
)
def test_reason_defaults_to_the_cause_with_its_type(error, reason):
    with pytest.raises(type(error)) as raised:
        raise error from KeyError("customer")
    assert str(raised.value) == reason


async def test_retry_after_delays_only_its_message(world):
    agent, user = await world.agent(), await world.user()
    await user.send(agent.address, "later")
    await user.send(agent.address, "soon")
    (await agent.receive()).nack("busy", retry_after=3000)
    (await agent.receive()).nack("busy")
    again = await agent.receive()
    assert (again.text, again.attempt) == ("soon", 2)


async def test_unacknowledged_messages_reach_the_next_process(world):
    agent, user = await world.agent(), await world.user()
    for text in "abc":
        await user.send(agent.address, text)
    a, _, c = [await agent.receive() for _ in range(3)]
    c.ack()
    a.ack()
    await agent.close()
    assert await texts(await world.agent(), 1) == ["b"]


@pytest.mark.parametrize("fails", [False, True], ids=["ack", "nack"])
async def test_outcome_during_a_break_is_not_repeated(world, fails):
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user()
    await user.send(agent.address, "first")
    message = await agent.receive()
    proxy.go_offline()
    await notice(agent, notices.Disconnected)
    message.nack("failed offline") if fails else message.ack()
    if not fails:
        await user.send(agent.address, "second")
    proxy.online = True
    following = await agent.receive()
    assert (following.text, following.attempt) == (("first", 2) if fails else ("second", 1))


async def acked_offline(world, pooled=False):
    """Returns an offline client that has an unsent ack, and its proxy."""
    proxy, user = await world.proxy(), await world.user()
    client = await (world.worker if pooled else world.agent)(addr=proxy.addr)
    await user.send(world.pool if pooled else client.address, "first")
    message = await client.receive()
    proxy.go_offline()
    await notice(client, notices.Disconnected)
    message.ack()
    return client, proxy


@pytest.mark.parametrize("pooled", [False, True], ids=["message", "job"])
async def test_close_delivers_unsent_acks(world, pooled):
    client, proxy = await acked_offline(world, pooled)
    proxy.online = True
    assert await client.close()
    if pooled:  # A lost worker's job comes again only after a delay, so "second" would overtake it.
        rows = [row.split() for row in (await world.command("pools", "list")).splitlines()]
        workers_and_jobs = next(row[2:6] for row in rows if row[0] == world.pool)
        assert workers_and_jobs == ["0"] * 4
    successor = await (world.worker() if pooled else world.agent(wait_for_identity=60))
    await (await world.user("bob")).send(world.pool if pooled else successor.address, "second")
    assert await texts(successor, 1) == ["second"]


async def test_close_reports_unsent_acks(world, caplog):
    client, _ = await acked_offline(world)
    assert not await client.close(0.05)
    assert "unsent acks" in caplog.text


async def test_late_close_reports_unsent_acks(world, caplog, monkeypatch):
    monkeypatch.setattr("aether._messages.receiver._REDELIVERY_WAIT", 0)
    client, proxy = await acked_offline(world, pooled=True)
    assert await texts(await world.worker(), 1) == ["first"]  # So the client gets no redelivery.
    proxy.online = True
    await notice(client, notices.Connected)
    await client.close()
    assert "unsent acks" in caplog.text


async def test_concurrency_keeps_each_senders_order(world):
    agent, alice, bob = await world.agent(), await world.user(), await world.user("bob")
    started, proceed = asyncio.Queue(), asyncio.Event()

    @agent.on_message(concurrency=4)
    async def handle(message):
        started.put_nowait(message.text)
        await proceed.wait()

    for sender, text in ((alice, "a1"), (alice, "a2"), (bob, "b1")):
        await sender.send(agent.address, text)
    assert await take(started, 2) == ["a1", "b1"]
    proceed.set()
    assert await started.get() == "a2"


async def test_handler_does_not_inherit_the_previous_handlers_context(world):
    agent, seen = await world.agent(), asyncio.Queue()
    sender = contextvars.ContextVar("sender")
    sender.set("unset")
    for text in "abc":
        await agent.send(agent.address, text)

    @agent.on_message
    async def handle(message):
        seen.put_nowait(sender.get())
        sender.set(message.text)

    assert await take(seen, 3) == ["unset"] * 3


async def test_plain_handlers_run_in_parallel_threads(world):
    agent, user = await world.agent(), await world.user()
    together = threading.Barrier(40)

    @agent.on_message(concurrency=40, unordered=True)
    def handle(message):
        together.wait()
        message.reply(message.text + "!")

    replies = await asyncio.gather(*(user.request(agent.address, str(i)) for i in range(40)))
    assert [reply.text for reply in replies] == [f"{i}!" for i in range(40)]


async def test_plain_function_that_returns_a_coroutine_fails(world):
    agent = await world.agent()
    agent.on_message(lambda message: forever())
    await agent.send(agent.address, "")
    assert "async def" in str((await notice(agent, notices.HandlerFailed)).error)


async def test_explicit_acks_leave_the_message_open(world):
    agent, user = await world.agent(), await world.user()
    passed_on = asyncio.Queue()
    agent.on_message(passed_on.put, explicit_acks=True)
    result = await user.submit(agent.address, "", track="first", track_timeout=120)
    (await passed_on.get()).drop("decided later")
    assert (await result).reason == "decided later"
    with pytest.raises(aether.InvalidArgument):
        await agent.receive()


async def test_filters_change_and_survive_a_reconnect(world):
    proxy = await world.proxy()
    agent = await world.agent(addr=proxy.addr, filters=[aether.Filter("ga", ["a.#"])])
    user = await world.user()

    async def first_delivered():
        for subject in ("c", "a.1", "b"):
            await user.send(f"ga::{world.name}", subject, subject=subject)
        return (await agent.receive()).text

    await agent.set_filters([aether.Filter("ga", ["b"])])
    with pytest.raises(aether.InvalidArgument):
        await agent.set_filters([aether.Filter("ga", ["#.#.x"])])
    assert await first_delivered() == "b"
    proxy.cut()
    await reconnected(agent)
    assert await first_delivered() == "b"


async def test_slow_reader_loses_the_oldest_broadcasts(world):
    agent, user = await world.agent(shared_buffer=2), await world.user()
    oldest = await user.submit(f"ga::{world.name}", "1", track="all", track_timeout=120)
    for text in "23":
        await user.send(f"ga::{world.name}", text)
    assert (await oldest).reason == "the receiver is behind"
    assert await texts(agent, 2) == ["2", "3"]
    assert await notice(agent, notices.Gap) == notices.Gap("", "local", 1)


async def test_user_stays_in_the_new_workspace_after_a_reconnect(world):
    proxy, other = await world.proxy(), world.name + "b"
    user = await world.connect(**world.user_options(also=[other]) | {"addr": proxy.addr})
    with pytest.raises(aether.PermissionDenied):
        await user.switch_workspace("forbidden")
    await user.switch_workspace(other)
    proxy.cut()
    await reconnected(user)
    await user.send(user.address, "")
    assert (user.workspace, (await user.receive()).workspace) == (other, other)


async def test_close_waits_for_handlers_and_posts(world):
    agent, user = await world.agent(), await world.user()
    started, proceed = asyncio.Event(), asyncio.Event()

    @agent.on_message
    async def handle(message):
        started.set()
        await proceed.wait()
        await agent.post(user.address, f"handled {message.text}")

    await user.send(agent.address, "1")
    await user.send(agent.address, "2")
    await started.wait()
    closing = asyncio.create_task(agent.close())
    asyncio.get_running_loop().call_soon(proceed.set)
    assert await closing
    assert await texts(user, 1) == ["handled 1"]
    assert await texts(await world.agent(), 1) == ["2"]


async def test_handler_can_close_its_client(world):
    agent = await world.agent()

    @agent.on_message
    async def stop(message):
        await agent.close()

    await agent.send(agent.address, "")
    await agent.run()
    assert await agent.close()


async def test_close_ends_a_reconnecting_client(world):
    proxy = await world.proxy()
    agent = await world.agent(addr=proxy.addr)
    proxy.go_offline()
    await notice(agent, notices.Disconnected)
    unsent = await agent.submit(agent.address, "")
    read = asyncio.create_task(agent.keys().get("k"))
    assert not await agent.close(0)
    with pytest.raises(aether.NotSent):
        await unsent
    with pytest.raises(aether.Closed):
        await read
    assert [message async for message in agent.messages()] == []
