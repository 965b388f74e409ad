"""Serves one agent with each adapter. The arguments are the agents' tokens.

For the request "buy", the model pays, and then ships, which needs an approval. Its answer lists the
requests, attachments and tool results that it remembers. Each model request and each tool appends
a line to the file $EFFECTS. The fixtures hold conversations of these agents, so do not change them.
"""

import asyncio
import base64
import os
import sys
from collections.abc import AsyncIterator
from typing import Any

from langchain_core.messages import AIMessage
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition
from langgraph.types import interrupt
from pydantic_ai import Agent, Tool
from pydantic_ai.messages import ModelMessage
from pydantic_ai.models.function import AgentInfo, DeltaToolCall, FunctionModel

import aether
import aether.langgraph
import aether.pydantic_ai

NEXT_TOOL = {"buy": "pay", "paid": "ship"}


def record(agent: str, effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"{agent}: {effect}\n")


def as_text(content: Any) -> str:
    """Returns the text and the attachment of a message of either framework."""
    if isinstance(content, str):
        return content
    if isinstance(content, list):
        return f"{as_text(content[0])}+{as_text(content[-1])}"
    if isinstance(content, dict):
        return content.get("text") or base64.b64decode(content["base64"]).decode()
    return content.data.decode()


def build_graph() -> Any:
    def model(state: MessagesState) -> MessagesState:
        seen = [as_text(m.content) for m in state["messages"] if m.type != "ai"]
        record("langgraph", f"model after {seen[-1]}")
        if tool := NEXT_TOOL.get(seen[-1]):
            return {
                "messages": [AIMessage("", tool_calls=[{"id": tool, "name": tool, "args": {}}])]
            }
        return {"messages": [AIMessage(",".join(seen))]}

    def pay() -> str:
        """Pays for the order."""
        record("langgraph", "pay")
        return "paid"

    def ship() -> str:
        """Ships the order."""
        if interrupt({"tool_call": {"name": "ship", "arguments": {}}}) != "approve":
            return "denied"
        record("langgraph", "ship")
        return "shipped"

    graph = StateGraph(MessagesState)
    graph.add_node("model", model)
    graph.add_node("tools", ToolNode([pay, ship]))
    graph.add_edge(START, "model")
    graph.add_conditional_edges("model", tools_condition)
    graph.add_edge("tools", "model")
    return graph.compile()


def build_agent() -> Agent:
    async def model(messages: list[ModelMessage], _: AgentInfo) -> AsyncIterator[Any]:
        parts = [part for message in messages for part in message.parts]
        seen = [as_text(p.content) for p in parts if p.part_kind in ("user-prompt", "tool-return")]
        record("pydantic", f"model after {seen[-1]}")
        if tool := NEXT_TOOL.get(seen[-1]):
            yield {0: DeltaToolCall(tool, "{}", tool_call_id=tool)}
        else:
            yield ",".join(seen)

    def pay() -> str:
        record("pydantic", "pay")
        return "paid"

    def ship() -> str:
        record("pydantic", "ship")
        return "shipped"

    tools = [Tool(pay), Tool(ship, requires_approval=True)]
    return Agent(FunctionModel(stream_function=model), tools=tools)


async def main() -> None:
    async with (
        aether.connect(agent="acme/langgraph", token=sys.argv[1]) as first,
        aether.connect(agent="acme/pydantic", token=sys.argv[2]) as second,
    ):
        aether.langgraph.serve(first, build_graph())
        aether.pydantic_ai.serve(second, build_agent())
        print("connected", flush=True)
        await asyncio.gather(first.run(), second.run())


asyncio.run(main())
