"""LangGraph's checkpoints in a conversation's state."""

import asyncio
from collections.abc import AsyncIterator, Coroutine, Sequence
from typing import Any, TypeVar

import ormsgpack
from langchain_core.runnables import RunnableConfig
from langgraph.checkpoint.base import (
    WRITES_IDX_MAP,
    BaseCheckpointSaver,
    ChannelVersions,
    Checkpoint,
    CheckpointMetadata,
    CheckpointTuple,
    get_checkpoint_metadata,
)
from langgraph.checkpoint.serde.base import SerializerProtocol
from langgraph.checkpoint.serde.types import INTERRUPT, RESUME
from langgraph.types import Interrupt

from .._adapter.records import Records, digest
from ..errors import InvalidArgument

T = TypeVar("T")

_CHECKPOINTS, _WRITES = "checkpoint/", "writes/"


class Saver(BaseCheckpointSaver[int]):
    """Stores a checkpoint as THREAD/NAMESPACE/ID, and the writes of each task below that path."""

    def __init__(self, records: Records, serde: SerializerProtocol | None = None) -> None:
        super().__init__(serde=serde)
        self._records = records
        self._loop = asyncio.get_running_loop()
        self._writing = asyncio.Lock()

    async def aget_tuple(self, config: RunnableConfig) -> CheckpointTuple | None:
        if config["configurable"].get("checkpoint_id"):
            path = _path(config)
        else:
            path = max(self._paths(_namespace(config)), default="")
        return self._tuple(path) if _CHECKPOINTS + path in self._records else None

    async def alist(
        self,
        config: RunnableConfig | None,
        *,
        filter: dict[str, Any] | None = None,
        before: RunnableConfig | None = None,
        limit: int | None = None,
    ) -> AsyncIterator[CheckpointTuple]:
        wanted = config["configurable"] if config else {}
        end = before["configurable"].get("checkpoint_id") if before else None

        def matches(saved: CheckpointTuple) -> bool:
            own = saved.config["configurable"]
            return (
                all(wanted.get(k) in (None, own[k]) for k in ("checkpoint_ns", "checkpoint_id"))
                and (not end or own["checkpoint_id"] < end)
                and all(saved.metadata.get(k) == v for k, v in (filter or {}).items())
            )

        paths = self._paths(_thread(wanted["thread_id"]) if config else "")
        found = [saved for saved in map(self._tuple, paths) if matches(saved)]
        for saved in sorted(found, key=lambda s: s.checkpoint["id"], reverse=True)[:limit]:
            yield saved

    async def aput(
        self,
        config: RunnableConfig,
        checkpoint: Checkpoint,
        metadata: CheckpointMetadata,
        new_versions: ChannelVersions,
    ) -> RunnableConfig:
        given = config["configurable"]
        record = {
            "thread": str(given["thread_id"]),
            "namespace": given.get("checkpoint_ns", ""),
            "parent": given.get("checkpoint_id"),
            "checkpoint": self.serde.dumps_typed(checkpoint),
            "metadata": self.serde.dumps_typed(get_checkpoint_metadata(config, metadata)),
            "partial": bool(metadata.get("counters_since_delta_snapshot")),
        }
        saved = _config(record, checkpoint["id"])
        async with self._writing:
            await self._records.put(_CHECKPOINTS + _path(saved), ormsgpack.packb(record))
        return saved

    async def aput_writes(
        self,
        config: RunnableConfig,
        writes: Sequence[tuple[str, Any]],
        task_id: str,
        task_path: str = "",
    ) -> None:
        await self._put_writes(config, writes, task_id, task_path, None)

    async def adelete_thread(self, thread_id: str) -> None:
        await self._delete(self._paths(_thread(thread_id)))

    async def adelete_for_runs(self, run_ids: Sequence[str]) -> None:
        paths = self._paths("")
        await self._delete([p for p in paths if self._tuple(p).metadata.get("run_id") in run_ids])

    async def acopy_thread(self, source_thread_id: str, target_thread_id: str) -> None:
        source, target = _thread(source_thread_id), _thread(target_thread_id)
        for kind in (_WRITES, _CHECKPOINTS):
            for name in self._records.names(kind + source):
                record = self._read(name) | {"thread": str(target_thread_id)}
                await self._records.put(name.replace(source, target, 1), ormsgpack.packb(record))

    async def aprune(self, thread_ids: Sequence[str], *, strategy: str = "keep_latest") -> None:
        if strategy not in ("keep_latest", "delete"):
            raise InvalidArgument(f"unknown strategy {strategy!r}")
        for thread_id in thread_ids:
            if strategy == "delete":
                await self.adelete_thread(thread_id)
            for path in {p.rpartition("/")[0]: p for p in self._paths(_thread(thread_id))}.values():
                await self._keep_only(path)

    def answered_interrupts(self) -> set[str]:
        """Returns the ids of the interrupts whose replies the tasks have stored.

        After a failure LangGraph still lists them, and would give a repeated reply to the task's
        next interrupt.
        """
        tasks = map(self._read, self._records.names(_WRITES))
        return {key for task in tasks for key, answered in task["answered"].items() if answered}

    # A plain node runs in a thread, and its subgraphs use the blocking methods.

    def get_tuple(self, config: RunnableConfig) -> CheckpointTuple | None:
        return self._block(self.aget_tuple(config))

    def put(self, *args: Any, **kwargs: Any) -> RunnableConfig:
        return self._block(self.aput(*args, **kwargs))

    def put_writes(
        self,
        config: RunnableConfig,
        writes: Sequence[tuple[str, Any]],
        task_id: str,
        task_path: str = "",
    ) -> None:
        self._block(self.aput_writes(config, writes, task_id, task_path))

    def _block(self, work: Coroutine[Any, Any, T]) -> T:
        if asyncio._get_running_loop() is self._loop:
            work.close()
            raise InvalidArgument("an async node must run a subgraph with ainvoke, not with invoke")
        return asyncio.run_coroutine_threadsafe(work, self._loop).result()

    async def _put_writes(
        self,
        config: RunnableConfig,
        writes: Sequence[tuple[str, Any]],
        task_id: str,
        task_path: str,
        condition: Sequence[str] | None,
    ) -> None:
        """Stores a task's writes. Its results count only while `_holds(condition)`."""
        name = f"{_WRITES}{_path(config)}/{digest(task_id)}"
        async with self._writing:
            earlier = self._read(name) if name in self._records else {}
            merged = {write[0]: write for write in self._valid(earlier)} if earlier else {}
            for position, (channel, value) in enumerate(writes):
                index = WRITES_IDX_MAP.get(channel, position)
                if index < 0 or index not in merged:
                    merged[index] = [index, channel, self.serde.dumps_typed(value)]
            record = {
                "task": task_id,
                "path": task_path,
                "condition": condition,
                "answered": _answered(earlier.get("answered", {}), dict(writes)),
                "writes": [merged[index] for index in sorted(merged)],
            }
            await self._records.put(name, ormsgpack.packb(record))

    def _holds(self, condition: Sequence[str]) -> bool:
        return True

    def _valid(self, record: dict[str, Any]) -> Sequence[Any]:
        holds = record["condition"] is None or self._holds(record["condition"])
        return [write for write in record["writes"] if holds or write[0] < 0]

    async def _compact(self, config: RunnableConfig) -> None:
        """Deletes what a new checkpoint supersedes, with the subgraphs of its finished tasks."""
        await self._keep_only(_path(config))
        if not config["configurable"]["checkpoint_ns"]:
            paths = self._paths(_thread(config["configurable"]["thread_id"]))
            nested = [path for path in paths if not path.startswith(_namespace(config))]
            # A subgraph with a memory of its own has no task id in its namespace.
            await self._delete(
                [p for p in nested if ":" in self._read(_CHECKPOINTS + p)["namespace"]]
            )

    async def _keep_only(self, path: str) -> None:
        paths = self._paths(path.rpartition("/")[0])
        # A delta channel's value is the sum of the writes of earlier checkpoints.
        if not any(self._read(_CHECKPOINTS + other)["partial"] for other in paths):
            await self._delete([other for other in paths if other != path])

    async def _delete(self, paths: Sequence[str]) -> None:
        for path in paths:
            writes = self._records.names(f"{_WRITES}{path}/")
            await self._records.delete([*writes, _CHECKPOINTS + path])

    def _paths(self, prefix: str) -> Sequence[str]:
        return [n.removeprefix(_CHECKPOINTS) for n in self._records.names(_CHECKPOINTS + prefix)]

    def _read(self, name: str) -> dict[str, Any]:
        record: dict[str, Any] = ormsgpack.unpackb(self._records[name])
        return record

    def _tuple(self, path: str) -> CheckpointTuple:
        record, load = self._read(_CHECKPOINTS + path), self.serde.loads_typed
        checkpoint = load(tuple(record["checkpoint"]))
        tasks = map(self._read, self._records.names(f"{_WRITES}{path}/"))
        return CheckpointTuple(
            config=_config(record, checkpoint["id"]),
            checkpoint=checkpoint,
            metadata=load(tuple(record["metadata"])),
            parent_config=_config(record, record["parent"]) if record["parent"] else None,
            pending_writes=[
                (task["task"], channel, load(tuple(value)))
                for task in sorted(tasks, key=lambda task: (task["path"], task["task"]))
                for _, channel, value in self._valid(task)
            ],
        )


def _answered(earlier: dict[str, bool], writes: dict[str, Any]) -> dict[str, bool]:
    """Returns for each interrupt of a task whether the task has its reply."""
    raised = writes.get(INTERRUPT)
    listed = raised if isinstance(raised, Sequence) else [raised]
    pending = {item.id: False for item in listed if isinstance(item, Interrupt)}
    return (dict.fromkeys(earlier, True) if RESUME in writes else earlier) | pending


def _thread(thread_id: object) -> str:
    return f"{digest(str(thread_id))}/"


def _namespace(config: RunnableConfig) -> str:
    given = config["configurable"]
    return f"{_thread(given['thread_id'])}{digest(given.get('checkpoint_ns', ''))}/"


def _path(config: RunnableConfig) -> str:
    return f"{_namespace(config)}{config['configurable']['checkpoint_id']}"


def _config(record: dict[str, Any], checkpoint_id: str) -> RunnableConfig:
    place = {"thread_id": record["thread"], "checkpoint_ns": record["namespace"]}
    return {"configurable": place | {"checkpoint_id": checkpoint_id}}
