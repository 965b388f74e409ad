"""Serves a Pydantic AI agent. It needs the extra `pydantic-ai`.

The conversation is the agent's message history. Each model request and each tool is a step, so any
replica continues a call without repeating a finished one.
"""

import functools
from collections.abc import Callable, Mapping
from types import UnionType
from typing import Any, Union, Unpack, get_args, get_origin

try:
    from pydantic_ai import Agent, AgentRunResult, BinaryContent, ModelResponse, Tool
    from pydantic_ai.conversation import Conversation
    from pydantic_ai.durable_exec import replay_scope
    from pydantic_ai.exceptions import ToolFailed
    from pydantic_ai.models import Model
    from pydantic_ai.usage import RunUsage, UsageLimits
except ModuleNotFoundError as error:
    error.add_note("Install the SDK with its extra: aether-gateway[pydantic-ai]")
    raise

from .._adapter.answer import settle
from .._adapter.delegate import Delegate
from .._adapter.questions import Questions
from .._adapter.records import Notes, Records
from .._adapter.request import read_request
from .._adapter.serving import (
    AdapterOptions,
    as_output,
    register,
    resolve,
    run_until_stopped,
)
from .._client import Client
from .._connection.card import Card
from .._worker.call import Call
from ..errors import CallFailed, InvalidArgument
from ._approvals import Approvals
from ._durability import Durability, Journal, running
from ._models import with_fallbacks
from ._previews import Previews
from ._reporter import Reporter
from ._store import Store

__all__ = ["Options", "run", "serve", "tool"]

_NAME = "agent"
"""Begins the names of the steps. The agent's own name may change between deploys."""


class Options(AdapterOptions, total=False):
    """The keyword arguments of `run` and `serve`."""

    deps: Any
    """The agent's dependencies, or a function of the call that returns them."""
    output: Callable[[Any], Any]
    """Returns the answer from the agent's output. The model's text then does not stream."""
    models: Mapping[str, Model]
    """Further model objects that the agent selects while it runs, by name."""
    usage_limits: UsageLimits
    """The limits of one call."""


def run(agent: Agent[Any, Any], *, card: Card | None = None, **options: Unpack[Options]) -> None:
    """Connects with the environment's address, identity and token, and serves until SIGTERM."""
    _check(agent, options)
    card = card or Card(description=agent.description or "")
    run_until_stopped(lambda client: serve(client, agent, **options), card)


def serve(client: Client, agent: Agent[Any, Any], **options: Unpack[Options]) -> None:
    """Answers the client's calls with an agent. Each of its toolsets needs an `id`."""
    _check(agent, options)
    register(client, functools.partial(_answer, agent, options), options, Options)


def tool(address: str, *, name: str = "", description: str = "", files: bool = False) -> Tool[Any]:
    """Returns a tool that makes a child call. The model sees the child's answer or its failure.

    Args:
        name: The default is the implementation in the address.
        files: Pass the files of the call on to the child.
    """
    delegate = Delegate(address, name, description, files)

    async def call_agent(request: str) -> str:
        if (journal := running.get()) is None:
            raise InvalidArgument("this tool works only in an agent that aether.pydantic_ai serves")
        try:
            return await delegate.answer(journal.call, request)
        except CallFailed as failure:
            raise ToolFailed(failure.message) from failure

    return Tool(call_agent, name=delegate.name, description=delegate.description, durable=False)


def _check(agent: Agent[Any, Any], options: Options) -> None:
    if not isinstance(agent, Agent):
        raise InvalidArgument(f"expected a pydantic_ai.Agent, not a {type(agent).__name__}")
    _engine(agent, options).for_agent(agent)  # Raises for an agent that no call could run.


def _engine(agent: Agent[Any, Any], options: Options) -> Durability:
    return Durability(name=_NAME, models=with_fallbacks(agent, options.get("models", {})))


async def _answer(agent: Agent[Any, Any], options: Options, call: Call) -> object:
    speaks, streams = "output" not in options and _speaks(agent), options.get("stream", True)
    previews = Previews(call, text=speaks and streams, reasoning=streams)
    journal = Journal(call, previews)
    running.set(journal)
    records = await Records(call, "pydantic_ai/").load()
    approvals = Approvals(journal, Questions(call, options), Notes(records, call.id))
    store = Store(records, call.id)
    conversation = await store.load(store.conversation_id) or Conversation(
        conversation_id=store.conversation_id
    )
    conversation.usage = RunUsage()  # The limits would otherwise end a long conversation for good.
    with replay_scope():
        result = await agent.run(
            await resolve(options.get("input", _prompt), call),
            conversation=conversation,
            run_id=call.id,
            deps=await resolve(options.get("deps"), call),
            usage_limits=options.get("usage_limits"),
            capabilities=[Reporter(journal, previews), approvals, _engine(agent, options)],
            infer_name=False,
        )
    await store.save(result)
    output = (
        await resolve(options["output"], result.output) if "output" in options else result.output
    )
    texts = _remarks(result) if speaks else []
    answer = as_output(output)
    if isinstance(answer, str):
        texts.append(answer)
        answer = None
    await settle(call, previews.shown, texts)
    return answer


def _remarks(result: AgentRunResult[Any]) -> list[str]:
    """Returns the texts beside tool calls. Any other text is the output, or was rejected."""
    responses = [m for m in result.new_messages() if isinstance(m, ModelResponse)]
    if isinstance(result.output, str):
        responses = responses[:-1]
    return [response.text or "" for response in responses if response.tool_calls]


def _speaks(agent: Agent[Any, Any]) -> bool:
    """Whether the model's text is the output. A validator may reject or change the text."""
    kinds: Any = agent.output_type
    accepted = kinds if isinstance(kinds, list | tuple) else (kinds,)
    is_union = get_origin(kinds) in (Union, UnionType)
    return str in (get_args(kinds) if is_union else accepted) and not agent._output_validators


async def _prompt(call: Call) -> object:
    parts: list[str | BinaryContent] = []
    for part in await read_request(call):
        if isinstance(part, str):
            parts.append(part)
            continue
        if any(file.name == part.name for file in call.files):  # Models get no identifier.
            parts.append(f"The file {part.name!r}:")
        parts.append(BinaryContent(part.data, media_type=part.media_type, identifier=part.name))
    return parts[0] if len(parts) == 1 and isinstance(parts[0], str) else parts
