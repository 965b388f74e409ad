"""A turn that ends inside a subgraph or a ToolNode keeps all that has finished there."""

import asyncio
import contextlib
import operator
from typing import Annotated, Any

import openai
import pytest
from chats import RATE_LIMIT, STOP, Direct, Served
from langchain.tools import ToolRuntime
from langchain_core.messages import AIMessage, HumanMessage, RemoveMessage, ToolMessage
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.graph.message import REMOVE_ALL_MESSAGES
from langgraph.prebuilt import ToolNode, tools_condition
from langgraph.types import Command, interrupt
from scripted_model import Response, use
from stage import Stage
from test_memory import PAY, managed
from test_results import talking

import aether
from aether._adapter.opentools import UNKNOWN
from test_langgraph import chain
from versions import create_deep_agent
from world import forever

THREAD = {"configurable": {"thread_id": "chat"}}


class Cart(MessagesState):
    last: int
    paid: Annotated[set[int], operator.or_]


def buy(amount: int, runtime: ToolRuntime) -> Command:
    """Buys for an amount."""
    result = ToolMessage(f"bought {amount}", tool_call_id=runtime.tool_call_id)
    return Command(update={"messages": [result], "last": amount, "paid": {amount}})


def confirm() -> str:
    """Asks the user."""
    return interrupt("Sure?")


def shop(stage: Stage, tools: Any) -> StateGraph:
    """Returns an agent whose prompt has the values of its state."""

    async def talk(state: Cart) -> Any:
        values = ("system", f"{state.get('last')} {sorted(state['paid'])}")
        return {"messages": [await stage.langchain_model().ainvoke([values, *state["messages"]])]}

    builder = chain(Cart, talk=talk).add_node("tools", tools).add_edge("tools", "talk")
    return builder.add_conditional_edges("talk", tools_condition)


def nest(agent: Any, nesting: str) -> Any:
    graph = agent.compile() if isinstance(agent, StateGraph) else agent
    inner = graph.copy({"checkpointer": True if "memory" in nesting else None})

    async def delegate(state: Cart) -> Any:
        return await inner.ainvoke(state)

    def block(state: Cart) -> Any:
        return inner.invoke(state)

    async def consult(state: Cart) -> Any:
        output = await inner.ainvoke({"messages": [state["messages"][-1].text]})
        return {"messages": [AIMessage(output["messages"][-1].text)]}

    if nesting == "none":
        return inner
    if nesting.startswith("twice"):
        return chain(Cart, outer=chain(Cart, inner=inner).compile()).compile()
    node = {"function": delegate, "thread": block, "private memory": consult}.get(nesting, inner)
    return chain(Cart, inner=node).compile()


def results(stage: Stage) -> list[str]:
    return [text for role, text in stage.model.prompts()[-1] if role in ("system", "tool")]


@pytest.mark.parametrize("nesting", ["node", "twice", "twice with a memory", "function", "memory"])
async def test_subgraph_keeps_its_values(stage: Stage, nesting: str) -> None:
    """The control is the same agent without a graph around it."""
    builder = shop(stage, ToolNode([buy]))
    direct = builder.compile(InMemorySaver())
    stage.model.play([use("buy", amount=5), RATE_LIMIT, use("buy", amount=7), RATE_LIMIT, "Yes."])
    for text in "abc":
        with contextlib.suppress(openai.RateLimitError):
            await direct.ainvoke({"messages": [text]}, THREAD)
    control = stage.model.prompts()

    chat = await Served(stage, nest(builder, nesting)).start()
    await chat.say("a", use("buy", amount=5), RATE_LIMIT)
    await chat.say("b", use("buy", amount=7), STOP)
    await chat.say("c", "Yes.")
    assert stage.model.prompts() == control
    assert results(stage) == ["7 [5, 7]", "bought 5", "bought 7"]


@pytest.mark.parametrize("nesting", ["none", "memory"])
async def test_private_subgraph_gives_the_graph_nothing(stage: Stage, nesting: str) -> None:
    inner, seen = nest(shop(stage, ToolNode([buy])), nesting), []

    async def consult(state: Cart) -> None:
        seen.append((state.get("last"), [message.text for message in state["messages"]]))
        await inner.ainvoke({"messages": ["Buy."]})

    chat = await Served(stage, chain(Cart, consult=consult).compile()).start()
    await chat.say("a", use("buy", amount=5), RATE_LIMIT)
    await chat.say("b", "Yes.")
    assert seen == [(None, ["a"]), (None, ["a", "b"])]


async def test_function_keeps_the_progress_of_its_second_subgraph(stage: Stage) -> None:
    first = chain(Cart, note=lambda _: {"last": 1}).compile()
    second = shop(stage, ToolNode([buy])).compile()

    async def both(state: Cart) -> Any:
        if len(state["messages"]) == 1:
            state = await first.ainvoke(state)
        return await second.ainvoke(state)

    chat = await Served(stage, chain(Cart, both=both).compile()).start()
    await chat.say("a", use("buy", amount=5), RATE_LIMIT)
    await chat.say("b", "Yes.")
    assert results(stage) == ["5 [5]", "bought 5"]


@pytest.mark.parametrize("checkpointer", [None, True])
async def test_finished_subgraph_counts_once(stage: Stage, checkpointer: bool | None) -> None:
    class Total(MessagesState):
        total: Annotated[int, operator.add]

    def summary(state: Total) -> object:
        return state["total"], [
            message.text for message in state["messages"] if message.text != "b"
        ]

    seen = []
    inner = chain(Total, add=lambda _: {"total": 5, "messages": [("system", "Added.")]})
    inner = inner.compile(checkpointer=checkpointer)
    builder = chain(Total, ask=lambda state: seen.append(summary(state)) or interrupt("Go?"))
    builder.add_node("inner", inner).add_edge(START, "inner")
    direct = builder.compile(InMemorySaver())
    await direct.ainvoke({"messages": ["a"]}, THREAD)

    chat = await Served(stage, builder.compile()).start()
    await chat.say("a")
    await chat.say("b")
    assert seen[-1] == summary(direct.get_state(THREAD).values) == (5, ["a", "Added."])


@pytest.mark.parametrize("nesting", ["node", "function", "private memory"])
async def test_nested_deep_agent_remembers(stage: Stage, nesting: str) -> None:
    """Its messages are in a delta channel, which checkpoints omit."""

    async def story(graph: Any) -> object:
        chat, manager = await managed(stage, graph)
        await chat.say("Pay.", PAY, RATE_LIMIT)
        await chat.say("Confirm.", use("confirm"))
        waiting = chat.answer
        await chat.say("Did it work?", "Yes.")
        await chat.approve_as(manager, waiting, "Confirmed.")
        await chat.say("Thanks.", "Bye.")
        return stage.model.prompts()

    agent = create_deep_agent(stage.langchain_model(), [stage.pay, confirm])
    control = await story(agent)
    assert ("tool", "paid 500") in control[-1]
    assert await story(nest(agent, nesting)) == control


async def test_subgraphs_guard_keeps_its_redaction(stage: Stage) -> None:
    def redact(state: MessagesState) -> Any:
        request = state["messages"][-1]
        return {"messages": [HumanMessage(request.text.replace("secret", "***"), id=request.id)]}

    inner = chain(redact=redact, talk=talking(stage.langchain_model())).compile()

    async def story(chat: Served | Direct) -> object:
        await chat.say("A secret.", RATE_LIMIT)
        await chat.say("Hello?", "Yes.")
        return stage.model.prompts()

    control = await story(Direct(stage, inner))
    assert await story(await Served(stage, chain(inner=inner).compile()).start()) == control


async def test_subgraph_that_clears_its_messages_keeps_its_payment(stage: Stage) -> None:
    def summarise(_: Cart) -> Any:
        return {"messages": [RemoveMessage(REMOVE_ALL_MESSAGES), ("user", "A summary.")]}

    talk = talking(stage.langchain_model())
    inner = chain(summarise=summarise, talk=talk, tools=ToolNode([stage.pay]), end=talk).compile()
    graph = chain(look=talk, inner=inner).compile()
    direct = graph.copy({"checkpointer": InMemorySaver()})
    stage.model.play(["Hi.", PAY, "Paid."])
    control = [m.text for m in (await direct.ainvoke({"messages": ["Pay."]}, THREAD))["messages"]]

    chat = await Served(stage, graph).start()
    await chat.say("Pay.", "Hi.", PAY, RATE_LIMIT)
    await chat.say("Did it work?", RATE_LIMIT)
    assert [text for _, text in stage.model.prompts()[-1]] == [*control[:-1], "Did it work?"]


async def undisturbed(stage: Stage, tools: ToolNode, *uses: Any) -> list[str]:
    stage.model.play([Response(tools=uses), "Done."])
    await shop(stage, tools).compile().ainvoke({"messages": ["a"]})
    return results(stage)


@pytest.mark.parametrize(
    ("end", "nesting"),
    [
        ("stop", "none"),
        ("error", "none"),
        ("interrupt", "none"),
        ("error", "function"),
        ("stop", "node"),
        ("interrupt", "private memory"),
    ],
)
async def test_tool_node_keeps_its_finished_tools(stage: Stage, end: str, nesting: str) -> None:
    async def other() -> str:
        """Does not finish."""
        if end == "error":
            raise RuntimeError("broken")
        return await forever() if end == "stop" else confirm()

    async def redact(request: Any, execute: Any) -> Any:
        result = await execute(request)
        is_secret = request.tool_call["name"] == "pay"
        return result.model_copy(update={"content": "***"}) if is_secret else result

    tools = ToolNode([buy, stage.pay, other], awrap_tool_call=redact)
    uses = [("buy", {"amount": 5}), *PAY.tools, ("absent", {})]
    control = await undisturbed(stage, tools, *uses)
    assert control[:3] == ["5 [5]", "bought 5", "***"]

    chat = await Served(stage, nest(shop(stage, tools), nesting)).start()
    answer, reported = await chat.send("a", Response(tools=[*uses, ("other", {})])), 0
    with contextlib.suppress(aether.CallFailed, aether.InputRequired):
        if end != "stop":
            await answer.text()
        async for event in answer:
            reported += event.media_type == aether.TOOL_RESULT
            if reported == len(uses):
                await answer.cancel()
                break
    await chat.say("b", "Partly.")
    assert (stage.paid, results(stage)) == ([500], [*control, UNKNOWN])


async def test_blocking_tool_node_keeps_its_finished_tool(stage: Stage) -> None:
    def respond(state: Cart) -> Any:
        return {"messages": [stage.langchain_model().invoke(state["messages"])]}

    builder = chain(Cart, talk=respond).add_node("tools", ToolNode([stage.pay, confirm]))
    builder.add_conditional_edges("talk", tools_condition)
    chat = await Served(stage, nest(builder, "thread")).start()
    await chat.say("a", Response(tools=[*PAY.tools, ("confirm", {})]))
    await chat.say("b", "Partly.")
    assert results(stage) == ["paid 500", UNKNOWN]


async def test_finished_tool_outlives_a_worker(stage: Stage) -> None:
    runs, confirmed = [], asyncio.Event()

    async def book() -> str:
        """Books."""
        runs.append(1)
        return f"booked {len(runs)}"

    async def confirm() -> str:
        """Asks, and then never ends."""
        interrupt("Book?")
        confirmed.set()
        return await forever()

    graph = shop(stage, ToolNode([book, confirm])).compile()
    chat, manager = await managed(stage, graph)
    await chat.say("a", Response(tools=[("book", {}), ("confirm", {})]))
    waiting = chat.answer
    await chat.deploy(graph)
    async for question in manager.questions():
        await question.reply("yes")
    await confirmed.wait()
    await waiting.cancel()
    await chat.say("b", "Partly.")
    assert results(stage)[1] == "booked 1"
