"""Turns a call's request into a model's input."""

import dataclasses
import hashlib
import json

from .._messages.message import Drop
from .._worker.call import Call

MAX_ATTACHED = 32 << 20
"""The bytes of one request's files. They become part of the state, which holds 64 MiB."""


@dataclasses.dataclass(frozen=True, slots=True)
class Attachment:
    name: str
    media_type: str
    data: bytes


async def read_request(call: Call) -> list[str | Attachment]:
    """Returns the content and the files. Text and JSON become text, which every model accepts."""
    files = call.files
    if sum(file.size for file in files) > MAX_ATTACHED:
        raise Drop(f"the agent accepts at most {MAX_ATTACHED >> 20} MiB of files in a request")
    parts: list[str | Attachment] = []
    # An A2A request repeats its files in the content.
    if call.media_type == "application/a2a+json":
        others = (p for p in call.json()["message"]["parts"] if not files or "raw" not in p)
        parts += [p.get("text", p.get("url") or json.dumps(p.get("data", p))) for p in others]
    elif not files or (call.data and hashlib.sha256(call.data).hexdigest() != files[0].sha256):
        text = _text(call.media_type or "text/plain", call.data)
        parts.append(Attachment("request", call.media_type, call.data) if text is None else text)
    for file in files:
        data = await file.read()
        if (text := _text(file.media_type, data)) is None:
            parts.append(Attachment(file.name, file.media_type, data))
        else:
            parts.append(f"The file {file.name!r}:\n{text}")
    return parts


def _text(media_type: str, data: bytes) -> str | None:
    essence = media_type.partition(";")[0].strip().lower()
    readable = essence.startswith("text/") or essence.endswith(("/json", "+json"))
    return data.decode(errors="replace") if readable else None
