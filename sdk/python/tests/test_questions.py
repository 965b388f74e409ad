"""Questions and sleeps, which release the worker of a resumable call."""

import asyncio
import contextlib
import threading

import pytest

import aether
from aether import blocking
from aether._calls.question import build_question
from world import asked, forever, kinds, until


async def test_question_has_data_and_choices_and_repeats_nothing(world):
    user, requests = await world.user(), []

    async def handle(call):
        requests.append((call.text, call.resumed, call.attempt))
        await call.write("Draft. ")
        reply = await call.ask("Mail?", data={"to": ["a", "b"]}, choices=["yes", "no"])
        await call.write(f"{reply.text} by {reply.by}. ")
        await call.sleep(0.01)
        return str((await call.ask("Details?")).json())

    answer = await user.call((await world.serving(handle)).address, "plan")
    question = await asked(answer)
    assert (question.message, question.data) == ("Mail?", {"to": ["a", "b"]})
    assert question.choices == ["yes", "no"]
    with pytest.raises(aether.InvalidArgument):
        await answer.reply("maybe")
    await answer.reply("yes", question=question.id)
    second = await asked(answer)
    assert (second.data, second.choices) == (None, [])
    await answer.reply({"n": 1})
    assert await answer.text() == f"Draft. yes by alice-{world.name}. {{'n': 1}}"
    assert requests == [("plan", False, 1)] * 4
    assert "reset" not in await kinds(user, answer)


async def test_reply_belongs_to_its_question_and_its_position(world):
    user, amount = await world.user(), 5

    async def handle(call):
        await call.ask("Pay?", data={"amount": amount})
        return ",".join([(await call.ask("Again?")).text for _ in range(2)])

    answer = await user.call((await world.serving(handle)).address, "")
    await asked(answer)
    amount = 5000  # A deploy.
    await answer.reply("yes")
    assert (await asked(answer)).data == {"amount": 5000}
    for reply in ("yes", "one"):
        await answer.reply(reply)
        assert (await asked(answer)).message == "Again?"
    await answer.reply("two")
    assert await answer.text() == "one,two"


def test_key_covers_what_the_user_sees_and_nothing_else():
    def key(text="Pay?", data=None, choices=None, approvers=None, timeout=None):
        return build_question(text, data, choices, approvers, timeout).key

    assert key(data={"a": 1, 2: 3}) == key(data={"2": 3, "a": 1}, timeout=5)
    assert key(approvers=["a", "b"]) == key(approvers=["b", "a"])
    assert key(choices=set("abcdefgh")) == key(choices=list("abcdefgh"))
    different = [key(), key("Pay!"), key(data=""), key(data=b""), key(data="61"), key(data=b"a")]
    different += [key(choices=["a"]), key(approvers=["a"]), key(choices=["a", "b"])]
    assert len(set(different)) == len(different)
    # Open calls hold such keys, so another encoding would ask their questions again.
    assert key() == "zWLwJYLOXt1hNzb50Xh-JfEHlJKl6FUQH8eat0usP2w"


async def test_only_an_approver_replies(world):
    alice, boss = await world.user(), await world.user("boss")

    async def handle(call):
        reply = await call.ask("Refund?", data=b"\xff", approvers=[f"boss-{world.name}"])
        return f"{reply.text} by {reply.by}"

    agent = await world.serving(handle)
    answer = await alice.call(agent.address, "", context_id="private")
    assert (await asked(answer)).approvers == [f"boss-{world.name}"]
    with pytest.raises(aether.PermissionDenied):
        await answer.reply("yes")
    assert [question async for question in alice.questions()] == []
    with pytest.raises(aether.NotFound):
        await boss.attach(answer.id)
    (question,) = [question async for question in boss.questions()]
    assert (question.call_id, question.text, question.data) == (answer.id, "Refund?", b"\xff")
    assert (question.target, question.context_id) == (agent.address, "")
    await question.reply("yes")
    assert await answer.text() == f"yes by boss-{world.name}"


async def test_questions_are_listed_across_pages_and_hold_no_slot(world):
    user = await world.user()

    async def handle(call):
        return (await call.ask(call.text)).text

    agent = await world.serving(handle, concurrency=1)
    answers = [await user.call(agent.address, str(number)) for number in range(22)]
    await asyncio.gather(*map(asked, answers))
    async for question in user.questions():
        await question.reply(f"re {question.text}")
    assert [await answer.text() for answer in answers] == [f"re {n}" for n in range(22)]


async def test_rejected_and_expired_questions_raise_in_the_handler(world):
    user = await world.user()

    async def handle(call):
        with pytest.raises(aether.AetherError) as rejected:
            await call.ask("Refund?", approvers=["no::user"])
        await call.write(await call.step("after", lambda: type(rejected.value).__name__))
        with pytest.raises(aether.QuestionExpired):
            await call.ask("Still there?", timeout=0.01)
        return " expired"

    answer = await user.call((await world.serving(handle)).address, "")

    async def completed():
        with contextlib.suppress(aether.InputRequired):
            return await answer.text()

    assert await until(completed) == "InvalidArgument expired"


@pytest.mark.parametrize("structure", ["gather", "task group", "wait_for", "tasks"])
async def test_concurrent_questions_open_one_at_a_time_after_the_steps(world, structure):
    user, ran, caught = await world.user(), [], []

    async def work():
        await asyncio.sleep(0.05)
        ran.append("step")

    async def together(*operations):
        if structure == "task group":
            async with asyncio.TaskGroup() as group:
                tasks = [group.create_task(operation) for operation in operations]
            return [task.result() for task in tasks]
        if structure == "tasks":
            return [await task for task in [*map(asyncio.create_task, operations)]]
        if structure == "wait_for":
            return await asyncio.gather(*(asyncio.wait_for(each, 60) for each in operations))
        return await asyncio.gather(*operations)

    async def handle(call):
        try:
            a, _, b = await together(call.ask("A?"), call.step("work", work), call.ask("B?"))
        except Exception as error:
            caught.append(error)
            raise
        return a.text + b.text

    answer = await user.call((await world.serving(handle)).address, "")
    for text in "AB":
        assert ((await asked(answer)).message, ran) == (f"{text}?", ["step"])
        await answer.reply(text.lower())
    assert (await answer.text(), ran, caught) == ("ab", ["step"], [])


async def test_question_is_not_asked_if_the_handler_no_longer_waits_for_it(world):
    user = await world.user()

    async def fail():
        await asyncio.sleep(0.01)
        raise ValueError("no stock")

    async def handle(call):
        proceed = asyncio.Event()
        running = asyncio.create_task(call.step("running", proceed.wait))
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(call.ask("Withdrawn?"), 0.01)
        await call.step("next", asyncio.sleep, 0)
        proceed.set()
        await running
        await asyncio.gather(call.ask("Buy?"), call.step("check", fail))

    with pytest.raises(aether.CallFailed, match="no stock"):
        await (await user.call((await world.serving(handle)).address, "")).text()


async def test_released_handler_can_change_nothing(world):
    user, ran, errors = await world.user(), [], asyncio.Queue()

    async def handle(call):
        try:
            return (await call.ask("Go?")).text
        except asyncio.CancelledError:
            operations = [call.write("late"), call.step("undo", ran.append, 1), call.ask("Sure?")]
            operations += [call.sleep(1), call.call(world.pool, ""), call.state.put("k", "v")]
            errors.put_nowait(await asyncio.gather(*operations, return_exceptions=True))
            return "swallowed"

    answer = await user.call((await world.serving(handle)).address, "")
    await asked(answer)
    assert [type(error) for error in await errors.get()] == [asyncio.CancelledError] * 6
    await answer.reply("went")
    assert (await answer.text(), ran) == ("went", [])


async def test_handler_that_ignores_its_release_delays_nothing(world):
    user = await world.user()

    async def handle(call):
        with contextlib.suppress(asyncio.CancelledError):
            return (await call.ask("Go?")).text
        return await forever()

    answer = await user.call((await world.serving(handle)).address, "")
    await asked(answer)
    await answer.reply("went")
    assert await answer.text() == "went"


async def test_question_whose_confirmation_was_lost_is_asked_once(world):
    proxy, user = await world.proxy(), await world.user()
    agent, runs = await world.agent(addr=proxy.addr), []

    @agent.serve(resumable=True)
    async def handle(call):
        runs.append(call.id)
        if len(runs) == 1:
            proxy.drop_responses()
        return (await call.ask("Go?")).text

    answer = await user.call(agent.address, "")
    await asked(answer)
    await answer.reply("went")
    proxy.cut()
    assert (await answer.text(), len(runs)) == ("went", 2)


async def test_plain_handler_is_resumable(world):
    log = []

    def handle(call):
        def draft(topic):
            log.append((threading.current_thread() is thread, bool(call.step_key)))
            call.write("Drafted. ")
            call.state.put("topic", topic)
            return [topic]

        thread = threading.current_thread()
        if call.parent_id:
            return call.ask("Mail?", choices=["yes"]).text
        try:
            topics = call.step("draft", draft, call.text)
            call.step("async", asyncio.sleep, 0)
            call.sleep(0.01)
            call.call(world.agent_address(), "child", relay=True).text()
        except Exception as error:
            log.append(error)
            raise
        return f" {topics} {dict(call.state.items())}"

    def script():
        with blocking.connect(**world.user_options(), timeout=60) as user:
            answer = user.call(world.agent_address(), "sale", context_id="c", deadline=600)
            with pytest.raises(aether.InputRequired):
                answer.text()
            assert answer.info().status == "waiting_input"
            (question,) = user.questions()
            assert (question.text, question.choices) == ("Mail?", ["yes"])
            user.rename_conversation("c", "Sale")
            (conversation,) = user.conversations()
            assert (conversation.title, conversation.question.id) == ("Sale", question.id)
            conversation.question.reply("yes")
            return answer.text()

    await world.serving(handle)
    assert await asyncio.to_thread(script) == "Drafted. yes ['sale'] {'topic': b'sale'}"
    assert log == [(True, True)]


async def test_caller_sees_that_its_call_is_held_until_it_continues(world, caplog):
    async def handle(call):
        return (await call.ask("Pay?")).text

    async def is_held():
        return answer.held

    user, agent = await world.user(), await world.serving(handle)
    answer = await user.call(agent.address, "")
    await asked(answer)
    await agent.close()
    broken = await world.serving(lambda _: 1 / 0)
    await answer.reply("yes")
    reading = asyncio.create_task(answer.text())
    await until(is_held)
    assert (await answer.info()).held
    await broken.close()
    await world.serving(handle)
    assert (await reading, answer.held, (await answer.info()).held) == ("yes", False, False)
    assert [e.status async for e in await user.attach(answer.id) if e.held] == ["hibernated"]
    assert caplog.text.count("is held; it continues after a fix") == 1
