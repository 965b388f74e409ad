"""A Pydantic AI agent with a tool, which streams its answer and remembers the conversation.

It runs on Pydantic AI's test model, which calls each tool and repeats the results, so it needs no
API key.

    pip install './sdk/python[pydantic-ai]'
    bin/gateway run --as tb::demo::support -- python examples/python/pydantic_ai_agent.py
"""

from pydantic_ai import Agent, RunContext
from pydantic_ai.models.test import TestModel

import aether.pydantic_ai

ORDERS = {"alice": 2}

agent = Agent(TestModel(), deps_type=str, instructions="Answer questions about the user's orders.")


@agent.tool
async def open_orders(context: RunContext[str]) -> int:
    """Counts the user's open orders."""
    return ORDERS.get(context.deps, 0)


if __name__ == "__main__":
    aether.pydantic_ai.run(agent, deps=lambda call: call.user)
