"""Serves an agent of the OpenAI Agents SDK. It needs the extra `openai-agents`.

The conversation is the agent's session. Each model request, tool, guardrail and `on_handoff` is a
step, so any replica continues a call without repeating a finished one.
"""

import functools
from typing import Any, Unpack

from .._adapter.versions import OPENAI_AGENTS

try:
    OPENAI_AGENTS.require_version()
    from agents import Agent, FunctionTool, RunConfig
except ModuleNotFoundError as error:
    error.add_note("Install the SDK with its extra: aether-gateway[openai-agents]")
    raise

from .._adapter.delegate import Delegate
from .._adapter.segments import Cache
from .._adapter.serving import Service
from .._client import Client
from .._connection.card import Card
from .._main import run_until_stopped
from ._compat import warn_if_untested
from ._context import with_warning
from ._nested import intercept_runs
from ._options import Options, check
from ._servers import connected_servers
from ._tools import child_tool
from ._toolserver import tools
from ._turn import answer

__all__ = ["Options", "run", "serve", "tool", "tools"]


def run(
    agent: Agent[Any],
    *,
    card: Card | None = None,
    wait_for_log: bool = False,
    **options: Unpack[Options],
) -> None:
    """Connects with the environment's address, identity and token, and serves until SIGTERM.

    It also connects the MCP servers of the agents, and reconnects one that has restarted.
    """
    check(agent, options)
    card = card or Card(description=agent.handoff_description or "")
    servers = functools.partial(connected_servers, agent)
    run_until_stopped(
        lambda client: serve(client, agent, **options), card, servers, wait_for_log=wait_for_log
    )


def serve(client: Client, agent: Agent[Any], **options: Unpack[Options]) -> None:
    """Answers the client's calls with an agent, whose MCP servers must be connected."""
    _prepare(client, agent, options).register()


def tool(
    address: str, *, name: str = "", description: str = "", files: bool = False, relay: bool = False
) -> FunctionTool:
    """Returns a tool that makes a child call. The model sees the child's answer or its failure.

    Args:
        name: The default is the implementation in the address.
        files: Pass the files of the call on to the child.
        relay: Also show the child's output to the caller at once, such as a payment link.
    """
    return child_tool(Delegate(address, name, description, files, relay))


def _prepare(client: Client, agent: Agent[Any], options: Options) -> Service:
    check(agent, options)
    warn_if_untested()
    intercept_runs()
    cache = Cache("openai_agents/")
    options = {"run_config": RunConfig(), **options}  # The calls share its model client.
    options["context"] = with_warning(options.get("context"))
    handler = functools.partial(answer, agent, options, cache)
    return Service(client, handler, cache, options, Options)
