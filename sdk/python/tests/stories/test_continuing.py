"""After a question, a run continues where it was, and repeats nothing."""

import dataclasses
from typing import Any

import pytest
from chats import RATE_LIMIT, Served, bank, compare
from langchain.agents import create_agent
from langchain.agents.middleware import AgentMiddleware, HumanInTheLoopMiddleware, before_model
from langchain.tools import ToolRuntime, tool
from pydantic_ai import Agent, FunctionToolset, ModelRetry, RunContext, Tool, UserError
from pydantic_ai.capabilities import ProcessHistory
from scripted_model import Response, use
from stage import Decide, Stage
from test_memory import PAY, WIRE, both, every

import aether
import aether.pydantic_ai
from versions import reviewing

APPROVE = {
    "langgraph": Decide("approve", {"type": "approve"}),
    "pydantic_ai": Decide("approve", True),
}


@dataclasses.dataclass
class Cart:
    items: list[str] = dataclasses.field(default_factory=list)
    client: object = dataclasses.field(default_factory=object)


def shop(stage: Stage, framework: str) -> Any:
    def add(ctx: RunContext[Cart], item: str) -> None:
        ctx.deps.items.append(item)

    def order(ctx: RunContext[Cart]) -> str:
        return stage.pay(len(ctx.deps.items))

    if framework == "pydantic_ai":
        return Agent(stage.pydantic_model(), tools=[add, Tool(order, requires_approval=True)])
    return graph_shop(stage)


def graph_shop(stage: Stage) -> Any:
    def add(runtime: ToolRuntime[Cart], item: str) -> None:
        """Adds an item."""
        runtime.context.items.append(item)

    def order(runtime: ToolRuntime[Cart]) -> str:
        """Orders the items."""
        return stage.pay(len(runtime.context.items))

    review = HumanInTheLoopMiddleware({"order": True})
    model = stage.langchain_model()
    return create_agent(model, [add, order], middleware=[review], context_schema=Cart)


@pytest.mark.parametrize(("framework", "name"), [("pydantic_ai", "deps"), ("langgraph", "context")])
async def test_run_does_not_continue_without_a_change_of_its_data(
    stage: Stage, framework: str, name: str
) -> None:
    script = [use("add", item="tea"), use("add", item="jam"), use("order"), "Done."]
    story = shop(stage, framework), script, "Buy.", APPROVE[framework]
    with pytest.raises(aether.CallFailed, match=f"has changed `{name}`"):
        await stage.serve_and_play(*story, **{name: lambda _: Cart()})
    assert stage.paid == []
    saved: list[str] = []
    await stage.serve_and_play(*story, **{name: lambda _: Cart(saved)})
    assert stage.paid == [2]


ONE_ROUND = [Response(tools=[*PAY.tools, *WIRE.tools])]


@pytest.mark.parametrize(
    ("script", "name"), [([PAY, WIRE], "pay"), (ONE_ROUND, "pay"), (ONE_ROUND, "renamed")]
)
async def test_tool_that_a_deploy_moves_runs_once(
    stage: Stage, script: list[Response], name: str
) -> None:
    wire = Tool(stage.pay, name="wire", requires_approval=True)
    moved = Agent(
        stage.pydantic_model(),
        toolsets=[FunctionToolset([Tool(stage.pay, name=name), wire], id="bank")],
    )

    async def story(chat: Served) -> None:
        await chat.say("Pay.", *script)
        await chat.deploy(moved)
        await chat.reply(APPROVE["pydantic_ai"], "Done.")

    await compare(stage, bank(stage, "pydantic_ai"), story)
    assert stage.paid == [500, 900]


async def test_graph_that_a_deploy_changes_repeats_no_tool(stage: Stage) -> None:
    def wire(amount: int) -> str:
        """Wires an amount."""
        return stage.pay(amount)

    class Payments(AgentMiddleware):
        tools = (tool(stage.pay),)

    review = reviewing({"wire": True})
    model, middleware = stage.langchain_model(), [review, Payments()]
    moved = create_agent(model, [wire], middleware=middleware, system_prompt="Be brief.")

    async def story(chat: Served) -> None:
        await chat.say("Pay.", PAY, WIRE)
        await chat.deploy(moved)
        await chat.reply(APPROVE["langgraph"], "Done.")

    await compare(stage, bank(stage, "langgraph"), story)
    assert stage.paid == [500, 900]


async def test_call_of_version_0_goes_on_without_its_waiting_tool(stage: Stage) -> None:
    async def story(chat: Served) -> None:
        await chat.say("Wire.", WIRE)
        await chat.deploy(Agent(stage.pydantic_model(), tools=[stage.pay]))
        await chat.reply(APPROVE["pydantic_ai"], "I cannot wire.")
        await chat.say("Pay.", PAY, "Paid.")

    await compare(stage, bank(stage, "pydantic_ai"), story, version_0=True)
    assert stage.paid == [500]


async def test_dynamic_toolset_without_an_id_fails_at_the_start(stage: Stage) -> None:
    agent = Agent(stage.pydantic_model(), toolsets=[lambda _: FunctionToolset([stage.pay])])
    with pytest.raises(UserError, match="unique `id`"):
        await stage.serve(agent)


async def test_function_toolsets_need_no_id(stage: Stage) -> None:
    def build(order: int) -> Agent:
        wires = FunctionToolset([Tool(stage.pay, name="wire", requires_approval=True)])
        toolsets = [FunctionToolset([stage.pay]), wires]
        return Agent(stage.pydantic_model(), toolsets=toolsets[::order])

    async def story(chat: Served) -> None:
        await chat.say("Pay.", *ONE_ROUND)
        await chat.deploy(build(-1))
        await chat.reply(APPROVE["pydantic_ai"], "Done.")

    await compare(stage, build(1), story)
    assert stage.paid == [500, 900]


@both
async def test_history_processor_runs_once_for_each_request(stage: Stage, framework: str) -> None:
    runs = []

    def shorten(messages: list[Any]) -> list[Any]:
        runs.append(len(messages))
        return [messages[0], *messages[1:][-2:]]

    if framework == "pydantic_ai":
        tools = [Tool(stage.pay, requires_approval=True)]
        agent = Agent(stage.pydantic_model(), tools=tools, capabilities=[ProcessHistory(shorten)])
    else:
        review = reviewing({"pay": True})
        count = before_model(lambda state, _: runs.append(len(state["messages"])), name="count")
        agent = create_agent(stage.langchain_model(), [stage.pay], middleware=[count, review])
    script = [use("pay", "Wait.", amount=5)] * 5 + ["Done."]
    played = await stage.play(agent, script, "Pay.", *[APPROVE[framework]] * 5)
    assert runs == runs[:6] * 2
    assert played.text == "Wait.\n\n" * 5 + "Done."
    assert (len(played.data(aether.USAGE)), len(played.data(aether.TOOL_CALL))) == (6, 5)


async def test_enqueued_message_outlives_a_question(stage: Stage) -> None:
    def remind(ctx: RunContext) -> None:
        ctx.enqueue("Say goodbye.", priority="when_idle")

    agent, script = bank(stage, "pydantic_ai", remind), [use("remind"), WIRE, "Done.", "Bye."]
    await stage.serve_and_play(agent, script, "Wire.", APPROVE["pydantic_ai"])
    assert stage.model.prompts()[-1][-2:] == [("assistant", "Done."), ("user", "Say goodbye.")]


@every
async def test_next_attempt_repeats_only_the_failed_request(stage: Stage, framework: str) -> None:
    script = [PAY, RATE_LIMIT, "Done."]
    played = await stage.serve_and_play(bank(stage, framework), script, "Pay.", attempts=2)
    assert (played.text, stage.paid, len(played.data(aether.TOOL_RESULT))) == ("Done.", [500], 1)
    assert stage.model.prompts()[1] == stage.model.prompts()[2]


async def test_run_keeps_its_counters_and_its_children_apart(stage: Stage) -> None:
    seen, children = [], []

    def check(ctx: RunContext) -> str:
        seen.append((ctx.prompt, ctx.run_step, ctx.retry, ctx.usage.requests))
        raise ModelRetry("Again.")

    async def child(call: aether.Call) -> str:
        children.append(call.id)
        return "Fine."

    delegate = aether.pydantic_ai.tool((await stage.world.serving(child, "child")).address)
    tools = [delegate, Tool(check, requires_approval=True, max_retries=3)]
    script = [use("child", request="Go."), use("check")] * 2 + ["Done."]
    agent, approve = Agent(stage.pydantic_model(), tools=tools), APPROVE["pydantic_ai"]
    await stage.serve_and_play(agent, script, "Check.", approve, approve)
    assert seen == [("Check.", 2, 0, 2), ("Check.", 4, 1, 4)]
    assert len(set(children)) == 2
