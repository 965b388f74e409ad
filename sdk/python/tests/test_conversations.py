"""Conversations, their state, and the replicas and users that share an agent."""

import asyncio

import pytest

import aether
from world import asked, forever, read_until


async def say(client, agent, text, **options):
    return await (await client.call(agent.address, text, context_id="c", **options)).text()


async def transcript(call):
    return "|".join(message.text for message in await call.history())


@pytest.mark.parametrize("by", ["serve", "call"])
@pytest.mark.parametrize("when_busy", ["queue", "interrupt", "reject"])
async def test_second_call_of_a_busy_conversation(world, when_busy, by):
    user, proceed = await world.user(), asyncio.Event()

    async def handle(call):
        if call.text == "Rome":
            return await transcript(call)
        await call.write("Booking ")
        await proceed.wait()
        return "Paris"

    default, options = (when_busy, {}) if by == "serve" else (None, {"when_busy": when_busy})
    agent = await world.serving(handle, resumable=False, when_busy=default)
    first = await user.call(agent.address, "Paris", context_id="c")
    await read_until(first, "Booking ")
    second = user.call(agent.address, "Rome", context_id="c", **options)
    if when_busy == "reject":
        with pytest.raises(aether.ConversationBusy):
            await second
    elif when_busy == "interrupt":
        assert await (await second).text() == "Paris|Booking "
        with pytest.raises(aether.CallCancelled):
            await first.text()
    else:
        queued = await second
        assert "conversation" in (await queued.info()).queue_reason
        proceed.set()
        assert await queued.text() == "Paris|Booking Paris"


async def test_finished_history_alternates(world):
    user, seen = await world.user(), []

    async def handle(call):
        if call.text == "show":
            seen.extend([await call.history(), await call.history(finished=True)])
        elif call.text != "silent":
            await call.write(call.text.upper())
        if call.text == "fail":
            raise ValueError
        if call.text in ("ask", "open"):
            await call.ask("Sure?")

    agent = await world.serving(handle)
    with pytest.raises(aether.CallFailed):
        await say(user, agent, "fail")
    asking = await user.call(agent.address, "ask", context_id="c")
    await asked(asking)
    await asking.reply("yes")
    await asking.text()
    for text in ("silent", "ok"):
        await say(user, agent, text)
    await asked(await user.call(agent.address, "open", context_id="c"))
    await say(user, agent, "show")
    everything, finished = seen
    statuses = {message.text: message.status for message in everything}
    assert [statuses[text] for text in ("FAIL", "ok", "open")] == [
        "failed",
        "completed",
        "waiting_input",
    ]
    assert [(message.role, message.text) for message in finished] == [
        ("caller", "ask"),
        ("agent", "ASK\n\nSure?"),
        ("caller", "ok"),
        ("agent", "OK"),
    ]


async def test_history_is_the_same_on_every_replay(world):
    user, seen = await world.user(), []

    async def handle(call):
        if call.text == "second":
            seen.append([(message.text, message.status) for message in await call.history()])
        return (await call.ask("Go?")).text

    agent = await world.serving(handle)
    answers = [await user.call(agent.address, text, context_id="c") for text in ("first", "second")]
    for answer in answers:
        await asked(answer)
    for answer in answers:
        await answer.reply("went")
        await answer.text()
    assert seen == [[("first", "waiting_input"), ("Go?", "waiting_input")]] * 2


async def test_failed_and_replaced_calls_leave_no_trace_in_the_state(world):
    alice, bob = await world.user(), await world.user("bob")

    async def handle(call):
        assert await call.state.get("missing") is None
        await call.state.put(f"said/{call.text}", {"n": 1} if call.text == "a" else b"")
        await call.state.put("scratch", "text")
        assert await call.state.get("scratch") == b"text"
        await call.state.delete("scratch")
        if call.text == "fail":
            raise ValueError
        return " ".join([f"{k}={v.decode()}" async for k, v in call.state.items("s")])

    agent = await world.serving(handle)
    await say(alice, agent, "a")
    with pytest.raises(aether.CallFailed):
        await say(alice, agent, "fail")
    second = await alice.call(agent.address, "b", context_id="c")
    assert await second.text() == 'said/a={"n":1} said/b='
    assert await say(alice, agent, "edit", replaces=second.id) == 'said/a={"n":1} said/edit='
    assert [r.messages[0].text async for r in alice.conversation("c")] == ["edit", "fail", "a"]
    assert await say(bob, agent, "x") == "said/x="
    await alice.delete_conversation("c")
    assert await say(alice, agent, "new") == "said/new="


async def test_conversations_are_listed_renamed_and_deleted(world):
    user = await world.user()

    async def handle(call):
        return (await call.ask("Go?")).text if call.text == "ask" else "ok"

    async def listed():
        return [(c.context_id, c.title) async for c in user.conversations()]

    agent = await world.serving(handle)
    await say(user, agent, "Hello")
    waiting = await user.call(agent.address, "ask", context_id="d")
    question = await asked(waiting)
    newest, oldest = [c async for c in (await world.user()).conversations()]
    assert (newest.target, newest.question.id, oldest.question) == (
        agent.address,
        question.id,
        None,
    )
    assert newest.last_used >= oldest.last_used
    await user.rename_conversation("d", "Trip")
    assert await listed() == [("d", "Trip"), ("c", "Hello")]
    with pytest.raises(aether.NotFound):
        await user.rename_conversation("missing", "Title")
    await user.delete_conversation("d")
    assert await listed() == [("c", "Hello")]
    with pytest.raises(aether.NotFound):
        await user.attach(waiting.id)


async def test_replicas_of_a_service_share_calls_and_separate_end_users(world):
    one, two = await world.service(), await world.service()

    async def handle(call):
        return f"{(await call.ask('Go?')).text} for {call.end_user}, user {call.user!r}"

    agent, ann = await world.serving(handle), {"workspace": world.name, "end_user": "ann"}
    options = {"context_id": "c", "key": "k"}
    made = await one.call(agent.address, "", end_user="ann", **options)
    assert (await two.call(agent.address, "", end_user="ann", **options)).id == made.id
    other = await two.call(agent.address, "", end_user="ben", **options)
    await asked(other)
    with pytest.raises(aether.NotFound):
        await two.attach(made.id, end_user="ben")
    answer = await two.attach(made.id, end_user="ann")
    await asked(answer)
    assert [record.task.id async for record in two.conversation("c", **ann)] == [made.id]
    assert [c.question.call_id async for c in two.conversations(**ann)] == [made.id]
    (question,) = [question async for question in two.questions(**ann)]
    await question.reply("went")
    assert await answer.text() == "went for ann, user ''"
    with pytest.raises(aether.InvalidArgument):
        await (await world.user()).call(agent.address, "", end_user="ann")


async def test_users_take_turns_and_a_priority_orders_only_their_own_calls(world):
    alice, bob, order = await world.user(), await world.user("bob"), []

    async def handle(call):
        order.append(call.text)

    to = world.agent_address()
    answers = [await alice.call(to, f"a{number}", priority="high") for number in range(5)]
    answers += [
        await bob.call(to, "b", priority="low"),
        await alice.call(to, "!", priority="preempt"),
    ]
    await world.serving(handle, concurrency=1)
    for answer in answers:
        await answer.text()
    assert "b" in order[:2]
    assert [text for text in order if text != "b"] == ["!", "a0", "a1", "a2", "a3", "a4"]


async def test_bad_options_are_typed(world):
    agent = await world.agent()
    for options in [{"deadline": 0}, {"when_busy": "wait"}, {"priority": 3}, {"replaces": 7}]:
        with pytest.raises(aether.InvalidArgument, match=next(iter(options))):
            await agent.call(world.pool, "", **options)
    with pytest.raises(aether.InvalidArgument, match="when_busy"):
        agent.serve(forever, when_busy="wait")
