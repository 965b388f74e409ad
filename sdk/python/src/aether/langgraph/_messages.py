"""Builds a request's message, and finds the messages in a graph's states and updates."""

import base64
import dataclasses
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from langchain_core.messages import BaseMessage, HumanMessage, convert_to_messages
from langgraph.types import Command
from pydantic import BaseModel

from .._adapter.answer import SEPARATOR
from .._adapter.content import Attachment
from .._adapter.thinking import is_anthropic
from ._compat import is_handoff_notice


def human_message(parts: list[str | Attachment], message_id: str) -> HumanMessage:
    texts = [part for part in parts if isinstance(part, str)]
    content: Any = SEPARATOR.join(texts) if len(texts) == len(parts) else list(map(_block, parts))
    return HumanMessage(content, id=message_id)


def _block(part: str | Attachment) -> dict[str, Any]:
    if isinstance(part, str):
        return {"type": "text", "text": part}
    kind = part.media_type.partition("/")[0]
    block = {"base64": base64.b64encode(part.data).decode(), "mime_type": part.media_type}
    if kind in ("image", "audio", "video"):
        return {"type": kind, **block}
    return {"type": "file", **block, "extras": {"filename": part.name}}


def as_message(item: Any) -> BaseMessage | None:
    if isinstance(item, BaseMessage):
        return item
    try:
        return convert_to_messages([item])[0]
    except (KeyError, NotImplementedError, TypeError, ValueError):
        return None


def is_spoken(message: BaseMessage) -> bool:
    """Whether it is an assistant's text, and not langgraph-supervisor's notice of a hand-over."""
    if message.type in ("human", "tool"):  # Asking a model for a field that it lacks is slow.
        return False
    by_assistant = (
        message.type in ("ai", "AIMessageChunk") or getattr(message, "role", "") == "assistant"
    )
    return by_assistant and bool(message.text) and not is_handoff_notice(message)


def without_thinking(item: Any) -> Any:
    """Returns a copy without Anthropic's thinking blocks, or any other value as it is."""
    fields = vars(item) if isinstance(item, BaseMessage) else item
    if not isinstance(fields, dict) or not isinstance(fields.get("content"), list):
        return item
    metadata = fields.get("response_metadata") or {}
    kinds = ["thinking", "redacted_thinking"]
    if is_anthropic(*map(metadata.get, ("model_provider", "model_name", "model_id"))):
        kinds += ["reasoning", "reasoning_content"]  # LangChain's standard form, and Bedrock's.
    elif metadata.get("model_provider"):  # Gemini's blocks have the same type.
        return item
    content = [block for block in fields["content"] if _type_of(block) not in kinds]
    if len(content) == len(fields["content"]):
        return item
    update = {"content": content}
    return item | update if isinstance(item, dict) else item.model_copy(update=update)


def _type_of(block: object) -> object:
    match block:
        case {"type": "non_standard", "value": {"type": kind}} | {"type": kind}:
            return kind
    return getattr(block, "type", None)


def chat_of(value: Any) -> list[BaseMessage] | None:
    """Returns the messages of a graph's input or output, or None if it is no chat."""
    if isinstance(value, BaseMessage):
        return [value]
    if isinstance(value, list):
        return value if value and all(isinstance(item, BaseMessage) for item in value) else None
    items = value.get("messages") if isinstance(value, dict) else getattr(value, "messages", None)
    if items is None:
        return None
    return list(filter(None, map(as_message, items if isinstance(items, list) else [items])))


def last_tool_ids(state: Any, key: str = "messages") -> list[str]:
    return [use["id"] for use in last_tool_calls(state, key)]


def last_tool_calls(state: Any, key: str = "messages") -> list[Any]:
    """Returns the tool calls in the response with which a state's chat ends."""
    items = state.get(key) if isinstance(state, dict) else getattr(state, key, None)
    messages = map(as_message, reversed(items if isinstance(items, list) else []))
    response = next((m for m in messages if m and m.type != "tool"), None)
    return [use for use in getattr(response, "tool_calls", ()) if use["id"]]


def last_request(chat: Sequence[BaseMessage]) -> int:
    """Returns the index of the user's last message, or -1."""
    return max((i for i, message in enumerate(chat) if message.type == "human"), default=-1)


def answer_texts(new: Sequence[BaseMessage], *, structured: bool = False) -> list[str]:
    texts = [str(message.text) for message in new if is_spoken(message)]
    if new and new[-1].type == "tool" and not structured:  # The tool has return_direct.
        texts.append(str(new[-1].text))
    return texts


def copies_among(returned: Sequence[BaseMessage], given: Iterable[object]) -> list[BaseMessage]:
    """Returns the messages with which a node rebuilds its history. Their texts may have changed."""
    kept = [message for message in returned if message.type not in ("remove", "system")]
    request = last_request(kept)
    if request < 0:
        return []
    history = [m for m in map(as_message, given) if m and m.type != "system"]
    if [m.type for m in kept[: len(history)]] == [m.type for m in history]:
        return kept[: len(history)]
    if not any(message.type == "remove" for message in returned):
        return []
    turn = {(m.type, m.text) for m in history[last_request(history) + 1 :]}
    return kept[:request] + [m for m in kept[request:] if (m.type, m.text) in turn]


def find_messages(value: Any, key: str = "", depth: int = 5) -> Iterator[tuple[str, object]]:
    """Yields each message with its key. Below `messages` they may be dicts or tuples."""
    if isinstance(value, BaseMessage):
        yield key, value
    elif not depth:
        return
    elif isinstance(value, Command):
        yield from find_messages(value.update, key, depth - 1)
    elif key == "messages" and isinstance(value, list | tuple | dict):
        for item in value if isinstance(value, list) else [value]:
            yield key, item
    elif isinstance(value, list | tuple):
        for item in value:
            yield from find_messages(item, key, depth - 1)
    elif isinstance(value, dict):
        for name, item in value.items():
            yield from find_messages(item, name, depth - 1)
    elif isinstance(value, BaseModel):
        yield from find_messages(dict(value), "", depth)
    elif dataclasses.is_dataclass(value):
        fields = {f.name: getattr(value, f.name, None) for f in dataclasses.fields(value)}
        yield from find_messages(fields, "", depth)
