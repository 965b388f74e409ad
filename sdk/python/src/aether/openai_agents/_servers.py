"""Keeps the MCP servers of an agent connected, also when one of them restarts.

The framework and a program's rules for approvals compare servers with `is`, so a proxy could let a
tool skip its approval. The framework therefore gets the server itself, and this module wraps the
two uses of a server: the listing of its tools, and the call of one.
"""

import asyncio
import contextlib
import logging
from collections.abc import AsyncIterator
from typing import Any

from agents import Agent, FunctionTool

from . import _compat
from ._options import reachable

log = logging.getLogger("aether")

_connections: dict[int, "_Connection"] = {}
"""The connections that `run` manages, by the `id` of their server."""


@contextlib.asynccontextmanager
async def connected_servers(agent: Agent[Any]) -> AsyncIterator[None]:
    agents = reachable(agent, through_tools=True)
    servers = {id(server): server for each in agents for server in each.mcp_servers}
    async with contextlib.AsyncExitStack() as stack:
        for connection in map(_Connection, servers.values()):
            stack.push_async_callback(connection.close)
            await connection.open()
            _connections[id(connection.server)] = connection
            stack.callback(_connections.pop, id(connection.server))
        yield


class Servers:
    """Wraps the listings and the tool calls of the adapter's copy of one agent."""

    def __init__(self, copied: Any) -> None:
        self._agent = copied
        self._list_tools = copied.get_mcp_tools
        self._by_tool: dict[str, list[_Connection]] = {}

    async def list_tools(self, *args: Any, **kwargs: Any) -> Any:
        """Repeats a failed listing, after it has reconnected the lost servers."""
        managed = [_connections[id(s)] for s in self._agent.mcp_servers if id(s) in _connections]
        if not managed:
            return await self._list_tools(*args, **kwargs)
        try:
            tools = await self._list_tools(*args, **kwargs)
        except Exception:
            for connection in managed:
                await connection.reconnect_if_lost()
            tools = await self._list_tools(*args, **kwargs)
        for tool in tools:
            server = _compat.server_of(tool)  # If it is unknown, the tool may use any of them.
            self._by_tool[tool.name] = [c for c in managed if server is None or c.server is server]
        return tools

    async def invoke(self, tool: FunctionTool, context: Any, arguments: str) -> Any:
        """Runs any tool of the agent. Meanwhile, no listing closes that tool's connection."""
        async with contextlib.AsyncExitStack() as stack:
            for connection in self._by_tool.get(tool.name, ()):
                await stack.enter_async_context(connection.in_use())
            return await _compat.invoke(tool, context, arguments)


class _Connection:
    """Opens the session of one server, and replaces it when it is lost."""

    def __init__(self, server: Any) -> None:
        self.server = server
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
            await self.server.connect()
            connected.set_result(None)
            await asyncio.Event().wait()
        finally:
            await self.server.cleanup()

    @contextlib.asynccontextmanager
    async def in_use(self) -> AsyncIterator[None]:
        """Surrounds a tool call. A failed one may have had its effect, so nothing repeats it."""
        if getattr(self.server, "cache_tools_list", False):  # No listing has reached the server.
            with contextlib.suppress(Exception):  # The tool then fails in the framework's own way.
                await self.reconnect_if_lost()
        self._running_tools += 1
        try:
            yield
        finally:
            self._running_tools -= 1

    async def reconnect_if_lost(self) -> None:
        async with self._checking:
            if self._running_tools:  # The server may only be busy, and closing would end them.
                return
            try:
                await self.server.session.list_tools()
            except Exception as error:
                log.warning("MCP server lost (%s); reconnecting", type(error).__name__)
                await self.close()
                await self.open()
