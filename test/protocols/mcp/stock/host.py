"""A host on the installed mcp package: host.py STEP,... URL|COMMAND...

It prints what each step observes. Without the variable TOKEN, it signs in by OAuth.
"""

import asyncio
import os
import sys
import uuid
from contextlib import AsyncExitStack
from typing import Any

import mcp
from mcp import types
from mcp.client.auth import OAuthClientProvider
from mcp.client.sse import sse_client
from mcp.client.stdio import StdioServerParameters, stdio_client
from mcp.client.streamable_http import streamable_http_client
from mcp.shared import auth

V2 = hasattr(mcp, "Client")
if V2:
    import httpx2 as httpx
else:
    import httpx
Rejected = mcp.MCPError if V2 else mcp.McpError


class SignIn:
    """The storage and the browser of an OAuth client."""

    async def get_tokens(self) -> None: ...

    async def get_client_info(self) -> None: ...

    async def set_tokens(self, tokens: Any) -> None: ...

    async def set_client_info(self, info: Any) -> None: ...

    async def open(self, url: str) -> None:
        async with httpx.AsyncClient() as browser:
            self.answer = httpx.URL((await browser.get(url)).headers["location"]).params

    async def code(self) -> Any:
        code, state = self.answer["code"], self.answer["state"]
        return auth.AuthorizationCodeResult(code=code, state=state) if V2 else (code, state)


async def transport(target: str, *args: str) -> Any:
    if args:
        return stdio_client(StdioServerParameters(command=target, args=list(args)))
    if token := os.environ.get("TOKEN"):
        options = {"headers": {"Authorization": "Bearer " + token}}
    else:
        user, about = (
            SignIn(),
            auth.OAuthClientMetadata(redirect_uris=["http://127.0.0.1/callback"]),
        )
        options = {"auth": OAuthClientProvider(target, about, user, user.open, user.code)}
    if target.endswith("/sse"):
        return sse_client(target, **options)
    # Like a proxy, the client ends a response that is idle for this long.
    idle = float(os.environ.get("IDLE_LIMIT", "120"))
    http = httpx.AsyncClient(timeout=idle, **options)
    if "SIGN_IN_FIRST" in os.environ:  # The client signs in at most once for each request.
        assert (await http.post(target)).status_code == 403
    return streamable_http_client(target, http_client=http)


class Host:
    def __init__(self) -> None:
        self.logs: asyncio.Queue[Any] = asyncio.Queue()
        self.reports: asyncio.Queue[float] = asyncio.Queue()
        self.changed = asyncio.Event()

    async def connect(self, stack: AsyncExitStack, wire: Any) -> None:
        callbacks = {
            "elicitation_callback": self.on_question,
            "sampling_callback": self.on_prompt,
            "logging_callback": self.logs.put,
            "message_handler": self.on_message,
        }
        if V2:
            client = mcp.Client(wire, log_level="info", **callbacks)
            self.client = await stack.enter_async_context(client)
        else:
            read, write, *_ = await stack.enter_async_context(wire)
            session = mcp.ClientSession(read, write, **callbacks)
            self.client = await stack.enter_async_context(session)
            await session.initialize()

    async def on_question(self, *_: Any) -> types.ElicitResult:
        return types.ElicitResult(action="accept", content={"by": "the user"})

    async def on_prompt(self, *_: Any) -> types.CreateMessageResult:
        text = types.TextContent(type="text", text="the model")
        return types.CreateMessageResult(role="assistant", model="none", content=text)

    async def on_message(self, message: Any) -> None:
        if isinstance(getattr(message, "root", message), types.ToolListChangedNotification):
            self.changed.set()

    async def on_progress(self, progress: float, *_: Any) -> None:
        self.reports.put_nowait(progress)

    async def call(self, tool: str, progress: Any = None, **arguments: Any) -> str:
        result = await self.client.call_tool(tool, arguments, progress_callback=progress)
        return "".join(part.text for part in result.content)

    async def tools(self) -> list[str]:
        return sorted(tool.name for tool in (await self.client.list_tools()).tools)

    async def visit(self) -> str:
        return await self.call("visit", page="page")

    async def confirm(self) -> str:
        return await self.call("confirm")

    async def sample(self) -> str:
        return await self.call("sample")

    async def large(self) -> str:
        return await self.call("measure", text="x" * 2_000_000)

    async def silence(self) -> str:
        return await self.call("work", seconds=26)

    async def slow_ask(self) -> bool:
        return "working" in await self.call("ask", agent="billing", message="slow")

    async def header(self) -> str:
        await self.tools()
        return await self.call("route", region="süd")

    async def task(self) -> str:
        assert self.client.get_server_capabilities().tasks
        [tool] = (await self.client.list_tools()).tools
        tasks = self.client.experimental
        created = await tasks.call_tool_as_task(tool.name, {})
        result = await tasks.get_task_result(created.task.taskId, types.CallToolResult)
        return f"{tool.execution.taskSupport} {result.content[0].text}"

    async def prompts(self) -> int:
        try:
            return len((await self.client.list_prompts()).prompts)
        except Rejected as rejected:
            return rejected.error.code

    async def log(self) -> bool:
        await self.call("log")
        return "careful" in str((await self.logs.get()).data)

    async def progress(self) -> float:
        for _ in range(20):
            await self.call("work", self.on_progress, seconds=0)
        return sum([await self.reports.get() for _ in range(20)])

    async def cancel(self) -> str:
        call = asyncio.create_task(self.call("work", self.on_progress, seconds=600))
        await self.reports.get()
        call.cancel()
        if not V2:  # It neither notifies the server, nor has a public way to a request's id.
            params = types.CancelledNotificationParams(requestId=self.client._request_id - 1)
            notice = types.CancelledNotification(params=params)
            await self.client.send_notification(types.ClientNotification(notice))
        return await self.call("await_cancellation")

    async def grow(self) -> bool:
        name = uuid.uuid4().hex
        if V2 and self.client.protocol_version >= "2026":
            name = "modern" + name
            async with self.client.listen(tools_list_changed=True) as changes:
                await self.call("grow", name=name)
                await anext(aiter(changes))
        else:
            await self.call("grow", name=name)
            await self.changed.wait()
        return name in await self.tools()


async def main() -> None:
    host = Host()
    async with AsyncExitStack() as stack:
        await host.connect(stack, await transport(*sys.argv[2:]))
        for step in sys.argv[1].split(","):
            try:
                seen = await asyncio.wait_for(getattr(host, step)(), 60)
            except Exception as error:
                seen = repr(error)
            print(f"{step}: {seen}", flush=True)


asyncio.run(main())
