"""Questions and replies: how a handler asks, and how a principal finds what it may answer."""

import base64
import dataclasses
import enum
import hashlib
import json
from collections.abc import AsyncIterator, Iterable, Sequence
from datetime import datetime
from typing import Any, Final, Self

from .. import proto as pb
from .._base import checks as check
from .._base.time import from_milliseconds
from .._connection.connection import Connection
from .._connection.query import pages
from ..errors import InvalidArgument
from .answer import send_reply
from .event import JSON, Content, decode_value, encode_value, text_of
from .files import Attachment, Files, StoredFile
from .trigger import Trigger, trigger_of

_MAX_DATA = 256 << 10
MAX_ITEMS = 64


class Caller(enum.Enum):
    CALLER = "caller"


CALLER: Final = Caller.CALLER
"""In place of an adapter's list of approvers, lets the caller reply."""

Approvers = Sequence[str] | Caller


@dataclasses.dataclass(frozen=True, slots=True)
class Reply:
    """The reply to `Call.ask`, or one of `Call.messages`.

    Attributes:
        text: The content, if it is text.
        by: Who replied: a user's id, an approver's name, or the identity of another principal.
        note: The comment on a choice, from a reply such as `{"choice": "deny", "note": "Later."}`.
        trigger: Set if this is an event that `Call.messages` has read.
    """

    text: str
    data: bytes
    media_type: str
    by: str
    files: tuple[StoredFile, ...] = ()
    note: str = ""
    _decision: str = dataclasses.field(default="", repr=False)
    trigger: Trigger | None = None

    def json(self) -> Any:
        """Parses `data` as JSON."""
        return json.loads(self.data)

    @classmethod
    def _decode(cls, event: pb.StoredEvent, files: Files) -> Self:
        return cls(
            text_of(event.media_type, event.data),
            event.data,
            event.media_type,
            event.by,
            files.wrap(event.files),
            event.note,
            event.decision,
            trigger_of(event),
        )


class QuestionFields:
    """A question that waits for its reply.

    Attributes:
        id: The question's id within its call.
        token: See `InputRequired.token`.
        data: What the agent passed as `data`, or None.
        choices: The only valid replies; empty if any is valid.
        approvers: The only users who may reply; empty if the caller replies.
        caller: Who has made the call, or the root of its tree: a user's id, an end user such as
            "sv::web#ann", or an address.
        target: The address to which the call went.
        context_id: The call's conversation; "" for an approver who is not the caller.
    """

    def __init__(self, question: pb.OpenQuestion) -> None:
        event = question.event
        self._open = question
        self.id: int = event.seq
        self.token: str = event.question_token
        self.call_id: str = question.task_id
        self.text: str = event.data.decode(errors="replace")
        self.data: Any = decode_value(event.question.media_type, event.question.data)
        self.choices: list[str] = list(event.question.choices)
        self.approvers: list[str] = list(event.question.approvers)
        self.caller: str = question.caller
        self.target: str = question.target
        self.workspace: str = question.workspace
        self.context_id: str = question.context_id
        self.time: datetime | None = from_milliseconds(event.at_ms)

    def __repr__(self) -> str:
        return f"<Question {self.id} of call {self.call_id}>"


class Question(QuestionFields):
    """An open question, from `Client.questions` or `Client.conversations`."""

    def __init__(self, question: pb.OpenQuestion, connection: Connection, end_user: str) -> None:
        super().__init__(question)
        self._connection = connection
        self._end_user = end_user

    async def reply(
        self, content: Content, *, media_type: str = "", files: Iterable[Attachment] | None = None
    ) -> None:
        """Answers this question and no other. The errors are those of `Answer.reply`."""
        await send_reply(
            self._connection,
            self.call_id,
            self.id,
            self.token,
            content,
            media_type,
            self._end_user,
            files,
            self.workspace,
        )


async def list_questions(
    connection: Connection, request: pb.ListQuestions
) -> AsyncIterator[Question]:
    async for page in pages(connection, pb.UpstreamMessage(list_questions=request)):
        for question in page.questions:
            yield Question(question, connection, request.end_user)


def build_question(
    text: str,
    data: object,
    choices: Iterable[str] | None,
    approvers: Iterable[str] | None,
    timeout: float | None,
) -> pb.WaitSpec:
    """Checks the arguments of `Call.ask`. The key covers all that the user sees."""
    check.text("the question", text, check.MAX_REASON, required=True)
    question = pb.Question(
        choices=check_items("choices", choices), approvers=check_items("approvers", approvers)
    )
    if data is not None:
        question.media_type, question.data = encode_value("data", data, _MAX_DATA)
    content = json.loads(question.data) if question.media_type == JSON else question.data.hex()
    canonical = json.dumps(
        [text, question.media_type, content, list(question.choices), sorted(question.approvers)],
        sort_keys=True,
        separators=(",", ":"),
    )
    digest = hashlib.sha256(canonical.encode()).digest()
    return pb.WaitSpec(
        reason=pb.WAIT_REASON_INPUT,
        question=question if question.ByteSize() else None,
        key=base64.urlsafe_b64encode(digest).rstrip(b"=").decode(),
        timeout_ms=check.milliseconds("timeout", timeout),
    )


def check_items(name: str, values: Iterable[str] | None) -> list[str]:
    if values is None:
        return []
    items = check.texts(name, values, check.MAX_NAME)
    # On the wire an empty list means no restriction, so it would let the caller approve.
    if not 1 <= len(items) <= MAX_ITEMS:
        raise InvalidArgument(f"{name} must be None or have 1 to {MAX_ITEMS} items")
    # The order of a set differs between processes, and would change the question on a replay.
    return sorted(items) if isinstance(values, set | frozenset) else items
