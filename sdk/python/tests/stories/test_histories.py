"""Graphs that rewrite their history, and turns that end in the middle of a step."""

import operator
from typing import Annotated, Any

import pytest
from chats import Served, bank
from langchain.agents import create_agent
from langchain.agents.middleware import HumanInTheLoopMiddleware
from langchain_core.messages import AIMessage, RemoveMessage
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.func import entrypoint
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.graph.message import REMOVE_ALL_MESSAGES
from langgraph.prebuilt import ToolNode, tools_condition
from langgraph.types import Overwrite, interrupt
from scripted_model import Response, use
from stage import Decide, Stage
from test_memory import PAY, WIRE, last_prompt
from test_results import REFUSAL, SECRET, refuse, talking

from aether._adapter.opentools import NOT_RUN, UNKNOWN
from test_langgraph import chain
from versions import summarising


@pytest.mark.parametrize("kept", [3, 100])
async def test_rebuilt_history_is_no_answer(stage: Stage, kept: int) -> None:
    def redact(state: MessagesState) -> Any:
        copies = [type(m)(m.text.replace("secret", "***")) for m in state["messages"][-kept:]]
        return {"messages": [RemoveMessage(REMOVE_ALL_MESSAGES), *copies]}

    graph = chain(redact=redact, talk=talking(stage.langchain_model())).compile()
    played = await stage.play(graph, ["Yes.", "A secret.", "Yes."], "One?", "Two?", "A secret?")
    assert played.text == played.seen == "Yes."


CLEARINGS = {
    "all": lambda _: [RemoveMessage(REMOVE_ALL_MESSAGES)],
    "each": lambda messages: [RemoveMessage(message.id) for message in messages],
    "summary": lambda _: [RemoveMessage(REMOVE_ALL_MESSAGES), ("user", "A summary.")],
    "overwrite": lambda _: Overwrite([]),
}


def clearing(kind: str = "all") -> Any:
    return lambda state: {"messages": CLEARINGS[kind](state["messages"])}


@pytest.mark.parametrize("kind", [*CLEARINGS, "nested"])
async def test_graph_that_clears_its_messages_has_answered(stage: Stage, kind: str) -> None:
    talk = talking(stage.langchain_model())
    if kind == "nested":
        graph = chain(inner=chain(talk=talk, clear=clearing()).compile()).compile()
    else:
        graph = chain(talk=talk, clear=clearing(kind)).compile()
    stage.model.play(["Two."])
    stream = graph.astream({"messages": ["2"]}, stream_mode="messages", subgraphs=True)
    control = [m.text async for _, (m, _) in stream if isinstance(m, AIMessage)]
    played = await stage.play(graph, ["One.", "Two."], "1", "2")
    assert played.text == played.seen == "".join(control) == "Two."


async def test_cleared_answer_keeps_its_guards_text_over_a_question(stage: Stage) -> None:
    talk, ask = talking(stage.langchain_model()), lambda _: interrupt("Go?") and {}
    graph = chain(talk=talk, guard=refuse, clear=clearing(), ask=ask).compile()
    assert (await stage.play(graph, [SECRET], "Cost?", Decide("yes", "yes"))).text == REFUSAL


async def test_command_that_clears_the_messages_repeats_no_answer(stage: Stage) -> None:
    builder = StateGraph(MessagesState).add_node("talk", talking(stage.langchain_model()))
    builder.add_node("clear", clearing())
    builder.add_conditional_edges(START, lambda state: state["messages"][-1].text)
    graph = builder.compile()
    assert (await stage.play(graph, ["One."], "talk", "clear")).text == ""
    assert (await stage.play(graph, ["One.", "Two."], "talk", "clear", "talk")).text == "Two."


@pytest.mark.parametrize(("removed", "stream"), [(1, True), (2, False)])
async def test_guard_may_delete_an_answer(stage: Stage, removed: int, stream: bool) -> None:
    def guard(state: MessagesState) -> Any:
        return {"messages": CLEARINGS["each"](state["messages"][-removed:])}

    graph = chain(talk=talking(stage.langchain_model()), guard=guard).compile()
    assert (await stage.play(graph, [SECRET], "Cost?", stream=stream)).text == ""


@pytest.mark.parametrize("nested", [False, True])
async def test_summary_in_mid_turn_leaves_the_answer_whole(stage: Stage, nested: bool) -> None:
    model = stage.langchain_model()
    summary = summarising(model, at=5, keep=2)
    agent = create_agent(model, [stage.pay], middleware=[summary])
    graph = chain(inner=agent).compile() if nested else agent
    script = [
        use("pay", "First.", amount=1),
        use("pay", "Second.", amount=2),
        "A summary.",
        "Done.",
    ]
    played = await stage.play(graph, script, "Pay.")
    assert "First." not in [message.text for message in stage.control["messages"]]
    assert played.text == played.seen == "First.\n\nSecond.\n\nDone."


async def test_answer_may_reuse_an_id(stage: Stage) -> None:
    async def draft(state: MessagesState) -> Any:
        response = await stage.langchain_model().ainvoke(state["messages"])
        return {"messages": [AIMessage(response.text, id="draft")]}

    played = await stage.play(chain(draft=draft).compile(), ["1", "2"], "One.", "Two.")
    assert played.text == stage.control["messages"][1].text == "2"


@pytest.mark.parametrize("sent", ["Hi.", "42", {"messages": ["Hi."]}])
async def test_entrypoint_takes_messages(stage: Stage, sent: object) -> None:
    @entrypoint()
    async def agent(state: MessagesState) -> Any:
        return await talking(stage.langchain_model())(state)

    assert (await stage.play(agent, ["Hello."], sent)).text == "Hello."


async def test_finished_node_keeps_its_message_and_its_update(stage: Stage) -> None:
    class Cart(MessagesState):
        paid: Annotated[list[int], operator.add]

    seen = []

    async def pay(state: Cart) -> Any:
        seen.append((list(state["paid"]), [message.text for message in state["messages"]]))
        return {"paid": [5], "messages": [AIMessage("Paid.")]}

    builder = StateGraph(Cart).add_node(pay).add_node("ask", lambda _: interrupt("Go?") and {})
    builder.add_edge(START, "pay").add_edge(START, "ask")
    direct, thread = builder.compile(InMemorySaver()), {"configurable": {"thread_id": "chat"}}
    await direct.ainvoke({"messages": ["One."]}, thread)
    control = direct.get_state(thread).values

    chat = await Served(stage, builder.compile()).start()
    await chat.say("One.")
    await chat.say("Two.")
    assert seen[-1] == (control["paid"], [*(m.text for m in control["messages"]), "Two."])
    await chat.reply(Decide("yes", "yes"))
    await chat.say("Three.")
    assert seen[-1] == ([5, 5], ["One.", "Paid.", "Two.", "Paid.", "Three."])


@pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai"])
async def test_approved_tool_waits_for_the_other_approvals(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start()
    await chat.say("Wire.", Response(tools=[*WIRE.tools, ("wire", {"amount": 1})]))
    await chat.reply(Decide("approve", None))
    await chat.say("No.", "Fine.")
    assert (stage.paid, last_prompt(stage)) == ([], ["Wire.", NOT_RUN, NOT_RUN, "No."])


def confirm() -> str:
    """Asks the user."""
    return interrupt("Sure?")


@pytest.mark.parametrize("approved", [False, True])
async def test_review_holds_back_all_tools_of_a_response(stage: Stage, approved: bool) -> None:
    review = HumanInTheLoopMiddleware({"pay": True})
    agent = create_agent(stage.langchain_model(), [stage.pay, confirm], middleware=[review])
    chat = await Served(stage, agent).start()
    await chat.say("Pay.", Response(tools=[*PAY.tools, ("confirm", {})]))
    if approved:
        await chat.reply(Decide("approve", None))
    await chat.say("No.", "Fine.")
    # The middleware of LangChain 1.0 reorders the tool calls.
    by_id = {m.get("tool_call_id"): m["content"] for m in stage.model.requests[-1]["messages"]}
    results = [by_id[tool_id] for tool_id in sorted(filter(None, by_id))]
    assert results == (["paid 500", UNKNOWN] if approved else [NOT_RUN, NOT_RUN])


async def test_finished_tool_of_an_unfinished_node_has_run(stage: Stage) -> None:
    async def tools(state: MessagesState) -> Any:
        await ToolNode([stage.pay]).ainvoke(state["messages"][-1].tool_calls[:1])
        confirm()

    builder = chain(talk=talking(stage.langchain_model())).add_node(tools)
    graph = builder.add_conditional_edges("talk", tools_condition).compile()
    chat = await Served(stage, graph).start()
    await chat.say("Pay.", Response(tools=[*PAY.tools, ("confirm", {})]))
    await chat.say("No.", "Fine.")
    paid, asked = (text for role, text in stage.model.prompts()[-1] if role == "tool")
    assert "has finished" in paid
    assert (stage.paid, asked) == ([500], UNKNOWN)
