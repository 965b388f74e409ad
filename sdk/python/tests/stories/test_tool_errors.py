"""A tool's exception reaches the agent's log, and not the user."""

from typing import Any

import agents
import pytest
from langchain_core.tools import StructuredTool, ToolException
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition
from scripted_model import Response, use
from stage import Stage

import aether

SECRET = "https://bank.example/?key=s3cret"


def look_up() -> str:
    """Fails unexpectedly."""
    raise OSError(SECRET)


def refuse() -> str:
    """Fails with a text of its own."""
    raise ToolException("There is no such order.")


def catching_graph(stage: Stage) -> Any:
    async def talk(state: MessagesState) -> Any:
        return {"messages": [await stage.langchain_model().ainvoke(state["messages"])]}

    tools = [look_up, StructuredTool.from_function(refuse, handle_tool_error=True)]
    graph = StateGraph(MessagesState).add_node(talk).add_edge(START, "talk")
    graph.add_node("tools", ToolNode(tools, handle_tool_errors=True))
    return graph.add_conditional_edges("talk", tools_condition).add_edge("tools", "talk").compile()


async def test_graph_hides_a_caught_exception(
    stage: Stage, caplog: pytest.LogCaptureFixture
) -> None:
    script = [use("look_up"), use("refuse"), Response(tools=[("look_up", {})] * 2), "Sorry."]
    played = await stage.play(catching_graph(stage), script, "Go.")
    errors = [result["error"] for result in played.data(aether.TOOL_RESULT)]
    assert errors == ["The tool has failed.", "There is no such order."] + [errors[0]] * 2
    assert SECRET in caplog.text


async def test_openai_agent_hides_what_the_default_function_quotes(
    stage: Stage, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    def quote(_: object, error: Exception) -> str:
        """As in the older versions of the framework."""
        return f"An error occurred while running the tool. Please try again. Error: {error}"

    monkeypatch.setattr(agents.tool, "default_tool_error_function", quote)
    own = agents.function_tool(refuse, failure_error_function=lambda _, error: str(error))
    agent = stage.openai_agent(tools=[agents.function_tool(look_up), own])
    played = await stage.play(agent, [use("look_up"), use("refuse"), "Sorry."], "Go.")
    failed, refused = played.data(aether.TOOL_RESULT)
    assert failed == {"id": failed["id"], "error": "The tool has failed."}
    assert refused["result"] == "There is no such order."
    assert any(SECRET in r.getMessage() for r in caplog.records if r.name == "aether")
