"""A Pydantic AI agent that looks up facts."""

import os

from pydantic_ai import Agent

import aether.pydantic_ai

agent = Agent(f"openai-chat:{os.environ['MODEL']}", instructions="Answer from the archive.")


@agent.tool_plain
def search(query: str) -> str:
    """Searches the company's archive."""
    return "Sales rose by 12% in May."


aether.pydantic_ai.run(agent)
