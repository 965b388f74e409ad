"""Checks that a graph still has the nodes and the tools for which a call has waited."""

from collections.abc import Iterator

from langchain_core.utils.function_calling import convert_to_openai_tool
from langgraph.types import StateSnapshot

from .._adapter.holds import Misfit
from .._adapter.records import Records
from .._adapter.serving import jsonable
from .._adapter.toolfit import require_fit
from ._messages import last_tool_calls
from ._options import Graph
from ._thread import ThreadSaver
from ._toolnodes import tool_nodes

_WAITING = "waiting"
"""The record with the nodes that followed each checkpoint at the call's last question."""


def note_nodes(records: Records, state: StateSnapshot) -> None:
    nodes = {key: [task.name for task in each.tasks] for key, each in _checkpoints(state)}
    records.put(_WAITING, nodes)


def require_nodes(saver: ThreadSaver, state: StateSnapshot) -> None:
    """LangGraph would skip a node that a deploy has removed, and leave its tool call open."""
    waiting = saver.memory.records.get(_WAITING) or {}
    removed = saver.removed_nodes()  # A wait for a child leaves no record.
    for key, each in _checkpoints(state):
        removed |= set(waiting.get(key, ())).difference(task.name for task in each.tasks)
    if removed:
        raise Misfit(f"the graph no longer has the node {min(removed)!r}, where the call waited")


def require_tools(records: Records, graph: Graph, state: StateSnapshot) -> None:
    tools = [tool for _, node in tool_nodes(graph) for tool in node.tools_by_name.values()]
    for _, each in _checkpoints(state):
        for use in last_tool_calls(each.values):
            named = (convert_to_openai_tool(tool) for tool in tools if tool.name == use["name"])
            schemas = [tool.get("function", {}).get("parameters") for tool in named]
            arguments = jsonable(use["args"])
            require_fit(records, arguments, {**use, "arguments": arguments}, schemas)


def _checkpoints(state: StateSnapshot) -> Iterator[tuple[str, StateSnapshot]]:
    """Yields the states of a graph and of its subgraphs, with their ids."""
    yield state.config["configurable"].get("checkpoint_id", ""), state
    for task in state.tasks:
        if isinstance(task.state, StateSnapshot):
            yield from _checkpoints(task.state)
