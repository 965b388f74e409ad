"""The tool calls of one response keep their own replies and results."""

import asyncio
import dataclasses
from typing import Any

import pytest
from chats import Served
from langchain_core.messages import ToolMessage
from langgraph.prebuilt import ToolNode
from langgraph.types import interrupt
from pydantic import BaseModel
from pydantic_ai import Agent, ModelRetry, RunContext, Tool, ToolReturn
from pydantic_ai.capabilities import Hooks
from scripted_model import Response, use
from stage import Decide, Stage
from test_memory import PAY
from test_unfinished import shop

import aether
from world import forever

APPROVE = Decide("approve", True)


@pytest.mark.parametrize("denied", [1, 2, 3])
@pytest.mark.parametrize("asker", ["tool", "wrapper"])
async def test_reply_reaches_the_tool_that_asked(stage: Stage, asker: str, denied: int) -> None:
    """LangGraph hands out replies in the order of arrival, which differs here in each run."""
    runs: list[int] = []

    async def is_approved(amount: int) -> bool:
        runs.append(amount)
        for _ in range(50 * ((amount + runs.count(amount)) % 3)):
            await asyncio.sleep(0)
        tool_call = {"name": "pay", "arguments": {"amount": amount}}
        return interrupt({"tool_call": tool_call}) == "approve"

    async def pay(amount: int) -> str:
        """Pays an amount."""
        return stage.pay(amount) if asker != "tool" or await is_approved(amount) else "denied"

    async def review(request: Any, execute: Any) -> Any:
        if asker == "tool" or await is_approved(request.tool_call["args"]["amount"]):
            return await execute(request)
        return ToolMessage("denied", tool_call_id=request.tool_call["id"])

    chat = await Served(
        stage, shop(stage, ToolNode([pay], awrap_tool_call=review)).compile()
    ).start()
    uses = Response(tools=[("pay", {"amount": amount}) for amount in (1, 2, 3)])
    answer, asked = await chat.send("Pay.", uses, "Done."), []
    for _ in range(3):
        with pytest.raises(aether.InputRequired) as question:
            await answer.text()
        asked.append(question.value.data["tool_call"]["arguments"]["amount"])
        await answer.reply("deny" if asked[-1] == denied else "approve")
    assert await answer.text() == "Done."
    assert (sorted(asked), set(stage.paid)) == ([1, 2, 3], {1, 2, 3} - {denied})
    results = [text for role, text in stage.model.prompts()[-1] if role == "tool"]
    assert results == ["denied" if amount == denied else f"paid {amount}" for amount in (1, 2, 3)]


class Card(BaseModel):
    number: int


@pytest.mark.parametrize("asks", [False, True])
@pytest.mark.parametrize("kind", ["model", "list", "metadata", "local"])
async def test_hook_gets_the_type_of_a_result(stage: Stage, kind: str, asks: bool) -> None:
    @dataclasses.dataclass
    class Local:
        """No other process could find this class."""

        number: int

    card = Card(number=4711)
    returned = {"list": [card], "metadata": ToolReturn(4711, metadata=card), "local": Local(4711)}

    async def redact(ctx: RunContext, *, call: Any, tool_def: Any, args: Any, result: Any) -> Any:
        if call.tool_name == "look" and kind != "local":
            assert result == returned.get(kind, card)
            return "***"
        return "***" if isinstance(result, Local) else result

    def look() -> Any:
        return returned.get(kind, card)

    tools = [look, Tool(stage.pay, requires_approval=asks)]
    agent = Agent(
        stage.pydantic_model(), tools=tools, capabilities=[Hooks(after_tool_execute=redact)]
    )
    script = [Response(tools=[("look", {}), *PAY.tools]), "Done."]
    await stage.play(agent, script, "Look.", *[APPROVE] * asks)
    assert ("tool", "***") in stage.model.prompts()[-1]


async def test_rejected_output_function_runs_once_beside_an_approval(stage: Stage) -> None:
    def send(amount: int) -> str:
        stage.pay(amount)
        if amount == 1:
            raise ModelRetry("Too little.")
        return "Sent."

    tools = [Tool(stage.pay, requires_approval=True)]
    agent = Agent(stage.pydantic_model(), output_type=send, tools=tools)
    script = [Response(tools=[("final_result", {"amount": 1}), *PAY.tools])]
    await stage.play(agent, [*script, use("final_result", amount=2)], "Send.", APPROVE)
    assert stage.paid == [1, 500, 2]


@pytest.mark.parametrize("end", ["crash", "stop"])
async def test_finished_output_function_outlives_a_slow_tool(stage: Stage, end: str) -> None:
    sent, started = asyncio.Event(), asyncio.Event()

    async def send(amount: int) -> Card:
        stage.pay(amount)
        sent.set()
        return Card(number=amount)

    async def wait() -> None:
        if not started.is_set():
            await sent.wait()
            started.set()
            await forever()

    agent = Agent(stage.pydantic_model(), output_type=[send, str], tools=[wait])
    chat = await Served(stage, agent).start(output=lambda output: repr(output))
    answer = await chat.send(
        "Send.", Response(tools=[("final_result", {"amount": 5}), ("wait", {})])
    )
    await started.wait()
    if end == "crash":
        await chat.deploy(agent)
        assert await answer.text() == "Card(number=5)"
    else:
        await answer.cancel()
    await chat.say("Did it work?", "Yes.")
    assert stage.paid == [5]
    assert ("tool", "Final result processed.") in stage.model.prompts()[-1]
