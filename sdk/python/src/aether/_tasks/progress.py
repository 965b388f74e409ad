"""Progress reports."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, Self, TypeAlias, TypedDict

from .. import proto as pb
from .._base import checks as check
from .._base.time import from_milliseconds

ProgressKind: TypeAlias = Literal["", "chat", "app", "task"]

_KINDS = {
    "": pb.PROGRESS_KIND_UNSPECIFIED,
    "chat": pb.PROGRESS_KIND_CHAT,
    "app": pb.PROGRESS_KIND_APP,
}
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


class Report(TypedDict, total=False):
    """The keyword arguments of `Client.report`."""

    task_id: str
    """A task that this principal works on."""
    state: str
    summary: str
    completion: float
    """From 0 to 1."""
    step: Step | None
    recipient: str
    """One agent, task or window, or `us::USER`. The default is the whole workspace."""
    request_id: str
    """Passed on to the receivers."""
    metadata: Mapping[str, str] | None
    kind: Literal["", "chat", "app"]


@dataclass(frozen=True, slots=True)
class Progress:
    """A received report. The kind `task` marks the gateway's own updates about a task."""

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

    @classmethod
    def _decode(cls, update: pb.ProgressUpdate) -> Self:
        s = update.step
        step = Step(s.name, s.detail, s.step_type, s.sequence, s.total_steps)
        return cls(
            task_id=update.task_id,
            state=update.state,
            summary=update.summary,
            completion=update.completion,
            step=step if update.HasField("step") else None,
            recipient=update.recipient,
            request_id=update.request_id,
            metadata=dict(update.metadata),
            kind=_KIND_NAMES.get(update.kind, ""),
            source=update.source,
            workspace=update.workspace,
            id=update.message_id,
            time=from_milliseconds(update.timestamp_ms),
        )


def build_report(report: Report, max_payload: int) -> pb.UpstreamMessage:
    """Validates a report and returns its frame. It truncates the summary and the detail."""
    if unknown := report.keys() - Report.__optional_keys__:
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    limit = min(max(max_payload // 4, 2 * len(check.TRUNCATED)), check.MAX_REASON)
    frame = pb.ProgressReport(
        task_id=check.text("task_id", report.get("task_id", ""), check.MAX_ID),
        state=check.text("state", report.get("state", ""), check.MAX_NAME),
        summary=check.diagnostic(report.get("summary", ""), limit),
        completion=check.number("completion", report.get("completion", 0), 1),
        recipient=check.text("recipient", report.get("recipient", ""), check.MAX_ADDRESS),
        request_id=check.text("request_id", report.get("request_id", ""), check.MAX_ID),
        metadata=check.mapping("metadata", report.get("metadata")),
        kind=check.choice("kind", report.get("kind", ""), _KINDS),
    )
    if (step := report.get("step")) is not None:
        frame.step.name = check.text("the step's name", step.name, max_payload)
        frame.step.detail = check.diagnostic(step.detail, limit)
        frame.step.step_type = check.text("the step's type", step.type, max_payload)
        frame.step.sequence = check.integer("the step's number", step.number, 0, check.MAX_INT32)
        frame.step.total_steps = check.integer("the step's total", step.total, 0, check.MAX_INT32)
    check.size("the report", frame.ByteSize(), max_payload)
    return pb.UpstreamMessage(progress=frame)
