"""A run with hundreds of tool rounds fits into one call."""

import pytest
from pydantic_ai import Agent, Tool
from pydantic_ai.models.function import DeltaToolCall, FunctionModel
from pydantic_ai.usage import UsageLimits

from test_pydantic_ai import pay, start
from world import World, asked, outline

ROUNDS, APPROVAL = 400, 60


@pytest.mark.timeout(900)
async def test_each_of_400_results_is_reported_once(world: World) -> None:
    async def stream(messages, _):
        done = len(messages) // 2
        name = "confirm" if done == APPROVAL else "pay"
        yield "Done." if done == ROUNDS else {0: DeltaToolCall(name, "{}", tool_call_id=str(done))}

    tools = [pay, Tool(pay, name="confirm", requires_approval=True)]
    agent = Agent(FunctionModel(stream_function=stream), tools=tools)
    _, user, answer = await start(world, agent, usage_limits=UsageLimits(request_limit=None))
    await asked(answer)
    await answer.reply("approve")
    *events, text = await outline(user, answer)
    assert events[1::2] == [{"id": str(n), "result": "paid"} for n in range(ROUNDS)]
    assert text == "Done."
