"""One agent in each Python framework. `say` runs it alone, and approves what it asks."""

import asyncio
import dataclasses
import ssl
from pathlib import Path
from typing import Any

import agents
from anthropic import AsyncAnthropic
from langchain.agents import create_agent
from langchain.agents.middleware import HumanInTheLoopMiddleware
from langchain_anthropic import ChatAnthropic
from langchain_openai import ChatOpenAI
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.types import Command
from openai import AsyncOpenAI, DefaultAsyncHttpxClient
from pydantic_ai import Agent, DeferredToolRequests, DeferredToolResults, RunUsage, Tool
from pydantic_ai.models.anthropic import AnthropicModel
from pydantic_ai.models.openai import OpenAIChatModel, OpenAIResponsesModel
from pydantic_ai.providers.anthropic import AnthropicProvider
from pydantic_ai.providers.openai import OpenAIProvider

import aether
import aether.langgraph
import aether.openai_agents
import aether.pydantic_ai


@dataclasses.dataclass
class Settings:
    framework: str
    api: str
    origin: str
    ledger: str
    """The file to which the tool adds a line for each refund."""
    needs_approval: bool = False
    padding: str = ""
    """Follows the tool's result."""


@dataclasses.dataclass
class Turn:
    text: str
    tokens: int
    approvals: int


class PythonAgent:
    adapter: Any

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        no_certificates = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.http = DefaultAsyncHttpxClient(trust_env=False, verify=no_certificates)
        self.openai = AsyncOpenAI(
            base_url=f"{settings.origin}/v1", api_key="none", http_client=self.http
        )
        self.history: list[Any] = []
        self.agent = self.build()

    def build(self) -> Any:
        raise NotImplementedError

    def refund(self, order: str) -> str:
        """Refunds an order."""
        with Path(self.settings.ledger).open("a") as ledger:
            print(order, file=ledger)
        return f"Order {order} is refunded.{self.settings.padding}"

    async def close(self) -> None:
        await self.http.aclose()


class PydanticAI(PythonAgent):
    adapter = aether.pydantic_ai

    def build(self) -> Any:
        if self.settings.api == "messages":
            client = AsyncAnthropic(
                base_url=self.settings.origin, api_key="none", http_client=self.http
            )
            provider = AnthropicProvider(anthropic_client=client)
            model = AnthropicModel("small", provider=provider, settings={"max_tokens": 96})
        else:
            kind = OpenAIChatModel if self.settings.api == "chat" else OpenAIResponsesModel
            model = kind("small", provider=OpenAIProvider(openai_client=self.openai))
        tool = Tool(self.refund, requires_approval=self.settings.needs_approval)
        return Agent(model, tools=[tool])

    async def say(self, text: str) -> Turn:
        usage, approvals = RunUsage(), {}
        options = {"output_type": [str, DeferredToolRequests], "usage": usage}
        result = await self.agent.run(text, message_history=self.history, **options)
        if isinstance(result.output, DeferredToolRequests):
            approvals = {call.tool_call_id: True for call in result.output.approvals}
            options["deferred_tool_results"] = DeferredToolResults(approvals=approvals)
            result = await self.agent.run(message_history=result.all_messages(), **options)
        self.history = result.all_messages()
        return Turn(result.output, usage.total_tokens, len(approvals))


class LangGraph(PythonAgent):
    adapter = aether.langgraph

    def build(self) -> Any:
        options = {"model": "small", "api_key": "none"}
        if self.settings.api == "messages":
            model = ChatAnthropic(base_url=self.settings.origin, max_tokens=96, **options)
        else:
            options |= {"base_url": str(self.openai.base_url), "http_async_client": self.http}
            model = ChatOpenAI(use_responses_api=self.settings.api == "responses", **options)
        review = HumanInTheLoopMiddleware({"refund": self.settings.needs_approval})
        return create_agent(model, [self.refund], middleware=[review])

    async def say(self, text: str) -> Turn:
        graph = self.agent.copy({"checkpointer": InMemorySaver()})
        config = {"configurable": {"thread_id": "turn"}}
        state = await graph.ainvoke({"messages": [*self.history, ("user", text)]}, config)
        if approvals := state.get("__interrupt__", []):
            approve = Command(resume={"decisions": [{"type": "approve"}]})
            state = await graph.ainvoke(approve, config)
        added, self.history = state["messages"][len(self.history) :], state["messages"]
        tokens = sum(m.usage_metadata["total_tokens"] for m in added if m.type == "ai")
        return Turn(added[-1].text, tokens, len(approvals))


class OpenAIAgents(PythonAgent):
    adapter = aether.openai_agents

    def build(self) -> Any:
        kinds = {
            "chat": agents.OpenAIChatCompletionsModel,
            "responses": agents.OpenAIResponsesModel,
        }
        model = kinds[self.settings.api]("small", self.openai)
        tool = agents.function_tool(self.refund, needs_approval=self.settings.needs_approval)
        return agents.Agent("shop", model=model, tools=[tool])

    async def say(self, text: str) -> Turn:
        items = [*self.history, {"role": "user", "content": text}]
        result = await agents.Runner.run(self.agent, items)
        if approvals := result.interruptions:
            state = result.to_state()
            state.approve(*approvals)
            result = await agents.Runner.run(self.agent, state)
        self.history = result.to_input_list()
        return Turn(result.final_output, result.context_wrapper.usage.total_tokens, len(approvals))


AGENTS = {"pydantic_ai": PydanticAI, "langgraph": LangGraph, "openai_agents": OpenAIAgents}


def serve(settings: Settings, connection: dict[str, str]) -> None:
    """The main function of a worker process."""

    async def main() -> None:
        built = AGENTS[settings.framework](settings)
        async with aether.connect(**connection, connect_timeout=60) as client:
            built.adapter.serve(client, built.agent)
            await client.run()

    asyncio.run(main())
