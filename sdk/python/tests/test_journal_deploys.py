"""Calls whose handler a deploy changes while they wait."""

import asyncio
import contextlib
import re
import time
import zipfile

import pytest

import aether
from aether._journal import replay
from test_journal import replying, start
from world import asked, forever


@pytest.mark.parametrize("new", ["One moment. ", "One moment, Alice. ", "One moment please. Hm. "])
@pytest.mark.parametrize("options", [{}, {"key": "read"}, {"data": [1]}], ids=str)
async def test_deploy_that_changes_the_greeting_repairs_the_text(world, monkeypatch, new, options):
    monkeypatch.setattr(replay, "MARGIN", 0.05)
    greeting = "One moment please. "

    async def handle(call):
        await call.write(greeting)
        reply = await call.ask("Read your invoices?", **options)
        return f"Do not pay this invoice. {reply.text}"

    answer = await start(world, handle)
    await asked(answer)
    greeting = new
    replies = ["old"] if options else ["old", "new"]
    assert await replying(answer, *replies) == f"{new}Do not pay this invoice. {replies[-1]}"


@pytest.mark.parametrize("new", ["ba-c", "-bc", "a-nbc", "c-ab", "ab-cf"])
@pytest.mark.usefixtures("version_0")
async def test_output_after_a_deploy_is_that_of_the_new_code(world, monkeypatch, new):
    monkeypatch.setattr(replay, "MARGIN", 0.05)
    program, ran = "fa-bc", []

    async def work(call, name="c"):
        ran.append(name)
        await call.write(name)

    async def handle(call):
        for name in program:
            if name == "-":
                await call.write(name)
            elif name == "f":
                await call.write_file(b"bytes", name="f.bin")
            elif name == "c":
                await (await call.call(leaf.address, "", relay=True)).text()
            else:
                await call.step(name, work, call, name)
        await call.ask("Go?", key="go")

    leaf = await world.serving(work, "leaf")
    answer = await start(world, handle)
    await asked(answer)
    program = new
    assert await replying(answer, "yes") == new.replace("f", "")
    assert [await file.read() for file in answer.files] == [b"bytes"] * new.count("f")
    assert len(set(ran)) == len(ran)


@pytest.mark.usefixtures("version_0")
async def test_deploy_that_swaps_two_approvals_asks_again(world):
    actions, done = ["read", "drop"], []

    async def handle(call):
        for action in list(actions):
            await call.step(f"show {action}", call.write, f"{action}? ")
            if (await call.ask("Go ahead?")).text == "yes":
                await call.step(action, done.append, action)

    answer = await start(world, handle)
    await asked(answer)
    actions.reverse()
    assert (await replying(answer, "yes", "no", "yes"), done) == ("drop? read? ", ["read"])


@pytest.mark.usefixtures("version_0")
async def test_handler_that_always_differs_fails_and_names_the_question(world):
    async def handle(call):
        await call.write(f"It is {time.time_ns()}. ")
        await call.ask("Go?")

    with pytest.raises(aether.CallFailed, match=r"CLIENT_DIVERGED.*'Go\?'"):
        await replying(await start(world, handle, attempts=3), "1", "2", "3")


@pytest.mark.usefixtures("version_0")
async def test_deploy_cannot_use_what_an_earlier_run_gave_up(world, monkeypatch):
    monkeypatch.setattr(replay, "MARGIN", 0.05)
    limit = 0.01

    async def handle(call):
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(call.step("stock", forever), limit)
        await call.ask("Refunded. More?")

    answer = await start(world, handle)
    await asked(answer)
    limit = None
    with pytest.raises(aether.CallFailed, match="gave up 'step:stock"):
        await replying(answer, "no")


@pytest.mark.usefixtures("version_0")
async def test_operator_sees_a_divergence_and_exports_the_journal(world, tmp_path):
    names = iter(["old", "new"])

    async def handle(call):
        await call.step(next(names), list)
        await call.sleep(0)

    answer = await start(world, handle)
    await answer.text()
    tree = await world.command("calls", "tree", answer.id)
    assert re.search("replay +diverged .*the handler does not repeat 'step:old#0'", tree)
    archive = tmp_path / "alice.zip"
    await world.command("users", "export", f"alice-{world.name}", archive, "--internal")
    with zipfile.ZipFile(archive) as files:
        assert b'"entry":"cut"' in files.read(f"calls/{answer.id}.jsonl")


async def test_child_with_a_key_survives_a_new_wording(world):
    request = "old words"

    async def handle(call):
        if call.parent_id:
            return {"request": call.text}
        found = await (await call.call(world.agent_address(), request, key=call.id)).json()
        await call.ask("Go?")
        return found

    answer = await start(world, handle)
    await asked(answer)
    request = "new words"
    await replying(answer, "yes")
    assert await answer.json() == {"request": "old words"}
