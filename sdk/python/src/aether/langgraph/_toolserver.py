"""The tools of a joined MCP server."""

import asyncio
import contextvars
import json
from typing import Any

from langchain_core.tools import BaseTool, ToolException

from .._adapter import host
from .._adapter.records import digest
from .._adapter.toolserver import ServerTool, ToolServer
from ..errors import InvalidArgument
from ._graph import running
from ._nodes import Nodes
from ._toolnodes import tool_children

_tool_id = contextvars.ContextVar("the model's id of the tool call", default="")


async def tools(address: str, *, prefix: str = "") -> list[BaseTool]:
    """Returns the tools of a joined MCP server. Each use is a `Call.tool`.

    The list belongs to a call, so await it in an async function that builds the graph, and serve
    that function.

    The model reads a result's text and `structuredContent`, but no images.

    Args:
        prefix: Begins each tool's name, to keep the tools of two servers apart.
    """
    server = ToolServer(address, prefix)
    return [_Tool(server, tool) for tool in (await server.tools(_running().call)).values()]


class _Tool(BaseTool):
    """A `StructuredTool` would take an argument called `config` for its own."""

    _server: ToolServer
    _tool: ServerTool

    def __init__(self, server: ToolServer, tool: ServerTool) -> None:
        super().__init__(name=tool.name, description=tool.description, args_schema=tool.schema)
        self._server, self._tool, self.handle_tool_error = server, tool, True

    def run(self, *args: Any, **options: Any) -> Any:
        _tool_id.set(options.get("tool_call_id") or "")
        return super().run(*args, **options)

    async def arun(self, *args: Any, **options: Any) -> Any:
        _tool_id.set(options.get("tool_call_id") or "")
        return await super().arun(*args, **options)

    async def _arun(self, /, **arguments: Any) -> str:
        nodes = _running()
        node, same = nodes.current(), digest(self.name, json.dumps(arguments, sort_keys=True))
        node.requests[same] += 1
        occasion = digest(node.task_id, same, node.requests[same])
        tool_children.get([]).append(occasion)
        async with nodes.awaiting_child(node, relay=False):
            text, failed = await self._server.use(
                nodes.call, self._tool, arguments, occasion, _tool_id.get()
            )
        if failed:
            raise ToolException(text)
        return text

    def _run(self, /, **arguments: Any) -> str:
        loop = host.loop_of(_running().call)
        if asyncio._get_running_loop() is loop:
            raise InvalidArgument("an async node must run this tool with ainvoke, not with invoke")
        return asyncio.run_coroutine_threadsafe(self._arun(**arguments), loop).result()


def _running() -> Nodes:
    if nodes := running.get():
        return nodes
    raise InvalidArgument(
        "these tools need a call: await them in an async function that builds the graph, "
        "and pass that function to aether.langgraph.run"
    )
