"""The snippets of the SDK's guide and its reference, run as printed."""

import ast
import asyncio
import inspect
import re

import pytest

import aether
from gateway import ROOT
from world import task_state, texts

PAGES = "".join((ROOT / "docs" / part / "python.md").read_text() for part in ("build", "reference"))
SNIPPETS = {
    section.partition("\n")[0]: snippets
    for section in PAGES.split("\n## ")
    if (snippets := re.findall(r"```python\n(.*?)```", section, re.DOTALL))
}
BILLING = "ag::shop::billing::1"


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
    """Returns the tokens of the agent and of alice. The environment has the agent's."""
    agent = world.gateway.token(kind="agent", workspaces=["shop"], impl="billing", spec="1")
    monkeypatch.setenv("AETHER_ADDR", world.gateway.addr)
    monkeypatch.setenv("AETHER_TOKEN", agent)
    return agent, world.gateway.token(kind="user", workspaces=["shop"], user="alice")


def test_every_snippet_has_a_test():
    assert {heading: len(snippets) for heading, snippets in SNIPPETS.items()} == {
        "Example": 2,
        "Calls": 2,
        "Messages": 1,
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
    await names["client"].close()
    await serving
    answer = "Nothing for: What do I owe?"
    assert capsys.readouterr().out == f"{answer}{answer}\n{answer}\n"


async def test_question(world, shop, capsys):
    handler, caller = SNIPPETS["Calls"]
    agent = await world.connect(identity=BILLING)
    serving = asyncio.create_task(run(handler, {"client": agent, "model": Model()}))
    names = {
        "client": await world.connect(user="alice", token=shop[1]),
        "input": {"Which account?": "savings"}.get,
    }
    await run(caller, names)
    assert capsys.readouterr().out == "Nothing for: savings"
    assert await names["again"].text() == "Nothing for: savings"
    await agent.close()
    await serving


async def test_message_handler(world):
    agent = await world.agent()
    names = {"client": agent, "model": Model(), "RateLimitError": RateLimitError}
    await run(SNIPPETS["Messages"][0], names)
    assert (await (await world.user()).request(agent.address, "hello")).text == "HELLO"


async def test_notices(world):
    agent, creator, jobs = await world.agent(), await world.agent("boss"), []

    async def render(job):
        jobs.append(job)
        # The creator's notice can overtake the response to `complete`. This job follows both.
        if job == b"last":
            raise EOFError

    working = asyncio.create_task(run(SNIPPETS["Notices"][0], {"client": agent, "render": render}))
    await task_state(creator, await creator.tasks.create("job", target=agent.address), "completed")
    await creator.tasks.create("last", target=agent.address)
    with pytest.raises(EOFError):
        await working
    assert jobs == [b"job", b"last"]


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
