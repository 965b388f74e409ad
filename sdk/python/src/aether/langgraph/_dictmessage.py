"""The messages that the adapter gives to a state that declares `messages` as a list of dicts.

LangGraph ignores that annotation, so the nodes may expect either dicts or message objects.

Each is a dict with `role` and `content`, with files in OpenAI's format, which `json.dumps` and
model clients accept. It is also a message object, with `.content` and `.id`, for which
`isinstance(message, HumanMessage)` holds. `str`, `copy()` and `model_dump()` give the dict.
"""

from typing import Any

from langchain_core.messages import BaseMessage, convert_to_messages

KEYS = "aether_dict"
"""The metadata in which a stored message has the keys of its dict, except the content."""


class DictMessage(dict[str, Any]):
    """A dict that is also a proxy of a message, even for `isinstance`. They share the content."""

    def __init__(self, items: Any, message: BaseMessage | None = None) -> None:
        super().__init__(items)
        vars(self)["_message"] = message or convert_to_messages([dict(self)])[0]

    def __getattribute__(self, name: str) -> Any:
        if name != "__class__" and (name.startswith("_") or hasattr(DictMessage, name)):
            return super().__getattribute__(name)
        vars(self._message)["content"] = self.get("content") or ""
        return getattr(self._message, name)

    def __setattr__(self, name: str, value: Any) -> None:
        setattr(self._message, name, value)
        if name in self:
            self[name] = value

    def __reduce__(self) -> Any:
        return DictMessage, (dict(self), self._message)

    def model_dump(self, **_: Any) -> dict[str, Any]:
        """Model clients call this on each Pydantic model, and need the role."""
        return dict(self)

    def stored(self) -> Any:
        """Returns a plain message, which keeps the other keys in its metadata."""
        keys = {KEYS: {key: value for key, value in self.items() if key != "content"}}
        return self.model_copy(update={"response_metadata": self.response_metadata | keys})


def restored(value: Any) -> Any:
    if isinstance(value, BaseMessage) and KEYS in value.response_metadata:
        return DictMessage(value.response_metadata.pop(KEYS) | {"content": value.content}, value)
    return value
