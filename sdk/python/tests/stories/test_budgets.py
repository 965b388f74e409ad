"""A budget counts the tokens of a model that has its own base URL."""

import asyncio
import subprocess

import agents
import pytest
from chats import bank
from langchain.agents import create_agent
from stage import Stage

import aether
from gateway import clean_environment
from world import World

FRAMEWORKS = ["pydantic_ai", "langgraph", "openai_agents"]


async def limit(world: World) -> None:
    pool = f"tb::{world.name}::bot"
    await world.command("agents", "limit", pool, "--tokens-per-caller-day", "30")


async def findings(world: World) -> str:
    """Returns what `gateway doctor` says about the test's workspace."""
    command = [world.gateway.program, "doctor", "--data-dir", world.gateway.directory / "data"]
    done = await asyncio.to_thread(
        subprocess.run, command, env=clean_environment(), capture_output=True, text=True
    )
    return "\n".join(line for line in done.stdout.splitlines() if world.name in line)


@pytest.mark.parametrize("api", ["chat", "responses"])
@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_budget_stops_a_model_that_counts_only_on_request(
    stage: Stage, caplog: pytest.LogCaptureFixture, framework: str, api: str
) -> None:
    stage.api, stage.model.streams_usage = api, False
    await limit(stage.world)
    with pytest.raises(aether.BudgetExceeded, match="used 33 model tokens"):
        await stage.serve_and_play(bank(stage, framework), ["Hi."] * 4, *"1234")
    assert [request["stream"] for request in stage.model.requests] == [True] * 3
    assert "token counts" not in caplog.text
    assert await findings(stage.world) == ""


@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_worker_and_doctor_report_a_model_without_counts(
    stage: Stage, caplog: pytest.LogCaptureFixture, framework: str
) -> None:
    stage.model.has_usage = False
    await limit(stage.world)
    await stage.serve_and_play(bank(stage, framework), ["Hi."] * 2, *"12")
    assert caplog.text.count("no budget counts") == 1
    assert "gave no token counts" in await findings(stage.world)


@pytest.mark.parametrize("framework", ["langgraph", "openai_agents"])
async def test_model_can_decline_the_counts(stage: Stage, framework: str) -> None:
    agent = stage.openai_agent(model_settings=agents.ModelSettings(include_usage=False))
    if framework == "langgraph":
        agent = create_agent(stage.langchain_model(stream_usage=False))
    await stage.serve_and_play(agent, ["Hi."], "Go.")
    assert not stage.model.requests[0].get("stream_options", {}).get("include_usage")
