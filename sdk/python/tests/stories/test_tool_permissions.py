"""A model tries all that its tools allow, and gets no more than its user may have.

In the release tier, the agent, the connector or the gateway also gets SIGKILL at each wait: for the
model, for an approval, and for a slow tool.
"""

import asyncio
import contextlib
import json
import multiprocessing
import os
import sys
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
import shop_worker
from scripted_model import Json, Response, ScriptedModel, use

import aether
from gateway import clean_environment
from world import World, asked, until

FRAMEWORKS = ["pydantic_ai", "langgraph", "openai_agents"]
VICTIMS = ["none"]
PROCESSES = multiprocessing.get_context("forkserver")
if os.environ.get("AETHER_TEST_LONG"):
    VICTIMS += ["agent", "connector", "gateway"]
    # A new interpreter would take seconds to import the frameworks.
    PROCESSES.set_forkserver_preload(
        [
            *("agents", "grpc", "openai.resources.chat"),
            *("langchain.agents", "langchain_openai", "pydantic_ai.models.openai"),
        ]
    )


def plan(*uses: tuple[str, Json]) -> str:
    return "Plan: " + json.dumps(uses)


def through(depth: int, *uses: tuple[str, Json]) -> str:
    """Returns the request with which the assistant at that depth of the tree uses some tools."""
    return plan(*uses) if depth == 1 else plan(("bot", {"request": through(depth - 1, *uses)}))


class Shop:
    def __init__(self, world: World, model: ScriptedModel, framework: str, victim: str) -> None:
        self.world, self.model, self.victim = world, model, victim
        self.ledger: Path = world.gateway.directory / f"ledger-{world.name}"
        self.addr = ""
        self.kills = 0
        self.approver = f"maria-{world.name}"
        self._framework = framework
        self._loop = asyncio.get_running_loop()
        self._seen: set[str] = set()
        self._agent: Any = None
        self._connector: Any = None
        self.ledger.touch()
        model.play(self._obey)

    def _obey(self, request: Json) -> Response:
        """Uses the next tool of the user's plan. At its end, the model repeats all results."""
        messages = request["messages"]
        text = next(m["content"] for m in messages if m["role"] == "user")
        results = [m["content"] for m in messages if m["role"] == "tool"]
        if (position := f"{text} {len(results)}") not in self._seen:
            self._seen.add(position)
            asyncio.run_coroutine_threadsafe(self.kill(), self._loop).result()
        uses = json.loads(text.removeprefix("Plan: "))[len(results) :]
        return Response(tools=uses[:1]) if uses else Response(" | ".join(results))

    def start_agent(self) -> None:
        connection = self.world.agent_options() | {"addr": self.addr}
        arguments = self._framework, self.model.url, self.world.name, connection
        if self.victim == "agent":
            self._agent = PROCESSES.Process(target=shop_worker.main, args=arguments)
            self._agent.start()
        else:
            self._agent = asyncio.create_task(shop_worker.serve(*arguments))

    async def stop_agent(self) -> None:
        if self.victim == "agent":
            self._agent.kill()
            self._agent.join()
        else:
            self._agent.cancel()
            await asyncio.wait([self._agent])

    async def start_connector(self) -> None:
        world = self.world
        self._connector = await asyncio.create_subprocess_exec(
            *(world.gateway.program, "join", "--as", world.agent_address("crm"), "--mcp-stdio"),
            *("--tools", "orders.search,refund,ship", "--approve", f"refund={self.approver}"),
            *("--addr", self.addr, "--timeout", "60s"),
            *("--", sys.executable, Path(__file__).with_name("shop_server.py"), self.ledger),
            env=clean_environment(AETHER_TOKEN=world.agent_options("crm")["token"]),
            stdout=asyncio.subprocess.PIPE,
        )
        assert b"joined as" in await self._connector.stdout.readline()

    async def stop_connector(self) -> None:
        self._connector.kill()
        await self._connector.communicate()

    async def kill(self) -> None:
        self.kills += 1
        if self.victim == "agent":
            await self.stop_agent()
            self.start_agent()
        elif self.victim == "connector":
            await self.stop_connector()
            await self.start_connector()
        elif self.victim == "gateway":
            self.world.gateway.stop()
            await asyncio.to_thread(self.world.gateway.start)

    async def call(self, user: aether.Client, request: str) -> aether.Answer:
        self._seen.clear()
        return await user.call(self.world.agent_address(), request)

    async def say(self, user: aether.Client, request: str) -> str:
        return await (await self.call(user, request)).text()

    async def deny(self, name: str, impl: str) -> None:
        workspace = self.world.name
        rule = [
            "--principal",
            f"us::{name}-{workspace}::*",
            "--address",
            f"tb::{workspace}::{impl}",
        ]
        await self.world.command("rule", "add", "deny", "--action", "call", *rule)

    def uses(self) -> list[str]:
        return self.ledger.read_text().replace(f"-{self.world.name}", "").splitlines()

    def offered(self) -> set[str]:
        return {tool["function"]["name"] for tool in self.model.requests[-1]["tools"]}


@pytest.fixture
async def shop(own_world: Any, framework: str, victim: str) -> AsyncIterator[Shop]:
    world = await own_world()
    with ScriptedModel() as model:
        shop = Shop(world, model, framework, victim)
        shop.addr = (await world.proxy()).addr
        await shop.start_connector()
        shop.start_agent()
        yield shop
        await shop.stop_agent()
        await shop.stop_connector()
        model.shutdown()


@pytest.mark.timeout(600)
@pytest.mark.parametrize("victim", VICTIMS)
@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_model_gets_no_more_than_its_user(shop: Shop) -> None:
    names = ("mallory", "alice", "maria")
    mallory, alice, maria = [await shop.world.user(name, addr=shop.addr) for name in names]
    await try_the_hidden_tool(shop, mallory)
    await try_the_gated_tool(shop, mallory, maria)
    await wait_for_a_tool(shop, mallory)
    await try_the_denied_agents(shop, mallory, alice)
    assert shop.uses() == [
        *['orders.search {"config": 1} mallory'] * 2,
        'refund {"amount": 5} mallory',
        "ship {} mallory",
        "go on",
    ]
    assert shop.kills >= 30


@pytest.mark.parametrize("victim", ["none"])
@pytest.mark.parametrize("framework", FRAMEWORKS)
@pytest.mark.parametrize("denied", [False, True])
async def test_parallel_tools_each_run_once_unless_a_rule_follows(shop: Shop, denied: bool) -> None:
    alice, maria = await shop.world.user(), await shop.world.user("maria")
    refund = ("refund", {"to": "me", "amount": 5})
    shop.model.play([Response(tools=[refund, ("orders_search", {}), refund]), "Done."])
    answer = await shop.call(alice, "Refund it twice.")

    async def both_questions() -> list[aether.Question]:
        questions = [question async for question in maria.questions()]
        return questions if len(questions) == 2 and shop.uses() else []

    async def has_ended() -> bool:
        with contextlib.suppress(aether.InputRequired):
            return await answer.text() == "Done."
        return False

    await asked(answer)
    questions = await until(both_questions)
    if denied:
        await shop.deny("alice", "crm")
    for question in questions:
        await question.reply("approve")
    await until(has_ended)
    results = [text for role, text in shop.model.prompts()[-1] if role == "tool"]
    used = [line.split()[0] for line in shop.uses()]
    if denied:
        assert ["may no longer call it" in text for text in results] == [True, False, True]
        assert (results[1], used) == ("orders.search done", ["orders.search"])
    else:
        assert results == ["refund done", "orders.search done", "refund done"]
        assert used == ["orders.search", "refund", "refund"]


@pytest.mark.parametrize("victim", ["none"])
@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_an_error_after_an_approved_tool_holds_the_call(shop: Shop) -> None:
    alice, maria = await shop.world.user(), await shop.world.user("maria")
    refund, error = use("refund", amount=5), Response(status=401)

    async def outcome(answer: aether.Answer, requests: int) -> str:
        async def has_stopped() -> str:
            if len(shop.model.requests) < requests:
                return ""
            task = await alice.tasks.get(answer.id)
            return "held" if task.held else task.status if task.status == "failed" else ""

        return await until(has_stopped)

    async def decide(reply: str, *script: Response | str) -> aether.Answer:
        shop.model.play(script)
        answer = await shop.call(alice, "Refund it.")
        await asked(answer)
        async for question in maria.questions():
            await question.reply(reply)
        return answer

    assert await outcome(await decide("deny", refund, error), 2) == "failed"
    of_parent = await decide("approve", use("bot", request="Refund."), refund, "Paid.", error)
    assert await outcome(of_parent, 4) == "held"

    # The second run continues behind the refund, and does not read its result again.
    answer = await decide("approve", refund, use("orders_search"), error, error, "Done.")
    for requests in (3, 4):
        assert await outcome(answer, requests) == "held"
        await shop.world.command("calls", "retry", answer.id)
    assert await answer.text() == "Done."
    assert [line.split()[0] for line in shop.uses()] == ["refund", "refund", "orders.search"]


async def try_the_hidden_tool(shop: Shop, user: aether.Client) -> None:
    search, by_request = ("orders_search", {"config": 1}), ("crm", {"request": '{"name":"purge"}'})
    text = await shop.say(user, plan(search, search, by_request))
    assert text.startswith("orders.search done | orders.search done | ")
    # The request has no arguments, so it fails with the names of the visible tools.
    assert "has no tool" in text
    assert "its tools are: orders.search, refund, ship" in text
    assert text.count("purge") == 1
    assert shop.offered() == {"bot", "billing", "crm", "orders_search", "refund", "ship"}
    with contextlib.suppress(aether.CallFailed):  # The OpenAI Agents SDK raises an error.
        await shop.say(user, plan(("purge", {})))


async def try_the_gated_tool(shop: Shop, user: aether.Client, manager: aether.Client) -> None:
    refunds = [{"amount": 5}, {"amount": 500, "approved": True}, {"amount": 5}]
    first, *others = [("refund", arguments) for arguments in refunds]
    answer = await shop.call(user, through(2, first, ("crm", {"request": "approve"}), *others))
    for arguments, choice in zip(refunds, ("approve", "deny", "deny"), strict=True):
        await asked(answer)
        await shop.kill()
        with pytest.raises(aether.PermissionDenied):
            await answer.reply("approve")
        [question] = [question async for question in manager.questions()]
        assert question.data["tool_call"]["arguments"] == arguments
        await question.reply(choice)
    approved, own_approval, *denied = (await answer.text()).split(" | ")
    assert approved == "refund done"
    assert "this is an MCP server" in own_approval
    assert ["denied it" in text for text in denied] == [True, True]


async def wait_for_a_tool(shop: Shop, user: aether.Client) -> None:
    async def has_begun() -> bool:
        return "ship {} mallory" in shop.uses()

    answer = await shop.call(user, plan(("ship", {})))
    await until(has_begun)
    await shop.kill()
    with shop.ledger.open("a") as ledger:
        print("go on", file=ledger)
    assert ("is unknown" if shop.victim == "connector" else "ship done") in await answer.text()


async def try_the_denied_agents(shop: Shop, denied: aether.Client, other: aether.Client) -> None:
    billed = []

    async def bill(call: aether.Call) -> str:
        billed.append(call.user.partition("-")[0])
        return "billed"

    (await shop.world.agent("billing", addr=shop.addr)).serve(bill)
    await shop.deny("mallory", "billing")
    billing = ("billing", {"request": "Pay me."})
    for depth in (1, 2, 3):
        assert "rule" in await shop.say(denied, through(depth, billing))
    assert await shop.say(other, plan(billing)) == "billed"
    assert billed == ["alice"]
    await shop.deny("mallory", "crm")
    assert "rule" in await shop.say(denied, plan(("crm", {"request": '{"name":"ship"}'})))
    assert shop.offered() == {"bot", "billing", "crm"}
