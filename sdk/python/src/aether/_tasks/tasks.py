"""Creates tasks, reads them, and moves them through their life cycle."""

import uuid
from collections.abc import AsyncIterator, Iterable, Mapping

from .. import proto as pb
from .._base import checks as check
from .._calls.emptyoptions import warn_if_empty
from .._calls.enduser import OMITTED
from .._calls.taskinfo import MAX_ATTEMPTS, STATUSES, TERMINAL, TaskInfo, TaskStatus
from .._connection.connection import Connection
from .._connection.query import query
from .._connection.session import REPORTS, TASKS
from ..errors import InvalidArgument
from .follows import Follows
from .tasknotices import TaskNotices

_Operation = pb.TaskOperation
_MAX_REPORT_TIMEOUT = 7 * 24 * 3600


class Tasks:
    """The task operations of a client, as `Client.tasks`.

    Each operation waits for a connection, and is retried idempotently until it is cancelled.
    A reason is never rejected: the SDK repairs it and truncates it to 16 KiB.
    """

    def __init__(self, connection: Connection, notices: TaskNotices, follows: Follows) -> None:
        self._connection = connection
        self._notices = notices
        self._tracker = notices.tracker
        self._follows = follows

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
    ) -> str:
        """Creates a task and returns its id. The creator gets `Progressed` notices about it.

        Args:
            target: The identity that runs the task.
            pool: The implementation whose workers run it. With neither, the creator runs it.
            workspace: Required if the creator has no workspace.
            key: An idempotency key. A retry with the same key returns the first task.
            backoff: The seconds before the second attempt, 1 by default. It then doubles.
            launch_params: Override the launch parameters of a target that is launched on demand.
            separate_launch: Launch an offline target with a task of its own, so that the end of
                this task leaves the target's session open.
            report_timeout: Fail a running attempt whose worker does not `report` on the task for
                this many seconds. The range is one second to seven days. The worker gets a
                `Progressed` notice, and the next attempt prefers another worker. It needs
                `gateway migrate finalize`.
        """
        warn_if_empty(self._connection, "tasks.create", key=key)
        if target and pool:
            raise InvalidArgument("a task has a target or a pool, not both")
        request = pb.CreateTaskRequest(
            payload=check.payload("the payload", payload, self._connection.session.max_payload),
            target_agent_id=check.text("target", target, check.MAX_ADDRESS),
            target_implementation=check.text("pool", pool, check.MAX_NAME),
            task_type=check.text("type", type, check.MAX_NAME),
            metadata=check.mapping("metadata", metadata),
            workspace=check.text("workspace", workspace, check.MAX_ADDRESS),
            idempotency_key=check.text("key", key, check.MAX_NAME) or str(uuid.uuid4()),
            launch_param_overrides=check.mapping("launch_params", launch_params),
            separate_launch=bool(separate_launch),
            report_timeout_ms=_report_timeout_ms(report_timeout),
        )
        if target:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_TARGETED
        elif pool:
            request.assignment_mode = pb.TASK_ASSIGNMENT_MODE_POOL
        delay = check.milliseconds("backoff", backoff)
        if check.integer("attempts", attempts, 1, MAX_ATTEMPTS) > 1:
            request.retry_policy.max_attempts = attempts
            request.retry_policy.initial_delay_ms = delay
        requires = TASKS if separate_launch else ""
        session_id = self._connection.session.id
        response: pb.CreateTaskResponse = await query(
            self._connection,
            pb.UpstreamMessage(create_task=request),
            idempotent=TASKS,
            requires=REPORTS if request.report_timeout_ms else requires,
        )
        if not key or response.status not in TERMINAL:
            self._tracker.created(response.task_id, 1)
            self._notices.recheck(session_id)
        return response.task_id

    async def get(self, task_id: str) -> TaskInfo:
        """Returns a task that this client created or works on, or raises `NotFound`."""
        request = pb.TaskQuery(op=pb.TaskQuery.OP_TYPE_GET, task_id=_checked(task_id))
        return TaskInfo._decode((await self._read(request)).task)

    async def list(
        self, *, workspace: str = "", type: str = "", statuses: Iterable[TaskStatus] = ()
    ) -> AsyncIterator[TaskInfo]:
        """Iterates over the tasks that this client created or works on, newest first."""
        names = check.texts("statuses", statuses, check.MAX_NAME)
        request = pb.TaskQuery(
            op=pb.TaskQuery.OP_TYPE_LIST,
            filter=pb.TaskFilter(
                workspace=check.text("workspace", workspace, check.MAX_ADDRESS),
                task_type=check.text("type", type, check.MAX_NAME),
                statuses=[check.choice("a status", name, STATUSES) for name in names],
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
        """Begins an assigned or queued task. Only one of several concurrent claims succeeds."""
        return await self._move(_Operation.OP_TYPE_CLAIM, task_id)

    async def complete(self, task_id: str) -> TaskInfo:
        """Completes a task."""
        return await self._end_attempt(_Operation.OP_TYPE_COMPLETE, task_id, "")

    async def fail(self, task_id: str, reason: object = "") -> TaskInfo:
        """Fails the attempt. A task with attempts left is queued again."""
        return await self._end_attempt(_Operation.OP_TYPE_FAIL, task_id, reason)

    async def reject(self, task_id: str, reason: object = "") -> TaskInfo:
        """Declines an assigned task or launch. That of a pool goes to another worker."""
        return await self._end_attempt(_Operation.OP_TYPE_REJECT, task_id, reason)

    async def cancel(self, task_id: str, reason: object = "") -> TaskInfo:
        """Cancels a task, whatever its attempt, and notifies its worker."""
        with self._tracker.ending(_checked(task_id)):
            return await self._move(_Operation.OP_TYPE_CANCEL, task_id, reason)

    async def retry(self, task_id: str) -> TaskInfo:
        """Starts a new attempt of an ended task that this client created."""
        return await self._move(_Operation.OP_TYPE_RETRY, task_id)

    async def pause(self, task_id: str, reason: object = "") -> TaskInfo:
        """Pauses a task until `resume`, and notifies its worker."""
        return await self._move(_Operation.OP_TYPE_PAUSE, task_id, reason)

    async def resume(self, task_id: str) -> TaskInfo:
        """Resumes a paused or waiting task."""
        return await self._move(_Operation.OP_TYPE_RESUME, task_id)

    async def follow(self, task_id: str, *, descendants: bool = False) -> str:
        """Subscribes to `TaskChanged` notices, also across reconnects. Returns the subscription."""
        return await self._follows.follow(task_id, descendants)

    async def unfollow(self, subscription: str) -> None:
        """Ends a subscription of `follow`."""
        await self._follows.unfollow(subscription)

    async def _read(self, request: pb.TaskQuery) -> pb.TaskQueryResponse:
        frame = pb.UpstreamMessage(task_query=request)
        response: pb.TaskQueryResponse = await query(self._connection, frame, idempotent=True)
        return response

    async def _end_attempt(self, op: _Operation.OpType, task_id: str, reason: object) -> TaskInfo:
        """Names the client's assigned attempt, so that a late operation cannot end the next."""
        with self._tracker.ending(_checked(task_id)) as attempt:
            return await self._move(op, task_id, reason, attempt)

    async def _move(
        self, op: _Operation.OpType, task_id: str, reason: object = "", attempt: int = 0
    ) -> TaskInfo:
        session = self._connection.session
        operation = _Operation(
            op=op,
            task_id=_checked(task_id),
            reason=check.diagnostic(reason),
            operation_id=str(uuid.uuid4()),
            attempt=attempt,
        )
        try:
            response: pb.TaskOperationResponse = await query(
                self._connection, pb.UpstreamMessage(task_op=operation), idempotent=TASKS
            )
        finally:
            self._notices.recheck(session.id)
        task = response.task
        is_assigned = session.address and task.assigned_to == session.address and not task.call
        if op == _Operation.OP_TYPE_RETRY and not task.call:
            self._tracker.created(task_id, task.attempt)
        elif is_assigned and op in _KEEP_ASSIGNMENT:
            self._tracker.note_assigned(task)
        return TaskInfo._decode(task)


_KEEP_ASSIGNMENT = (_Operation.OP_TYPE_CLAIM, _Operation.OP_TYPE_PAUSE, _Operation.OP_TYPE_RESUME)


def _checked(task_id: str) -> str:
    return check.text("the task id", task_id, check.MAX_ID)


def _report_timeout_ms(seconds: float | None) -> int:
    if seconds is None:
        return 0
    is_number = isinstance(seconds, int | float) and not isinstance(seconds, bool)
    if not is_number or not 1 <= seconds <= _MAX_REPORT_TIMEOUT:
        raise InvalidArgument(f"report_timeout must be 1 to {_MAX_REPORT_TIMEOUT} seconds, or None")
    return check.milliseconds("report_timeout", seconds)
