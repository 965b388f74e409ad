"""Serves a Pydantic AI agent. It needs the extra `pydantic-ai`.

The conversation is the agent's message history. Each model request and each tool is a step, so any
replica continues a call without repeating a finished one.
"""

import functools
from collections.abc import Callable, Mapping
from types import UnionType
from typing import Any, Union, Unpack, get_args, get_origin

from .._adapter.versions import PYDANTIC_AI
from .._base.help import inherit_options

try:
    PYDANTIC_AI.require_version()
    from pydantic_ai import Agent, AgentRunResult, Tool
    from pydantic_ai.capabilities import ReinjectSystemPrompt
    from pydantic_ai.durable_exec import replay_scope
    from pydantic_ai.exceptions import ToolFailed
    from pydantic_ai.models import Model
    from pydantic_ai.usage import UsageLimits
except ModuleNotFoundError as error:
    error.add_note("Install the SDK with its extra: aether-gateway[pydantic-ai]")
    raise

from .._adapter.answer import conclude, has_concluded, stored_answer
from .._adapter.delegate import Delegate
from .._adapter.deps import DepsGuard
from .._adapter.memory import Memory
from .._adapter.modelerrors import is_refusal
from .._adapter.questions import Questions
from .._adapter.records import Records
from .._adapter.request import map_request
from .._adapter.segments import Cache
from .._adapter.serving import (
    AdapterOptions,
    Service,
    resolve,
)
from .._adapter.unstored import Intake, read_prompt
from .._client import Client
from .._connection.card import Card
from .._main import run_until_stopped
from .._worker.call import Call
from ..errors import CallFailed, InvalidArgument
from ._approvals import Approvals
from ._compat import has_output_validators, name_toolsets, require_private_names
from ._durability import NAME, Durability, Journal, running
from ._history import History, user_content
from ._models import with_fallbacks
from ._outputs import Outputs
from ._previews import Previews
from ._reporter import Reporter
from ._rounds import Rounds
from ._toolserver import tools

__all__ = ["Options", "run", "serve", "tool", "tools"]


class Options(AdapterOptions, total=False):
    """The keyword arguments of `run` and `serve`.

    Attributes:
        deps: The agent's dependencies, or a function of the call that returns them.
        output: Returns the answer from the agent's output. The model's text then does not stream.
        models: Further model objects that the agent selects while it runs, by name.
        usage_limits: The limits of one call.
    """

    deps: Any
    output: Callable[[Any], Any]
    models: Mapping[str, Model]
    usage_limits: UsageLimits


inherit_options(Options, AdapterOptions)


def run(
    agent: Agent[Any, Any],
    *,
    card: Card | None = None,
    wait_for_log: bool | None = None,
    **options: Unpack[Options],
) -> None:
    """Connects with the environment's address, identity and token, and serves until SIGTERM."""
    _check(agent, options)
    card = card or Card(description=agent.description or "")
    run_until_stopped(
        lambda client: serve(client, agent, **options), card, wait_for_log=wait_for_log
    )


def serve(client: Client, agent: Agent[Any, Any], **options: Unpack[Options]) -> None:
    """Answers the client's calls with an agent. Each of its dynamic toolsets needs an `id`.

    The answer is any text that the model wrote alongside its tool calls, followed by the agent's
    output. The caller may reply to an approval with a `ToolApproved` or `ToolDenied` as JSON. If a
    tool runs another agent with `usage=ctx.usage`, that usage is reported under the model name
    `delegate`.

    Each model request and each tool call counts towards `tasks.max_steps`. In the first 50 rounds
    of tool calls, each tool's result counts as one more step.

    When a round of tool calls runs again, hooks and toolset wrappers get the stored results. A
    result arrives as JSON if its class is defined inside a function, or if it exceeds 256 KiB. The
    results of earlier calls are always JSON.

    After a question or a crash, a capability loses the data in its own attributes, and
    `ctx.messages` contains earlier tool results as JSON rather than as your classes.
    """
    _prepare(client, agent, options).register()


def _prepare(client: Client, agent: Agent[Any, Any], options: Options) -> Service:
    _check(agent, options)
    cache = Cache("pydantic_ai/")
    return Service(
        client, functools.partial(_answer, agent, options, cache), cache, options, Options
    )


def tool(
    address: str, *, name: str = "", description: str = "", files: bool = False, relay: bool = False
) -> Tool[Any]:
    """Returns a tool that makes a child call. The model sees the child's answer or its failure.

    Args:
        name: The default is the implementation in the address.
        files: Pass the files of the call on to the child.
        relay: Also show the child's output to the caller at once, such as a payment link.
    """
    delegate = Delegate(address, name, description, files, relay)

    async def call_agent(request: str) -> str:
        if (journal := running.get()) is None:
            raise InvalidArgument("this tool works only in an agent that aether.pydantic_ai serves")
        spoken = bool(journal.previews.shown)
        try:
            return await delegate.answer(journal.call, request, follows_text=spoken)
        except CallFailed as failure:
            raise ToolFailed(failure.message) from failure

    return Tool(call_agent, name=delegate.name, description=delegate.description, durable=False)


def _check(agent: Agent[Any, Any], options: Options) -> None:
    if not isinstance(agent, Agent):
        raise InvalidArgument(f"expected a pydantic_ai.Agent, not a {type(agent).__name__}")
    require_private_names(agent)
    name_toolsets(agent)
    _engine(agent, options).for_agent(agent)  # Raises for an agent that no call could run.


def _engine(agent: Agent[Any, Any], options: Options) -> Durability:
    return Durability(name=NAME, models=with_fallbacks(agent, options.get("models", {})))


async def _answer(agent: Agent[Any, Any], options: Options, cache: Cache, call: Call) -> object:
    records = await Records(call, cache).load()
    if has_concluded(records):
        return stored_answer(records)
    intake = Intake(
        mapped="input" in options, guarded=_has_hooks(agent), history=options.get("history")
    )
    history = await History.open(await Memory(records).load(), intake)
    if intake.mapped:
        prompt = await map_request(options["input"], call)
    else:
        prompt = user_content(await read_prompt(records))
    deps = await resolve(options.get("deps"), call)
    guard = DepsGuard(records, deps, "deps")
    guard.require_changes()
    speaks, streams = "output" not in options and _speaks(agent), options.get("stream", True)
    previews = Previews(call, text=speaks and streams, reasoning=streams)
    journal = Journal(history, previews, guard)
    running.set(journal)
    approvals = Approvals(journal, Questions(records, options, history.flush), records)
    capabilities = [
        Reporter(journal, previews, streams=streams),
        approvals,
        Outputs(history, guard),
    ]
    capabilities.append(_engine(agent, options))
    if history.lacks_start:
        capabilities.append(ReinjectSystemPrompt())
    rounds = Rounds(history, journal, previews)
    limits = options.get("usage_limits")
    try:
        with replay_scope():
            result = await rounds.run(
                agent, prompt, deps=deps, usage_limits=limits, capabilities=capabilities
            )
    except Exception as error:
        if is_refusal(error):
            await history.forget_request()
        raise
    output = (
        await resolve(options["output"], result.output) if "output" in options else result.output
    )
    remarks = _remarks(result, rounds.remarks) if speaks else []
    answer = await conclude(records, previews.shown, remarks, output)
    rounds.forget()
    await history.finish(result.all_messages())
    return answer


def _remarks(result: AgentRunResult[Any], of_rounds: list[str]) -> list[str]:
    """Returns the texts beside tool calls. Any other text is the output, or was rejected."""
    last_is_output = isinstance(result.output, str) and result.response.tool_calls
    return of_rounds[:-1] if last_is_output else list(of_rounds)


def _speaks(agent: Agent[Any, Any]) -> bool:
    """Whether the model's text is the output. A validator may reject or change the text."""
    kinds: Any = agent.output_type
    accepted = kinds if isinstance(kinds, list | tuple) else (kinds,)
    is_union = get_origin(kinds) in (Union, UnionType)
    return str in (get_args(kinds) if is_union else accepted) and not has_output_validators(agent)


def _has_hooks(agent: Agent[Any, Any]) -> bool:
    """Whether the author has added a capability, which may check a request."""
    return not _capability_types(agent) <= _default_capability_types()


@functools.cache
def _default_capability_types() -> set[type]:
    return _capability_types(Agent())


def _capability_types(agent: Agent[Any, Any]) -> set[type]:
    types: set[type] = set()
    agent.root_capability.apply(lambda capability: types.add(type(capability)))
    return types
