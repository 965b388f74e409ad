"""The tools of a joined MCP server."""

from typing import Any

from pydantic_ai import AbstractToolset, RunContext, ToolDefinition, ToolsetTool
from pydantic_ai.exceptions import ToolFailed
from pydantic_core import SchemaValidator, core_schema

from .._adapter.toolserver import ToolServer
from .._worker.call import Call
from ..errors import InvalidArgument
from ._durability import running

_ANY_OBJECT = SchemaValidator(core_schema.dict_schema())


def tools(address: str, *, prefix: str = "") -> AbstractToolset[Any]:
    """Returns the tools of a joined MCP server, for `toolsets`. Each use is a `Call.tool`.

    The model reads a result's text and `structuredContent`, but no images.

    Args:
        prefix: Begins each tool's name, to keep the tools of two servers apart.
    """
    return _Toolset(ToolServer(address, prefix))


class _Toolset(AbstractToolset[Any]):
    """Pydantic AI makes no steps for a toolset of another class, so a call can wait in it."""

    def __init__(self, server: ToolServer) -> None:
        self._server = server

    @property
    def id(self) -> None:
        return None

    async def get_tools(self, ctx: RunContext[Any]) -> dict[str, ToolsetTool[Any]]:
        return {
            name: ToolsetTool(
                toolset=self,
                tool_def=ToolDefinition(
                    name=name, description=tool.description, parameters_json_schema=tool.schema
                ),
                max_retries=ctx.max_retries,
                args_validator=_ANY_OBJECT,
            )
            for name, tool in (await self._server.tools(_call())).items()
        }

    async def call_tool(
        self, name: str, tool_args: dict[str, Any], ctx: RunContext[Any], tool: ToolsetTool[Any]
    ) -> str:
        listed, occasion = await self._server.tools(_call()), f"{ctx.run_step} {ctx.tool_call_id}"
        tool_id = ctx.tool_call_id or ""
        text, failed = await self._server.use(_call(), listed[name], tool_args, occasion, tool_id)
        if failed:
            raise ToolFailed(text)
        return text


def _call() -> Call:
    if journal := running.get():
        return journal.call
    raise InvalidArgument("these tools work only in an agent that aether.pydantic_ai serves")
