"""A worker process for an OpenAI agent. The bodies of its tools run in the test's process."""

import asyncio
import functools
import json
import ssl
from typing import Any

import agents
from openai import AsyncOpenAI, DefaultAsyncHttpxClient

import aether
import aether.openai_agents


def describe(agent: agents.Agent) -> dict[str, Any]:
    fields = ("name", "description", "params_json_schema", "needs_approval")
    tools = [{field: getattr(tool, field) for field in fields} for tool in agent.tools]
    return {"instructions": agent.instructions, "tools": tools}


def main(
    ready: Any, described: Any, model_url: str, tool_port: int, connection: Any, options: Any
) -> None:
    async def invoke(name: str, _: object, arguments: str) -> str:
        reader, writer = await asyncio.open_connection("127.0.0.1", tool_port)
        writer.write(json.dumps([name, arguments]).encode() + b"\n")
        outcome = json.loads(await reader.read())
        writer.close()
        if "error" in outcome:
            raise RuntimeError(outcome["error"])
        return outcome["result"]

    async def serve() -> None:
        http = DefaultAsyncHttpxClient(
            trust_env=False, verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        )
        openai = AsyncOpenAI(base_url=model_url, api_key="none", http_client=http)
        tools = [
            agents.FunctionTool(**tool, on_invoke_tool=functools.partial(invoke, tool["name"]))
            for tool in described["tools"]
        ]
        model = agents.OpenAIChatCompletionsModel("main", openai)
        agent = agents.Agent(
            "main", instructions=described["instructions"], model=model, tools=tools
        )
        client = await aether.connect(**connection, connect_timeout=60, wait_for_identity=60)
        aether.openai_agents.serve(client, agent, **options)
        ready.send(True)
        await asyncio.Event().wait()

    asyncio.run(serve())
