"""The examples that use a framework, as programs."""

import functools
import json
import os
import re

import pytest

import aether
from gateway import ROOT
from stories.scripted_model import Response, ScriptedModel, use
from test_examples import beside, demo_user
from world import asked, outline, read_until

EXAMPLES = ROOT / "examples"


async def launch(world, impl, path, **env):
    token = world.gateway.token(kind="agent", workspaces=["demo"], impl=impl, spec="*")
    return await world.python(
        EXAMPLES / path, AETHER_TOKEN=token, AETHER_IDENTITY=f"tb::demo::{impl}", **env
    )


async def mock_model(world):
    """Returns the process, and the environment that points the model clients at it."""
    model = await world.python(EXAMPLES / "python/mock_model.py", "--port=0", "--delay=0")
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


async def test_openai_agent_outlives_a_kill_at_each_stage(world):
    stalled, user = Response("It is", stalls=True), await demo_user(world)
    with ScriptedModel() as model:
        model.play([use("refund", "Wait.", order="A7"), stalled, "Done.", stalled, "Bye."])
        env = {"OPENAI_BASE_URL": model.url, "OPENAI_API_KEY": "none", "MODEL": "mock"}
        workers = []

        async def on_new_worker(work):
            path = "python/openai_agents_agent.py"
            workers.append(await launch(world, "refunds", path, no_proxy="*", **env))
            return await beside(workers[-1], work)

        say = functools.partial(user.call, "tb::demo::refunds", context_id="chat")
        answer = await say("A7", files=[aether.File(b"12 EUR", "bill.txt")])
        tool_call = (await on_new_worker(asked(answer))).data["tool_call"]
        workers.pop().kill()
        await answer.reply("approve")
        await on_new_worker(read_until(answer, "It is"))
        workers.pop().kill()
        assert await on_new_worker(answer.text()) == "Wait.\n\nDone."
        stopped = await say("When?")
        await read_until(stopped, "It is")
        await stopped.cancel()
        workers.pop().kill()
        assert await on_new_worker((await say("Thanks.")).text()) == "Bye."
        model.shutdown()
    result = {"id": tool_call["id"], "result": "Refunded A7."}
    assert await outline(user, answer) == ["Wait.", tool_call, result, "\n\nDone."]
    events = [event async for event in await user.attach(answer.id)]
    assert sum(e.media_type == aether.USAGE and not e.origin_seq for e in events) == 2
    request, *rest = (content for _, content in model.prompts()[-1])
    assert request[1]["text"] == "The file 'bill.txt':\n12 EUR"
    assert rest == ["Wait.", "Refunded A7.", "Done.", "When?", "It is", "Thanks."]


@pytest.mark.parametrize("name", ["planner.py", "researcher.py"])
def test_assistant_mentions_the_gateway_in_at_most_five_lines(name):
    code = (EXAMPLES / "python" / name).read_text()
    assert len(re.findall(r"^.*(?:aether|gateway|tb::).*$", code, re.I | re.M)) <= 5


async def test_assistant_repeats_no_model_call_after_a_kill(world):
    model, env = await mock_model(world)
    researcher = await launch(world, "researcher", "python/researcher.py", **env)
    planner = await launch(world, "planner", "python/planner.py", **env)
    pdf = aether.File(os.urandom(5_000_000), name="may.pdf", media_type="application/pdf")
    answer = await (await demo_user(world)).call("tb::demo::planner", "Sales?", files=[pdf])
    await beside(researcher, beside(planner, asked(answer)))
    planner.kill()
    planner = await launch(world, "planner", "python/planner.py", **env)
    await answer.reply("approve")
    assert (await beside(planner, answer.text())).endswith("12% in May. The mail was sent.")
    assert "I have read may.pdf (5000000 bytes)." in answer.partial_text
    model.terminate()
    assert [json.loads(line)["step"] async for line in model.stdout] == [0, 0, 1, 1, 2]
