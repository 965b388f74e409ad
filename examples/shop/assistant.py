"""The agent with which users chat. It is the only one that they may call."""

import os
import sys
from typing import Any

import aether
import aether.pydantic_ai
from pydantic_ai import Agent, RunContext
from pydantic_ai.models import Model
from pydantic_ai.toolsets import AbstractToolset, ToolsetTool

import product
import reminders
import scripted_model
import settings

TOOLS = {
    company: aether.pydantic_ai.tools(settings.tools_address(company))
    for company in settings.COMPANIES
}


def company_of_caller(call: aether.Call) -> str:
    """The page calls as a user. A backend that calls for a person names an end user."""
    return settings.company_of(call.end_user or call.user)


class CompanyTools(AbstractToolset[aether.Call]):
    """Offers the model only the tools of the user's company. The run's `deps` is the call."""

    @property
    def id(self) -> None:
        return None

    async def get_tools(self, ctx: RunContext[aether.Call]) -> dict[str, ToolsetTool[Any]]:
        return await TOOLS[company_of_caller(ctx.deps)].get_tools(ctx)

    async def call_tool(
        self, name: str, tool_args: dict[str, Any], ctx: RunContext[aether.Call], tool: Any
    ) -> Any:
        return await TOOLS[company_of_caller(ctx.deps)].call_tool(name, tool_args, ctx, tool)


def choose_model() -> Model | str:
    if os.environ.get("MODEL"):
        return os.environ["MODEL"]
    if os.environ.get("OPENAI_BASE_URL"):
        sys.exit("OPENAI_BASE_URL needs the name of its model: set MODEL=openai-chat:NAME.")
    if os.environ.get("ANTHROPIC_API_KEY"):
        return "anthropic:claude-sonnet-4-6"
    if os.environ.get("OPENAI_API_KEY"):
        return "openai-chat:gpt-5-mini"
    print("No model is set in .env, so the assistant uses the scripted model.", file=sys.stderr)
    return scripted_model.model


agent = Agent(
    choose_model(),
    deps_type=aether.Call,
    instructions=[product.INSTRUCTIONS, reminders.clock],
    toolsets=[CompanyTools(), reminders.tools],
)

if __name__ == "__main__":
    # The attempts outlast a restart of the model. They repeat no finished tool.
    aether.pydantic_ai.run(agent, deps=lambda call: call, attempts=6)
