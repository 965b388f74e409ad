"""Connects the checkpoints of one call with the memory of its conversation."""

from collections.abc import Mapping, Sequence
from typing import Any

import ormsgpack
from langchain_core.messages import AIMessage, BaseMessage
from langchain_core.runnables import RunnableConfig
from langgraph.channels import BinaryOperatorAggregate
from langgraph.checkpoint.base import (
    Checkpoint,
    CheckpointMetadata,
    CheckpointTuple,
    empty_checkpoint,
)
from langgraph.checkpoint.serde.types import TASKS

from .._adapter.chat import Chat
from .._adapter.memory import Memory
from .._adapter.records import digest
from .._adapter.unstored import Intake, unstored_messages
from ._compat import EDGE_TO, DeltaChannel
from ._forgotten import note_forgotten
from ._input import as_declared
from ._messages import as_message, human_message, is_spoken
from ._options import Graph, find_subgraph
from ._saver import CHECKPOINTS, DELTA_COUNTERS, WRITES, Saver, has_memory, namespace_of
from ._shown import Shown
from ._subgraphs import OF_SUBGRAPH, TRIGGERS, Subgraphs, take_input_unless_begun
from ._unfinished import Progress
from ._values import id_of

CALL = "aether_call"
"""The metadata key of the call that wrote a checkpoint."""

# The names of values in the memory.
_CHANNEL, _STEP = "channel ", "step"

_CHECKPOINT_FORMAT = 4


def with_whole_values(graph: Graph) -> Graph:
    """Makes delta channels put their values into checkpoints. Records store only changes anyway."""
    channels = dict(graph.channels)
    for name, channel in channels.items():
        if isinstance(channel, DeltaChannel):
            channels[name] = channel = channel.copy()
            channel.snapshot_frequency = 1
    return graph.copy({"channels": channels})


class ThreadSaver(Saver):
    """Keeps only the last checkpoints. That of the graph has only the call's own messages.

    Reading it puts the messages of the other calls before them.
    """

    def __init__(self, memory: Memory, graph: Graph, thread: RunnableConfig) -> None:
        super().__init__(memory.records, getattr(graph.checkpointer, "serde", None))
        self.memory = memory
        self._call_id = memory.records.call.id
        self._graph = graph
        self._channels = graph.channels
        self.thread = thread
        self.progress = Progress(graph, memory.records, self._values)
        self.shown = Shown(memory.records)
        self._subgraphs = Subgraphs(memory, self._values, self.progress)
        self._untouched: list[Chat] = []
        self._state: dict[str, Any] = {}
        self._turns: dict[str, list[Any]] = {}
        self._remembered: dict[str, Any] = {}
        """The encoded values that the memory has got from this call, or given to it."""
        self._saved: dict[str, Any] = {}
        """Those of the last checkpoint."""

    async def open(self, old_records: Mapping[str, bytes], steps: set[str], intake: Intake) -> None:
        """Continues from the call's own checkpoint, or builds one from the memory."""
        values = self.memory.values()
        if old_records:
            values |= await self._adopt(old_records, steps)
        checkpoints = self._records.names(CHECKPOINTS)
        if checkpoints and any(self._chat(n).prefix_changed for n in self.memory.chat_names()):
            for name in (*checkpoints, *self._records.names(WRITES)):
                self._records.put(name, self._values.strip_thinking(self._records.get(name)))
        own = await self.aget_tuple(self.thread)
        if own is None:
            await self._begin(values, intake)
            return
        self._remembered = self._plain_values(self._encode_state(own.checkpoint["channel_values"]))
        self._saved = dict(self._remembered)
        tasks = map(self._records.get, self._records.names(WRITES))
        paths = {task["task"]: task["path"] for task in tasks}
        listed = [saved async for saved in self.alist(self.thread)]
        for saved in sorted(listed, key=lambda s: (namespace_of(s.config), s.checkpoint["id"])):
            namespace, state = namespace_of(saved.config), saved.checkpoint["channel_values"]
            if has_memory(namespace):
                if saved.metadata.get("parents", {}).get("") != own.checkpoint["id"]:
                    continue  # It has run in an earlier step or call.
                self._subgraphs.encode(namespace, state, self._state, self._turns)
            self.progress.add_checkpoint(namespace, state)
            for task, channel, value in saved.pending_writes or ():
                self.progress.add_writes(namespace, [(channel, value)], task, paths[task])
        if not old_records:
            self._subgraphs.resume()

    async def aget_tuple(self, config: RunnableConfig) -> CheckpointTuple | None:
        saved = await super().aget_tuple(config)
        if saved is not None:
            take_input_unless_begun(config, saved)
        return saved

    def earlier_messages(self) -> list[Any]:
        """Returns those of the other calls, in the chat that has the answer."""
        if "messages" not in self._turns:
            return []
        messages: list[Any] = self._state["messages"]
        return messages[: len(messages) - len(self._turns["messages"])]

    def removed_nodes(self) -> set[str]:
        """Returns the nodes that the graph's last checkpoint starts, and that it no longer has."""
        names = {key.removeprefix(EDGE_TO) for key in self._state if key.startswith(EDGE_TO)}
        names |= {send.node for send in self._state.get(TASKS, ())}
        return names - self._graph.nodes.keys()

    def has_only_request(self) -> bool:
        """Whether the call's turn has no response and no result of a tool."""
        turns = self.progress.close("", self._turns).values()
        messages = (as_message(item) for turn in turns for item in turn)
        return all(message and message.type in ("human", "system") for message in messages)

    def remember_progress(self) -> None:
        # A graph that takes JSON may get its first messages from a subgraph.
        turns: dict[str, list[Any]] = {"messages": []} if self._is_chat("messages", []) else {}
        for name, turn in self.progress.close("", turns | self._turns).items():
            self._chat(name).set_turn(turn)
        changed = self.progress.changed_values("").items()
        encoded = {n: self._values.encode(v) for n, v in changed if not self._is_chat(n, v)}
        self._remember(self._saved | self._plain_values(encoded))
        self._subgraphs.remember()
        self.progress.forget_answered_tools()

    async def finish(self) -> None:
        for name, turn in self._turns.items():
            self._chat(name).set_turn(turn)
        self._subgraphs.remember()
        await self.memory.finish()

    def _remember(self, values: dict[str, Any]) -> None:
        for name in values.keys() | self._remembered.keys():
            if values.get(name) != self._remembered.get(name):
                self.memory.set_value(name, values.get(name))
        self._remembered = values

    def _advance(self, namespace: str, state: Mapping[str, Any], earlier: list[Any]) -> None:
        before = self.progress.public_messages(namespace)
        self.progress.add_checkpoint(namespace, state)
        self.progress.forget_tools(namespace)
        after = self.progress.public_messages(namespace)
        if self._is_chat("messages", []):
            note_forgotten(self._records, before, after, earlier)

    async def _with_deltas(
        self, config: RunnableConfig, checkpoint: Checkpoint, metadata: CheckpointMetadata
    ) -> tuple[Checkpoint, CheckpointMetadata]:
        """Completes a subgraph's checkpoint. A node may run a subgraph that cannot be copied."""
        deltas = self._deltas(namespace_of(config))
        if not deltas:
            return checkpoint, metadata
        state, versions = dict(checkpoint["channel_values"]), checkpoint["channel_versions"]
        has_parent = config["configurable"].get("checkpoint_id")
        parent = await super().aget_tuple(config) if has_parent else None
        if parent:
            await self._replay_deltas(parent)
        for name in deltas.keys() & versions.keys():
            if name in state:
                state[name] = deltas[name].from_checkpoint(state[name]).get()
            elif parent:
                channel = deltas[name].from_checkpoint(
                    parent.checkpoint["channel_values"].get(name)
                )
                if versions[name] != parent.checkpoint["channel_versions"].get(name):
                    channel.replay_writes([w for w in parent.pending_writes or () if w[1] == name])
                state[name] = channel.get()
        omitted = {n: c for n, c in (metadata.get(DELTA_COUNTERS) or {}).items() if n not in state}
        return {**checkpoint, "channel_values": state}, {**metadata, DELTA_COUNTERS: omitted}

    def _deltas(self, namespace: str) -> "dict[str, DeltaChannel[Any]]":
        graph = find_subgraph(self._graph, namespace)[0] if namespace else self._graph
        channels = graph.channels.items() if graph else ()
        return {name: channel for name, channel in channels if isinstance(channel, DeltaChannel)}

    def _put(
        self, config: RunnableConfig, checkpoint: Checkpoint, metadata: CheckpointMetadata
    ) -> RunnableConfig:
        namespace, earlier = namespace_of(config), self.earlier_messages()
        if namespace:
            state = checkpoint["channel_values"]
            self._advance(namespace, state, earlier)
            values = self._subgraphs.encode(namespace, state, self._state, self._turns)
            return self._put_encoded(config, checkpoint, metadata, values)
        values = self._encode_state(checkpoint["channel_values"])
        self._advance("", self._state, earlier)
        self._saved = self._plain_values(values) | {_STEP: metadata.get("step")}
        self._remember(self._saved)
        complete: Any = {key: value for key, value in metadata.items() if key != DELTA_COUNTERS}
        return self._put_encoded(config, checkpoint, complete, values)

    def _put_writes(
        self, config: RunnableConfig, writes: Sequence[tuple[str, Any]], task_id: str, path: str
    ) -> None:
        super()._put_writes(config, writes, task_id, path)
        self.progress.add_writes(namespace_of(config), writes, task_id, path)

    def _encode_state(self, values: Mapping[str, Any]) -> dict[str, Any]:
        state = dict(values)
        for name, channel in self._channels.items():
            if isinstance(channel, DeltaChannel) and name in values:
                state[name] = channel.from_checkpoint(values[name]).get()
            elif isinstance(channel, DeltaChannel) and name in self._state:
                state[name] = self._state[name]
        self._state, self._turns, encoded = state, {}, {}
        for name, value in state.items():
            if self._is_chat(name, value):
                chat = self._chat(name)
                self._turns[name] = chat.revise(value)
                encoded[name] = {"turn": [chat.encode(message) for message in self._turns[name]]}
            else:
                encoded[name] = self._values.encode(value)
        return encoded

    def _decode_channel(self, name: str, encoded: Any) -> Any:
        if isinstance(encoded, dict) and "turn" in encoded:
            earlier = self._chat(encoded.get("chat", name)).earlier()
            return [*earlier, *map(self._values.decode, encoded["turn"])]
        return super()._decode_channel(name, encoded)

    def _plain_values(self, encoded: Mapping[str, Any]) -> dict[str, Any]:
        names = (n for n in encoded if n not in self._turns and not n.startswith(TRIGGERS))
        return {_CHANNEL + name: encoded[name] for name in names}

    def _is_chat(self, name: str, value: object) -> bool:
        """Without a reducer, a run replaces the messages like any other value."""
        reduces = isinstance(self._channels.get(name), BinaryOperatorAggregate | DeltaChannel)
        if not reduces or not isinstance(value, list):
            return False
        known = name == "messages" or name in self.memory.chat_names()
        return known or any(isinstance(item, BaseMessage) for item in value[:1])

    def _chat(self, name: str) -> Chat:
        return self.memory.chat(name, self._values.messages)

    async def _begin(self, values: dict[str, Any], intake: Intake) -> None:
        self._subgraphs.begin(values)
        if self._is_chat("messages", []):
            await self._add_unstored(self._chat("messages"), intake)
        names = (name for name in self.memory.chat_names() if not name.startswith(OF_SUBGRAPH))
        chats = {name: self._chat(name).earlier() for name in names}
        self._untouched = [self._chat(name) for name in chats]
        for chat in self._untouched:
            chat.untouched = True
        state = {name: messages for name, messages in chats.items() if messages}
        self._remembered = {n: value for n, value in values.items() if n.startswith(_CHANNEL)}
        for name, value in self._remembered.items():
            state[name.removeprefix(_CHANNEL)] = self._values.decode(value)
        self._saved = dict(self._remembered)
        if state:
            checkpoint = empty_checkpoint()
            checkpoint["v"], checkpoint["channel_values"] = _CHECKPOINT_FORMAT, state
            checkpoint["channel_versions"] = dict.fromkeys(state, 1)
            step = values.get(_STEP, -1)
            self._put(self.thread, checkpoint, {"source": "loop", "step": step, "parents": {}})

    async def _add_unstored(self, chat: Chat, intake: Intake) -> None:
        for index, found in enumerate(await unstored_messages(self.memory, chat, _said, intake)):
            message_id = found.request_of or digest(self._call_id, index)
            if found.by_agent:
                message: BaseMessage = AIMessage(str(found.parts[0]), id=message_id)
            else:
                message = human_message(found.parts, message_id)
            chat.append(as_declared(self._graph, message), found.request_of)

    async def _adopt(self, old_records: Mapping[str, bytes], steps: set[str]) -> dict[str, Any]:
        """Converts the checkpoints of unsegmented records. Returns the values for a new call."""
        for name, data in old_records.items():
            if name.startswith((CHECKPOINTS, WRITES)):
                record = ormsgpack.unpackb(data)
                writer, step = record.get("condition") or ("", "")
                if writer == self._call_id and step not in steps:  # A crash came before the step.
                    record["writes"] = [write for write in record["writes"] if write[0] < 0]
                self._records.put(name, record)
        last = await self.aget_tuple(self.thread)
        if last is None:
            return {}
        await self._replay_deltas(last)
        state, is_own = last.checkpoint["channel_values"], last.metadata.get(CALL) == self._call_id
        for name, value in state.items():
            if self._is_chat(name, value):
                end = _request_index(value, self._call_id) if is_own else len(value)
                self.memory.adopt(name, self._values.messages, value[:end])
                state[name] = self._chat(name).earlier() + value[end:]
        self._keep_only(self._put(self.thread, last.checkpoint, last.metadata))
        if not is_own:
            self._delete_checkpoint(last.config)
        return self._remembered

    async def _replay_deltas(self, saved: CheckpointTuple) -> None:
        state = saved.checkpoint["channel_values"]
        deltas = self._deltas(namespace_of(saved.config))
        if not deltas:
            return
        written = deltas.keys() & saved.checkpoint["channel_versions"].keys()
        absent = [name for name in written if name not in state]
        histories = await self.aget_delta_channel_history(config=saved.config, channels=absent)
        for name in written:
            history: Any = histories.get(name, {})
            channel = deltas[name].from_checkpoint(state.get(name, history.get("seed")))
            channel.replay_writes(history.get("writes", []))
            state[name] = channel.get()


def _said(item: object) -> str:
    message = as_message(item)
    return str(message.text) if message and is_spoken(message) else ""


def _request_index(messages: list[Any], call_id: str) -> int:
    return next((i for i, m in enumerate(messages) if id_of(m) == call_id), len(messages))
