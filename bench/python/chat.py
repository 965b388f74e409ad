"""The LangGraph agent of the chat cells: one tool call, and then a streamed answer."""

import asyncio
import uuid
from collections.abc import AsyncIterator
from typing import Any

import conversations
import workloads
from langchain_core.language_models import BaseChatModel
from langchain_core.messages import AIMessageChunk, BaseMessage
from langchain_core.messages.ai import UsageMetadata
from langchain_core.outputs import ChatGenerationChunk, ChatResult
from langchain_core.tools import tool
from langgraph.graph import MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition


class ScriptedModel(BaseChatModel):
    paced: bool
    reports_usage: bool

    @property
    def _llm_type(self) -> str:
        return "scripted"

    def _generate(self, messages: list[BaseMessage], *_: Any, **__: Any) -> ChatResult:
        raise RuntimeError("every system must stream the model's answer")

    async def _astream(
        self, messages: list[BaseMessage], *_: Any, **__: Any
    ) -> AsyncIterator[ChatGenerationChunk]:
        if self.reports_usage:
            usage = UsageMetadata(input_tokens=100, output_tokens=20, total_tokens=120)
            yield ChatGenerationChunk(message=AIMessageChunk("", usage_metadata=usage))
        if messages[-1].type == "human":
            request = {"name": "look_up", "args": "{}", "id": uuid.uuid4().hex, "index": 0}
            yield ChatGenerationChunk(message=AIMessageChunk("", tool_call_chunks=[request]))
            return
        turn = sum(message.type == "tool" for message in messages)
        tokens = conversations.paced_tokens if self.paced else conversations.chat_tokens
        for token in tokens(turn):
            if self.paced:
                await asyncio.sleep(workloads.TOKEN_EVERY)
            yield ChatGenerationChunk(message=AIMessageChunk(token))


@tool
async def look_up() -> str:
    """Returns 1 kB that no other turn has."""
    return "".join(uuid.uuid4().hex for _ in range(32))


def graph(cell: str = "turn") -> StateGraph[MessagesState]:
    scripted = ScriptedModel(paced=cell == "paced-turns", reports_usage=cell == "guarded-turn")

    async def model(state: MessagesState) -> dict[str, list[BaseMessage]]:
        return {"messages": [await scripted.ainvoke(state["messages"])]}

    builder = StateGraph(MessagesState).add_node(model).add_node("tools", ToolNode([look_up]))
    builder.set_entry_point("model").add_conditional_edges("model", tools_condition)
    return builder.add_edge("tools", "model")
