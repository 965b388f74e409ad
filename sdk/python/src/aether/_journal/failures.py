"""Finds the failures that a new attempt may repeat although other operations have followed them."""

import asyncio
import dataclasses
import inspect
from typing import Any

from .._messages.failure import leaves
from . import identity
from .cleanup import passing_error


@dataclasses.dataclass(slots=True)
class _Failure:
    error: BaseException
    task: asyncio.Task[Any] | None
    collector: object
    overtaken: bool = False
    """Another branch of its collector has begun an operation since."""

    def is_collected(self) -> bool:
        task = self.task
        if self.collector is None or task is None or not task.done() or task.cancelled():
            return False
        return id(self.error) in _causes(task.exception())


class Failures:
    """The failures of one run on which the handler has not acted.

    An operation that follows a failure may be its fallback, and a retry could then pay twice. Two
    kinds cannot be: those of the other branches of a `gather` that still holds the failure, and a
    clean-up that a success would reach too.
    """

    def __init__(self) -> None:
        self._unhandled: dict[str, _Failure] = {}
        self._errors: dict[str, BaseException] = {}

    def add(self, op_id: str, error: BaseException) -> None:
        """Notes the exception that the current task gets for an operation."""
        task = asyncio.current_task()
        if op_id in self._unhandled or op_id not in self._errors:
            self._unhandled[op_id] = _Failure(error, task, _collector_of(task))
        self._errors[op_id] = error

    def note_begin(self) -> None:
        """Notes that the current task begins an operation with an effect."""
        if not self._unhandled:
            return
        task, thread = asyncio.current_task(), identity.thread.get()
        passing = _causes(thread.passing if thread else passing_error())
        collector = _collector_of(task)
        for op_id, failure in list(self._unhandled.items()):
            if collector and collector is failure.collector and task is not failure.task:
                failure.overtaken = True
            elif id(failure.error) not in passing:
                del self._unhandled[op_id]

    def within(self, error: BaseException) -> set[str]:
        """Returns the operations whose exception is an error, or one of its causes."""
        causes = _causes(error)
        return {op_id for op_id, cause in self._errors.items() if id(cause) in causes}

    def behind(self, error: BaseException) -> list[str]:
        """Returns the operations whose failures may have made the handler raise an error."""
        raised = self.within(error)
        collected = {op_id for op_id, failure in self._unhandled.items() if failure.is_collected()}
        if raised and raised.isdisjoint(collected):
            collected.clear()  # The handler has tolerated them, and failed at another operation.
        return [
            op_id
            for op_id, failure in self._unhandled.items()
            if op_id in collected or (op_id in raised and not failure.overtaken)
        ]


def _causes(error: BaseException | None) -> set[int]:
    """Returns the identities of an error, of the members of a group, and of their causes."""
    found: set[int] = set()
    pending = [error]
    while pending:
        cause = pending.pop()
        if cause is not None and id(cause) not in found:
            found.add(id(cause))
            pending += [*leaves(cause), cause.__cause__]
    return found


def _collector_of(task: asyncio.Task[Any] | None) -> object:
    """Identifies the `gather` or `wait` that holds a task's exception until all its tasks end.

    asyncio has no public list of a task's callbacks. Without its private one, the answer is None.
    """
    match getattr(task, "_callbacks", None):
        case [(callback, _)] if inspect.isfunction(callback):
            if callback.__module__ == "asyncio.tasks" and _waits_for_all(callback):
                return callback
    return None


def _waits_for_all(callback: Any) -> bool:
    options = inspect.getclosurevars(callback).nonlocals
    if options.get("return_when") == asyncio.ALL_COMPLETED:
        return options.get("timeout_handle") is None
    return bool(options.get("return_exceptions"))
