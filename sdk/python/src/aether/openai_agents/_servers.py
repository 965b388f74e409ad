"""Keeps the MCP servers of an agent connected, also when one of them restarts."""

import asyncio
import contextlib
import logging
from collections.abc import AsyncIterator
from typing import Any

from agents import Agent

from ._options import reachable

log = logging.getLogger("aether")


@contextlib.asynccontextmanager
async def connected_servers(agent: Agent[Any]) -> AsyncIterator[None]:
    agents = reachable(agent, through_tools=True)
    servers = {id(server): server for each in agents for server in each.mcp_servers}
    async with contextlib.AsyncExitStack() as stack:
        for connection in map(_Connection, servers.values()):
            stack.push_async_callback(connection.close)
            await connection.open()
        yield


class _Connection:
    """Repeats a listing on a new connection. A failed tool call may have had its effect."""

    def __init__(self, server: Any) -> None:
        self._server = server
        self._list_tools, self._call_tool = server.list_tools, server.call_tool
        server.list_tools, server.call_tool = self._list, self._call
        self._checking = asyncio.Lock()
        self._running_tools = 0
        self._owner: asyncio.Task[None] | None = None

    async def open(self) -> None:
        connected = asyncio.get_running_loop().create_future()
        self._owner = owner = asyncio.create_task(self._own(connected))
        await asyncio.wait([connected, owner], return_when=asyncio.FIRST_COMPLETED)
        if owner.cancelled():  # A transport that fails cancels the task that has opened it.
            raise ConnectionError("cannot connect to an MCP server of the agent")
        if owner.done():
            owner.result()

    async def close(self) -> None:
        if self._owner:
            self._owner.cancel()
            await asyncio.gather(self._owner, return_exceptions=True)

    async def _own(self, connected: asyncio.Future[None]) -> None:
        """MCP's client must be closed by the task that has opened it."""
        try:
            await self._server.connect()
            connected.set_result(None)
            await asyncio.Event().wait()
        finally:
            await self._server.cleanup()

    async def _list(self, *args: Any, **kwargs: Any) -> Any:
        with contextlib.suppress(Exception):
            return await self._list_tools(*args, **kwargs)
        await self._reconnect_if_lost()
        return await self._list_tools(*args, **kwargs)

    async def _call(self, *args: Any, **kwargs: Any) -> Any:
        if getattr(self._server, "cache_tools_list", False):  # No listing has reached the server.
            await self._reconnect_if_lost()
        self._running_tools += 1
        try:
            return await self._call_tool(*args, **kwargs)
        finally:
            self._running_tools -= 1

    async def _reconnect_if_lost(self) -> None:
        async with self._checking:
            if self._running_tools:  # The server may only be busy, and closing would end them.
                return
            try:
                await self._server.session.list_tools()
            except Exception as error:
                log.warning("MCP server lost (%s); reconnecting", type(error).__name__)
                await self.close()
                await self.open()
