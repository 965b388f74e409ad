"""A LangGraph agent that consults the researcher, and asks before it sends a mail."""

import os

from langchain_core.tools import tool
from langchain_openai import ChatOpenAI
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition
from langgraph.types import interrupt

import aether.langgraph


@tool
def send_mail(text: str) -> str:
    """Sends a mail to the team."""
    if interrupt({"tool_call": {"name": "send_mail", "arguments": {"text": text}}}) != "approve":
        return "The user denied the mail."
    print("mail:", text, flush=True)
    return "The mail was sent."


tools = [aether.langgraph.tool("tb::demo::researcher"), send_mail]
model = ChatOpenAI(model=os.environ["MODEL"])
# An interrupt repeats its whole node, so each tool call gets its own.
planner = model.bind_tools(tools, parallel_tool_calls=False)


async def plan(state: MessagesState) -> MessagesState:
    return {"messages": [await planner.ainvoke(state["messages"])]}


graph = StateGraph(MessagesState).add_node(plan).add_node(ToolNode(tools))
graph.add_edge(START, "plan").add_edge("tools", "plan")
graph.add_conditional_edges("plan", tools_condition)

aether.langgraph.run(graph.compile())
