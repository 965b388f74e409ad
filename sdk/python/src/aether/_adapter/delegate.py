"""Another agent as a tool."""

import re
from typing import Unpack

from .._calls.answer import CallOptions
from .._calls.event import JSON
from .._worker.call import Call
from ..errors import InvalidArgument


class Delegate:
    """Describes the tool to a model, and makes its child calls."""

    def __init__(self, address: str, name: str, description: str, files: bool) -> None:
        match address.split("::") if isinstance(address, str) else None:
            case ["ag" | "tu" | "tb", _, implementation, *_] if implementation:
                self.name = name or re.sub(r"[^A-Za-z0-9_-]", "_", implementation)[:64]
            case _:
                raise InvalidArgument(f"{address!r} is not an address like tb::demo::researcher")
        self.address = address
        self.description = description or f"Sends a request to the agent {implementation}."
        self._files = files

    async def answer(self, call: Call, request: str, **options: Unpack[CallOptions]) -> str:
        """Returns the child's text and JSON output."""
        if self._files:
            options["files"] = call.files
        child = await call.call(self.address, request, **options)
        parts: list[str] = []
        async for event in child:
            if event.kind == "reset":
                parts.clear()
            elif event.kind == "data" and not event.name and event.media_type == JSON:
                parts.append(event.data.decode(errors="replace"))
        return "\n".join(filter(None, (await child.text(), *parts)))
