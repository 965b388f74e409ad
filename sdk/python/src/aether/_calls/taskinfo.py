"""A task as its creator and its worker see it."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Literal, Self, TypeAlias, cast

from .. import proto as pb
from .._base.pickles import loads_older_pickles
from .._base.time import from_milliseconds, from_seconds
from .._connection.status import from_text
from .progress import Progress

TaskStatus: TypeAlias = Literal[
    "queued",
    "running",
    "completed",
    "failed",
    "cancelled",
    "rejected",
    "waiting_input",
    "waiting_authority",
    "waiting_dependency",
    "hibernated",
    "unknown",
]

STATUSES: dict[str, pb.TaskStatus] = {
    "queued": pb.TASK_STATUS_QUEUED,
    "running": pb.TASK_STATUS_RUNNING,
    "completed": pb.TASK_STATUS_COMPLETED,
    "failed": pb.TASK_STATUS_FAILED,
    "cancelled": pb.TASK_STATUS_CANCELLED,
    "rejected": pb.TASK_STATUS_REJECTED,
    "waiting_input": pb.TASK_STATUS_WAITING_INPUT,
    "waiting_authority": pb.TASK_STATUS_WAITING_AUTHORITY,
    "waiting_dependency": pb.TASK_STATUS_WAITING_DEPENDENCY,
    "hibernated": pb.TASK_STATUS_HIBERNATED,
}
_NAMES = {number: cast(TaskStatus, name) for name, number in STATUSES.items()}

MAX_ATTEMPTS = 100

_NOT_READ = "ERR_INVALID_ARGUMENT: only get, wait and wait_all return the result of a task"

TERMINAL = frozenset({"completed", "failed", "cancelled", "rejected"})
WAITING = frozenset({"waiting_input", "waiting_authority", "waiting_dependency", "hibernated"})


def status_of(status: pb.TaskStatus) -> TaskStatus:
    return _NAMES.get(status, "unknown")


@loads_older_pickles
@dataclass(frozen=True, slots=True)
class TaskInfo:
    """The state of a task. Its times have a precision of one second.

    Attributes:
        worker: The identity that works on it, or "".
        reason: Why it failed or was cancelled.
        queue_reason: Why a queued call or task has not started, or that a call waits for room.
        user: The user at the root of a call's tree, or "".
        deadline: When a call fails unless it has ended.
        held: The call waits for a fix of its agent. Its status changes while a handler tries it.
        report_timeout: As in `Tasks.create`.
        last_report: The last report without a recipient, of any attempt. If there is none, the
            worker and the recipient get the last report with a recipient. `Tasks.get` and
            `Tasks.list` return it. The gateway stores a report within about a second.
        viewer: As in `Tasks.create`.
        notify: As in `Tasks.create`.
        start_at: As in `Tasks.create`.
        watchers: As in `Tasks.create`. The viewer and the watchers do not get them.
    """

    id: str
    type: str
    workspace: str
    status: TaskStatus
    worker: str
    creator: str
    attempt: int
    max_attempts: int
    reason: str
    metadata: Mapping[str, str]
    context_id: str
    created: datetime | None
    started: datetime | None
    ended: datetime | None
    queue_reason: str = ""
    user: str = ""
    end_user: str = ""
    deadline: datetime | None = None
    held: bool = False
    report_timeout: float | None = None
    last_report: Progress | None = None
    viewer: str = ""
    notify: bool = False
    start_at: datetime | None = None
    watchers: tuple[str, ...] = ()
    _result: bytes = field(default=b"", repr=False, compare=False)
    _result_error: str = field(default="", repr=False, compare=False)

    @property
    def result(self) -> Any:
        """The result of a completed task.

        It is None if the task has not completed or has no result, and for a viewer or a watcher.

        A task also completes without its result if the storage quota is full.

        Raises:
            AetherError: The task has completed without the result that its worker gave, for this
                cause. Only `Tasks.get`, `Tasks.wait` and `Tasks.wait_all` read the result, so a
                completed task of a list raises too.
        """
        if self._result_error:
            raise from_text(self._result_error)
        return json.loads(self._result) if self._result else None

    @property
    def terminal(self) -> bool:
        """Whether the task has ended. Only a retry reopens it."""
        return self.status in TERMINAL

    @classmethod
    def _decode(cls, info: pb.TaskInfo, unknown_result: str = _NOT_READ) -> Self:
        """`unknown_result` says why the response has no results, or is "" if it has them."""
        has_completed = info.status == pb.TASK_STATUS_COMPLETED and not info.call
        last_report = None
        if info.HasField("last_report"):
            last_report = Progress._decode_kept(info.task_id, info.workspace, info.last_report)
        return cls(
            id=info.task_id,
            type=info.task_type,
            workspace=info.workspace,
            status=status_of(info.status),
            worker=info.assigned_to,
            creator=info.creator_actor_id,
            attempt=info.attempt,
            max_attempts=info.max_attempts,
            reason=info.error,
            metadata=dict(info.metadata),
            context_id=info.context_id,
            created=from_seconds(info.created_at),
            started=from_seconds(info.started_at),
            ended=from_seconds(info.completed_at),
            queue_reason=info.queue_reason,
            user=info.user,
            end_user=info.end_user,
            deadline=from_milliseconds(info.deadline_at_ms),
            held=info.held,
            report_timeout=info.report_timeout_ms / 1000 or None,
            last_report=last_report,
            viewer=info.viewer,
            notify=info.notify,
            start_at=from_milliseconds(info.start_at_ms),
            watchers=tuple(info.watchers),
            _result=info.result,
            _result_error=info.result_error or (unknown_result if has_completed else ""),
        )
