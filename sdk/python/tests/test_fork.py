"""Child processes of handlers, and forks of a process with a client."""

import sys
from pathlib import Path

import pytest

PROGRAM = Path(__file__).with_name("forking.py")

# Debian's grpcio is the oldest that the SDK supports.
pytestmark = pytest.mark.parametrize(
    "python", [sys.executable, "/usr/bin/python3"], ids=["pinned", "debian"]
)


async def start(world, python, name):
    options = world.agent_options()
    return await world.python(
        PROGRAM, name, python=python, AGENT=options["agent"], AETHER_TOKEN=options["token"]
    )


@pytest.mark.parametrize("name", ["children", "async_children"])
async def test_child_processes_of_a_handler_work(world, python, name):
    process, user = await start(world, python, name), await world.user()
    assert await (await user.call(world.agent_address(), "")).text() == "done"
    process.terminate()
    assert await process.wait() == 0


@pytest.mark.parametrize("name", ["blocking_parent", "async_parent"])
async def test_a_forked_child_gets_an_error_and_spares_its_parent(world, python, name):
    assert await (await start(world, python, name)).wait() == 0


async def test_a_child_connects_after_its_parent_has_closed(world, python):
    assert await (await start(world, python, "closed_parent")).wait() == 0
