"""A deploy changes a strict agent while its call waits for a reply."""

import itertools
from collections.abc import Callable
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langchain_core.tools import StructuredTool
from langgraph.func import entrypoint, task
from langgraph.graph import MessagesState
from langgraph.prebuilt import ToolNode
from langgraph.types import interrupt
from pydantic_ai import Agent, Tool
from scripted_model import use
from stage import Decide, Stage
from test_memory import WIRE, every

import aether
from test_langgraph import chain
from versions import require_newest, reviewing
from world import asked, until


def approving(
    stage: Stage, framework: str, function: Callable[..., str], name: str = "wire"
) -> Any:
    function.__name__, function.__doc__ = name, "Wires an amount."
    if framework == "openai_agents":
        tool = agents.function_tool(function, needs_approval=True, failure_error_function=None)
        return stage.openai_agent(tools=[tool])
    if framework == "pydantic_ai":
        return Agent(stage.pydantic_model(), tools=[Tool(function, requires_approval=True)])
    return create_agent(stage.langchain_model(), [function], middleware=[reviewing({name: True})])


def original(stage: Stage, framework: str, name: str = "wire") -> Any:
    def wire(amount: int) -> str:
        return stage.pay(amount)

    return approving(stage, framework, wire, name)


async def begin(stage: Stage, agent: Any, **options: Any) -> aether.Answer:
    stage.model.play([WIRE, "Done."])
    address = await stage.serve(agent, **{"strict": True} | options)
    answer = await (await stage.world.user()).call(address, "Wire.", context_id="chat")
    await asked(answer)
    return answer


async def held(stage: Stage, answer: aether.Answer, cause: str) -> None:
    async def is_reported() -> bool:
        shown = await stage.world.command("calls", "errors", answer.id)
        return cause in shown and "held" in shown.lower()

    await until(is_reported)


async def replies(answer: aether.Answer, first: str, *others: tuple[str, str]) -> None:
    await answer.reply(first)
    for text, reply in others:
        assert (await asked(answer)).message == text
        await answer.reply(reply)


@every
async def test_changed_tool_holds_its_call(stage: Stage, framework: str) -> None:
    def renamed(euros: int = 0) -> str:
        return stage.pay(euros)

    def required(amount: int, account: str) -> str:
        return stage.pay(amount)

    def optional(amount: float, memo: str | None = None, fee: int = 0) -> str:
        return stage.pay(int(amount))

    answer = await begin(stage, original(stage, framework))
    await stage.serve(approving(stage, framework, renamed), strict=True)
    await answer.reply("approve")
    await held(stage, answer, "has no argument 'amount'")
    await stage.serve(approving(stage, framework, required), strict=True)
    await held(stage, answer, "requires the argument 'account'")
    await stage.serve(original(stage, framework, "send"), strict=True)
    await held(stage, answer, "no longer exists")
    await stage.serve(approving(stage, framework, optional), strict=True)
    assert (await answer.text(), stage.paid) == ("Done.", [900])


@every
async def test_models_own_mistake_holds_nothing(stage: Stage, framework: str) -> None:
    def wire(amount: int = 0) -> str:
        return stage.pay(amount)

    script = [use("wire", amount="900"), "Done."]
    approve = Decide("approve", {"type": "approve"} if framework == "langgraph" else True)
    await stage.play(approving(stage, framework, wire), script, "Wire.", approve, strict=True)


@every
async def test_error_after_a_reply_waits_for_a_retry(stage: Stage, framework: str) -> None:
    def broken(amount: int) -> str:
        stage.pay(-1)
        raise NameError("ledger")

    answer = await begin(stage, approving(stage, framework, broken), attempts=2)
    await answer.reply("approve")
    await held(stage, answer, "ledger")
    await stage.serve(original(stage, framework), strict=True)
    assert stage.paid == [-1, -1]
    await stage.world.command("calls", "retry", answer.id)
    assert (await answer.text(), stage.paid) == ("Done.", [-1, -1, 900])


async def test_error_before_a_question_fails_the_call(stage: Stage) -> None:
    with pytest.raises(aether.CallFailed, match="ZeroDivisionError"):
        await stage.serve_and_play(chain(pay=lambda _: 1 / 0).compile(), [], "Pay.", strict=True)


def checkout(stage: Stage, *amounts: int, name: str = "pay", form: str = "node") -> Any:
    def pay(_: Any) -> dict:
        for amount in [a for a in amounts if interrupt(f"Pay {a}?") == "yes"]:
            stage.pay(amount)
        return {"messages": [("ai", "Done.")]}

    async def outer(state: MessagesState) -> Any:
        return await (task(pay)(state) if form == "task" else graph.ainvoke(state))

    graph = chain(**{name: pay}).compile()
    if form == "task":
        return entrypoint()(outer)
    return graph if form == "node" else chain(outer=outer).compile()


@pytest.mark.parametrize("form", ["node", "subgraph", "task"])
async def test_reply_belongs_to_its_value(stage: Stage, form: str) -> None:
    answer = await begin(stage, checkout(stage, 20, 50, form=form))
    await answer.reply("yes")
    await asked(answer)
    await stage.serve(checkout(stage, 9, 20, 60, 20, form=form), strict=True)
    await replies(answer, "yes", ("Pay 9?", "no"), ("Pay 60?", "no"), ("Pay 20?", "no"))
    assert (await answer.text(), stage.paid) == ("Done.", [20])


async def test_value_that_always_differs_holds_the_call(stage: Stage) -> None:
    runs = itertools.count()
    answer = await begin(stage, chain(pay=lambda _: interrupt(str(next(runs)))).compile())
    await replies(answer, "yes", ("1", "yes"), ("2", "yes"))
    await held(stage, answer, "differs in each run")
    await stage.serve(checkout(stage, 5), strict=True)
    await stage.world.command("calls", "retry", answer.id)
    assert (await asked(answer)).message == "Pay 5?"


async def test_equal_questions_of_two_tools(stage: Stage) -> None:
    async def wire(amount: int) -> str:
        """Wires an amount."""
        return stage.pay(amount) if interrupt("Pay?") == "yes" else "no"

    uses = [{"id": name, "name": "wire", "args": {"amount": 5}} for name in "abc"]
    response = {"messages": [{"role": "ai", "content": "", "tool_calls": uses}]}
    answer = await begin(stage, chain(plan=lambda _: response, tools=ToolNode([wire])).compile())
    await replies(answer, "yes", ("Pay?", "no"), ("Pay?", "no"))
    await answer.text()
    assert stage.paid == [5]


async def test_denial_outlives_its_rule(stage: Stage) -> None:
    def wire(amount: int) -> str:
        """Wires an amount."""
        return stage.pay(amount)

    require_newest("a review for each tool call")
    answer = await begin(stage, original(stage, "langgraph"))
    await stage.serve(create_agent(stage.langchain_model(), [wire]), strict=True)
    await answer.reply("deny")
    with pytest.raises(aether.CallFailed, match="against the reviewer"):
        await answer.text()
    assert stage.paid == []


@pytest.mark.parametrize(
    ("name", "options", "cause"),
    [("settle", {}, "no longer has the node"), ("pay", {"version": 2, "oldest": 2}, "version")],
)
async def test_call_waits_for_the_old_graph(
    stage: Stage, name: str, options: Any, cause: str
) -> None:
    answer = await begin(stage, checkout(stage, 50))
    await stage.serve(checkout(stage, 50, name=name), strict=True, **options)
    await answer.reply("yes")
    await held(stage, answer, cause)
    await stage.serve(checkout(stage, 50), strict=True)
    assert (await answer.text(), stage.paid) == ("Done.", [50])


async def test_renamed_node_that_waits_for_a_child(stage: Stage) -> None:
    async def child(call: aether.Call) -> str:
        return (await call.ask("Sure?")).text

    tool = aether.langgraph.tool((await stage.world.serving(child, "child")).address)

    async def delegate(_: object) -> dict:
        return {"messages": [("ai", await tool.ainvoke("Go."))]}

    answer = await begin(stage, chain(old=delegate).compile())
    await stage.serve(chain(new=delegate).compile(), strict=True)
    await answer.reply("yes")
    await held(stage, answer, "no longer has the node 'old'")


async def test_limit_after_a_reply_fails_the_call(stage: Stage) -> None:
    answer = await begin(stage, original(stage, "openai_agents"), max_turns=1)
    await answer.reply("approve")
    with pytest.raises(aether.CallFailed, match="MaxTurnsExceeded"):
        await answer.text()


async def test_tool_before_an_interrupt_warns(
    stage: Stage, caplog: pytest.LogCaptureFixture
) -> None:
    def act(_: object) -> None:
        StructuredTool.from_function(stage.pay).invoke({"amount": 5})
        interrupt("Go on?")

    await begin(stage, chain(act=act).compile())
    assert "has run a tool before its interrupt" in caplog.text
