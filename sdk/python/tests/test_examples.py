"""The programs of the README and of examples/python, run as printed."""

import asyncio
import re
import shlex
import sys

import pytest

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
