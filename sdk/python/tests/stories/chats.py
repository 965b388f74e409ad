"""A chat whose turns fail, stop or are edited: on each framework alone, and on the gateway."""

import asyncio
import contextlib
import functools
import uuid
from collections.abc import Awaitable, Callable
from typing import Any

import agents
import openai
from langchain.agents import create_agent
from langchain_core.messages import ToolMessage
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.types import Command
from pydantic_ai import (
    Agent,
    DeferredToolRequests,
    DeferredToolResults,
    ModelHTTPError,
    ModelRequest,
    Tool,
    ToolReturnPart,
    capture_run_messages,
)
from scripted_model import Response
from stage import Decide, Stage, state_after

import aether
from aether._adapter.opentools import NOT_RUN
from versions import resuming, reviewing

RATE_LIMIT = Response(status=429)
STOP = Response(stalls=True)
"""The user presses Stop while the model thinks."""
KILL = Response("Lost", stalls=True)
"""The worker dies in mid-stream. The control skips it."""
OUTAGE = Response(status=429)
"""A rate limit that a call waits out, as it does after an approval. The control skips it."""


def bank(stage: Stage, framework: str, *tools: Callable[..., Any]) -> Any:
    """Returns an agent whose tool `wire` needs an approval, unlike `pay`."""

    def wire(amount: int) -> str:
        """Wires an amount."""
        return stage.pay(amount)

    if framework == "openai_agents":
        wrap = functools.partial(agents.function_tool, failure_error_function=None)
        all_tools = [wrap(stage.pay), wrap(wire, needs_approval=True), *map(wrap, tools)]
        return stage.openai_agent(tools=all_tools, instructions="Be brief.")
    if framework == "pydantic_ai":
        all_tools = [stage.pay, Tool(wire, requires_approval=True), *tools]
        return Agent(stage.pydantic_model(), tools=all_tools, system_prompt="Be brief.")
    review = reviewing({"wire": True})
    model, all_tools = stage.langchain_model(), [stage.pay, wire, *tools]
    return create_agent(model, all_tools, middleware=[review], system_prompt="Be brief.")


def approval(framework: str) -> Decide:
    return Decide("approve", {"type": "approve"} if framework == "langgraph" else True)


class Chat:
    """Each action takes the responses that the model gives until the turn ends or waits."""

    def __init__(self, stage: Stage, agent: Any) -> None:
        self.stage, self.agent = stage, agent
        self.context_id = uuid.uuid4().hex
        self._script: list[Response | str] = []
        self._last: Response | str = ""
        self._stalled = asyncio.Event()
        loop = asyncio.get_running_loop()
        stage.paid = []
        stage.model.on_stall = lambda: loop.call_soon_threadsafe(self._stalled.set)
        stage.model.play(self._respond)

    def _respond(self, _: object) -> Response | str:
        self._last = self._script.pop(0)
        if self._last is KILL or self._last is OUTAGE:
            self.stage.model.requests.pop()
        return self._last

    async def _stalls(self, work: Awaitable[object]) -> bool:
        """Runs `work` until it ends, or cancels it when the model stalls."""
        running, stalled = asyncio.ensure_future(work), asyncio.create_task(self._stalled.wait())
        done, pending = await asyncio.wait([running, stalled], return_when="FIRST_COMPLETED")
        for task in pending:
            task.cancel()
        await asyncio.wait([running, stalled])
        self._stalled.clear()
        if running in done:
            running.result()
        return running not in done


class Direct(Chat):
    """Keeps the messages of a broken run, and closes a tool call that the user has ignored."""

    def __init__(self, stage: Stage, agent: Any) -> None:
        super().__init__(stage, agent)
        self._messages: list[Any] = []
        self._before: list[Any] = []
        self._checkpoints = InMemorySaver()

    async def deploy(self, agent: Any) -> None:
        self.agent = agent

    async def say(self, text: str, *script: Response | str, edit: bool = False) -> None:
        self._before = self._messages = self._before if edit else self._closed()
        if isinstance(self.agent, Agent):
            await self._run(script, self._run_agent(user_prompt=text))
        elif isinstance(self.agent, agents.Agent):
            request = {"role": "user", "content": text}
            await self._run(script, self._run_openai_agent([*self._messages, request]))
        else:
            self._checkpoints = InMemorySaver()
            await self._run(script, self._run_graph({"messages": [*self._messages, text]}))

    async def reply(self, decision: Decide, *script: Response | str) -> None:
        if isinstance(self.agent, Agent):
            response = next(m for m in reversed(self._messages) if m.kind == "response")
            approvals = {response.tool_calls[-1].tool_call_id: decision.native}
            results = DeferredToolResults(approvals=approvals)
            await self._run(script, self._run_agent(deferred_tool_results=results))
        elif isinstance(self.agent, agents.Agent):
            await self._run(script, self._run_openai_agent(state_after(self._result, decision)))
        else:
            await self._run(script, self._run_graph(Command(resume=resuming(decision.native))))

    def _closed(self) -> list[Any]:
        messages = list(self._messages)
        match messages:
            case [*_, {"type": "function_call", "call_id": tool_id}]:
                messages.append(
                    {"type": "function_call_output", "call_id": tool_id, "output": NOT_RUN}
                )
        for use in getattr(messages[-1], "tool_calls", ()) if messages else ():
            if isinstance(self.agent, Agent):
                result = ToolReturnPart(use.tool_name, NOT_RUN, use.tool_call_id)
                messages.append(ModelRequest([result]))
            else:
                messages.append(ToolMessage(NOT_RUN, tool_call_id=use["id"]))
        return messages

    async def _run(self, script: Any, work: Awaitable[None]) -> None:
        self._script = [entry for entry in script if entry is not KILL and entry is not OUTAGE]
        with contextlib.suppress(openai.RateLimitError, openai.BadRequestError, ModelHTTPError):
            await self._stalls(work)
        assert not self._script

    async def _run_agent(self, **options: Any) -> None:
        options |= {"message_history": self._messages, "output_type": [str, DeferredToolRequests]}
        with capture_run_messages() as self._messages:
            await self.agent.run(**options)

    async def _run_openai_agent(self, start: Any) -> None:
        def keep(request: Any) -> Any:
            self._messages = request.model_data.input
            return request.model_data

        config = agents.RunConfig(call_model_input_filter=keep)
        self._result = await agents.Runner.run(self.agent, start, run_config=config)
        self._messages = self._result.to_input_list()

    async def _run_graph(self, request: object) -> None:
        graph = self.agent.copy({"checkpointer": self._checkpoints})
        thread = {"configurable": {"thread_id": "chat"}}
        try:
            await graph.ainvoke(request, thread, durability="sync")
        finally:
            self._messages = graph.get_state(thread).values["messages"]


class Served(Chat):
    answer: aether.Answer

    async def start(self, **options: Any) -> "Served":
        self._options = options
        self.user = await self.stage.world.user()
        await self.deploy(self.agent)
        return self

    async def deploy(self, agent: Any) -> None:
        self.agent, self.address = agent, await self.stage.serve(agent, **self._options)

    async def send(self, text: str, *script: Response | str, edit: bool = False) -> aether.Answer:
        self._script = list(script)
        options = {"replaces": self.answer.id} if edit else {}
        self.answer = await self.user.call(
            self.address, text, context_id=self.context_id, **options
        )
        return self.answer

    async def say(self, text: str, *script: Response | str, edit: bool = False) -> None:
        await self._follow(await self.send(text, *script, edit=edit))

    async def reply(self, decision: Decide, *script: Response | str) -> None:
        self._script = list(script)
        await self.answer.reply(decision.sent)
        await self._follow(self.answer)

    async def stop_when_held(self, reply: str) -> None:
        """Gives a reply after which the agent cannot go on, and then cancels the held call."""
        await self.answer.reply(reply)
        async for event in self.answer:
            if event.held:
                await self.answer.cancel()
                return
        raise AssertionError("the call was not held")

    async def approve_as(self, user: aether.Client, answer: aether.Answer, *script: str) -> None:
        self._script = list(script)
        async for question in user.questions():
            await question.reply("approve")
        await self._follow(answer)

    async def _follow(self, answer: aether.Answer) -> None:
        try:
            while await self._stalls(answer.text()):
                if self._last is not KILL:
                    await answer.cancel()
                    break
                await self.deploy(self.agent)
        except aether.InputRequired:
            pass
        except aether.CallFailed:
            if self._last is not RATE_LIMIT:
                raise
        assert not self._script


async def compare(
    stage: Stage, agent: Any, story: Callable[[Any], Awaitable[None]], **options: Any
) -> Served:
    """Requires the same payments and requests to the model as in the control."""
    await story(Direct(stage, agent))
    paid, prompts = stage.paid, stage.model.prompts()
    chat = await Served(stage, agent).start(**options)
    await story(chat)
    assert stage.paid == paid
    assert stage.model.prompts() == prompts
    return chat


def outcome(stage: Stage) -> tuple[list[int], list[tuple[str, Any]]]:
    """Returns the payments, and the texts of the last request without its thinking blocks."""
    return stage.paid, [(role, text) for role, text in stage.model.prompts()[-1] if text]


async def outcome_alone(stage: Stage, framework: str, *turns: tuple[Any, ...]) -> Any:
    """Plays a control with `bank`. A turn is a message or a reply, and the model's responses."""
    chat = Direct(stage, bank(stage, framework))
    for action, *script in turns:
        await (chat.reply if isinstance(action, Decide) else chat.say)(action, *script)
    return outcome(stage)
