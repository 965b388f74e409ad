"""The client, which joins the parts of the SDK."""

import asyncio
import logging
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Generator, Iterable, Mapping
from types import TracebackType
from typing import Any, Literal, TypeAlias, TypeVar, Unpack, overload

from . import _views
from . import proto as pb
from ._base import bridge as _bridge
from ._base import checks as check
from ._base import exits as _exits
from ._base import fork, threads
from ._calls.answer import WHEN_BUSY, Answer, CallOptions, WhenBusy, make_call
from ._calls.conversation import (
    CallRecord,
    Conversation,
    change_conversation,
    list_conversations,
    read_conversation,
    scope,
)
from ._calls.enduser import OMITTED, EndUsers
from ._calls.event import Content
from ._calls.feeds import Feeds
from ._calls.files import File, Files, StoredFile
from ._calls.question import Question, list_questions
from ._calls.taskinfo import MAX_ATTEMPTS
from ._connection.connection import Connection
from ._connection.link import Link
from ._connection.options import Filter, Options
from ._connection.renewal import Renewal
from ._connection.session import Config, Session
from ._messages.consumer import Consumer, Handler
from ._messages.message import Message
from ._messages.metric import Metric, encode_metric
from ._messages.outgoing import Receipt, SendOptions
from ._messages.receiver import Receiver
from ._messages.recovery import Recovery
from ._messages.requests import Requests
from ._messages.scope import Scope
from ._messages.sender import Sender
from ._services import keys as _keys
from ._services.checkpoints import Checkpoints
from ._services.grants import Grants
from ._services.http import HTTPCalls, HTTPOptions, HTTPResponse
from ._services.keys import Keys, KeyScope, list_config
from ._shutdown import Shutdown, on_sigterm
from ._tasks.follows import Follows
from ._tasks.progress import Report, build_report
from ._tasks.run import TaskRun
from ._tasks.tasknotices import TaskNotices
from ._tasks.tasks import Tasks
from ._worker.call import Call
from ._worker.server import ServeOptions, Server, Service, is_resumable
from .errors import Closed, InvalidArgument
from .notices import Notice

log = logging.getLogger("aether")

_MessageHandler: TypeAlias = (
    Callable[[Message], Awaitable[object]] | Callable[[_views.Message], object]
)
_CallHandler: TypeAlias = Callable[[Call], Awaitable[object]] | Callable[[_views.Call], object]
_TaskHandler: TypeAlias = (
    Callable[[TaskRun], Awaitable[object]] | Callable[[_views.TaskRun], object]
)

M = TypeVar("M", bound=_MessageHandler)
C = TypeVar("C", bound=_CallHandler)
T = TypeVar("T", bound=_TaskHandler)
N = TypeVar("N", bound=Callable[[Notice], object])

_MAX_VERSION = (1 << 31) - 1
_MAX_CONCURRENCY = 1024


class Client:
    """One connected principal, from `aether.connect`. It belongs to one event loop.

    Between two sessions its operations wait for the next one; `asyncio.timeout` bounds that.
    Cancelling an operation never affects the session or other operations.
    """

    def __init__(self, options: Options) -> None:
        self._loop = asyncio.get_running_loop()
        self._connection = connection = Connection(options)
        self._sender = Sender(connection, self._names_pool_work)
        self._requests = Requests(connection, self._sender, lambda: bool(self._consumer.running))
        self._receiver = receiver = Receiver(connection, self._sender, self._requests)
        self._consumer: Consumer = Consumer(connection, receiver)
        self._scope = Scope(connection, receiver)
        self._end_users = EndUsers(self._connection.identity)
        self._feeds = Feeds(connection)
        self._server = Server(connection, self._feeds, self._sender)
        self._http = HTTPCalls(connection)
        self._task_notices = task_notices = TaskNotices(connection, self._server)
        self._tracker = task_notices.tracker
        follows = Follows(connection)
        self._shutdown = Shutdown(
            connection, self._sender, receiver, self._consumer, self._server, task_notices
        )
        self._config: Config | None = None
        self._unlisted: Config | None = None  # the last one whose keys the gateway has left out
        self._configured = asyncio.Event()
        self._listener: asyncio.Task[None] | None = None

        self.tasks = Tasks(connection, task_notices, follows, receiver)
        self.checkpoints = Checkpoints(connection)
        self.grants = Grants(connection)

        # The first three write in this order: acks, reply registrations, sends.
        connection.parts += [receiver, self._requests, self._sender, self._consumer, self._scope]
        connection.parts += [self._server, self._feeds, task_notices, follows, Renewal(connection)]
        connection.parts += [self._http, task_notices.reports, task_notices.served]
        if connection.recovers:
            connection.parts.append(Recovery(connection))
        connection.routes["kv"] = _keys.route_response
        connection.routes["config"] = self._on_config

    def __repr__(self) -> str:
        return f"<Client {self._connection.identity}>"

    def _names_pool_work(self, message_id: str) -> bool:
        """Any worker of the pool may repeat its work, so an id that names it is the pool's."""
        served = self._task_notices.served
        return self._receiver.has_job_in(message_id) or served.has_pool_task_in(message_id)

    @property
    def session(self) -> Session:
        """The current session, or the last one while the client reconnects."""
        return self._connection.session

    @property
    def address(self) -> str:
        """This principal's address, or "" if it has none."""
        return self._connection.session.address

    @property
    def workspace(self) -> str:
        """The workspace of an agent or a task, or the one that a user selected."""
        return self._connection.workspace

    @property
    def closed(self) -> bool:
        """Whether the client has ended, by `close` or by a permanent failure, such as a fork."""
        return self._connection.done.is_set() or fork.inherited

    # Calls

    @overload
    def serve(self, handler: C, /, **options: Unpack[ServeOptions]) -> C: ...
    @overload
    def serve(self, /, **options: Unpack[ServeOptions]) -> Callable[[C], C]: ...
    def serve(
        self,
        handler: C | None = None,
        /,
        *,
        concurrency: int = 16,
        attempts: int = 1,
        resumable: bool = False,
        when_busy: WhenBusy | None = None,
        keep_state: bool = False,
        messages: bool = False,
        strict: bool | None = None,
        version: int = 1,
        oldest: int = 0,
        on_error: Literal["fail", "hold"] = "fail",
    ) -> C | Callable[[C], C]:
        """Registers the handler that answers calls to this agent or task, and to its pool.

        A returned str is the end of the output. A plain function runs in a thread and gets an
        `aether.blocking.Call`. Any exception fails the attempt: `RetryAfter` names the delay before
        the next one, and `Drop` prevents it.

        With `on_error="hold"`, an oversized step result and a step's final failure still fail the
        call. A step in an `except` or `finally` clause runs before the hold. For a compensation
        that should wait for the call's real end, use a child with `after_end`.

        The handler reads a str as `Call.text`, bytes as `Call.data`, and a dict or list with
        `Call.json`. The caller reads a returned dict or list with `Answer.json`.

        Args:
            concurrency: The number of handlers at once. Further calls stay at the gateway.
            attempts: For calls whose caller set none. Raise it only if a retry is safe. With
                `resumable`, they are the tries of each step that sets none, and the call gets one.
            resumable: The handler's side effects are in `Call.step`. After a question, a sleep, a
                deploy or a crash, any replica runs it again from its first line. A call whose
                journal it does not repeat is held until a handler does.
            when_busy: For a call whose conversation has a queued or running call. The default is
                `queue`.
            keep_state: Later calls see a resumable call's `Call.state` even if it waits, fails or
                is cancelled. A new message cancels a call whose question its sender could answer.
            messages: The resumable handler reads `Call.messages`, so callers may use `Answer.send`.
                If the workers of a pool differ, the one that connected last decides.
            strict: True is an older name for `resumable=True`.
            version: `Call.version` of the calls that this resumable handler begins. The handler
                gets no call that has a higher one.
            oldest: The lowest version that this resumable handler takes. Older calls stay on the
                replicas that take them, and are held if there is none.
            on_error: With "hold", an exception holds a resumable call that has a question, a sleep
                or a wait for input. The call goes on after a fix, or if a step has failed, after
                `gateway calls retry`. `Drop`, an expiry and a child's failure still fail it.
        """
        resumable = is_resumable(resumable, strict)
        check.integer("concurrency", concurrency, 1, _MAX_CONCURRENCY)
        check.integer("attempts", attempts, 1, MAX_ATTEMPTS)
        if keep_state and not resumable:
            raise InvalidArgument("keep_state needs resumable=True")
        if messages and not resumable:
            raise InvalidArgument("messages needs resumable=True")
        check.integer("version", version, 1, _MAX_VERSION)
        check.integer(f"with version={version}, oldest", oldest, 0, version)
        holds_errors = check.choice("on_error", on_error, {"fail": False, "hold": True})
        if (oldest or holds_errors) and not resumable:
            raise InvalidArgument(f"{'oldest' if oldest else 'on_error'} needs resumable=True")
        if version != 1 and not resumable:
            raise InvalidArgument("version needs resumable=True")
        busy = pb.WHEN_BUSY_UNSPECIFIED
        if when_busy is not None:
            busy = check.choice("when_busy", when_busy, WHEN_BUSY)

        def register(handler: C) -> C:
            function = self._adapt(handler, _views.Call)
            self._server.serve(
                Service(
                    function,
                    concurrency,
                    attempts,
                    resumable,
                    busy,
                    bool(keep_state),
                    bool(messages),
                    version,
                    oldest,
                    holds_errors,
                )
            )
            return handler

        return register if handler is None else register(handler)

    async def call(self, to: str, content: Content, **options: Unpack[CallOptions]) -> Answer:
        """Asks an agent (`ag`), a unique task (`tu`) or a pool (`tb`).

        It returns when the gateway has stored the call. The call waits for an offline target, and
        launches it if its implementation is registered. Only `Answer.cancel` or a `deadline` stops
        it. In a handler it inherits the user and the trace context; `Call.call` makes a child.
        """
        if "end_user" in options:
            self._end_users.checked("call", options["end_user"])
        return await make_call(self._connection, self._feeds, to, content, options)

    async def attach(
        self, call_id: str, *, after: int = 0, end_user: str = OMITTED, live: bool = False
    ) -> Answer:
        """Returns the answer of an earlier call, from the event after the `seq` in `after`.

        An end user's call is `NotFound`, unless `end_user` names her. `live` is as for `call`.
        """
        check.integer("after", after, 0, check.MAX_INT64)
        end_user = self._end_users.checked("attach", end_user)
        if end_user:
            check.text("the task id", call_id, check.MAX_ID)
            async for _ in self._feeds.read(call_id, 0, end_user=end_user, outline=True):
                pass
        else:
            self._end_users.require_no_end_user("attach", await self.tasks.get(call_id))
        return Answer(self._connection, self._feeds, call_id, after, end_user, live=live)

    async def upload(
        self, file: File, *, workspace: str = "", end_user: str = OMITTED
    ) -> StoredFile:
        """Stores a file for later calls. It expires after an hour unless a call contains it."""
        end_user = self._end_users.checked("upload", end_user)
        if not isinstance(file, File):
            raise InvalidArgument(f"upload takes an aether.File, not {type(file).__name__}")
        files = Files(self._connection, scope(workspace, end_user)["end_user"])
        return StoredFile(await files.store(file, workspace), files)

    async def file(self, file_id: str, *, call_id: str = "", end_user: str = OMITTED) -> StoredFile:
        """Returns an own upload, or a file of the call `call_id`. Any other is `NotFound`."""
        end_user = self._end_users.checked("file", end_user)
        if call_id and not end_user and self._end_users.is_service:
            self._end_users.require_no_end_user("file", await self.tasks.get(call_id))
        return await Files(self._connection, end_user).find(file_id, call_id)

    def questions(self, *, workspace: str = "", end_user: str = OMITTED) -> AsyncIterator[Question]:
        """Iterates over the open questions that this principal may answer, newest call first.

        The question of a held call is not listed until the hold ends.
        """
        end_user = self._end_users.checked("questions", end_user)
        return list_questions(self._connection, pb.ListQuestions(**scope(workspace, end_user)))

    def conversation(
        self, context_id: str, *, workspace: str = "", end_user: str = OMITTED
    ) -> AsyncIterator[CallRecord]:
        """Iterates over this principal's calls in a conversation, newest first."""
        end_user = self._end_users.checked("conversation", end_user)
        check.text("context_id", context_id, check.MAX_NAME, required=True)
        request = pb.ConversationQuery(context_id=context_id, **scope(workspace, end_user))
        return read_conversation(self._connection, request)

    def conversations(
        self, *, workspace: str = "", end_user: str = OMITTED
    ) -> AsyncIterator[Conversation[Question]]:
        """Iterates over this principal's conversations, last used first."""
        end_user = self._end_users.checked("conversations", end_user)
        request = pb.ListConversations(**scope(workspace, end_user))
        return list_conversations(self._connection, request)

    async def rename_conversation(
        self, context_id: str, title: str, *, workspace: str = "", end_user: str = OMITTED
    ) -> None:
        """Sets the title of a conversation, or raises `NotFound`."""
        end_user = self._end_users.checked("rename_conversation", end_user)
        rename = pb.ConversationOperation(
            op=pb.ConversationOperation.OP_TYPE_RENAME,
            title=check.text("title", title, check.MAX_NAME),
            **scope(workspace, end_user),
        )
        await change_conversation(self._connection, rename, context_id)

    async def delete_conversation(
        self, context_id: str, *, workspace: str = "", end_user: str = OMITTED
    ) -> None:
        """Cancels a conversation's open calls, and erases its calls, their trees and its state.

        Clean-ups get an hour to run first. If a deletion fails, repeat it.
        """
        end_user = self._end_users.checked("delete_conversation", end_user)
        delete = pb.ConversationOperation(
            op=pb.ConversationOperation.OP_TYPE_DELETE, **scope(workspace, end_user)
        )
        await change_conversation(self._connection, delete, context_id)

    async def http_request(
        self, to: str, method: str, path: str, **options: Unpack[HTTPOptions]
    ) -> HTTPResponse:
        """Makes an HTTP call through the gateway, and returns when the response's head arrives.

        `to` is a service, an agent or a unique task; `sv::IMPLEMENTATION` selects a connected
        instance. `path` includes the query, and is escaped. The call is never stored or retried: an
        offline target raises `Unavailable` at once. Cancelling it cancels the call at the target.
        """
        return await self._http.request(to, method, path, options)

    # Tasks

    def serve_tasks(self, handler: T, /) -> T:
        """Registers the handler that runs this client's tasks, also those that it gives itself.

        The client claims each task, and runs up to `max_tasks` handlers at once. Returning
        completes the task. Any exception fails the attempt: `RetryAfter` names the delay before
        the next one, and `Drop` prevents it. The client keeps a result across reconnects. A plain
        function runs in a thread and gets an `aether.blocking.TaskRun`.

        The returned value is the task's result, which its creators read as `TaskInfo.result`. If it
        is not JSON of up to 256 KiB, the task completes without it, and they get the cause.

        If the task is cancelled, paused, timed out or lost, the client cancels the handler and
        ignores its result. A resumed task runs again once its former run has returned. A task that
        was running in an earlier process of this identity fails its attempt.

        If a launched agent creates tasks for itself, set its task handler first. Such a task then
        launches the agent again after a crash, if it has an attempt left.
        """
        self._task_notices.serve(self._adapt(handler, _views.TaskRun))
        return handler

    # Sending

    async def send(self, to: str, payload: Content, **options: Unpack[SendOptions]) -> Receipt:
        """Sends a message, and waits until the gateway has stored it.

        The client retries it across reconnects and waits out throttling, in order with the other
        sends to that address. The option `wait_for_log` describes what it does while the log is
        unavailable. A dict or a list is sent as JSON.

        A throttled send fails at its `timeout`, or after 30 s without one.
        """
        return await self._sender.send(to, payload, options)

    async def submit(
        self, to: str, payload: Content, **options: Unpack[SendOptions]
    ) -> asyncio.Future[Receipt]:
        """Queues a message, and returns the future of its receipt. It waits only for room."""
        return (await self._sender.submit(to, payload, options)).result

    async def post(self, to: str, payload: Content, **options: Unpack[SendOptions]) -> str:
        """Queues a message, and returns its id. A failure arrives as a `Rejected` notice.

        While the log is unavailable, the message waits until `timeout`, or else for two minutes.

        The ack or the result of a handler or a step waits until the gateway has stored its posts,
        and a post that fails makes it fail. A post outside a handler fails no work, but delays the
        acks and results of the work that is open.
        """
        return await self._sender.post(to, payload, options)

    async def request(self, to: str, payload: Content, **options: Unpack[SendOptions]) -> Message:
        """Sends a message, and returns the first reply, or raises `NoReply` after `timeout`.

        A handler may call it. Any principal that saw the request can reply, so check the reply's
        `source` if that matters. A receiver's `Drop` ends the wait at once.

        If this process restarts soon afterwards, it may get the reply again as an ordinary message.

        If the request becomes a dead letter, `NoReply` has the reason, as after a `Drop`. A reply
        after the timeout arrives as a `LateReply` notice.
        """
        return await self._requests.request(to, payload, options)

    async def send_metric(
        self, metric: Metric | Mapping[str, float | None], **options: Unpack[SendOptions]
    ) -> Receipt:
        """Sends a `Metric`, or quantities by their names, to the connected metrics bridges.

        An entry whose quantity is None is left out, with one warning per name. If that leaves no
        entry, nothing is sent, and the receipt has an empty `message_id`.
        """
        to, payload = "metric::*", encode_metric(metric)
        if payload is None:
            return Receipt(
                "",
                to,
                duplicate=False,
                outcome="stored",
                reason="",
                acked=0,
                eligible=0,
                no_consumers=False,
            )
        return await self._sender.send(to, payload, options)

    async def report(self, **report: Unpack[Report]) -> None:
        """Sends a progress report. The gateway's rejection arrives as a `Rejected` notice.

        The client keeps the newest report of each task across a lost connection, and sends it after
        the reconnect unless its attempt has ended. A receiver may then get it twice. A report
        without a task raises between two sessions.

        A `recipient` gets it regardless of filters. A service reports in the workspace of the task,
        or else of the recipient, or else in the only one of its credential.
        """
        frame = build_report(report, self.session.max_payload)
        if frame.progress.task_id and not self._server.has(frame.progress.task_id):
            await self.tasks._report(frame)
        else:
            await self._connection.connected().write(frame)

    async def send_frame(self, frame: pb.UpstreamMessage) -> None:
        """Writes a raw frame once. Responses arrive as `Frame` or `Rejected` notices."""
        managed = (None, "init", "send", "ack")
        if (
            not isinstance(frame, pb.UpstreamMessage)
            or frame.WhichOneof("payload") in managed
            or frame.batch
        ):
            raise InvalidArgument("send_frame does not accept this kind of frame")
        self._tracker.incomplete |= frame.HasField("task_op")
        await self._connection.connected().write(frame)

    # Receiving

    @overload
    def on_message(
        self,
        handler: M,
        /,
        *,
        concurrency: int = 1,
        unordered: bool = False,
        explicit_acks: bool = False,
    ) -> M: ...
    @overload
    def on_message(
        self, /, *, concurrency: int = 1, unordered: bool = False, explicit_acks: bool = False
    ) -> Callable[[M], M]: ...
    def on_message(
        self,
        handler: M | None = None,
        /,
        *,
        concurrency: int = 1,
        unordered: bool = False,
        explicit_acks: bool = False,
    ) -> M | Callable[[M], M]:
        """Registers the message handler. Returning acks the message, and an exception nacks it.

        `RetryAfter` names the delay, and `Drop` prevents a retry. A plain function runs in a thread
        and gets an `aether.blocking.Message`.

        Args:
            concurrency: The number of handlers at once. One sender's messages run in order.
            unordered: Run one sender's messages in parallel, too.
            explicit_acks: Returning does not ack; the program calls `Message.ack`.
        """
        check.integer("concurrency", concurrency, 1, _MAX_CONCURRENCY)
        ordered = concurrency > 1 and not unordered

        def register(handler: M) -> M:
            function = self._adapt(handler, _views.Message)
            self._consumer.set_handler(Handler(function, concurrency, ordered, explicit_acks))
            return handler

        return register if handler is None else register(handler)

    async def receive(self) -> Message:
        """Returns the next message, which the program must ack, nack or drop."""
        return await self._consumer.receive()

    async def messages(self) -> AsyncIterator[Message]:
        """Iterates over `receive` until the client is closed. It raises a permanent failure."""
        while True:
            try:
                message = await self._consumer.receive()
            except Closed:
                if self._connection.error is not None:
                    raise
                return
            yield message

    async def notices(self) -> AsyncIterator[Notice]:
        """Iterates over the notices since the client connected. Each goes to one reader."""
        notifier = self._connection.notifier
        notifier.observed = True
        while (notice := await notifier.get()) is not None:
            yield notice

    def on_notice(self, handler: N) -> N:
        """Registers a function that gets each of `notices`, one at a time."""
        fork.check()
        threads.is_async(handler)
        if self._listener is not None:
            raise InvalidArgument("the client already has a notice handler")
        self._connection.notifier.observed = True
        self._listener = asyncio.create_task(self._listen(handler))
        return handler

    async def set_filters(self, filters: Iterable[Filter]) -> None:
        """Replaces all filters, also for later sessions. After an error the old ones stay."""
        await self._scope.set_filters(filters)

    async def switch_workspace(self, workspace: str) -> None:
        """Moves a user's window to another workspace. After an error it stays in the old one."""
        await self._scope.switch_workspace(workspace)

    # State

    def keys(
        self,
        scope: KeyScope = "workspace",
        *,
        workspace: str = "",
        user: str = OMITTED,
        grant: str = "",
    ) -> Keys:
        """Returns the keys of a scope.

        Args:
            workspace: For a principal that has no workspace.
            user: Needs one of the scopes of one user, such as `user_workspace`.
            grant: The id of a grant, to access the keys on behalf of its subject.
        """
        return Keys(self._connection, scope, workspace, user, grant, names_user=user is not OMITTED)

    async def purge_identity(self, identity: str = "") -> int:
        """Deletes the private keys and checkpoints of an identity, by default this client's."""
        return await self.keys()._purge(identity)

    async def config(self) -> Config:
        """Returns the configuration that an agent or a task receives when it connects.

        For an agent in a host, the first call in each session reads the keys.
        """
        fork.check()
        connection = self._connection
        if not connection.identity.is_worker:
            raise InvalidArgument(
                f"{connection.identity} gets no configuration", code="ERR_INVALID_PRINCIPAL"
            )
        events = [asyncio.create_task(e.wait()) for e in (self._configured, connection.done)]
        try:
            await asyncio.wait(events, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for event in events:
                event.cancel()
        config = self._config
        if config is None:
            raise connection.end_reason()
        if config is not self._unlisted:
            return config
        listed = await list_config(self.keys(), self.keys("global"), config.task)
        if self._config is not config:  # Another call was faster, or a new session has begun.
            return await self.config()
        self._config = listed
        return listed

    # Life cycle

    async def run(self) -> None:
        """Waits until the client is closed, or raises the permanent failure that ended it.

        In the main thread, SIGTERM closes the client unless the program handles that signal. Unlike
        `close`, it also waits for the running tasks of `Tasks.claim`, except the one that launched
        the process.
        """
        fork.check()
        with on_sigterm(self._close_soon):
            await self._connection.done.wait()
        if self._connection.error is not None:
            raise self._connection.end_reason()

    async def close(self, timeout: float | None = None) -> bool:
        """Waits for running handlers, pending sends and unsent acks, then disconnects cleanly.

        After `timeout`, by default `close_timeout`, or when it is cancelled, it cancels the
        handlers. Their messages and resumable calls lose no attempt, whereas other calls and tasks
        fail theirs. It returns whether all work finished. In a handler it only begins to close, and
        returns False.
        """
        if timeout is not None:
            check.number("timeout", timeout, check.MAX_SECONDS)
        return await self._close(timeout, clean=True)

    async def _close(self, timeout: float | None, *, clean: bool) -> bool:
        if fork.inherited:  # The session is the parent's.
            return True
        if timeout is None:
            timeout = self._connection.options.close_timeout
        closing = self._shutdown.begin(timeout, clean=clean)
        if threads.handling.get() is self._connection:
            return False
        try:
            return await asyncio.shield(closing)
        except asyncio.CancelledError:
            self._shutdown.force()
            await asyncio.wait([closing])
            raise

    async def _exit(self, error: BaseException | None) -> bool:
        # A clean disconnect would complete the launch of a worker that has failed.
        exit_code = error.code if isinstance(error, SystemExit) else None
        failed = isinstance(error, Exception) or exit_code not in (None, 0)
        return await self._close(None, clean=not (failed and self._connection.identity.is_worker))

    def _close_soon(self) -> None:
        self._loop.call_soon_threadsafe(
            self._shutdown.terminate, self._connection.options.close_timeout
        )

    def _adapt(
        self, handler: Callable[[Any], Any], view: Callable[[Any, _bridge.Bridge], object]
    ) -> Callable[[Any], Awaitable[object]]:
        if threads.is_async(handler):
            return handler
        bridge = _bridge.Bridge(self._loop)
        return lambda argument: threads.run_handler(handler, view(argument, bridge))

    async def _listen(self, handler: Callable[[Notice], object]) -> None:
        task = asyncio.current_task()
        assert task is not None
        while True:
            try:
                async for notice in self.notices():
                    with _exits.Containment():
                        await threads.invoke(handler, notice)
                return
            except BaseException as error:
                # A program may exit at a notice. In another thread, that would only end the loop.
                on_main = threading.current_thread() is threading.main_thread()
                exits = on_main and isinstance(error, SystemExit)
                if exits or self._connection.is_interruption(error):
                    raise
                task.uncancel()
                log.exception("the notice handler failed")

    def _on_config(self, link: Link, snapshot: pb.ConfigSnapshot) -> None:
        self._config = Config._decode(snapshot)
        has_keys = snapshot.workspace_exclusive_kv or snapshot.global_exclusive_kv
        if snapshot.truncated and not has_keys and self._connection.credentials.is_task_token:
            self._unlisted = self._config
        self._tracker.launch_id = self._config.task.get("task_id", "")
        self._configured.set()


class connect(Options):  # noqa: N801 - it is used like a function
    """Connects to a gateway. Use it with `async with`, or await it and call `Client.close`.

    It retries temporary failures for `connect_timeout`. It raises permanent ones at once: an
    invalid option, a rejected credential, or an identity in use.
    """

    _client: Client

    def __await__(self) -> Generator[Any, None, Client]:
        return open_client(self).__await__()

    async def __aenter__(self) -> Client:
        self._client = await self
        return self._client

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        await self._client._exit(error)


async def open_client(options: Options) -> Client:
    client = Client(options)
    await client._connection.start()
    return client
