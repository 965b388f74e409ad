"""Plays a story twice: on the framework alone, as the control, and through the gateway."""

import dataclasses
import ssl
import uuid
from collections.abc import Sequence
from typing import Any

import agents
from anthropic import AsyncAnthropic
from langchain_core.messages import convert_to_messages
from langchain_openai import ChatOpenAI
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.store.memory import InMemoryStore
from langgraph.types import Command
from openai import AsyncOpenAI, DefaultAsyncHttpxClient, DefaultHttpxClient
from pydantic_ai import Agent, DeferredToolRequests, DeferredToolResults
from pydantic_ai.models.anthropic import AnthropicModel
from pydantic_ai.models.openai import OpenAIChatModel, OpenAIResponsesModel
from pydantic_ai.providers.anthropic import AnthropicProvider
from pydantic_ai.providers.openai import OpenAIProvider
from scripted_model import ScriptedModel

import aether
import aether.langgraph
import aether.pydantic_ai
from version0 import begin_version_0
from versions import require_newest, resuming
from world import World, crash


@dataclasses.dataclass
class Decide:
    """The reply to a question: as a caller sends it, and as the framework takes it."""

    sent: Any
    native: Any


@dataclasses.dataclass
class Played:
    """What the caller got for the last message."""

    text: str
    seen: str
    """All text that a reader saw, also the withdrawn."""
    events: list[aether.Event]
    """The valid events."""
    questions: list[aether.InputRequired]

    def data(self, media_type: str = "application/json", name: str = "") -> list[Any]:
        parts = (event for event in self.events if event.kind == "data")
        return [e.json() for e in parts if (e.media_type, e.name) == (media_type, name)]


# The tests use plain HTTP, and a client's default certificates take a tenth of a second to load.
NO_CERTIFICATES = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
BLOCKING_HTTP = DefaultHttpxClient(trust_env=False, verify=NO_CERTIFICATES)


def http_client() -> DefaultAsyncHttpxClient:
    return DefaultAsyncHttpxClient(trust_env=False, verify=NO_CERTIFICATES)


def state_after(result: agents.RunResult, decision: Decide) -> Any:
    """Decides the only approval of an OpenAI agent's run. A text is the message of a denial."""
    state, [item] = result.to_state(), result.interruptions
    if decision.native is True:
        state.approve(item)
    else:
        state.reject(item, rejection_message=decision.native or None)
    return state


class Stage:
    def __init__(self, world: World, model: ScriptedModel, openai: AsyncOpenAI) -> None:
        self.world = world
        self.model = model
        self.api = "chat"
        """What new models use: "chat", "responses" or "messages"."""
        self.paid: list[int] = []
        self.connection: dict[str, Any] = {}
        """Options of the workers' connections."""
        self.control: Any = None
        """The framework's own result for the last message."""
        self._openai = openai
        self._worker: aether.Client | None = None

    def pay(self, amount: int, memo: str = "") -> str:
        """Pays an amount."""
        self.paid.append(amount)
        return f"paid {amount}"

    def langchain_model(self, name: str = "main", **options: Any) -> Any:
        if self.api == "messages":
            require_newest("langchain-anthropic")
            from langchain_anthropic import ChatAnthropic

            client = self._anthropic()
            options |= {"api_key": "none", "max_tokens": 2048, "thinking": {"type": "adaptive"}}
            model = ChatAnthropic(model="claude", base_url=str(client.base_url), **options)
            vars(model)["_async_client"] = client
            return model
        if self.api == "responses":
            options["use_responses_api"] = True
        clients = {"root_async_client": self._openai, "async_client": self._openai.chat.completions}
        clients["http_client"] = BLOCKING_HTTP
        return ChatOpenAI(model=name, base_url=self.model.url, api_key="none", **clients, **options)

    def pydantic_model(self, name: str = "main") -> Any:
        if self.api == "messages":
            provider = AnthropicProvider(anthropic_client=self._anthropic())
            return AnthropicModel("claude", provider=provider, settings={"max_tokens": 2048})
        kind = OpenAIResponsesModel if self.api == "responses" else OpenAIChatModel
        return kind(name, provider=OpenAIProvider(openai_client=self._openai))

    def openai_agent(self, **options: Any) -> agents.Agent:
        """This framework reaches Anthropic through LiteLLM, in the form of Chat Completions."""
        name = "claude" if self.api == "messages" else "main"
        model = agents.OpenAIChatCompletionsModel(name, self._openai)
        if self.api == "responses":
            model = agents.OpenAIResponsesModel(name, self._openai)
        return agents.Agent("main", model=model, **options)

    def _anthropic(self) -> AsyncAnthropic:
        url = self.model.url.removesuffix("/v1")
        return AsyncAnthropic(base_url=url, api_key="none", http_client=self._openai._client)

    async def play_alone(self, agent: Any, script: Any, *story: Any) -> tuple[str, list[int]]:
        """Plays the control. Returns its final text and its payments."""
        self.model.play(script)
        direct = self._run_agent if isinstance(agent, Agent) else self._run_graph
        if isinstance(agent, agents.Agent):
            direct = self._run_openai_agent
        final_text = await direct(agent, story)
        paid, self.paid = self.paid, []
        return final_text, paid

    async def play(self, agent: Any, script: Any, *story: Any, **options: Any) -> Played:
        """Requires the same final text, payments and requests to the model in both runs."""
        final_text, paid = await self.play_alone(agent, script, *story)
        prompts = self.model.prompts()
        played = await self.serve_and_play(agent, script, *story, **options)
        assert sorted(self.paid) == sorted(paid)
        assert sorted(self.model.prompts(), key=repr) == sorted(prompts, key=repr)
        assert played.text.endswith(final_text)
        return played

    async def serve(self, agent: Any, version_0: bool = False, **options: Any) -> str:
        """Kills the worker, starts another, and returns its address."""
        if self._worker:
            await crash(self._worker)
        self._worker = await self.world.agent(wait_for_identity=60, **self.connection)
        adapter = aether.pydantic_ai if isinstance(agent, Agent) else aether.langgraph
        if isinstance(agent, agents.Agent):
            adapter = aether.openai_agents
        adapter.serve(self._worker, agent, **options)
        if version_0:
            begin_version_0(self._worker)
        return self._worker.address

    async def serve_and_play(self, agent: Any, script: Any, *story: Any, **options: Any) -> Played:
        """Plays without a control. A story has messages, replies, and functions to call."""
        self.model.play(script)
        address, user = await self.serve(agent, **options), await self.world.user()
        chat, questions, answer = uuid.uuid4().hex, [], None
        for action in story:
            if callable(action):
                action()
                continue
            if isinstance(action, Decide):
                await answer.reply(action.sent)
            else:
                answer = await user.call(address, action, context_id=chat)
            try:
                await answer.text()
            except aether.InputRequired as question:
                questions.append(question)
        text = await answer.text()
        events = [event async for event in await user.attach(answer.id)]
        start = max((i for i, event in enumerate(events) if event.kind == "reset"), default=0)
        seen = "".join(event.text for event in events if not event.origin_seq)
        return Played(text, seen, events[start:], questions)

    async def _run_graph(self, graph: Any, story: Sequence[Any]) -> str:
        graph = graph.copy({"checkpointer": InMemorySaver(), "store": InMemoryStore()})
        for action in story:
            if isinstance(action, Decide):
                request = Command(
                    resume={self.control["__interrupt__"][0].id: resuming(action.native)}
                )
            else:
                request = {"messages": [("user", action)]} if isinstance(action, str) else action
            config = {"configurable": {"thread_id": "chat"}}
            self.control = await graph.ainvoke(request, config, context={})
        last = convert_to_messages(self.control.get("messages", [])[-1:])
        return "".join(message.text for message in last if message.type != "human")

    async def _run_openai_agent(self, agent: agents.Agent, story: Sequence[Any]) -> str:
        items = []
        for action in story:
            if isinstance(action, Decide):
                start = state_after(self.control, action)
            else:
                start = [*items, {"role": "user", "content": action}]
            self.control = await agents.Runner.run(agent, start)
            items = self.control.to_input_list()
        return self.control.final_output

    async def _run_agent(self, agent: Agent[Any, Any], story: Sequence[Any]) -> str:
        asks = any(isinstance(action, Decide) for action in story)
        options = {"output_type": [agent.output_type, DeferredToolRequests]} if asks else {}
        decided = {}
        for action in story:
            if callable(action):
                action()
                continue
            if isinstance(action, Decide):
                pending = self.control.output.approvals
                decided[pending[len(decided)].tool_call_id] = action.native
                if len(decided) < len(pending):
                    continue
                results, decided = DeferredToolResults(approvals=decided), {}
                self.control = await agent.run(deferred_tool_results=results, **options)
            else:
                self.control = await agent.run(action, **options)
            options["message_history"] = self.control.all_messages()
        return self.control.output if isinstance(self.control.output, str) else ""
