"""Decides whether a handler's exception holds its call, instead of failing it."""

from .. import proto as pb
from .._base import checks as check
from .._journal.operation import failed_within
from .._journal.order import ABANDON, END, UNSTORABLE, Entry, type_of
from .._journal.run import Run
from .._messages.failure import leaves
from .._messages.message import Drop
from ..errors import CallFailed, QuestionExpired
from .failure import traceback_of


class HoldCall(Exception):
    """An adapter raises it to hold its call: until other code arrives, or `until_retry`."""

    def __init__(self, description: str, *, until_retry: bool = False) -> None:
        super().__init__(description)
        self.until_retry = until_retry


def report_of(run: Run, error: BaseException) -> pb.HoldReport | None:
    """Returns the hold for the exception of a run that has repeated its journal, if any."""
    if wanted := [leaf for leaf in leaves(error) if isinstance(leaf, HoldCall)]:
        return pb.HoldReport(
            description=check.diagnostic(wanted[0]),
            traceback=traceback_of(error),
            until_retry=any(hold.until_retry for hold in wanted),
        )
    has_waited = run.has_wait or run.follows_approval
    if not (run.shared.holds_errors and run.strict and has_waited) or run.attempts_remain:
        return None
    failures = [entry for entry in run.order.tail() if run.order.is_failure(entry)]
    causes = failed_within(run.errors, error)
    if not all(_can_retry(run, op_id, failures) for op_id in causes):
        return None
    if any(isinstance(leaf, Drop) for leaf in leaves(error)) or (
        not causes and _is_outcome(run, error)
    ):
        return None
    # Such a step has no ABANDON yet, so each try of the held call would run it again.
    interrupted = any(type_of(o.id) == "step" and o.cancelled and o.task for o in run.open.values())
    return pb.HoldReport(
        description=check.diagnostic(f"the handler raises {check.describe(error)}"),
        traceback=traceback_of(error),
        until_retry=bool(causes) or interrupted,
        has_failure=any(_needs_retry(run, entry) for entry in failures),
    )


def _is_outcome(run: Run, error: BaseException) -> bool:
    """Whether an exception or its cause is a regular end of the call, which no deploy mends."""
    outcomes: tuple[type[BaseException], ...] = (QuestionExpired, CallFailed)
    if any(e.kind == END and type_of(e.id) == "timeout" for e in run.order.entries):
        outcomes += (TimeoutError,)
    return any(isinstance(e, outcomes) for leaf in leaves(error) for e in (leaf, leaf.__cause__))


def _can_retry(run: Run, op_id: str, failures: list[Entry]) -> bool:
    """Whether an operation is a step whose failure is not final."""
    if type_of(op_id) != "step" or run.order.results[op_id].error.code == UNSTORABLE:
        return False
    return any(entry.id == op_id for entry in failures)


def _needs_retry(run: Run, failure: Entry) -> bool:
    """Whether a step was interrupted, or an operation has an error. An expiry is no error."""
    if failure.kind == ABANDON:
        return type_of(failure.id) == "step"
    return run.order.results[failure.id].HasField("error")
