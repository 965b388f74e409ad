"""Describes a handler's exception to its two readers: the caller and the operators."""

import os
import traceback

from .. import proto as pb
from .._base import checks as check
from .._messages.failure import is_chosen, leaves
from .._messages.message import Drop, RetryAfter
from ..errors import CallFailed, StepFailed

_FRAME = 'File "'
_OWN_FRAME = _FRAME + os.path.dirname(os.path.dirname(__file__)) + os.sep


def describe_failure(operation: pb.TaskOperation, error: BaseException) -> None:
    """Completes the operation with which `error` fails an attempt."""
    raised = leaves(error)
    operation.failure.traceback = traceback_of(error)
    drops = [leaf for leaf in raised if isinstance(leaf, Drop)]
    operation.failure.chosen = bool(drops) and is_chosen(drops[0])
    if not any(isinstance(leaf, Drop | RetryAfter) for leaf in raised):
        operation.reason = _cause(error)


def _cause(error: BaseException) -> str:
    """The caller's own error says that a call has failed, so a step or a child adds no code."""
    raised = leaves(error)
    if not any(isinstance(leaf, CallFailed | StepFailed) for leaf in raised):
        return check.describe(error)
    causes = (
        leaf.message if isinstance(leaf, CallFailed | StepFailed) else check.describe(leaf)
        for leaf in raised
    )
    return check.diagnostic("; ".join(causes))


def traceback_of(error: BaseException) -> str:
    """Keeps both ends of a long traceback: the first cause, and the line that failed last."""
    try:
        parts = traceback.format_exception(error)
    except Exception:  # The exception's own attributes can raise.
        parts = traceback.format_tb(error.__traceback__)
    half = check.MAX_REASON // 2
    # A huge message must not displace the frames.
    text = "".join(check.diagnostic(part, half // 2) for part in _without_own_frames(parts))
    encoded = text.encode()
    if len(encoded) <= check.MAX_REASON:
        return text
    return check.diagnostic(text, half - 1) + "\n" + encoded[-half:].decode(errors="ignore")


def _without_own_frames(parts: list[str]) -> list[str]:
    """Drops the SDK's frames, except one that has raised, so that the program's stand out."""
    starts = [part.lstrip(" |") for part in parts] + [""]
    return [
        part
        for i, part in enumerate(parts)
        if not (starts[i].startswith(_OWN_FRAME) and starts[i + 1].startswith(_FRAME))
    ]
