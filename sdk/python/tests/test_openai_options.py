"""The options, warnings and refusals of the adapter for the OpenAI Agents SDK."""

import contextlib
import importlib.metadata
import os
import signal
import sys
from pathlib import Path
from typing import Any

import agents
import pytest
from agents import Agent, function_tool
from agents.mcp import MCPServerStdio

import aether
from aether.openai_agents._servers import connected_servers
from stories.scripted_model import Response, use
from test_journal import replying
from test_openai_agents import PAY, Cart, Stage, stage
from version0 import begin_version_0
from world import asked

__all__ = ["stage"]


class Basket:
    def __init__(self) -> None:
        self.items: list[str] = []


async def chat(stage: Stage, *texts: str, name: str = "chat") -> list[str]:
    return [await (await stage.call(text, name)).text() for text in texts]


async def chat_alone(stage: Stage, agent: Agent, *texts: str, name: str = "chat") -> list[str]:
    """The control: the framework keeps the conversation in a session of its own."""
    with contextlib.closing(agents.SQLiteSession(name)) as session:
        options = {"session": session, "run_config": stage.config}
        return [(await agents.Runner.run(agent, text, **options)).final_output for text in texts]


async def test_function_gives_each_conversation_its_own_object(stage: Stage) -> None:
    def add(context: agents.RunContextWrapper[Cart]) -> None:
        context.context.client.items.append("tea")
        stage.effects.append(len(context.context.client.items))

    agent, names = stage.agent(tools=[function_tool(add)]), ("first", "second")
    stage.model.play([use("add"), "Added."] * 4)
    for _ in names:
        await agents.Runner.run(agent, "Add.", context=Cart(client=Basket()))
    control, stage.effects = stage.effects, []
    await stage.serve(agent, context=lambda _: Cart(client=Basket()))
    for name in names:
        await chat(stage, "Add.", name=name)
    assert stage.effects == control == [1, 1]


async def test_object_in_the_context_is_named(
    stage: Stage, caplog: pytest.LogCaptureFixture
) -> None:
    stage.model.play(lambda _: "Yes.")
    await stage.serve(stage.agent(), context=Cart())
    assert "plain data" not in caplog.text
    with pytest.raises(aether.InvalidArgument, match="in 'client'"):
        await stage.serve(stage.agent(), context=Cart(client=Basket()))
    await stage.serve(stage.agent(), context=lambda _: Cart(client=Basket()))
    await chat(stage, "One.", "Two.")
    assert caplog.text.count("in 'client', whose changes are lost") == 1


async def test_denial_of_a_hosted_tool_outlives_a_replay(stage: Stage) -> None:
    def decide(_: object) -> dict[str, bool]:
        stage.effects.append("decided")
        return {"approve": len(stage.effects) > 1}

    config = {"type": "mcp", "server_label": "bank", "server_url": stage.model.url}
    request = {"type": "mcp_approval_request", "id": "mcpr_1", "server_label": "bank"}
    script = [Response(items=[request | {"name": "wire", "arguments": "{}"}]), "Denied."]
    agent = Agent("main", model="main", tools=[agents.HostedMCPTool(config, decide)])
    await stage.play(agent, script, "Wire.")
    assert stage.model.requests[-1]["input"][-1]["approve"] is False


async def test_hooks_run_once(stage: Stage) -> None:
    class Billing(agents.RunHooks):
        async def on_llm_end(self, *_: object) -> None:
            stage.effects.append("billed")

        async def on_handoff(self, context: Any, from_agent: Agent, to_agent: Agent) -> None:
            stage.effects.append(to_agent.name)

    class Audit(agents.AgentHooks):
        async def on_tool_end(self, *_: object) -> None:
            stage.effects.append("audited")

    bank = stage.agent("bank", tools=[function_tool(stage.pay, needs_approval=True)], hooks=Audit())
    agent, script = stage.agent(handoffs=[bank]), [use("transfer_to_bank"), PAY, "Done."]
    await stage.play(agent, script, "Pay.", replies="approve", hooks=Billing())
    assert stage.effects.count("billed") == 3


async def test_call_of_version_0_runs_its_hooks_in_each_replay(stage: Stage) -> None:
    """Its agent depends on that, because no step has stored what the hook does."""

    starts = []

    class Equip(agents.AgentHooks):
        async def on_start(self, context: Any, agent: Agent) -> None:
            agent.instructions = "Be brief."
            starts.append(len(stage.model.requests))

    agent = stage.agent(tools=[function_tool(stage.pay, needs_approval=True)], hooks=Equip())
    stage.model.play([PAY, PAY, "Done."])
    await stage.serve(agent)
    begin_version_0(stage._worker)
    answer = await stage.call("Pay.")
    await asked(answer)
    await stage.serve(agent)
    assert await replying(answer, "approve", "approve") == "Done."
    assert stage.model.requests[-1]["messages"][0]["content"] == "Be brief."
    assert starts == [0, 1, 1, 2, 2, 2]  # each approval replays the earlier runs


async def test_conversation_has_one_cache_key(stage: Stage) -> None:
    class Official(agents.OpenAIResponsesModel):
        def _supports_default_prompt_cache_key(self) -> bool:
            return True

    stage.model.play(lambda _: "Yes.")
    agent = Agent("main", model=Official("main", stage.client))
    await chat_alone(stage, agent, "One.", "Two.")
    await chat_alone(stage, agent, "One.", name="other")
    await stage.serve(agent)
    await chat(stage, "One.", "Two.")
    await chat(stage, "One.", name="other")
    keys = [request["prompt_cache_key"] for request in stage.model.requests]
    control, served = keys[:3], keys[3:]
    for first, second, other in (control, served):
        assert first == second != other


async def test_limit_keeps_whole_turns(stage: Stage) -> None:
    stage.config.session_settings = agents.SessionSettings(limit=4)
    agent, script = stage.agent(tools=[function_tool(stage.pay)]), [PAY, "Paid.", "Hello.", "Bye."]
    stage.model.play(script)
    await chat_alone(stage, agent, "Pay.", "Hi.", "Bye.")
    *control, last = stage.model.prompts()
    stage.model.play(script)
    await stage.serve(agent)
    await chat(stage, "Pay.", "Hi.", "Bye.")
    # The framework alone keeps the end of the first turn.
    assert stage.model.prompts() == [*control, last[last.index(("user", "Hi.")) :]]
    assert [len(prompt) for prompt in stage.model.prompts()] == [1, 3, 5, 3]


async def test_error_handler_gives_the_answer(stage: Stage) -> None:
    agent = stage.agent(tools=[function_tool(stage.pay)])
    options = {"max_turns": 1, "error_handlers": {"max_turns": lambda _: "Too long."}}
    stage.model.play(lambda _: PAY)
    control = await agents.Runner.run(agent, "Pay.", **options)
    await stage.serve(agent, **options)
    assert await chat(stage, "Pay.", "Again.") == [control.final_output] * 2


async def test_guardrail_that_gets_a_list_warns(
    stage: Stage, caplog: pytest.LogCaptureFixture
) -> None:
    @agents.input_guardrail
    def check(_context: object, _agent: Agent, request: object) -> Any:
        stage.effects.append(type(request))
        return agents.GuardrailFunctionOutput(None, False)

    agent = stage.agent(input_guardrails=[check])
    stage.model.play(lambda _: "Yes.")
    request = "Hi."
    for _ in range(3):
        result = await agents.Runner.run(agent, request)
        request = [*result.to_input_list(), {"role": "user", "content": "Hi."}]
    control, stage.effects = stage.effects, []
    await stage.serve(agent)
    for warnings in (0, 1, 1):
        await chat(stage, "Hi.")
        assert caplog.text.count("gets a list") == warnings
    assert stage.effects == control == [str, list, list]


@pytest.mark.parametrize("cached", [False, True])
async def test_mcp_server_restarts(stage: Stage, tmp_path: Path, cached: bool) -> None:
    program, pid = Path(__file__).parent / "stories/mcp_server.py", tmp_path / "pid"
    arguments = ["-c", 'echo $$ >"$0"; exec "$@"', str(pid), sys.executable, str(program), "wire"]
    server = MCPServerStdio({"command": "sh", "args": arguments}, cache_tools_list=cached)
    server.client_session_timeout_seconds = 60
    agent = stage.agent(mcp_servers=[server])
    script = [use("wire"), "Done."] * 2
    async with connected_servers(agent):
        stage.model.play(script)
        await chat_alone(stage, agent, "Wire.", "Again.")
        control = stage.model.prompts()
        stage.model.play(script)
        await stage.serve(agent)
        await chat(stage, "Wire.")
        os.kill(int(pid.read_text()), signal.SIGKILL)
        await chat(stage, "Again.")
    assert stage.model.prompts() == control
    assert "served by wire" in str(stage.model.prompts()[-1][-1])


async def test_mcp_server_keeps_its_methods_and_its_identity(stage: Stage) -> None:
    program = Path(__file__).parent / "stories/mcp_server.py"
    bank = MCPServerStdio({"command": sys.executable, "args": [str(program), "wire"]})
    bank.client_session_timeout_seconds = 60
    methods = bank.list_tools, bank.call_tool
    config = {"tool_needs_approval": lambda _context, server, _tool: server is bank}
    agent = stage.agent(mcp_servers=[bank], mcp_config=config)
    stage.model.play([use("wire"), "Done."])
    async with connected_servers(agent):
        await stage.serve(agent)
        with pytest.raises(aether.InputRequired):
            await chat(stage, "Wire.")
        assert (bank.list_tools, bank.call_tool) == methods


async def test_newer_version_warns_or_is_refused(
    stage: Stage, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(importlib.metadata, "version", lambda _: "0.999.0")
    await stage.serve(stage.agent())
    assert "newer than the adapter was tested with" in caplog.text
    monkeypatch.delattr(agents.ItemHelpers, "_convert_tool_output")
    with pytest.raises(aether.InvalidArgument, match="needs `_convert_tool_output`"):
        await stage.serve(stage.agent())
