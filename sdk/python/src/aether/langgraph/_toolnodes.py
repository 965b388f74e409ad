"""Observes the single tools of a ToolNode, which writes their results only when all have ended.

A tool's callback does not show the result: the node's wrappers may redact it, or replace an error.
LangGraph has no public hook after those, so this module wraps private methods. It wraps those of
the class to keep the tools' replies apart, wherever a ToolNode runs, and those of a graph's own
nodes to see the results. The wrappers do nothing outside a call.
"""

import asyncio
import contextlib
import contextvars
from collections.abc import Callable, Iterator
from typing import Any

from langchain_core.messages import ToolMessage
from langchain_core.runnables import RunnableBinding, RunnableWithFallbacks
from langgraph.prebuilt import ToolNode
from langgraph.pregel import Pregel
from langgraph.types import Command

from ._compat import has_wrapper, hook_tool_classes, hook_tool_node, messages_key
from ._messages import last_tool_ids
from ._options import Graph
from ._replies import own_replies
from ._unfinished import FinishedTool

_GRACE = 2.0
"""The seconds for which a graph that has failed or asked waits for the tools that still run."""

_NAMESPACE = "langgraph_checkpoint_ns"

_NAMES = "_aether_nodes"
"""The attribute of an observed ToolNode with the names of the nodes that it is."""


class ToolWatch:
    """Passes on each result of a ToolNode with several tool calls, in the current context."""

    def __init__(
        self, graph: Graph, finished: Callable[[FinishedTool], None], earlier: Callable[..., object]
    ) -> None:
        self._loop = asyncio.get_running_loop()
        self._finished = finished
        self._earlier = earlier
        self._running: set[asyncio.Task[Any]] = set()
        self._open: dict[str, set[str]] = {}
        """The ids of the unfinished tool calls, by the namespace of their node."""
        _watch.set(self)
        hook_tool_classes(_begin_batch, _surround_tool)
        for name, tools in tool_nodes(graph):
            if type(tools) is not ToolNode:  # A subclass may change the results.
                continue
            if not hasattr(tools, _NAMES):
                setattr(tools, _NAMES, _observe(tools))
            getattr(tools, _NAMES).add(name)

    def unfinished(self, metadata: dict[str, Any]) -> set[str] | None:
        """Returns the live set of an observed node's unfinished tool calls."""
        return self._open.get(metadata.get(_NAMESPACE, ""))

    def running(self, use: Any, config: Any) -> contextlib.AbstractContextManager[None]:
        """Surrounds a tool, perhaps in a thread."""
        if asyncio._get_running_loop() is self._loop and (task := asyncio.current_task()):
            self._running.add(task)
            task.add_done_callback(self._running.discard)
        return own_replies(self._loop, use, _batch.get(), config)

    def expect(self, config: Any, tool_id: str, tool_ids: list[str], key: str) -> object:
        """Returns the function that takes a tool's output, perhaps in a thread, or a stored one."""
        metadata = config["metadata"]
        others = self._open.setdefault(metadata[_NAMESPACE], set(tool_ids))
        tool_children.set([])

        def finish(output: object) -> object:
            others.discard(tool_id)
            writes = list(_writes_of(output, key))
            # A tool with a child must run again, because equal requests are told apart by number.
            kept = None if tool_children.get() else output
            self._finished(FinishedTool(metadata, tool_id, not others, writes, kept))
            return output

        stored = self._earlier(metadata[_NAMESPACE], tool_id)
        return finish if stored is None or tool_ids.count(tool_id) != 1 else finish(stored)

    async def settle(self) -> None:
        """Follows a run. A ToolNode leaves its other tools running if one fails or interrupts."""
        if self._running:
            await asyncio.wait(self._running, timeout=_GRACE)
        self._open.clear()


_watch = contextvars.ContextVar[ToolWatch | None]("tool watch", default=None)
tool_children = contextvars.ContextVar[list[str]]("keys of the children of a tool call")
_batch = contextvars.ContextVar[tuple[str, ...]]("tool call ids", default=())


def _begin_batch(uses: Any) -> None:
    if _watch.get():
        _batch.set(tuple(use["id"] for use in uses))


@contextlib.contextmanager
def _surround_tool(use: Any, input_type: str, runtime: Any) -> Iterator[Callable[[Any], Any]]:
    watch = _watch.get()
    with watch.running(use, runtime.config) if watch else contextlib.nullcontext():
        yield lambda output: output


def tool_nodes(graph: Graph) -> Iterator[tuple[str, ToolNode]]:
    for name, node in graph.nodes.items():
        bound = node.bound
        while isinstance(bound, RunnableBinding | RunnableWithFallbacks):
            bound = bound.bound if isinstance(bound, RunnableBinding) else bound.runnable
        if isinstance(bound, ToolNode):
            yield name, bound
        for inner in node.subgraphs:
            if isinstance(inner, Pregel):
                yield from tool_nodes(inner)


def passes_results_unchanged(graph: Graph) -> bool:
    """A wrapper, a subclass or a node of the graph's own may redact what a tool has returned."""
    nodes = [tools for _, tools in tool_nodes(graph)]
    return bool(nodes) and all(type(n) is ToolNode and not has_wrapper(n) for n in nodes)


def _observe(tools: ToolNode) -> set[str]:
    """Returns the set for the names of its nodes. Other nodes that run it may change a result."""
    names: set[str] = set()
    key = messages_key(tools)

    def watching(use: Any, input_type: str, runtime: Any) -> contextlib.AbstractContextManager[Any]:
        watch, metadata = _watch.get(), runtime.config.get("metadata") or {}
        is_node = input_type == "dict" and metadata.get("langgraph_node") in names
        tool_ids = last_tool_ids(runtime.state, key) if watch and is_node else []
        if watch is None or len(tool_ids) < 2:
            return contextlib.nullcontext(lambda output: output)
        return contextlib.nullcontext(watch.expect(runtime.config, use["id"], tool_ids, key))

    hook_tool_node(tools, watching)
    return names


def _writes_of(output: object, key: str) -> Iterator[tuple[str, Any]]:
    for item in output if isinstance(output, list) else [output]:
        if isinstance(item, ToolMessage):
            yield key, [item]
        elif isinstance(item, Command) and item.graph is None and isinstance(item.update, dict):
            yield from item.update.items()
