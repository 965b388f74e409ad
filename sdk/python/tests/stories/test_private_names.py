"""A worker whose framework lacks a private name either refuses to start, or works."""

import importlib
import inspect
import pkgutil
import re
import runpy
import sys
from typing import Any

import agents
import pydantic_ai
import pytest
from langgraph import types
from langgraph.graph import MessagesState
from stage import Decide, Stage

import aether
from private_names import ADAPTERS, ROOT, private_uses_in
from test_langgraph import chain

REFUSAL = r"install '.+==.+' \(supported: .+>=.+,<.+\)"

IMPORTED = sorted(
    use for use in private_uses_in(ROOT / "langgraph/_compat.py") if use.startswith("langgraph.")
)

# By adapter and by the class or module that has the names.
REQUIRED = {
    "langgraph": {
        "langchain_core.language_models:BaseChatModel": [
            "_generate_with_cache",
            "_agenerate_with_cache",
            "_should_stream",
            "_stream",
            "_astream",
        ],
        "langgraph.prebuilt:ToolNode": [
            "_parse_input",
            "_run_one",
            "_arun_one",
            "_messages_key",
            "_wrap_tool_call",
            "_awrap_tool_call",
        ],
        "langgraph._internal._scratchpad:PregelScratchpad": ["resume", "interrupt_counter"],
    },
    "openai_agents": {
        "agents:AgentBase": ["get_all_tools"],
        "agents:FunctionTool": ["_agent_instance", "_mcp_server_ref", "timeout_seconds"],
        "agents:Handoff": ["_agent_ref"],
        "agents:ItemHelpers": ["_convert_tool_output"],
        "agents:Model": ["with_turn_decision"],
        "agents:OpenAIChatCompletionsModel": ["_fetch_response"],
        "agents.agent_tool_state": ["drop_agent_tool_run_result"],
        "agents.run": ["get_default_agent_runner", "set_default_agent_runner"],
        "agents.tool": ["invoke_function_tool"],
        "agents.tool:_FailureHandlingFunctionToolInvoker": ["__agents_bind_function_tool__"],
        "openai.types.responses:ResponseCompletedEvent": ["_agents_control"],
    },
    "pydantic_ai": {
        "pydantic_ai:Agent": ["_output_validators"],
        "pydantic_ai:FunctionToolset": ["_id", "_explicit_id"],
    },
}
CASES = [
    (adapter, owner, name)
    for adapter, owners in REQUIRED.items()
    for owner, names in owners.items()
    for name in names
]

OPTIONAL = {"_interrupt_id", "_client", "_model_profile"}
# These are values in some messages, so most stories already run without them.
MARKS = {"__is_handoff_back", "__fake_id__"}
OWN = {"_hook", "_original"}


def remove(monkeypatch: pytest.MonkeyPatch, owner: Any, name: str) -> None:
    """Acts like a rename: the framework's own code still finds the fields of its objects."""
    if name in vars(owner):
        monkeypatch.delattr(owner, name)
    if not inspect.isclass(owner):
        return

    def get(instance: object, wanted: str) -> Any:
        if wanted == name and sys._getframe(1).f_globals["__name__"].startswith("aether."):
            raise AttributeError(name)
        return object.__getattribute__(instance, wanted)

    monkeypatch.setattr(owner, "__getattribute__", get)


def agent_for(adapter: str) -> object:
    if adapter == "langgraph":
        return chain(idle=lambda _: None).compile()
    return agents.Agent("main") if adapter == "openai_agents" else pydantic_ai.Agent("test")


@pytest.mark.parametrize("adapter", ADAPTERS)
def test_each_private_name_has_a_case(adapter: str) -> None:
    uses = private_uses_in(ROOT / adapter / "_compat.py").difference(IMPORTED)
    covered = OPTIONAL.union(MARKS, OWN, *REQUIRED[adapter].values())
    assert {use.rpartition(".")[2] for use in uses} <= covered


@pytest.mark.parametrize("adapter", ADAPTERS)
def test_no_class_overrides_or_uses_a_private_member_of_a_foreign_base(adapter: str) -> None:
    package, found = getattr(aether, adapter), set()
    for info in pkgutil.iter_modules(package.__path__, f"{package.__name__}."):
        module = importlib.import_module(info.name)
        used = set(re.findall(r"(?:def |self\.|super\(\)\.)(_[a-z]\w*)", inspect.getsource(module)))
        for _, kind in inspect.getmembers(module, inspect.isclass):
            if kind.__module__ == info.name:
                bases = (b for b in kind.__mro__ if not b.__module__.startswith(package.__name__))
                found |= {name for base in bases for name in used & vars(base).keys()}
    # LangChain documents these two as the methods that a tool implements.
    assert found == ({"_run", "_arun"} if adapter == "langgraph" else set())


@pytest.mark.parametrize("path", IMPORTED)
def test_missing_import_stops_the_program(monkeypatch: pytest.MonkeyPatch, path: str) -> None:
    monkeypatch.delattr(path)
    monkeypatch.delitem(sys.modules, "aether.langgraph._compat")
    with pytest.raises(ImportError, match=f"{path.rpartition('.')[2]}.*{REFUSAL}"):
        runpy.run_module("aether.langgraph._compat")


@pytest.mark.parametrize(("adapter", "owner", "name"), CASES)
def test_missing_member_stops_the_worker(
    monkeypatch: pytest.MonkeyPatch, adapter: str, owner: str, name: str
) -> None:
    serve, agent = getattr(aether, adapter).serve, agent_for(adapter)
    remove(monkeypatch, pkgutil.resolve_name(owner), name)
    with pytest.raises(aether.InvalidArgument, match=f"`{name}`.*{REFUSAL}"):
        serve(None, agent)


def test_interrupt_that_takes_no_hook_stops_the_worker(monkeypatch: pytest.MonkeyPatch) -> None:
    original = types.interrupt
    monkeypatch.setattr(types, "interrupt", lambda value: original(value))
    with pytest.raises(aether.InvalidArgument, match=f"`interrupt`.*{REFUSAL}"):
        aether.langgraph.serve(None, agent_for("langgraph"))


def test_renamed_channels_stop_the_worker(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("langgraph.graph.state._CHANNEL_BRANCH_TO", "edge:{}")
    with pytest.raises(aether.InvalidArgument, match=f"`branch:to:`.*{REFUSAL}"):
        aether.langgraph.serve(None, agent_for("langgraph"))


async def test_worker_works_without_interrupt_id(
    stage: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:  # LangGraph itself needs the name afterwards.
        patch.delattr(types, "_interrupt_id", raising=False)
        patch.delitem(sys.modules, "aether.langgraph._compat")
        repeats = runpy.run_module("aether.langgraph._compat")["REPEATS_INTERRUPT_IDS"]
    monkeypatch.setattr("aether.langgraph._saver.REPEATS_INTERRUPT_IDS", repeats)

    def ask(_: MessagesState) -> dict[str, Any]:
        return {"messages": [("ai", " ".join(types.interrupt("Sure?") for _ in range(2)))]}

    replies = [Decide(reply, reply) for reply in ("yes", "no")]
    played = await stage.play(chain(ask=ask).compile(), [], "Go.", *replies)
    assert played.text == "yes no"
