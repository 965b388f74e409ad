"""The LangGraph agent of the cell tool-lists. Its model answers with the number of its tools."""

import contextlib
import os
from collections.abc import AsyncIterator
from typing import Any

from langchain_core.language_models import FakeListChatModel
from langchain_core.messages import BaseMessage
from langgraph.graph import MessagesState, StateGraph

import aether
from aether import langgraph

_NAME = os.environ["BENCH_AGENT"]
_SERVERS = {"alone": 0, "joined": 3}


@contextlib.asynccontextmanager
async def agent(addr: str, specifier: str) -> AsyncIterator[None]:
    async def build() -> Any:
        tools = []
        for index in range(_SERVERS[specifier]):
            tools += await langgraph.tools(f"ag::{_NAME.replace('/', '::')}::server-{index}")
        chat = FakeListChatModel(responses=[f"Hello. I have {len(tools)} tools."])

        async def model(state: MessagesState) -> dict[str, list[BaseMessage]]:
            return {"messages": [await chat.ainvoke(state["messages"])]}

        return StateGraph(MessagesState).add_node(model).set_entry_point("model").compile()

    async with aether.connect(addr=addr, agent=f"{_NAME}/{specifier}") as client:
        langgraph.serve(client, build, strict=True)  # As in with_aether.py, for 1.0.0.
        yield
