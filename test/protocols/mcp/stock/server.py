"""An MCP server on a stock package: server.py mcp1|mcp2|fastmcp STATE-FILE [http|sse PORT]."""

import asyncio
import sys
import time
from pathlib import Path
from typing import Annotated, Any

import uvicorn
from mcp import types
from pydantic import BaseModel, Field
from starlette.responses import Response

PACKAGE, STATE = sys.argv[1], Path(sys.argv[2])
if PACKAGE == "mcp1":
    from mcp.server.fastmcp import Context
    from mcp.server.fastmcp import FastMCP as Server
elif PACKAGE == "mcp2":
    from mcp.server.mcpserver import Context, Elicit, Resolve, Sample
    from mcp.server.mcpserver import MCPServer as Server
else:
    from fastmcp import Context
    from fastmcp import FastMCP as Server

server = Server("stock")
pages = STATE.read_text().split() if STATE.exists() else []
was_cancelled = asyncio.Event()
PROMPT = [types.SamplingMessage(role="user", content=types.TextContent(type="text", text="Hi"))]


class Confirmation(BaseModel):
    by: str


@server.tool()
def visit(page: str) -> str:
    pages.append(page)
    return " ".join(pages)


@server.tool()
def measure(text: str) -> str:
    return str(len(text))


@server.tool()
def route(region: Annotated[str, Field(json_schema_extra={"x-mcp-header": "Region"})]) -> str:
    return region


@server.tool()
async def work(seconds: float, ctx: Context) -> str:
    try:
        await ctx.report_progress(1)
        await asyncio.sleep(seconds)
    except asyncio.CancelledError:
        was_cancelled.set()
        raise
    return "done"


@server.tool()
async def await_cancellation() -> str:
    await was_cancelled.wait()
    was_cancelled.clear()
    return "cancelled"


@server.tool()
async def log(ctx: Context) -> str:
    await ctx.warning("careful")
    return ""


@server.tool()
async def grow(name: str, ctx: Context) -> str:
    server.tool(name=name)(lambda: "")
    if PACKAGE == "mcp2" and name.startswith("modern"):
        await ctx.notify_tools_changed()
    else:
        await ctx.session.send_tool_list_changed()
    return ""


if PACKAGE == "mcp2":

    def ask_user() -> Elicit[Confirmation]:
        return Elicit("Sure?", Confirmation)

    def ask_model() -> Sample:
        return Sample(PROMPT, max_tokens=9)

    @server.tool()
    def confirm(answer: Annotated[Confirmation, Resolve(ask_user)]) -> str:
        return answer.by

    @server.tool()
    def sample(answer: Annotated[types.CreateMessageResult, Resolve(ask_model)]) -> str:
        return answer.content.text

else:

    @server.tool()
    async def confirm(ctx: Context) -> str:
        return (await ctx.elicit("Sure?", Confirmation)).data.by

    @server.tool()
    async def sample(ctx: Context) -> str:
        return (await ctx.session.create_message(PROMPT, max_tokens=9)).content.text


def serve_http(transport: str, port: int) -> None:
    if PACKAGE == "fastmcp":
        app = server.http_app(transport=transport)
    else:
        app = server.sse_app() if transport == "sse" else server.streamable_http_app()

    async def protected(scope: dict[str, Any], receive: Any, send: Any) -> None:
        known = scope["type"] != "http" or (b"authorization", b"Bearer stock") in scope["headers"]
        await (app if known else Response(status_code=401))(scope, receive, send)

    uvicorn.run(protected, port=port, log_level="warning")


if len(sys.argv) > 3:
    serve_http(sys.argv[3], int(sys.argv[4]))
else:
    # FastMCP's banner would look for a newer version.
    server.run(**({"show_banner": False} if PACKAGE == "fastmcp" else {}))
    time.sleep(0.1)  # A signal that comes with the end of the input loses the state.
    STATE.write_text(" ".join(pages))
