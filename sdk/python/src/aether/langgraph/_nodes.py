"""Makes each run of a node a step, so that its output is valid exactly if its writes are."""

import asyncio
import collections
import contextlib
import functools
import json
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Iterator
from typing import Any, NoReturn, TypeVar

from langgraph.checkpoint.base import WRITES_IDX_MAP
from langgraph.checkpoint.serde.types import ERROR
from langgraph.config import get_config

from .. import proto as pb
from .._adapter import host
from .._adapter.host import StateChange, Step
from .._adapter.records import Records
from .._calls.event import JSON
from .._worker.call import Call
from ..errors import InvalidArgument

F = TypeVar("F", bound=asyncio.Future[Any])

_STEP = "node "

_MAX_SILENT_STEPS = 500
"""From this many steps on, a silent node gets none. It is half the lowest limit of a gateway."""


class NodeCall(host.StepCall):
    """The call inside a graph. Its output belongs to a node."""

    def __init__(self, call: Call, node: Callable[[], "Node"]) -> None:
        super().__init__(call)
        self._node = node

    async def call(self, *args: Any, **options: Any) -> NoReturn:
        raise InvalidArgument("a node calls an agent with aether.langgraph.tool")

    def reject_operation(self, operation: str) -> NoReturn:
        reason = f"{operation} cannot be used in a graph; use a node or interrupt()"
        raise InvalidArgument(reason + host.alternative_to(operation))

    def writing_step(self) -> Step:
        return self._node().step


class Node:
    """One run of a node."""

    def __init__(self, call: Call, name: str, task_id: str, parent: "Node | None") -> None:
        self.name, self.task_id = name, task_id
        self.lineage: tuple[Node, ...] = (*parent.lineage, self) if parent else (self,)
        self.step = host.new_step(call, f"{_STEP}{name[:48]} {task_id}")
        self.writer = NodeCall(call, lambda: self)
        self.failed = False
        self.started, self.tries = time.monotonic(), 1
        self.reported: set[str] = set()
        """The fingerprints of its texts, tool calls and tool results."""
        self.parallel_tools: list[str] = []
        """The ids of the tool calls in its input, if one may finish long before the node."""
        self.unstored_tools: set[str] = set()
        """The ids of its tool calls that would run again with it."""
        self.repeats_tool = False
        """It has finished a tool that its next run cannot skip."""
        self.requests = collections.Counter[str]()
        self.first_choices = 0
        """Its runs of `with_fallbacks` that have not begun their first choice."""
        self.outage_ms = 0
        """Since when its models have been unavailable."""
        self.awaited_children = 0
        self.last_write: asyncio.Task[None] | None = None
        self.deferred: list[Callable[[], Awaitable[None]]] = []
        """Output that goes with the step, which saves a write. Stop cannot undo what it shows."""
        self.busy: asyncio.Future[None] | None = None
        """Delays a release of the worker, as a running step does."""


class Nodes:
    """The nodes of one turn whose steps are not stored."""

    def __init__(self, call: Call) -> None:
        self.call = call
        steps = host.stored_steps(call, "a graph")
        self.open: dict[str, Node] = {}
        """By task id."""
        stored = [step for step in steps.values() if step.name.startswith(_STEP)]
        self.finished = {step.name for step in stored}
        self._reported = {step.name: set[str](json.loads(step.data)) for step in stored}
        self._tasks: set[asyncio.Future[Any]] = set()
        self._relays = collections.Counter[Node]()
        host.park_only_if(call, functools.partial(_only_relay, self.open.values(), self._relays))

    def find(self, metadata: dict[str, Any] | None) -> Node | None:
        return self.open.get(task_id_of(metadata))

    def current(self) -> Node:
        with contextlib.suppress(RuntimeError):  # There is no config outside a graph.
            if node := self.find(get_config().get("metadata")):
                return node
        raise InvalidArgument("only a running node can write output or call an agent")

    def reported_by_step(self) -> Iterator[tuple[str, set[str]]]:
        yield from self._reported.items()
        for node in self.open.values():
            yield node.step.name, node.reported

    def has_reported(self, fingerprint: str) -> bool:
        return any(fingerprint in reported for _, reported in self.reported_by_step())

    def begin(self, name: str, task_id: str, parent: Node | None) -> Node:
        """Opens a node, and withdraws the output of its earlier run."""
        node = Node(self.call, name, task_id, parent)
        if earlier := self._family(task_id):
            node.started, node.tries = earlier[0].started, earlier[0].tries + 1
            self._forget(earlier)
            self.write(node, lambda: self._void(earlier))
        if parent:  # A subgraph without checkpoints stores its steps only at its end.
            for other in self._family(parent.task_id):
                self.release(other)
        self.open[task_id] = node
        self._occupy(node)
        return node

    def write(self, node: Node, work: Callable[[], Awaitable[None]]) -> None:
        """Runs `work` after the node's earlier writes. `end` raises its error."""

        async def in_order(previous: asyncio.Task[None] | None) -> None:
            if previous:
                await previous
            await work()

        self.release(node)
        node.last_write = self.track(asyncio.create_task(in_order(node.last_write)))

    async def end(self, task_id: str, channels: set[str]) -> list[Node]:
        """Waits for a task's output. Returns its nodes for `save`, if it has succeeded."""
        family = self._family(task_id)
        await _written(family)
        if ERROR in channels:
            self._forget(family)
            await self._void(family)
            return []
        if channels <= WRITES_IDX_MAP.keys():  # An interrupt.
            for node in family:
                _vacate(node)
            return []
        return family

    async def save(self, family: list[Node], records: Records, *, last: bool) -> None:
        """Stores the steps of a node and its descendants. The records go with the last step."""
        await _written(family)
        # A silent node needs no step, but operators see the progress by it.
        spare = len(self.finished) < _MAX_SILENT_STEPS
        saved = [node for node in family if spare or node.step.source.wrote or node.deferred]
        for node in reversed(saved[1:]):
            await self._save(node, [])
        if saved:
            writing = records.finishing if last else records.writing
            async with writing(saved[0].step.name) as changes:
                await self._save(saved[0], changes)
        else:
            await records.flush()
        self._forget(family)

    @contextlib.asynccontextmanager
    async def awaiting_child(self, node: Node, *, relay: bool) -> AsyncIterator[None]:
        """Lets the worker be released, because the child may ask a question."""
        root = node.lineage[0]
        root.awaited_children += 1
        self._relays.update(node.lineage if relay else ())
        _vacate(root)
        try:
            yield
            await self.admitted()
        finally:
            root.awaited_children -= 1
            self._relays.subtract(node.lineage if relay else ())
            if not root.awaited_children and not self.call.cancelled:
                self._occupy(root)

    async def admitted(self) -> None:
        """Waits while the call prepares to release its worker."""
        await host.admitted(self.call)

    async def stop(self) -> None:
        """Ends the work that a run of the graph has left."""
        for task in self._tasks:
            task.cancel()
        for node in self.open.values():
            node.last_write, node.failed = None, True
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks.clear()

    def track(self, task: F) -> F:
        """Has `stop` cancel a task."""
        self._tasks.add(task)
        return task

    def _family(self, task_id: str) -> list[Node]:
        """Returns a node and its open descendants. A subgraph may have no checkpoints."""
        head = self.open.get(task_id)
        return [node for node in self.open.values() if head in node.lineage]

    def _forget(self, nodes: list[Node]) -> None:
        for node in nodes:
            self.open.pop(node.task_id, None)
            _vacate(node)

    def _occupy(self, node: Node) -> None:
        if node is node.lineage[0] and self.open.get(node.task_id) is node:
            node.busy = self.track(asyncio.Future[None]())
            host.keep_worker(self.call, node.busy)

    def release(self, node: Node) -> None:
        """Writes the output that would otherwise go with the step."""
        deferred, node.deferred = node.deferred, []
        for work in deferred:
            self.write(node, work)

    async def _save(self, node: Node, changes: list[StateChange]) -> None:
        await _written([node])
        deferred, node.deferred = node.deferred, []
        node.step.source.stages = True
        for work in deferred:
            await work()
        name, node.step.source.open = node.step.name, False
        data = json.dumps(sorted(node.reported)).encode()
        step = pb.CallStep(name=name, media_type=JSON, data=data, tries=node.tries)
        step.duration_ms = round((time.monotonic() - node.started) * 1000)
        await host.store_step(self.call, node.step, step, changes)
        self.finished.add(name)
        self._reported.setdefault(name, set()).update(node.reported)

    async def _void(self, nodes: list[Node]) -> None:
        await _written(nodes)
        for node in nodes:
            if node.step.source.wrote:
                await host.withdraw_output(self.call, node.step.name)


def task_id_of(metadata: dict[str, Any] | None) -> str:
    return str((metadata or {}).get("langgraph_checkpoint_ns", "")).rpartition(":")[2]


def _only_relay(nodes: Iterable[Node], relays: collections.Counter[Node]) -> bool:
    """Whether the nodes have stored all their work, and wait only in tools with `relay`."""
    return all(
        (node.failed or relays[node] >= max(len(node.unstored_tools), 1))
        and (node.last_write is None or node.last_write.done())
        for node in nodes
    )


def _vacate(node: Node) -> None:
    if node.busy:
        node.busy.cancel()


async def _written(nodes: list[Node]) -> None:
    for node in nodes:
        if node.last_write:
            await node.last_write
