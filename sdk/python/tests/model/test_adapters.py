"""The four adapters on a real model server. Each story first runs on the framework alone."""

import asyncio
import json
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from model_server import ModelServer
from players import Players
from python_agents import Settings
from relay import Relay

import aether
from gateway import ROOT
from world import World, asked

CHAT_COMPLETIONS = ["pydantic_ai-chat", "langgraph-chat", "openai_agents-chat", "ai_sdk-chat"]
# The AI SDK alone rejects llama.cpp's Responses, and the OpenAI Agents SDK has no Messages client.
OTHER_APIS = [
    "pydantic_ai-responses",
    "pydantic_ai-messages",
    "langgraph-responses",
    "langgraph-messages",
    "openai_agents-responses",
    "ai_sdk-messages",
]

# test/tools/model/chat.jinja has examples of these two messages.
GREETING = "Hello"
REFUND = "Refund order 42"
TOO_LONG = " information" * 1500

SERVER_REFUSAL = "400.*exceeds the available context size"
ADAPTER_REFUSAL = "the model refused the request"


@pytest.fixture(scope="module")
def bundle(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The AI SDK's agent, with the sources of the TypeScript SDK."""
    output = tmp_path_factory.mktemp("bundle") / "agent.mjs"
    (output.parent / "node_modules").symlink_to(ROOT / "node_modules")
    command = [ROOT / "node_modules/.bin/esbuild", Path(__file__).with_name("ai_agent.mjs")]
    command += ["--bundle", "--format=esm", "--platform=node", "--conditions=source"]
    command += ["--external:ai", "--external:@ai-sdk/*", "--external:zod"]
    subprocess.run([*command, f"--outfile={output}"], check=True)
    return output


@pytest.fixture
async def relay(model_server: ModelServer, no_leaks: None) -> AsyncIterator[Relay]:
    async with Relay(model_server.port) as relay:
        yield relay


@pytest.fixture(params=CHAT_COMPLETIONS)
async def players(
    request: pytest.FixtureRequest, world: World, relay: Relay, bundle: Path, tmp_path: Path
) -> Players:
    framework, api = request.param.split("-")
    ledger = tmp_path / "ledger"
    ledger.touch()
    settings = Settings(framework, api, relay.origin, str(ledger))
    return Players(world, await world.user(), settings, bundle)


async def first_text(answer: aether.Answer) -> str:
    async for _ in answer:
        if answer.partial_text:
            return answer.partial_text
    raise AssertionError("the answer has no text")


async def test_caller_reads_text_before_the_response_ends(players: Players, relay: Relay) -> None:
    async with players.alone() as alone:
        control = await alone.say(GREETING)
    prompts = relay.take_prompts()

    async with players.worker():
        pause = relay.pause_next()
        answer = await players.call(GREETING)
        assert len(await first_text(answer)) < len(control.text)
        pause.released.set()
        assert await players.finish(answer) == control
    assert relay.take_prompts() == prompts


@pytest.mark.parametrize("players", OTHER_APIS, indirect=True)
async def test_tool_runs_once(players: Players, relay: Relay) -> None:
    """The story of the approval covers the tool calls of Chat Completions."""
    async with players.alone() as alone:
        control = await alone.say(REFUND)
    prompts, [order] = relay.take_prompts(), players.refunds()

    async with players.worker():
        served = await players.say(REFUND)
    assert (served.text, served.approvals) == (control.text, control.approvals)
    assert players.refunds() == [order, order]
    # The server's streams lack some fields, so an adapter may repeat a request without streaming.
    sent = relay.take_prompts()
    assert list(dict.fromkeys(sent)) == prompts
    if sent == prompts:
        assert served.tokens == control.tokens
    else:  # A discarded stream counts too, with the tokens that it has reported.
        assert control.tokens <= served.tokens <= 2 * control.tokens


async def test_approval_outlives_its_worker(players: Players, relay: Relay) -> None:
    players.settings.needs_approval = True
    async with players.alone() as alone:
        control = await alone.say(REFUND)
    prompts, [order] = relay.take_prompts(), players.refunds()

    async with players.worker():
        answer = await players.call(REFUND)
        await asked(answer)
    assert players.refunds() == [order]
    await answer.reply("approve")
    async with players.worker():
        assert await players.finish(answer) == control
    assert players.refunds() == [order, order]
    assert relay.take_prompts() == prompts


async def test_stop_ends_the_request_and_the_chat_goes_on(players: Players, relay: Relay) -> None:
    async with players.alone() as alone:
        pause = relay.pause_next()
        running = asyncio.create_task(alone.say(GREETING))
        await pause.reached.wait()
        running.cancel()
        await asyncio.wait([running])
        await pause.client_left.wait()
        assert (await alone.say(GREETING)).text
    prompts = relay.take_prompts()

    async with players.worker():
        pause = relay.pause_next()
        answer = await players.call(GREETING)
        stopped_text = await first_text(answer)
        await answer.cancel()
        with pytest.raises(aether.CallCancelled):
            await answer.text()
        await pause.client_left.wait()
        assert (await players.say(GREETING)).text
    first, second = relay.take_prompts()
    assert first == prompts[0]
    [remembered] = [message for message in json.loads(second) if message["role"] == "assistant"]
    assert stopped_text in str(remembered["content"])


async def test_caller_learns_that_a_message_exceeds_the_context(players: Players) -> None:
    async with players.alone() as alone:
        with pytest.raises(Exception, match=SERVER_REFUSAL):
            await alone.say(TOO_LONG)
        control = await alone.say(GREETING)

    async with players.worker():
        with pytest.raises(aether.CallFailed, match=ADAPTER_REFUSAL):
            await players.say(TOO_LONG)
        assert await players.say(GREETING) == control


async def test_chat_goes_on_after_a_result_exceeds_the_context(
    players: Players, relay: Relay
) -> None:
    players.settings.padding = TOO_LONG
    async with players.alone() as alone:
        with pytest.raises(Exception, match=SERVER_REFUSAL):
            await alone.say(REFUND)
    [order] = players.refunds()

    async with players.worker():
        with pytest.raises(aether.CallFailed, match=ADAPTER_REFUSAL):
            await players.say(REFUND)
        assert (await players.say(GREETING)).text
    assert f"Order {order} is refunded." in relay.take_prompts()[-1]
    assert players.refunds() == [order, order]


async def test_budget_counts_the_tokens_of_the_server(players: Players, world: World) -> None:
    async with players.alone() as alone:
        tokens = (await alone.say(GREETING)).tokens

    await world.command("agents", "limit", world.pool, f"--tokens-per-caller-day={tokens - 1}")
    async with players.worker():
        await players.say(GREETING)
        with pytest.raises(aether.BudgetExceeded, match=f"used {tokens} model tokens"):
            await players.say(GREETING)
