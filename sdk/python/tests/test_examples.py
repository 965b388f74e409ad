"""The programs of the README and of examples/python, run as printed."""

import asyncio
import re
import sys

import pytest

from gateway import ROOT
from page import PAGE_HANG_GUARD, reader_in
from shell import install, install_go_module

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
async def test_shout_answers_and_stops_at_sigterm(world, python):
    agent = await start_agent(world, "shout", str(EXAMPLES / "shout.py"), python=python)
    call = ["call", "--as", "us::alice::cli", "--to", "ag::demo::shout::1", "--text", "Are you in?"]
    assert await beside(agent, world.command(*call)) == "ARE YOU IN?"
    agent.terminate()
    assert await agent.wait() == 0


@pytest.mark.timeout(PAGE_HANG_GUARD)
async def test_readme_message_launches_an_agent_whose_task_reports(program, tmp_path):
    printed = re.search(r"```go\n(.*?)```", README, re.DOTALL)[1]
    assert (ROOT / "examples/reporter/main.go").read_text().endswith(printed)
    install(program, tmp_path)
    install_go_module(tmp_path)
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    example = re.search(r"\n## A message launches an agent\n(.*?)\n## ", README, re.DOTALL)[1]
    task = re.search(r"started task ([0-9a-f-]+)\n", example)[1]
    async with reader_in(tmp_path) as reader:
        await reader.run("bin/gateway dev &\n")
        await reader.follow(example)
        await reader.check(
            f"$ bin/gateway tasks watch {task} | grep -m1 -o 'wrote page.*'\nwrote page … of 20…"
        )
        await reader.run("kill -9 $(pgrep -P $launcher -x reporter)\n")
        retried = "bin/gateway tasks list | grep -q ' running .* 2[ /]'"
        await reader.check(f"$ until {retried}; do sleep 0.2; done; echo retried\nretried")
        await reader.run("kill -9 $launcher\n")
