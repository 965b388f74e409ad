"""Answers one call with a graph."""

import contextlib
import contextvars
from typing import Any

from langchain_core.runnables import RunnableConfig
from langchain_core.runnables.config import merge_configs
from langgraph.channels import LastValue
from langgraph.types import Command, StateSnapshot

from .._adapter.memory import Memory
from .._adapter.opentools import ALL
from .._adapter.questions import APPROVE, DENY, Questions
from .._adapter.records import Records
from .._adapter.request import map_request
from .._adapter.segments import Cache
from .._adapter.serving import resolve
from .._adapter.unsegmented import take_old_records
from .._client import Client
from .._messages.message import Drop
from .._worker.call import Call
from ._compat import streaming_handler
from ._fit import note_nodes, require_nodes, require_tools
from ._forgotten import forgotten
from ._guards import guards_output
from ._input import explain_message_type, intake_of, read_input
from ._interrupts import Interrupts
from ._messages import chat_of
from ._nodes import NodeCall, Nodes
from ._nodesaver import NodeSaver
from ._options import Graph, GraphSource, Options, open_graph
from ._reporter import Reporter
from ._result import mark_earlier, missing_output, write_result
from ._review import Denials
from ._runtime import default_context, runtime_config
from ._shown import BINDS
from ._speech import Speaker
from ._store import Store
from ._thread import CALL, with_whole_values
from ._toolnodes import passes_results_unchanged
from ._values import Values

running = contextvars.ContextVar[Nodes | None]("nodes", default=None)

_EARLIER = "earlier"
"""The record with the call's messages that precede its answer. Unsegmented records lack it."""
_THREAD = "thread"
_OLD_OUTPUT = "old output"
"""The record with the version that the channel of `output_key` had before this call."""


async def answer(
    client: Client, source: GraphSource, options: Options, cache: Cache, call: Call
) -> object:
    nodes = Nodes(call)
    running.set(nodes)
    records = await Records(call, cache).load()
    memory, old_records = await Memory(records).load(), take_old_records(records)
    if nodes.finished and not records.names(""):
        raise Drop("the call cannot continue, because its conversation no longer has its state")
    thread = _thread(memory, old_records)
    config = await resolve(options.get("config"), NodeCall(call, nodes.current))
    config = merge_configs(config, thread)
    async with open_graph(source, config, options) as graph:
        if "stream" not in options:
            options = options | Options(stream=not guards_output(graph))
        store = graph.store
        if store is None:
            store = Store(client, call, shared=options.get("shared_store", False))
        saver = NodeSaver(memory, graph, thread, nodes)
        unchanged = passes_results_unchanged(graph)
        await memory.settle_tools(Values(saver.serde).messages, show_results=unchanged)
        await saver.open(old_records, nodes.finished, intake_of(graph, options))
        prepared = with_whole_values(graph).copy({"store": store, "checkpointer": saver})
        result = await _run(prepared, config, options, nodes, saver)
    await saver.finish()
    return result


def _thread(memory: Memory, old_records: dict[str, bytes]) -> RunnableConfig:
    records, shared = memory.records, memory.value(_THREAD)
    # Callers choose context ids, so only a call's id is safe as a key in the graph's own stores.
    own = (
        records.get(_THREAD) or old_records.get(_THREAD, b"").decode() or shared or records.call.id
    )
    records.put(_THREAD, own)
    if not shared:
        memory.set_value(_THREAD, own)
    return {"configurable": {"thread_id": own}}


async def _run(
    graph: Graph, config: RunnableConfig, options: Options, nodes: Nodes, saver: NodeSaver
) -> object:
    call, thread, records = nodes.call, saver.thread, saver.memory.records
    inner = NodeCall(call, nodes.current)
    state = await graph.aget_state(thread, subgraphs=True)
    of_other_calls = mark_earlier(chat_of({"messages": saver.earlier_messages()}) or [])
    context = await resolve(options.get("context"), inner)
    if context is None:
        context = default_context(graph)
    saver.watch(context)

    denials = Denials(records)
    streams = options.get("stream", True)
    speaker = Speaker(nodes, streams=streams)
    answering = options.get("nodes", () if options.keys() & {"output", "output_key"} else None)
    reporter = Reporter(graph, nodes, speaker, answering, state.values, saver)
    own: RunnableConfig = {"callbacks": [denials, reporter], "metadata": {CALL: call.id}}
    config = merge_configs(config, own, runtime_config(graph, context, reporter.write_custom))

    async def run_graph(value: Any) -> None:
        stream: Any = graph.astream(
            value,
            merge_configs(config, {"callbacks": [streaming_handler()]}) if streams else config,
            context=context,
            stream_mode="values",  # As in `ainvoke`.
            subgraphs=True,
            durability="sync",
        )
        try:
            async with contextlib.aclosing(stream):
                async for _ in stream:
                    pass
        finally:
            await saver.stop(reporter.tools)

    async def advance(value: Any) -> StateSnapshot:
        try:
            await run_graph(value)
        except Exception as error:
            if reporter.refused and saver.has_only_request():
                await saver.memory.forget_turn()
            if "input" not in options:
                explain_message_type(graph, error)
            raise
        return await graph.aget_state(thread, subgraphs=True)

    resumed = (state.metadata or {}).get(CALL) == call.id
    if not resumed:
        records.put(BINDS, call.version > 0 or None)
        if "input" in options:
            request = await map_request(options["input"], inner)
        else:
            request = await read_input(graph, records, options.get("input_keys"))
        records.put(_EARLIER, _earlier(graph, state, request, of_other_calls))
        records.put(_OLD_OUTPUT, await _output_version(saver, options))
        state = await advance(request)
    earlier = records.get(_EARLIER)
    if earlier is not None:
        earlier = of_other_calls + earlier
    questions = Questions(records, options, saver.flush)
    interrupts = Interrupts(questions, denials, old_call=earlier is None)
    if resumed:
        require_nodes(saver, state)
    passed = None
    while state.tasks:
        note_nodes(records, state)
        require_tools(records, graph, state)
        if state.config != passed:
            await _pass_breakpoint(graph, state, questions)
            passed = state.config
        replies = await interrupts.collect_replies(state, saver)
        await saver.flush()
        state = await advance(Command(resume=replies) if replies else None)
    old_version = records.get(_OLD_OUTPUT)
    if old_version is not None and old_version == await _output_version(saver, options):
        raise missing_output(options["output_key"])
    output = _output(graph, state)
    return await write_result(call, output, earlier, forgotten(records), speaker.said(), options)


async def _output_version(saver: NodeSaver, options: Options) -> object:
    """Each write changes the version, also one of an equal value."""
    saved = await saver.aget_tuple(saver.thread) if "output_key" in options else None
    return saved.checkpoint["channel_versions"].get(options["output_key"]) if saved else None


def _earlier(graph: Graph, state: StateSnapshot, request: object, known: list[str]) -> list[str]:
    stored = [] if known else chat_of(state.values) or []
    channel = graph.channels.get("messages")
    if channel is None or isinstance(channel, LastValue):
        # The run replaces these messages, so an equal text in its output is a new one.
        stored = [message for message in stored if message.id]
    return mark_earlier(stored) + mark_earlier(chat_of(request) or [])


async def _pass_breakpoint(graph: Graph, state: StateSnapshot, questions: Questions) -> None:
    """Asks before the nodes of `interrupt_before`. A run without input would pass them."""
    stops = graph.interrupt_before_nodes
    names = {task.name for task in state.tasks if stops == "*" or task.name in stops}
    if listed := ", ".join(sorted(names)):
        occasion = state.config["configurable"]["checkpoint_id"]
        text = f"Continue with {listed}?"
        questions.open_tools.withhold(occasion, [ALL])
        reply = await questions.ask(occasion, text, choices=[APPROVE, DENY])
        if reply.text != APPROVE:
            raise Drop(f"{reply.by} denied {listed}")
        questions.open_tools.permit(occasion, ALL)


def _output(graph: Graph, state: StateSnapshot) -> Any:
    """Returns the state without its private channels."""
    if isinstance(state.values, dict) and not isinstance(graph.output_channels, str):
        return {key: value for key, value in state.values.items() if key in graph.output_channels}
    return state.values
