"""The agent of shop/adapters.py for the OpenAI Agents SDK, with its adapter.

The fixtures hold conversations of this agent, so do not change it.
"""

import asyncio
import base64
import os
from collections.abc import AsyncIterator
from typing import Any

from agents import Agent, Model, ModelResponse, function_tool, set_tracing_disabled
from openai.types.responses import Response, ResponseCompletedEvent

import aether
import aether.openai_agents

NEXT_TOOL = {"buy": "pay", "paid": "ship"}


def record(effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"openai: {effect}\n")


def as_text(content: Any) -> str:
    """Returns the text and the attachment of a request, or the result of a tool."""
    if isinstance(content, str):
        return content
    image = content[-1]["image_url"].partition(",")[2]
    return f"{content[0]['text']}+{base64.b64decode(image).decode()}"


def respond(items: list[Any]) -> dict[str, Any]:
    inputs = [item for item in items if item.get("role") == "user" or "output" in item]
    seen = [as_text(item.get("output") or item["content"]) for item in inputs]
    record(f"model after {seen[-1]}")
    if tool := NEXT_TOOL.get(seen[-1]):
        return {"type": "function_call", "call_id": tool, "name": tool, "arguments": "{}"}
    text = {"type": "output_text", "text": ",".join(seen), "annotations": []}
    message = {"type": "message", "id": f"m{len(seen)}", "role": "assistant", "status": "completed"}
    return {**message, "content": [text]}


class ScriptedModel(Model):
    async def get_response(self, *args: Any, **options: Any) -> ModelResponse:
        raise NotImplementedError("the adapter streams")

    async def stream_response(
        self, system_instructions: str | None, input: Any, *args: Any, **options: Any
    ) -> AsyncIterator[Any]:
        response = Response.construct(id="response", output=[respond(input)])
        yield ResponseCompletedEvent.construct(type="response.completed", response=response)


@function_tool
def pay() -> str:
    record("pay")
    return "paid"


@function_tool(needs_approval=True)
def ship() -> str:
    record("ship")
    return "shipped"


async def main() -> None:
    set_tracing_disabled(True)
    async with aether.connect(agent="acme/openai/1") as client:
        aether.openai_agents.serve(client, Agent("shop", model=ScriptedModel(), tools=[pay, ship]))
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
