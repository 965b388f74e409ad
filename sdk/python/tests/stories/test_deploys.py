"""A deploy changes an agent while its call waits for a reply."""

import itertools
from collections.abc import Callable
from typing import Any

import agents
import pytest
from chats import approval
from langchain.agents import create_agent
from langchain_core.tools import StructuredTool
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.func import entrypoint, task
from langgraph.graph import MessagesState
from langgraph.prebuilt import ToolNode
from langgraph.types import Command, interrupt
from pydantic_ai import Agent, Tool
from scripted_model import use
from stage import Decide, Stage
from test_memory import PAY, WIRE, every

import aether
from test_langgraph import chain
from versions import require_newest, reviewing
from world import asked, until

YES, NO = Decide("yes", "yes"), Decide("no", "no")


def approving(
    stage: Stage, framework: str, function: Callable[..., str], name: str = "wire", *others: Any
) -> Any:
    """Returns an agent whose tool `name` needs an approval, while its `others` need none."""
    function.__name__, function.__doc__ = name, "Wires an amount."
    if framework == "openai_agents":
        tool = agents.function_tool(function, needs_approval=True, failure_error_function=None)
        return stage.openai_agent(tools=[tool, *map(agents.function_tool, others)])
    if framework == "pydantic_ai":
        return Agent(
            stage.pydantic_model(), tools=[Tool(function, requires_approval=True), *others]
        )
    review = reviewing({name: True})
    return create_agent(stage.langchain_model(), [function, *others], middleware=[review])


def original(stage: Stage, framework: str, name: str = "wire") -> Any:
    def wire(amount: int) -> str:
        return stage.pay(amount)

    return approving(stage, framework, wire, name)


async def begin(stage: Stage, agent: Any, **options: Any) -> aether.Answer:
    stage.model.play([WIRE, "Done."])
    address = await stage.serve(agent, **options)
    answer = await (await stage.world.user()).call(address, "Wire.", context_id="chat")
    await asked(answer)
    return answer


async def alone(stage: Stage, agent: Any, *decisions: Decide) -> tuple[str, list[int]]:
    """The control: the framework runs one version of the agent from start to end."""
    return await stage.play_alone(agent, [WIRE, "Done."], "Wire.", *decisions)


async def payments_of_a_deploy(stage: Stage, old: Any, new: Any) -> list[int]:
    """The control in which LangGraph alone gives "yes" to another version of a graph."""
    saver, thread = {"checkpointer": InMemorySaver()}, {"configurable": {"thread_id": "chat"}}
    await old.copy(saver).ainvoke({"messages": []}, thread)
    await new.copy(saver).ainvoke(Command(resume="yes"), thread)
    paid, stage.paid = stage.paid, []
    return paid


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

    control = await alone(stage, original(stage, framework), approval(framework))
    answer = await begin(stage, original(stage, framework))
    await stage.serve(approving(stage, framework, renamed))
    await answer.reply("approve")
    await held(stage, answer, "has no argument 'amount'")
    await stage.serve(approving(stage, framework, required))
    await held(stage, answer, "requires the argument 'account'")
    await stage.serve(original(stage, framework, "send"))
    await held(stage, answer, "no longer exists")
    await stage.serve(approving(stage, framework, optional))
    assert (await answer.text(), stage.paid) == control == ("Done.", [900])


def paying_first(stage: Stage, framework: str, first: str = "pay", second: str = "wire") -> Any:
    def pay(amount: int) -> str:
        """Pays an amount."""
        return stage.pay(amount)

    def wire(amount: int) -> str:
        return stage.pay(amount)

    pay.__name__ = first
    return approving(stage, framework, wire, second, pay)


@every
async def test_rename_after_a_wait_does_not_pay_twice(stage: Stage, framework: str) -> None:
    """A model that read "unknown tool" would start again with the new names."""
    stage.model.play([PAY, WIRE, "Done."])
    address = await stage.serve(paying_first(stage, framework))
    answer = await (await stage.world.user()).call(address, "Pay.", context_id="chat")
    await asked(answer)
    await stage.serve(paying_first(stage, framework, "charge", "send"))
    await answer.reply("approve")
    await held(stage, answer, "no longer exists")
    await stage.serve(paying_first(stage, framework))
    assert (await answer.text(), stage.paid) == ("Done.", [500, 900])


@every
async def test_call_of_version_0_finishes_and_pays_once(stage: Stage, framework: str) -> None:
    stage.model.play([PAY, WIRE, "Done."])
    address = await stage.serve(paying_first(stage, framework), version_0=True)
    answer = await (await stage.world.user()).call(address, "Pay.", context_id="chat")
    await asked(answer)
    assert answer.id in await stage.world.command("calls", "list", "--version", "0")
    await stage.serve(paying_first(stage, framework))
    await answer.reply("approve")
    assert (await answer.text(), stage.paid) == ("Done.", [500, 900])


@every
async def test_call_of_version_0_is_never_held(stage: Stage, framework: str) -> None:
    def broken(amount: int) -> str:
        raise NameError("ledger")

    answer = await begin(stage, original(stage, framework), version_0=True)
    await stage.serve(approving(stage, framework, broken))
    await answer.reply("approve")
    with pytest.raises(aether.CallFailed, match="ledger"):
        await answer.text()


@every
async def test_strict_is_no_choice(stage: Stage, framework: str) -> None:
    await stage.serve(original(stage, framework), strict=True)
    with pytest.raises(aether.InvalidArgument, match="remove strict=False"):
        await stage.serve(original(stage, framework), strict=False)


@every
async def test_denial_of_a_renamed_tool_outlives_its_hold(stage: Stage, framework: str) -> None:
    """The new code would report an unknown tool, and the model might then call the renamed one."""
    deny = Decide("deny", {"type": "reject"} if framework == "langgraph" else False)
    control = await alone(stage, original(stage, framework), deny)
    answer = await begin(stage, original(stage, framework))
    await stage.serve(original(stage, framework, "send"))
    await answer.reply("deny")
    await held(stage, answer, "no longer exists")
    await stage.serve(original(stage, framework))
    assert (await answer.text(), stage.paid) == control == ("Done.", [])


@every
async def test_models_own_mistake_holds_nothing(stage: Stage, framework: str) -> None:
    def wire(amount: int = 0) -> str:
        return stage.pay(amount)

    script = [use("wire", amount="900"), "Done."]
    approve = approval(framework)
    await stage.play(approving(stage, framework, wire), script, "Wire.", approve)


@every
async def test_error_after_a_reply_waits_for_a_retry(stage: Stage, framework: str) -> None:
    def broken(amount: int) -> str:
        stage.pay(-1)
        raise NameError("ledger")

    text, paid = await alone(stage, original(stage, framework), approval(framework))
    answer = await begin(stage, approving(stage, framework, broken), attempts=2)
    await answer.reply("approve")
    await held(stage, answer, "ledger")
    await stage.serve(original(stage, framework))
    assert stage.paid == [-1, -1]
    await stage.world.command("calls", "retry", answer.id)
    assert (await answer.text(), stage.paid) == (text, [-1, -1, *paid])


async def test_error_before_a_question_fails_the_call(stage: Stage) -> None:
    with pytest.raises(aether.CallFailed, match="ZeroDivisionError"):
        await stage.serve_and_play(chain(pay=lambda _: 1 / 0).compile(), [], "Pay.")


def checkout(stage: Stage, *amounts: int, name: str = "pay", form: str = "node") -> Any:
    def pay(_: Any) -> dict:
        for amount in [a for a in amounts if interrupt(f"Pay {a}?") == "yes"]:
            stage.pay(amount)
        return {"messages": [("ai", "Done.")]}

    return graph_of(pay, form, name)


def graph_of(pay: Callable[[Any], dict], form: str, name: str = "pay") -> Any:
    def wire() -> str:
        """Pays."""
        pay(None)
        return "Done."

    async def outer(state: MessagesState) -> Any:
        return await (task(pay)(state) if form == "task" else graph.ainvoke(state))

    if form == "tool":
        uses = [{"id": "a", "name": "wire", "args": {}}]
        response = {"messages": [{"role": "ai", "content": "", "tool_calls": uses}]}
        return chain(plan=lambda _: response, tools=ToolNode([wire])).compile()
    graph = chain(**{name: pay}).compile()
    if form == "task":
        return entrypoint()(outer)
    return graph if form == "node" else chain(outer=outer).compile()


@pytest.mark.parametrize("form", ["node", "subgraph", "task", "tool"])
async def test_reply_belongs_to_its_value(stage: Stage, form: str) -> None:
    control = await alone(stage, checkout(stage, 9, 20, 60, 20, form=form), NO, YES, NO, NO)
    answer = await begin(stage, checkout(stage, 20, 50, form=form))
    await answer.reply("yes")
    await asked(answer)
    await stage.serve(checkout(stage, 9, 20, 60, 20, form=form))
    await replies(answer, "yes", ("Pay 9?", "no"), ("Pay 60?", "no"), ("Pay 20?", "no"))
    assert (await answer.text(), stage.paid) == control == ("Done.", [20])


async def test_changed_amount_is_asked_again(stage: Stage) -> None:
    old, new = checkout(stage, 50), checkout(stage, 60)
    assert await payments_of_a_deploy(stage, old, new) == [60]
    control = await alone(stage, new, NO)
    answer = await begin(stage, old)
    await stage.serve(new)
    await replies(answer, "yes", ("Pay 60?", "no"))
    assert (await answer.text(), stage.paid) == control == ("Done.", [])


async def test_rollback_finds_the_reply_to_its_value(stage: Stage) -> None:
    control = await alone(stage, checkout(stage, 50), YES)
    answer = await begin(stage, checkout(stage, 50))
    await stage.serve(checkout(stage, 60))
    await answer.reply("yes")
    await asked(answer)
    await stage.serve(checkout(stage, 50))
    await answer.reply("no")
    assert (await answer.text(), stage.paid) == control == ("Done.", [50])


@pytest.mark.parametrize("form", ["node", "subgraph", "task", "tool"])
async def test_effect_before_an_interrupt_runs_as_often_as_alone(stage: Stage, form: str) -> None:
    def pay(_: Any) -> dict:
        for amount in (1, 2, 3):
            interrupt("Pay?")
            stage.pay(amount)
        return {"messages": [("ai", "Done.")]}

    await stage.play(graph_of(pay, form), [], "Pay.", YES, YES, YES)
    assert stage.paid == [1, 1, 2, 1, 2, 3]


async def test_version_keeps_a_finished_task_from_running_again(stage: Stage) -> None:
    @task
    def check() -> None:
        pass

    @task
    def book() -> None:
        stage.pay(50)

    def booking(*tasks: Any) -> Any:
        async def run(_: MessagesState) -> dict:
            for each in tasks:
                await each()
            interrupt("Confirm?")
            return {"messages": [("ai", "Done.")]}

        return entrypoint()(run)

    old, new = booking(book), booking(check, book)
    assert await payments_of_a_deploy(stage, old, new) == [50, 50]
    control = await alone(stage, old, YES)
    answer = await begin(stage, old)
    await stage.serve(new, version=2, oldest=2)
    await answer.reply("yes")
    await held(stage, answer, "version")
    await stage.serve(old)
    assert (await answer.text(), stage.paid) == control == ("Done.", [50])


async def test_value_that_always_differs_holds_the_call(stage: Stage) -> None:
    runs = itertools.count()
    answer = await begin(stage, chain(pay=lambda _: interrupt(str(next(runs)))).compile())
    await replies(answer, "yes", ("1", "yes"), ("2", "yes"))
    await held(stage, answer, "differs in each run")
    await stage.serve(checkout(stage, 5))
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
    await stage.serve(create_agent(stage.langchain_model(), [wire]))
    await answer.reply("deny")
    with pytest.raises(aether.CallFailed, match="against the reviewer"):
        await answer.text()
    assert stage.paid == []


async def test_call_waits_for_the_old_graph(stage: Stage) -> None:
    control = await alone(stage, checkout(stage, 50), YES)
    answer = await begin(stage, checkout(stage, 50))
    await stage.serve(checkout(stage, 50, name="settle"))
    await answer.reply("yes")
    await held(stage, answer, "no longer has the node")
    await stage.serve(checkout(stage, 50))
    assert (await answer.text(), stage.paid) == control == ("Done.", [50])


async def test_renamed_node_that_waits_for_a_child(stage: Stage) -> None:
    async def child(call: aether.Call) -> str:
        return (await call.ask("Sure?")).text

    tool = aether.langgraph.tool((await stage.world.serving(child, "child")).address)

    async def delegate(_: object) -> dict:
        return {"messages": [("ai", await tool.ainvoke("Go."))]}

    answer = await begin(stage, chain(old=delegate).compile())
    await stage.serve(chain(new=delegate).compile())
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
