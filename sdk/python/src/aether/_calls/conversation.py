"""Conversations: the calls of one caller with one context id."""

import contextlib
import dataclasses
import functools
from collections.abc import AsyncGenerator, AsyncIterator
from datetime import datetime
from typing import Any, Generic, Literal, Self, TypeVar

from .. import proto as pb
from .._base import checks as check
from .._base.time import from_milliseconds
from .._connection.connection import Connection
from .._connection.query import pages, query
from ..errors import NotFound
from .activity import ACTIVITY
from .event import Event, text_of
from .files import Files, StoredFile
from .question import Question, QuestionFields
from .taskinfo import TaskInfo, TaskStatus, status_of

Q = TypeVar("Q", bound=QuestionFields)

MAX_HISTORY = 100
"""The number of calls in a history, which is also the largest page."""

_MAX_FETCHED = 128 << 20
"""The bytes of large content in a history. Older content stays a placeholder with its file."""


@dataclasses.dataclass(frozen=True, slots=True)
class ChatMessage:
    """A request or reply of the caller, or the output or a question of the agent.

    Its `role` is `caller` or `agent`.

    Attributes:
        question: The text is a question from `Call.ask` or `Call.needs_input`.
        parts: The data events and named outputs of the agent, or the caller's data.
        question_id: The id of a question, for `Answer.reply`; 0 for any other message.
        question_token: Its token; see `InputRequired.token`.
        status: The status of the message's call.
        unread: The caller sent it to the running call, and the handler has not read it.
    """

    call_id: str
    role: Literal["caller", "agent"]
    text: str = ""
    question: bool = False
    parts: tuple[Event, ...] = ()
    question_id: int = 0
    status: TaskStatus = dataclasses.field(default="unknown", compare=False)
    question_token: str = dataclasses.field(default="", compare=False)
    unread: bool = False

    @property
    def files(self) -> tuple[StoredFile, ...]:
        """The attachments of the caller, or the files that the agent wrote."""
        return tuple(file for part in self.parts for file in part.files)


@dataclasses.dataclass(frozen=True, slots=True)
class CallRecord:
    """One call of a conversation.

    Attributes:
        messages: They begin with the request, and omit the output of a turn that ran again.
        truncated: The call exceeds about 2 MiB. `Client.attach` reads all of it.
    """

    task: TaskInfo
    messages: tuple[ChatMessage, ...]
    truncated: bool

    @classmethod
    def _decode(cls, entry: pb.ConversationEntry, files: Files | None = None) -> Self:
        call_id, status = entry.task.task_id, status_of(entry.task.status)
        message = functools.partial(ChatMessage, call_id, status=status)
        messages: list[ChatMessage] = []
        for stored in (entry.request, *entry.events):
            event = Event._decode(stored, files)
            if event.kind == "input":
                text = text_of(event.media_type, event.data)
                parts = (event,) if event.media_type or event.files else ()
                messages.append(message("caller", text, parts=parts, unread=stored.unread))
            elif event.kind == "status":
                asked = message("agent", event.reason, True, question_id=event.question)
                messages.append(dataclasses.replace(asked, question_token=event.question_token))
            else:
                continues = messages[-1].role == "agent" and not messages[-1].question
                output = messages.pop() if continues else message("agent")
                parts = () if event.kind == "text" and not event.name else (event,)
                messages.append(
                    message("agent", output.text + event.text, False, output.parts + parts)
                )
        return cls(TaskInfo._decode(entry.task), tuple(messages), entry.truncated)


@dataclasses.dataclass(frozen=True, slots=True)
class Conversation(Generic[Q]):
    """A conversation, from `Client.conversations`.

    Attributes:
        title: The start of its first request, until it is renamed.
        target: The address of its last call.
        question: Its newest open question, or None.
    """

    context_id: str
    workspace: str
    title: str
    target: str
    last_used: datetime | None
    question: Q | None


async def list_conversations(
    connection: Connection, request: pb.ListConversations
) -> AsyncIterator[Conversation[Question]]:
    async for page in pages(connection, pb.UpstreamMessage(list_conversations=request)):
        for info in page.conversations:
            asks = info.HasField("question")
            yield Conversation(
                context_id=info.context_id,
                workspace=info.workspace,
                title=info.title,
                target=info.target,
                last_used=from_milliseconds(info.last_used_ms),
                question=Question(info.question, connection, request.end_user) if asks else None,
            )


async def change_conversation(
    connection: Connection, operation: pb.ConversationOperation, context_id: str
) -> None:
    operation.context_id = check.text("context_id", context_id, check.MAX_NAME, required=True)
    frame = pb.UpstreamMessage(conversation_op=operation)
    await query(connection, frame, idempotent=True)


def scope(workspace: str, end_user: str) -> dict[str, Any]:
    """Checks the fields that select the conversations and questions of a principal."""
    return {
        "workspace": check.text("workspace", workspace, check.MAX_ADDRESS),
        "end_user": check.text("end_user", end_user, check.MAX_NAME),
    }


async def read_conversation(
    connection: Connection, request: pb.ConversationQuery
) -> AsyncIterator[CallRecord]:
    """Yields the calls of a conversation, newest first."""
    files = Files(connection, request.end_user)
    async for entry in read_entries(connection, request):
        yield CallRecord._decode(entry, files)


async def read_entries(
    connection: Connection, request: pb.ConversationQuery
) -> AsyncGenerator[pb.ConversationEntry, None]:
    frame = pb.UpstreamMessage(conversation_query=request)
    files, room = Files(connection, request.end_user), _MAX_FETCHED
    async for page in pages(connection, frame):
        for entry in page.entries:
            for event in (entry.request, *entry.events):
                if event.files and event.files[0].content and event.files[0].size <= room:
                    room -= event.files[0].size
                    with contextlib.suppress(NotFound):  # Lost content stays a placeholder.
                        await files.fetch(event)
            yield entry


async def read_history(connection: Connection, call_id: str, finished: bool) -> list[ChatMessage]:
    """Returns the messages before the caller's latest one in a call, oldest first."""
    records = []
    request = pb.ConversationQuery(task_id=call_id, limit=MAX_HISTORY)
    async for record in read_conversation(connection, request):
        records.append(_without_activity(record))
        if len(records) == MAX_HISTORY:
            break
    if finished:
        records = [r for r in records if r.task.id == call_id or _is_answered(r)]
    messages = [message for record in reversed(records) for message in record.messages]
    if finished:
        messages = [message for message in messages if not message.unread]
    latest = max(
        (i for i, m in enumerate(messages) if m.role == "caller" and not m.unread), default=0
    )
    return _alternate(messages[:latest]) if finished else messages[:latest]


def _without_activity(record: CallRecord) -> CallRecord:
    """Removes the agent's tool and usage events, and the messages that had nothing else."""
    messages = []
    for message in record.messages:
        parts = tuple(part for part in message.parts if part.media_type not in ACTIVITY)
        if message.role == "caller" or not message.parts:
            messages.append(message)
        elif message.text or parts:
            messages.append(dataclasses.replace(message, parts=parts))
    return dataclasses.replace(record, messages=tuple(messages))


def _is_answered(record: CallRecord) -> bool:
    outputs = (m for m in record.messages if m.role == "agent" and not m.question)
    has_output = any(m.text or any(part.kind == "data" for part in m.parts) for m in outputs)
    return record.task.status == "completed" and has_output


def _alternate(messages: list[ChatMessage]) -> list[ChatMessage]:
    """Joins a question with the output around it, and omits a reply that ended its call."""
    result: list[ChatMessage] = []
    for message in messages:
        if result and result[-1].role == message.role:
            earlier = result.pop()
            if earlier.call_id == message.call_id:
                interrupted = message.role == "agent" and not (earlier.question or message.question)
                separator = "" if interrupted else "\n\n"  # An unread message has split the output.
                text = separator.join(filter(None, (earlier.text, message.text)))
                parts = earlier.parts + message.parts
                message = dataclasses.replace(message, text=text, parts=parts)
        result.append(message)
    return result[:-1] if result and result[-1].role == "caller" else result
