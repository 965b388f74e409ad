"""A worker process with a shop's assistant, which can also call itself."""

import asyncio
import importlib
import logging
import ssl
from typing import Any

import agents
from langchain.agents import create_agent
from langchain_openai import ChatOpenAI
from openai import AsyncOpenAI, DefaultAsyncHttpxClient
from pydantic_ai import Agent
from pydantic_ai.models.openai import OpenAIChatModel
from pydantic_ai.providers.openai import OpenAIProvider

import aether


def build(adapter: Any, openai: AsyncOpenAI, workspace: str) -> Any:
    crm = f"ag::{workspace}::crm::1"
    others = [adapter.tool(f"ag::{workspace}::{name}::1") for name in ("bot", "billing", "crm")]
    if adapter.__name__ == "aether.pydantic_ai":
        model = OpenAIChatModel("main", provider=OpenAIProvider(openai_client=openai))
        return Agent(model, tools=others, toolsets=[adapter.tools(crm)])
    if adapter.__name__ == "aether.openai_agents":
        completions = agents.OpenAIChatCompletionsModel("main", openai)
        return agents.Agent("main", model=completions, tools=[*others, adapter.tools(crm)])
    clients = {"root_async_client": openai, "async_client": openai.chat.completions}
    chat = ChatOpenAI(model="main", base_url=str(openai.base_url), api_key="none", **clients)

    async def graph() -> Any:
        return create_agent(chat, [*others, *await adapter.tools(crm)])

    return graph


async def serve(framework: str, model_url: str, workspace: str, connection: Any) -> None:
    adapter = importlib.import_module(f"aether.{framework}")
    http = DefaultAsyncHttpxClient(trust_env=False, verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    options = {"connect_timeout": 60, "wait_for_identity": 60, "max_backoff": 0.2}
    async with (
        AsyncOpenAI(base_url=model_url, api_key="none", http_client=http) as openai,
        aether.connect(**connection, **options, min_backoff=0.01) as client,
    ):
        adapter.serve(client, build(adapter, openai, workspace))
        await asyncio.Event().wait()


def main(*arguments: Any) -> None:
    logging.basicConfig()
    asyncio.run(serve(*arguments))
