"""The caller's side of a call."""

import contextlib
import io
import uuid
from collections.abc import AsyncGenerator, Mapping
from typing import TypedDict

from . import _checks as check
from . import proto as pb
from ._connection import Connection
from ._event import Content, Event, encode_content
from ._feeds import Feeds
from ._query import query
from ._session import CALLS
from ._taskinfo import MAX_ATTEMPTS, TaskStatus
from .errors import CallCancelled, CallFailed, InputRequired, InvalidArgument


class CallOptions(TypedDict, total=False):
    """The keyword arguments of `Client.call`."""

    context_id: str
    """Adds the call to the caller's conversation with that id."""
    key: str
    """An idempotency key. A repeated call returns the first call's answer."""
    attempts: int | None
    """The maximum number of attempts. The default is the agent's, usually 1."""
    metadata: Mapping[str, str] | None
    media_type: str
    """The default is plain text for a str, and JSON for a dict or list."""


async def create_call(
    connection: Connection, to: str, content: Content, options: CallOptions
) -> str:
    """Stores a call, and returns its id."""
    if unknown := options.keys() - CallOptions.__optional_keys__:
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    limit = connection.session.max_payload
    media_type, payload = encode_content(content, options.get("media_type", ""), limit)
    key = check.text("key", options.get("key", ""), check.MAX_NAME)
    request = pb.CreateTaskRequest(
        payload=payload,
        context_id=check.text("context_id", options.get("context_id", ""), check.MAX_NAME),
        idempotency_key=key or str(uuid.uuid4()),
        metadata=check.mapping("metadata", options.get("metadata")),
    )
    request.call.SetInParent()
    request.call.media_type = media_type
    match check.text("the address", to, check.MAX_ADDRESS).split("::"):
        case ["ag" | "tu", request_workspace, _, _]:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_TARGETED
            request.target_agent_id = to
        case ["tb", request_workspace, implementation]:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_POOL
            request.target_implementation = implementation
        case _:
            raise InvalidArgument(
                "a call goes to an address such as ag::workspace::implementation::specifier "
                f"or tb::workspace::implementation, not {to!r}"
            )
    request.workspace = request_workspace
    if (attempts := options.get("attempts")) is not None:
        request.retry_policy.max_attempts = check.integer("attempts", attempts, 1, MAX_ATTEMPTS)
    response: pb.CreateTaskResponse = await query(
        connection, pb.UpstreamMessage(create_task=request), idempotent=True, requires=CALLS
    )
    return response.task_id


async def operate(
    connection: Connection, operation: pb.TaskOperation, *, patient: bool = False
) -> None:
    """Applies an operation to a call exactly once."""
    operation.operation_id = str(uuid.uuid4())
    frame = pb.UpstreamMessage(task_op=operation)
    await query(connection, frame, idempotent=True, requires=CALLS, patient=patient)


class Answer:
    """The stored output of a call. It holds no resources between reads.

    `async for` yields each event once and in order, across reconnects. A later iteration continues
    after the last event. Unless the call completes, the iteration ends with `CallFailed`,
    `CallCancelled` or `InputRequired`.

    Attributes:
        id: The call's task id, for `Client.attach`.
        status: The status as of the last event that was read; None before the first.
        question: The id of the last question that was read; 0 before the first.
    """

    def __init__(self, connection: Connection, feeds: Feeds, call_id: str, after: int = 0) -> None:
        self.id = call_id
        self.status: TaskStatus | None = None
        self.question = 0
        self._connection = connection
        self._feeds = feeds
        self._after = self._seq = after
        self._text = io.StringIO(newline="")

    def __repr__(self) -> str:
        return f"<Answer {self.id}>"

    async def __aiter__(self) -> AsyncGenerator[Event, None]:
        async with contextlib.aclosing(self._feeds.read(self.id, self._seq)) as batches:
            async for batch in batches:
                for stored in batch.events:
                    if stored.seq > self._seq:  # Another iteration may have taken it.
                        yield self._take(Event._decode(stored))
        last = Event._decode(batch.status)
        self.status = last.status
        if last.status == "cancelled":
            raise CallCancelled(last.reason or "the call was cancelled")
        if last.status in ("failed", "rejected"):
            raise CallFailed(last.reason)
        if last.status != "completed":
            self.question = last.question or self.question
            asked = InputRequired(last.reason)
            asked.id = last.question
            raise asked

    @property
    def partial_text(self) -> str:
        """The valid main output, as far as it was read."""
        return self._text.getvalue()

    async def text(self) -> str:
        """Reads the remaining events, and returns the whole valid main output."""
        async for _ in self:
            pass
        return self.partial_text

    async def reply(
        self, content: Content, *, media_type: str = "", question: int | None = None
    ) -> None:
        """Answers the agent's question, and the call continues.

        Args:
            question: The question's id, such as `InputRequired.id`. The default is the last
                question that was read, or the open one if none was.

        Raises:
            StaleQuestion: That question is closed, and the call waits at another one.
            InvalidArgument: The call does not wait, for example because another window has replied.
                Or `question` is no id, such as 0.
        """
        if question is None:
            question = self.question or await self._skipped_question()
        else:
            check.integer("question", question, 1, check.MAX_INT64)
        media_type, data = encode_content(content, media_type, self._connection.session.max_payload)
        event = pb.StoredEvent(kind=pb.StoredEvent.KIND_INPUT, media_type=media_type, data=data)
        resume = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_RESUME, task_id=self.id, events=[event], question=question
        )
        await operate(self._connection, resume)

    async def cancel(self, reason: object = "") -> None:
        """Cancels the call and its handler, unless the call has ended. The output stays stored."""
        cancel = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_CANCEL, task_id=self.id, reason=check.diagnostic(reason)
        )
        with contextlib.suppress(InvalidArgument):  # Only an ended task cannot be cancelled.
            await operate(self._connection, cancel)

    async def _skipped_question(self) -> int:
        """Returns the id of the event after which this reader attached, if that is a question."""
        if self._after:
            async with contextlib.aclosing(self._feeds.read(self.id, self._after - 1)) as batches:
                async for batch in batches:
                    if batch.events:
                        return Event._decode(batch.events[0]).question
        return 0

    def _take(self, event: Event) -> Event:
        self._seq = event.seq
        self.status = event.status or self.status
        self.question = event.question or self.question
        if event.kind == "reset":
            self._text = io.StringIO(newline="")
        self._text.write(event.text)
        return event
