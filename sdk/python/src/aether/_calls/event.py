"""The stored events of a call, and the content that they carry."""

import contextlib
import functools
import json
import re
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal, TypeAlias

from .. import proto as pb
from .._base import charsets
from .._base import checks as check
from .._base.frozen import constructor
from .._base.time import from_milliseconds
from ..errors import InvalidArgument
from .files import Files, StoredFile
from .taskinfo import TaskStatus, status_of

EventKind: TypeAlias = Literal["text", "data", "status", "input", "reset", "unknown"]

Content: TypeAlias = check.Content
"""Text, bytes, or a dict or list that the SDK encodes as JSON."""

JSON = "application/json"
_BYTES = "application/octet-stream"
_ASKING = (pb.TASK_STATUS_WAITING_INPUT, pb.TASK_STATUS_WAITING_AUTHORITY)
_KINDS: dict[int, EventKind] = {
    pb.StoredEvent.KIND_TEXT: "text",
    pb.StoredEvent.KIND_DATA: "data",
    pb.StoredEvent.KIND_STATUS: "status",
    pb.StoredEvent.KIND_INPUT: "input",
    pb.StoredEvent.KIND_RESET: "reset",
}


@dataclass(frozen=True, slots=True)
class Event:
    """One event of a call. It is stored, unless its `seq` is 0.

    A `text` event has a piece of text, and a `data` event a whole part such as JSON or an image. A
    `status` event has a new status or a question, and an `input` event a reply.

    A handler describes its work in `data` events of the media type
    `application/vnd.aether.KIND+json`. The kind `tool-call` has the fields `id`, `name` and
    `arguments`, and `tool-result` has `id`, and `result` or `error`. The kind `usage` has `model`,
    `input_tokens` and `output_tokens`, and `report` has `completion` and `summary`.

    Attributes:
        seq: Counts from 1, without holes. With `live=True` it has holes, and can be 0.
        kind: `reset` voids all earlier output. The output that remains valid follows again.
        text: The next piece of the main output. It is empty for all other events.
        name: The output that the event belongs to; empty for the main output.
        data: The content of a `text`, `data` or `input` event, or the data of a question.
        status: The new status, in a `status` event.
        reason: The error or the question, in a `status` event.
        question: The id of the question that a `status` event asks; otherwise 0.
        origin_seq: For output that follows a `reset` again, the `seq` at which it first ended.
        choices: The only valid replies to a question; empty if any is valid.
        approvers: The only users who may reply to a question.
        by: The user id or the identity that replied, in an `input` event.
        files: The attachments of an `input` event, or the file of a `data` event from
            `Call.write_file`, whose `data` is then only a placeholder.
        question_token: The token of a question; see `InputRequired.token`.
        held: The `status` event says that the call waits for a fix of its agent; see `Answer.held`.
    """

    seq: int
    attempt: int
    kind: EventKind
    text: str
    name: str
    media_type: str
    data: bytes
    status: TaskStatus | None
    reason: str
    time: datetime | None
    question: int = 0
    origin_seq: int = 0
    choices: tuple[str, ...] = ()
    approvers: tuple[str, ...] = ()
    by: str = ""
    files: tuple[StoredFile, ...] = ()
    question_token: str = ""
    held: bool = False

    def json(self) -> Any:
        """Parses `data` as JSON."""
        return json.loads(self.data)

    @staticmethod
    def _decode(event: pb.StoredEvent, files: Files | None = None) -> "Event":
        # Positional arguments are faster, and this runs for each token.
        kind, name, data = _KINDS.get(event.kind, "unknown"), event.name, event.data
        if kind == "status":
            return _decode_status(event)
        return _new_event(
            event.seq,
            event.attempt,
            kind,
            data.decode("utf-8", "replace") if kind == "text" and not name else "",
            name,
            event.media_type,
            data,
            None,
            "",
            _time_of(event.at_ms),
            0,
            event.origin_seq,
            (),
            (),
            event.by,
            files.wrap(event.files) if files else (),
        )


_new_event = constructor(Event)
_time_of = functools.lru_cache(maxsize=64)(from_milliseconds)


def _decode_status(event: pb.StoredEvent) -> Event:
    asked = event.question if event.HasField("question") else None
    seq, status = event.seq, event.status
    return _new_event(
        seq,
        event.attempt,
        "status",
        "",
        event.name,
        (asked or event).media_type,
        asked.data if asked else b"",
        status_of(status),
        event.data.decode("utf-8", "replace"),
        _time_of(event.at_ms),
        seq if status in _ASKING and not event.paused else 0,
        event.origin_seq,
        tuple(asked.choices) if asked else (),
        tuple(asked.approvers) if asked else (),
        event.by,
        (),
        event.question_token,
        event.held,
    )


def encode_content(
    content: Content, media_type: str, limit: int = check.MAX_INT64
) -> tuple[str, bytes]:
    """Returns the media type and the bytes of content. Plain text has no media type.

    Content that can travel as a file needs no `limit`, because the gateway limits files.
    """
    check.text("media_type", media_type, check.MAX_NAME)
    if isinstance(content, dict | list):
        return media_type or JSON, encode_value("the content", content, limit)[1]
    data = check.payload("the content", content, limit)
    if is_json(media_type):
        try:
            json.loads(data.decode(), parse_constant=_reject_constant)
        except (ValueError, RecursionError):
            raise InvalidArgument("the content is not valid JSON") from None
    return media_type or ("" if isinstance(content, str) else _BYTES), data


def encode_value(name: str, value: object, limit: int) -> tuple[str, bytes]:
    """Returns the media type and the bytes of a value, which is bytes or any JSON."""
    if isinstance(value, bytes | bytearray | memoryview):
        return _BYTES, check.payload(name, value, limit)
    return JSON, check.as_json(name, value, limit)


def decode_value(media_type: str, data: bytes) -> Any:
    """Returns JSON as its value, text as a str, other data as bytes, and None for no data."""
    if is_json(media_type):
        with contextlib.suppress(ValueError, RecursionError):
            return json.loads(data)
    return (text_of(media_type, data) or data) if media_type else None


def text_of(media_type: str, data: bytes) -> str:
    """Returns content as text, or "" if its media type is not a text type."""
    if not media_type.lower().startswith("text/"):
        return "" if media_type else data.decode(errors="replace")
    return data.decode() if is_string(data) else charsets.decode(media_type, data)


def is_string(content: bytes) -> bool:
    """Whether content can be a string, which the SDKs send as UTF-8 under any charset."""
    try:
        content.decode()
    except UnicodeDecodeError:
        return False
    return not re.search(rb"[\x00-\x08\x1b]", content)  # These bytes show UTF-16 or ISO 2022.


def is_json(media_type: str) -> bool:
    return media_type.partition(";")[0].strip().lower() == JSON


def _reject_constant(name: str) -> None:
    raise ValueError(name)
