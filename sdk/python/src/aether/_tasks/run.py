"""One run of a task handler, and the operation that reports its result."""

import asyncio
import json
import math
import uuid
from collections.abc import Awaitable, Callable, Mapping
from typing import Any, TypeAlias, Unpack

from .. import proto as pb
from .._base import checks as check
from .._base import trace, work
from .._base.exits import Containment
from .._base.posts import WorkPosts
from .._base.threads import handling
from .._calls.completion import clamped_completion
from .._calls.taskinfo import TaskInfo
from .._connection.connection import Connection
from .._connection.query import query
from .._messages.acks import Verdict
from .._messages.failure import is_unhandled, settlement_of
from .._worker.failure import describe_failure
from ..errors import AetherError, TurnEnded
from .keptreports import KeptReports
from .progress import Progress, Report, ReportContent, build_report
from .results import encode_result

TaskHandler: TypeAlias = Callable[["TaskRun"], Awaitable[object]]


class TaskRunFields:
    """The task that a handler runs.

    Attributes:
        creator: The identity that created the task.
        roles: The roles with which a user created the task, verified by the gateway.
        attempt: Counts from 1. A resumed task runs again in the same attempt.
        last_report: The last stored report of an earlier attempt, or of the run before a pause.
            The gateway stores a report within about a second, so the work may have come further.
    """

    def __init__(self, info: TaskInfo, payload: bytes, roles: tuple[str, ...] = ()) -> None:
        self._info = info
        self.id: str = info.id
        self.type: str = info.type
        self.workspace: str = info.workspace
        self.payload: bytes = payload
        self.metadata: Mapping[str, str] = info.metadata
        self.creator: str = info.creator
        self.roles: tuple[str, ...] = roles
        self.attempt: int = info.attempt
        self.last_report: Progress | None = info.last_report

    def json(self) -> Any:
        """Parses the payload as JSON."""
        return json.loads(self.payload)

    def __repr__(self) -> str:
        return f"<TaskRun {self.id}>"


class TaskRun(TaskRunFields):
    """One run of the handler of `Client.serve_tasks`.

    Its methods apply only to its own attempt. They raise `TurnEnded` once the handler has been
    cancelled or has returned.
    """

    def __init__(
        self,
        info: TaskInfo,
        payload: bytes,
        connection: Connection,
        reports: KeptReports,
        roles: tuple[str, ...] = (),
        *,
        pooled: bool = False,
    ) -> None:
        super().__init__(info, payload, roles)
        self._pooled = pooled
        self._connection = connection
        self._reports = reports
        self._cancelled = False
        self._returned = False
        self._result: pb.TaskOperation | None = None
        self._handling: asyncio.Task[None] | None = None

    @property
    def cancelled(self) -> bool:
        """The task was cancelled, paused, timed out or lost, or the client has closed."""
        return self._cancelled

    async def report(self, **content: Unpack[ReportContent]) -> None:
        """Reports the task's progress, as `Client.report` does. It clamps `completion`."""
        self._require_running()
        content["completion"] = clamped_completion(self._connection, content.get("completion", 0))
        report = Report(task_id=self._info.id, attempt=self._info.attempt, **content)
        frame = build_report(report, self._connection.session.max_payload)
        await self._reports.send(frame, self._info.attempt)

    async def fail(self, reason: object = "") -> None:
        """Fails the attempt with a reason that the setting `tasks.hide_errors` does not hide.

        The handler should then return, and its outcome is ignored.
        """
        self._require_running()
        self._result = failure(self._info.id, self._info.attempt, reason)
        await operate(self._connection, self._result)

    def _require_running(self) -> None:
        if self._cancelled or self._returned:
            raise TurnEnded("this run of the task has ended")

    def _start(self, handler: TaskHandler, traceparent: str) -> asyncio.Task[None]:
        self._handling = asyncio.create_task(self._handle(handler, traceparent))
        return self._handling

    def _cancel(self) -> None:
        if self._handling is not None and not self._cancelled and not self._returned:
            self._cancelled = True
            self._handling.cancel()

    async def _handle(self, handler: TaskHandler, traceparent: str) -> None:
        handling.set(self._connection)
        trace.enter(traceparent)
        work.current.set(work.WorkRun(self._info.id))
        result = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_COMPLETE, task_id=self._info.id, attempt=self._info.attempt
        )
        try:
            with Containment():
                async with WorkPosts(self._connection.loose_posts):
                    value = await handler(self)
            self._add_value(result, value)
        except BaseException as error:
            if self._connection.is_interruption(error):
                raise
            if not self._cancelled:
                result = self._failure_of(error)
        finally:
            self._returned = True
        # A reason from `fail` stays, because `fail` may have been interrupted before it was sent.
        self._result = self._result or result

    def _add_value(self, completion: pb.TaskOperation, value: object) -> None:
        """A handler may return anything, so a value that cannot be a result fails nothing."""
        try:
            completion.result = encode_result(self._connection.session, value)
        except AetherError as error:
            completion.result_error = f"{error.code}: {check.diagnostic(error.message)}"

    def _failure_of(self, error: BaseException) -> pb.TaskOperation:
        settlement = settlement_of(error, self._info.attempt, self)
        operation = failure(self._info.id, self._info.attempt, settlement.reason)
        operation.final = settlement.verdict is Verdict.DROPPED
        operation.retry_after_ms = math.ceil(settlement.delay * 1000)
        describe_failure(operation, error)
        if self._pooled and is_unhandled(error):
            operation.final, operation.failure.unhandled = False, True
        return operation


def failure(task_id: str, attempt: int, reason: object) -> pb.TaskOperation:
    return pb.TaskOperation(
        op=pb.TaskOperation.OP_TYPE_FAIL,
        task_id=task_id,
        attempt=attempt,
        reason=check.diagnostic(reason),
    )


async def operate(connection: Connection, operation: pb.TaskOperation) -> pb.TaskInfo:
    """Applies an operation once, across reconnects, outages and throttling."""
    frame = pb.UpstreamMessage(task_op=operation)
    frame.task_op.operation_id = str(uuid.uuid4())
    response: pb.TaskOperationResponse = await query(
        connection, frame, idempotent=True, patient=True
    )
    return response.task
