"""Checks that a deployed graph can continue a call that an earlier graph has begun.

A call may wait for days, for example for an approval, and a deploy may rename a node or change a
tool meanwhile. LangGraph would go on without the approved action. These checks raise `Misfit`
instead, which holds the call.
"""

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
"""The name of the record that maps each checkpoint's id to the nodes that run next."""


def note_nodes(records: Records, state: StateSnapshot) -> None:
    """Records the nodes that run next. The graph of a later turn lists only those that it has."""
    nodes = {key: [task.name for task in each.tasks] for key, each in _checkpoints(state)}
    records.put(_WAITING, nodes)


def require_nodes(saver: ThreadSaver, state: StateSnapshot) -> None:
    """Raises `Misfit` if the call has waited at a node that the graph no longer has.

    LangGraph would skip that node, and leave the model's tool call without a result.
    """
    waiting = saver.memory.records.get(_WAITING) or {}
    # A wait for a child ends the turn inside a node, before the adapter can record that node.
    # The saver finds such nodes in the stored checkpoint.
    removed = saver.removed_nodes()
    for key, each in _checkpoints(state):
        removed |= set(waiting.get(key, ())).difference(task.name for task in each.tasks)
    if removed:
        raise Misfit(f"the graph no longer has the node {min(removed)!r}, where the call waited")


def require_tools(records: Records, graph: Graph, state: StateSnapshot) -> None:
    """Raises `Misfit` if a deploy has removed a called tool, or made its arguments invalid.

    It compares the model's last tool calls with the tools' current schemas. The first check,
    before the call waits, only records the model's own mistakes, so that those hold no call.
    """
    tools = [tool for _, node in tool_nodes(graph) for tool in node.tools_by_name.values()]
    for _, each in _checkpoints(state):
        for use in last_tool_calls(each.values):
            named = (convert_to_openai_tool(tool) for tool in tools if tool.name == use["name"])
            schemas = [tool.get("function", {}).get("parameters") for tool in named]
            arguments = jsonable(use["args"])
            require_fit(records, arguments, {**use, "arguments": arguments}, schemas)


def _checkpoints(state: StateSnapshot) -> Iterator[tuple[str, StateSnapshot]]:
    """Yields the checkpoint's id and the state of a graph, and of each unfinished subgraph."""
    yield state.config["configurable"].get("checkpoint_id", ""), state
    for task in state.tasks:
        if isinstance(task.state, StateSnapshot):
            yield from _checkpoints(task.state)
