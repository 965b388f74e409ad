"""A stream that breaks, and a request that the provider refuses."""

import dataclasses
import itertools
import os

import pytest
from chats import Served, bank, outcome, outcome_alone
from langchain_core.caches import InMemoryCache
from pydantic_ai import Agent, ModelResponse, TextPart
from pydantic_ai.models.function import FunctionModel
from scripted_model import Response, use
from stage import Stage
from test_memory import PAY, every, last_prompt

import aether
from test_langgraph import chain

OWED = Response("1 250")
LONG = os.environ.get("AETHER_TEST_LONG")
FAULTS = ("end", "drop", "error")


@pytest.mark.parametrize(
    ("framework", "api"),
    [
        *itertools.product(["langgraph", "pydantic_ai"], ["messages", "responses", "chat"]),
        *itertools.product(["openai_agents"], ["responses", "chat"]),
    ],
)
async def test_stream_is_cut_at_each_event(
    stage: Stage, framework: str, api: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def settle(amount: int = 0) -> str:
        """Pays an amount."""
        return stage.pay(amount)

    monkeypatch.setattr("aether._adapter.streams._MIN_COOLDOWN", 0)  # Each cut needs a stream.
    stage.api = api
    agent, script = bank(stage, framework, settle), [use("settle", amount=1250), OWED]
    control = await stage.play(agent, script, "Pay.")
    user = await stage.world.user()

    async def play(cut: int, fault: str) -> None:
        cuts = [dataclasses.replace(response, cut=cut, fault=fault) for response in script]
        stage.model.play(lambda request: cuts[request["messages"][-1]["role"] == "tool"])
        stage.paid = []
        text = await (await user.call(stage.world.agent_address(), "Pay.")).text()
        assert stage.paid == [1250], (cut, fault)
        assert text == control.text, (cut, fault)

    if not LONG:
        in_arguments = 7 if api == "messages" else 3
        for fault in FAULTS:
            await play(in_arguments, fault)
        await play(in_arguments - 1, "end")
        return
    for cut in itertools.count():
        for fault in FAULTS:
            await play(cut, fault)
        if not stage.model.has_cut:
            break
    assert cut >= 5
    assert len(stage.model.requests) == 2


async def test_request_is_repeated_without_its_node(stage: Stage) -> None:
    stage.api = "responses"
    model = stage.langchain_model(cache=InMemoryCache())

    def bill(state: dict) -> dict:
        stage.pay(5)
        return {"messages": [model.invoke(state["messages"])]}

    script = [dataclasses.replace(OWED, cut=3)] * 2
    graph = chain(bill=bill).compile()
    control = await stage.play_alone(graph, script, "Bill.")
    model.cache.clear()
    played = await stage.serve_and_play(graph, script, "Bill.")
    assert (played.text, stage.paid) == control == (OWED.text, [5])
    assert [bool(request.get("stream")) for request in stage.model.requests] == [True, False]


@every
async def test_refused_request_is_forgotten(stage: Stage, framework: str) -> None:
    stage.api = "messages" if framework == "pydantic_ai" else "responses"
    control = await outcome_alone(stage, framework, ("One.", "Yes."), ("Two.", "Yes."))
    chat = await Served(stage, bank(stage, framework)).start()
    stage.model.play(lambda r: Response("Yes.", status=400 if "JVBER" in str(r) else 200))
    pdf = aether.File(b"%PDF-1.7", name="a.pdf", media_type="application/pdf")
    for text in ("One.", "Two."):
        answer = await chat.user.call(
            chat.address, "Read.", files=[pdf], context_id=chat.context_id
        )
        with pytest.raises(aether.CallFailed, match="the model refused"):
            await answer.text()
        await chat.say(text)
    assert outcome(stage) == control
    assert last_prompt(stage)[::2] == ["One.", "Two."]
    without_thinking = [True, False] if stage.api == "messages" else []
    streamed = [True, False, True, True, False, *without_thinking, True]
    assert [bool(r.get("stream")) for r in stage.model.requests] == streamed


@every
async def test_refusal_after_a_payment_keeps_the_turn(stage: Stage, framework: str) -> None:
    control = await outcome_alone(
        stage, framework, ("Pay.", PAY, Response(status=400)), ("Paid?", "Yes.")
    )
    chat = await Served(stage, bank(stage, framework)).start()
    with pytest.raises(aether.CallFailed, match="the model refused"):
        await chat.say("Pay.", PAY, *[Response(status=400)] * 2)
    await chat.say("Paid?", "Yes.")
    assert outcome(stage) == control
    assert last_prompt(stage) == ["Pay.", "paid 500", "Paid?"]


async def test_model_that_cannot_stream(stage: Stage) -> None:
    agent = Agent(FunctionModel(lambda *_: ModelResponse([TextPart("Hello.")])))
    assert (await stage.play(agent, [], "Hi.")).text == "Hello."
