"""A framework's tool sends an event with the call that it finds in its context."""

from dataclasses import dataclass
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langgraph.runtime import get_runtime
from pydantic_ai import Agent, RunContext
from scripted_model import use
from stage import Stage

from aether.testing import AgentTester, agent_tester

__all__ = ["agent_tester"]


@dataclass
class Context:
    call: Any


async def announce(context: Context, order: str) -> str:
    await context.call.report(0.5, order)
    await context.call.send("event::shop", order, key="packed")
    return "ok"


def graph(stage: Stage) -> tuple[object, str]:
    async def pack(order: str) -> str:
        """Packs an order."""
        return await announce(get_runtime().context, order)

    return create_agent(stage.langchain_model(), [pack], context_schema=Context), "context"


def pydantic_agent(stage: Stage) -> tuple[object, str]:
    async def pack(ctx: RunContext[Context], order: str) -> str:
        return await announce(ctx.deps, order)

    return Agent(stage.pydantic_model(), tools=[pack], deps_type=Context), "deps"


def openai_agent(stage: Stage) -> tuple[object, str]:
    async def pack(ctx: agents.RunContextWrapper[Context], order: str) -> str:
        return await announce(ctx.context, order)

    return stage.openai_agent(tools=[agents.function_tool(pack)]), "context"


@pytest.mark.parametrize("build", [graph, pydantic_agent, openai_agent])
async def test_each_use_of_a_tool_sends_once(
    stage: Stage, agent_tester: AgentTester, build: Any
) -> None:
    agent, option = build(stage)
    stage.model.play([use("pack", order="7"), use("pack", order="8"), "Done."])
    options = {option: lambda call: Context(call)}
    outcome = await agent_tester.acall(agent, "Pack.", **options)
    assert ([sent.text for sent in outcome.sent], outcome.text) == (["7", "8"], "Done.")
