"""Keeps a clean-up from running before the retry of the work that it follows.

A clean-up in `finally` would release a lock or delete a sandbox that the retry still needs. So
while an error passes that may lead to a retry, a clean-up raises that error and does not begin.
If the handler then goes on after all, the run ends, and its replay performs the clean-up.
"""

from typing import TYPE_CHECKING

from .. import proto as pb
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from . import identity
from .clauses import passing_error
from .operation import Operation
from .order import MAX_REPEATS, RESULT, Entry, type_of

if TYPE_CHECKING:
    from .run import Run


class Deferral:
    """The deferred clean-ups of one run. After the first, it begins and hands out nothing."""

    def __init__(self, *, attempts_remain: bool) -> None:
        self.attempts_remain = attempts_remain
        self.place = ""
        """The id of the entry that would tell a replay not to defer here, or empty."""
        self.revoked = False
        self._performed: BaseException | None = None
        """The error whose clean-ups take place."""

    def intercept(self, run: "Run", operation: Operation) -> None:
        """Precedes each operation. It raises the passing error in place of a clean-up."""
        if self.revoked:
            return
        thread = identity.thread.get()
        error = thread.passing if thread else passing_error()
        if not isinstance(error, Exception) or error is self._performed:
            if self.revoke(run):
                run.waits.drain()
            return
        order = run.order
        place = (
            self.place or f"cleanup:{order.attempt + order.repeats.total()}#{len(order.entries)}"
        )
        is_due = operation.id in order.begins or place in order.results
        if self.place or (not is_due and _is_alone(run) and self._may_retry(run, error)):
            self.place = place
            raise error
        self._performed = error

    def revoke(self, run: "Run") -> bool:
        """Notes that no retry follows. Returns whether a replay must perform a clean-up."""
        if self.place and not self.revoked:
            self.revoked = True
            run.log.append(Entry(kind=RESULT, id=self.place, result=pb.JournalResult()))
        return self.revoked

    def _may_retry(self, run: "Run", error: Exception) -> bool:
        failed, raised = run.failures.within(error), leaves(error)
        repeatable = failed & {entry.id for entry in run.order.tail()}
        if (failed and not repeatable) or any(isinstance(leaf, Drop) for leaf in raised):
            return False
        may_sleep = any(run.order.repeats[op_id] < MAX_REPEATS for op_id in repeatable)
        return self.attempts_remain or (
            may_sleep and all(isinstance(e, RetryAfter) for e in raised)
        )


def _is_alone(run: "Run") -> bool:
    """Whether the run has caught up, and no other branch waits for an outcome."""
    caught_up = run.replay is None or run.replay.expected(quiet=False) is None
    return caught_up and all(type_of(op_id) == "timeout" for op_id in run.open)
