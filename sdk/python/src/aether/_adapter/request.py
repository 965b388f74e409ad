"""Turns a call's request into a model's input."""

import asyncio
import base64
import hashlib
import json
from collections.abc import Callable
from typing import Any

from .._calls.event import Event, is_string, text_of
from .._messages.message import Drop
from .._worker.call import Call
from . import host
from .content import Attachment, interpret
from .proxy import Proxy
from .serving import resolve

CONTENT = "request"
"""The name of an attachment that is the content of its request."""

MAX_ATTACHED = 32 << 20
"""The bytes of one request's files. They become part of the state, which holds 64 MiB."""


async def read_request(request: Call | Event, limit: int = MAX_ATTACHED) -> list[str | Attachment]:
    """Returns the content and the files, as text or as attachments that models can read."""
    files = request.files
    parts: list[str | Attachment] = []
    # An A2A request repeats its files in the content.
    if request.media_type == "application/a2a+json":
        others = (p for p in request.json()["message"]["parts"] if not files or "raw" not in p)
        parts += [await _read_a2a_part(part) for part in others]
    elif not files or (request.data and not _is_first_file(request)):
        parts.append(await _read_content(request))
    return parts + await read_files(request, limit)


class _FileWatch(Proxy):
    has_looked = False

    @property
    def files(self) -> Any:
        self.has_looked = True
        return self._original.files


async def map_request(function: Callable[[Call], Any], call: Call) -> Any:
    """Applies the option `input`. The model must not answer as if it had got a request's files."""
    watch = _FileWatch(call)
    request = await resolve(function, watch)
    has_begun = host.assignment_of(call).call.replay
    if has_begun or watch.has_looked or not call.files:
        return request
    if len(call.files) > 1 or not _is_first_file(call):
        raise Drop("the agent does not accept files, because its `input` ignores `call.files`")
    return request


def _is_first_file(request: Call | Event) -> bool:
    """Whether the request's content is also its first file."""
    return hashlib.sha256(request.data).hexdigest() == request.files[0].sha256


async def read_files(request: Call | Event, limit: int = MAX_ATTACHED) -> list[str | Attachment]:
    files = request.files
    if sum(file.size for file in files) > limit:
        raise Drop(f"the agent accepts at most {limit >> 20} MiB of files in a request")
    return [await _read_file(file.name, file.media_type, await file.read()) for file in files]


async def _read_content(request: Call | Event) -> str | Attachment:
    media_type, data = request.media_type, request.data
    if not media_type:
        return text_of("", data)
    if is_string(data):
        media_type = media_type.partition(";")[0]  # Its charset does not apply.
    return _for_model(await asyncio.to_thread(interpret, CONTENT, media_type, data))


async def _read_a2a_part(part: dict[str, Any]) -> str | Attachment:
    if "raw" in part:
        data = base64.urlsafe_b64decode(part["raw"] + "==")
        return await _read_file(part.get("filename", ""), part.get("mediaType", ""), data)
    if "text" in part:
        return str(part["text"])
    return part.get("url") or json.dumps(part.get("data", part), ensure_ascii=False)


async def _read_file(name: str, media_type: str, data: bytes) -> str | Attachment:
    content = await asyncio.to_thread(interpret, name, media_type, data)
    return f"The file {name!r}:\n{content}" if isinstance(content, str) else _for_model(content)


def _for_model(content: str | Attachment) -> str | Attachment:
    return content if isinstance(content, str) or content.readable else content.notice
