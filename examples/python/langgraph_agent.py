"""A LangGraph agent that streams its answer. Its interrupt becomes a question.

It runs on LangChain's fake chat model, so it needs no API key.

    pip install './sdk/python[langgraph]'
    bin/gateway run --as tb::demo::billing -- python examples/python/langgraph_agent.py
"""

import itertools

from langchain_core.language_models import GenericFakeChatModel
from langchain_core.messages import HumanMessage
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.types import interrupt

import aether.langgraph

BALANCES = {"savings": 12, "current": 30}

model = GenericFakeChatModel(messages=itertools.repeat("Your bill is on its way."))


def look_up(state: MessagesState) -> MessagesState:
    account = interrupt({"question": "Which account?", "choices": list(BALANCES)})
    return {"messages": [HumanMessage(f"The balance of {account} is {BALANCES[account]}.")]}


async def respond(state: MessagesState) -> MessagesState:
    return {"messages": [await model.ainvoke(state["messages"])]}


graph = StateGraph(MessagesState).add_sequence([look_up, respond]).add_edge(START, "look_up")

if __name__ == "__main__":
    aether.langgraph.run(graph.compile())
