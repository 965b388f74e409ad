"""An agent's items in the memory of its conversation."""

import base64
import itertools
import json
from typing import Any

from .._adapter.chat import Format
from .._adapter.content import Attachment
from .._adapter.memory import Memory
from .._adapter.opentools import MALFORMED, OpenTools
from .._adapter.records import SHARED
from .._adapter.refusals import UNNAMED, Shortener, shorten_result
from .._adapter.request import CONTENT
from .._adapter.serving import jsonable
from .._adapter.thinking import is_anthropic, outdated_steps
from .._adapter.unstored import Intake, unstored_messages
from ._compat import PLACEHOLDER_ID

Item = dict[str, Any]


def without_thinking(item: Item) -> Item:
    """Empties a reasoning item from which the framework would rebuild Anthropic's blocks."""
    if item.get("type") != "reasoning":
        return item
    origin = dict(item.get("provider_data") or {})
    # Older versions name no model, but give only the items of other providers this id.
    is_unnamed = "model" not in origin and item.get("id") == PLACEHOLDER_ID
    if not is_unnamed and not is_anthropic(origin.get("model")):
        return item
    origin.pop("thinking_blocks", None)
    kept: Item = {key: item[key] for key in ("id", "summary", "type") if key in item}
    return kept | {"provider_data": origin} if origin else kept


_FORMAT = Format(
    encode=lambda item: json.dumps(item, ensure_ascii=False, default=jsonable).encode(
        errors="surrogatepass"
    ),
    decode=json.loads,
    without_thinking=without_thinking,
    results=lambda item: list(tool_outputs([item]).items()),
    set_result=lambda item, _, text, failed: item.update(output=output_of(text, failed)),
)
_ROUNDS, _RESULT = "rounds", "result of "
_OUTPUT = "function_call_output"


class History:
    """Keeps the call's turn as later calls must see it if the run stops where it is.

    The turn comes from the records, so a replay that has not caught up cannot shorten it.
    """

    def __init__(self, memory: Memory) -> None:
        self.records = memory.records
        self.open_tools = OpenTools(self.records)
        self.shortener = Shortener(memory, lambda item: item.get("role") == "user", said, _shorten)
        self._chat = memory.chat("items", _FORMAT)
        self._memory = memory
        self._request: list[Item] = []
        self.outdated = outdated_steps(self.records, prefix_changed=self._chat.prefix_changed)
        if self._chat.prefix_changed and (rounds := self.records.get(_ROUNDS)):
            self.records.put(_ROUNDS, [_FORMAT.strip_thinking(item) for item in rounds])

    @classmethod
    async def open(cls, memory: Memory) -> "History":
        await memory.settle_tools(_FORMAT)
        return cls(memory)

    async def add_unstored(self, intake: Intake) -> None:
        for found in await unstored_messages(self._memory, self._chat, said, intake):
            role = "assistant" if found.by_agent else "user"
            self._chat.append({"role": role, "content": content_of(found.parts)}, found.request_of)

    def begin(self, request: str | list[Item], limit: int | None) -> Any:
        """Returns the input of the run, with the last whole turns that fit into `limit` items."""
        is_text = isinstance(request, str)
        self._request = jsonable([{"content": request, "role": "user"}] if is_text else request)
        earlier = self._chat.earlier()
        if limit is not None and len(earlier) > limit:
            last = earlier[len(earlier) - limit :]
            turns = itertools.dropwhile(lambda item: item.get("role") != "user", last)
            earlier = [without_thinking(item) for item in turns]
        return [*earlier, *self._request] if earlier else request

    async def admit(self) -> None:
        """Stores the request, once the agent's guardrails have let it pass."""
        if self.records.get(_ROUNDS) is None:
            self.records.put(_ROUNDS, [])
            await self.flush()

    async def forget_request(self) -> None:
        """Follows a refusal by the model. A turn that has called a tool stays."""
        if not self.records.get(_ROUNDS):
            self.records.put(_ROUNDS, None)
            await self._memory.forget_turn()

    def add_round(self, items: list[Item]) -> None:
        """Takes a response whose tools have not run."""
        rounds = [*self._closed_rounds(), *items]
        self.records.delete(self.records.names(_RESULT))
        self.open_tools.keep_only(())
        self.records.put(_ROUNDS, [_FORMAT.encode(item) for item in rounds])

    def add_result(self, tool_id: str, output: object) -> None:
        self.records.put(_RESULT + tool_id, _FORMAT.encode(_result(tool_id, output)))

    def remember(self) -> None:
        """Precedes each write of the records."""
        admitted = self.records.get(_ROUNDS) is not None
        self._chat.set_turn([*self._request, *self._closed_rounds()] if admitted else [])

    async def flush(self) -> None:
        self.remember()
        await self.records.flush()

    def end(self, items: list[Item]) -> None:
        """Takes the new items of a finished run, and drops all that only a replay needs."""
        self._chat.set_turn([*self._request, *items])
        self.records.delete(n for n in self.records.names("") if not n.startswith(SHARED))

    def _closed_rounds(self) -> list[Item]:
        items = [_FORMAT.decode(data) for data in self.records.get(_ROUNDS) or ()]
        start = max((i for i, item in enumerate(items) if item["type"] == _OUTPUT), default=0)
        for use in tool_calls(items[start:]):
            tool_id = use["call_id"]
            if stored := self.records.get(_RESULT + tool_id):
                items.append(_FORMAT.decode(stored))
            else:
                outcome = MALFORMED if is_malformed(use) else self.open_tools.result_of(tool_id)
                items.append(_result(tool_id, outcome))
        return items


def tool_calls(items: list[Item]) -> list[Item]:
    return [item for item in items if item.get("type") == "function_call"]


def is_malformed(item: Item) -> bool:
    return item.get("type") == "function_call" and not isinstance(describe(item)["arguments"], dict)


def _shorten(item: Item) -> Item:
    if item.get("type") == _OUTPUT:
        return item | {"output": shorten_result(item["output"])}
    return item | {"name": UNNAMED} if item.get("name") == "" else without_thinking(item)


def tool_outputs(items: list[Item]) -> dict[str, Any]:
    return {item["call_id"]: item["output"] for item in items if item.get("type") == _OUTPUT}


def output_of(text: str, failed: bool) -> str:
    return f"Error: {text}" if failed else text


def describe(use: Item) -> dict[str, Any]:
    """Returns a tool call as events and questions show it. Some providers send no id."""
    try:
        arguments = json.loads(use["arguments"] or "{}")
    except ValueError:
        arguments = use["arguments"]
    name = use["name"] or UNNAMED
    return {"id": use.get("call_id", use.get("id")) or name, "name": name, "arguments": arguments}


def said(item: Item) -> str:
    content = item["content"] if item.get("role") == "assistant" else ""
    return content if isinstance(content, str) else "".join(p.get("text") or "" for p in content)


def content_of(parts: list[str | Attachment]) -> str | list[Item]:
    if len(parts) == 1 and isinstance(parts[0], str):
        return parts[0]
    return [item for part in parts for item in _content_items(part)]


def _content_items(part: str | Attachment) -> list[Item]:
    if isinstance(part, str):
        return [{"type": "input_text", "text": part}]
    if part.media_type.startswith(("audio/", "video/")):  # The Responses API rejects both.
        return _content_items(part.notice)
    url = f"data:{part.media_type};base64,{base64.b64encode(part.data).decode()}"
    if part.media_type == "application/pdf":
        return [{"type": "input_file", "filename": part.name or CONTENT, "file_data": url}]
    label = [] if part.name in ("", CONTENT) else _content_items(f"The file {part.name!r}:")
    return [*label, {"type": "input_image", "image_url": url, "detail": "auto"}]


def _result(tool_id: str, output: object) -> Item:
    return {"call_id": tool_id, "output": output, "type": _OUTPUT}
