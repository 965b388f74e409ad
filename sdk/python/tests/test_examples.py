"""The programs of the README and of examples/python, run as printed."""

import asyncio
import re
import shlex
import sys

import pytest

import aether
from gateway import ROOT

EXAMPLES = ROOT / "examples/python"
README = (ROOT / "README.md").read_text()


async def start_agent(world, impl, *args, **options):
    token = world.gateway.token(kind="agent", workspaces=["demo"], impl=impl, spec="1")
    return await world.python(*args, AETHER_TOKEN=token, **options)


async def demo_user(world):
    return await world.connect(**world.user_options(also=["demo"]) | {"workspace": "demo"})


async def beside(process, work):
    """Returns the result of the work, or fails as soon as the program exits."""
    tasks = [asyncio.ensure_future(work), asyncio.create_task(process.wait())]
    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for task in tasks:
        task.cancel()
    assert process.returncode is None
    return tasks[0].result()


# Debian's own packages are the oldest versions of grpcio and protobuf that the SDK supports.
@pytest.mark.parametrize("python", [sys.executable, "/usr/bin/python3"], ids=["pinned", "debian"])
async def test_readme_agent_answers_and_stops_at_sigterm(world, python):
    program = re.search(r"```python\n(.*?)```", README, re.DOTALL)[1]
    assert program.split() == (EXAMPLES / "shout.py").read_text().split()
    command, output = re.search(r"^\$ bin/gateway (call .*)\n.*\n(.*)", README, re.M).groups()
    agent = await start_agent(world, "shout", "-c", program, python=python)
    assert await beside(agent, world.command(*shlex.split(command))) == output
    agent.terminate()
    assert await agent.wait() == 0


async def test_langgraph_agent_asks_and_streams(world):
    agent = await start_agent(world, "billing", EXAMPLES / "langgraph_agent.py")
    answer = await (await demo_user(world)).call("ag::demo::billing::1", "What do I owe?")
    with pytest.raises(aether.InputRequired, match="Which account"):
        await beside(agent, answer.text())
    await answer.reply("savings")
    assert await answer.text() == "Your bill is on its way."


async def test_pydantic_ai_agent_uses_its_tool_and_the_history(world):
    agent = await start_agent(world, "support", EXAMPLES / "pydantic_ai_agent.py")
    user = await demo_user(world)

    async def ask():
        answer = await user.call("ag::demo::support::1", "My orders?", context_id="chat")
        tools = [event.json()["tool"] async for event in answer if event.name == "activity"]
        return tools, answer.partial_text

    assert await beside(agent, ask()) == (["open_orders"], '{"open_orders":2}')
    # The test model calls tools only in a conversation that has no response yet.
    assert await ask() == ([], "success (no tool calls)")
