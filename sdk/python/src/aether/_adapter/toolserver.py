"""A joined MCP server as a set of tools."""

import base64
import contextlib
import dataclasses
import json
import logging
import re
import weakref
import zlib
from collections.abc import Iterator
from typing import Any

from .._calls.answer import Answer
from .._worker.call import Call
from ..errors import CallFailed, InvalidArgument, PermissionDenied
from .records import digest

log = logging.getLogger("aether")

_MAX_ID, _MAX_ORDER = 256, 15_000
"""In characters. Together they fit into the metadata of a call."""


@dataclasses.dataclass(frozen=True)
class ServerTool:
    name: str
    """As the model sees it. Providers accept fewer names than MCP does."""
    name_at_server: str
    description: str
    schema: dict[str, Any]


class ToolServer:
    """Lists and uses the tools with child calls."""

    def __init__(self, address: str, prefix: str) -> None:
        if not isinstance(address, str) or not address.startswith(("ag::", "tu::", "tb::")):
            raise InvalidArgument(f"{address!r} is not an address like ag::shop::crm::1")
        self.address = address
        self._prefix = prefix
        self._lists = weakref.WeakKeyDictionary[Call, dict[str, ServerTool]]()

    async def tools(self, call: Call) -> dict[str, ServerTool]:
        """Returns the tools by name. Each run of a call finds the same child, and so one list."""
        if call not in self._lists:
            listed = [self._describe(tool) for tool in await self._list(call)]
            by_name = {tool.name: tool for tool in listed}
            if len(by_name) < len(listed):
                raise InvalidArgument(f"two tools of {self.address} have one name for a model")
            self._lists[call] = by_name
        return self._lists[call]

    async def use(
        self, call: Call, tool: ServerTool, arguments: object, occasion: str, tool_id: str
    ) -> tuple[str, bool]:
        """Returns the text for the model, and whether it is an error. An occasion runs once."""
        if not isinstance(arguments, dict):
            return "The tool needs a JSON object as its arguments.", True
        try:
            child = await self._request(call, tool.name_at_server, arguments, occasion, tool_id)
            return for_model(await child.json())
        except (CallFailed, PermissionDenied) as failure:
            return failure.message, True

    async def _request(
        self, call: Call, name: str, arguments: object, occasion: str, tool_id: str
    ) -> Answer:
        """The sorted arguments identify the child, so their order travels in its metadata."""
        encoded = json.dumps(arguments, sort_keys=True)
        key = digest(call.id, occasion, self.address, name, encoded)
        metadata = {"aether/tool-call-id": tool_id} if 0 < len(tool_id) <= _MAX_ID else {}
        steps = json.dumps(list(_steps(json.loads(json.dumps(arguments)))), separators=(",", ":"))
        order = base64.b64encode(zlib.compress(steps.encode())).decode()
        if len(order) > _MAX_ORDER:
            # A stored child with sorted arguments can already have the key.
            with contextlib.suppress(InvalidArgument):
                request = {"name": name, "arguments": arguments}
                return await call.call(self.address, request, key=key, metadata=metadata)
        elif json.dumps(arguments) != encoded:
            metadata["aether/argument-order"] = order
        request = {"name": name, "arguments": json.loads(encoded)}
        return await call.call(self.address, request, key=key, metadata=metadata)

    async def _list(self, call: Call) -> Any:
        key = digest(call.id, "tools", self.address)
        try:
            child = await call.call(self.address, {"list": True}, key=key)
        except PermissionDenied as denial:  # The agent can still serve a user without this server.
            log.warning("the call %s gets no tools of %s: %s", call.id, self.address, denial)
            return []
        return (await child.json())["tools"]

    def _describe(self, tool: dict[str, Any]) -> ServerTool:
        name = re.sub(r"[^A-Za-z0-9_-]", "_", self._prefix + tool["name"])[:64]
        schema = {"type": "object", "properties": {}, **tool.get("inputSchema", {})}
        return ServerTool(name, tool["name"], tool.get("description") or "", schema)


def _steps(value: object) -> Iterator[int]:
    """Describes the order of all keys, as the gateway's package `keyorder` specifies."""
    if isinstance(value, dict):
        ranks, previous = {key: rank for rank, key in enumerate(sorted(value))}, 0
        for key, member in value.items():
            yield ranks[key] - previous
            previous = ranks[key]
            yield from _steps(member)
    elif isinstance(value, list):
        for item in value:
            yield from _steps(item)


def for_model(result: dict[str, Any]) -> tuple[str, bool]:
    """Returns a result's text, with its data unless the text has that, and if it is an error."""
    texts = [_text_of(part) for part in result.get("content") or ()]
    data, values = result.get("structuredContent"), [_parsed(text) for text in texts]
    # Servers wrap a value that is no object in one member, and write a text for each list item.
    shown = [*values, *texts, values, texts] if texts else []
    unwrapped = next(iter(data.values())) if isinstance(data, dict) and len(data) == 1 else data
    if data is not None and data not in shown and unwrapped not in shown:
        texts.append(json.dumps(data, ensure_ascii=False))
    return "\n".join(texts), bool(result.get("isError"))


def _parsed(text: str) -> object:
    try:
        return json.loads(text)
    except (ValueError, RecursionError):
        return text


def _text_of(part: dict[str, Any]) -> str:
    match part:
        case {"text": str(text)} | {"resource": {"text": str(text)}}:
            return text
        case {"type": "resource_link"}:
            return json.dumps(part, ensure_ascii=False)
    return f"[The result also has binary content of the type {part.get('type')}.]"
