"""Decides what an exception from a handler means, for messages and calls alike."""

import logging
from dataclasses import replace

from .._base import checks as check
from .acks import Settlement
from .delivery import Delivery
from .message import REPLY_TO, DeadLetter, Drop, Message, RetryAfter, Unhandled

log = logging.getLogger("aether")


def leaves(error: BaseException) -> list[BaseException]:
    """Returns the exceptions that a task group has wrapped, or the exception itself."""
    if isinstance(error, BaseExceptionGroup):
        return [leaf for inner in error.exceptions for leaf in leaves(inner)]
    return [error]


def is_chosen(drop: Drop) -> bool:
    """A `Drop` without a reason takes the text of its cause, which the handler has not chosen."""
    return drop.__cause__ is None or bool(check.diagnostic(Exception(*drop.args)))


def is_unhandled(error: BaseException) -> bool:
    return any(isinstance(leaf, Unhandled) for leaf in leaves(error))


def settlement_of(error: BaseException, attempt: int, subject: object) -> Settlement:
    """Translates a handler's exception, and logs one that is unexpected or drops a message.

    In a group, a `DeadLetter` counts first, then a `Drop`, and then the longest `RetryAfter`.
    """
    raised = leaves(error)
    if not all(isinstance(leaf, Drop | RetryAfter) for leaf in raised):
        log.warning("attempt %d at %r failed", attempt, subject, exc_info=error)
    letters = [leaf for leaf in raised if isinstance(leaf, DeadLetter)]
    # The sender of a request is waiting, so a request never waits for a newer worker.
    is_job = isinstance(subject, Delivery) and subject._job and REPLY_TO not in subject.metadata
    if is_job and is_unhandled(error):
        passed = Settlement.retry(letters[0])
        log.warning("the handler left %r to another worker: %s", subject, passed.reason)
        return replace(passed, is_unhandled=True, is_chosen=is_chosen(letters[0]))
    if letters and isinstance(subject, Message):
        letter = Settlement.dead_letter(letters[0])
        log.warning("the handler dead-lettered %r: %s", subject, letter.reason)
        return replace(letter, is_chosen=is_chosen(letters[0]))
    if drops := [leaf for leaf in raised if isinstance(leaf, Drop)]:
        dropped = Settlement.drop(drops[0])
        if isinstance(subject, Message):  # The gateway stores the reason only for a call.
            log.warning("the handler dropped %r: %s", subject, dropped.reason)
        return replace(dropped, is_chosen=is_chosen(drops[0]))
    if retries := [leaf for leaf in raised if isinstance(leaf, RetryAfter)]:
        longest = max(retries, key=lambda retry: retry.delay)
        return replace(Settlement.retry(longest, longest.delay), is_chosen=False)
    return replace(Settlement.retry(check.describe(error)), is_chosen=False)
