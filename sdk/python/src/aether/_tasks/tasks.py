"""Creates tasks, reads them, and moves them through their life cycle."""

import builtins
import math
import uuid
from collections.abc import AsyncIterator, Iterable, Mapping
from datetime import UTC, datetime, timedelta

from .. import proto as pb
from .._base import checks as check
from .._base import trace
from .._base.posts import current_set
from .._calls.emptyoptions import checked_key, warn_if_empty
from .._calls.enduser import OMITTED
from .._calls.taskinfo import MAX_ATTEMPTS, STATUSES, TERMINAL, TaskInfo, TaskStatus
from .._connection.connection import Connection
from .._connection.query import query
from .._connection.session import RESULTS
from .._connection.window import Window
from .._messages.receiver import Receiver
from ..errors import InvalidArgument, NotFound
from .follows import Follows
from .keys import keyed
from .progress import checked_attempt
from .results import UNSUPPORTED, encode_result
from .state import State
from .tasknotices import TaskNotices

_Operation = pb.TaskOperation
_MAX_REPORT_TIMEOUT = 7 * 24 * 3600
_MAX_WATCHERS = 16


class Tasks:
    """The task operations of a client, as `Client.tasks`.

    Each operation waits for a connection, and is retried idempotently until it is cancelled.
    A reason is never rejected: the SDK repairs it and truncates it to 16 KiB.
    """

    def __init__(
        self, connection: Connection, notices: TaskNotices, follows: Follows, receiver: Receiver
    ) -> None:
        self._receiver = receiver
        self._connection = connection
        self._notices = notices
        self._tracker = notices.tracker
        self._served = notices.served
        self._follows = follows
        self._creations = Window()

    async def create(
        self,
        payload: check.Payload = b"",
        *,
        target: str = "",
        pool: str = "",
        type: str = "",
        metadata: Mapping[str, str] | None = None,
        workspace: str = "",
        key: str = OMITTED,
        attempts: int = 1,
        backoff: float | None = None,
        launch_params: Mapping[str, str] | None = None,
        separate_launch: bool = False,
        report_timeout: float | None = None,
        viewer: str = OMITTED,
        notify: bool = False,
        start_at: datetime | None = None,
        watchers: Iterable[str] = (),
    ) -> str:
        """Creates a task and returns its id. The creator gets `Progressed` notices about it.

        Two equal requests in one run of a handler create two tasks. The gateway rejects a delayed
        task that would start after its grant has expired.

        Delayed tasks can take half of a workspace's `tasks.max_open`. One user's delayed tasks can
        take a hundredth of that half.

        The customers of a pool take turns, but the tasks for one identity queue by age.

        Args:
            target: The identity that runs the task.
            pool: The implementation whose workers run it. With neither, the creator runs it.
            workspace: Required if the creator has no workspace.
            key: An idempotency key. It names one task of the user, pool, service or agent in a
                workspace, however that task ends. A repeat returns that task, and a request for
                another task raises `InvalidArgument` with the code `ERR_KEY_REUSED`. In the
                handler of a direct message or a job, a task without a key gets one that is the
                same in each run. If the payload or the metadata differs between runs, pass a key
                that contains `message.key`. The id of the task or call in hand, and
                `call.step_key`, have the same effect.
            backoff: The seconds before the second attempt, 1 by default. It then doubles.
            launch_params: Override the launch parameters of a target that is launched on demand.
            separate_launch: Launch an offline target with a task of its own, so that the end of
                this task leaves the target's session open.
            report_timeout: Fail a running attempt whose worker does not `report` on the task for
                this many seconds. The range is one second to seven days. The worker gets a
                `Progressed` notice, and the next attempt prefers another worker.
            viewer: The id of a user who may get, follow and cancel the task, but cannot read its
                payload or metadata. She gets its states and its reports. The creator must be
                allowed to send to her.
            notify: Send the task's end to the creator as a stored message, at least once. Its
                subject is `task.completed`, `task.failed`, `task.cancelled` or `task.rejected`, and
                its JSON has `task_id`, `task_type`, `status`, `reason`, `key`, and any `result` or
                `result_error`. The creator's address must outlast its process.
            start_at: Delay the task until this time, by up to a year. It must have a time zone,
                and a past time means now. It implies `separate_launch`, and a task for oneself
                launches its creator. The worker's address must outlast its process, so a replica
                names its `pool`.
            watchers: Up to 16 further user ids, or roles in the form `role::NAME`. These users may
                get and follow the task by its id, and see what `viewer` sees. They cannot list or
                cancel it, and get no notices. The task needs a `viewer`, and a user may name no
                watchers.
        """
        warn_if_empty(self._connection, "tasks.create", viewer=viewer)
        if target and pool:
            raise InvalidArgument("a task has a target or a pool, not both")
        # The gateway assigns a task with a start time like any other, also to its creator.
        runs_here = not target and not pool and start_at is None
        request = pb.CreateTaskRequest(
            payload=check.payload("the payload", payload, self._connection.session.max_payload),
            target_agent_id=check.text("target", target, check.MAX_ADDRESS),
            target_implementation=check.text("pool", pool, check.MAX_NAME),
            task_type=check.text("type", type, check.MAX_NAME),
            metadata=check.mapping("metadata", metadata),
            workspace=check.text("workspace", workspace, check.MAX_ADDRESS),
            idempotency_key=checked_key(key),
            launch_param_overrides=check.mapping("launch_params", launch_params),
            separate_launch=bool(separate_launch),
            report_timeout_ms=_report_timeout_ms(report_timeout),
            viewer=check.text("viewer", viewer, check.MAX_NAME),
            watchers=_watchers(watchers),
            notify=check.flag("notify", notify),
            start_at_ms=_start_at_ms(start_at),
            outlives_process=runs_here and self._served.handler is not None,
            traceparent=trace.current(),
        )
        if target:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_TARGETED
        elif pool:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_POOL
        delay = check.milliseconds("backoff", backoff)
        if check.integer("attempts", attempts, 1, MAX_ATTEMPTS) > 1:
            request.retry_policy.max_attempts = attempts
            request.retry_policy.initial_delay_ms = delay
        session_id = self._connection.session.id
        with (
            keyed(request, self._receiver.run_of_message_in),
            self._creations.place(request) as place,
        ):
            response: pb.CreateTaskResponse = await query(
                self._connection,
                pb.UpstreamMessage(create_task=request),
                idempotent=True,
                place=place,
            )
        is_new = request.idempotency_key_drawn
        if is_new or response.notice_follows or response.status not in TERMINAL:
            self._tracker.created(response.task_id, 1)
            self._notices.recheck(session_id)
            if runs_here:
                self._assign_own(request, response)
        return response.task_id

    async def get(self, task_id: str) -> TaskInfo:
        """Returns a task that this client may read, or raises `NotFound`."""
        request = pb.TaskQuery(op=pb.TaskQuery.OP_TYPE_GET, task_id=_checked(task_id))
        task = (await self._read(request)).task
        has_results = RESULTS in self._connection.session.extensions
        return TaskInfo._decode(task, "" if has_results else UNSUPPORTED)

    async def wait(self, task_id: str) -> TaskInfo:
        """Waits until a task has ended, also across reconnects, and returns it with its result.

        A task that has failed or was cancelled raises nothing, so check its `status`. Cancelling
        the wait does not cancel the task.
        """
        return await self._notices.waits.wait(_checked(task_id), self.get)

    async def wait_all(self, task_ids: Iterable[str]) -> builtins.list[TaskInfo]:
        """Is `wait` for any number of tasks. It returns them in the order of their ids."""
        ids = check.texts("task_ids", task_ids, check.MAX_ID)
        return await self._notices.waits.wait_all(ids, self.get)

    async def list(
        self,
        *,
        workspace: str = "",
        type: str = "",
        statuses: Iterable[TaskStatus] = (),
        include_viewed: bool = False,
    ) -> AsyncIterator[TaskInfo]:
        """Iterates over the tasks that this client created or works on, newest first.

        With `include_viewed`, a user also gets the tasks that name her as their viewer.
        """
        names = check.texts("statuses", statuses, check.MAX_NAME)
        request = pb.TaskQuery(
            op=pb.TaskQuery.OP_TYPE_LIST,
            filter=pb.TaskFilter(
                workspace=check.text("workspace", workspace, check.MAX_ADDRESS),
                task_type=check.text("type", type, check.MAX_NAME),
                statuses=[check.choice("a status", name, STATUSES) for name in names],
                include_viewed=check.flag("include_viewed", include_viewed),
                omit_total_count=True,
            ),
        )
        while True:
            page = await self._read(request)
            for info in page.tasks:
                yield TaskInfo._decode(info)
            if not page.next_page_token:
                return
            request.filter.page_token = page.next_page_token

    async def claim(self, task_id: str) -> TaskInfo:
        """Begins an assigned or queued task. Only one of several concurrent claims succeeds.

        A client without a task handler gets a `TaskAssigned` notice for each task, and may get it
        again after a reconnect. Claim the task before you begin, and call `complete` or `fail` on
        every path. Stop when a `Progressed` notice says that the task has ended, is paused or is
        queued again. After a `TaskInherited` notice, claim and finish that task, or fail it.
        `Client.close` does not wait for these tasks.
        """
        self._served.early.pop(_checked(task_id), None)
        self._tracker.claiming += 1
        try:
            return await self._move(_Operation.OP_TYPE_CLAIM, task_id)
        finally:
            self._tracker.claiming -= 1

    async def complete(
        self, task_id: str, *, result: object = None, attempt: int | None = None
    ) -> TaskInfo:
        """Completes a task, after the outcomes of the earlier posts.

        The `result` is a JSON value of up to 256 KiB. Any other value raises an error, and leaves
        the task open.

        Pass the `attempt` of the assignment, so that a late result raises an error and does not end
        the next attempt. The default is the last attempt that this client has claimed.
        """
        encoded = encode_result(self._connection.session, result)
        await current_set(self._connection.loose_posts).wait()
        return await self._end_attempt(_Operation.OP_TYPE_COMPLETE, task_id, "", attempt, encoded)

    async def fail(
        self, task_id: str, reason: object = "", *, attempt: int | None = None
    ) -> TaskInfo:
        """Fails the attempt, and queues a task with attempts left. See `complete` for `attempt`."""
        return await self._end_attempt(_Operation.OP_TYPE_FAIL, task_id, reason, attempt)

    async def reject(self, task_id: str, reason: object = "") -> TaskInfo:
        """Declines an assigned task or launch. That of a pool goes to another worker."""
        return await self._end_attempt(_Operation.OP_TYPE_REJECT, task_id, reason)

    async def cancel(self, task_id: str, reason: object = "") -> TaskInfo:
        """Cancels a task, whatever its attempt, and notifies its worker.

        A task that has already ended stays as it is, and the result shows how it has ended.
        """
        with self._tracker.ending(_checked(task_id)):
            return await self._move(_Operation.OP_TYPE_CANCEL, task_id, reason)

    async def retry(self, task_id: str) -> TaskInfo:
        """Starts a new attempt of an ended task that this client created.

        The creator must still be allowed to send to the task's worker, as for a resume or a reply.
        It gets the notices of the new attempt only while it is connected, unless the task notifies
        it by message.
        """
        return await self._move(_Operation.OP_TYPE_RETRY, task_id)

    async def pause(self, task_id: str, reason: object = "") -> TaskInfo:
        """Pauses a task until `resume`, and notifies its worker."""
        return await self._move(_Operation.OP_TYPE_PAUSE, task_id, reason)

    async def resume(self, task_id: str) -> TaskInfo:
        """Resumes a paused or waiting task."""
        return await self._move(_Operation.OP_TYPE_RESUME, task_id)

    async def follow(self, task_id: str, *, descendants: bool = False) -> str:
        """Subscribes to `TaskChanged` notices, also across reconnects. Returns the subscription.

        A session may have 64 subscriptions. A subscription outlasts its task's end, because the
        task may be retried, so call `unfollow` when the task has ended.

        The notices begin with the last stored report, and a notice can arrive twice.
        """
        return await self._follows.follow(task_id, descendants)

    async def unfollow(self, subscription: str) -> None:
        """Ends a subscription of `follow`."""
        await self._follows.unfollow(subscription)

    def _assign_own(self, request: pb.CreateTaskRequest, response: pb.CreateTaskResponse) -> None:
        """Passes the creator's own task to its handler, because the gateway sends no assignment."""
        if response.status == "running" or response.assigned_to != self._served.worker.name:
            return  # A key has named an older task that has begun, or that has another worker.
        if response.task_id not in self._served.early:
            self._served.assigned(
                pb.TaskAssignment(
                    task_id=response.task_id,
                    attempt=1,
                    status=pb.TASK_STATUS_QUEUED,
                    payload=request.payload,
                    metadata=request.metadata,
                )
            )

    async def _report(self, frame: pb.UpstreamMessage) -> None:
        task_id, named = frame.progress.task_id, frame.progress.attempt
        current = self._tracker.attempt_of(task_id) or self._served.attempt_of(task_id)
        if 0 < named < current:
            raise NotFound(f"attempt {named} of the task has ended")
        self._served.early.pop(task_id, None)  # A report begins a task, as a claim does.
        await self._notices.reports.send(frame, named or current)

    async def _read(self, request: pb.TaskQuery) -> pb.TaskQueryResponse:
        frame = pb.UpstreamMessage(task_query=request)
        response: pb.TaskQueryResponse = await query(self._connection, frame, idempotent=True)
        return response

    async def _end_attempt(
        self,
        op: _Operation.OpType,
        task_id: str,
        reason: object,
        named: int | None = None,
        result: bytes = b"",
    ) -> TaskInfo:
        """Names the client's attempt, so that a late operation cannot end the next."""
        claimed = self._tracker.claim_of(_checked(task_id))
        default = 0 if op == _Operation.OP_TYPE_REJECT else claimed
        with self._tracker.ending(task_id, checked_attempt(named) or default) as attempt:
            if task_id in self._served.early and self._served.early[task_id].attempt == attempt:
                del self._served.early[task_id]
            return await self._move(op, task_id, reason, attempt, result)

    async def _move(
        self,
        op: _Operation.OpType,
        task_id: str,
        reason: object = "",
        attempt: int = 0,
        result: bytes = b"",
    ) -> TaskInfo:
        session = self._connection.session
        operation = _Operation(
            op=op,
            task_id=_checked(task_id),
            reason=check.diagnostic(reason),
            operation_id=str(uuid.uuid4()),
            attempt=attempt,
            result=result,
        )
        try:
            response: pb.TaskOperationResponse = await query(
                self._connection, pb.UpstreamMessage(task_op=operation), idempotent=True
            )
        finally:
            self._notices.recheck(session.id)
        task = response.task
        self._notices.reports.forget(task_id, State.of(task).last_ended)
        is_assigned = session.address and task.assigned_to == session.address and not task.call
        if op == _Operation.OP_TYPE_RETRY and not task.call:
            self._tracker.created(task_id, task.attempt)
        elif is_assigned and op in _KEEP_ASSIGNMENT and task_id not in self._served.tasks:
            self._tracker.note_assigned(task, claimed=op == _Operation.OP_TYPE_CLAIM)
        return TaskInfo._decode(task)


_KEEP_ASSIGNMENT = (_Operation.OP_TYPE_CLAIM, _Operation.OP_TYPE_PAUSE, _Operation.OP_TYPE_RESUME)


def _checked(task_id: str) -> str:
    return check.text("the task id", task_id, check.MAX_ID)


def _watchers(watchers: Iterable[str]) -> list[str]:
    names = check.texts("watchers", watchers, check.MAX_NAME)
    if len(names) > _MAX_WATCHERS:
        raise InvalidArgument(f"watchers has {len(names)} entries; the limit is {_MAX_WATCHERS}")
    return names


def _report_timeout_ms(seconds: float | None) -> int:
    if seconds is None:
        return 0
    is_number = isinstance(seconds, int | float) and not isinstance(seconds, bool)
    if not is_number or not 1 <= seconds <= _MAX_REPORT_TIMEOUT:
        raise InvalidArgument(f"report_timeout must be 1 to {_MAX_REPORT_TIMEOUT} seconds, or None")
    return check.milliseconds("report_timeout", seconds)


def _start_at_ms(at: datetime | None) -> int:
    """Rounds up, so that no task starts early. In the protocol, 0 means that there is no time."""
    if at is None:
        return 0
    if not isinstance(at, datetime) or at.utcoffset() is None:
        raise InvalidArgument("start_at must be a datetime with a time zone, or None")
    since_epoch = at - datetime.fromtimestamp(0, UTC)
    return max(math.ceil(since_epoch / timedelta(milliseconds=1)), 1)
