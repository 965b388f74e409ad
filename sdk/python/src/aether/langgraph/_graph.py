"""Answers one call with a graph."""

import base64
import contextlib
import contextvars
from typing import Any

from langchain_core.messages import HumanMessage
from langchain_core.runnables import RunnableConfig
from langchain_core.runnables.config import merge_configs
from langgraph.channels import LastValue
from langgraph.graph.state import CompiledStateGraph
from langgraph.types import Command, StateSnapshot

from .._adapter.answer import SEPARATOR
from .._adapter.content import Attachment
from .._adapter.questions import APPROVE, DENY, Questions
from .._adapter.records import Notes, Records
from .._adapter.request import read_request
from .._adapter.serving import resolve
from .._client import Client
from .._messages.message import Drop
from .._worker.call import Call
from ._interrupts import Interrupts
from ._messages import chat_of
from ._nodes import NodeCall, Nodes, NodeSaver
from ._options import Graph, GraphSource, Options, open_graph
from ._reporter import Reporter
from ._result import mark_earlier, write_result
from ._review import Denials
from ._runtime import default_context, runtime_config
from ._speech import Speaker
from ._store import Store

running = contextvars.ContextVar[Nodes | None]("nodes", default=None)

_CALL = "aether_call"
"""The metadata key of the call that wrote a checkpoint."""
_EARLIER = "earlier"
"""The note with the messages that precede the call's answer. Release 0.3.0 wrote none."""
_WAITING = "waiting"
"""The note with the `_next_nodes` at the call's last question."""


async def answer(client: Client, source: GraphSource, options: Options, call: Call) -> object:
    nodes = Nodes(call)
    running.set(nodes)
    inner = NodeCall(call, nodes.current)
    records = await Records(call, "langgraph/").load()
    # Callers choose context ids, so only a call's id is safe as a key in the graph's own stores.
    if "thread" not in records:
        await records.put("thread", call.id.encode())
    config = merge_configs(await resolve(options.get("config"), inner), _thread(records))
    async with open_graph(source, config, options) as graph:
        store = graph.store
        if store is None:
            store = Store(client, call, shared=options.get("shared_store", False))
        return await _run(graph.copy({"store": store}), config, options, nodes, records)


def _thread(records: Records) -> RunnableConfig:
    return {"configurable": {"thread_id": records["thread"].decode()}}


async def _run(
    graph: Graph, config: RunnableConfig, options: Options, nodes: Nodes, records: Records
) -> object:
    call, thread = nodes.call, _thread(records)
    inner = NodeCall(call, nodes.current)
    saver = NodeSaver(records, getattr(graph.checkpointer, "serde", None), nodes)
    graph = graph.copy({"checkpointer": saver})
    state = await graph.aget_state(thread, subgraphs=True)
    context = await resolve(options.get("context"), inner)
    if context is None:
        context = default_context(graph)

    notes = Notes(records, call.id)
    denials = Denials(notes)
    speaker = Speaker(nodes, streams=options.get("stream", True))
    answering = options.get("nodes", () if "output" in options else None)
    reporter = Reporter(nodes, speaker, answering, state.values)
    own: RunnableConfig = {"callbacks": [denials, reporter], "metadata": {_CALL: call.id}}
    config = merge_configs(config, own, runtime_config(graph, context, reporter.write_custom))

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

    if (state.metadata or {}).get(_CALL) != call.id:
        mapped = "input" in options
        request = await (resolve(options["input"], inner) if mapped else _input(graph, call))
        await notes.set(_EARLIER, _earlier(graph, state, request))
        state = await advance(request)
    earlier = notes.get(_EARLIER)
    questions = Questions(call, options)
    interrupts = Interrupts(questions, denials, old_call=earlier is None)
    _require_nodes(state, notes.get(_WAITING) or {})
    while state.tasks:
        await notes.set(_WAITING, _next_nodes(state))
        await _pass_breakpoint(graph, state, questions)
        replies = await interrupts.collect_replies(state, saver.answered_interrupts())
        state = await advance(Command(resume=replies) if replies else None)
    return await write_result(call, _output(graph, state), earlier, speaker.said(), options)


def _next_nodes(state: StateSnapshot) -> dict[str, list[str]]:
    """Returns the nodes that follow the checkpoints of a graph and of its subgraphs, by id."""
    nodes = {state.config["configurable"].get("checkpoint_id", ""): [t.name for t in state.tasks]}
    for task in state.tasks:
        if isinstance(task.state, StateSnapshot):
            nodes |= _next_nodes(task.state)
    return nodes


def _require_nodes(state: StateSnapshot, waiting: dict[str, list[str]]) -> None:
    """LangGraph would skip a node that a deploy has removed, and leave its tool call open."""
    for checkpoint, names in _next_nodes(state).items():
        if removed := set(waiting.get(checkpoint, ())).difference(names):
            raise Drop(f"the graph no longer has the node {min(removed)!r}, where the call waited")


def _earlier(graph: Graph, state: StateSnapshot, request: object) -> list[str]:
    stored = chat_of(state.values) or []
    channel = graph.channels.get("messages")
    if channel is None or isinstance(channel, LastValue):
        # The run replaces these messages, so an equal text in its output is a new one.
        stored = [message for message in stored if message.id]
    return mark_earlier(stored) + mark_earlier(chat_of(request) or [])


async def _input(graph: Graph, call: Call) -> object:
    if not _takes_messages(graph):
        try:
            if (value := call.json()) is not None:
                return value
        except ValueError:
            pass
        raise Drop(
            "the graph takes no `messages`, so it needs a JSON request or the option `input`"
        )
    parts = await read_request(call)
    texts = [part for part in parts if isinstance(part, str)]
    content: Any = SEPARATOR.join(texts) if len(texts) == len(parts) else list(map(_block, parts))
    return {"messages": [HumanMessage(content, id=call.id)]}


def _takes_messages(graph: Graph) -> bool:
    if isinstance(graph, CompiledStateGraph):
        return "messages" in graph.builder.schemas[graph.builder.input_schema]
    return "messages" in graph.channels


def _block(part: str | Attachment) -> dict[str, Any]:
    if isinstance(part, str):
        return {"type": "text", "text": part}
    kind = part.media_type.partition("/")[0]
    block = {"base64": base64.b64encode(part.data).decode(), "mime_type": part.media_type}
    if kind in ("image", "audio", "video"):
        return {"type": kind, **block}
    return {"type": "file", **block, "extras": {"filename": part.name}}


async def _pass_breakpoint(graph: Graph, state: StateSnapshot, questions: Questions) -> None:
    """Asks before the nodes of `interrupt_before`. A run without input would pass them."""
    stops = graph.interrupt_before_nodes
    names = {task.name for task in state.tasks if stops == "*" or task.name in stops}
    if listed := ", ".join(sorted(names)):
        occasion = state.config["configurable"]["checkpoint_id"]
        text = f"Continue with {listed}?"
        reply = await questions.ask(occasion, text, choices=[APPROVE, DENY])
        if reply.text != APPROVE:
            raise Drop(f"{reply.by} denied {listed}")


def _output(graph: Graph, state: StateSnapshot) -> Any:
    """Returns the state without its private channels."""
    if isinstance(state.values, dict) and not isinstance(graph.output_channels, str):
        return {key: value for key, value in state.values.items() if key in graph.output_channels}
    return state.values
