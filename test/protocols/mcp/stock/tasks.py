"""A stdio server on mcp 1.x whose tool runs as a task."""

import asyncio
from typing import Any

from mcp import types
from mcp.server import Server
from mcp.server.stdio import stdio_server

server = Server("tasks")
server.experimental.enable_tasks()


@server.list_tools()
async def list_tools() -> list[types.Tool]:
    execution = types.ToolExecution(taskSupport="required")
    return [types.Tool(name="report", inputSchema={"type": "object"}, execution=execution)]


async def report(task: Any) -> types.CallToolResult:
    return types.CallToolResult(content=[types.TextContent(type="text", text="written")])


@server.call_tool()
async def call_tool(name: str, arguments: dict[str, Any]) -> types.CreateTaskResult:
    return await server.request_context.experimental.run_task(report)


async def main() -> None:
    async with stdio_server() as (read, write):
        await server.run(read, write, server.create_initialization_options())


asyncio.run(main())
