"""The progress reports that a client receives."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, Self, TypeAlias

from .. import proto as pb
from .._base.pickles import loads_older_pickles
from .._base.time import from_milliseconds

ProgressKind: TypeAlias = Literal["", "chat", "app", "task"]

_KIND_NAMES: dict[int, ProgressKind] = {
    pb.PROGRESS_KIND_CHAT: "chat",
    pb.PROGRESS_KIND_APP: "app",
    pb.PROGRESS_KIND_TASK: "task",
}


@dataclass(frozen=True, slots=True)
class Step:
    """The current step of the work: step `number` of `total`."""

    name: str = ""
    detail: str = ""
    type: str = ""
    number: int = 0
    total: int = 0


def _step_of(report: pb.ProgressUpdate | pb.TaskProgressEvent) -> Step | None:
    if not report.HasField("step"):
        return None
    s = report.step
    return Step(s.name, s.detail, s.step_type, s.sequence, s.total_steps)


@loads_older_pickles
@dataclass(frozen=True, slots=True)
class Progress:
    """A received report. The kind `task` marks the gateway's own updates about a task.

    Attributes:
        age: How many seconds old the report was when the gateway sent it. Only
            `TaskInfo.last_report` and `TaskChanged.progress` have it, and `attempt`.
        attempt: The attempt that made the report.
    """

    task_id: str = ""
    state: str = ""
    summary: str = ""
    completion: float = 0
    step: Step | None = None
    recipient: str = ""
    request_id: str = ""
    metadata: Mapping[str, str] = field(default_factory=dict)
    kind: ProgressKind = ""
    source: str = ""
    workspace: str = ""
    id: str = ""
    time: datetime | None = None
    age: float = 0
    attempt: int = 0

    @classmethod
    def _decode(cls, update: pb.ProgressUpdate) -> Self:
        return cls(
            task_id=update.task_id,
            state=update.state,
            summary=update.summary,
            completion=update.completion,
            step=_step_of(update),
            recipient=update.recipient,
            request_id=update.request_id,
            metadata=dict(update.metadata),
            kind=_KIND_NAMES.get(update.kind, ""),
            source=update.source,
            workspace=update.workspace,
            id=update.message_id,
            time=from_milliseconds(update.timestamp_ms),
        )

    @classmethod
    def _decode_kept(cls, task_id: str, workspace: str, event: pb.TaskProgressEvent) -> Self:
        return cls(
            task_id=task_id,
            workspace=workspace,
            state=event.state,
            summary=event.message,
            completion=event.progress,
            step=_step_of(event),
            metadata=dict(event.metadata),
            source=event.source,
            time=from_milliseconds(event.at_ms),
            age=event.age_ms / 1000,
            attempt=event.attempt,
        )
