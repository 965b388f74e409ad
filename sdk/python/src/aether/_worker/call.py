"""A call as its handler sees it."""

import functools
import json
from collections.abc import Callable, Iterable, Mapping
from contextlib import AbstractAsyncContextManager
from datetime import datetime
from typing import Any, Unpack

from .. import proto as pb
from .._base import checks as check
from .._base.threads import Function
from .._base.time import from_milliseconds
from .._calls.activity import MAX_LABEL, MAX_TOKENS, REPORT, TOOL_CALL, TOOL_RESULT, USAGE
from .._calls.answer import Answer, CallOptions
from .._calls.completion import clamped_completion
from .._calls.conversation import ChatMessage, read_history
from .._calls.enduser import OMITTED
from .._calls.event import Content, encode_content, text_of
from .._calls.files import Attachment, File, FileSource, StoredFile
from .._calls.output import Source
from .._calls.ownedturn import OwnedTurn
from .._calls.question import Reply, build_question
from .._calls.taskinfo import TaskStatus, status_of
from .._calls.trigger import Trigger, trigger_of
from .._journal import pauses
from .._journal.children import Children
from .._journal.inputs import Callback, Inputs
from .._journal.run import Run
from .._journal.schedules import Schedule, Schedules, build_put
from .._journal.scope import Step, current_step, require_outside_step
from .._journal.sends import Send
from .._journal.state import CallState
from .._journal.steps import StepOptions, Steps, passes_keywords
from .._messages.outgoing import SendOptions
from ..errors import InvalidArgument

USE_ASK = "a resumable handler asks with `await call.ask(...)`, not with needs_input"


class NeedsInput(Exception):
    """Ends a handler's turn with a question. `Call.needs_input` creates it."""


class CallFields:
    """The request that a handler answers.

    Attributes:
        id: The call's task id.
        caller: The identity that made the call, verified by the gateway.
        context_id: The caller's conversation, or "". Other callers may use the same id.
        attempt: Counts from 1. A turn after a reply is not a new attempt.
        resumed: The content is the reply to a question, not the request.
        text: The request or reply, if it is text.
        data: The request or reply as bytes.
        media_type: Empty for plain text.
        user: The id of the user at the root of the call's tree, or "". It gives no rights.
        roles: The roles that `user` had when she made the root call, verified by the gateway.
        end_user: The person for whom a service made the call, or "". It gives no rights.
        parent_id: The call whose handler made this one, or "".
        parent_status: How the parent has ended, if it made this call with `after_end`; else None.
        trigger: The event of which a trigger has made this call, or None.
        traceparent: The W3C trace context, or "".
        deadline: When the call fails unless it has ended.
        resumable: The call can have steps. It is False for a call that a handler without
            `resumable=True` has begun, which continues with `needs_input`.
    """

    def __init__(self, assignment: pb.TaskAssignment, turn: OwnedTurn) -> None:
        call = assignment.call
        self._assignment = assignment
        self._turn = turn
        self.id: str = assignment.task_id
        self.caller: str = call.caller
        self.context_id: str = turn.context_id
        self.workspace: str = assignment.workspace
        self.attempt: int = assignment.attempt
        self.metadata: Mapping[str, str] = dict(assignment.metadata)
        self.resumed: bool = call.HasField("input")
        self.data: bytes = call.input.data if self.resumed else assignment.payload
        self.media_type: str = call.input.media_type if self.resumed else call.media_type
        self.text: str = text_of(self.media_type, self.data)
        self.user: str = call.user
        self.roles: tuple[str, ...] = tuple(assignment.roles)
        self.end_user: str = call.end_user
        self.parent_id: str = call.parent_id
        self.parent_status: TaskStatus | None = (
            status_of(call.parent_status) if call.parent_status else None
        )
        self.trigger: Trigger | None = trigger_of(call)
        self.traceparent: str = call.traceparent
        self.deadline: datetime | None = from_milliseconds(call.deadline_at_ms)
        self.resumable: bool = call.resumable

    def __repr__(self) -> str:
        return f"<Call {self.id} from {self.caller}>"

    def json(self) -> Any:
        """Parses `data` as JSON."""
        return json.loads(self.data)

    def needs_input(self, question: str) -> NeedsInput:
        """Returns the exception that asks the caller a question. Raise it.

        The attempt fails if the handler catches that exception and then returns.

        After the reply a handler runs again, possibly in another process, at no cost in attempts.
        If the call's task is resumed without a reply, the handler gets the request again, but only
        at its first question. A later question stays open unless the call's worker withdraws it.
        """
        if self.resumable:
            raise InvalidArgument(USE_ASK)
        self._turn.question = asked = NeedsInput(question)
        return asked


class Call(CallFields):
    """One turn of a call. Returning from the handler completes it, and an exception fails it."""

    def __init__(
        self, assignment: pb.TaskAssignment, turn: OwnedTurn, children: Children, run: Run | None
    ) -> None:
        super().__init__(assignment, turn)
        self.cancelled = False
        """The call was cancelled, or this worker no longer owns the turn."""
        self.state = CallState(turn, run)
        """The private store of this conversation and target."""
        self.files: list[StoredFile] = []
        """The attachments of the request or reply."""
        self._children = children
        self._run = run
        self._inputs: Inputs | None = None
        self._steps = Steps(run, assignment.call.max_steps) if run else None
        self._schedules = Schedules(turn, self._steps, assignment.call.input.seq)

    @property
    def version(self) -> int:
        """The `version` of the handler that began the call, or 0 if that had none."""
        run = self._run
        return min(run.version, run.shared.version) if run else 0

    @property
    def released(self) -> bool:
        """The turn has ended only so that the call waits or moves. A later run continues it."""
        return self._turn.releasing and self._turn.lost

    async def write(self, text: str | bytes, *, name: str = "") -> None:
        """Appends text to the main output, or to the output `name`, such as `reasoning`.

        A character may be split between writes. The call waits only while the buffer is full.
        """
        if not isinstance(text, str | bytes):
            raise InvalidArgument(f"write takes a str or bytes, not {type(text).__name__}")
        await self._turn.output.text(self._source(), check.text("name", name, check.MAX_NAME), text)

    async def write_data(self, content: Content, *, name: str = "", media_type: str = "") -> None:
        """Adds a whole part, such as JSON or an image. A URL has the type `text/uri-list`."""
        check.text("name", name, check.MAX_NAME)
        media_type, data = encode_content(content, media_type)
        turn, media_type = self._turn, media_type or "text/plain"
        if len(data) <= turn.connection.session.max_payload:
            await turn.output.data(self._source(), name, media_type, data)
        else:
            upload = functools.partial(turn.files.store_content, media_type, data, "", self.id)
            await turn.output.file(self._source(), name, upload)

    async def write_file(
        self, file: Attachment | FileSource, name: str = "", media_type: str = ""
    ) -> None:
        """Adds a file to the output: a `File`, its arguments, or a `StoredFile` without a copy."""
        if not isinstance(file, Attachment):
            file = File(file, name, media_type)
        elif name or media_type:
            raise InvalidArgument("a File or StoredFile has its own name and media_type")
        upload = functools.partial(self._turn.files.store, file, "", self.id)
        await self._turn.output.file(self._source(), "", upload)

    async def file(self, file_id: str) -> StoredFile:
        """Returns a file of this call or of an earlier one of its conversation."""
        return await self._turn.files.find(file_id, self.id)

    async def tool_call(self, id: str, name: str, arguments: Any = None) -> None:
        """Reports that the agent uses a tool, with JSON arguments. The id is unique in the call.

        Like `tool_result` and `usage`, it is not part of the answer's text or of `history`.
        """
        check.text("the tool call's id", id, MAX_LABEL, required=True)
        check.text("the tool's name", name, MAX_LABEL, required=True)
        fields = {"id": id, "name": name, "arguments": {} if arguments is None else arguments}
        await self.write_data(fields, media_type=TOOL_CALL)

    async def tool_result(self, id: str, result: Any = None, *, error: object = None) -> None:
        """Reports the JSON result of a tool call, or its `error` as a text or an exception."""
        check.text("the tool call's id", id, MAX_LABEL, required=True)
        if error is not None and result is not None:
            raise InvalidArgument("a tool call has a result or an error, not both")
        outcome = {"result": result} if error is None else {"error": check.diagnostic(error)}
        await self.write_data({"id": id, **outcome}, media_type=TOOL_RESULT)

    async def usage(self, model: str, input_tokens: int, output_tokens: int) -> None:
        """Reports the tokens of one model request. The reports of a call add up."""
        fields = {
            "model": check.text("the model", model, MAX_LABEL, required=True),
            "input_tokens": check.integer("input_tokens", input_tokens, 0, MAX_TOKENS),
            "output_tokens": check.integer("output_tokens", output_tokens, 0, MAX_TOKENS),
        }
        await self.write_data(fields, media_type=USAGE)

    async def report(self, completion: float, summary: str = "") -> None:
        """Shows the call's readers how far the work is, from 0 to 1. A chat shows it as a bar.

        It is stored with the output, but is not part of the answer's text or of `history`.
        A completion outside the range is clamped.
        """
        fields = {
            "completion": clamped_completion(self._turn.connection, completion),
            "summary": check.text("the summary", summary, MAX_LABEL),
        }
        await self.write_data(fields, media_type=REPORT)

    async def send(
        self,
        to: str,
        content: Content,
        *,
        key: str,
        subject: str = "",
        metadata: Mapping[str, str] | None = None,
        ttl: float | None = None,
    ) -> None:
        """Sends a message once for this call. A dict or a list is sent as JSON.

        If the worker dies just then, a receiver may get a repeat with the same `Message.key`.
        During an outage the call waits without its worker. A refusal raises the error of
        `Client.send`, also in a replay.

        The `key` names the step, so in a loop, include the item's id in it. If your ids can contain
        dots, keep them out of the subject, because dots separate its segments.

        Args:
            key: The name of the step that sends, unique in the call. Inside another step, the
                message is sent at once, and the key must be unique only in that step.
        """
        check.text("key", key, check.MAX_NAME, required=True)
        _, payload = encode_content(content, "", self._turn.connection.session.max_payload)
        options = SendOptions(subject=subject, metadata=metadata, ttl=ttl)
        step = self._current_step()
        run = self._run if step else self._require_replay("call.send")
        assert run is not None
        assert self._steps is not None
        send = Send(run, self._assignment.call.hops + 1, to, payload, options)
        await (send.in_step(step, key) if step else send.as_step(self._steps, key))

    async def schedule(
        self,
        text: str,
        *,
        at: datetime | str | None = None,
        cron: str = "",
        timezone: str = "",
        name: str = "",
    ) -> Schedule:
        """Makes the gateway call this agent later, in this conversation and for the same person.

        It works inside a step or a framework's tool, and a repeat after a crash changes nothing.
        Outside a step of a resumable handler, it is a step. The later call has the schedule's name
        in `metadata["aether.schedule.name"]`.

        The gateway looks for due schedules every five seconds.

        The names of schedules are case-sensitive, and editing a request does not cancel its
        schedule. The later call queues while the agent answers the person, but does not wait for
        her open questions.

        If you take the SDK's dependencies from Debian 13 instead of pip, install `tzdata-legacy`
        for zone names that browsers report, such as `Asia/Calcutta`.

        Args:
            text: A note to the agent itself, which must make sense without the history. The later
                call gets it after a line that names its author.
            at: The time of a single call, within the next year. A text is in ISO 8601.
            cron: In place of `at`, the five fields of a crontab. The calls end when the person has
                made no call herself for 90 days.
            timezone: An IANA zone. `cron` requires it, and so does an `at` that has no offset.
            name: Replaces the schedule that has this name. By default the schedule gets a new one.

        Raises:
            InvalidArgument: The time has passed, is too far ahead or has no zone. The message says
                what to write, so a tool can pass it to the model.
            PermissionDenied: No user or end user has made this call in a conversation, or a
                schedule has made it.
            QuotaExceeded: The person or the workspace has too many schedules.
        """
        return (await self._operate_schedules(build_put(text, at, cron, timezone, name)))[0]

    async def schedules(self) -> list[Schedule]:
        """Returns the pending schedules that this agent has set for this person, earliest first.

        They may belong to any of the person's conversations. Outside a step of a resumable
        handler, it is a step.
        """
        return await self._operate_schedules(pb.ScheduleOperation(op="OP_TYPE_LIST"))

    async def unschedule(self, name: str) -> bool:
        """Removes one of `schedules`, and cancels a call of it that is due but has not started.

        It returns whether there was either. If the worker dies just after the removal, the repeat
        returns False. Outside a step of a resumable handler, it is a step.
        """
        check.utf8("name", name)
        request = pb.ScheduleOperation(op="OP_TYPE_DELETE", name=name)
        return bool(await self._operate_schedules(request))

    async def history(self, *, finished: bool = False) -> list[ChatMessage]:
        """Returns the messages before the one that the handler is answering, oldest first.

        They come from the conversation's last 100 calls. Unless the call is resumable, they
        include its own earlier turns.

        Args:
            finished: Omit the calls that failed, are unfinished or gave no output, and join a
                question with the output before it. The roles then alternate.
        """
        return await read_history(self._turn.connection, self.id, finished)

    async def call(
        self,
        to: str,
        content: Content,
        relay: bool = False,
        detached: bool = False,
        *,
        after_end: bool = False,
        **options: Unpack[CallOptions],
    ) -> Answer:
        """Makes a child call, which the gateway cancels when this call ends.

        When the handler runs again, the nth call with the same target and content returns the
        same child. In a resumable call, a question of the child goes to this call's caller.

        A new attempt of the parent keeps the children that are open or completed. It retries each
        failed or cancelled child once, unless the failure is final.

        It raises `CallLimit` at the gateway's `tasks.max_tree_depth` and `tasks.max_tree_calls`.

        A child must be in its parent's workspace. If a detached child asks a question, the root's
        caller finds it with `client.questions()`.

        Only operators, the child's worker and its parent's worker can read a child. After the
        parent's end, a detached child belongs to the parent's pool. A child commits its own state,
        even if its parent later fails.

        A waiting parent keeps its slot while it has an `asyncio` timer outside a step, and always
        on uvloop. The SDK cannot detect a thread's timer, which a release loses.

        Args:
            relay: Copy the child's output into this call's, as the handler reads the answer.
                The SDK reads the rest when the handler returns, unless the child is detached.
            detached: The child outlives this call, and does not inherit its deadline.
            after_end: The child is detached, and starts when this call has ended in any way. Use
                it to clean up after a cancellation. This call cannot read it.
        """
        return await self._children.call(
            to, content, options, relay=relay, detached=detached, after_end=after_end
        )

    async def tool(
        self,
        to: str,
        name: str,
        arguments: Mapping[str, Any] | None = None,
        *,
        key: str = OMITTED,
        deadline: float | None = None,
        tool_call_id: str = "",
    ) -> dict[str, Any]:
        """Uses a tool of a joined MCP server in a child call, and returns MCP's result.

        The tool runs once, however often the handler does. A denied or expired approval and an
        unknown outcome are results with `isError`. Only a resumable handler waits for an approval.
        `key` and `deadline` are those of `call`. With the id that `tool_call` has reported as
        `tool_call_id`, a chat shows the approval as part of that tool call.

        If the server stays unavailable before the tool has begun, a retry is safe. Each tool call
        counts in `tasks.max_tree_calls`. A response is limited to 4 MiB, and the arguments of a
        tool that needs an approval to 256 KiB. A connector runs up to 256 tool calls at once.

        In a result with `isError`, `_meta["aether/outcome"]` says why. At `refused`, the tool is
        hidden, has no approver for this request, or its user may no longer call it. At `denied` or
        `expired`, an approver denied it, or none replied in time. The tool did not run in these
        cases. At `unknown`, it was interrupted or exceeded `--tool-timeout`, or its response was
        lost or too large, so it may have run. At `error`, the server responded with a JSON-RPC
        error, for example to invalid arguments.

        Raises:
            PermissionDenied: A rule denies the server to this agent, or to the user at the root.
            CallFailed: The server is unavailable, or the deadline has passed.
        """
        check.text("the tool's name", name, MAX_LABEL, required=True)
        if not isinstance(arguments, Mapping | None):
            raise InvalidArgument(f"arguments must be a dict, not a {type(arguments).__name__}")
        request = {"name": name, "arguments": dict(arguments or {})}
        metadata = {"aether/tool-call-id": tool_call_id} if tool_call_id else None
        child = await self.call(to, request, key=key, deadline=deadline, metadata=metadata)
        result: dict[str, Any] = await child.json()
        return result

    @passes_keywords
    async def step(
        self, name: str | StepOptions, function: Callable[..., Any], *args: Any, **kwargs: Any
    ) -> Any:
        """Runs a function once for this call, and returns its stored result.

        The result is JSON, bytes, or a value of the function's return type, such as a dataclass.
        A plain function runs in a thread. The function runs again if its worker dies before the
        result is stored; see `step_key`. Its output is valid only if its result is stored.

        If a step succeeds within five minutes after a cancellation or a deadline, the gateway
        stores its result, its state and up to 16 MiB of output in 2,000 parts. That includes the
        writes that failed, except those of files. So a retry or a clean-up waits for one second,
        and then for up to five minutes while the last worker is connected and still runs any
        cancelled handler. The stopped attempt does not count against `attempts`.

        If the handler ends while a step runs, the SDK waits for the step and stores its result. A
        step that is waiting after `RetryAfter` does not run again in that attempt.

        A result that `json.dumps` accepts comes back as from `json.loads`, so a tuple becomes a
        list unless you pass `StepOptions(type=)`. A Pydantic secret cannot be stored, and a hidden
        field that holds a client comes back as its default. Wrap a generic function, such as
        OpenAI's `chat.completions.parse`, in one of your own that returns the parsed value, and
        define that value's class outside any function.

        Between concurrent branches, also use a step for code that takes more than 32 iterations of
        the event loop, because the SDK then lets another branch continue. Pass tasks to
        `asyncio.as_completed`, because it starts bare coroutines in an order that varies. The
        branches of a plain handler must not affect each other.

        A step whose result cannot be stored is never repeated. If a step fails after it has written
        output, the caller gets a `reset`. A step cannot contain another step, a question, a sleep,
        a `timeout` or a child call.

        If a worker crashes in a step's first 10 ms, or while the step blocks the event loop, the
        journal may lack the step's start. If you then rename the step, it runs again with a
        different step key.

        A call fails after it has lost five workers in a row without storing a new step.

        An async function is interrupted by a cancellation, even inside `asyncio.to_thread`. In an
        async handler, a step that writes output must be async. If a provider's response fails its
        own class's validation, return its `to_dict()`.

        Args:
            name: Unique in the call. `StepOptions` adds retries, a timeout or a type.

        Raises:
            StepFailed: The function raised an exception, or its result cannot be stored.
                `Drop` and a cancellation pass through unchanged. After `RetryAfter`, the step
                waits and then runs again.
            CallLimit: The call has as many steps as the gateway's `tasks.max_steps` allows.
        """
        return await self._step(name, Function(function, args, kwargs))

    @property
    def step_key(self) -> str:
        """An idempotency key for the current step. It is a UUID, and the same in every run."""
        if step := self._current_step():
            return step.key
        raise InvalidArgument("call.step_key exists only inside a step")

    async def ask(
        self,
        text: str,
        *,
        data: Any = None,
        choices: Iterable[str] | None = None,
        approvers: Iterable[str] | None = None,
        timeout: float | None = None,
        key: str = "",
    ) -> Reply:
        """Asks a question, and releases the worker until the reply, which cancels the handler.

        The handler then runs again, and the same question returns the reply.

        With concurrent branches, a question appears when all of them wait, or after five seconds
        and the steps that are then running. The other branches continue about a second later, and
        pause every five seconds to take a reply. If the call or the question is a child's, they
        wait for the reply instead.

        If a timer or a child wakes the call, readers get its open question again, with a new id and
        the same token. Both ids are valid. The question is not listed while the handler runs, and
        one that came up from a child takes no reply during that time.

        In a child, `timeout` starts when the question becomes visible. Approvers see it at once;
        otherwise it must first reach the root's caller, or an ancestor that does not pass it up. If
        no parent passes it up, it expires after seven days, or after its `timeout` if that is
        longer.

        An approver can explain a choice by replying `{"choice": ..., "note": ...}`, which the
        caller can read.

        For the end user "sv::web#maria", no rule may forbid the agent to send to the service's
        addresses. A rule that denies an approver `task:manage` on the agent also denies her reply.

        Args:
            data: JSON or bytes to show with the question.
            choices: The only valid replies.
            approvers: Who may reply in place of the caller, such as "maria" or "sv::web#maria".
            timeout: The seconds after which it raises `QuestionExpired`; 7 days by default.
            key: A name that lets the question keep its reply when the code before it changes.
        """
        return await self._ask(build_question(text, data, choices, approvers, timeout), text, key)

    async def _ask(self, spec: pb.WaitSpec, text: str, key: str = "") -> Reply:
        return await pauses.ask(self._require_replay("call.ask"), spec, text, key)

    async def sleep(self, seconds: float, *, key: str = "") -> None:
        """Releases the worker for up to 365 days, as `ask` does. The first run fixes the time.

        A call that sleeps, or waits for input other than a reply, has the status `hibernated`.

        Args:
            key: A name that identifies the sleep when a deploy adds or removes others.
        """
        await pauses.sleep(self._require_replay("call.sleep"), seconds, key)

    def timeout(self, seconds: float, *, key: str = "") -> AbstractAsyncContextManager[None]:
        """Limits the time of an `async with` block, also across releases and crashes.

        Like `asyncio.timeout`, it cancels the block and raises `TimeoutError`. That withdraws an
        open question, but does not cancel a child.

        Prefer it to the timers of `asyncio`. Each replay waits again for an `asyncio.timeout` that
        has fired, and `asyncio.wait(timeout=)` can fire early while a replay waits for I/O.

        A single `asyncio.timeout` around steps and children is safe, but nested ones are not, and
        neither is one around a question or a sleep. On uvloop, no timer of `asyncio` outside a step
        is safe.
        """
        return pauses.timeout(self._require_replay("call.timeout"), seconds, key)

    async def callback(self, name: str, *, repeats: bool = False) -> Callback:
        """Returns a URL to which another system can POST, and a way to wait for that.

        The same name gives the same callback, in each run and attempt of this call.
        The gateway drops a body that equals an earlier one, unless you set `repeats`.

        Use two names for two payments. The provider gets 200 when its body is stored, 404 for a
        wrong URL, 409 at the callback's limit, and 410 after the call's end. It should retry after
        429 and 503. A body must be uncompressed, arrive within ten seconds, and fit the gateway's
        `max_payload`. A call can wait for 1,000 callbacks at once, whose names have 1 to 256 bytes.

        Raises:
            Unsupported: The gateway lacks `http.public_url`, or a framework adapter runs the call.
        """
        return await self._require_inputs("call.callback").callback(name, repeats=repeats)

    async def messages(self, *, wait: bool = False) -> list[Reply]:
        """Returns what the caller has added with `Answer.send` since the last time, oldest first.

        It needs `serve(resumable=True, messages=True)`. For a trigger with `when_busy: join`,
        it returns the events behind this call.

        A call can read at most 1,000 events, so leave the loop after a fixed number if the events
        may never pause.

        A trigger's unread events count towards the gateway's `tasks.max_open`.

        Args:
            wait: Until there is a message, release the worker, as `ask` does. `timeout` limits it.
        """
        return await self._require_inputs("call.messages").messages(wait=wait)

    async def _operate_schedules(self, request: pb.ScheduleOperation) -> list[Schedule]:
        return await self._schedules.perform(request, self._current_step())

    def _require_inputs(self, operation: str) -> Inputs:
        run = self._require_replay(operation)
        self._inputs = self._inputs or Inputs(run)
        return self._inputs

    async def _fetch(self) -> None:
        """Completes a request or reply that has files."""
        call = self._assignment.call
        if refs := call.input.files if self.resumed else call.files:
            content = pb.StoredEvent(media_type=self.media_type, data=self.data, files=refs)
            await self._turn.files.fetch(content)
            self.media_type, self.data = content.media_type, content.data
            self.text = text_of(self.media_type, self.data)
            self.files = list(self._turn.files.wrap(content.files))

    async def _step(self, name: str | StepOptions, function: Function) -> Any:
        self._require_replay("call.step")
        assert self._steps is not None
        return await self._steps.run(name, function)

    def _require_replay(self, operation: str) -> Run:
        if self._run is None:
            raise InvalidArgument(
                f"{operation} needs a call that began in a handler with serve(resumable=True)"
            )
        require_outside_step(self._turn, operation)
        return self._run

    def _current_step(self) -> Step | None:
        return current_step(self._turn)

    def _source(self) -> Source:
        step = self._current_step()
        return step.source if step else self._turn.output.handler
