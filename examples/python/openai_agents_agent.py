"""An agent of the OpenAI Agents SDK, with tokens, tool events, an approval and a history.

It survives a crash without repeating a finished tool. These commands use the mock model:

    pip install './sdk/python[openai-agents]'
    python examples/python/mock_model.py &
    export OPENAI_BASE_URL=http://127.0.0.1:8100/v1 OPENAI_API_KEY=none MODEL=mock
    bin/gateway run --as tb::demo::refunds -- python examples/python/openai_agents_agent.py
"""

import os

import agents

import aether.openai_agents

MODEL = os.environ["MODEL"]

agents.set_tracing_disabled(True)  # The default exporter sends each conversation to OpenAI.
agents.set_default_openai_api("chat_completions")


@agents.function_tool(needs_approval=True)
def refund(order: str) -> str:
    """Refunds an order."""
    return f"Refunded {order}."


agent = agents.Agent(name="refunds", model=MODEL, tools=[refund])

if __name__ == "__main__":
    aether.openai_agents.run(agent)
