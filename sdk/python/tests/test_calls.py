"""Calls: streamed answers, questions, cancellation and conversations."""

import asyncio
import signal
import threading

import pytest

import aether
from aether import notices
from world import forever, notice, take

TOKENS = [f"{i}é " for i in range(2000)]


async def echo(call):
    await call.write(call.text)


async def first_text(answer):
    async for event in answer:
        if event.text:
            return event.text
    raise AssertionError("the answer has no text")


async def test_answer_streams_and_is_stored(world):
    agent, user = await world.agent(), await world.user()
    proceed = asyncio.Event()

    @agent.serve(concurrency=8)
    async def answer_it(call):
        assert (call.text, call.metadata, call.attempt) == ("question", {"k": "v"}, 1)
        assert call.caller.startswith("us::alice")
        await call.write("first")
        await proceed.wait()
        await call.write("hmm", name="reasoning")
        await call.write_data({"total": 3}, name="bill")
        return "\r\nlast"

    answer = await user.call(agent.address, "question", metadata={"k": "v"})
    assert await first_text(answer) == "first"
    proceed.set()
    assert (await answer.text(), answer.status) == ("first\r\nlast", "completed")
    assert await answer.text() == "first\r\nlast"

    events = [event async for event in await (await world.user()).attach(answer.id)]
    assert [event.seq for event in events] == list(range(1, len(events) + 1))
    assert "".join(event.text for event in events) == "first\r\nlast"
    named = {event.name: event for event in events}
    assert (named["reasoning"].data, named["bill"].json()) == (b"hmm", {"total": 3})
    assert await (await user.attach(answer.id, after=named["bill"].seq)).text() == "\r\nlast"


async def test_answer_is_exact_after_breaks_and_a_crash(own_world):
    world = await own_world()
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user(addr=proxy.addr)
    proceed, runs = asyncio.Semaphore(0), []

    @agent.serve
    async def stream(call):
        runs.append(call.attempt)
        for number, token in enumerate(TOKENS):
            if number and number % 500 == 0:
                await proceed.acquire()
            await call.write(token)

    answer, read, faults = await user.call(agent.address, ""), "", 0
    async for event in answer:
        read += event.text
        if faults < 3 and read.count(" ") == 500 * (faults + 1):
            faults += 1
            proceed.release()
            if faults == 2:
                await asyncio.to_thread(world.gateway.stop, signal.SIGKILL)
                proxy.go_offline()
                await asyncio.to_thread(world.gateway.start)
                proxy.online = True
            else:
                proxy.cut()
    assert (read, runs, faults) == ("".join(TOKENS), [1], 3)
    assert await (await user.attach(answer.id)).text() == read


async def test_append_whose_response_was_lost_is_stored_once(world):
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user()
    proceed = asyncio.Event()

    @agent.serve
    async def handle(call):
        proxy.drop_responses()
        await call.write("one ")
        await proceed.wait()
        await call.write("two")

    answer = await user.call(agent.address, "")
    await first_text(answer)
    proceed.set()
    proxy.cut()
    assert await answer.text() == "one two"


async def test_large_output_and_split_characters_arrive_whole(world):
    agent, user = await world.agent(), await world.user()
    large = "a" + "€" * 800_000

    @agent.serve
    async def handle(call):
        for piece in (b"\xe2\x82", b"\xac", "\ud83d", "\ude00", large):
            await call.write(piece)
        for number in range(600):
            await call.write_data([number])

    answer = await user.call(agent.address, "")
    parts = [event.json() async for event in answer if event.kind == "data"]
    assert answer.partial_text == "€😀" + large
    assert parts == [[number] for number in range(600)]


@pytest.mark.parametrize(
    ("pieces", "reason"),
    [
        ([b"\xff"], "not valid Unicode"),
        ([b"\xe2\x82"], "ends inside a character"),
        ([None], "takes a str or bytes"),
        (["x" * (1 << 20)] * 17, "ERR_OUTPUT_TOO_LARGE"),
    ],
    ids=["invalid", "incomplete", "no text", "too large"],
)
async def test_bad_output_fails_only_its_call(world, pieces, reason):
    agent, user = await world.agent(), await world.user()
    session = agent.session.id

    @agent.serve
    async def handle(call):
        for piece in pieces if call.text == "bad" else ["fine"]:
            await call.write(piece)

    with pytest.raises(aether.CallFailed, match=reason):
        await (await user.call(agent.address, "bad")).text()
    assert await (await user.call(agent.address, "good")).text() == "fine"
    assert agent.session.id == session


async def test_bad_calls_are_typed(world):
    agent, user, stranger = await world.agent(), await world.user(), await world.user("bob")
    agent.serve(echo)
    answer = await user.call(agent.address, "mine", key="k")
    assert (await (await world.user()).call(agent.address, "mine", key="k")).id == answer.id
    await answer.text()
    await answer.cancel()
    beyond = await user.attach(answer.id, after=99)
    for code, operation in [
        ("ERR_KEY_REUSED", user.call(agent.address, "other", key="k")),
        ("ERR_NOT_FOUND", stranger.attach(answer.id)),
        ("ERR_OUT_OF_RANGE", beyond.text()),
        ("ERR_INVALID_ARGUMENT", answer.reply("unasked")),
        ("ERR_INVALID_ARGUMENT", user.call(f"ga::{world.name}", "")),
        ("ERR_INVALID_ARGUMENT", user.call(agent.address, {"n": float("nan")})),
        ("ERR_INVALID_ARGUMENT", user.call(agent.address, "{", media_type="application/json")),
        ("ERR_PAYLOAD_TOO_LARGE", user.call(agent.address, "x" * (9 << 20))),
    ]:
        with pytest.raises(aether.AetherError) as raised:
            await operation
        assert raised.value.code == code
    for client in (agent, user):
        with pytest.raises(aether.InvalidArgument):
            client.serve(echo)


async def test_returned_value_is_never_dropped(world):
    agent, user = await world.agent(), await world.user()

    @agent.serve
    async def handle(call):
        return {"dict": {"a": 1}, "question": call.needs_input("Which?"), "number": 7}[call.text]

    events = [event async for event in await user.call(agent.address, "dict")]
    assert [event.json() for event in events if event.kind == "data"] == [{"a": 1}]
    with pytest.raises(aether.InputRequired, match="Which"):
        await (await user.call(agent.address, "question")).text()
    with pytest.raises(aether.CallFailed, match="not int"):
        await (await user.call(agent.address, "number")).text()


async def test_cancellation_without_a_reason_has_a_message(world):
    agent, user = await world.agent(), await world.user()
    answer = await user.call(agent.address, "")
    await answer.cancel()
    with pytest.raises(aether.CallCancelled, match="the call was cancelled"):
        await answer.text()


async def test_failure_keeps_the_output_and_is_not_retried_by_default(world):
    agent, user = await world.agent(), await world.user()

    @agent.serve
    async def handle(call):
        await call.write(f"attempt {call.attempt}")
        if call.attempt == 1:
            raise ConnectionError("the model is down")

    once = await user.call(agent.address, "")
    with pytest.raises(aether.CallFailed) as raised:
        await once.text()
    assert raised.value.message == "ConnectionError: the model is down"
    assert (once.partial_text, once.status) == ("attempt 1", "failed")
    assert await (await user.call(agent.address, "", attempts=2)).text() == "attempt 2"


@pytest.mark.parametrize("offline", [False, True], ids=["connected", "during a break"])
async def test_cancel_reaches_the_handler(world, offline):
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user()
    seen = asyncio.Queue()

    @agent.serve
    async def handle(call):
        await call.write("started")
        try:
            await forever()
        except asyncio.CancelledError:
            seen.put_nowait(await asyncio.gather(call.write("late"), return_exceptions=True))
            raise

    answer = await user.call(agent.address, "")
    await first_text(answer)
    if offline:
        proxy.go_offline()
    await answer.cancel("stop")
    proxy.online = True
    assert isinstance((await seen.get())[0], aether.TurnEnded)
    with pytest.raises(aether.CallCancelled, match="stop"):
        await answer.text()
    assert answer.partial_text == "started"


async def test_cancelled_thread_keeps_its_slot_until_it_returns(world):
    agent, user = await world.agent(), await world.user()
    proceed, log = threading.Event(), []

    @agent.serve(concurrency=1)
    def handle(call):
        call.write(call.text)
        proceed.wait()
        log.append((call.text, call.cancelled))

    first = await user.call(agent.address, "first")
    await first_text(first)
    await first.cancel()
    second = await user.call(agent.address, "second")
    # The gateway assigns the call only if it has not yet learned that the slot is taken.
    while not agent._server._lingering():
        await agent.send(agent.address, "a round trip")
    await agent.send(agent.address, "a round trip after any assignment")
    assert (await user.tasks.get(second.id)).status == "queued"
    proceed.set()
    await second.text()
    assert log == [("first", True), ("second", False)]


@pytest.mark.parametrize("is_async", [True, False])
async def test_handler_that_catches_its_own_question_fails(world, is_async):
    def swallow(call):
        try:
            raise call.needs_input("Which account?")
        except Exception:
            return "Refunded."

    async def swallow_async(call):
        return swallow(call)

    user, agent = await world.user(), await world.agent()
    agent.serve(swallow_async if is_async else swallow)
    with pytest.raises(aether.CallFailed, match="has caught its own question"):
        await (await user.call(agent.address, "Refund")).text()


async def test_reply_continues_in_a_newly_launched_worker(world):
    user = await world.user()
    orchestrator = await world.orchestrator("lazy")

    async def ask():
        raise aether.NeedsInput("Which account?")

    async def handle(call):
        if not call.resumed:
            await call.write("Checking. ")
            async with asyncio.TaskGroup() as group:
                group.create_task(ask())
        assert [(m.role, m.text, m.question) for m in await call.history()] == [
            ("caller", "What do I owe?", False),
            ("agent", "Checking. ", False),
            ("agent", "Which account?", True),
        ]
        await call.write(f"{call.json()['account']}: 3, attempt {call.attempt}")

    async def launch():
        assigned = await notice(orchestrator, notices.LaunchAssigned)
        agent = await world.connect(identity=assigned.identity, task_token=assigned.token)
        agent.serve(handle)
        return agent

    answer = await user.call(world.agent_address("lazy"), "What do I owe?")
    agent = await launch()
    with pytest.raises(aether.InputRequired) as asked:
        await answer.text()
    assert (asked.value.message, answer.status) == ("Which account?", "waiting_input")
    await agent.close()
    await answer.reply({"account": "savings"})
    await launch()
    assert await answer.text() == "Checking. savings: 3, attempt 1"


async def test_conversation_belongs_to_its_caller(world):
    agent, alice, bob = await world.agent(), await world.user(), await world.user("bob")

    @agent.serve
    async def count(call):
        return f"{len(await call.history())} before"

    for number in range(22):
        answer = await alice.call(agent.address, str(number), context_id="chat")
        assert await answer.text() == f"{2 * number} before"
    assert await (await bob.call(agent.address, "", context_id="chat")).text() == "0 before"
    records = [record async for record in (await world.user()).conversation("chat")]
    assert [[m.text for m in record.messages] for record in reversed(records)] == [
        [str(number), f"{2 * number} before"] for number in range(22)
    ]


async def test_pool_shares_calls_within_each_workers_concurrency(world):
    user, started, proceed = await world.user(), asyncio.Queue(), asyncio.Event()
    answers = [await user.call(world.pool, str(number)) for number in range(5)]
    for name in "ab":

        async def handle(call, name=name):
            started.put_nowait(name)
            await proceed.wait()
            return call.text

        (await world.worker()).serve(handle, concurrency=2)
    assert sorted(await take(started, 4)) == list("aabb")
    proceed.set()
    assert [await answer.text() for answer in answers] == list("01234")


async def test_close_finishes_running_calls_and_leaves_new_ones(world):
    agent, user = await world.agent(), await world.user()
    proceed = asyncio.Event()

    @agent.serve
    async def handle(call):
        await call.write("old ")
        await proceed.wait()
        await call.write("process")

    running = await user.call(agent.address, "")
    await first_text(running)
    closing = asyncio.create_task(agent.close())
    queued = await user.call(agent.address, "new process")
    proceed.set()
    assert await closing
    (await world.agent()).serve(echo)
    assert [await running.text(), await queued.text()] == ["old process", "new process"]


@pytest.mark.usefixtures("patient_close")
async def test_forced_close_fails_running_calls(world):
    agent, user = await world.agent(), await world.user()

    @agent.serve
    async def handle(call):
        await call.write("started")
        await forever()

    answer = await user.call(agent.address, "")
    await first_text(answer)
    assert not await agent.close(0)
    with pytest.raises(aether.CallFailed, match="the worker stopped"):
        await answer.text()


async def test_reader_ends_with_its_client(world):
    user = await world.user()
    answer = await user.call(world.agent_address(), "to an offline agent")
    reading = asyncio.create_task(answer.text())
    await user.tasks.get(answer.id)
    await user.close()
    with pytest.raises(aether.Closed):
        await reading


async def test_client_that_awaits_many_calls_reads_another_answer(world):
    async def echo(call):
        return call.text

    user, quick = await world.user(), await world.serving(echo, "quick")
    # A session has 1,024 subscriptions.
    calls = [user.call(world.agent_address("late"), "late") for _ in range(1100)]
    answers = await asyncio.gather(*calls)
    gathered = asyncio.gather(*(answer.text() for answer in answers))
    while not any(answer.queue_reason for answer in answers):  # noqa: ASYNC110
        await asyncio.sleep(0.05)
    assert await (await user.call(quick.address, "now")).text() == "now"
    await world.serving(echo, "late", resumable=False, concurrency=256)
    assert await gathered == ["late"] * 1100
