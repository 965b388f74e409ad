"""Acks and results wait for posts. test/conformance shows that for tasks, calls and steps."""

import asyncio

import pytest

import aether
from aether._messages.sender import Sender
from world import notice


@pytest.fixture
def receipts(monkeypatch):
    """Withholds the receipts of posts. Each item of the queue delivers one."""
    withheld = asyncio.Queue()
    deliver = Sender._on_receipt

    def withhold(sender, link, frame):
        if sender._pending[frame.request_id].is_post:
            withheld.put_nowait(lambda: deliver(sender, link, frame))
        else:
            deliver(sender, link, frame)

    monkeypatch.setattr(Sender, "_on_receipt", withhold)
    return withheld


@pytest.mark.parametrize("explicit_acks", [False, True])
async def test_an_ack_waits_for_its_posts_and_the_next_handler_does_not(
    world, receipts, explicit_acks
):
    sender, worker = await world.agent("sender"), await world.agent("worker")

    @worker.on_message(explicit_acks=explicit_acks)
    async def handle(message):
        if message.text == "post":
            await worker.post(sender.address, "posted")
        if explicit_acks:
            message.ack()

    first = await sender.submit(worker.address, "post", track="first")
    deliver = await receipts.get()
    assert (await sender.send(worker.address, "plain", track="first")).outcome == "acked"
    assert not first.done()
    closed = asyncio.create_task(worker.close())
    deliver()
    assert await closed
    assert (await first).outcome == "acked"


async def test_a_failed_post_of_a_plain_handler_is_a_nack(world):
    worker = await world.agent("worker")
    loop = asyncio.get_running_loop()

    @worker.on_message
    def handle(message):
        if message.attempt == 1:
            asyncio.run_coroutine_threadsafe(worker.post("event::elsewhere", ""), loop).result()

    await worker.send(worker.address, "post")
    failed = await notice(worker, aether.notices.HandlerFailed)
    assert isinstance(failed.error, aether.PermissionDenied)


async def test_a_post_outside_a_handler_delays_only_open_work(world, receipts):
    sender, worker = await world.agent("sender"), await world.agent("worker")
    task = await worker.tasks.create("")
    first = await sender.submit(worker.address, "open", track="first")
    message = await worker.receive()
    await worker.post(sender.address, "loose")
    message.ack()
    completed = asyncio.create_task(worker.tasks.complete(task))
    deliver = await receipts.get()
    second = await sender.submit(worker.address, "later", track="first")
    (await worker.receive()).ack()
    await second
    assert (await worker.tasks.get(task)).status != "completed"
    assert not first.done()
    deliver()
    assert ((await first).outcome, (await completed).status) == ("acked", "completed")


async def ignore(_):
    pass


@pytest.mark.parametrize("register", ["on_message", "serve_tasks", "serve"])
async def test_a_client_with_a_handler_waits_for_the_log(world, register):
    async def waits(client):
        send = await client._sender.submit(client.address, "", {})
        await send.result
        return send.waits_for_log

    agent, impatient = await world.agent("a"), await world.agent("b", wait_for_log=False)
    assert not await waits(agent)
    for client in (agent, impatient):
        getattr(client, register)(ignore)
    assert (await waits(agent), await waits(impatient)) == (True, False)
    user = await world.user()
    user.on_message(ignore)
    assert not await waits(user)
