"""Stores a graph's checkpoints and writes together with the steps of its nodes."""

import asyncio
from collections.abc import Sequence
from typing import Any

from langchain_core.runnables import RunnableConfig
from langgraph.checkpoint.base import ChannelVersions, Checkpoint, CheckpointMetadata
from langgraph.checkpoint.serde.types import TASKS
from langgraph.graph.state import CompiledStateGraph

from .._adapter.deps import DepsGuard
from .._adapter.memory import Memory
from .._adapter.opentools import OpenTools
from ._nodes import Node, Nodes
from ._options import Graph
from ._saver import namespace_of
from ._thread import ThreadSaver
from ._toolnodes import ToolWatch
from ._unfinished import FinishedTool

_CHECKPOINT_WAIT = 0.05
"""The seconds for which the last running node waits for the checkpoint that usually follows it."""


class NodeSaver(ThreadSaver):
    """A node's output, step and writes are one write, often with the next checkpoint."""

    def __init__(self, memory: Memory, graph: Graph, thread: RunnableConfig, nodes: Nodes) -> None:
        super().__init__(memory, graph, thread)
        self._nodes = nodes
        self._has_start_node = isinstance(graph, CompiledStateGraph)
        self._triggers = {TASKS, *graph.trigger_to_nodes}
        self._starting = False
        """Another checkpoint follows before any node runs, so nothing needs to be stored yet."""
        self._context: tuple[DepsGuard, dict[str, str]] | None = None
        """With its snapshot after the last node."""
        self._storing = asyncio.Lock()
        self._has_new_tool = False
        self._ended: list[Node] = []
        """The node whose writes are not stored yet, and its open descendants."""
        self._ending: dict[asyncio.Future[BaseException | None], str] = {}
        """The outcomes of the writes that are pending or have failed, with their namespaces."""

    def watch(self, context: object) -> None:
        """Fails the call if its context lacks what a finished node has put there."""
        guard = DepsGuard(self._records, context, "context")
        guard.require_changes()
        if context is not None:
            self._context = guard, guard.snapshot()

    async def flush(self) -> None:
        async with self._storing:
            await self._store()

    async def note_finished_tool(self, tool_id: str) -> None:
        """Leaves out the result, which the tool's node may still redact."""
        async with self._storing:
            OpenTools(self._records).finish(tool_id)
            await self._store()

    def keep_finished_tool(self, tool: FinishedTool) -> None:
        """The next write stores it."""
        self.progress.add_tool(tool.metadata["langgraph_checkpoint_ns"], tool)
        self._has_new_tool = True

    async def stop(self, tools: ToolWatch) -> None:
        """Follows a run of the graph, which may have failed before its next checkpoint."""
        try:
            if not self._nodes.call.cancelled:
                await tools.settle()
            if (self._ended or self._has_new_tool) and not self._nodes.call.cancelled:
                await self.flush()
        finally:
            await self._nodes.stop()

    async def aput_writes(
        self,
        config: RunnableConfig,
        writes: Sequence[tuple[str, Any]],
        task_id: str,
        task_path: str = "",
    ) -> None:
        if self._nodes.call.cancelled:
            return
        outcome = self.loop.create_future()
        self._ending[outcome] = namespace_of(config)
        try:
            family = await self._nodes.end(task_id, {channel for channel, _ in writes})
            async with self._storing:
                if self._ended:
                    await self._store()
                self._put_writes(config, writes, task_id, task_path)
                self.shown.note_writes(task_id, writes)
                self._ended = family
                if family and len(family) == len(self._nodes.open):
                    self._nodes.track(asyncio.create_task(self._store_soon(family)))
                elif not self._starting:
                    await self._store()
        except BaseException as error:
            outcome.set_result(error)
            raise
        outcome.set_result(None)
        del self._ending[outcome]

    async def aput(
        self,
        config: RunnableConfig,
        checkpoint: Checkpoint,
        metadata: CheckpointMetadata,
        new_versions: ChannelVersions,
    ) -> RunnableConfig:
        while self._untouched:  # The graph has begun to run.
            self._untouched.pop().untouched = False
        namespace = namespace_of(config)
        # LangGraph does not wait for the writes, and the checkpoint contains them.
        for outcome in [o for o, own in self._ending.items() if own == namespace]:
            error = await asyncio.shield(outcome)
            if error:
                raise error
        if namespace:
            checkpoint, metadata = await self._with_deltas(config, checkpoint, metadata)
        async with self._storing:
            saved = self._put(config, checkpoint, metadata)
            self._compact(saved)
            is_input = not namespace and metadata.get("source") == "input"
            self._starting = is_input and self._has_start_node
            if self._starting:
                return saved
            starts_nodes = self._triggers.intersection(checkpoint["updated_channels"] or ())
            await self._store(last=not namespace and not starts_nodes)
        if not namespace and not self._nodes.open:
            await self._nodes.admitted()  # A draining worker starts no further node.
        return saved

    async def _store_soon(self, family: list[Node]) -> None:
        await asyncio.sleep(_CHECKPOINT_WAIT)
        if self._ended is family:
            await self.flush()

    async def _store(self, *, last: bool = False) -> None:
        if self._ended and self._context:
            guard, before = self._context
            guard.note_changes(f"the node {self._ended[0].name}", before)
            self._context = guard, guard.snapshot()
        self.remember_progress()
        self._has_new_tool = False
        await self._nodes.save(self._ended, self._records, last=last)
        self._ended = []
