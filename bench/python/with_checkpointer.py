"""Chat turns on LangGraph's own PostgreSQL checkpointer, in the caller's process."""

import contextlib
from collections.abc import AsyncIterator

import chat
import conversations
from langgraph.checkpoint.postgres.aio import AsyncPostgresSaver
from psycopg.rows import dict_row
from psycopg_pool import AsyncConnectionPool


class Caller:
    def __init__(self, saver: AsyncPostgresSaver, cell: str) -> None:
        self._graph = chat.graph(cell).compile(checkpointer=saver)

    async def converse(self, conversation: str, request: str) -> str:
        pieces = self._graph.astream(
            {"messages": [("user", request)]},
            {"configurable": {"thread_id": conversation}},
            stream_mode="messages",
            durability="sync",
        )
        return "".join([piece.text async for piece, _ in pieces if piece.type != "tool"])


@contextlib.asynccontextmanager
async def caller(addr: str, cell: str) -> AsyncIterator[Caller]:
    options = {"autocommit": True, "prepare_threshold": 0, "row_factory": dict_row}
    pool = AsyncConnectionPool(
        addr, max_size=conversations.TURNS_AT_ONCE, kwargs=options, open=False
    )
    async with pool:
        saver = AsyncPostgresSaver(pool)
        await saver.setup()
        yield Caller(saver, cell)
