"""Answers one call with a graph."""

import base64
import contextlib
import contextvars
from collections.abc import Callable, Collection
from typing import Any, TypeAlias

from langchain_core.messages import HumanMessage
from langchain_core.runnables import RunnableConfig
from langchain_core.runnables.config import merge_configs
from langgraph.pregel import Pregel
from langgraph.types import Command, StateSnapshot

from .._adapter.records import Records
from .._adapter.request import Attachment, read_request
from .._adapter.serving import APPROVE, DENY, SEPARATOR, AdapterOptions, as_output, ask, resolve
from .._messages.message import Drop
from .._worker.call import Call
from ._interrupts import collect_replies
from ._nodes import NodeCall, Nodes, NodeSaver
from ._reporter import Reporter, as_message

Graph: TypeAlias = Pregel[Any, Any, Any, Any]

running = contextvars.ContextVar[Nodes | None]("nodes", default=None)

_CALL = "aether_call"
"""The metadata key of the call that wrote a checkpoint."""


class Options(AdapterOptions, total=False):
    """The keyword arguments of `run` and `serve`."""

    context: Any
    """The graph's runtime context, or a function of the call that returns it."""
    config: RunnableConfig | Callable[[Call], Any]
    """Further configuration, such as `recursion_limit`, or a function of the call."""
    nodes: Collection[str]
    """The nodes whose text is the answer, with their subgraphs. The default is all nodes."""
    output: Callable[[Any], Any]
    """Returns the end of the answer from the graph's output. Then only `nodes` stream."""


async def answer(graph: Graph, options: Options, call: Call) -> object:
    nodes = Nodes(call)
    running.set(nodes)
    inner = NodeCall(call, nodes.current)
    records = await Records(call, "langgraph/").load()
    # Callers choose context ids, so only a call's id is safe as a key in the graph's own stores.
    if "thread" not in records:
        await records.put("thread", call.id.encode())
    saver = NodeSaver(records, getattr(graph.checkpointer, "serde", None), nodes)
    graph = graph.copy({"checkpointer": saver})
    reporter = Reporter(nodes, options.get("nodes", () if "output" in options else None))
    thread: RunnableConfig = {"configurable": {"thread_id": records["thread"].decode()}}
    own: RunnableConfig = {"callbacks": [reporter], "metadata": {_CALL: call.id}}
    config = merge_configs(await resolve(options.get("config"), inner), thread, own)
    context = await resolve(options.get("context"), inner)

    async def advance(value: Any) -> StateSnapshot:
        # The mode makes the models stream. The reporter gets their tokens.
        stream: Any = graph.astream(
            value,
            config,
            context=context,
            stream_mode="messages",
            subgraphs=True,
            durability="sync",
        )
        try:
            async with contextlib.aclosing(stream):
                async for _ in stream:
                    pass
        finally:
            await nodes.stop()
        return await graph.aget_state(thread, subgraphs=True)

    state = await graph.aget_state(thread, subgraphs=True)
    if (state.metadata or {}).get(_CALL) != call.id:
        mapped = "input" in options
        state = await advance(
            await (resolve(options["input"], inner) if mapped else _input(graph, call))
        )
    while state.tasks:
        await _pass_breakpoint(graph, state, call, options)
        replies = await collect_replies(call, state, saver.answered_interrupts(), options)
        state = await advance(Command(resume=replies) if replies else None)
    return await _result(graph, state.values, options, reporter.has_text)


async def _input(graph: Graph, call: Call) -> object:
    if "messages" not in graph.channels:
        try:
            if (value := call.json()) is not None:
                return value
        except ValueError:
            pass
        raise Drop("the graph has no `messages`, so it needs a JSON request or the option `input`")
    parts = await read_request(call)
    texts = [part for part in parts if isinstance(part, str)]
    content: Any = SEPARATOR.join(texts) if len(texts) == len(parts) else list(map(_block, parts))
    return {"messages": [HumanMessage(content, id=call.id)]}


def _block(part: str | Attachment) -> dict[str, Any]:
    if isinstance(part, str):
        return {"type": "text", "text": part}
    kind = part.media_type.partition("/")[0]
    block = {"base64": base64.b64encode(part.data).decode(), "mime_type": part.media_type}
    if kind in ("image", "audio", "video"):
        return {"type": kind, **block}
    return {"type": "file", **block, "extras": {"filename": part.name}}


async def _pass_breakpoint(
    graph: Graph, state: StateSnapshot, call: Call, options: Options
) -> None:
    """Asks before the nodes of `interrupt_before`. A run without input would pass them."""
    stops = graph.interrupt_before_nodes
    names = {task.name for task in state.tasks if stops == "*" or task.name in stops}
    if listed := ", ".join(sorted(names)):
        occasion = state.config["configurable"]["checkpoint_id"]
        text = f"Continue with {listed}?"
        reply = await ask(call, occasion, options, text, None, [APPROVE, DENY])
        if reply.text != APPROVE:
            raise Drop(f"{reply.by} denied {listed}")


async def _result(graph: Graph, values: Any, options: Options, has_text: bool) -> object:
    """Returns what the nodes have not written. Private channels are not part of it."""
    if isinstance(values, dict) and not isinstance(graph.output_channels, str):
        values = {key: value for key, value in values.items() if key in graph.output_channels}
    if "output" in options:
        return as_output(await resolve(options["output"], values))
    if not isinstance(values, dict) or "messages" not in values:
        return None if has_text else as_output(values)
    if (structured := values.get("structured_response")) is not None:
        return as_output(structured)
    if has_text or "nodes" in options or not values["messages"]:
        return None
    last = as_message(values["messages"][-1])  # A tool with return_direct, or a cached node.
    return str(last.text) if last and last.type in ("ai", "tool") else None
