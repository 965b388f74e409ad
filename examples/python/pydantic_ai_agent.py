r"""A Pydantic AI agent with a tool, which streams its answer and remembers the conversation.

It runs on Pydantic AI's test model, which calls each tool and repeats the results, so it needs no
API key. Pass another model to `main`.

    pip install pydantic-ai-slim
    export AETHER_TOKEN=$(bin/gateway token create --kind agent \
        --workspace demo --impl support --spec 1)
    python examples/python/pydantic_ai_agent.py
"""

import asyncio

from pydantic_ai import Agent, RunContext
from pydantic_ai.messages import ModelMessage, ModelRequest, ModelResponse, TextPart, UserPromptPart
from pydantic_ai.models import Model
from pydantic_ai.models.test import TestModel

import aether

agent = Agent(deps_type=aether.Call, instructions="Answer questions about the caller's orders.")


@agent.tool
async def open_orders(context: RunContext[aether.Call]) -> int:
    """Counts the caller's open orders."""
    call = context.deps
    await call.write_data({"tool": "open_orders", "caller": call.caller}, name="activity")
    return 2


def convert(message: aether.ChatMessage) -> ModelMessage:
    if message.role == "caller":
        return ModelRequest([UserPromptPart(message.text)])
    return ModelResponse([TextPart(message.text)])


async def main(model: Model | str):
    async with aether.connect(agent="demo/support/1") as client:

        @client.serve(concurrency=8)
        async def support(call: aether.Call):
            history = [convert(message) for message in await call.history()]
            async with agent.run_stream(
                call.text, model=model, deps=call, message_history=history
            ) as run:
                # The SDK coalesces the tokens itself.
                async for token in run.stream_text(delta=True, debounce_by=None):
                    await call.write(token)

        await client.run()


if __name__ == "__main__":
    asyncio.run(main(TestModel()))
