"""Builds the turn that later calls see if a graph stops where it is."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, ToolMessage

from .._adapter.opentools import FINISHED, OpenTools
from .._adapter.records import digest
from ._messages import as_message, find_messages
from ._values import id_of


class Progress:
    """What the running subgraphs and the finished tasks add to the graph's last checkpoint."""

    def __init__(self, call_id: str, open_tools: OpenTools) -> None:
        self._call_id = call_id
        self._open_tools = open_tools
        self._values: dict[str, Mapping[str, Any]] = {}
        """Those of the last checkpoint, by namespace."""
        self._writes: dict[str, list[tuple[str, Any]]] = {}
        self._open_ids: set[str] = set()

    def add_checkpoint(self, namespace: str, values: Mapping[str, Any]) -> None:
        for inner in [n for n in self._values if _is_inside(n, namespace)]:
            del self._values[inner], self._writes[inner]
        self._values[namespace], self._writes[namespace] = values, []

    def add_writes(self, namespace: str, writes: Sequence[tuple[str, Any]]) -> None:
        self._writes.get(namespace, []).extend(writes)

    def updates(self) -> dict[str, list[Any]]:
        """Returns what the graph's finished tasks have written since its checkpoint, by channel."""
        updates: dict[str, list[Any]] = {}
        for channel, value in self._writes.get("", ()):
            updates.setdefault(channel, []).append(value)
        return updates

    def is_running(self, namespace: str) -> bool:
        return namespace in self._values

    def close(self, namespace: str, turns: Mapping[str, list[Any]]) -> Mapping[str, list[Any]]:
        """Extends the own messages of a graph's chats, and gives each tool call a result."""
        if not self.is_running(namespace):
            return turns
        return {name: self._close_chat(namespace, name, own) for name, own in turns.items()}

    def forget_answered_tools(self) -> None:
        """Follows the `close` of all graphs."""
        self._open_tools.keep_only(self._open_ids)
        self._open_ids = set()

    def _close_chat(self, outer: str, name: str, own: list[Any]) -> list[Any]:
        turn = list(own)
        results: dict[str | None, object] = {}
        namespaces = [outer, *sorted(n for n in self._values if _is_inside(n, outer))]
        has_news = len(namespaces) > 1 or self._writes[outer]
        known = set(map(id_of, self._values[outer].get(name, ()) if has_news else ())) - {None}
        for namespace in namespaces:
            if namespace != outer:
                inner = self._values[namespace].get(name)
                inner = inner if isinstance(inner, list) else []
                shared = [index for index, message in enumerate(inner) if id_of(message) in known]
                if not shared:
                    continue  # The subgraph has a chat of its own.
                turn += inner[shared[-1] + 1 :]
                known |= set(map(id_of, inner)) - {None}
            for channel, value in self._writes[namespace]:
                written = find_messages(value, "messages") if channel == name else ()
                results |= {_answered_by(m): m for _, m in written if id_of(m) not in known}
        if not outer:
            turn += self._added_messages(name, known)

        def result_of(response: Any, use: Mapping[str, Any]) -> Any:
            self._open_ids.add(use["id"])
            return self._as_result(response, use, results.get(use["id"]))

        return list(_with_results(turn, result_of))

    def _added_messages(self, name: str, known: set[str | None]) -> Iterator[Any]:
        """Yields the new messages of the graph's finished tasks, except the results of tools."""
        for position, update in enumerate(self.updates().get(name, ())):
            items = update if isinstance(update, list) else [update]
            messages = list(map(as_message, items))
            if any(message is None or message.type == "remove" for message in messages):
                continue  # The task rewrites the history.
            for index, item in enumerate(items):
                if id_of(item) in known or _answered_by(item):
                    continue
                if isinstance(item, BaseMessage) and not item.id:
                    yield item.model_copy(update={"id": digest(self._call_id, position, index)})
                else:
                    yield item

    def _as_result(self, response: Any, use: Mapping[str, Any], written: Any) -> Any:
        text = self._open_tools.result_of(use["id"])
        if isinstance(response, dict):
            return written or {"role": "tool", "tool_call_id": use["id"], "content": text}
        # The chats of a graph and of its subgraph must have the same id, or they would both count.
        own_id = id_of(written) or digest(self._call_id, id_of(response), use["id"])
        result = as_message(written) if written else None
        status = "success" if text == FINISHED else "error"
        result = result or ToolMessage(
            text, tool_call_id=use["id"], name=use["name"], status=status
        )
        return result.model_copy(update={"id": own_id})


def _is_inside(namespace: str, outer: str) -> bool:
    return namespace.startswith(outer + "|") if outer else bool(namespace)


def _with_results(turn: list[Any], result_of: Callable[[Any, Any], Any]) -> Iterator[Any]:
    answered_at = {_answered_by(item): index for index, item in enumerate(turn)}
    missing: list[Any] = []
    for index, item in enumerate(turn):
        message = as_message(item)
        if not isinstance(message, ToolMessage):
            yield from missing
            missing = []
        yield item
        if isinstance(message, AIMessage):
            uses: list[Any] = [*message.tool_calls, *message.invalid_tool_calls]
            unanswered = (u for u in uses if u["id"] and answered_at.get(u["id"], -1) < index)
            missing = [result_of(item, use) for use in unanswered]
    yield from missing


def _answered_by(item: Any) -> str | None:
    message = as_message(item)
    return message.tool_call_id if isinstance(message, ToolMessage) else None
