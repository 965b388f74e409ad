"""LangGraph's checkpoints in a call's records."""

import asyncio
import functools
from collections.abc import AsyncIterator, Collection, Coroutine, Sequence
from typing import Any, Final, TypeVar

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
from ._compat import REPEATS_INTERRUPT_IDS
from ._values import Values

T = TypeVar("T")

CHECKPOINTS, WRITES = "checkpoint/", "writes/"
DELTA_COUNTERS: Final = "counters_since_delta_snapshot"
"""The metadata key with the delta channels that a checkpoint omits."""


class Saver(BaseCheckpointSaver[int]):
    """Stores a checkpoint as THREAD/NAMESPACE/ID, and the writes of each task below that path."""

    def __init__(self, records: Records, serde: SerializerProtocol | None = None) -> None:
        super().__init__(serde=serde)
        self._records = records
        self.loop = asyncio.get_running_loop()
        self._values = Values(self.serde)

    def with_allowlist(self, extra_allowlist: Collection[tuple[str, ...]]) -> "Saver":
        """A copy would lose what the saver keeps in memory."""
        self.serde = super().with_allowlist(extra_allowlist).serde
        self._values.serde = self.serde
        return self

    async def aget_tuple(self, config: RunnableConfig) -> CheckpointTuple | None:
        if config["configurable"].get("checkpoint_id"):
            path = _path(config)
        else:
            path = max(self._paths(_namespace(config)), default="")
        return self._tuple(path) if self._records.get(CHECKPOINTS + path) else None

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
        return self._put(config, checkpoint, metadata)

    async def aput_writes(
        self,
        config: RunnableConfig,
        writes: Sequence[tuple[str, Any]],
        task_id: str,
        task_path: str = "",
    ) -> None:
        self._put_writes(config, writes, task_id, task_path)

    async def adelete_thread(self, thread_id: str) -> None:
        self._delete(self._paths(_thread(thread_id)))

    async def adelete_for_runs(self, run_ids: Sequence[str]) -> None:
        paths = self._paths("")
        self._delete([p for p in paths if self._tuple(p).metadata.get("run_id") in run_ids])

    async def acopy_thread(self, source_thread_id: str, target_thread_id: str) -> None:
        source, target = _thread(source_thread_id), _thread(target_thread_id)
        for kind in (WRITES, CHECKPOINTS):
            for name in self._records.names(kind + source):
                record = self._records.get(name) | {"thread": str(target_thread_id)}
                self._records.put(name.replace(source, target, 1), record)

    async def aprune(self, thread_ids: Sequence[str], *, strategy: str = "keep_latest") -> None:
        if strategy not in ("keep_latest", "delete"):
            raise InvalidArgument(f"unknown strategy {strategy!r}")
        for thread_id in thread_ids:
            if strategy == "delete":
                await self.adelete_thread(thread_id)
            for path in {p.rpartition("/")[0]: p for p in self._paths(_thread(thread_id))}.values():
                self._keep_only(self._tuple(path).config)

    def answered_interrupts(self) -> set[str]:
        """Returns the ids of the interrupts whose replies the tasks have stored.

        After a failure LangGraph still lists them, and would give a repeated reply to the task's
        next interrupt.
        """
        tasks = map(self._records.get, self._records.names(WRITES))
        return {key for task in tasks for key, answered in task["answered"].items() if answered}

    def unique_id(self, interrupt_id: str) -> str:
        """Tells a task's interrupts apart, so that an equal question gets no earlier reply."""
        tasks = map(self._records.get, self._records.names(WRITES))
        replies = sum(task.get("replies", 0) for task in tasks if interrupt_id in task["answered"])
        return f"{interrupt_id}.{replies}" if replies else interrupt_id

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
        if asyncio._get_running_loop() is self.loop:
            work.close()
            raise InvalidArgument("an async node must run a subgraph with ainvoke, not with invoke")
        return asyncio.run_coroutine_threadsafe(work, self.loop).result()

    def _put(
        self, config: RunnableConfig, checkpoint: Checkpoint, metadata: CheckpointMetadata
    ) -> RunnableConfig:
        values = {name: self._values.encode(v) for name, v in checkpoint["channel_values"].items()}
        return self._put_encoded(config, checkpoint, metadata, values)

    def _put_encoded(
        self,
        config: RunnableConfig,
        checkpoint: Checkpoint,
        metadata: CheckpointMetadata,
        values: dict[str, Any],
    ) -> RunnableConfig:
        omitted = metadata.get(DELTA_COUNTERS) or {}
        record = {
            "thread": str(config["configurable"]["thread_id"]),
            "namespace": namespace_of(config),
            "parent": config["configurable"].get("checkpoint_id"),
            "checkpoint": self._values.serialize({**checkpoint, "channel_values": {}}),
            "metadata": self._values.serialize(get_checkpoint_metadata(config, metadata)),
            "values": values,
            "deltas": [name for name in omitted if name in checkpoint["channel_versions"]],
        }
        saved = _config(record, checkpoint["id"])
        self._records.put(CHECKPOINTS + _path(saved), record)
        return saved

    def _put_writes(
        self, config: RunnableConfig, writes: Sequence[tuple[str, Any]], task_id: str, path: str
    ) -> None:
        name = f"{WRITES}{_path(config)}/{digest(task_id)}"
        earlier = self._records.get(name) or {}
        merged = {write[0]: write for write in earlier.get("writes", ())}
        for position, (channel, value) in enumerate(writes):
            index = WRITES_IDX_MAP.get(channel, position)
            if index < 0 or index not in merged:
                merged[index] = [index, channel, self._values.encode(value)]
        record: dict[str, Any] = {
            "task": task_id,
            "path": path,
            "answered": _answered(earlier.get("answered", {}), dict(writes)),
            "writes": [merged[index] for index in sorted(merged)],
        }
        if REPEATS_INTERRUPT_IDS:
            replies = dict(writes).get(RESUME)
            record["replies"] = (
                len(replies) if isinstance(replies, list) else earlier.get("replies", 0)
            )
        self._records.put(name, record)

    def _compact(self, config: RunnableConfig) -> None:
        """Deletes what a new checkpoint supersedes, with the subgraphs of its finished tasks."""
        self._keep_only(config)
        if not config["configurable"]["checkpoint_ns"]:
            paths = self._paths(_thread(config["configurable"]["thread_id"]))
            nested = [path for path in paths if not path.startswith(_namespace(config))]
            namespaces = {p: self._records.get(CHECKPOINTS + p)["namespace"] for p in nested}
            self._delete([path for path in nested if not has_memory(namespaces[path])])

    def _keep_only(self, config: RunnableConfig) -> None:
        """A delta channel also needs the checkpoints back to its last snapshot."""
        path, kept = _path(config), set()
        deltas = set(self._records.get(CHECKPOINTS + path).get("deltas", ()))
        while record := self._records.get(CHECKPOINTS + path):
            kept.add(path)
            deltas.difference_update(record.get("values", ()))
            if not deltas:
                break
            path = f"{_namespace(config)}{record['parent']}"
        self._delete([other for other in self._paths(_namespace(config)) if other not in kept])

    def _delete_checkpoint(self, config: RunnableConfig) -> None:
        self._delete([_path(config)])

    def _delete(self, paths: Sequence[str]) -> None:
        for path in paths:
            writes = self._records.names(f"{WRITES}{path}/")
            self._records.delete([*writes, CHECKPOINTS + path])

    def _paths(self, prefix: str) -> Sequence[str]:
        return [n.removeprefix(CHECKPOINTS) for n in self._records.names(CHECKPOINTS + prefix)]

    def _decode_channel(self, name: str, encoded: Any) -> Any:
        return self._values.decode(encoded)

    def _tuple(self, path: str) -> CheckpointTuple:
        record, load = self._records.get(CHECKPOINTS + path), self._values.decode
        checkpoint = load(record["checkpoint"])
        for name, encoded in record.get("values", {}).items():
            checkpoint["channel_values"][name] = self._decode_channel(name, encoded)
        tasks = map(self._records.get, self._records.names(f"{WRITES}{path}/"))
        return CheckpointTuple(
            config=_config(record, checkpoint["id"]),
            checkpoint=checkpoint,
            metadata=load(record["metadata"]),
            parent_config=_config(record, record["parent"]) if record["parent"] else None,
            pending_writes=[
                (task["task"], channel, load(value))
                for task in sorted(tasks, key=lambda task: (task["path"], task["task"]))
                for _, channel, value in task["writes"]
            ],
        )


def namespace_of(config: RunnableConfig) -> str:
    return str(config["configurable"].get("checkpoint_ns", ""))


def has_memory(namespace: str) -> bool:
    """Whether a subgraph has `checkpointer=True`. Any other has a task id in its namespace."""
    return bool(namespace) and ":" not in namespace


def _answered(earlier: dict[str, bool], writes: dict[str, Any]) -> dict[str, bool]:
    """Returns for each interrupt of a task whether the task has its reply."""
    raised = writes.get(INTERRUPT)
    listed = raised if isinstance(raised, Sequence) else [raised]
    pending = {item.id: False for item in listed if isinstance(item, Interrupt)}
    return (dict.fromkeys(earlier, True) if RESUME in writes else earlier) | pending


@functools.lru_cache(maxsize=1024)
def _folder(name: str) -> str:
    """Each step asks for the same few names many times."""
    return f"{digest(name)}/"


def _thread(thread_id: object) -> str:
    return _folder(str(thread_id))


def _namespace(config: RunnableConfig) -> str:
    given = config["configurable"]
    return _thread(given["thread_id"]) + _folder(given.get("checkpoint_ns", ""))


def _path(config: RunnableConfig) -> str:
    return f"{_namespace(config)}{config['configurable']['checkpoint_id']}"


def _config(record: dict[str, Any], checkpoint_id: str) -> RunnableConfig:
    place = {"thread_id": record["thread"], "checkpoint_ns": record["namespace"]}
    return {"configurable": place | {"checkpoint_id": checkpoint_id}}
