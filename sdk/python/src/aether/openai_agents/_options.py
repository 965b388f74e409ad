"""The adapter's options, and what it refuses."""

from collections.abc import Callable, Mapping
from typing import Any

from agents import Agent, FunctionTool, RunConfig, RunHooks

from .._adapter.serving import AdapterOptions
from .._base.help import inherit_options
from ..errors import InvalidArgument
from . import _compat
from ._context import describe_objects


class Options(AdapterOptions, total=False):
    """The keyword arguments of `run` and `serve`.

    Without `keep_context`, each message starts with a new context from the function. Without
    `keep_agent`, a call starts at the agent that you serve. A context's changed fields must be
    plain data whose classes are at the top level of a module.

    Attributes:
        context: A context that each conversation copies, or a function of the call that returns a
            new one.
        keep_context: Later calls of a conversation get the changes of `context`. The default for a
            value.
        keep_agent: A call starts at the `last_agent` of the conversation's previous answer.
        output: Returns the answer from `final_output`. The model's text then does not stream.
        run_config: As in `Runner.run`, or a function of the call that returns it. The default
            `group_id` stands for the conversation, whose requests share a `prompt_cache_key`.
        hooks: As in `Runner.run`, or a function of the call that returns them.
        max_turns: As in `Runner.run`, or a function of the call that returns it.
        error_handlers: As in `Runner.run`, or a function of the call that returns them.
    """

    context: Any
    keep_context: bool
    keep_agent: bool
    output: Callable[[Any], Any]
    run_config: RunConfig | Callable[..., Any]
    hooks: RunHooks[Any] | Callable[..., Any]
    max_turns: int | Callable[..., Any] | None
    error_handlers: Mapping[str, Any] | Callable[..., Any]


inherit_options(Options, AdapterOptions)


def check(agent: Agent[Any], options: Options) -> None:
    if not isinstance(agent, Agent):
        raise InvalidArgument(f"expected an agents.Agent, not a {type(agent).__name__}")
    _compat.require_private_names()
    if "error_handlers" in options and not _compat.HANDLES_ERRORS:
        raise InvalidArgument("error_handlers needs a newer openai-agents")
    context = options.get("context")
    if not callable(context) and (objects := describe_objects(context)):
        raise InvalidArgument(
            f"{objects}, which all users would share; use a dataclass or a Pydantic model for "
            "data, and pass a function as `context` if it holds a client"
        )
    for each in reachable(agent, through_tools=True):
        check_agent(each)
    if "run_config" in options and not callable(options["run_config"]):
        check_config(options["run_config"])
    names = [each.name for each in reachable(agent)]
    if options.get("keep_agent") and len(set(names)) < len(names):
        raise InvalidArgument("keep_agent needs a different name for each agent")


def check_agent(agent: Agent[Any]) -> None:
    if _compat.has_sandbox(agent):
        raise InvalidArgument(
            f"no other worker could continue the sandbox of {agent.name!r}; "
            "run that agent inside a function tool"
        )
    for tool in agent.tools:
        check_tool(tool)


def check_tool(tool: object) -> None:
    if not isinstance(tool, (FunctionTool, *_compat.HOSTED_TOOLS)):
        raise InvalidArgument(
            f"a replay would repeat the actions of a {type(tool).__name__}; use a function tool"
        )


def check_config(config: object) -> None:
    if not isinstance(config, RunConfig):
        raise InvalidArgument(f"run_config must be a RunConfig, not a {type(config).__name__}")
    for name in ("session_input_callback", "input_queue"):
        if getattr(config, name, None) is not None:
            raise InvalidArgument(
                f"the adapter supplies the agent's input, so `{name}` cannot work; "
                "use `call_model_input_filter`"
            )


def reachable(agent: Agent[Any], *, through_tools: bool = False) -> list[Agent[Any]]:
    """Returns an agent and those to which it can hand off, directly or not."""
    found = [agent]
    for each in found:
        others = [_compat.target_of(handoff) for handoff in each.handoffs]
        if through_tools:
            others += [_compat.agent_of(tool) for tool in each.tools]
        for other in others:
            if other is not None and not any(other is known for known in found):
                found.append(other)
    return found
