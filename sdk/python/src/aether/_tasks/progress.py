"""The progress reports that a client sends."""

from collections.abc import Mapping
from typing import Literal, TypedDict

from .. import proto as pb
from .._base import checks as check
from .._base.help import inherit_options
from .._calls.completion import checked_completion
from .._calls.progress import Progress, ProgressKind, Step
from ..errors import InvalidArgument

# Stored pickles can name this module for these classes.
__all__ = ["Progress", "ProgressKind", "Report", "Step", "build_report"]

_KINDS = {
    "": pb.PROGRESS_KIND_UNSPECIFIED,
    "chat": pb.PROGRESS_KIND_CHAT,
    "app": pb.PROGRESS_KIND_APP,
}


class ReportContent(TypedDict, total=False):
    """The keyword arguments of `TaskRun.report`.

    Attributes:
        state: A word for the task's present phase.
        summary: A line of text for the people who watch the task.
        completion: From 0 to 1.
        step: The step that the task has reached.
        recipient: One agent, task or window, or `us::USER`. The default is the task's creator, and
            either its viewer or the workspace. A handler's report reaches no other user.
        request_id: Passed on to the receivers.
        metadata: Text values that the receivers get with the report.
        kind: Marks the report as one for a chat or for an application's page.
    """

    state: str
    summary: str
    completion: float
    step: Step | None
    recipient: str
    request_id: str
    metadata: Mapping[str, str] | None
    kind: Literal["", "chat", "app"]


class Report(ReportContent, total=False):
    """The keyword arguments of `Client.report`.

    Attributes:
        task_id: A task that this principal works on.
        attempt: The attempt of that task. The gateway rejects the report if this attempt has ended.
            A report with an attempt counts as that of the task's handler.
    """

    task_id: str
    attempt: int | None


inherit_options(Report, ReportContent)


def checked_attempt(attempt: int | None) -> int:
    """Returns the attempt that the program has named, or 0."""
    return 0 if attempt is None else check.integer("attempt", attempt, 1, check.MAX_INT32)


def build_report(report: Report, max_payload: int) -> pb.UpstreamMessage:
    """Validates a report and returns its frame. It truncates the summary and the detail."""
    if unknown := report.keys() - Report.__optional_keys__:
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    limit = min(max(max_payload // 4, 2 * len(check.TRUNCATED)), check.MAX_REASON)
    frame = pb.ProgressReport(
        task_id=check.text("task_id", report.get("task_id", ""), check.MAX_ID),
        state=check.text("state", report.get("state", ""), check.MAX_NAME),
        summary=check.diagnostic(report.get("summary", ""), limit),
        completion=checked_completion(report.get("completion", 0)),
        recipient=check.text("recipient", report.get("recipient", ""), check.MAX_ADDRESS),
        request_id=check.text("request_id", report.get("request_id", ""), check.MAX_ID),
        metadata=check.mapping("metadata", report.get("metadata")),
        kind=check.choice("kind", report.get("kind", ""), _KINDS),
        attempt=checked_attempt(report.get("attempt")),
    )
    if frame.attempt and not frame.task_id:
        raise InvalidArgument("attempt needs a task_id")
    if (step := report.get("step")) is not None:
        frame.step.name = check.text("the step's name", step.name, max_payload)
        frame.step.detail = check.diagnostic(step.detail, limit)
        frame.step.step_type = check.text("the step's type", step.type, max_payload)
        frame.step.sequence = check.integer("the step's number", step.number, 0, check.MAX_INT32)
        frame.step.total_steps = check.integer("the step's total", step.total, 0, check.MAX_INT32)
    check.size("the report", frame.ByteSize(), max_payload)
    return pb.UpstreamMessage(progress=frame)
