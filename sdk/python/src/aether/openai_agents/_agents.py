"""Makes the copies of agents whose work runs in steps. The author's objects stay as they are."""

import copy
import functools
from typing import Any

from agents import Agent, RunConfig

from .._adapter.holds import Misfit
from .._adapter.proxy import Proxy
from ._compat import target_of
from ._guardrails import durable_guardrails
from ._hooks import durable_hooks
from ._models import durable_model, durable_provider
from ._options import check_agent, check_config
from ._servers import Servers
from ._steps import Run, awaited, durable
from ._tools import durable_tool
from ._toolserver import with_server_tools


def durable_agent(run: Run, agent: Agent[Any]) -> Any:
    if id(agent) in run.copies:
        return run.copies[id(agent)][1]
    check_agent(agent)
    copied: Any = copy.copy(agent)
    copied.__class__ = _durable_class(copied.__class__)
    run.copies[id(agent)] = run.copies[id(copied)] = agent, copied
    list_tools, servers = copied.get_all_tools, Servers(copied)

    async def get_all_tools(*args: Any, **kwargs: Any) -> list[Any]:
        """Precedes the first model request of this agent, and includes the tools of MCP servers."""
        if run.reporter and copied.output_guardrails:
            run.reporter.speaks = False
        tools = await with_server_tools(run, await list_tools(*args, **kwargs))
        return [durable_tool(run, tool, servers) for tool in tools]

    copied.get_all_tools = get_all_tools
    copied.get_mcp_tools = servers.list_tools
    copied.model = agent.model
    copied.hooks = durable_hooks(run, agent.hooks)
    copied.tools = [_with_stored_switch(tool, tool.name) for tool in agent.tools]
    copied.handoffs = [_durable_handoff(run, handoff) for handoff in agent.handoffs]
    durable_guardrails(copied)
    return copied


@functools.lru_cache(maxsize=128)
def _durable_class(base: Any) -> type:
    """Wraps each model that is assigned to an agent, because a hook may select another."""

    def assign(agent: object, name: str, value: object) -> None:
        base.__setattr__(agent, name, durable_model(value) if name == "model" else value)

    return type(base.__name__, (base,), {"__setattr__": assign})


def durable_config(config: RunConfig) -> RunConfig:
    check_config(config)
    if isinstance(config.model_provider, Proxy):
        return config  # An agent as a tool has inherited it.
    copied = copy.copy(config)
    copied.model = durable_model(config.model)
    copied.model_provider = durable_provider(config.model_provider)
    durable_guardrails(copied)
    return copied


def _durable_handoff(owner: Run, handoff: Any) -> Any:
    if isinstance(handoff, Agent):
        return durable_agent(owner, handoff)

    async def hand_off(run: Run, *args: Any) -> Any:
        fixed = target_of(handoff)
        # An agent cannot be stored, so a function that selects one runs in each replay.
        target = fixed or await handoff.on_invoke_handoff(*args)

        async def perform() -> Any:
            if fixed:
                await handoff.on_invoke_handoff(*args)
            return target.name

        name = run.next_name(run.key(f"handoff {handoff.tool_name}"))
        first = await run.journal.step(name, perform)
        with run.journal.failing_turn():
            if not fixed and first != target.name:
                raise Misfit(
                    f"{handoff.tool_name} first selected {first!r}, and now {target.name!r}"
                )
            return durable_agent(run, target)

    copied = copy.copy(_with_stored_switch(handoff, handoff.tool_name))
    copied.on_invoke_handoff = durable(handoff.on_invoke_handoff, hand_off)
    return copied


def _with_stored_switch(tool: Any, name: str) -> Any:
    """A replay needs the tools and handoffs that the model had, whatever `is_enabled` says now."""
    rule = getattr(tool, "is_enabled", True)
    if not callable(rule):
        return tool

    async def is_enabled(run: Run, *args: Any) -> Any:
        records, record = run.journal.records, run.next_name(run.key(f"enabled {name}"))
        if records.get(record) is None:
            records.put(record, bool(await awaited(rule(*args))))
        return records.get(record)

    copied = copy.copy(tool)
    copied.is_enabled = durable(rule, is_enabled)
    return copied
