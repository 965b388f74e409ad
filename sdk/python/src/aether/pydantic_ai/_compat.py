"""Pydantic AI's private names."""

import sys
from typing import Any

from pydantic_ai import Agent, FunctionToolset

from .._adapter.records import digest
from .._adapter.versions import PYDANTIC_AI


def require_private_names(agent: Agent[Any, Any]) -> None:
    """Checks the names that this module uses, before the worker takes a call."""
    PYDANTIC_AI.require_names(agent, "_output_validators")
    PYDANTIC_AI.require_names(FunctionToolset[None](), "_id", "_explicit_id")


def count_usage_once(stream: Any) -> None:
    """Some servers of Chat Completions repeat the usage so far in each chunk."""
    if isinstance(profile := getattr(stream, "_model_profile", None), dict):
        stream._model_profile = profile | {"openai_chat_streaming_repeats_usage_totals": True}


def has_output_validators(agent: Agent[Any, Any]) -> bool:
    return bool(agent._output_validators)


def name_toolsets(agent: Agent[Any, Any]) -> None:
    """Gives an `id` to each toolset without one, because Pydantic AI requires it for steps.

    The steps of tool calls do not have the id in their names. A new id after a deploy therefore
    only makes a toolset list its tools again. A dynamic toolset gets none: nothing identifies it,
    so it could get the stored list of another. Pydantic AI refuses it.
    """
    leaves: list[Any] = []
    for toolset in agent.toolsets:
        toolset.apply(leaves.append)
    mcp = sys.modules.get("pydantic_ai.mcp")  # It needs an optional package.
    for position, leaf in enumerate(leaves):
        if leaf._explicit_id is not None:
            continue
        # Another agent may have named a toolset that it shares with this one.
        place = position, [other.id for other in leaves]
        if mcp and isinstance(leaf, mcp.MCPToolset):
            leaf.id = f"mcp-{digest(place, repr(leaf.client.transport))[:8]}"
        elif isinstance(leaf, FunctionToolset):
            leaf._id = f"toolset-{digest(place)[:8]}"
