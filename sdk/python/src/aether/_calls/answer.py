"""The caller's side of a call."""

import contextlib
import io
import os
import time
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Iterable, Mapping
from typing import Any, Literal, TypeAlias, TypedDict

from .. import proto as pb
from .._base import checks as check
from .._base import trace
from .._connection.connection import Connection
from .._connection.query import query
from ..errors import AetherError, CallCancelled, CallFailed, InputRequired, InvalidArgument
from . import ownedturn
from .emptyoptions import checked_key, warn_if_empty
from .enduser import OMITTED
from .event import Content, Event, decode_value, encode_content, is_json
from .feeds import Feeds
from .files import Attachment, Files, StoredFile
from .taskinfo import MAX_ATTEMPTS, TaskInfo, TaskStatus

WhenBusy: TypeAlias = Literal["queue", "exclusive", "interrupt", "reject", "parallel"]
"""What happens to a call while an earlier call of its conversation is queued or running."""

Priority: TypeAlias = Literal["xlow", "low", "normal", "high", "preempt"]

WHEN_BUSY = {
    "queue": pb.WHEN_BUSY_QUEUE,
    "exclusive": pb.WHEN_BUSY_EXCLUSIVE,
    "interrupt": pb.WHEN_BUSY_INTERRUPT,
    "reject": pb.WHEN_BUSY_REJECT,
    "parallel": pb.WHEN_BUSY_PARALLEL,
}
_PRIORITIES = {
    "xlow": pb.TASK_PRIORITY_XLOW,
    "low": pb.TASK_PRIORITY_LOW,
    "normal": pb.TASK_PRIORITY_NORMAL,
    "high": pb.TASK_PRIORITY_HIGH,
    "preempt": pb.TASK_PRIORITY_PREEMPT,
}


class CallOptions(TypedDict, total=False):
    """The keyword arguments of `Client.call` and `Call.call`.

    While all readers have set `live`, the worker stores its text only every 500 ms. A crash or a
    cancellation can therefore lose the last text that a reader has seen.

    An explicit retry starts the time of a deadline again.

    Attributes:
        context_id: Adds the call to the caller's conversation with that id.
        key: An idempotency key. A repeated call returns the first call's answer.
        attempts: The maximum number of attempts. The default is the agent's, usually 1.
        metadata: Text values that the handler reads in `Call.metadata`.
        media_type: The default is plain text for a str, and JSON for a dict or list.
        files: Files to upload, and files of other calls.
        deadline: The seconds after which the call fails, whether it is queued, running or waiting.
        when_busy: Overrides the agent's default, but cannot loosen it to `parallel`.
        replaces: The id of a call that leaves the conversation, together with all later ones. Their
            calls to other agents leave too, unless they are detached or the other agent's
            conversation has since moved on.
        last_seen: With `replaces`, the last call that the user has seen. If the conversation has a
            later one that is no reminder, the error has the code `ERR_CONVERSATION_CHANGED`.
        end_user: The person for whom a service calls. It gives no rights.
        priority: Orders queued calls. That of a user orders only the user's own calls.
        live: Yields text before it is stored, with `seq` 0. If it is never stored, a `reset`
            follows.
        traceparent: The W3C trace context. The default is OpenTelemetry's current span, then the
            parent's.
    """

    context_id: str
    key: str
    attempts: int | None
    metadata: Mapping[str, str] | None
    media_type: str
    files: Iterable[Attachment] | None
    deadline: float | None
    when_busy: WhenBusy | None
    replaces: str
    last_seen: str
    end_user: str
    priority: Priority | None
    live: bool
    traceparent: str


async def make_call(
    connection: Connection, feeds: Feeds, to: str, content: Content, options: CallOptions
) -> "Answer":
    """Stores a call. In a handler of the same client it names the parent."""
    request = build_call(connection, to, content, options)
    request.idempotency_key = request.idempotency_key or _new_id()
    turn = ownedturn.calling_handler(options.get("context_id", ""))
    # After the turn the gateway makes no link, but it needs the parent to keep users apart,
    # and to apply the user's rules and budget to a handler that still runs.
    needs_parent = turn is not None and (bool(request.context_id) or not turn.returned)
    if turn is not None and turn.connection is connection and needs_parent:
        request.call.parent.task_id, request.call.parent.turn = turn.call_id, turn.number
    live = bool(options.get("live"))
    async with attaching(connection, request, options):
        call_id, early = await feeds.create(request, live=live)
    answer = Answer(connection, feeds, call_id, 0, options.get("end_user", ""), live=live)
    answer._early = early
    return answer


def attaching(
    connection: Connection, request: pb.CreateTaskRequest, options: CallOptions, call_id: str = ""
) -> contextlib.AbstractAsyncContextManager[None]:
    """Uploads the files of a request, and surrounds its creation. `call_id` is its parent."""
    if not options.get("files") and len(request.payload) <= connection.session.max_payload:
        return contextlib.nullcontext()
    return _attaching(Files(connection, request.call.end_user), request, options, call_id)


@contextlib.asynccontextmanager
async def _attaching(
    files: Files, request: pb.CreateTaskRequest, options: CallOptions, call_id: str
) -> AsyncIterator[None]:
    content = request.call.media_type, request.payload, options.get("files")
    async with files.attach(*content, request.workspace, call_id) as stored:
        request.call.media_type, request.payload, refs = stored
        request.call.files.extend(refs)
        yield


def build_call(
    connection: Connection, to: str, content: Content, options: CallOptions
) -> pb.CreateTaskRequest:
    """Checks the arguments of a call."""
    if unknown := options.keys() - CallOptions.__optional_keys__:
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    warn_if_empty(connection, "call", context_id=options.get("context_id"))
    media_type, payload = encode_content(content, options.get("media_type", ""))
    request = pb.CreateTaskRequest(
        payload=payload,
        context_id=check.text("context_id", options.get("context_id", ""), check.MAX_NAME),
        idempotency_key=checked_key(options.get("key", OMITTED)),
        metadata=check.mapping("metadata", options.get("metadata")),
        traceparent=trace.current(),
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
    if (priority := options.get("priority")) is not None:
        request.priority = check.choice("priority", priority, _PRIORITIES)
    _set_apps_options(request.call, options)
    return request


def _set_apps_options(call: pb.CallRequest, options: CallOptions) -> None:
    if (deadline := options.get("deadline")) is not None:
        call.deadline_ms = check.milliseconds("deadline", deadline)
    if (when_busy := options.get("when_busy")) is not None:
        call.when_busy = check.choice("when_busy", when_busy, WHEN_BUSY)
    if "last_seen" in options:
        call.last_seen = check.text("last_seen", options["last_seen"], check.MAX_ID)
    if "replaces" in options:
        call.replaces = check.text("replaces", options["replaces"], check.MAX_ID)
    if "end_user" in options:
        call.end_user = check.text("end_user", options["end_user"], check.MAX_NAME)
    if traceparent := options.get("traceparent") or trace.outgoing():
        call.traceparent = check.text("traceparent", traceparent, check.MAX_NAME)


def _new_id() -> str:
    """Returns a unique id. Rising ones are cheaper to index."""
    return f"{time.time_ns():x}{os.urandom(10).hex()}"


async def operate(
    connection: Connection, operation: pb.TaskOperation, *, patient: bool = False
) -> None:
    """Applies an operation to a call exactly once."""
    operation.operation_id, operation.omit_task = _new_id(), True
    frame = pb.UpstreamMessage(task_op=operation)
    await query(connection, frame, idempotent=True, patient=patient)


async def send_reply(
    connection: Connection,
    call_id: str,
    question: int,
    token: str,
    content: Content,
    media_type: str,
    end_user: str,
    files: Iterable[Attachment] | None,
    workspace: str = "",
) -> None:
    media_type, data = encode_content(content, media_type)
    resume = pb.TaskOperation(
        op=pb.TaskOperation.OP_TYPE_RESUME,
        task_id=call_id,
        question=question,
        question_token=check.text("question_token", token, check.MAX_ID),
        end_user=end_user,
    )
    place = workspace, "" if workspace else call_id  # An approver cannot read the call.
    async with Files(connection, end_user).attach(media_type, data, files, *place) as stored:
        kind, (media_type, data, refs) = pb.StoredEvent.KIND_INPUT, stored
        resume.events.add(kind=kind, media_type=media_type, data=data, files=refs)
        await operate(connection, resume)


class Answer:
    """The stored output of a call. It holds no resources between reads.

    `async for` yields each event once and in order, across reconnects. A later iteration continues
    after the last event. Unless the call completes, the iteration ends with `CallFailed`,
    `CallCancelled` or `InputRequired`.

    If a session reads more than 1,024 answers at once, the SDK polls the extra answers, so their
    output arrives later. For tens of thousands of calls, keep their ids and use a webhook.

    Some reasons for a queued call need an action from you. At "unknown", check the address: the
    gateway has no record of the agent, but keeps the call, because a worker may start later. At
    "serves no calls", register a handler, unless the worker is shutting down. At "waits for its
    turn", raise the launcher's `--replicas`, or start another launcher. At "does not respond", look
    for a handler that blocks its process; other replicas get the new calls meanwhile. At "cycle",
    the calls of the listed addresses wait for each other's slots, so cancel one, or make the
    handlers resumable.

    A call also counts as held while one of its descendants is, but `gateway calls list --held`
    lists only that descendant.

    Attributes:
        id: The call's task id, for `Client.attach`.
        status: The status as of the last event that was read; None before the first.
        question: The id of the last question that was read; 0 before the first.
        question_token: The token of that question; see `InputRequired.token`.
        queue_reason: Why the call has not started, once a reader has waited for a few seconds.
        held: As of the last event that was read, the call waits for a fix of its agent. It then
            continues by itself, so do not make it again.
        files: The valid files from `Call.write_file`, as far as the answer was read.
    """

    _observe: Callable[[pb.StoredEvent], Awaitable[None]] | None = None
    """Gets each event before the reader does."""

    def __init__(
        self,
        connection: Connection,
        feeds: Feeds,
        call_id: str,
        after: int = 0,
        end_user: str = "",
        *,
        live: bool = False,
    ) -> None:
        self.id = call_id
        self.status: TaskStatus | None = None
        self.queue_reason = ""
        self.held = False
        self.question = 0
        self.question_token = ""
        self.files: list[StoredFile] = []
        self._connection = connection
        self._feeds = feeds
        self._files = Files(connection, end_user)
        self._end_user = end_user
        self._after = self._seq = after
        self._at_ms = 0
        self._position = pb.LivePosition(seq=after) if live else None
        self._early = ""
        self._taken = 0
        self._json: Event | None = None
        self._text = io.StringIO(newline="")

    def __repr__(self) -> str:
        return f"<Answer {self.id}>"

    async def __aiter__(self) -> AsyncGenerator[Event, None]:
        # Another iteration may take events. Live ones have no seq, so this one then starts again.
        overtaken = True
        while overtaken:
            taken = self._taken
            async with contextlib.aclosing(self._batches()) as batches:
                async for batch in batches:
                    self.queue_reason = batch.queue_reason
                    for stored in batch.events[:]:
                        if self._observe is not None:
                            await self._observe(stored)
                        if files := self._files if stored.files else None:
                            await files.fetch(stored)
                        if taken == self._taken if self._position else stored.seq > self._seq:
                            taken += 1
                            yield self._take(stored, files)
                    if overtaken := self._position is not None and taken != self._taken:
                        break
        if error := self._outcome(Event._decode(batch.status)):
            try:
                raise error
            finally:
                del error  # Its traceback refers to this frame, and so to the answer's text.

    @property
    def partial_text(self) -> str:
        """The valid main output, as far as it was read."""
        return self._text.getvalue()

    async def text(self) -> str:
        """Reads the remaining events, and returns the valid main output, from `after` on."""
        async for _ in self:
            pass
        return self.partial_text

    async def json(self) -> Any:
        """Reads the remaining events, and returns the last valid JSON part of the main output.

        Raises:
            InvalidArgument: The answer has no such part.
        """
        await self.text()
        if self._json is None:
            raise InvalidArgument("the answer has no JSON part; its text is in `text()`")
        return self._json.json()

    async def reply(
        self,
        content: Content,
        *,
        media_type: str = "",
        question: int | None = None,
        question_token: str = "",
        files: Iterable[Attachment] | None = None,
    ) -> None:
        """Answers the agent's question, and the call continues.

        Args:
            question: The question's id, such as `InputRequired.id`. The default is the last
                question that was read. If none was, it is the call's first, so that a repeated
                reply cannot approve a later one.
            question_token: Its `InputRequired.token`. Pass it if another `Answer` has read the
                question; this one remembers the token of its last question.

        Raises:
            StaleQuestion: That question is closed, and the call waits at another one.
            InvalidArgument: The call does not wait, for example because another window has replied.
                Or the reply is none of the choices, or `question` is no id, such as 0.
            PermissionDenied: The question has approvers, and this principal is none of them.
        """
        if question is None:
            question = self.question or await self._unread_question()
        else:
            check.integer("question", question, 1, check.MAX_INT64)
        token = question_token or (self.question_token if question == self.question else "")
        await send_reply(
            self._connection, self.id, question, token, content, media_type, self._end_user, files
        )

    async def send(
        self,
        content: Content,
        *,
        media_type: str = "",
        files: Iterable[Attachment] | None = None,
        key: str = OMITTED,
    ) -> None:
        """Adds a message to the open call, for its handler's `Call.messages`. It is no reply.

        Args:
            key: An idempotency key. A message that repeats it and the content has no effect.
                With other content, the error has the code `ERR_KEY_REUSED`.

        Raises:
            InvalidArgument: The call has ended, or its handler lacks `serve(messages=True)`.
            CallLimit: The call has 1,000 messages, or 16 MiB of them.
        """
        key = checked_key(key) or _new_id()
        media_type, data = encode_content(content, media_type)
        async with self._files.attach(media_type, data, files, "", self.id) as stored:
            kind, (media_type, data, refs) = pb.StoredEvent.KIND_INPUT, stored
            message = pb.StoredEvent(kind=kind, media_type=media_type, data=data, files=refs)
            request = pb.SendToCall(
                task_id=self.id, key=key, message=message, end_user=self._end_user
            )
            frame = pb.UpstreamMessage(send_to_call=request)
            await query(self._connection, frame, idempotent=True)

    async def cancel(self, reason: object = "") -> None:
        """Cancels the call, its handler and its children, unless it has ended. The output stays."""
        cancel = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_CANCEL,
            task_id=self.id,
            reason=check.diagnostic(reason),
            end_user=self._end_user,
        )
        with contextlib.suppress(InvalidArgument):  # Only an ended task cannot be cancelled.
            await operate(self._connection, cancel)

    async def info(self) -> TaskInfo:
        """Returns the call's current state, such as the `queue_reason` of a queued call."""
        request = pb.TaskQuery(op=pb.TaskQuery.OP_TYPE_GET, task_id=self.id)
        frame = pb.UpstreamMessage(task_query=request)
        return TaskInfo._decode((await query(self._connection, frame, idempotent=True)).task)

    def _batches(self) -> AsyncGenerator[pb.TaskEventBatch, None]:
        return self._feeds.read(
            self.id,
            self._seq,
            end_user=self._end_user,
            position=self._position,
            early=self._early,
            after_at_ms=self._at_ms,
        )

    def _outcome(self, last: Event) -> AetherError | None:
        """Returns the exception that ends an iteration at a status."""
        self.status = last.status
        if last.status == "completed":
            return None
        if last.status == "cancelled":
            return CallCancelled(last.reason or "the call was cancelled")
        if last.status in ("failed", "rejected"):
            return CallFailed(last.reason)
        self._note_question(last)
        asked = InputRequired(last.reason)
        asked.id, asked.data = last.question, decode_value(last.media_type, last.data)
        asked.choices, asked.approvers = list(last.choices), list(last.approvers)
        asked.token = last.question_token
        return asked

    def _note_question(self, status: Event) -> None:
        if status.question:
            self.question, self.question_token = status.question, status.question_token

    async def _unread_question(self) -> int:
        """Returns the question that a reader answers if it has read none.

        That is the event after which it has attached if that is a question, and otherwise the
        call's first. It is 0 while the call is paused, because a pause has no id.
        """
        first, paused = 0, False
        batches = self._feeds.read(self.id, 0, end_user=self._end_user, outline=True)
        async with contextlib.aclosing(batches):
            async for batch in batches:
                for stored in batch.events:
                    if stored.kind == pb.StoredEvent.KIND_STATUS:
                        question = Event._decode(stored).question
                        if question and question == self._after:
                            return question
                        first, paused = first or question, stored.paused
        return 0 if paused else first

    def _take(self, stored: pb.StoredEvent, files: Files | None) -> Event:
        event = Event._decode(stored, files)
        if event.seq:
            self._seq, self._at_ms = event.seq, stored.at_ms
        self._position = self._position and stored.position
        self._taken += 1
        self.status = event.status or self.status
        if event.status:
            self.held = event.held
            self._note_question(event)
        if event.kind == "reset":
            self.files, self._json = [], None
            self._text = io.StringIO(newline="")
        if event.kind == "data":
            self.files += event.files
            if not event.name and is_json(event.media_type):
                self._json = event
        self._text.write(event.text)
        return event
