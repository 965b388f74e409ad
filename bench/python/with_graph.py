"""Chat turns on the bare graph, in the caller's process. It stores nothing."""

import contextlib
from collections.abc import AsyncIterator

import chat
from langchain_core.messages import BaseMessage


class Caller:
    def __init__(self, cell: str) -> None:
        self._graph = chat.graph(cell).compile()
        self._chats: dict[str, list[BaseMessage]] = {}

    async def converse(self, conversation: str, request: str) -> str:
        messages = [*self._chats.get(conversation, ()), ("user", request)]
        parts = self._graph.astream({"messages": messages}, stream_mode=["messages", "values"])
        answer = ""
        async for mode, part in parts:
            if mode == "values":
                self._chats[conversation] = part["messages"]
            elif part[0].type != "tool":
                answer += part[0].text
        return answer


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    yield Caller(cell)
