"""A framework's tool sets a reminder, which the same agent later answers with its memory."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langgraph.runtime import get_runtime
from pydantic_ai import Agent, RunContext, Tool
from scripted_model import use
from stage import Stage

import aether
from aether.testing import AgentTester, agent_tester
from versions import reviewing
from world import asked

__all__ = ["agent_tester"]

PREFACE = "[The assistant scheduled this note earlier. The user did not write it.]\n"


@dataclass
class Context:
    call: Any


async def set_reminder(context: Context, at: str, cron: str) -> str:
    try:
        if not (at or cron):
            await context.call.sleep(3600)
        await context.call.schedule("Tea is ready.", at=at, cron=cron, name="tea")
    except aether.InvalidArgument as error:
        return error.message
    return f"{len(await context.call.schedules())} pending"


def graph(stage: Stage) -> tuple[object, str]:
    async def remind(at: str = "", cron: str = "") -> str:
        """Sets a reminder."""
        return await set_reminder(get_runtime().context, at, cron)

    review = reviewing({"pay": {"allowed_decisions": ["approve", "reject"]}}, "batched")
    model, tools = stage.langchain_model(), [remind, stage.pay]
    return create_agent(model, tools, middleware=[review], context_schema=Context), "context"


def pydantic_agent(stage: Stage) -> tuple[object, str]:
    async def remind(ctx: RunContext[Context], at: str = "", cron: str = "") -> str:
        return await set_reminder(ctx.deps, at, cron)

    tools = [remind, Tool(stage.pay, requires_approval=True)]
    return Agent(stage.pydantic_model(), tools=tools, deps_type=Context), "deps"


def openai_agent(stage: Stage) -> tuple[object, str]:
    async def remind(ctx: agents.RunContextWrapper[Context], at: str = "", cron: str = "") -> str:
        return await set_reminder(ctx.context, at, cron)

    tools = [agents.function_tool(remind), agents.function_tool(stage.pay, needs_approval=True)]
    return stage.openai_agent(tools=tools), "context"


def timing_of(kind: str) -> dict[str, str]:
    due = datetime.now(UTC) + timedelta(hours=2)
    return {"at": due.isoformat()} if kind == "at" else {"cron": f"0 {due.hour} * * *"}


each_adapter = pytest.mark.parametrize("build", [graph, pydantic_agent, openai_agent])


@each_adapter
@pytest.mark.parametrize("kind", ["at", "cron"])
async def test_the_model_answers_its_reminder_and_remembers_it(
    stage: Stage, agent_tester: AgentTester, build: Any, kind: str
) -> None:
    agent, option = build(stage)
    script = {option: lambda call: Context(call), "strict": True, "user": build.__name__ + kind}
    stage.model.play([use("remind", **timing_of(kind)), "I will.", "Your tea!", "Yes."])
    asking = await agent_tester.acall(agent, "Remind me.", context_id="chat", **script)
    assert [(x.name, x.text) for x in asking.schedules] == [("tea", "Tea is ready.")]

    fired = await agent_tester.acall(agent, fire="tea", **script)
    assert (fired.text, len(fired.schedules)) == ("Your tea!", int(kind == "cron"))
    await agent_tester.acall(agent, "Did you?", context_id="chat", **script)
    memory = repr(stage.model.prompts()[-1])
    for part in ("Remind me.", "1 pending", repr(PREFACE + "Tea is ready.")[1:-1], "Your tea!"):
        assert part in memory


@each_adapter
@pytest.mark.parametrize("kind", ["at", "cron"])
async def test_a_reminder_waits_for_the_reply_to_an_open_approval(
    stage: Stage, build: Any, kind: str
) -> None:
    agent, option = build(stage)
    remind, pay = use("remind", **timing_of(kind)), use("pay", amount=5)
    stage.model.play([remind, "I will.", pay, "Paid.", "Your tea!"])
    address = await stage.serve(agent, strict=True, **{option: lambda call: Context(call)})
    user = await stage.world.user()
    await (await user.call(address, "Remind me.", context_id="chat")).text()
    paying = await user.call(address, "Pay.", context_id="chat")
    await asked(paying)

    reminder = await user.attach(await stage.world.schedules_of(user).fire("tea"))
    assert "conversation" in (await user.tasks.get(reminder.id)).queue_reason
    await paying.reply("approve")
    assert (await paying.text(), stage.paid, await reminder.text()) == ("Paid.", [5], "Your tea!")


@each_adapter
async def test_the_error_for_a_sleep_in_a_tool_names_the_alternative(
    stage: Stage, agent_tester: AgentTester, build: Any
) -> None:
    agent, option = build(stage)
    stage.model.play([use("remind"), "Sorry."])
    await agent_tester.acall(agent, "Wait.", strict=True, **{option: lambda call: Context(call)})
    assert "to continue later, use call.schedule" in repr(stage.model.prompts()[-1])
