"""The shared stories for the OpenAI Agents SDK, on worker processes that get SIGKILL.

A worker is killed once in each request to the model, and wherever the story replaces it.
"""

import asyncio
import contextlib
import json
import multiprocessing
import os
import signal
import threading
from collections.abc import AsyncIterator
from typing import Any

import agents
import openai_worker
import pytest
import test_attachments as attachments
import test_chat_completions as chat_completions
import test_memory as memory
from agents.tool_context import ToolContext
from chats import RATE_LIMIT, STOP, Served, bank
from scripted_model import Response, use
from stage import Stage
from test_approvals import reviewed_openai_agent

import aether
from aether._adapter.opentools import UNKNOWN
from world import asked, forever, outline, read_until, until

OPENAI = "openai_agents"
STORIES = [
    (attachments.test_model_gets_text_images_and_the_names_of_other_files, [Stage.openai_agent]),
]
if os.environ.get("AETHER_TEST_LONG"):
    STORIES += [
        (memory.test_payment_outlives_its_turn, [OPENAI, RATE_LIMIT]),
        (memory.test_payment_outlives_its_turn, [OPENAI, STOP]),
        (memory.test_message_at_an_approval_ends_that_call, [OPENAI]),
        (memory.test_approved_tool_that_fails_may_have_run, [OPENAI]),
        (memory.test_model_sees_the_text_that_stop_cut_off, [OPENAI]),
        (memory.test_managers_late_approval_erases_no_turn, [OPENAI]),
        *((memory.test_disturbed_chat_equals_its_control, [OPENAI, seed]) for seed in range(2)),
        (chat_completions.test_a_conversation_with_an_approval, [reviewed_openai_agent, "stored"]),
        (chat_completions.test_a_conversation_with_an_approval, [reviewed_openai_agent, ""]),
    ]

# A new interpreter would take seconds to import the framework.
PROCESSES = multiprocessing.get_context("forkserver")
PROCESSES.set_forkserver_preload(["agents", "grpc", "openai.resources.chat"])


class Workers:
    """Stands in for `Stage.serve`, and runs one process at a time."""

    def __init__(self, stage: Stage) -> None:
        self.kills = 0
        self.tool_port = 0
        self._stage = stage
        self._process: Any = None
        self._ready, self._ready_writer = PROCESSES.Pipe(duplex=False)
        self._lock = threading.RLock()
        self._spares_request = False
        self._running_tools: list[Any] = []

    async def serve(self, agent: agents.Agent, **options: Any) -> str:
        world, url = self._stage.world, self._stage.model.url
        self._tools = {tool.name: tool for tool in agent.tools}
        self._arguments = (
            openai_worker.describe(agent),
            url,
            self.tool_port,
            world.agent_options(),
            options,
        )
        self.replace()
        assert await asyncio.to_thread(self._ready.poll, 120), "no worker has ever connected"
        return world.agent_address()

    def replace(self) -> None:
        with self._lock:
            self._kill()
            self._process = PROCESSES.Process(
                target=openai_worker.main, args=(self._ready_writer, *self._arguments)
            )
            self._process.start()

    def admits_request(self) -> bool:
        """Kills a worker at its first try. The control runs before there is a worker."""
        with self._lock:
            if self._process is None or self._spares_request:
                self._spares_request = False
                return True
            self._spares_request = True
            self.replace()
            return False

    async def run_tool(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._running_tools.append(asyncio.current_task())
        with contextlib.closing(writer), contextlib.suppress(asyncio.CancelledError):
            try:
                name, arguments = json.loads(await reader.readline())
                context = ToolContext(
                    None, tool_name=name, tool_call_id="1", tool_arguments=arguments
                )
                outcome = {"result": await self._tools[name].on_invoke_tool(context, arguments)}
            except Exception as error:
                outcome = {"error": str(error)}
            writer.write(json.dumps(outcome).encode())

    def close(self) -> None:
        for task in self._running_tools:
            task.cancel()
        with self._lock:
            self._kill()

    def _kill(self) -> None:
        process, self._process = self._process, None
        if process is not None:
            process.kill()
            process.join()
            assert process.exitcode == -signal.SIGKILL
            self.kills += 1


@pytest.fixture
async def workers(stage: Stage) -> AsyncIterator[Workers]:
    workers = Workers(stage)
    async with await asyncio.start_server(workers.run_tool, "127.0.0.1") as server:
        workers.tool_port = server.sockets[0].getsockname()[1]
        stage.serve, stage.model.admits_request = workers.serve, workers.admits_request
        yield workers
        workers.close()


@pytest.mark.parametrize(("story", "arguments"), STORIES)
async def test_shared_story(stage: Stage, workers: Workers, story: Any, arguments: Any) -> None:
    await story(stage, *arguments)
    assert workers.kills >= len(stage.model.requests) > 0


async def test_text_approval_and_usage_count_once(stage: Stage, workers: Workers) -> None:
    stage.model.play([use("wire", "Wait.", amount=9), Response("Lost", stalls=True), "Done."])
    user = await stage.world.user()
    answer = await user.call(await stage.serve(bank(stage, OPENAI)), "Wire.")
    tool_call = (await asked(answer)).data["tool_call"]
    workers.replace()
    await answer.reply("approve")
    await read_until(answer, "Lost")
    workers.replace()
    assert (await answer.text(), stage.paid) == ("Wait.\n\nDone.", [9])
    result = {"id": tool_call["id"], "result": "paid 9"}
    assert await outline(user, answer) == ["Wait.", tool_call, result, "\n\nDone."]
    events = [event async for event in await user.attach(answer.id) if not event.origin_seq]
    assert [e.json()["input_tokens"] for e in events if e.media_type == aether.USAGE] == [10, 10]


async def test_stop_after_a_kill_amid_tools(stage: Stage, workers: Workers) -> None:
    async def refund() -> str:
        """Never ends."""
        return await forever()

    async def is_stored() -> bool:
        return "paid 500" in await stage.world.command("calls", "steps", answer.id)

    chat = await Served(stage, bank(stage, OPENAI, refund)).start()
    answer = await chat.send("Pay.", Response(tools=[*memory.PAY.tools, ("refund", {})]))
    async for event in answer:
        if event.media_type == aether.TOOL_RESULT:
            break
    await until(is_stored)  # The event may be a preview.
    workers.replace()
    await answer.cancel()
    await chat.say("Did it work?", "Partly.")
    assert memory.last_prompt(stage) == ["Pay.", "paid 500", UNKNOWN, "Did it work?"]
    assert stage.paid == [500]
