"""The examples that use a framework, as programs."""

import json
import os
import re

import pytest

import aether
from gateway import ROOT
from test_examples import beside, demo_user
from world import asked, outline

EXAMPLES = ROOT / "examples"


async def launch(world, impl, path, **env):
    token = world.gateway.token(kind="agent", workspaces=["demo"], impl=impl, spec="*")
    return await world.python(
        EXAMPLES / path, AETHER_TOKEN=token, AETHER_IDENTITY=f"tb::demo::{impl}", **env
    )


async def mock_model(world):
    """Returns the process, and the environment that points the model clients at it."""
    model = await world.python(EXAMPLES / "assistant/mock_model.py", "--port=0", "--delay=0")
    url = (await model.stdout.readline()).decode().strip()
    assert url.startswith("http://127.0.0.1:")
    return model, {
        "OPENAI_BASE_URL": url,
        "OPENAI_API_KEY": "none",
        "MODEL": "mock",
        "no_proxy": "*",
    }


async def test_langgraph_agent_asks_streams_and_stops_at_sigterm(world):
    agent = await launch(world, "billing", "python/langgraph_agent.py")
    answer = await (await demo_user(world)).call("tb::demo::billing", "What do I owe?")
    assert (await beside(agent, asked(answer))).message == "Which account?"
    await answer.reply("savings")
    assert await answer.text() == "Your bill is on its way."
    agent.terminate()
    assert await agent.wait() == 0


async def test_pydantic_ai_agent_uses_its_tool_and_the_history(world):
    agent = await launch(world, "support", "python/pydantic_ai_agent.py")
    user = await demo_user(world)

    async def ask():
        answer = await user.call("tb::demo::support", "My orders?", context_id="chat")
        tools = [e.json()["name"] async for e in answer if e.media_type == aether.TOOL_CALL]
        return tools, answer.partial_text

    assert await beside(agent, ask()) == (["open_orders"], '{"open_orders":0}')
    # The test model calls tools only in a conversation that has no response yet.
    assert await ask() == ([], '{"open_orders":0}')


async def test_openai_agent_asks_before_its_tool_and_keeps_the_history(world):
    _, env = await mock_model(world)
    agent = await launch(world, "refunds", "python/openai_agents_agent.py", **env)
    user = await demo_user(world)
    # The mock counts each message as one input token.
    for reply, messages in (("approve", [1, 3]), ("deny", [5, 7])):
        answer = await user.call("tb::demo::refunds", "A7", context_id="chat")
        use = (await beside(agent, asked(answer))).data["tool_call"]
        await answer.reply(reply)
        text = await answer.text()
        assert (text == "Refunded A7.") == (reply == "approve")
        assert await outline(user, answer) == [use, {"id": use["id"], "result": text}, text]
        usage = [
            e.json() async for e in await user.attach(answer.id) if e.media_type == aether.USAGE
        ]
        assert [counts["input_tokens"] for counts in usage] == messages


async def test_openai_agent_cancels_an_ignored_approval(world):
    _, env = await mock_model(world)
    agent = await launch(world, "refunds", "python/openai_agents_agent.py", **env)
    user = await demo_user(world)
    ignored = await user.call("tb::demo::refunds", "A7", context_id="chat")
    await beside(agent, asked(ignored))
    answer = await user.call("tb::demo::refunds", "B8", context_id="chat")
    await asked(answer)
    await answer.reply("approve")
    assert await answer.text() == "Refunded B8."
    assert [question async for question in user.questions()] == []
    usage = [e.json() async for e in await user.attach(answer.id) if e.media_type == aether.USAGE]
    assert [counts["input_tokens"] for counts in usage] == [4, 6]


@pytest.mark.parametrize("name", ["planner.py", "researcher.py"])
def test_assistant_mentions_the_gateway_in_at_most_five_lines(name):
    code = (EXAMPLES / "assistant" / name).read_text()
    assert len(re.findall(r"^.*(?:aether|gateway|tb::).*$", code, re.I | re.M)) <= 5


async def test_assistant_repeats_no_model_call_after_a_kill(world):
    model, env = await mock_model(world)
    researcher = await launch(world, "researcher", "assistant/researcher.py", **env)
    planner = await launch(world, "planner", "assistant/planner.py", **env)
    pdf = aether.File(os.urandom(5_000_000), name="may.pdf", media_type="application/pdf")
    answer = await (await demo_user(world)).call("tb::demo::planner", "Sales?", files=[pdf])
    await beside(researcher, beside(planner, asked(answer)))
    planner.kill()
    planner = await launch(world, "planner", "assistant/planner.py", **env)
    await answer.reply("approve")
    assert (await beside(planner, answer.text())).endswith("12% in May. The mail was sent.")
    assert "I have read may.pdf (5000000 bytes)." in answer.partial_text
    model.terminate()
    assert [json.loads(line)["step"] async for line in model.stdout] == [0, 0, 1, 1, 2]
