"""Calls that handlers make: children, relayed output, lent slots and deadlines."""

import asyncio
import contextlib

import pytest
from opentelemetry import trace

import aether
from world import asked, crash, forever, kinds, read_until, take, until


async def test_cancellation_stops_the_tree_but_not_detached_or_plain_calls(world):
    user, started, stopped = await world.user(), asyncio.Queue(), asyncio.Queue()
    proceed, others = asyncio.Event(), []

    async def leaf(call):
        started.put_nowait(call.text)
        try:
            await proceed.wait()
        except asyncio.CancelledError:
            stopped.put_nowait(call.text)
            raise
        return call.text

    async def parent(call):
        others.append(await call.call(worker.address, "detached", detached=True))
        others.append(await agent.call(worker.address, "plain"))
        await (await call.call(worker.address, "child")).text()

    worker = await world.serving(leaf, "leaf", resumable=False)
    agent = await world.serving(parent, resumable=False)
    answer = await user.call(agent.address, "")
    await take(started, 3)
    await answer.cancel()
    assert await stopped.get() == "child"
    proceed.set()
    assert await others[1].text() == "plain"
    assert stopped.empty()


async def test_each_call_has_the_parent_whose_handler_made_it(world):
    user, both, late = await world.user(), asyncio.Barrier(2), []
    returned, stranger = asyncio.Event(), await world.agent("stranger")

    async def leaf(call):
        return f"{call.parent_id}/{call.user}"

    async def plain(client):
        return await (await client.call(worker.address, "")).text()

    async def after_the_handler():
        await returned.wait()
        return await plain(agent)

    async def parent(call):
        await both.wait()
        link = f"{call.id}/alice-{world.name}"
        assert await plain(agent) == await call.step("inside", plain, agent) == link
        view = aether.blocking.Client(agent)
        assert await call.step("thread", lambda: view.call(worker.address, "").text()) == link
        assert await (await call.call(worker.address, "")).text() == link
        assert await plain(stranger) == "/"
        late.append(asyncio.create_task(after_the_handler()))

    worker, agent = await world.serving(leaf, "leaf"), await world.serving(parent)
    for answer in [await user.call(agent.address, "") for _ in range(2)]:
        await answer.text()
    returned.set()
    assert await asyncio.gather(*late) == ["/", "/"]


async def test_child_inherits_the_trace_context_and_the_deadline(world):
    user, seen = await world.user(), []

    async def handle(call):
        context = trace.get_current_span().get_span_context()
        seen.append((call.traceparent, context.trace_id, call.deadline))
        if not call.parent_id:
            await (await call.call(world.agent_address(), "")).text()
            await (await call.call(world.agent_address(), "", detached=True)).text()

    agent = await world.serving(handle)
    with trace.use_span(trace.NonRecordingSpan(trace.SpanContext(7, 9, False))):
        answer = await user.call(agent.address, "", deadline=600)
    await answer.text()
    traceparent, deadline = f"00-{7:032x}-{9:016x}-00", (await answer.info()).deadline
    assert deadline is not None
    assert seen == [(traceparent, 7, deadline)] * 2 + [(traceparent, 7, None)]


async def test_queued_call_has_a_reason_and_fails_at_its_deadline(world):
    user = await world.user()
    assert (await (await user.call(world.agent_address("typo"), "")).info()).queue_reason
    with pytest.raises(aether.CallFailed, match="deadline"):
        await (await user.call(world.agent_address(), "Buy now", deadline=0.01)).text()


@pytest.mark.parametrize("keyed", [True, False], ids=["by key", "by position"])
async def test_another_replica_finds_the_children(world, keyed):
    user, charges = await world.user(), []

    async def charge(call):
        charges.append(call.id)
        return str(len(charges))

    async def checkout(call):
        for index in range(2):
            options = {"key": f"{call.id}/{index}"} if keyed else {}
            await call.write(await (await call.call(bank.address, "5 €", **options)).text())
        if not first.closed:
            await forever()

    bank, first = await world.serving(charge, "bank"), await world.replica()
    first.serve(checkout, resumable=True)
    answer = await user.call(world.pool, "")
    await read_until(answer, "12")
    await first.close()
    (await world.replica()).serve(checkout, resumable=True)
    assert (await answer.text(), len(charges)) == ("12", 2)


@pytest.mark.parametrize("resumable", [True, False], ids=["resumable", "plain"])
async def test_new_attempt_makes_only_the_failed_child_again(world, resumable):
    user, ran, errors = await world.user(), [], []

    async def leaf(call):
        ran.append(call.text)
        await call.write(f"{call.text}{len(ran)} ")
        if ran == ["a", "b"]:
            raise ValueError("broken")

    async def parent(call):
        for text in "ab":
            child = await call.call(worker.address, text, relay=True)
            try:
                await child.text()
            except aether.CallFailed as error:
                errors.append(error.message.replace(child.id, "ID"))
                raise aether.RetryAfter(0.01) from error

    worker = await world.serving(leaf, "leaf", resumable=False)
    agent = await world.serving(parent, resumable=resumable)
    assert await (await user.call(agent.address, "", attempts=2)).text() == "a1 b3 "
    assert errors == [f"the child ID at {worker.address} failed: ValueError: broken"]


async def test_error_of_a_task_group_names_the_child(world):
    user = await world.user()

    async def handle(call):
        if call.parent_id:
            raise ValueError("broken")
        async with asyncio.TaskGroup() as group:
            group.create_task((await call.call(agent.address, "")).text())

    agent = await world.serving(handle)
    with pytest.raises(aether.CallFailed, match=f"at {agent.address} failed: ValueError: broken"):
        await (await user.call(agent.address, "")).text()


async def test_question_comes_up_and_the_reply_goes_down(world):
    user, boss = await world.user(), await world.user("boss")

    async def handle(call):
        await call.write(f"<{call.text}")
        if call.text == "3":
            reply = await call.ask("Pay?", data=[3], choices=["yes"], approvers=[boss_id])
            await call.write(f" {reply.text} ")
        else:
            child = await call.call(world.agent_address(), str(int(call.text) + 1), relay=True)
            try:
                await child.text()
            finally:
                await child.cancel()  # A release must not get this far.
        return ">"

    boss_id = f"boss-{world.name}"
    answer = await user.call((await world.serving(handle)).address, "1")
    question = await asked(answer)
    assert (question.message, question.data, question.choices) == ("Pay?", [3], ["yes"])
    assert answer.partial_text == "<1<2<3"
    with pytest.raises(aether.PermissionDenied):
        await answer.reply("yes")
    (waiting,) = [question async for question in boss.questions()]
    await waiting.reply("yes")
    assert await answer.text() == "<1<2<3 yes >>>"
    assert "reset" not in await kinds(user, answer)


async def test_questions_of_concurrent_children_come_up_one_at_a_time(world):
    user = await world.user()

    async def leaf(call):
        if not call.resumed:
            raise call.needs_input(call.text)
        return call.text

    async def parent(call):
        children = [await call.call(worker.address, text) for text in "abc"]
        return "".join(await asyncio.gather(*(child.text() for child in children)))

    worker = await world.serving(leaf, "leaf", resumable=False)
    answer = await user.call((await world.serving(parent)).address, "")
    for _ in range(3):
        await answer.reply((await asked(answer)).message.upper())
    assert await answer.text() == "ABC"


@pytest.mark.parametrize("in_step", [True, False], ids=["in a step", "not resumable"])
async def test_other_parents_answer_the_question_themselves(world, in_step):
    user = await world.user()

    async def leaf(call):
        return (await call.ask("Which?")).text

    async def converse(child):
        await child.reply(f"re {(await asked(child)).message}")
        return await child.text()

    async def parent(call):
        child = await call.call(worker.address, "")
        return await (call.step("read", converse, child) if in_step else converse(child))

    worker = await world.serving(leaf, "leaf")
    agent = await world.serving(parent, resumable=in_step)
    assert await (await user.call(agent.address, "")).text() == "re Which?"


async def test_relay_follows_a_retried_child_and_is_not_repeated(world):
    user, shown = await world.user(), asyncio.Event()

    async def leaf(call):
        if call.attempt == 1:
            await call.write("wrong")
            await shown.wait()
            raise aether.RetryAfter(0.01)
        if not call.resumed:
            raise call.needs_input("Sure?")
        await call.write("hm", name="reasoning")
        await call.write_data({"n": 1})
        return "right" + "." * 300_000

    async def parent(call):
        await call.write("[")
        await call.call(worker.address, "", relay=True)  # The SDK reads it.
        return "]"

    worker = await world.serving(leaf, "leaf", attempts=2, resumable=False)
    answer = await user.call((await world.serving(parent)).address, "", context_id="c")
    await read_until(answer, "wrong")
    shown.set()
    await asked(answer)
    await answer.reply("yes")
    assert await answer.text() == "[right" + "." * 300_000 + "]"
    assert (await kinds(user, answer)).count("reset") == 1
    (record,) = [record async for record in user.conversation("c")]
    assert [part.data for part in record.messages[-1].parts] == [b"hm", b'{"n":1}']


async def test_relay_continues_after_a_crash_and_an_unread_failure_fails_the_parent(world):
    user, proceed = await world.user(), asyncio.Event()

    async def leaf(call):
        await call.write("one ")
        await proceed.wait()
        await call.write("two")
        raise ValueError("broken")

    async def parent(call):
        await call.call(worker.address, "", relay=True)

    worker, first = await world.serving(leaf, "leaf"), await world.serving(parent)
    answer = await user.call(first.address, "")
    await read_until(answer, "one ")
    await crash(first)
    proceed.set()
    await world.serving(parent)
    with pytest.raises(aether.CallFailed, match=f"at {worker.address} failed: ValueError"):
        await answer.text()
    assert answer.partial_text == "one two"


@pytest.mark.parametrize("kind", ["child", "plain", "resumable"])
async def test_full_pool_that_calls_itself_finishes(world, kind):
    user, worker, full = await world.user(), await world.replica(), asyncio.Barrier(4)
    arrived, active, most = set(), 0, 0

    @worker.serve(concurrency=4, resumable=kind == "resumable")
    async def handle(call):
        nonlocal active, most
        if call.text == "leaf":
            active += 1
            most = max(most, active)
            await asyncio.sleep(0.01)
            active -= 1
            return "."
        if call.id not in arrived:
            arrived.add(call.id)
            await full.wait()
        start = worker.call if kind == "plain" else call.call
        children = [await start(world.pool, "leaf") for _ in range(3)]
        return "".join(await asyncio.gather(*(child.text() for child in children)))

    answers = [await user.call(world.pool, "root") for _ in range(4)]
    assert [await answer.text() for answer in answers] == ["..."] * 4
    assert most <= 4


async def test_trees_that_hold_each_others_slots_release_their_workers(world):
    user, both, arrived = await world.user(), asyncio.Barrier(2), set()

    async def handle(call):
        if call.parent_id:
            return "leaf"
        if call.id not in arrived:
            arrived.add(call.id)
            await both.wait()
        return await (await call.call(world.agent_address(call.text), "")).text()

    a, b = [await world.serving(handle, impl, concurrency=1) for impl in "ab"]
    answers = [await user.call(a.address, "b"), await user.call(b.address, "a")]
    assert [await answer.text() for answer in answers] == ["leaf", "leaf"]


async def test_runaway_recursion_ends_with_a_typed_error(world):
    user = await world.user()

    async def handle(call):
        with contextlib.suppress(aether.CallLimit):
            return "." + await (await call.call(world.agent_address(), "")).text()
        return "limit"

    agent = await world.serving(handle, concurrency=1, resumable=False)
    text = await (await user.call(agent.address, "")).text()
    assert text in ("." * 15 + "limit", "." * 16 + "limit")


async def test_thread_that_reads_a_child_learns_of_the_cancellation(world):
    user, errors = await world.user(), []

    def handle(call):
        child = call.call(world.agent_address("offline"), "")
        call.write("waiting")
        try:
            child.text()
        except aether.AetherError as error:
            errors.append(error)

    async def ended():
        return errors

    answer = await user.call((await world.serving(handle, resumable=False)).address, "")
    await read_until(answer, "waiting")
    await answer.cancel()
    assert isinstance((await until(ended))[0], aether.TurnEnded | aether.CallCancelled)
