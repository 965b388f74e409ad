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
    wait_for_log: bool | None = None,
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
    """Answers the client's calls with an agent, whose MCP servers must be connected.

    The answer is any text that the model wrote alongside its tool calls, followed by
    `final_output`. An agent with an `output_type` answers only with its JSON. A handoff's filter
    applies only to its own call, and not to the conversation's history. A hook must change only the
    agent that it gets.

    Each model request, tool call, guardrail, `handoff()`, `on_approval_request` and hook counts
    towards `tasks.max_steps`. A round with a handoff, a denial or a tool guardrail may take one
    more step.

    Hosted tools, such as `WebSearchTool`, are part of a model request and have no tool events. The
    `on_stream` of `as_tool` gets a response's events only after the response has ended. From
    version 0.0.19 of the framework, the usage of a `Runner.run` in a tool is reported under the
    model name `delegate`.

    The model gets only the name, type and size of an audio or video file. It gets the note of a
    denial only if the framework's `reject` takes a message.

    The adapter runs copies of your agents, so in a hook, compare `agent.name` and not the object.

    In a replay, a tool's result keeps its types if it is plain data. Any other result comes back as
    its `str`, and a guardrail's `output_info` is not available.

    An input guardrail gets a string for a conversation's first message, and a list of items for
    later messages.

    The next call gets what a `Session` would hold. To shorten the history, put
    `SessionSettings(limit=6)` into the `run_config`.

    The adapter shows no text and runs no tool until the input guardrails have passed. A tripwire
    fails the call without a retry, and the agent forgets the rejected request or answer.
    """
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
