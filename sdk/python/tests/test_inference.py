"""Where the frozen inference ends: at shared objects and at strict calls."""

import importlib
import os
import shutil
import subprocess
import sys
import textwrap
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

import aether
from aether import proto as pb
from aether._inference.accesses import Accesses
from aether._journal.log import Log, StateChange
from aether._journal.order import RESULT, Entry, Order
from aether._worker.onerror import HoldCall
from gateway import ROOT
from test_journal import replying, start
from test_strict import Shop
from world import World, asked


@pytest.fixture
def module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., str]]:
    """Returns a function that writes a module of the program, and returns its name."""
    name = f"program_{uuid.uuid4().hex}"

    def write(source: str, folder: str = "checkout") -> str:
        (tmp_path / folder).mkdir(exist_ok=True)
        (tmp_path / folder / f"{name}.py").write_text(textwrap.dedent(source))
        monkeypatch.syspath_prepend(tmp_path / folder)
        return name

    yield write
    sys.modules.pop(name, None)


@pytest.fixture
def journal(monkeypatch: pytest.MonkeyPatch) -> bytearray:
    """The encoded entries of all calls."""
    encoded, append = bytearray(), Log.append

    def noting(log: Log, entry: Entry, *rest) -> None:
        encoded.extend(entry.SerializeToString())
        append(log, entry, *rest)

    monkeypatch.setattr(Log, "append", noting)
    return encoded


async def test_a_cache_that_the_handler_imports_stays_out_of_the_journal(world, module, journal):
    name = module("""
        class Crm:
            def __init__(self):
                self.cache = {}

            def load(self, user):
                self.cache |= {user: "own entry", "bob": "entry of Bob"}

        crm = Crm()
    """)

    async def handle(call):
        await call.step("load", importlib.import_module(name).crm.load, "alice")

    await (await start(world, handle, version_0=True)).text()
    assert b"step:load" in journal
    assert b"Bob" not in journal


async def test_a_replay_does_not_append_to_a_list_in_a_large_global(world, module):
    name = module("""
        OUTBOX = {user: [] for user in range(12_500)}

        async def handle(call):
            await call.step("mail", OUTBOX[12_400].append, "mail")
            await call.ask("First?")
            await call.ask("Second?")
    """)
    program = importlib.import_module(name)
    answer = await start(world, program.handle, version_0=True)
    await asked(answer)
    assert program.OUTBOX[12_400].pop() == "mail"
    await replying(answer, "yes", "yes")
    assert not program.OUTBOX[12_400]


@pytest.mark.parametrize("version_0", [False, True])
async def test_only_a_call_of_version_0_stores_a_changed_argument(world, journal, version_0):
    class Api:
        def request(self):
            self.token = "secret"

    async def handle(call):
        await call.step("request", Api().request)

    await (await start(world, handle, version_0=version_0)).text()
    assert (b"secret" in journal) == version_0


@pytest.mark.parametrize("folder", ["checkout", "site-packages"])
async def test_a_strict_handler_does_the_same_wherever_it_is_installed(world, module, folder):
    source = """
        class Cart:
            items = 0

            def add(self):
                self.items += 1
                return self.items

        async def handle(call):
            cart = Cart()
            returned = await call.step("add", cart.add)
            await call.ask("Buy?")
            return f"{returned} {cart.items}"
    """
    program = importlib.import_module(module(source, folder))
    assert await replying(await start(world, program.handle), "yes") == "1 0"


@pytest.mark.parametrize(
    ("end", "only_start", "is_new"),
    [(b"a", False, False), (b"b", False, True), (b"a", True, False)],
)
def test_a_repeated_write_is_compared_whole(end: bytes, only_start: bool, is_new: bool) -> None:
    order = Order()
    first = Accesses(order, "step", "key")
    first.note_change(StateChange(value=bytes(5000) + b"a"), 1)
    included = pb.IncludedChanges.FromString(first.encode(2))
    if only_start:
        included.keys[0].accesses[0].ClearField("whole_checksum")
    result = pb.JournalResult(included=included.SerializeToString())
    order.apply(Entry(kind=RESULT, id="step:other#0", result=result))
    second = Accesses(order, "step", "key")
    assert second.note_change(StateChange(value=bytes(5000) + end), 1) == is_new


async def test_a_call_keeps_the_rules_under_which_it_began(world):
    async def handle(call):
        cart = []
        await call.step("add", cart.append, "book")
        await call.ask("Buy?")
        await call.step("add more", cart.append, "pen")
        await call.sleep(0)
        return f"{call.version} {cart}"

    agent, user = await world.serving(handle, version_0=True), await world.user()
    old = await user.call(agent.address, "")
    await asked(old)
    await agent.close(60)
    await world.serving(handle)
    assert await replying(old, "yes") == "0 ['book', 'pen']"
    assert await replying(await user.call(agent.address, ""), "yes") == "1 []"


async def test_a_call_of_version_0_keeps_its_attempts(world):
    """The handler now announces one attempt, and its `attempts` are the tries of a strict step."""
    tries = []

    async def handle(call):
        await call.ask("Pay?")
        await call.step("pay", lambda: tries.append(call.attempt) or 1 / 0)

    agent, user = await world.serving(handle, attempts=2, version_0=True), await world.user()
    old = await user.call(agent.address, "")
    await asked(old)
    await agent.close(60)
    await world.serving(handle, attempts=2)
    for answer, expected in (old, [1, 2]), (await user.call(agent.address, ""), [1, 1]):
        tries.clear()
        with pytest.raises(aether.CallFailed, match="ZeroDivisionError"):
            await replying(answer, "yes")
        assert tries == expected


async def test_handler_without_an_order_has_a_version_and_can_hold(world: World) -> None:
    """Such a handler is an adapter's. Its calls are not strict, so they load the inference."""
    shop = Shop(world)

    async def handle(call: aether.Call) -> str:
        await call.ask("Pay?")
        try:
            await call.step("pay", lambda: 1 / (call.attempt - 1))
        except aether.StepFailed as error:
            raise HoldCall("the tool has failed", until_retry=True) from error
        return f"version {call.version}"

    async def deploy(**options: Any) -> None:
        await shop.deploy(handle, keep_state=True, **options)
        shop.agent._server.shared.ordered = False

    await deploy(version=2)
    user = await shop.world.user()
    answer = await user.call(shop.world.agent_address(), "")
    await asked(answer)
    await deploy(version=3, oldest=3)
    await answer.reply("yes")
    await anext(event async for event in answer if event.held)
    assert answer.id in await shop.world.command("calls", "list", "--version", "2")
    await deploy(version=3)
    await anext(event async for event in answer if event.held)
    await shop.world.command("calls", "retry", answer.id)
    assert await answer.text() == "version 2"


def test_the_strict_tests_pass_without_the_inference(tmp_path: Path) -> None:
    """CI runs a few that reach each rule, and AETHER_TEST_LONG all of them."""
    sdk, omitted = ROOT / "sdk/python", shutil.ignore_patterns("_inference")
    shutil.copytree(sdk / "src/aether", tmp_path / "aether", ignore=omitted)
    share = "" if os.environ.get("AETHER_TEST_LONG") else "typo or inside_the_step or owns_the_key"
    command = [sys.executable, "-m", "pytest", "-q", "-o", f"pythonpath={tmp_path} tests"]
    subprocess.run([*command, "tests/test_strict.py", "-k", share], cwd=sdk, check=True)
