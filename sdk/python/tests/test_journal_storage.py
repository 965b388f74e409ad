"""What a resumable call stores, and the requests and bytes that this costs."""

import asyncio
import contextlib
import random

import pytest

import aether
from aether import proto as pb
from aether._connection.link import Link
from test_journal import fail, replying, start
from world import asked, crash, forever, kinds, outline


@pytest.fixture
def requests(monkeypatch) -> list[tuple[str, int]]:
    """The kinds of a worker's requests in its turns, with the sizes of their responses."""
    seen, ask = [], Link.ask

    async def noting(link, frame: pb.UpstreamMessage):
        kind, at = frame.WhichOneof("payload"), len(seen)
        request = getattr(frame, kind)
        confirms = kind == "append_task_events" and not request.events  # Only after a silence.
        if confirms or not getattr(request, "turn", 0):
            return await ask(link, frame)
        seen.append((kind, 0))
        response = await ask(link, frame)
        seen[at] = kind, response.ByteSize()
        return response

    monkeypatch.setattr(Link, "ask", noting)
    return seen


async def test_state_of_a_step_is_stored_with_its_result_or_not_at_all(world):
    reached = asyncio.Event()

    async def handle(call):
        async def append(end):
            await call.state.put("items", (await call.state.get("items") or b"") + b"x")
            await call.state.delete("old")
            assert [item async for item in call.state.items()] == [("items", b"x")]
            await end()

        async def hang_once():
            if not reached.is_set():
                reached.set()
                await forever()

        await call.state.put("old", "1")
        with contextlib.suppress(aether.StepFailed):
            await call.step("fails", append, fail)
        assert await call.state.get("old") == b"1"
        await call.step("crashes", append, hang_once)
        await call.sleep(0)
        return str([item async for item in call.state.items()])

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await reached.wait()
    await crash(agent)
    await world.serving(handle)
    assert await answer.text() == "[('items', b'x')]"


async def test_state_outside_steps_changes_once(world):
    async def handle(call):
        await call.state.put("count", str(int(await call.state.get("count") or 0) + 1))
        await call.sleep(0)
        return (await call.state.get("count")).decode()

    assert await (await start(world, handle)).text() == "1"


@pytest.mark.parametrize("where", ["step", "handler", "plain"])
async def test_state_takes_values_beyond_a_frame(world, where):
    values = {"a": random.randbytes(1_200_000), "b": random.randbytes(4_500_000)}

    async def handle(call):
        async def put():
            for key, value in values.items():
                await call.state.put(key, value)

        await (call.step("put", put) if where == "step" else put())
        same = {key: value async for key, value in call.state.items()} == values
        if call.resumable:
            await call.sleep(0)
        return str(same)

    assert await (await start(world, handle, resumable=where != "plain")).text() == "True"


@pytest.mark.usefixtures("version_0")
async def test_worker_without_the_order_continues_a_call_and_hands_it_back(world):
    user, ran = await world.user(), []

    async def handle(call):
        if call.parent_id:
            return ran.append("child")
        for name in "abc":
            await call.step(name, ran.append, name)
            await (await call.call(world.agent_address(), "")).text()
            await call.sleep(0.01)
            await call.write((await call.ask("Next?")).text)
        return None

    agent = await world.serving(handle)
    answer = await user.call(agent.address, "")
    for ordered, reply in [(False, "1"), (True, "2"), (True, "3")]:
        await asked(answer)
        agent._server.shared.ordered = ordered
        await answer.reply(reply)
    assert await outline(user, answer) == ["123"]
    assert ran == ["a", "child", "b", "child", "c", "child"]
    assert "reset" not in await kinds(user, answer)


@pytest.mark.parametrize("ordered", [True, False])
async def test_step_with_output_and_state_is_one_request_and_so_is_a_question(
    world, requests, ordered
):
    async def handle(call):
        async def work(name):
            await call.state.put("last", name)
            await call.write(name)

        for name in "0123456789":
            await call.step(name, work, name)
        await call.ask("Next?")
        await call.step("later", call.write, " ")
        return (await call.state.get("last")).decode()

    agent = await world.serving(handle)
    agent._server.shared.ordered = ordered
    answer = await (await world.user()).call(agent.address, "")
    await asked(answer)
    claim, question = "task_op", "write_journal" if ordered else "task_op"
    assert [kind for kind, _ in requests] == [claim, *["write_journal"] * 10, question]
    assert await replying(answer, "yes") == "0123456789 9"


async def test_bad_write_is_a_typed_error_that_ends_no_session(world):
    huge = pb.JournalRecord(entries=[pb.JournalEntry(kind="KIND_WRITE")] * 5000)

    async def handle(call):
        link = call._turn.connection.link
        for change, error in [
            (b"\xff", aether.InvalidArgument),
            (pb.JournalChange(record=huge).SerializeToString(), aether.TooLarge),
        ]:
            request = pb.WriteJournal(seq=1, digest=bytes(16), change=change)
            with pytest.raises(error):
                await call._turn.request(pb.UpstreamMessage(write_journal=request))
        await call.step("first record", list)
        assert call._turn.connection.link is link

    await (await start(world, handle)).text()


async def test_replays_read_only_what_is_new(world, requests):
    user, read = await world.user(), []

    async def handle(call):
        for number in range(int(call.text)):
            assert await call.step(str(number), bytes, 20_000) == bytes(20_000)
            await call.ask("Next?")

    agent = await world.serving(handle)
    for rounds in (10, 100):
        before = len(requests)
        await replying(await user.call(agent.address, str(rounds)), *["yes"] * rounds)
        read.append(sum(size for _, size in requests[before:]))
    assert read[1] <= 12 * read[0]


async def test_large_results_load_when_the_handler_reaches_them(world, requests):
    loaded = []

    async def handle(call):
        loaded.clear()
        for number in range(12):
            await call.step(str(number), bytes, 900_000)
            loaded.append(sum(size for _, size in requests) // 900_000)
        await call.sleep(0)

    await (await start(world, handle)).text()
    assert loaded == [0, 0, 0, 0, 2, 2, 4, 4, 6, 6, 8, 8]  # The worker has cached the first four.
