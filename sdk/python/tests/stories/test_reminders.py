"""A framework's tool sets a reminder, which the same agent later answers with its memory."""

import asyncio
import json
import runpy
import zoneinfo
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langgraph.runtime import get_runtime
from pydantic_ai import Agent, RunContext, Tool
from scripted_model import Response, use
from stage import Stage

import aether
from aether.testing import AgentTester, agent_tester
from gateway import ROOT
from versions import reviewing
from world import asked, until

__all__ = ["agent_tester"]

PREFACE = "[The assistant scheduled this note earlier. The user did not write it.]\n"


@dataclass
class Context:
    call: Any


async def set_reminder(context: Context, at: str, cron: str) -> str:
    try:
        if not (at or cron):
            await context.call.sleep(3600)
        await context.call.schedule("Tea is ready.", at=at, cron=cron, timezone="UTC", name="tea")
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
    script = {option: lambda call: Context(call), "user": build.__name__ + kind}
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
async def test_a_reminder_passes_an_open_approval(stage: Stage, build: Any, kind: str) -> None:
    agent, option = build(stage)
    remind, pay = use("remind", **timing_of(kind)), use("pay", amount=5)
    stage.model.play([remind, "I will.", pay, "Your tea!", "Paid.", "Bye."])
    address = await stage.serve(agent, **{option: lambda call: Context(call)})
    user = await stage.world.user()
    await (await user.call(address, "Remind me.", context_id="chat")).text()
    paying = await user.call(address, "Pay.", context_id="chat")
    await asked(paying)

    reminder = await user.attach(await stage.world.schedules_of(user).fire("tea"))
    assert "conversation" not in (await user.tasks.get(reminder.id)).queue_reason
    assert (await reminder.text(), stage.paid) == ("Your tea!", [])
    await paying.reply("approve")
    assert (await paying.text(), stage.paid) == ("Paid.", [5])
    await (await user.call(address, "Thanks.", context_id="chat")).text()
    prompt = repr(stage.model.prompts()[-1])
    assert ("Your tea!" in prompt, "paid 5" in prompt) == (True, True)


@each_adapter
async def test_the_model_does_not_read_a_cancelled_reminder(stage: Stage, build: Any) -> None:
    agent, option = build(stage)
    stage.model.play([use("remind", **timing_of("at")), "I will.", "Hello."])
    options = {option: lambda call: Context(call)}
    address, user = await stage.serve(agent, **options), await stage.world.user()
    await (await user.call(address, "Remind me.", context_id="chat")).text()
    await stage._worker.close()
    await (await user.call(address, "Stopped.", context_id="chat")).cancel()
    await (await user.attach(await stage.world.schedules_of(user).fire("tea"))).cancel()

    stage._worker = None
    await stage.serve(agent, **options)
    assert await (await user.call(address, "Hi.", context_id="chat")).text() == "Hello."
    prompt = repr(stage.model.prompts()[-1])
    assert ("Stopped." in prompt, "did not write it" in prompt) == (True, False)


@each_adapter
async def test_a_reminder_waits_for_its_model_for_an_hour(
    stage: Stage, agent_tester: AgentTester, build: Any
) -> None:
    stage._openai.max_retries = 0
    agent, option = build(stage)
    script = {option: lambda call: Context(call), "user": f"{build.__name__}-outage"}
    down, busy = Response(status=503), Response(status=429, headers={"Retry-After": "1500"})
    stage.model.play([down, use("remind", **timing_of("cron")), "I will."])
    with pytest.raises(aether.CallFailed, match="503"):
        await agent_tester.acall(agent, "Hello.", context_id="chat", **script)
    await agent_tester.acall(agent, "Remind me.", context_id="chat", **script)

    stage.model.play([down, busy, "Your tea!"])
    fired = await agent_tester.acall(agent, fire="tea", **script)
    assert (fired.text, 1500 < fired.skipped <= 1501) == ("Your tea!", True)

    # A held call would keep the schedule from firing again.
    stage.model.play([busy] * 3)
    with pytest.raises(aether.CallFailed, match="429"):
        await agent_tester.acall(agent, fire="tea", **script)
    assert len(stage.model.requests) == 3


async def test_a_triggered_call_waits_for_its_model(stage: Stage, own_world: Any) -> None:
    trigger = {"name": "tea", "from": "event::dev", "call": "ag::dev::bot::1"}
    stage.world = await own_world(AETHER_TRIGGERS=json.dumps([trigger]))
    stage.world.name, stage._openai.max_retries = "dev", 0
    stage.model.play([Response(status=503), use("pay", amount=5), "Paid."])
    await stage.serve(Agent(stage.pydantic_model(), tools=[stage.pay]))
    await stage._worker.send("event::dev", "Pay.")

    async def has_ended() -> bool:
        calls = await asyncio.to_thread(stage.world.gateway.command, "calls", "list")
        return "completed" in calls or "failed" in calls

    await until(has_ended)
    assert stage.paid == [5]


@pytest.fixture
def _host_without_zones() -> Iterator[None]:
    zoneinfo.reset_tzpath([])
    zoneinfo.ZoneInfo.clear_cache()
    yield
    zoneinfo.reset_tzpath()


@pytest.mark.usefixtures("_host_without_zones")
async def test_the_template_reminds_in_her_zone(stage: Stage) -> None:
    template = runpy.run_path(str(ROOT / "examples/shop/reminders.py"))
    model, tools = stage.pydantic_model(), [template["tools"]]
    agent = Agent(model, deps_type=aether.Call, instructions=template["clock"], toolsets=tools)
    address, user = await stage.serve(agent, deps=lambda call: call), await stage.world.user()

    async def time_in_utc(**body: str) -> str:
        stage.model.play([use("set_reminder", name="tea", note="Tea.", cron="0 9 * * *"), "Set."])
        metadata = {"ai.body": json.dumps(body)} if body else {}
        await (await user.call(address, "At 9.", context_id="chat", metadata=metadata)).text()
        [reminder] = await stage.world.schedules_of(user).pending()
        return f"{reminder.next:%H:%M}"

    assert await time_in_utc(timezone="Asia/Calcutta") == "03:30"
    assert await time_in_utc() == await time_in_utc(language="en") == "09:00"
    with pytest.raises(aether.CallFailed, match="The time zone 'Mars' is unknown"):
        await time_in_utc(timezone="Mars")


@each_adapter
async def test_the_error_for_a_sleep_in_a_tool_names_the_alternative(
    stage: Stage, agent_tester: AgentTester, build: Any
) -> None:
    agent, option = build(stage)
    stage.model.play([use("remind"), "Sorry."])
    await agent_tester.acall(agent, "Wait.", **{option: lambda call: Context(call)})
    assert "to continue later, use call.schedule" in repr(stage.model.prompts()[-1])
