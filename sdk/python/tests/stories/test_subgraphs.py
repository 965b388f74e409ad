"""An agent inside a graph remembers as much as one that is served by itself."""

import asyncio
from typing import Any

import pytest
from chats import KILL, RATE_LIMIT, STOP, Direct, Served, bank
from langchain_core.messages import AIMessage
from langgraph.graph import MessagesState
from stage import Decide, Stage
from test_memory import PAY, WIRE, last_prompt, managed

from aether._adapter.opentools import PENDING, UNKNOWN
from test_langgraph import chain
from world import forever

nestings = pytest.mark.parametrize("nesting", ["plain", "with a memory", "with a private chat"])


def nested(stage: Stage, nesting: str) -> Any:
    inner = bank(stage, "langgraph").copy({"checkpointer": None if nesting == "plain" else True})

    async def consult(state: MessagesState) -> dict[str, Any]:
        output = await inner.ainvoke({"messages": [state["messages"][-1].text]})
        return {"messages": [AIMessage(output["messages"][-1].text)]}

    return chain(inner=consult if nesting == "with a private chat" else inner).compile()


@nestings
async def test_unfinished_turns_stay(stage: Stage, nesting: str) -> None:
    async def story(chat: Served | Direct) -> object:
        await chat.say("Pay.", PAY, RATE_LIMIT)
        await chat.say("Wire.", WIRE)
        await chat.say("No.", "Fine.")
        await chat.say("Wire now.", PAY, KILL, WIRE, edit=True)
        await chat.reply(Decide("approve", {"type": "approve"}), STOP)
        await chat.say("Did it work?", "Yes.")
        return stage.paid, stage.model.prompts()

    expected = await story(Direct(stage, bank(stage, "langgraph")))
    assert await story(await Served(stage, nested(stage, nesting)).start()) == expected


@nestings
async def test_waiting_subgraph_sees_the_turns_between(stage: Stage, nesting: str) -> None:
    chat, manager = await managed(stage, nested(stage, nesting))
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("I am Ann.", "Hello.")
    assert last_prompt(stage) == ["Wire.", PENDING, "I am Ann."]
    await chat.approve_as(manager, waiting, "Wired.")
    assert last_prompt(stage) == ["I am Ann.", "Hello.", "Wire.", "paid 900"]
    assert await waiting.text() == "Wired."
    await chat.say("Thanks.", "Bye.")
    assert last_prompt(stage) == ["I am Ann.", "Hello.", "Wire.", "paid 900", "Wired.", "Thanks."]


async def test_approved_tool_of_a_private_chat_may_have_run(stage: Stage) -> None:
    chat = await Served(stage, nested(stage, "with a private chat")).start()
    await chat.say("Wire.", WIRE)
    stage.paid = None
    await chat.stop_when_held("approve")
    await chat.say("Did it work?", "Maybe.")
    assert last_prompt(stage) == ["Wire.", UNKNOWN, "Did it work?"]


async def test_crash_before_a_subgraph_with_a_memory_loses_no_request(stage: Stage) -> None:
    inner, reached = bank(stage, "langgraph").copy({"checkpointer": True}), asyncio.Event()

    async def consult(state: MessagesState) -> Any:
        if len(state["messages"]) > 1 and not reached.is_set():
            reached.set()
            await forever()
        return await inner.ainvoke(state)

    chat = await Served(stage, chain(consult=consult).compile()).start()
    await chat.say("One.", "1")
    answer = await chat.send("Two.", "2")
    await reached.wait()
    await chat.deploy(chat.agent)
    assert await answer.text() == "2"
    assert last_prompt(stage) == ["One.", "1", "Two."]
