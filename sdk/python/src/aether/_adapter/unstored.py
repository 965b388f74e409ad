"""The messages that the caller has seen, and that no call has stored in the state."""

import contextlib
from collections.abc import Callable, Iterable
from typing import Any

from .. import proto as pb
from .._calls.conversation import ChatMessage, read_conversation
from .answer import SEPARATOR
from .chat import Chat
from .memory import Memory

_GIVEN_HISTORY = "aether.history"
"""The metadata key of a call that has no conversation, and brings its earlier messages."""
_SEARCHED_CALLS = 4


async def unstored_messages(
    memory: Memory, chat: Chat, said: Callable[[Any], str]
) -> list[ChatMessage]:
    """Returns the history that came with a call, or the text that Stop has just cut off.

    Args:
        said: Returns the text of an assistant's message, and "" for any other.
    """
    call, segments = memory.records.call, memory.records.segments
    if any(segment.call_id == call.id for segment in segments):
        return []
    if _GIVEN_HISTORY in call.metadata and not call.context_id:
        return [message for message in await call.history() if message.text]
    if not segments or segments[-1].final:
        return []
    last = segments[-1].call_id
    query = pb.ConversationQuery(task_id=call.id, limit=_SEARCHED_CALLS)
    calls: Any = read_conversation(call._hold.connection, query)
    async with contextlib.aclosing(calls):
        async for record in calls:
            if record.task.id == last and record.task.status == "cancelled":
                shown = (m.text for m in record.messages if m.role == "agent" and not m.question)
                rest = _after("".join(shown), map(said, chat.turn_of(last)))
                return [ChatMessage(last, "agent", rest)] if rest else []
            if record.task.id <= last:
                break
    return []


def _after(shown: str, stored: Iterable[str]) -> str:
    """Returns the text that follows the stored texts, or "" if the agent has changed one."""
    for text in filter(None, stored):
        shown = shown.partition(text)[2]
    return shown.removeprefix(SEPARATOR).strip()
