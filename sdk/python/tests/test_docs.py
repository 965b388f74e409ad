"""The snippets of the SDK's guide and of the reference pages, run as printed."""

import ast
import asyncio
import inspect
import json
import os
import re
from subprocess import PIPE

import pytest

import aether
from gateway import ROOT
from page import DEFAULT_HTTP, parse
from world import asked, texts

PAGE = (ROOT / "docs/build/python.md").read_text()
SNIPPETS = {
    section.partition("\n")[0]: snippets
    for section in PAGE.split("\n## ")
    if (snippets := re.findall(r"```python\n(.*?)```", section, re.DOTALL))
}
BILLING = "ag::shop::billing::1"
USERS = ("alice", "bob")


def excerpts(page):
    """Returns the code of a guide that is not part of its complete example."""
    blocks = parse((ROOT / "docs/build" / page).read_text())
    return [block.code for block in blocks if block.is_code and not block.is_followed]


async def run(snippet, names):
    """Runs a snippet with `names` as its variables."""
    names["aether"] = aether
    result = eval(compile(snippet, "python.md", "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT), names)
    if inspect.iscoroutine(result):
        await result


class RateLimitError(Exception):
    seconds = 0.01


class Model:
    def __init__(self):
        self.busy = True

    async def stream(self, *prompt):
        for token in ("Nothing ", "for: ", prompt[-1]):
            yield token

    async def complete(self, text):
        if self.busy:
            self.busy = False
            raise RateLimitError
        return text.upper()


@pytest.fixture
def shop(world, monkeypatch):
    """Returns the tokens of the agent, alice and bob. The environment has the agent's."""
    agent = world.gateway.token(kind="agent", workspaces=["shop"], impl="billing", spec="1")
    monkeypatch.setenv("AETHER_ADDR", world.gateway.addr)
    monkeypatch.setenv("AETHER_TOKEN", agent)
    return agent, *(world.gateway.token(kind="user", workspaces=["shop"], user=u) for u in USERS)


def test_every_snippet_has_a_test():
    assert {heading: len(snippets) for heading, snippets in SNIPPETS.items()} == {
        "Example": 2,
        "Messages": 1,
        "Tasks": 1,
        "Notices": 1,
        "Errors and timeouts": 1,
        "Threads and scripts": 1,
    }


async def test_example_and_blocking_script(shop, monkeypatch, capsys):
    agent, caller = SNIPPETS["Example"]
    names = {"model": Model()}
    serving = asyncio.create_task(run(agent, names))
    await asyncio.sleep(0)  # It has read its token.
    monkeypatch.setenv("AETHER_TOKEN", shop[1])
    await run(caller, {})
    await asyncio.to_thread(exec, SNIPPETS["Threads and scripts"][0], {"aether": aether})
    monkeypatch.setenv("AETHER_TOKEN", shop[2])
    await run(caller.replace("alice", "bob"), {})
    await names["client"].close()
    await serving
    answer = "Nothing for: What do I owe?"
    assert capsys.readouterr().out == f"{answer}{answer}\n{answer}\n{answer}{answer}\n"


@pytest.mark.parametrize(("version", "audits"), [(1, 0), (2, 2)])
async def test_step_of_a_later_version(world, version, audits):
    [snippet], audited = excerpts("changing-code.md"), []

    async def handler(call):
        await run(snippet, {"call": call, "audit": lambda: audited.append(call.id)})

    agent = await world.serving(handler, resumable=True, version=version)
    for user in USERS:
        await (await (await world.user(user)).call(agent.address, "Go.")).text()
    assert len(set(audited)) == audits


async def test_concurrent_steps_in_a_replay(world):
    [snippet] = [code for code in excerpts("resumable.md") if code.startswith("async def quote")]
    names = {"asyncio": asyncio, "look_up": {"tea": 3, "milk": 1}.pop}  # A second lookup fails.
    await run(snippet, names)
    agent = await world.serving(names["quote"])
    answer = await (await world.user()).call(agent.address, ["tea", "milk", "tea"])
    assert (await asked(answer)).message == "Pay 4 EUR?"
    await answer.reply("yes")
    assert await answer.text() == "Ordered milk, tea."


async def test_upload_with_curl(world, shop, tmp_path):
    [command] = excerpts("conversations.md")
    command = command.replace(DEFAULT_HTTP, world.gateway.http_addr).replace("/demo/", "/shop/")
    await world.connect(identity=BILLING)
    uploads = []
    for user, token in zip(USERS, shop[1:], strict=True):
        (tmp_path / "film.mp4").write_text(user)
        options = {"cwd": tmp_path, "env": os.environ | {"TOKEN": token}}
        curl = await asyncio.create_subprocess_shell(command, stdout=PIPE, **options)
        uploads.append(json.loads((await curl.communicate())[0]))
    assert uploads[0]["uri"] != uploads[1]["uri"]


async def test_message_handler(world):
    agent = await world.agent()
    names = {"client": agent, "model": Model(), "RateLimitError": RateLimitError}
    await run(SNIPPETS["Messages"][0], names)
    assert (await (await world.user()).request(agent.address, "hello")).text == "HELLO"


async def test_tasks_and_notices(world):
    agent, creator, frames = await world.agent(), await world.agent("boss"), []

    async def draw(film, frame):
        frames.append((film, frame))

    def show(summary, completion):
        if (summary, completion) == ("Rendering", 0.1):
            raise EOFError

    working = asyncio.create_task(run(SNIPPETS["Tasks"][0], {"client": agent, "draw": draw}))
    task_id = await creator.tasks.create("intro", target=agent.address)
    with pytest.raises(EOFError):
        await run(SNIPPETS["Notices"][0], {"client": creator, "show": show})
    await agent.close()
    await working
    assert (await creator.tasks.get(task_id)).status == "completed"
    assert frames == [(b"intro", frame) for frame in range(10)]


async def test_retry_of_a_send_stores_it_once(world):
    proxy, receiver = await world.proxy(), await world.agent()
    sender = await world.user(addr=proxy.addr)

    class Impatient:
        """Loses the first receipt, and shortens the wait for it."""

        async def send(self, to, payload, **options):
            if "timeout" in options:
                proxy.drop_responses()
                options["timeout"] = 0.2
            else:
                proxy.cut()
            await sender.send(to, payload, **options)

    names = {"client": Impatient(), "to": receiver.address, "payload": "once"}
    await run(SNIPPETS["Errors and timeouts"][0], names)
    await sender.send(receiver.address, "last")
    assert await texts(receiver, 2) == ["once", "last"]
