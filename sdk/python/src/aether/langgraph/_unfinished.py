"""Builds the state that later calls see if a graph stops where it is.

Each finished task counts, and so does each finished tool of a ToolNode. An unfinished subgraph
counts as if it had returned its own such state.

If a function runs the subgraph, that holds only if it has passed on the graph's messages. As on
LangGraph alone, the model does not see the private chat of a subagent, and learns only that the
outcome of its task is unknown.

If a tool fails or interrupts, the adapter waits up to two seconds for the node's other tools. If
the turn ends amid parallel nodes, only their changes to the messages of earlier turns are lost. The
graph also remembers what a node has changed in place without returning it, because later nodes have
seen that change.
"""

import contextlib
import copy
import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from langchain_core.messages import BaseMessage
from langgraph.channels import BinaryOperatorAggregate, LastValue
from langgraph.checkpoint.base import WRITES_IDX_MAP

from .._adapter.opentools import OpenTools
from .._adapter.records import Records, digest
from ._compat import MISSING, DeltaChannel
from ._options import Graph, find_subgraph
from ._turn import Turn
from ._values import Values, id_of

Writes = Sequence[tuple[str, Any]]

_TOOL = "finished tool "
"""Begins the name of a record with the writes of a tool whose node has not finished."""

_LASTING = (BinaryOperatorAggregate, DeltaChannel, LastValue)
"""The channels whose values outlast a step."""


@dataclasses.dataclass(slots=True)
class _Run:
    """A graph or a subgraph, at its last checkpoint."""

    graph: Graph | None
    """None if a function builds or selects the subgraph while it runs."""
    is_node: bool
    """The subgraph is itself a node, so the graph around it will get its output."""
    values: Mapping[str, Any]
    shared: set[str]
    """The chats that it has got from the graph around it."""
    writes: list[tuple[str, Any]] = dataclasses.field(default_factory=list)
    finished: set[str] = dataclasses.field(default_factory=set)
    """The ids of the tasks that have written, and the names of their nodes."""


@dataclasses.dataclass(frozen=True, slots=True)
class FinishedTool:
    metadata: dict[str, Any]
    id: str
    is_last: bool
    """All tools of its node have finished, so the node writes their results at once."""
    writes: list[tuple[str, Any]]
    output: object


class Progress:
    """What the running subgraphs and the finished tasks add to the graph's last checkpoint."""

    def __init__(self, graph: Graph, records: Records, values: Values) -> None:
        self._graph = graph
        self._records = records
        self._values = values
        self._open_tools = OpenTools(records)
        self._runs: dict[str, _Run] = {}
        """By namespace."""
        self._tools = {name: records.get(name) for name in records.names(_TOOL)}
        self._open_ids: set[str] = set()
        self._finished_tasks: set[str] = set()

    def add_checkpoint(self, namespace: str, values: Mapping[str, Any]) -> None:
        for inner in [n for n in self._runs if _is_inside(n, namespace)]:
            del self._runs[inner]
        if not namespace:
            self._runs[""] = _Run(self._graph, is_node=False, values=values, shared=set())
            return
        last = self._runs.get(namespace) or _Run(*find_subgraph(self._graph, namespace), {}, set())
        outer = self._runs.get(self._outer(namespace))
        for name, chat in outer.values.items() if outer else ():
            if name not in last.shared and _share_messages(chat, values.get(name)):
                last.shared.add(name)
        self._runs[namespace] = _Run(last.graph, last.is_node, values, last.shared)

    def add_writes(self, namespace: str, writes: Writes, task_id: str, path: str) -> None:
        run = self._runs.get(namespace)
        if run and any(channel not in WRITES_IDX_MAP for channel, _ in writes):
            run.writes += writes
            self._finished_tasks.add(task_id)
            run.finished |= {task_id, path.rpartition(", ")[2]}

    def add_tool(self, task: str, tool: FinishedTool) -> None:
        """`task` is the namespace of the tool's node, which may have ended without the tool."""
        if task.rpartition(":")[2] in self._finished_tasks:
            return
        encoded = [[channel, self._values.encode(value)] for channel, value in tool.writes]
        name = _TOOL + digest(task, tool.id)
        output = self._values.encode(tool.output)
        self._tools[name] = {"task": task, "writes": encoded, "output": output}
        self._records.put(name, self._tools[name])

    def stored_output(self, task: str, tool_id: str) -> Any:
        """Returns a tool's output of an earlier run of its node, or None."""
        tool = self._tools.get(_TOOL + digest(task, tool_id), {})
        return self._values.decode(tool["output"]) if "output" in tool else None

    def forget_tools(self, namespace: str) -> None:
        """Follows a new checkpoint, which has the results of their nodes."""
        for name in [n for n, tool in self._tools.items() if _is_inside(tool["task"], namespace)]:
            del self._tools[name]
            self._records.put(name, None)

    def is_running(self, namespace: str) -> bool:
        return namespace in self._runs

    def public_messages(self, namespace: str) -> Any:
        """Returns the checkpoint's `messages`, unless they are the private chat of a subgraph."""
        run = self._runs.get(namespace)
        if run is None or not namespace:
            return run.values.get("messages") if run else None
        is_public = "messages" in run.shared and self.public_messages(self._outer(namespace))
        return run.values.get("messages") if is_public else None

    def changed_values(self, namespace: str) -> dict[str, Any]:
        """Returns the values that differ from the checkpoint, except for chats."""
        run = self._runs.get(namespace)
        if run is None:
            return {}
        updates: dict[str, list[Any]] = {}
        for channel, value in self._writes(namespace):
            updates.setdefault(channel, []).append(value)
        # A task writes a channel once, however many subgraphs it runs.
        outputs = {
            (_task_in(namespace, inner), channel): value
            for inner in self._unfinished(namespace)
            for channel, value in self._output(inner, run)
        }
        for (_, channel), value in outputs.items():
            updates.setdefault(channel, []).append(value)
        changed = {}
        for name, values in updates.items():
            declared: Any = (run.graph or self._graph).channels.get(name)
            value = run.values.get(name, MISSING)
            is_chat = _is_chat(name, value) and not isinstance(declared, LastValue)
            if isinstance(declared, _LASTING) and not is_chat:
                # If a reducer rejects the updates, the graph reports that at the end of its step.
                with contextlib.suppress(Exception):
                    # A reducer may change its arguments.
                    reducer = declared.from_checkpoint(_copy_of(value))
                    reducer.update(copy.deepcopy(values))
                    changed[name] = reducer.get()
        return changed

    def close(self, namespace: str, turns: Mapping[str, list[Any]]) -> Mapping[str, list[Any]]:
        """Extends the own messages of a graph's chats, and gives each tool call a result."""
        if not self.is_running(namespace):
            return turns
        closed = {}
        for name, own in turns.items():
            turn = Turn(self._records.call.id, own, self._runs[namespace].values.get(name, ()))
            self._extend(turn, namespace, name)
            closed[name] = list(turn.close(self._outcome_of))
        return closed

    def forget_answered_tools(self) -> None:
        """Follows the `close` of all graphs."""
        self._open_tools.keep_only(self._open_ids)
        self._open_ids = set()

    def _outcome_of(self, tool_id: str) -> str:
        self._open_ids.add(tool_id)
        return self._open_tools.result_of(tool_id)

    def _extend(self, turn: Turn, namespace: str, name: str) -> None:
        for channel, update in self._writes(namespace):
            if channel == name:
                turn.apply(update)
        for inner in self._unfinished(namespace):
            run = self._runs[inner]
            chat = run.values.get(name, [])
            if (name in run.shared or run.is_node) and _returns(run, name) and type(chat) is list:
                turn.take(chat)
                self._extend(turn, inner, name)

    def _output(self, namespace: str, outer: _Run) -> Iterator[tuple[str, Any]]:
        """A function that gives a subgraph a private chat is unlikely to return its values."""
        run = self._runs[namespace]
        if run.is_node or run.shared:
            for name, value in {**run.values, **self.changed_values(namespace)}.items():
                is_new = not _is_chat(name, value) and _differ(value, outer.values.get(name))
                if is_new and _returns(run, name):
                    yield name, value

    def _writes(self, namespace: str) -> Iterator[tuple[str, Any]]:
        run = self._runs[namespace]
        yield from run.writes
        for tool in self._tools.values():
            own, _, node = tool["task"].rpartition("|")
            if own == namespace and node.rpartition(":")[2] not in run.finished:
                yield from ((name, self._values.decode(value)) for name, value in tool["writes"])

    def _unfinished(self, outer: str) -> Iterator[str]:
        """Yields the subgraphs of a graph's unfinished tasks."""
        for namespace in self._runs:
            is_child = namespace and self._outer(namespace) == outer
            if is_child and _task_in(outer, namespace) not in self._runs[outer].finished:
                yield namespace

    def _outer(self, namespace: str) -> str:
        around = (other for other in self._runs if _is_inside(namespace, other))
        return max(around, key=lambda other: len(_tasks(other)), default="")


def _returns(run: _Run, name: str) -> bool:
    names = run.graph.output_channels if run.graph else [name]
    return not isinstance(names, str) and name in names


def _tasks(namespace: str) -> list[str]:
    """A namespace lists NODE:TASK of each level. A number follows for a task's later subgraphs."""
    return [part for part in namespace.split("|") if part and not part.isdigit()]


def _task_in(outer: str, namespace: str) -> str:
    """Returns the id of the task that runs a subgraph, or its node's name if it has a memory."""
    return _tasks(namespace)[len(_tasks(outer))].rpartition(":")[2]


def _is_inside(namespace: str, outer: str) -> bool:
    if not outer:
        return bool(namespace)
    # The namespace of a subgraph with a memory has only the names of the nodes.
    names = "|".join(task.partition(":")[0] for task in _tasks(outer))
    for prefix in (f"{outer}|", f"{names}|"):
        if namespace.startswith(prefix):
            return not namespace.removeprefix(prefix).partition("|")[0].isdigit()
    return False


def _is_chat(name: str, value: object) -> bool:
    has_message = isinstance(value, list) and any(isinstance(v, BaseMessage) for v in value[:1])
    return name == "messages" or has_message


def _share_messages(outer: object, inner: object) -> bool:
    if not isinstance(outer, list) or not isinstance(inner, list):
        return False
    return bool(set(map(id_of, inner)).intersection(map(id_of, outer)) - {None})


def _differ(value: object, other: object) -> bool:
    try:
        return value is not other and bool(value != other)
    except Exception:  # Some values, such as arrays, refuse a comparison.
        return True


def _copy_of(value: object) -> object:
    return value if value is MISSING else copy.deepcopy(value)
