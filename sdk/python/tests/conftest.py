import asyncio
import gc
import os

import pytest

from aether import _shutdown
from gateway import Gateway
from world import World

# The frameworks must not export traces, whatever the developer's environment says.
for prefix in ("LANGSMITH", "LANGCHAIN"):
    os.environ[f"{prefix}_TRACING"] = os.environ[f"{prefix}_TRACING_V2"] = "false"
os.environ["OPENAI_AGENTS_DISABLE_TRACING"] = "1"

collect_ignore = ["model"]  # Only in make release-check PART=model, which names it.

SHIELDED_CANCELLATION = "CancelledError exception in shielded future"


@pytest.fixture(scope="session")
def program():
    path = os.environ.get("AETHER_TEST_GATEWAY")
    if not path:
        pytest.exit("AETHER_TEST_GATEWAY must name the gateway; scripts/python.sh sets it", 1)
    return path


@pytest.fixture(scope="session")
def gateway(program, tmp_path_factory):
    """The gateway that most tests share. Each has a workspace of its own."""
    running = Gateway(
        program,
        tmp_path_factory.mktemp("gateway"),
        AETHER_RETRY_INITIAL_DELAY="10ms",
        AETHER_RETRY_MAX_ATTEMPTS="3",
        AETHER_FILES_MAX_SIZE="8MiB",
    ).start()
    yield running
    running.stop()


@pytest.fixture
async def no_leaks():
    """Fails a test that leaves a task behind, or whose loop reports an error."""
    problems = []
    gc.collect()
    gc.freeze()  # The last collection then scans only what this test has created.
    asyncio.get_running_loop().set_exception_handler(lambda _, context: problems.append(context))
    yield
    if tasks := asyncio.all_tasks() - {asyncio.current_task()}:
        _, leaked = await asyncio.wait(tasks, timeout=30)
        assert not leaked
    gc.collect()
    # Python 3.14 also reports the cancellation of a handler's own `shield(gather(...))`.
    assert not [p for p in problems if p["message"] != SHIELDED_CANCELLATION]


@pytest.fixture
def patient_close(monkeypatch):
    """Lets a client whose time is up wait for a slow gateway to read its last frames."""
    monkeypatch.setattr(_shutdown, "_HANDOVER_TIMEOUT", 60)
    monkeypatch.setattr(_shutdown, "_LEAVE_TIMEOUT", 60)


@pytest.fixture
async def world(gateway, no_leaks):
    world = World(gateway)
    yield world
    await world.close()


@pytest.fixture
def version_0(world: World) -> None:
    """Makes the world's resumable handlers begin calls of version 0."""
    world.version_0 = True


@pytest.fixture
async def own_world(program, tmp_path, no_leaks):
    """Returns a function that starts a gateway with settings, for this test alone."""
    worlds = []

    async def start(**settings):
        worlds.append(World(await asyncio.to_thread(Gateway(program, tmp_path, **settings).start)))
        return worlds[-1]

    yield start
    for world in worlds:
        await world.close()
        world.gateway.stop()
