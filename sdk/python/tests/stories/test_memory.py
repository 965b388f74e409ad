"""An agent remembers what its user saw, however a turn ends."""

import asyncio
import operator
import os
import random
from typing import Annotated, Any, TypedDict

import pytest
from chats import KILL, OUTAGE, RATE_LIMIT, STOP, Served, bank, compare
from langchain_core.messages import AIMessage, RemoveMessage
from langgraph.graph import MessagesState
from langgraph.types import interrupt
from scripted_model import Response, use
from stage import Decide, Stage
from test_approvals import AGENT_DECISIONS, EDIT, GRAPH_DECISIONS

import aether
from aether._adapter import memory, records
from aether._adapter.opentools import NOT_RUN, PENDING, UNKNOWN
from test_langgraph import chain
from world import forever, read_until

both = pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai"])
every = pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai", "openai_agents"])
PAY, WIRE = use("pay", amount=500), use("wire", amount=900)


def last_prompt(stage: Stage) -> list[str]:
    """Returns the texts that follow the system prompt."""
    system, *rest = stage.model.prompts()[-1]
    assert system == ("system", "Be brief.")
    return [content for _, content in rest if content]


async def managed(stage: Stage, agent: Any) -> tuple[Served, aether.Client]:
    chat = await Served(stage, agent).start(approvers=[f"bob-{stage.world.name}"])
    return chat, await stage.world.user("bob")


@every
@pytest.mark.parametrize("end", [RATE_LIMIT, STOP], ids=["error", "stop"])
async def test_payment_outlives_its_turn(stage: Stage, framework: str, end: Response) -> None:
    async def story(chat: Served) -> None:
        await chat.say("Pay.", PAY, end)
        await chat.say("Did it work?", "Yes.")

    await compare(stage, bank(stage, framework), story)
    assert last_prompt(stage) == ["Pay.", "paid 500", "Did it work?"]


@every
async def test_message_at_an_approval_ends_that_call(stage: Stage, framework: str) -> None:
    answers = []

    async def story(chat: Served) -> None:
        await chat.say("Pay.", PAY, WIRE)
        answers.append(getattr(chat, "answer", None))
        await chat.say("No, make it 50.", "Fine.")

    await compare(stage, bank(stage, framework), story)
    assert last_prompt(stage) == ["Pay.", "paid 500", NOT_RUN, "No, make it 50."]
    with pytest.raises(aether.AetherError, match="cancelled"):
        await answers[-1].reply("approve")


@every
async def test_stop_amid_tools_keeps_the_finished_one(stage: Stage, framework: str) -> None:
    async def refund() -> str:
        """Never ends."""
        return await forever()

    chat = await Served(stage, bank(stage, framework, refund)).start()
    answer = await chat.send("Pay.", Response(tools=[*PAY.tools, ("refund", {})]))
    async for event in answer:
        if event.media_type == aether.TOOL_RESULT:
            break
    await answer.cancel()
    await chat.say("Did it work?", "Partly.")
    assert last_prompt(stage) == ["Pay.", "paid 500", UNKNOWN, "Did it work?"]


@every
async def test_approved_tool_that_fails_may_have_run(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start()
    await chat.say("Wire.", WIRE)
    stage.paid = None
    await chat.stop_when_held("approve")
    await chat.say("Did it work?", "Maybe.")
    assert last_prompt(stage) == ["Wire.", UNKNOWN, "Did it work?"]


@every
async def test_model_sees_the_text_that_stop_cut_off(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start()
    answer = await chat.send("Pay.", use("pay", "Wait.", amount=5), Response("It is", stalls=True))
    await read_until(answer, "It is")
    await answer.cancel()
    for text in ("Go on.", "Thanks."):
        await (await chat.send(text, "Done.")).text()
    assert last_prompt(stage) == ["Pay.", "Wait.", "paid 5", "It is", "Go on.", "Done.", "Thanks."]


@every
async def test_managers_late_approval_erases_no_turn(stage: Stage, framework: str) -> None:
    chat, manager = await managed(stage, bank(stage, framework))
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("I am Ann.", "Hello.")
    await chat.say("Secret.", "Noted.")
    between = ["I am Ann.", "Hello.", "Secret.", "Noted."]
    assert last_prompt(stage) == ["Wire.", PENDING, *between[:-1]]
    await chat.approve_as(manager, waiting, "Wired.")
    assert last_prompt(stage) == [*between, "Wire.", "paid 900"]
    assert await waiting.text() == "Wired."
    await chat.say("Public.", "Fine.", edit=True)
    assert last_prompt(stage) == [*between[:2], "Wire.", "paid 900", "Wired.", "Public."]


@every
async def test_compaction_changes_no_memory(stage: Stage, framework: str, monkeypatch) -> None:
    monkeypatch.setattr(memory, "_MAX_SEGMENTS", 0)
    monkeypatch.setattr(records, "_COMPACT_SEGMENTS", 1)
    chat, manager = await managed(stage, bank(stage, framework))
    await chat.say("One.", "1")
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("Two.", "2")
    await chat.say("Three.", "3")
    await chat.say("Four.", "4", edit=True)
    await chat.deploy(chat.agent)
    await chat.approve_as(manager, waiting, "Wired.")
    await chat.say("Five.", "5")
    assert " ".join(last_prompt(stage)) == "One. 1 Two. 2 Four. 4 Wire. paid 900 Wired. Five."


async def test_waiting_call_keeps_its_values_and_the_later_one_wins(stage: Stage) -> None:
    class Order(MessagesState):
        amount: int

    def read(state: Order) -> dict[str, Any]:
        text = state["messages"][-1].text
        return {"amount": int(text)} if text.isdigit() else {}

    def pay(state: Order) -> dict[str, Any]:
        if state["amount"] == 500:
            interrupt("Pay?")
        return {"messages": [AIMessage(stage.pay(state["amount"]))]}

    chat, manager = await managed(stage, chain(Order, read=read, pay=pay).compile())
    await chat.say("500")
    waiting = chat.answer
    await chat.say("7")
    await chat.approve_as(manager, waiting)
    await chat.say("Again.")
    assert stage.paid == [7, 500, 7]


async def test_parallel_calls_both_stay(stage: Stage) -> None:
    class Plain(TypedDict):
        messages: Annotated[list, operator.add]

    together = asyncio.Barrier(2)

    async def count(state: Plain) -> dict[str, Any]:
        if len(state["messages"]) == 1:
            await together.wait()
        return {"messages": [AIMessage(str(len(state["messages"])))]}

    chat = await Served(stage, chain(Plain, count=count).compile()).start(when_busy="parallel")
    answers = [await chat.send("Hi.") for _ in range(2)]
    assert [await answer.text() for answer in answers] == ["1", "1"]
    assert await (await chat.send("Hi.")).text() == "5"


async def test_graph_revises_earlier_turns_and_its_subgraph_remembers(stage: Stage) -> None:
    class Counted(MessagesState):
        runs: int

    def summarise(state: MessagesState) -> dict[str, Any]:
        old, kept = state["messages"][:-2], state["messages"][-2:]
        edited = kept[0].model_copy(update={"content": kept[0].text + "!"})
        summary = ("system", "+".join(message.text for message in old))
        return {"messages": [RemoveMessage("__remove_all__"), summary, edited, *kept[1:]]}

    async def answer(state: Counted) -> dict[str, Any]:
        runs = state.get("runs", 0) + 1
        response = await stage.langchain_model().ainvoke([*state["messages"], str(runs)])
        return {"messages": [response], "runs": runs}

    for checkpointer in (None, True):
        inner = chain(Counted, answer=answer).compile(checkpointer=checkpointer)
        await stage.play(chain(summarise=summarise, inner=inner).compile(), "123", "a", "b", "c")


@every
@pytest.mark.parametrize("seed", range(30 if os.environ.get("AETHER_TEST_LONG") else 1))
async def test_disturbed_chat_equals_its_control(stage: Stage, framework: str, seed: int) -> None:
    """The scripted model also rejects each request that has an unanswered tool call."""
    decisions = AGENT_DECISIONS
    if framework == "langgraph":
        changed = {"type": "edit", "edited_action": {"name": "wire", "args": {"amount": 50}}}
        decisions = [(changed, changed), *(d for d in GRAPH_DECISIONS if d[0] != EDIT)]
    elif framework == "openai_agents":
        noted = {"choice": "deny", "note": "No."}, "The tool call was denied. The user said: No."
        decisions = [("approve", True), ("deny", False), noted]

    async def story(chat: Served) -> None:
        chance, waits = random.Random(seed), False
        for number in range(12):
            wire, pay = use("wire", amount=100 + number), use("pay", "Wait.", amount=number)
            end = chance.choice([wire, wire, wire, "Done.", "Done.", RATE_LIMIT, STOP])
            script = [*chance.sample([pay, KILL], chance.choice([0, 0, 1, 2])), end]
            if waits and chance.random() < 0.7:
                if end is RATE_LIMIT:
                    script[-1:] = [OUTAGE, "Done."]
                await chat.reply(Decide(*chance.choice(decisions)[:2]), *script)
            else:
                edit = number > 0 and chance.random() < 0.25
                await chat.say(f"Message {number}.", *script, edit=edit)
            waits = end is wire
        await chat.say("What happened?", "All that.")

    await compare(stage, bank(stage, framework), story)


async def test_change_of_a_message_in_place_lasts_until_its_call_is_replaced(stage: Stage) -> None:
    def shout(state: MessagesState) -> dict[str, Any]:
        first, last = state["messages"][0], state["messages"][-1]
        marks = first.additional_kwargs.setdefault("marks", [])
        marks.append(last.text)
        return {"messages": [AIMessage("".join(marks))]}

    chat = await Served(stage, chain(shout=shout).compile()).start()
    for text in "abc":
        await chat.say(text)
    await chat.say("C", edit=True)
    await chat.deploy(chat.agent)
    assert await (await chat.send("d")).text() == "abCd"


@pytest.mark.parametrize("changed", [{"high": 9, "low": 1}, {"low": True, "high": 9}])
async def test_change_in_place_to_an_equal_value_is_stored(stage: Stage, changed) -> None:
    def rank(state: MessagesState) -> dict[str, Any]:
        first, last = state["messages"][0], state["messages"][-1]
        if last.text != "show":
            scores = changed if last.text == "rank" else {"low": 1, "high": 9}
            first.additional_kwargs["scores"] = scores
        return {"messages": [first, AIMessage(repr(first.additional_kwargs["scores"]))]}

    chat = await Served(stage, chain(rank=rank).compile()).start()
    for text in "score", "rank":
        await chat.say(text)
    await chat.deploy(chat.agent)
    assert await (await chat.send("show")).text() == repr(changed)
