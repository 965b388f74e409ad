"""The answer is the agent's result, whatever its models have streamed."""

import dataclasses
import operator
from typing import Annotated, TypedDict

import pytest
from langchain.agents import create_agent
from langchain.agents.middleware import (
    HumanInTheLoopMiddleware,
    ModelCallLimitMiddleware,
    ModelFallbackMiddleware,
    PIIMiddleware,
    TodoListMiddleware,
    ToolCallLimitMiddleware,
    after_agent,
    after_model,
)
from langchain_core.messages import AIMessage, RemoveMessage
from langchain_core.tools import tool
from langgraph.graph import START, StateGraph
from langgraph.types import Send, interrupt
from langgraph_supervisor import create_supervisor
from langgraph_swarm import create_handoff_tool, create_swarm
from pydantic import BaseModel
from pydantic_ai import Agent, ModelResponse, TextPart, Tool
from pydantic_ai.capabilities import Hooks, ModelFallback
from pydantic_ai.models.fallback import FallbackModel
from scripted_model import Response, use
from stage import Decide, Stage

import aether
from test_langgraph import chain
from versions import create_deep_agent, summarising

SECRET, REFUSAL = "Our cost is 3.", "I cannot say."


def talking(model):
    async def node(state):
        return {"messages": [await model.ainvoke(state["messages"])]}

    return node


def refuse(state):
    return {"messages": [AIMessage(REFUSAL, id=state["messages"][-1].id)]}


def guarded_graph(stage: Stage):
    return chain(talk=talking(stage.langchain_model()), guard=refuse).compile()


def guarded_agent(stage: Stage, **options):
    async def guard(ctx, *, request_context, response):
        parts = [
            TextPart(REFUSAL) if getattr(p, "content", "") == SECRET else p for p in response.parts
        ]
        return dataclasses.replace(response, parts=parts)

    return Agent(stage.pydantic_model(), capabilities=[Hooks(after_model_request=guard)], **options)


@pytest.mark.parametrize("stream", [True, False])
@pytest.mark.parametrize("build", [guarded_graph, guarded_agent])
async def test_guard_replaces_a_message(stage: Stage, build, stream: bool) -> None:
    played = await stage.play(build(stage), [SECRET], "Cost?", stream=stream)
    assert played.text == REFUSAL
    assert (SECRET in played.seen) == stream
    assert len(played.data(aether.USAGE)) == 1


@pytest.mark.parametrize("stream", [True, False])
async def test_guard_replaces_the_text_of_a_chosen_node(stage: Stage, stream: bool) -> None:
    played = await stage.play(
        guarded_graph(stage), [SECRET], "Cost?", nodes=["talk"], stream=stream
    )
    assert played.text == REFUSAL


async def test_graph_withdraws_a_preview_of_an_earlier_turn(stage: Stage) -> None:
    talk = talking(stage.langchain_model())
    graph = chain(hello=talk, talk=talk, ask=lambda _: interrupt("Go?") and {}, guard=refuse)
    played = await stage.play(graph.compile(), ["Hi.", SECRET], "Cost?", Decide("yes", "yes"))
    assert played.text == f"Hi.\n\n{REFUSAL}"
    assert played.seen.count("Hi.") == 1


async def test_agent_withdraws_a_preview_of_an_earlier_turn(stage: Stage) -> None:
    agent = guarded_agent(stage, tools=[Tool(stage.pay, requires_approval=True)])
    script = [use("pay", SECRET, amount=3), "Paid."]
    played = await stage.play(agent, script, "Pay.", Decide("approve", True))
    assert played.text == f"{REFUSAL}\n\nPaid."
    assert len(played.data(aether.TOOL_RESULT)) == 1


async def test_guard_removes_the_request_and_its_answer(stage: Stage) -> None:
    def guard(state):
        if state["messages"][-1].text != SECRET:
            return {}
        return {
            "messages": [*(RemoveMessage(m.id) for m in state["messages"][-2:]), ("ai", REFUSAL)]
        }

    graph = chain(talk=talking(stage.langchain_model()), guard=guard).compile()
    played = await stage.play(graph, ["Hi.", SECRET, SECRET], "Hello.", "Cost?", "Cost?")
    assert played.text == REFUSAL


async def test_stock_middleware_redacts_and_summarises_unseen(stage: Stage) -> None:
    middleware = [
        PIIMiddleware("email", apply_to_output=True),
        summarising(stage.langchain_model(), at=3, keep=1),
    ]
    agent = create_agent(stage.langchain_model(), middleware=middleware)
    played = await stage.play(
        agent, ["Hi.", "A summary.", "Ask ann@example.com now."], "Hi.", "Who?"
    )
    assert played.text == "Ask [REDACTED_EMAIL] now."
    assert played.seen == played.text


@pytest.mark.parametrize("hook", [after_model, after_agent])
@pytest.mark.parametrize("nested", [False, True])
async def test_hook_after_the_model_sees_the_text_first(stage: Stage, hook, nested: bool) -> None:
    @hook
    def guard(state, runtime):
        return refuse(state)

    agent = create_agent(stage.langchain_model(), middleware=[guard])
    graph = chain(inner=agent).compile() if nested else agent
    assert (await stage.play(graph, [SECRET], "Cost?")).seen == REFUSAL
    assert SECRET in (await stage.play(graph, [SECRET], "Cost?", stream=True)).seen


async def test_stock_hooks_that_change_no_text_keep_the_previews(stage: Stage) -> None:
    middleware = [
        HumanInTheLoopMiddleware({"pay": True}),
        ModelCallLimitMiddleware(run_limit=5),
        ToolCallLimitMiddleware(tool_name="pay", run_limit=5),
        TodoListMiddleware(),
    ]
    agent = create_agent(stage.langchain_model(), middleware=middleware)
    graph = chain(inner=agent, guard=refuse).compile()
    assert SECRET in (await stage.play(graph, [SECRET], "Cost?")).seen


async def test_fan_out_returns_its_json(stage: Stage) -> None:
    class Total(TypedDict):
        total: Annotated[int, operator.add]

    class Words(Total):
        words: list[str]

    async def count(word):
        return {"total": int((await stage.langchain_model().ainvoke(word)).text)}

    graph = StateGraph(Words, output_schema=Total).add_node(count)
    graph.add_conditional_edges(START, lambda state: [Send("count", w) for w in state["words"]])
    played = await stage.play(graph.compile(), ["3", "4"], {"words": ["one", "four"]})
    assert stage.control == {"total": 7}
    assert (played.text, played.data()) == ("", [stage.control])


@pytest.mark.parametrize(
    ("options", "text", "has_json"),
    [
        ({}, "A poem.", True),
        ({"stream": False}, "A poem.", True),
        ({"nodes": ["write"]}, "A plan.\n\nA poem.\n", False),
        ({"output": lambda state: state["poem"].upper()}, "A POEM.", False),
    ],
)
async def test_text_stays_if_it_is_a_value(
    stage: Stage, options, text: str, has_json: bool
) -> None:
    class State(TypedDict):
        poem: str

    async def write(_):
        plan = await stage.langchain_model().ainvoke("Plan.")
        return {"poem": (await stage.langchain_model().ainvoke(plan.text)).text.strip()}

    graph = chain(State, write=write).compile()
    played = await stage.play(graph, ["A plan.", "A poem.\n"], {"poem": ""}, **options)
    assert (played.text, played.data()) == (text, [stage.control] * has_json)


async def test_swarm_repeats_no_history(stage: Stage) -> None:
    agents = [
        create_agent(stage.langchain_model(), [create_handoff_tool(agent_name=other)], name=name)
        for name, other in (("sales", "help"), ("help", "sales"))
    ]
    swarm = create_swarm(agents, default_active_agent="sales").compile()
    script = ["One.", use("transfer_to_help"), "Two.", "Three.", use("transfer_to_sales"), "Back."]
    played = await stage.play(swarm, script, *"1234")
    assert played.text == played.seen == "Back."
    assert [call["name"] for call in played.data(aether.TOOL_CALL)] == ["transfer_to_sales"]
    assert len(played.data(aether.TOOL_RESULT)) == 1


@pytest.mark.filterwarnings("ignore::langgraph.warnings.LangGraphDeprecationWarning")
async def test_supervisor_shows_no_notice_of_a_hand_over(stage: Stage) -> None:
    model = stage.langchain_model()
    team = create_supervisor([create_agent(model, name="maths")], model=model).compile()
    played = await stage.play(
        team, ["Hi.", use("transfer_to_maths"), "7", "It is 7."], "Hi.", "3+4?"
    )
    assert played.text == played.seen == "7\n\nIt is 7."


async def test_deep_agent_keeps_its_subagent_out_of_the_answer(stage: Stage) -> None:
    task = use("task", "Wait.", description="Look.", subagent_type="general-purpose")
    agent = create_deep_agent(stage.langchain_model())
    played = await stage.play(agent, ["Hi.", task, "Notes.", "Found."], "Hi.", "Find it.")
    assert played.text == played.seen == "Wait.\n\nFound."


FALLBACKS = {
    "with_fallbacks": lambda s: chain(
        talk=talking(s.langchain_model().with_fallbacks([s.langchain_model("spare")]))
    ).compile(),
    "middleware": lambda s: create_agent(
        s.langchain_model(), middleware=[ModelFallbackMiddleware(s.langchain_model("spare"))]
    ),
    "FallbackModel": lambda s: Agent(FallbackModel(s.pydantic_model(), s.pydantic_model("spare"))),
    "ModelFallback": lambda s: Agent(
        s.pydantic_model(), capabilities=[ModelFallback(s.pydantic_model("spare"))]
    ),
}


def main_breaks(request: dict) -> Response | str:
    if request["messages"][-1]["content"] == "Greet.":
        return "Hi."
    return Response("You owe 1", breaks=True) if request["model"] == "main" else "You owe 120."


@pytest.mark.parametrize("kind", FALLBACKS)
async def test_fallback_replaces_a_broken_stream(stage: Stage, kind: str) -> None:
    played = await stage.play(FALLBACKS[kind](stage), main_breaks, "How much?")
    assert (played.text, played.seen) == ("You owe 120.", "You owe 1You owe 120.")
    assert [request["model"] for request in stage.model.requests] == ["main", "main", "spare"]


async def test_broken_stream_leaves_the_nodes_other_text(stage: Stage) -> None:
    model = stage.langchain_model().with_fallbacks([stage.langchain_model("spare")])

    async def talk(_):
        await model.ainvoke("Greet.")
        await model.ainvoke("Answer.")

    played = await stage.play(chain(talk=talk).compile(), main_breaks, "How much?", nodes=["talk"])
    assert played.text == "Hi.\n\nYou owe 120."


async def test_fallback_replaces_a_rejected_response(stage: Stage) -> None:
    def leaks(response: ModelResponse) -> bool:
        return response.text == SECRET

    model = FallbackModel(stage.pydantic_model(), stage.pydantic_model("spare"), fallback_on=leaks)
    assert (await stage.play(Agent(model), [SECRET, REFUSAL], "Cost?")).text == REFUSAL


class Route(BaseModel):
    desk: str


@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")  # From langchain-openai.
async def test_router_and_notes_are_not_the_answer(stage: Stage) -> None:
    async def route(state):
        await stage.langchain_model().with_structured_output(Route).ainvoke(state["messages"])
        await stage.langchain_model(tags=["langsmith:nostream"]).ainvoke("Think.")
        await stage.langchain_model().ainvoke("Take a note.")

    graph = chain(route=route, talk=talking(stage.langchain_model())).compile()
    script = ['{"desk": "fraud"}', "Maybe fraud.", "A note.", "We will check."]
    played = await stage.play(graph, script, "My card!")
    assert played.text == "We will check."
    assert "fraud" not in played.seen


async def test_tool_with_return_direct_ends_the_answer(stage: Stage) -> None:
    agent = create_agent(stage.langchain_model(), [tool(stage.pay, return_direct=True)])
    played = await stage.play(agent, [use("pay", "Wait.", amount=5)], "Pay.")
    assert played.text == "Wait.\n\npaid 5"


async def test_history_in_a_mapped_input_is_not_the_answer(stage: Stage) -> None:
    request = {"messages": [("user", "Hi."), ("ai", "Hello."), ("user", "Again.")]}
    graph = chain(talk=talking(stage.langchain_model())).compile()
    played = await stage.play(graph, ["Hello."] * 2, request, request, input=aether.Call.json)
    assert played.text == "Hello."
