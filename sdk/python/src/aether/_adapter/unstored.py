"""The messages that the caller has seen, and that no call has stored in the state.

They are the stored text of a stopped answer, and the requests that were cancelled or expired before
the agent stored them, from about the last 20 calls, with up to 4 MiB of their files. If the agent
has a guard that the adapter recognises, such requests precede the new one in the same message, and
a binary file becomes its name. If the agent has `input` or `input_keys`, or is a graph that takes
JSON, the adapter forgets them. Otherwise each is a message of its own.
"""

import contextlib
import dataclasses
from collections.abc import AsyncGenerator, Callable, Iterable
from typing import Any

from .._calls.conversation import CallRecord, ChatMessage
from .._messages.message import Drop
from .._worker.call import Call
from ..errors import NotFound
from . import host
from .answer import SEPARATOR
from .chat import Chat
from .content import Attachment
from .memory import Memory
from .records import Records
from .request import read_request
from .serving import resolve

_GIVEN_HISTORY = "aether.history"
"""The metadata key of a call that has no conversation, and brings its earlier messages."""
_REMINDER = "aether.schedule.name"
"""The metadata key of a call whose request is the agent's note to itself."""
_PAGE, _SEARCHED_CALLS = 4, 20
_MAX_ATTACHED = 4 << 20
"""The bytes of the files of all stopped requests. The model learns only the names of others."""
_JOINED = "joined requests"
"""The record with the texts that precede the call's own request, in the same message."""


@dataclasses.dataclass(frozen=True, slots=True)
class Unstored:
    parts: list[str | Attachment]
    by_agent: bool = False
    request_of: str = ""
    """The call that was stopped before its agent stored this request."""


@dataclasses.dataclass(frozen=True, slots=True)
class Intake:
    """What a request passes on its way to the model. Stop must not be a way around that."""

    mapped: bool = False
    """The option `input`. It needs a running call, so a stopped request is forgotten."""
    guarded: bool = False
    """Hooks, which may check only the newest message. A stopped request becomes part of that."""
    takes_json: bool = False
    """A request may be a graph's input and no message, so a stopped one is forgotten."""
    history: Callable[[ChatMessage], Any] | None = None
    """The option `history`."""


async def unstored_messages(
    memory: Memory, chat: Chat, said: Callable[[Any], str], intake: Intake
) -> list[Unstored]:
    """Returns the history that came with a call, or what Stop has just cut off.

    Args:
        said: Returns the text of an assistant's message, and "" for any other.
    """
    records, call = memory.records, memory.records.call
    if any(segment.call_id == call.id for segment in records.segments):
        return []
    if _GIVEN_HISTORY in call.metadata and not call.context_id:
        return await _supplied(call, intake)
    cut, stopped = await _find_stopped(records)
    found = []
    if cut:
        shown = (m.text for m in cut.messages if m.role == "agent" and not m.question)
        if rest := _after("".join(shown), map(said, chat.turn_of(cut.task.id))):
            found.append(Unstored([rest], by_agent=True))
    if intake.mapped or intake.takes_json:
        return found
    requests = []
    room = _MAX_ATTACHED
    for request in stopped:
        requests.append(Unstored(await _read(request, room), request_of=request.call_id))
        room = max(room - sum(file.size for file in request.files), 0)
    if not intake.guarded:
        return found + requests
    parts = (part for request in requests for part in request.parts)
    records.put(_JOINED, [p if isinstance(p, str) else _omitted(p.name) for p in parts] or None)
    return found


async def read_prompt(records: Records) -> list[str | Attachment]:
    """Returns the call's request, after the stopped ones that must pass the agent's guards."""
    joined, parts = records.get(_JOINED) or [], await read_request(records.call)
    if joined and parts and isinstance(parts[0], str):
        return [SEPARATOR.join([*joined, parts[0]]), *parts[1:]]
    return [*joined, *parts]


async def _supplied(call: Call, intake: Intake) -> list[Unstored]:
    messages = [message for message in await call.history() if message.text]
    if messages and not intake.history and (intake.mapped or intake.guarded):
        raise Drop(
            "the request has earlier messages, which would bypass the agent's `input` or hooks; "
            "serve the agent with the option `history`, or send the header Aether-Conversation"
        )
    found = []
    for message in messages:
        text = await resolve(intake.history, message) if intake.history else message.text
        if not isinstance(text, str | None):
            raise Drop(f"`history` must return a str or None, not a {type(text).__name__}")
        if text:
            found.append(Unstored([text], by_agent=message.role == "agent"))
    return found


async def _find_stopped(records: Records) -> tuple[CallRecord | None, list[ChatMessage]]:
    """Returns the last stored call if it was cancelled, and the unstored requests before this."""
    segments = records.segments
    unfinished = segments[-1].call_id if segments and not segments[-1].final else ""
    cut, collecting = None, records.follows_stopped
    requests: list[ChatMessage] = []
    if not unfinished and not collecting:
        return cut, requests
    stored = {segment.call_id for segment in segments}
    async with contextlib.aclosing(_earlier_calls(records.call)) as calls:
        async for record in calls:
            collecting = collecting and record.task.id not in stored and _is_unanswered(record)
            if collecting:
                if not _is_cancelled_reminder(record):
                    requests.insert(0, record.messages[0])
            elif record.task.id == unfinished and record.task.status == "cancelled":
                cut = record
            if not collecting and (not unfinished or record.task.id <= unfinished):
                break
    return cut, requests


async def _earlier_calls(call: Call) -> AsyncGenerator[CallRecord, None]:
    """Yields the recent calls of the conversation that have the same target, newest first."""
    target, searched = "", 0
    async with contextlib.aclosing(host.read_conversation(call, _PAGE)) as entries:
        async for entry in entries:
            if entry.task.task_id == call.id:
                target = entry.task.target_topic
            elif entry.task.target_topic == target:
                yield host.record_of(call, entry)
            searched += 1
            if searched > _SEARCHED_CALLS:
                return


def _is_unanswered(record: CallRecord) -> bool:
    """A call that failed after its start has stored its request, unless the agent refused it."""
    task = record.task
    stopped = task.status == "cancelled" or (task.status == "failed" and task.started is None)
    return stopped and len(record.messages) == 1


def _is_cancelled_reminder(record: CallRecord) -> bool:
    """If the model read such a note, it would deliver the reminder after all."""
    return record.task.status == "cancelled" and _REMINDER in record.task.metadata


async def _read(request: ChatMessage, room: int) -> list[str | Attachment]:
    if request.parts:
        # An unreadable request must not fail the next call.
        with contextlib.suppress(Drop, NotFound, LookupError, TypeError, ValueError):
            return await read_request(request.parts[0], room)
    return [request.text, *(_omitted(file.name) for file in request.files)]


def _omitted(name: str) -> str:
    return f"The file {name!r} was attached to a request that was stopped, and you cannot read it."


def _after(shown: str, stored: Iterable[str]) -> str:
    """Returns the text that follows the stored texts, or "" if the agent has changed one."""
    for text in filter(None, stored):
        shown = shown.partition(text)[2]
    return shown.removeprefix(SEPARATOR).strip()
