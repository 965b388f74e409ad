"""The tools of a joined MCP server."""

import json
from typing import Any, NoReturn

from agents import FunctionTool

from .._adapter.records import digest
from .._adapter.toolserver import ServerTool, ToolServer
from ..errors import InvalidArgument
from ._history import output_of
from ._steps import Run, running
from ._tools import _ChildTool


class _AllTools(FunctionTool):
    """Stands for a server's tools until a call lists them."""

    server: ToolServer


def tools(address: str, *, prefix: str = "") -> FunctionTool:
    """Returns the tools of a joined MCP server, as one item of `tools`. Each use is a `Call.tool`.

    The model reads a result's text and `structuredContent`, but no images.

    Args:
        prefix: Begins each tool's name, to keep the tools of two servers apart.
    """
    all_tools = _AllTools(f"tools_{digest(address, prefix)}", "", {}, _reject)
    all_tools.server = ToolServer(address, prefix)
    return all_tools


async def with_server_tools(run: Run, agent_tools: list[Any]) -> list[Any]:
    """Replaces each result of `tools` by the tools of its server."""
    replaced = []
    for item in agent_tools:
        if isinstance(item, _AllTools):
            with run.journal.failing_turn():
                listed = await item.server.tools(run.journal.call)
            replaced += [_child_tool(item.server, tool) for tool in listed.values()]
        else:
            replaced.append(item)
    return replaced


def _child_tool(server: ToolServer, tool: ServerTool) -> Any:
    async def use(_: object, encoded: str) -> str:
        run = running.get() or _reject()
        try:
            arguments = json.loads(encoded or "{}")
        except ValueError:
            arguments = None
        with run.journal.failing_turn():
            call, occasion = run.journal.call, run.key("child")
            return output_of(*await server.use(call, tool, arguments, occasion, run.tool_id))

    return _ChildTool(tool.name, tool.description, tool.schema, use, strict_json_schema=False)


def _reject(*_: object) -> NoReturn:
    raise InvalidArgument("these tools work only in an agent that aether.openai_agents serves")
