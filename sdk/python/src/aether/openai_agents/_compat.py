"""The private names of the OpenAI Agents SDK, and the differences between its versions."""

import functools
import inspect
import logging
import sys
from collections.abc import AsyncIterator, Callable
from typing import Any, cast

import agents
import agents.run
import agents.tool
from openai.types.responses import ResponseCompletedEvent

from .._adapter.proxy import Proxy
from .._adapter.streams import Stream
from .._adapter.versions import OPENAI_AGENTS

log = logging.getLogger("aether")

HANDLES_ERRORS = "error_handlers" in inspect.signature(agents.Runner.run).parameters

_HOSTED = (
    "FileSearch",
    "WebSearch",
    "HostedMCP",
    "ImageGeneration",
    "CodeInterpreter",
    "ToolSearch",
)
HOSTED_TOOLS: list[Any] = [getattr(agents, f"{name}Tool", ()) for name in _HOSTED]
"""The provider runs these inside a model request."""

PLACEHOLDER_ID = "__fake_id__"
"""The id of a stored item that has not come from OpenAI's Responses API."""

REJECTS_WITH_MESSAGE = (
    hasattr(agents, "RunState")
    and "rejection_message" in inspect.signature(agents.RunState.reject).parameters
)


class _Invoker(Proxy):
    def __call__(self, context: Any, arguments: str) -> Any:
        return self._replacement(context, arguments)

    def __agents_bind_function_tool__(self, _: object) -> "_Invoker":
        return self


class _View(Proxy):
    def __setattr__(self, name: str, value: object) -> None:
        setattr(self._original, name, value)


class _Chunks(Proxy):
    async def __aiter__(self) -> AsyncIterator[Any]:
        async for chunk in self._original:
            for choice in chunk.choices or ():
                self.watch.finish_reason = choice.finish_reason or self.watch.finish_reason
            if usage := getattr(chunk, "usage", None):
                self.watch.tokens = usage.prompt_tokens or 0, usage.completion_tokens or 0
            yield chunk
        self.watch.require_whole((), must_end=True)


def url_of(model: object) -> object:
    return getattr(getattr(model, "_client", model), "base_url", None)


def watched_stream_response(model: Any, stream: Stream) -> Any:
    """The framework's events lack the finish reason of Chat Completions, so this reads chunks."""

    async def fetch(*args: Any, **kwargs: Any) -> Any:
        result = await model._fetch_response(*args, **kwargs)
        return (result[0], _Chunks(result[1], watch=stream)) if type(result) is tuple else result

    method = model.stream_response
    if hasattr(model, "_fetch_response") and inspect.ismethod(method) and method.__self__ is model:
        return functools.partial(method.__func__, _View(model, _fetch_response=fetch))
    return method


def warn_if_untested() -> None:
    if OPENAI_AGENTS.is_newer_than_tested():
        log.warning(
            "this openai-agents is newer than the adapter was tested with; %s", OPENAI_AGENTS.remedy
        )


def require_private_names() -> None:
    """The functions below take a missing name for an old version, which is wrong in a new one."""
    if OPENAI_AGENTS.is_older_than_tested():
        return
    agent = agents.Agent[None]("probe")
    tool = agent.as_tool("probe", "")
    for owner, name in (
        (agent, "get_all_tools"),
        (tool, "_agent_instance"),
        (tool, "_mcp_server_ref"),
        (tool, "timeout_seconds"),
        (tool.on_invoke_tool, "__agents_bind_function_tool__"),
        (agents.handoff(agent), "_agent_ref"),
        (agents.ItemHelpers, "_convert_tool_output"),
        (agents.Model, "with_turn_decision"),
        (agents.OpenAIChatCompletionsModel, "_fetch_response"),
        (agents.run, "get_default_agent_runner"),
        (agents.run, "set_default_agent_runner"),
        (agents.tool, "invoke_function_tool"),
        (sys.modules.get("agents.agent_tool_state"), "drop_agent_tool_run_result"),
    ):
        OPENAI_AGENTS.require_names(owner, name)
    event = agents.Model.with_turn_decision(ResponseCompletedEvent.model_construct(), end_turn=True)
    OPENAI_AGENTS.require_names(event, "_agents_control")


def wrap_runner(wrapper: type[Proxy]) -> None:
    """The first versions have no such hook, and no approvals that would need it."""
    if hasattr(agents.run, "get_default_agent_runner"):
        runner = agents.run.get_default_agent_runner()
        if not isinstance(runner, wrapper):
            agents.run.set_default_agent_runner(cast(Any, wrapper(runner)))


def tool_id_of(context: Any, name: str, arguments: str, unstarted: list[dict[str, Any]]) -> Any:
    """The first versions do not tell a tool its call, so it takes the first equal one."""
    if hasattr(context, "tool_call_id"):
        return context.tool_call_id
    use = next(use for use in unstarted if (use["name"], use["arguments"]) == (name, arguments))
    unstarted.remove(use)
    return use["call_id"]


def replace_invoker(tool: Any, replacement: Callable[..., Any]) -> None:
    """The replacement must apply the tool's timeout, by calling `invoke` with the original tool.

    The class of an invoker makes the framework check the arguments before a rule for approvals.
    """
    original = tool.on_invoke_tool
    is_own = type(original).__module__.startswith("agents.")
    tool.on_invoke_tool = _Invoker(original, _replacement=replacement) if is_own else replacement
    tool.timeout_seconds = None


async def invoke(tool: agents.FunctionTool, context: Any, arguments: str) -> Any:
    if getattr(tool, "timeout_seconds", None) is None:
        return await tool.on_invoke_tool(context, arguments)
    return await agents.tool.invoke_function_tool(
        function_tool=tool, context=context, arguments=arguments
    )


def output_for_model(result: object) -> Any:
    return getattr(agents.ItemHelpers, "_convert_tool_output", str)(result)


def is_default_failure(output: object) -> bool:
    """Whether the framework's default function has made a tool's output from an exception.

    Older versions append the exception's text, and mark such an output in no other way.
    """
    probe = "\0"
    sample = agents.tool.default_tool_error_function(cast(Any, None), Exception(probe))
    opening = sample.partition(probe)[0]
    return isinstance(output, str) and bool(opening) and output.startswith(opening)


def agent_of(tool: object) -> Any:
    """Returns the agent behind `as_tool`, or None. Versions without approvals do not reveal it."""
    return getattr(tool, "_agent_instance", None)


def server_of(tool: Any) -> object:
    """Returns the MCP server that has listed a tool, or None if this version does not reveal it."""
    if isinstance(tool.on_invoke_tool, functools.partial):  # The first versions.
        return next(iter(tool.on_invoke_tool.args), None)
    reference = getattr(tool, "_mcp_server_ref", None)
    return reference and reference()


def target_of(handoff: Any) -> Any:
    """Returns the agent of a handoff, or None if the author's own function selects it."""
    if isinstance(handoff, agents.Agent):
        return handoff
    function = getattr(handoff.on_invoke_handoff, "func", handoff.on_invoke_handoff)
    if getattr(function, "__globals__", None) is not agents.handoff.__globals__:
        return None
    if hasattr(handoff, "_agent_ref"):
        return handoff._agent_ref and handoff._agent_ref()
    return inspect.getclosurevars(function).nonlocals["agent"]


def has_sandbox(agent: object) -> bool:
    return isinstance(agent, getattr(sys.modules.get("agents.sandbox"), "SandboxAgent", ()))


def interruptions_of(result: object) -> list[Any]:
    return getattr(result, "interruptions", [])


def forget_inner_run(context: Any) -> None:
    """Older versions keep an interrupted `as_tool` in a global table, where a replay finds it."""
    sys.modules["agents.agent_tool_state"].drop_agent_tool_run_result(context.tool_call)


def decisions_of(source: object) -> dict[str, Any]:
    """Returns what a model response, or the last event of a stream, says about the run's end."""
    source = getattr(source, "_agents_control", source)
    if getattr(source, "rejected", False) or getattr(source, "checkpoint_reason", None):
        raise agents.ModelBehaviorError("the model has not completed its response")
    end_turn = getattr(source, "end_turn", None)
    return {} if end_turn is None else {"end_turn": end_turn}
