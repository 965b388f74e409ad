"""Conversations: the calls of one caller with one context id."""

import dataclasses
from collections.abc import AsyncIterator
from typing import Literal, Self

from . import proto as pb
from ._connection import Connection
from ._event import Event, text_of
from ._query import query
from ._session import CALLS
from ._taskinfo import TaskInfo

MAX_HISTORY = 100
"""The number of calls in a history, which is also the largest page."""


@dataclasses.dataclass(frozen=True, slots=True)
class ChatMessage:
    """A request or reply of the caller, or the output or a question of the agent.

    Attributes:
        question: The text is a question from `Call.needs_input`.
        parts: The data events and named outputs of the agent, or the caller's data.
        question_id: The id of a question, for `Answer.reply`; 0 for any other message.
    """

    call_id: str
    role: Literal["caller", "agent"]
    text: str = ""
    question: bool = False
    parts: tuple[Event, ...] = ()
    question_id: int = 0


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
    def _decode(cls, entry: pb.ConversationEntry) -> Self:
        call_id = entry.task.task_id
        messages: list[ChatMessage] = []
        for event in map(Event._decode, (entry.request, *entry.events)):
            if event.kind == "input":
                text = text_of(event.media_type, event.data)
                parts = (event,) if event.media_type else ()
                messages.append(ChatMessage(call_id, "caller", text, parts=parts))
            elif event.kind == "status":
                messages.append(
                    ChatMessage(call_id, "agent", event.reason, True, question_id=event.question)
                )
            else:
                continues = messages[-1].role == "agent" and not messages[-1].question
                output = messages.pop() if continues else ChatMessage(call_id, "agent")
                parts = () if event.kind == "text" and not event.name else (event,)
                messages.append(
                    ChatMessage(
                        call_id, "agent", output.text + event.text, False, output.parts + parts
                    )
                )
        return cls(TaskInfo._decode(entry.task), tuple(messages), entry.truncated)


async def read_conversation(
    connection: Connection, request: pb.ConversationQuery
) -> AsyncIterator[CallRecord]:
    """Yields the calls of a conversation, newest first."""
    while True:
        frame = pb.UpstreamMessage(conversation_query=request)
        page: pb.ConversationResponse = await query(
            connection, frame, idempotent=True, requires=CALLS
        )
        for entry in page.entries:
            yield CallRecord._decode(entry)
        if not page.next_page_token:
            return
        request.page_token = page.next_page_token


async def read_history(connection: Connection, call_id: str) -> list[ChatMessage]:
    """Returns the messages before the caller's latest one in a call, oldest first."""
    records = []
    request = pb.ConversationQuery(task_id=call_id, limit=MAX_HISTORY)
    async for record in read_conversation(connection, request):
        records.append(record)
        if len(records) == MAX_HISTORY:
            break
    messages = [message for record in reversed(records) for message in record.messages]
    latest = max((i for i, m in enumerate(messages) if m.role == "caller"), default=0)
    return messages[:latest]
