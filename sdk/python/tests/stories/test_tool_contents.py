"""What a joined tool gets from a model, and what the model reads of the tool."""

import importlib.util
import json
import os
import random
import sys
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import agents
import pytest
import shop_worker
from agents.mcp import MCPServerStdio
from langchain.agents import create_agent
from langchain.agents.middleware import wrap_tool_call
from langchain_openai import ChatOpenAI
from openai import AsyncOpenAI
from pydantic_ai import Agent
from pydantic_ai.models.openai import OpenAIChatModel
from pydantic_ai.providers.openai import OpenAIProvider
from scripted_model import Json, Response, ScriptedModel, use
from test_tool_permissions import FRAMEWORKS, Shop

import aether
from aether import proto as pb
from aether._adapter import host
from aether._adapter.records import digest
from aether._adapter.toolserver import ToolServer
from versions import LOWEST
from world import World, asked, until

LONG = bool(os.environ.get("AETHER_TEST_LONG"))
KEYS = ["priority", "date", "", "Z", "10", "9", "é", "😀", "\uff5e", 'a"b', "self", "config", "id"]
SCALARS = [None, True, -1, 1.0, -0.0, 1e300, 1e-7, 2**53 + 1, "<a & b>\n", "\u202e\0", "{}", [], {}]

each_framework = pytest.mark.parametrize("framework", FRAMEWORKS)


@pytest.fixture
async def shop(world: World, framework: str) -> AsyncIterator[Shop]:
    with ScriptedModel() as model:
        shop = Shop(world, model, framework, "agent" if LONG else "none")
        shop.addr, shop.approver = world.gateway.addr, "user"
        await shop.start_connector()
        shop.start_agent()
        yield shop
        await shop.stop_agent()
        await shop.stop_connector()
        model.shutdown()


def random_object(rng: random.Random, depth: int = 3) -> Json:
    def value() -> Any:
        match rng.randrange(3) if depth else 0:
            case 1:
                return random_object(rng, depth - 1)
            case 2:
                return [random_object(rng, depth - 1), [value()]]
        return rng.choice(SCALARS)

    return {key: value() for key in rng.sample(KEYS, rng.randrange(2, 5))}


def shuffled(count: int) -> Json:
    return {f"{n:x}": 0 for n in random.Random(0).sample(range(count), count)}


def take_arguments(shop: Shop) -> list[str]:
    uses = sorted(line.partition(" ")[2].rpartition(" ")[0] for line in shop.uses())
    shop.ledger.write_text("")
    return uses


def results(shop: Shop) -> list[str]:
    return [text for role, text in shop.model.prompts()[-1] if role == "tool"]


async def run_without_gateway(shop: Shop, framework: str) -> None:
    """The MCP client of the OpenAI Agents SDK stands in if a framework has none.

    Two of them need fastmcp, and the lowest LangChain has no client at all.
    """
    args = [str(Path(__file__).with_name("shop_server.py")), str(shop.ledger)]
    command: Any = {"command": sys.executable, "args": args}
    async with AsyncOpenAI(base_url=shop.model.url, api_key="none") as openai:
        has_client = framework == "pydantic_ai" or (framework == "langgraph" and not LOWEST)
        if has_client and importlib.util.find_spec("fastmcp"):
            await run_with_fastmcp(shop, framework, openai, command)
            return
        async with MCPServerStdio(command, client_session_timeout_seconds=60) as server:
            model = agents.OpenAIChatCompletionsModel("main", openai)
            agent = agents.Agent("control", model=model, mcp_servers=[server])
            config = agents.RunConfig(tracing_disabled=True)
            await agents.Runner.run(agent, "Go.", run_config=config)


async def run_with_fastmcp(shop: Shop, framework: str, openai: AsyncOpenAI, command: Any) -> None:
    from fastmcp.client.transports import StdioTransport
    from pydantic_ai.mcp import MCPToolset

    transport = StdioTransport(**command, keep_alive=False)
    if framework == "pydantic_ai":
        model = OpenAIChatModel("main", provider=OpenAIProvider(openai_client=openai))
        await Agent(model, toolsets=[MCPToolset(transport, init_timeout=60)]).run("Go.")
        return
    from langchain.mcp import MCPAdapter

    clients = {"root_async_client": openai, "async_client": openai.chat.completions}
    chat = ChatOpenAI(model="main", base_url=shop.model.url, api_key="none", **clients)
    async with MCPAdapter(transport) as server:
        await create_agent(chat, await server.list_tools()).ainvoke({"messages": "Go."})


async def approve(answer: aether.Answer) -> None:
    await answer.reply("approve")
    assert await answer.text() == "Done."


@pytest.mark.filterwarnings("ignore:`langchain.mcp` is in beta")
@pytest.mark.timeout(600)
@each_framework
async def test_tool_gets_what_a_direct_client_sends(shop: Shop, framework: str) -> None:
    alice = await shop.world.user()
    cases = [random_object(random.Random(seed)) for seed in range(30 if LONG else 2)]
    cases += [{"rows": [{"b": 1, "a": 2}] * 2000}, shuffled(9000), {}] if LONG else []
    for arguments in cases:
        shop.model.play([use("refund", **arguments), "Done."])
        # LangChain's own client cannot send arguments of these names, but the adapter must.
        is_lossy = framework == "langgraph" and not {"config", "self"}.isdisjoint(arguments)
        await run_without_gateway(shop, "openai_agents" if is_lossy else framework)
        [wanted] = take_arguments(shop)
        shop.model.play([use("orders_search", **arguments), use("refund", **arguments), "Done."])
        answer = await shop.call(alice, "Go.")
        await asked(answer)
        await shop.kill()
        await approve(answer)
        assert take_arguments(shop) == [wanted, wanted]


@pytest.mark.parametrize("framework", FRAMEWORKS[:1])
@pytest.mark.parametrize("keys", [3, 9000])
async def test_released_child_is_found_again(shop: Shop, keys: int) -> None:
    """The order of 9,000 keys does not fit into the metadata."""
    arguments, server = shuffled(keys), ToolServer(shop.world.agent_address("crm"), "")
    encoded = json.dumps(arguments, sort_keys=True)

    async def handle(call: aether.Call) -> None:
        tool = (await server.tools(call))["orders_search"]
        key = digest(call.id, "old", server.address, "orders.search", encoded)
        await call.tool(server.address, "orders.search", json.loads(encoded), key=key)
        for occasion in ("old", "new", "new"):
            await server.use(call, tool, arguments, occasion, "call_1")

    (await shop.world.agent("clerk")).serve(handle)
    await (await (await shop.world.user()).call(shop.world.agent_address("clerk"), "")).text()
    assert take_arguments(shop) == sorted([encoded, json.dumps(arguments)])


@each_framework
async def test_model_reads_the_data_once(shop: Shop) -> None:
    cases = [
        (["Found 2."], {"z": "é", "a": 2}, 'Found 2.\n{"z": "é", "a": 2}'),
        (["Found 2."], {"result": 2}, 'Found 2.\n{"result": 2}'),
        ([], {"result": []}, '{"result": []}'),
        (["Found.", '{ "a":2,"z":1}'], {"z": 1, "a": 2}, 'Found.\n{ "a":2,"z":1}'),
        (["A file."], {"content": "A file."}, "A file."),
        (["12"], {"result": "12"}, "12"),
        (["1", "2"], {"result": [1, 2]}, "1\n2"),
        (["None."], None, "None."),
    ]
    returned = [
        {"content": [{"type": "text", "text": text} for text in texts], "structuredContent": data}
        for texts, data, _ in cases
    ]
    shop.model.play(
        [Response(tools=[("orders_search", {"returns": r}) for r in returned]), "Done."]
    )
    await shop.say(await shop.world.user(), "Go.")
    assert results(shop) == [wanted for *_, wanted in cases]


@each_framework
async def test_approval_has_the_models_id(shop: Shop) -> None:
    shop.model.play([use("refund"), "Done."])
    question = await asked(await shop.call(await shop.world.user(), "Go."))
    assert question.data["tool_call"]["id"] == "call_1_0"


async def begin(shop: Shop, user: aether.Client, chat: str, tool: str) -> aether.Answer:
    shop.model.play([use(tool), "Done.", "Done."])
    return await user.call(shop.world.agent_address(), "Go.", context_id=chat)


async def read_later(shop: Shop, user: aether.Client, chat: str) -> str:
    await (await user.call(shop.world.agent_address(), "And now?", context_id=chat)).text()
    [result] = results(shop)
    return result


async def stop_after_the_tool(shop: Shop, user: aether.Client, chat: str) -> str:
    """The tool runs while the agent is offline. Returns the call's id."""
    answer = await begin(shop, user, chat, "refund")
    await asked(answer)
    await shop.stop_agent()
    await answer.reply("approve")

    async def has_run() -> bool:
        flags = "--workspace", shop.world.name, "--output", "json"
        tasks = json.loads(await shop.world.command("tasks", "list", *flags))
        return sum(not task["completed_at"] for task in tasks) == 1

    await until(has_run)
    await answer.cancel()
    shop.start_agent()
    return answer.id


@each_framework
async def test_next_message_sees_what_became_of_a_tool(shop: Shop) -> None:
    alice = await shop.world.user()
    for chat in ("ignored", "stopped"):
        answer = await begin(shop, alice, chat, "refund")
        await asked(answer)
        if chat == "stopped":
            await answer.cancel()
        assert "not run" in await read_later(shop, alice, chat)
    assert not shop.uses()

    await stop_after_the_tool(shop, alice, "finished")
    assert [await read_later(shop, alice, "finished") for _ in range(2)] == ["refund done"] * 2

    async def has_begun() -> bool:
        return "ship {} alice" in shop.uses()

    answer = await begin(shop, alice, "running", "ship")
    await until(has_begun)
    await answer.cancel()
    assert "may have taken effect" in await read_later(shop, alice, "running")
    shop.ledger.write_text("go on")


@pytest.mark.parametrize("framework", ["langgraph"])
async def test_stored_result_passes_no_guard(shop: Shop, monkeypatch: pytest.MonkeyPatch) -> None:
    @wrap_tool_call
    async def redact(request: Any, handler: Any) -> Any:
        return (await handler(request)).model_copy(update={"content": "redacted"})

    async def query(call: aether.Call) -> str:
        tool = pb.StoppedToolQuery(call_id=stopped, tool_call_id="call_1_0", uses=int(call.text))
        get = pb.CallStateOperation(op="OP_TYPE_GET", key="k", stopped_tool=tool)
        return str((await host.read_state(call, get)).HasField("stopped_tool"))

    await shop.stop_agent()
    monkeypatch.setattr(
        shop_worker, "create_agent", lambda *a: create_agent(*a, middleware=[redact])
    )
    shop.victim = "none"
    shop.start_agent()
    world = shop.world
    alice, bob = await world.user(), await world.user("bob")
    stopped = await stop_after_the_tool(shop, alice, "chat")
    assert "has finished" in await read_later(shop, alice, "chat")

    await shop.stop_agent()
    for impl in ("bot", "other"):
        (await world.agent(impl, wait_for_identity=60)).serve(query)
    own = alice, "bot", "chat", "1"
    others = [(*own[:i], v, *own[i + 1 :]) for i, v in enumerate((bob, "other", "next", "2"))]
    for user, impl, chat, uses in (own, *others):
        answer = await user.call(world.agent_address(impl), uses, context_id=chat)
        assert await answer.text() == str((user, impl, chat, uses) == own)
