"""The blocking client."""

import asyncio
import inspect
import threading

import pytest

import aether
from aether import blocking
from world import World


def test_script_calls_a_blocking_agent(gateway):
    world = World(gateway)
    with (
        blocking.connect(**world.agent_options()) as agent,
        blocking.connect(**world.user_options()) as user,
    ):

        @agent.serve(concurrency=2)
        def greet(call):
            if not call.resumed:
                raise call.needs_input("Who?")
            call.write(f"hello {call.text}, visit {agent.keys().add('visits')}")

        answer = user.call(agent.address, "hi", context_id="c")
        with pytest.raises(aether.InputRequired, match="Who"):
            answer.text()
        answer.reply("alice")
        assert "".join(event.text for event in answer) == "hello alice, visit 1"
        assert [record.task.id for record in user.conversation("c")] == [answer.id]
        assert list(agent.keys().items()) == [("visits", b"1")]

        user.send(agent.address, "ping")
        message = next(agent.messages())
        message.reply("pong")
        message.ack()
        assert user.receive().text == "pong"
    assert "aether" not in [thread.name for thread in threading.enumerate()]
    with pytest.raises(aether.Closed):
        user.send(agent.address, "late")


def test_reply_answers_the_question_that_the_script_saw(gateway):
    world = World(gateway)
    with (
        blocking.connect(**world.agent_options()) as agent,
        blocking.connect(**world.user_options()) as user,
    ):

        @agent.serve
        def approve(call):
            if call.text != "no":
                raise call.needs_input("Drop it?" if call.resumed else "Read it?")
            call.write("kept")

        def question(answer):
            with pytest.raises(aether.InputRequired) as asked:
                answer.text()
            return asked.value.id

        tab = user.call(agent.address, "go", context_id="c")
        first = question(tab)
        tab.reply("yes")
        second = question(tab)
        phone = user.attach(tab.id)
        assert next(event.question for event in phone if event.question) == phone.question == first
        with pytest.raises(aether.StaleQuestion) as stale:
            phone.reply("yes")
        assert isinstance(stale.value, aether.InvalidArgument)
        for bad in (0, -1, False, "", 1.5):
            with pytest.raises(aether.InvalidArgument, match="question must be"):
                phone.reply("yes", question=bad)
        (record,) = user.conversation("c")
        assert [m.question_id for m in record.messages if m.question] == [first, second]
        tokens = [m.question_token for m in record.messages if m.question]
        assert tokens == [phone.question_token, tab.question_token]
        with pytest.raises(aether.StaleQuestion):
            phone.reply("yes", question=second, question_token=phone.question_token)
        phone.reply("no", question=second)
        assert tab.text() == "kept"


def test_timeout_and_errors_reach_the_script(gateway):
    world = World(gateway)
    with pytest.raises(aether.Unauthenticated):
        blocking.connect(**world.agent_options() | {"token": "wrong"})
    with blocking.connect(**world.agent_options(), timeout=0.01) as agent:
        with pytest.raises(TimeoutError):
            agent.receive()
        assert not agent.closed


async def test_plain_handler_can_use_an_asyncio_client(world):
    agent = await world.agent()
    view = blocking.Client(agent)
    await asyncio.to_thread(view.checkpoints.save, "k", "v")
    assert (await agent.checkpoints.load("k")).data == b"v"
    with pytest.raises(RuntimeError, match="own event loop"):
        view.checkpoints.load("k")


@pytest.mark.parametrize("name", sorted(set(blocking.__all__) - {"connect"}))
def test_blocking_classes_have_all_methods(name):
    public = {m for m, _ in inspect.getmembers(getattr(aether, name)) if not m.startswith("_")}
    assert public - set(dir(getattr(blocking, name))) <= {"submit"}  # It returns a future.
