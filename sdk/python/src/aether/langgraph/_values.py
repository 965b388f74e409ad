"""Encodes a graph's values so that equal messages have equal bytes, wherever they are."""

from typing import Any

from langchain_core.messages import ToolMessage
from langgraph.checkpoint.serde.base import SerializerProtocol
from langgraph.types import Send

from .._adapter.chat import Format
from .._adapter.opentools import WHILE_OPEN
from ._compat import has_timeout
from ._dictmessage import DictMessage, restored
from ._messages import without_thinking

_MAX_DEPTH = 3
_SCALARS = (int, float, bool, type(None))


class Values:
    """Takes lists, dicts and `Send`s apart, and gives all else to the graph's serializer."""

    def __init__(self, serde: SerializerProtocol) -> None:
        self.serde = serde
        self.messages = Format(
            self.serialize,
            self.decode,
            id_of,
            self._while_open,
            without_thinking,
            _results,
            _set_result,
        )

    def encode(self, value: Any, depth: int = _MAX_DEPTH) -> Any:
        if depth and type(value) is list and value and not isinstance(value[0], _SCALARS):
            # A message may be a dict, and must stay whole.
            return {"list": [self.encode(v, depth if type(v) is Send else 0) for v in value]}
        if depth and type(value) is dict and any(type(v) in (list, dict) for v in value.values()):
            pairs = value.items()
            if all(type(key) is str for key in value):
                return {"dict": [[self.serialize(k), self.encode(v, depth - 1)] for k, v in pairs]}
        if depth and type(value) is Send and not has_timeout(value):
            # Its argument may wrap the whole state.
            return {"send": value.node, "argument": self.encode(value.arg, depth)}
        return self.serialize(value)

    def decode(self, encoded: Any) -> Any:
        match encoded:
            case bytes():
                kind, _, data = encoded.partition(b"\0")
                return restored(self.serde.loads_typed((kind.decode(), data)))
            case {"list": items}:
                return [self.decode(item) for item in items]
            case {"dict": pairs}:
                return {self.decode(key): self.decode(value) for key, value in pairs}
            case {"send": node, "argument": argument}:
                return Send(node, self.decode(argument))
        return self.serde.loads_typed(tuple(encoded))  # A whole serialised value.

    def serialize(self, value: Any) -> bytes:
        kind, data = self.serde.dumps_typed(value.stored() if type(value) is DictMessage else value)
        return b"%s\0%s" % (kind.encode(), data)

    def strip_thinking(self, encoded: Any) -> Any:
        """Removes Anthropic's thinking blocks from all messages in a record."""
        match encoded:
            case bytes():
                return self.messages.strip_thinking(encoded)
            case [str(), bytes()]:  # A whole serialised value.
                return encoded
            case list():
                return [self.strip_thinking(item) for item in encoded]
            case dict():
                return {key: self.strip_thinking(item) for key, item in encoded.items()}
        return encoded

    def _while_open(self, data: bytes) -> bytes:
        match message := self.decode(data):
            case ToolMessage(content=str(text)) if text in WHILE_OPEN:
                update = {"content": WHILE_OPEN[text], "status": "success"}
                return self.serialize(message.model_copy(update=update))
            case {"role": "tool", "content": str(text)} if text in WHILE_OPEN:
                return self.serialize({**message, "content": WHILE_OPEN[text]})
        return data


def _results(message: Any) -> list[tuple[str, object]]:
    match message:
        case ToolMessage():
            return [(message.tool_call_id, message.content)]
        case {"tool_call_id": str(tool_id), "content": content}:
            return [(tool_id, content)]
    return []


def _set_result(message: Any, _: str, text: str, failed: bool) -> None:
    if isinstance(message, ToolMessage):
        message.content, message.status = text, "error" if failed else "success"
    else:
        message["content"] = text


def id_of(message: Any) -> str | None:
    found = getattr(message, "id", message.get("id") if isinstance(message, dict) else None)
    return found if isinstance(found, str) else None
