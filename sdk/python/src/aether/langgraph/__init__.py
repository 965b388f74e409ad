"""Serves a LangGraph graph. It needs the extra `langgraph`.

The conversation is the graph's thread. Its checkpoints are in `Call.state`, so any replica
continues a call, and no finished node runs again.
"""

import asyncio
import functools
from typing import Unpack

from .._adapter.versions import LANGGRAPH

try:
    LANGGRAPH.require_version()
    from langchain_core.tools import BaseTool, StructuredTool, ToolException

    from ._options import GraphSource, Options, check_source
    from ._speech import TEXT
    from ._toolnodes import tool_children
except ModuleNotFoundError as error:
    error.add_note("Install the SDK with its extra: aether-gateway[langgraph]")
    raise

from .._adapter import host
from .._adapter.delegate import Delegate
from .._adapter.records import digest
from .._adapter.segments import Cache
from .._adapter.serving import Service
from .._client import Client
from .._connection.card import Card
from .._main import run_until_stopped
from ..errors import CallFailed, InvalidArgument
from ._compat import hook_interrupt
from ._graph import answer, running
from ._nodes import Nodes
from ._replies import reply_to_value
from ._streams import hook_models
from ._toolserver import tools

__all__ = ["Options", "run", "serve", "tool", "tools"]


def run(
    graph: GraphSource,
    *,
    card: Card | None = None,
    wait_for_log: bool | None = None,
    **options: Unpack[Options],
) -> None:
    """Connects with the environment's address, identity and token, and serves until SIGTERM."""
    check_source(graph, options)
    run_until_stopped(
        lambda client: serve(client, graph, **options), card or Card(), wait_for_log=wait_for_log
    )


def serve(client: Client, graph: GraphSource, **options: Unpack[Options]) -> None:
    """Answers the client's calls with a graph or a factory. Its own checkpointer is not used.

    A factory takes the `RunnableConfig` or nothing. If the graph ends with a tool's result, that
    result is appended to the answer. Models with the tag `nostream` and the internal requests of
    LangChain's middleware have no preview.

    If `interrupt` gets a dict, the question's text comes from the key `question`, `message`,
    `text`, `prompt` or `description`. It returns the reply's text or JSON, and turns the text
    `false` into `False`. A choice may be an object: the caller replies with its `label`, `title`,
    `name`, `value` or `id`, and `interrupt` returns the whole object.

    If the chat continues while a call waits, that call sees the new messages when it resumes, but
    no changes to the other keys of the state. The next call gets the value that was last written to
    each key.

    An `@entrypoint` gets a JSON object as it is. To make it accept text, annotate its input with
    the class `MessagesState`. While a tool waits for another agent's callback, the user can keep
    chatting only if every running node is waiting in a tool with `relay=True`.

    The values of `get_stream_writer()` are JSON parts of the output `custom`.

    The adapter cannot find a subgraph that a node builds or selects at run time, so a `ToolNode` in
    such a subgraph repeats its finished tools.

    If your state declares `messages` as a list of dicts, without the reducer `add_messages`, the
    adapter passes messages that support both `message["content"]` and `message.content`. If you
    need an ordinary dict or message object, build it with the option `input`.

    Use `stream=False` with a subclass of the `SummarizationMiddleware` of LangChain 1.0, whose
    summary would appear as a preview.

    The adapter makes the graph's models stream, so read a message's `.text` and `.usage_metadata`
    rather than `content` and `response_metadata`. If your own code calls `astream`, set
    `stream_usage=True`, so that the model tokens are counted.

    The adapter skips the finished tools of a plain `ToolNode`, but not those of a subclass, or of
    one that your own node invokes. If the choices of an `interrupt` exceed the gateway's limits, or
    two have the same label, any reply is valid.

    Python cannot stop a thread. A model that a plain function calls with `invoke` therefore goes on
    after a cancellation, at your cost. Use `ainvoke` in an async function.

    `interrupt_before` also asks for an approval, and a denial fails the call.
    """
    _prepare(client, graph, options).register()


def _prepare(client: Client, graph: GraphSource, options: Options) -> Service:
    check_source(graph, options)
    hook_models()
    hook_interrupt(reply_to_value)
    cache = Cache("langgraph/")
    handler = functools.partial(answer, client, graph, options, cache)
    return Service(client, handler, cache, options, Options)


def tool(
    address: str, *, name: str = "", description: str = "", files: bool = False, relay: bool = False
) -> BaseTool:
    """Returns a tool that makes a child call. The model sees the child's answer or its failure.

    Args:
        name: The default is the implementation in the address.
        files: Pass the files of the call on to the child.
        relay: Also show the child's output to the caller at once, such as a payment link.
    """
    delegate = Delegate(address, name, description, files, relay)

    async def call_agent(request: str) -> str:
        nodes = _running()
        node, same = nodes.current(), digest(address, request)
        node.requests[same] += 1
        # A replay skips the finished nodes, so the order of the children cannot identify them.
        key = digest(nodes.call.id, node.task_id, same, node.requests[same])
        tool_children.get([]).append(key)
        spoken = nodes.has_reported(TEXT)
        try:
            async with nodes.awaiting_child(node, relay=relay):
                return await delegate.answer(nodes.call, request, follows_text=spoken, key=key)
        except CallFailed as failure:
            raise ToolException(failure.message) from failure

    def call_from_thread(request: str) -> str:
        loop = host.loop_of(_running().call)
        if asyncio._get_running_loop() is loop:
            raise InvalidArgument("an async node must run this tool with ainvoke, not with invoke")
        return asyncio.run_coroutine_threadsafe(call_agent(request), loop).result()

    return StructuredTool.from_function(
        call_from_thread, call_agent, delegate.name, delegate.description, handle_tool_error=True
    )


def _running() -> Nodes:
    if nodes := running.get():
        return nodes
    raise InvalidArgument("this tool works only in a graph that aether.langgraph serves")
