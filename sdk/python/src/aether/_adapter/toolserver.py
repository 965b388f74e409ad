"""A joined MCP server as a set of tools."""

import dataclasses
import json
import logging
import re
import weakref
from typing import Any

from .._worker.call import Call
from ..errors import CallFailed, InvalidArgument, PermissionDenied
from .records import digest

log = logging.getLogger("aether")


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
        self, call: Call, tool: ServerTool, arguments: object, occasion: str
    ) -> tuple[str, bool]:
        """Returns the text for the model, and whether it is an error. An occasion runs once."""
        if not isinstance(arguments, dict):
            return "The tool needs a JSON object as its arguments.", True
        encoded = json.dumps(arguments, sort_keys=True)  # A stored history may have another order.
        key = digest(call.id, occasion, self.address, tool.name_at_server, encoded)
        try:
            result = await call.tool(
                self.address, tool.name_at_server, json.loads(encoded), key=key
            )
        except (CallFailed, PermissionDenied) as failure:
            return failure.message, True
        parts = [_text_of(part) for part in result.get("content") or ()]
        if not parts and "structuredContent" in result:
            parts = [json.dumps(result["structuredContent"], ensure_ascii=False)]
        return "\n".join(parts), bool(result.get("isError"))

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


def _text_of(part: dict[str, Any]) -> str:
    match part:
        case {"text": str(text)} | {"resource": {"text": str(text)}}:
            return text
        case {"type": "resource_link"}:
            return json.dumps(part, ensure_ascii=False)
    return f"[The result also has binary content of the type {part.get('type')}.]"
