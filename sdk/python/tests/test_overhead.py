"""What calls cost a process: memory, and messages on its stream."""

import asyncio
import contextlib
import gc
import weakref

import pytest

import aether
from aether import proto as pb
from aether._connection import confirmation, link
from world import forever


@pytest.fixture
def no_collector():
    gc.disable()
    yield
    gc.enable()


@pytest.mark.parametrize("resumable", [False, True])
@pytest.mark.parametrize("end", ["complete", "cancel"])
async def test_ended_call_is_freed_without_the_collector(world, no_collector, resumable, end):
    agent, user = await world.agent(), await world.user()
    started, freed = asyncio.Event(), asyncio.Event()

    @agent.serve(resumable=resumable)
    async def handle(call):
        weakref.finalize(call, freed.set)
        started.set()
        if end == "cancel":
            await forever()

    answer = await user.call(agent.address, "request")
    await started.wait()
    if end == "cancel":
        await answer.cancel()
    with contextlib.suppress(aether.CallCancelled):
        await answer.text()
    await freed.wait()


async def test_journal_of_a_completed_call_is_freed_without_the_collector(world, no_collector):
    agent, user = await world.agent(), await world.user()
    freed = asyncio.Event()

    @agent.serve(resumable=True)
    async def handle(call):
        weakref.finalize(call._run, freed.set)
        await call.write(await call.step("fetch", lambda: "result"))

    assert await (await user.call(agent.address, "request")).text() == "result"
    await freed.wait()


class Silent:
    """A stream that never responds, and an owner without frames."""

    def __init__(self):
        self.sizes = asyncio.Queue()

    async def write(self, message):
        self.sizes.put_nowait(len(pb.UpstreamMessage.FromString(message).batch) or 1)

    def outgoing(self, _):
        return []


@pytest.mark.parametrize(
    ("in_flight", "pieces", "sizes"), [(1, 0, [1, 1, 1]), (20, 0, [3]), (20, 2, [2, 2, 2])]
)
async def test_only_a_busy_link_gathers_requests(monkeypatch, in_flight, pieces, sizes):
    stream, pause_ends, sleep = Silent(), asyncio.Event(), asyncio.sleep
    monkeypatch.setattr(link.Session, "_decode", lambda *_: None)
    monkeypatch.setattr(asyncio, "sleep", lambda s: pause_ends.wait() if s else sleep(0))
    connected = link.Link(None, stream, None, pb.ConnectionAck(batch=True), None)

    def request():
        return connected.spawn(connected.ask(pb.UpstreamMessage(task_query=pb.TaskQuery())))

    tasks = [request() for _ in range(in_flight)]
    tasks.append(connected.spawn(connected._write(stream)))
    assert await stream.sizes.get() == in_flight
    for _ in range(3):
        tasks.append(request())
        await sleep(0)
        for _ in range(pieces):
            connected.live_piece("call")
        for _ in range(5):
            await sleep(0)
    pause_ends.set()
    assert [await stream.sizes.get() for _ in sizes] == sizes
    connected.fail(aether.Closed("the test has ended"))
    await asyncio.wait(tasks)


@pytest.mark.parametrize(
    ("calls", "requests", "pauses"), [("a" * 20, 0, 0), ("abcdefgh", 0, 1), ("abcdefgh", 3, 0)]
)
async def test_only_a_link_with_many_answers_paces_its_text(monkeypatch, calls, requests, pauses):
    stream, slept, sleep = Silent(), [], asyncio.sleep
    monkeypatch.setattr(link.Session, "_decode", lambda *_: None)
    monkeypatch.setattr(asyncio, "sleep", lambda seconds: slept.append(seconds) or sleep(0))
    connected = link.Link(None, stream, None, pb.ConnectionAck(batch=True), None)
    for call in calls:
        connected.live_piece(call)
    for _ in range(requests):
        connected.post(pb.UpstreamMessage(task_query=pb.TaskQuery()))
    writer = connected.spawn(connected._write(stream))
    await stream.sizes.get()
    connected.live_piece("a")
    await stream.sizes.get()
    assert len(slept) == pauses
    connected.fail(aether.Closed("the test has ended"))
    await asyncio.wait([writer])


async def test_steps_go_on_together_after_a_confirmation(monkeypatch):
    requests = []
    monkeypatch.setattr(confirmation.Stopwatch, "elapsed", lambda _: 0 if requests else 2)
    stale = confirmation.Confirmation()

    async def ask():
        await asyncio.sleep(0)
        requests.append("confirm")

    cancelled = asyncio.create_task(stale.renew_if_stale(forever))
    steps = [asyncio.create_task(stale.renew_if_stale(ask)) for _ in range(50)]
    await asyncio.sleep(0)
    cancelled.cancel()
    await steps[1]
    assert all(step.done() for step in steps)
    assert requests == ["confirm"]
