"""Another agent as a tool."""

import copy
import re
from typing import Unpack

from .. import proto as pb
from .._calls.answer import CallOptions
from .._calls.event import JSON
from .._worker.call import Call
from ..errors import CallFailed, InvalidArgument, PermissionDenied
from . import host
from .answer import SEPARATOR


class Delegate:
    """Describes the tool to a model, and makes its child calls."""

    def __init__(self, address: str, name: str, description: str, files: bool, relay: bool) -> None:
        match address.split("::") if isinstance(address, str) else None:
            case ["ag" | "tu" | "tb", _, implementation, *_] if implementation:
                self.name = name or re.sub(r"[^A-Za-z0-9_-]", "_", implementation)[:64]
            case _:
                raise InvalidArgument(f"{address!r} is not an address like tb::demo::researcher")
        self.address = address
        self.description = description or f"Sends a request to the agent {implementation}."
        self._files = files
        self._relay = relay

    async def answer(
        self, call: Call, request: str, *, follows_text: bool, **options: Unpack[CallOptions]
    ) -> str:
        """Returns the child's text and JSON output. With `follows_text`, the model has spoken."""
        if self._files:
            options["files"] = call.files
        try:
            child = await call.call(self.address, request, relay=self._relay, **options)
        except PermissionDenied as denial:  # The model can then explain it to its user.
            raise CallFailed(denial.message) from denial
        host.wrap_relay(child, lambda relay: _in_paragraphs(relay, follows_text))
        parts: list[str] = []
        async for event in child:
            if event.kind == "reset":
                parts.clear()
            elif event.kind == "data" and not event.name and event.media_type == JSON:
                parts.append(event.data.decode(errors="replace"))
        return "\n".join(filter(None, (await child.text(), *parts)))


def _in_paragraphs(relay: host.Relay, follows_text: bool) -> host.Relay:
    """Separates the text of each of the child's turns, so that no other text runs into a link."""
    separator, in_paragraph = SEPARATOR.encode(), False

    async def separate(event: pb.StoredEvent) -> None:
        nonlocal in_paragraph
        if event.kind == event.KIND_TEXT and not event.name and not in_paragraph:
            in_paragraph = True
            if follows_text:
                event = copy.copy(event)
                event.data = separator + event.data
        elif event.kind in (event.KIND_STATUS, event.KIND_RESET) and in_paragraph:
            in_paragraph = False
            # Only the model's first text begins without a separator.
            if event.kind == event.KIND_STATUS and not follows_text:
                event = pb.StoredEvent(kind=event.KIND_TEXT, seq=event.seq, data=separator)
        await relay(event)

    return separate
