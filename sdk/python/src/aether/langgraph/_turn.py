"""Builds the messages that later calls see of a turn that ends in the middle of a step."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, RemoveMessage, ToolMessage
from langgraph.graph.message import REMOVE_ALL_MESSAGES

from .._adapter.opentools import FINISHED, MALFORMED
from .._adapter.records import digest
from ._messages import as_message, copies_among
from ._values import id_of


class Turn:
    """A call's own messages in a chat. The earlier ones change only with a checkpoint."""

    def __init__(self, call_id: str, own: list[Any], chat: Sequence[Any]) -> None:
        self._call_id = call_id
        self._messages = list(own)
        self._chat = chat
        self._results: dict[str, Any] = {}
        """Those that tasks have written, by the id of their tool call."""

    def take(self, inner: Sequence[Any]) -> None:
        """Takes the chat of a subgraph, as if the subgraph had returned it."""
        known = self._known()
        start = max((i + 1 for i, m in enumerate(inner) if id_of(m) in known), default=0)
        self._replace(inner[:start])
        self._messages += inner[start:]

    def apply(self, update: Any) -> None:
        """Takes what a finished task has written to the chat."""
        items = update if isinstance(update, list) else [update]
        messages = [message for message in map(as_message, items) if message]
        if len(messages) < len(items):
            return  # Only the reducer knows what the update means.
        # A task that rebuilds the history cannot remove the earlier turns, so its copies are void.
        copies = set(map(id, copies_among(messages, self._chat)))
        rebuilds = bool(copies) and any(message.type == "remove" for message in messages)
        known, asked = self._known(), set[str | None]()
        self._replace([item for item in items if not isinstance(item, RemoveMessage)])
        for item, message in zip(items, messages, strict=True):
            if id(message) in copies and (rebuilds or not message.id):
                continue
            if message.type == "remove":
                if not rebuilds:
                    known -= self._remove(message.id)
            elif id_of(item) in known:
                continue
            elif isinstance(message, ToolMessage) and message.tool_call_id not in asked:
                self._results[message.tool_call_id] = item
            else:
                asked.update(use["id"] for use in getattr(message, "tool_calls", ()))
                if isinstance(item, BaseMessage) and not item.id:
                    own_id = digest(self._call_id, len(self._messages))
                    self._messages.append(item.model_copy(update={"id": own_id}))
                else:
                    self._messages.append(item)

    def close(self, outcome_of: Callable[[str], str]) -> Iterator[Any]:
        """Yields the messages, with a result for each tool call."""
        answered_at = {_answered_by(item): index for index, item in enumerate(self._messages)}
        missing: list[Any] = []
        for index, item in enumerate(self._messages):
            message = as_message(item)
            if not isinstance(message, ToolMessage):
                yield from missing
                missing = []
            yield item
            if isinstance(message, AIMessage):
                uses: list[Any] = [*message.tool_calls, *message.invalid_tool_calls]
                unanswered = (u for u in uses if u["id"] and answered_at.get(u["id"], -1) < index)
                missing = [self._result(item, use, outcome_of(use["id"])) for use in unanswered]
        yield from missing

    def _known(self) -> set[str | None]:
        return {*map(id_of, self._chat), *map(id_of, self._messages)} - {None}

    def _remove(self, message_id: str | None) -> set[str | None]:
        """Returns the ids of the removed messages."""
        ids = set(map(id_of, self._messages))
        removed = ids if message_id == REMOVE_ALL_MESSAGES else ids & {message_id}
        self._messages = [message for message in self._messages if id_of(message) not in removed]
        return removed

    def _replace(self, items: Sequence[Any]) -> None:
        by_id = {id_of(item): item for item in items if id_of(item)}
        self._messages = [by_id.get(id_of(message), message) for message in self._messages]

    def _result(self, response: Any, use: Mapping[str, Any], outcome: str) -> Any:
        outcome = MALFORMED if use.get("type") == "invalid_tool_call" else outcome
        written = self._results.get(use["id"])
        if isinstance(response, dict):
            return written or {"role": "tool", "tool_call_id": use["id"], "content": outcome}
        # The chats of a graph and of its subgraph must have the same id, or they would both count.
        own_id = id_of(written) or digest(self._call_id, id_of(response), use["id"])
        result = as_message(written) if written else None
        status = "success" if outcome == FINISHED else "error"
        result = result or ToolMessage(
            outcome, tool_call_id=use["id"], name=use["name"], status=status
        )
        return result.model_copy(update={"id": own_id})


def _answered_by(item: Any) -> str | None:
    message = as_message(item)
    return message.tool_call_id if isinstance(message, ToolMessage) else None
