"""Runs an agent alone, as the control, and as a worker process of the gateway."""

import asyncio
import contextlib
import dataclasses
import json
import multiprocessing
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import python_agents
from python_agents import Settings, Turn

import aether
from world import World

# A new interpreter would take seconds to import the frameworks.
PROCESSES = multiprocessing.get_context("forkserver")
PROCESSES.set_forkserver_preload(
    [
        "agents",
        "grpc",
        "langchain.agents",
        "langchain_anthropic",
        "langchain_openai",
        "openai.resources",
        "pydantic_ai.models.anthropic",
        "pydantic_ai.models.openai",
    ]
)


class NodeAgent:
    """Has the methods of a Python agent, for a process of ai_agent.mjs."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        self._process = process

    async def say(self, text: str) -> Turn:
        self._process.stdin.write(f"{text}\n".encode())
        try:
            outcome = json.loads(await self._process.stdout.readline())
        except asyncio.CancelledError:
            self._process.stdin.write(b"stop\n")
            await self._process.stdout.readline()
            raise
        if "error" in outcome:
            raise RuntimeError(outcome["error"])
        return Turn(**outcome)

    async def close(self) -> None:
        self._process.kill()
        await self._process.communicate()


class Players:
    def __init__(self, world: World, user: aether.Client, settings: Settings, bundle: Path) -> None:
        self.settings = settings
        self._world = world
        self._user = user
        self._bundle = bundle

    @contextlib.asynccontextmanager
    async def alone(self) -> AsyncIterator[Any]:
        """Yields a chat with the framework alone. It forgets a turn that does not complete."""
        if self.settings.framework == "ai_sdk":
            agent = NodeAgent(await self._node(stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        else:
            agent = python_agents.AGENTS[self.settings.framework](self.settings)
        try:
            yield agent
        finally:
            await agent.close()

    @contextlib.asynccontextmanager
    async def worker(self) -> AsyncIterator[None]:
        """Runs a worker process, and ends it with SIGKILL."""
        gateway, workspace = self._world.gateway, self._world.name
        token = gateway.token(kind="task", workspaces=[workspace], impl="pool")
        async with contextlib.AsyncExitStack() as stack:
            if self.settings.framework == "ai_sdk":
                pool = {"workspace": workspace, "implementation": "pool"}
                connection = {"url": f"http://{gateway.http_addr}", "token": token, "worker": pool}
                process = await self._node(json.dumps(connection))
                stack.push_async_callback(process.wait)
            else:
                connection = {"addr": gateway.addr, "token": token, "worker": f"{workspace}/pool"}
                process = PROCESSES.Process(
                    target=python_agents.serve, args=(self.settings, connection)
                )
                await asyncio.to_thread(process.start)
                stack.callback(process.join)
            stack.callback(process.kill)
            yield

    async def call(self, text: str) -> aether.Answer:
        return await self._user.call(self._world.pool, text, context_id="chat")

    async def finish(self, answer: aether.Answer) -> Turn:
        """Waits for the end of a call, and returns what the gateway has stored of it."""
        text = await answer.text()
        events = [event async for event in await self._user.attach(answer.id)]
        reports = [event.json() for event in events if event.media_type == aether.USAGE]
        tokens = sum(report["input_tokens"] + report["output_tokens"] for report in reports)
        return Turn(text, tokens, len({event.question for event in events if event.question}))

    async def say(self, text: str) -> Turn:
        return await self.finish(await self.call(text))

    def refunds(self) -> list[str]:
        """Returns the orders that the control and the workers have refunded."""
        return Path(self.settings.ledger).read_text().splitlines()

    async def _node(self, *args: str, **pipes: int) -> asyncio.subprocess.Process:
        settings = json.dumps(dataclasses.asdict(self.settings))
        return await asyncio.create_subprocess_exec("node", self._bundle, settings, *args, **pipes)
