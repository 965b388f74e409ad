"""The features of the OpenAI Agents SDK, alone and on workers that die in each model request.

It imports no other framework, because the lowest version needs an old `openai`.
"""

import asyncio
import copy
import dataclasses
import ssl
import sys
import threading
import uuid
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import agents
import pytest
from agents import Agent, RunConfig, RunContextWrapper, Runner, function_tool
from agents.extensions.handoff_filters import remove_all_tools
from agents.mcp import MCPServerStdio
from openai import AsyncOpenAI, DefaultAsyncHttpxClient
from pydantic import BaseModel

import aether
import aether.openai_agents
from stories.scripted_model import Response, ScriptedModel, use
from world import World, asked, crash, forever, outline

newest = pytest.mark.skipif(not hasattr(agents, "RunState"), reason="needs a newer version")
HAS_RUNNER = hasattr(agents.run, "AgentRunner")
PAY = use("pay", amount=5)


class Item(BaseModel):
    name: str


@dataclasses.dataclass
class Cart:
    items: list[Item] = dataclasses.field(default_factory=list)
    visits: int = 0
    client: object = None


class Stage:
    def __init__(self, world: World, model: ScriptedModel, client: AsyncOpenAI) -> None:
        self.world, self.model, self.client = world, model, client
        self.config = RunConfig(model_provider=agents.OpenAIProvider(openai_client=client))
        self.effects: list[object] = []
        self._worker: aether.Client | None = None

    async def pay(self, amount: int) -> str:
        self.effects.append(amount)
        return f"paid {amount}"

    def agent(self, name: str = "main", **options: Any) -> Agent:
        return Agent(name, model=agents.OpenAIChatCompletionsModel(name, self.client), **options)

    async def serve(self, agent: Agent, **options: Any) -> None:
        if self._worker:
            await crash(self._worker)
        else:
            self.user = await self.world.user()
        self._worker = await self.world.agent(wait_for_identity=60)
        aether.openai_agents.serve(self._worker, agent, run_config=self.config, **options)

    async def call(self, text: str, chat: str = "chat") -> aether.Answer:
        return await self.user.call(self.world.agent_address(), text, context_id=chat)

    async def play(
        self, agent: Agent, script: list[Any], *texts: str, replies: str = "", **options: Any
    ) -> list[Any]:
        """Requires the control's requests and effects. Returns the outline of the last answer."""
        self.model.play(script)
        self.effects = []
        output = await self._control(agent, texts, replies.split(), options)
        expected, self.effects = (self._requests(), self.effects), []
        answer = await self._disturbed(agent, script, texts, replies.split(), options)
        assert (self._requests(), self.effects) == expected
        assert answer.partial_text.endswith(output if isinstance(output, str) else "")
        return await outline(self.user, answer)

    def _requests(self) -> list[Any]:
        varying = ("stream", "stream_options", "prompt_cache_key")
        return [{k: v for k, v in r.items() if k not in varying} for r in self.model.requests]

    async def _control(self, agent: Agent, texts: Any, replies: list[str], options: Any) -> Any:
        items, context = [], copy.deepcopy(options.get("context"))
        passed = {"run_config": self.config, "hooks": options.get("hooks")}
        for text in texts:
            items.append({"role": "user", "content": text})
            result = await Runner.run(agent, items, context=context, **passed)
            while getattr(result, "interruptions", None):
                state = result.to_state()
                for item in result.interruptions:
                    (state.approve if replies.pop(0) == "approve" else state.reject)(item)
                result = await Runner.run(agent, state, **passed)
            new = (item for item in result.new_items if item.type != "tool_approval_item")
            items += [item.to_input_item() for item in new]
            agent = result.last_agent if options.get("keep_agent") else agent
        assert not replies
        return result.final_output

    async def _disturbed(
        self, agent: Agent, script: list[Any], texts: Any, replies: list[str], options: Any
    ) -> aether.Answer:
        loop, stalls, killed = asyncio.get_running_loop(), asyncio.Queue(), set()

        def respond(request: Any) -> Any:
            number = len(self.model.requests) - 1
            if number in killed or request["model"] == "spared":
                return script[number]
            killed.add(number)
            self.model.requests.pop()
            return Response("Lost", stalls=True)

        async def replace_workers() -> None:
            while await stalls.get():
                await self.serve(agent, **options)

        self.model.play(respond)
        self.model.on_stall = lambda: loop.call_soon_threadsafe(stalls.put_nowait, True)
        await self.serve(agent, **options)
        chat = uuid.uuid4().hex
        async with asyncio.TaskGroup() as group:
            group.create_task(replace_workers())
            for text in texts:
                answer = await self.call(text, chat)
                while replies:
                    await asked(answer)
                    await answer.reply(replies.pop(0))
                await answer.text()
            stalls.put_nowait(False)
        return answer


@pytest.fixture
async def stage(world: World) -> AsyncIterator[Stage]:
    with ScriptedModel() as model:
        http = DefaultAsyncHttpxClient(
            trust_env=False, verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        )
        async with AsyncOpenAI(base_url=model.url, api_key="none", http_client=http) as client:
            yield Stage(world, model, client)
        model.shutdown()


@pytest.mark.parametrize("stream", [True, False])
async def test_tools_and_memory_on_the_responses_api(stage: Stage, stream: bool) -> None:
    lock = threading.Lock()
    results = [Item(name="tea"), {1: (2, 3)}, lock]

    @function_tool
    async def look(ctx: RunContextWrapper, index: int) -> Any:
        stage.effects.append(ctx.usage.total_tokens)
        return results[index]

    agent = Agent("main", model="gpt-5", tools=[look, function_tool(stage.pay)])
    looks = Response(tools=[("look", {"index": index}) for index in range(4)])
    script = [PAY, looks, "Seen.", use("pay", "Wait.", amount=7), "Done."]
    shown = await stage.play(agent, script, "Look.", "Pay.", stream=stream)
    events = [
        {"id": "call_4_0", "name": "pay", "arguments": {"amount": 7}},
        {"id": "call_4_0", "result": "paid 7"},
    ]
    assert shown == (["Wait.", *events, "\n\nDone."] if stream else [*events, "Wait.\n\nDone."])


@pytest.mark.parametrize("keep_agent", [True, False])
async def test_handoff_tool_and_hook_change_the_context(stage: Stage, keep_agent: bool) -> None:
    @function_tool
    async def add(ctx: RunContextWrapper[Cart], name: str) -> None:
        ctx.context.items.append(Item(name=name))

    def greet(ctx: RunContextWrapper[Cart]) -> None:
        stage.effects.append("greeted")
        ctx.context.visits += 100

    class Hooks(agents.RunHooks):
        async def on_tool_end(self, context: Any, *_: object) -> None:
            context.context.visits += 1

    shown = {"instructions": lambda ctx, agent: f"{agent.name} {ctx.context}"}
    shop = stage.agent("shop", tools=[add], **shown)
    agent = stage.agent(handoffs=[agents.handoff(shop, on_handoff=greet)], **shown)
    shop.handoffs.append(agent)
    adds = Response(tools=[("add", {"name": "tea"})] * 2)
    script, cart = [use("transfer_to_shop"), adds, "Added.", "Tea."], Cart()
    await stage.play(
        agent, script, "Buy.", "What?", context=cart, hooks=Hooks(), keep_agent=keep_agent
    )
    assert "Item(name='tea')], visits=102" in stage.model.prompts()[-1][0][1]
    assert cart == Cart()


@pytest.mark.parametrize("tools", [1, 2])
async def test_change_of_the_context_beside_another_tool_warns(
    stage: Stage, tools: int, caplog: pytest.LogCaptureFixture
) -> None:
    all_running = asyncio.Barrier(tools)

    @function_tool
    async def visit(ctx: RunContextWrapper[Cart]) -> None:
        ctx.context.visits += 1
        await all_running.wait()

    stage.model.play([Response(tools=[("visit", {})] * tools), "Done."])
    await stage.serve(stage.agent(tools=[visit]), context=Cart())
    assert await (await stage.call("Go.")).text() == "Done."
    assert caplog.text.count("while several tools ran") == tools - 1


async def test_hook_selects_the_model(stage: Stage) -> None:
    class Hooks(agents.AgentHooks):
        async def on_start(self, _: object, agent: Agent) -> None:
            agent.model = stage.agent("other").model

    agent = stage.agent(tools=[function_tool(stage.pay)], hooks=Hooks())
    await stage.play(agent, [PAY, "Done."], "Pay.")


async def test_change_of_the_context_must_be_plain_data(stage: Stage) -> None:
    @function_tool
    def connect(ctx: RunContextWrapper[Cart]) -> None:
        ctx.context.client = threading.Lock()

    stage.model.play([use("connect"), "Hello."])
    await stage.serve(stage.agent(tools=[connect]), context=Cart())
    with pytest.raises(aether.CallFailed, match="'client' of `context`"):
        await (await stage.call("Go.")).text()
    assert await (await stage.call("Hi.")).text() == "Hello."


async def test_filtered_handoff_to_a_structured_output(stage: Stage) -> None:
    handoff = agents.handoff(stage.agent("shop", output_type=Item), input_filter=remove_all_tools)
    once = function_tool(stage.pay)
    once.is_enabled = lambda *_: not stage.effects
    script = [PAY, use("transfer_to_shop"), '{"name": "tea"}']
    shown = await stage.play(stage.agent(tools=[once], handoffs=[handoff]), script, "Buy.")
    assert shown[3:] == [{"id": "call_2_0", "result": '{"assistant": "shop"}'}, {"name": "tea"}]


async def require_blocked(answer: aether.Answer) -> None:
    async def read() -> None:
        async for event in answer:
            assert not event.text

    with pytest.raises(aether.CallFailed, match="the guardrail 'check'"):
        await read()


async def test_guardrails_run_once_and_hide_what_they_reject(stage: Stage) -> None:
    async def check(_: object, __: object, value: object) -> agents.GuardrailFunctionOutput:
        stage.effects.append("checked")
        return agents.GuardrailFunctionOutput(None, "Secret" in str(value))

    agent = stage.agent(
        tools=[function_tool(stage.pay)],
        input_guardrails=[agents.input_guardrail(check)],
        output_guardrails=[agents.output_guardrail(check)],
    )
    await stage.play(agent, [PAY, "Done."], "Pay.")
    stage.model.play(lambda request: request["messages"][-1]["content"].title())
    for text in ("Secret", "secret"):
        await require_blocked(await stage.call(text))
    assert await (await stage.call("hi")).text() == "Hi"
    assert [("user", "secret"), ("user", "hi")] in stage.model.prompts()


async def test_slow_input_guardrail_precedes_text_and_tools(stage: Stage) -> None:
    answered = asyncio.Event()

    class Model(agents.OpenAIChatCompletionsModel):
        async def stream_response(self, *args: Any, **kwargs: Any) -> Any:
            events = [event async for event in super().stream_response(*args, **kwargs)]
            answered.set()
            for event in events:
                yield event

    @agents.input_guardrail
    async def check(*_: object) -> agents.GuardrailFunctionOutput:
        await answered.wait()
        return agents.GuardrailFunctionOutput(None, tripwire_triggered=True)

    stage.model.play([use("pay", "Wait.", amount=5)])
    model, tools = Model("main", stage.client), [function_tool(stage.pay)]
    await stage.serve(Agent("main", model=model, tools=tools, input_guardrails=[check]))
    await require_blocked(await stage.call("Pay."))
    assert stage.effects == []


async def test_agents_inside_tools_report_only_their_usage(stage: Stage) -> None:
    inner = stage.agent("spared", tools=[function_tool(stage.pay)])

    @function_tool
    async def own() -> str:
        return (await Runner.run(inner, "Go.")).final_output

    agent = stage.agent(tools=[own, inner.as_tool("clerk", "Pays.")])
    script = [use("own"), PAY, "One.", use("clerk", input="Go."), PAY, "Two.", "Done."]
    assert len(await stage.play(agent, script, "Pay.")) == 5
    stage.model.play(script)
    usage = [e.json() async for e in await stage.call("Pay.") if e.media_type == aether.USAGE]
    assert sum(counts["input_tokens"] for counts in usage) == (70 if HAS_RUNNER else 30)


@newest
@pytest.mark.parametrize("option", ["run_config", "on_stream"])
async def test_approvals_inside_an_agent_as_a_tool(stage: Stage, option: str) -> None:
    wire = function_tool(stage.pay, name_override="wire", needs_approval=True)
    inner = Agent("inner", model="inner", tools=[function_tool(stage.pay), wire])
    value = stage.config if option == "run_config" else lambda _: None
    agent = stage.agent(tools=[inner.as_tool("clerk", "Pays.", **{option: value}), wire])
    wires = Response(tools=[("wire", {"amount": 1}), ("wire", {"amount": 2})])
    script = [use("clerk", input="Go."), PAY, wires, "Paid.", wires, "Done."]
    await stage.play(agent, script, "Pay.", replies="deny approve approve deny")
    assert stage.effects == [5, 2, 1]


@newest
async def test_rule_for_approvals_gets_the_frameworks_check_of_arguments(stage: Stage) -> None:
    async def is_large(_: object, arguments: Any, __: str) -> bool:
        return arguments["amount"] == 900

    agent = stage.agent(tools=[function_tool(stage.pay, needs_approval=is_large)])
    await stage.play(agent, [PAY, use("pay", amount="900"), "Done."], "Pay.", replies="deny")


@newest
async def test_deploy_changes_no_decision(stage: Stage) -> None:
    def build(asks: str) -> Agent:
        names = ("pay", "wire")
        tools = [function_tool(stage.pay, name_override=n, needs_approval=n == asks) for n in names]
        return stage.agent(tools=tools)

    stage.model.play([PAY, use("wire", amount=900), "Done."])
    await stage.serve(build("wire"))
    answer = await stage.call("Pay.")
    await asked(answer)
    await stage.serve(build("pay"))
    await answer.reply("deny")
    assert (await answer.text(), stage.effects) == ("Done.", [5])


@newest
async def test_timeout_redaction_and_retry_are_not_repeated(stage: Stage) -> None:
    @function_tool(timeout=0.01)
    async def hang() -> None:
        stage.effects.append("began")
        await forever()

    @agents.tool_output_guardrail
    def redact(_: object) -> Any:
        stage.effects.append("redacted")
        return agents.ToolGuardrailFunctionOutput.reject_content("***")

    policy = agents.retry_policies.http_status([429])
    retry = agents.ModelRetrySettings(max_retries=1, policy=policy, backoff={"initial_delay": 0})
    tools = [hang, function_tool(stage.pay, tool_output_guardrails=[redact])]
    agent = stage.agent(tools=tools, model_settings=agents.ModelSettings(retry=retry))
    shown = await stage.play(agent, [use("hang"), Response(status=429), PAY, "Done."], "Pay.")
    assert shown[3:] == [{"id": "call_3_0", "result": "***"}, "Done."]


async def test_tool_of_an_mcp_server(stage: Stage) -> None:
    class Server(MCPServerStdio):
        async def call_tool(self, *args: Any, **kwargs: Any) -> Any:
            stage.effects.append("called")
            return await super().call_tool(*args, **kwargs)

    program = [str(Path(__file__).parent / "stories/mcp_server.py"), "wire"]
    server = Server({"command": sys.executable, "args": program})
    server.client_session_timeout_seconds = 60
    agent = stage.agent(handoffs=[stage.agent("bank", mcp_servers=[server])])
    async with aether.openai_agents.connected_servers(agent):
        await stage.play(agent, [use("transfer_to_bank"), use("wire"), "Done."], "Wire.")
    assert "served by wire" in str(stage.model.prompts()[-1][-1])


async def test_equal_requests_make_two_children_that_ask(stage: Stage) -> None:
    async def child(call: aether.Call) -> str:
        return (await call.ask("Which?")).text

    address = (await stage.world.serving(child, "child")).address
    stage.model.play([use("child", request="Go.")] * 2 + ["Done."])
    await stage.serve(stage.agent(tools=[aether.openai_agents.tool(address)]))
    answer = await stage.call("Go.")
    for reply in "ab":
        await asked(answer)
        await answer.reply(reply)
    assert await answer.text() == "Done."
    assert [text for role, text in stage.model.prompts()[-1] if role == "tool"] == ["a", "b"]


async def test_start_refuses_what_a_replay_would_repeat(stage: Stage) -> None:
    shell = stage.agent("shell", tools=[agents.ComputerTool(None)])
    with pytest.raises(aether.InvalidArgument, match="ComputerTool; use a function tool"):
        await stage.serve(stage.agent(handoffs=[agents.handoff(shell)]))
    with pytest.raises(aether.InvalidArgument, match="a different name"):
        await stage.serve(stage.agent(handoffs=[stage.agent()]), keep_agent=True)
