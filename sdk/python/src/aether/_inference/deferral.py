"""Keeps a clean-up from running before the retry of the work that it follows.

A clean-up in `finally` would release a lock or delete a sandbox that the retry still needs. So if
the passing error would leave the handler and lead to a retry, the turn ends before the clean-up.
"""

import asyncio

from .._base.taskorder import OrderedTask
from .._journal import identity
from .._journal.operation import failed_within
from .._journal.order import MAX_REPEATS, UNSTORABLE
from .._journal.run import Run
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from .clauses import is_cleanup
from .failures import Failures
from .passing import Passing, capture
from .unwinding import predict


def error_to_retry(run: Run, failures: Failures) -> BaseException | None:
    """Precedes a new operation. If that is a clean-up that must wait, returns the passing error."""
    thread, task = identity.thread.get(), asyncio.current_task()
    inherited = task.passing if isinstance(task, OrderedTask) else None
    passing = thread.passing if thread else capture() or inherited
    # A running step may depend on what follows the clean-up, so the run could wait for ever.
    if not isinstance(passing, Passing) or run.work.busy or not is_cleanup(passing):
        return None
    prediction = predict(passing)
    if prediction is None:
        return None
    error = prediction.failure
    failed, raised = failed_within(run.errors, error), leaves(error)
    leaving = [leaf for sample in prediction.leaving for leaf in leaves(sample)]
    if any(isinstance(leaf, Drop) or not isinstance(leaf, Exception) for leaf in raised + leaving):
        return None
    if not all(_is_repeatable(run, failures, op_id) for op_id in failed):
        return None
    # Only a step's own RetryAfter leads to a retry without an attempt.
    asks_to_wait = all(
        isinstance(leaf, RetryAfter) and failures.has_raised(leaf) for leaf in raised + leaving
    )
    may_sleep = all(run.order.repeats[op_id] < MAX_REPEATS for op_id in failed)
    return error if run.attempts_remain or (asks_to_wait and may_sleep) else None


def _is_repeatable(run: Run, failures: Failures, op_id: str) -> bool:
    result = run.order.results.get(op_id)
    is_final = failures.is_final(op_id) or not run.order.reopens_cleanly(op_id)
    return not is_final and not (result and result.error.code == UNSTORABLE)
