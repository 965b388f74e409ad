"""Connects the checkpoints of subgraphs with the memory of the conversation.

A subgraph that works on its graph's chat stores only the messages of its call, so it sees the turns
that pass while it waits. One with `checkpointer=True` has chats of its own, which later calls
continue.
"""

from collections.abc import Mapping
from typing import Any

from langchain_core.messages import BaseMessage
from langchain_core.runnables import RunnableConfig
from langgraph.checkpoint.base import CheckpointTuple
from langgraph.checkpoint.serde.types import TASKS
from langgraph.constants import START

from .._adapter.chat import Chat
from .._adapter.memory import Memory
from ._compat import BRANCH, CONFIG_KEY_RESUMING
from ._saver import CHECKPOINTS, WRITES, has_memory, namespace_of
from ._unfinished import Progress
from ._values import Values, id_of

TRIGGERS = (START, BRANCH, TASKS)
"""These channels select the next nodes, so no other call gets them."""

OF_SUBGRAPH = "subgraph "
"""Begins the names of a subgraph's chats in the memory, and of the value with its records."""


class Subgraphs:
    def __init__(self, memory: Memory, values: Values, progress: Progress) -> None:
        self._memory = memory
        self._records = memory.records
        self._values = values
        self._progress = progress
        self._turns: dict[str, dict[str, list[Any]]] = {}
        """The own messages of the subgraphs with a memory, by namespace and channel."""
        self._remembered: dict[str, Any] = {}
        """The records that the memory has got from this call, or given to it."""

    def begin(self, values: Mapping[str, Any]) -> None:
        """Gives a new call the checkpoints that earlier ones have left."""
        self._remembered = {n: v for n, v in values.items() if n.startswith(OF_SUBGRAPH)}
        for records in self._remembered.values():
            for name, record in records.items():
                self._records.put(name, record)

    def resume(self) -> None:
        """Keeps a later turn from undoing what other calls have stored in the meantime."""
        self._remembered = self._lasting_records()

    def encode(
        self,
        namespace: str,
        values: Mapping[str, Any],
        outer: Mapping[str, Any],
        outer_turns: Mapping[str, list[Any]],
    ) -> dict[str, Any]:
        """Encodes a checkpoint's values. `outer` is the graph's state, with its own messages."""
        encoded: dict[str, Any] = {}
        for name, value in values.items():
            own_chat = _chat_name(namespace, name)
            if has_memory(namespace) and self._is_chat(own_chat, value):
                turn = self._chat(own_chat).revise(value)
                self._turns.setdefault(namespace, {})[name] = turn
                encoded[name] = self._encode_turn(own_chat, turn)
            elif turn := _after_earlier(value, outer.get(name), outer_turns.get(name)):
                encoded[name] = {"turn": list(map(self._values.serialize, turn))}
            else:
                encoded[name] = self._values.encode(value)
        return encoded

    def remember(self) -> None:
        """Sets what later calls get if this one stops where it is."""
        for namespace, turns in self._turns.items():
            for name, turn in self._progress.close(namespace, turns).items():
                self._chat(_chat_name(namespace, name)).set_turn(turn)
        for name, records in self._lasting_records().items():
            if records != self._remembered.get(name):
                self._remembered[name] = records
                self._memory.set_value(name, records)

    def _lasting_records(self) -> dict[str, Any]:
        lasting: dict[str, dict[str, Any]] = {}
        incomplete = set()
        for name in self._records.names(CHECKPOINTS):
            record = self._records.get(name)
            if not has_memory(record["namespace"]):
                continue
            key = OF_SUBGRAPH + record["namespace"]
            lasting.setdefault(key, {})[name] = _without_call(record)
            if not self._progress.is_running(record["namespace"]):
                writes = self._records.names(f"{WRITES}{name.removeprefix(CHECKPOINTS)}/")
                lasting[key] |= {write: self._records.get(write) for write in writes}
            elif record.get("deltas"):  # Its writes may have a tool call without a result.
                incomplete.add(key)
            else:
                changed = self._progress.changed_values(record["namespace"]).items()
                lasting[key][name]["values"] |= {
                    channel: self._values.encode(value) for channel, value in changed
                }
        return {key: records for key, records in lasting.items() if key not in incomplete}

    def _encode_turn(self, chat: str, turn: list[Any]) -> dict[str, Any]:
        return {"chat": chat, "turn": list(map(self._chat(chat).encode, turn))}

    def _is_chat(self, name: str, value: object) -> bool:
        if not isinstance(value, list):
            return False
        known = name in self._memory.chat_names()
        return known or any(isinstance(item, BaseMessage) for item in value[:1])

    def _chat(self, name: str) -> Chat:
        return self._memory.chat(name, self._values.messages)


def take_input_unless_begun(config: RunnableConfig, saved: CheckpointTuple) -> None:
    """Keeps a subgraph with a memory from continuing an earlier run in place of a new one.

    When a graph continues, LangGraph has each subgraph with a checkpoint ignore its input.
    """
    given = config["configurable"]
    if given.get(CONFIG_KEY_RESUMING) and has_memory(namespace_of(config)):
        given[CONFIG_KEY_RESUMING] = saved.metadata.get("parents") == given.get("checkpoint_map")


def _chat_name(namespace: str, channel: str) -> str:
    return f"{OF_SUBGRAPH}{namespace}|{channel}"


def _after_earlier(value: object, chat: Any, turn: list[Any] | None) -> list[Any]:
    """Returns what follows the messages of other calls, or nothing if a value is another chat."""
    if not turn or not isinstance(value, list):
        return []
    count = len(chat) - len(turn)
    rest = value[count:]
    continues = rest and id_of(rest[0]) and id_of(rest[0]) == id_of(turn[0])
    unchanged = value[:count] == chat[:count]
    return rest if continues and unchanged else []


def _without_call(record: dict[str, Any]) -> dict[str, Any]:
    """Removes a checkpoint's next nodes, and the messages that later calls get from its chats."""
    values = {}
    for name, value in record.get("values", {}).items():
        if not name.startswith(TRIGGERS):
            is_chat = isinstance(value, dict) and "turn" in value
            values[name] = value | {"turn": []} if is_chat else value
    return record | {"values": values}
