"""Finds the failures that a new attempt may repeat although other operations have followed them."""

import asyncio
import dataclasses
import inspect
import sys
from typing import Any

from .._base import taskorder
from .._base.taskorder import OrderedTask
from .._journal.operation import causes, failed_within
from .._messages.failure import leaves
from .clauses import may_be_caught


@dataclasses.dataclass(slots=True)
class _Failure:
    error: BaseException
    task: asyncio.Task[Any] | None
    collector: object
    time: int = dataclasses.field(default_factory=taskorder.now)
    overtaken: bool = False
    """Another branch of its collector has begun an operation since."""

    def has_ended_its_task(self) -> bool:
        task = self.task
        if task is None or not task.done() or task.cancelled():
            return False
        return id(self.error) in causes(task.exception())

    def is_hidden_from(self, task: asyncio.Task[Any] | None) -> bool:
        """Whether nothing has caught the error, and it has not reached a task or its creators."""
        if not isinstance(task, OrderedTask) or not isinstance(self.task, OrderedTask):
            return False
        path, own = self.task.lineage(), task.lineage()
        if path[-1] is not own[-1] or any(branch.cancelling() for branch in own):
            return False  # A cancellation may be how a TaskGroup reports the failure.
        if id(self.error) in causes(sys.exception()) or may_be_caught(self.error):
            return False
        while path and own and path[-1] is own[-1]:
            del path[-1], own[-1]
        is_older_branch = bool(own) and own[-1].created < self.time
        return is_older_branch or (bool(path) and (not path[-1].done() or _is_unread(path[-1])))


class Failures:
    """The failures of one run on which the handler has not acted.

    An operation that follows a failure may be its fallback, and a retry could then pay twice. Two
    kinds cannot be: those of a branch that cannot know of the failure, and those of the other
    branches of a `gather` that still holds it.
    """

    def __init__(self, errors: dict[str, BaseException]) -> None:
        self._unhandled: dict[str, _Failure] = {}
        self._errors = errors
        """`Run.errors`, which gets each exception after `add`."""

    def add(self, op_id: str, error: BaseException) -> None:
        """Notes the exception that the current task gets for an operation."""
        task = asyncio.current_task()
        if op_id in self._unhandled or op_id not in self._errors:
            self._unhandled[op_id] = _Failure(error, task, _collector_of(task))

    def note_begin(self) -> None:
        """Notes that the current task begins an operation with an effect."""
        if not self._unhandled:
            return
        task = asyncio.current_task()
        collector = _collector_of(task)
        for op_id, failure in list(self._unhandled.items()):
            if collector and collector is failure.collector and task is not failure.task:
                failure.overtaken = True
            elif not failure.is_hidden_from(task):
                del self._unhandled[op_id]

    def is_final(self, op_id: str) -> bool:
        """Whether no retry would repeat a failed operation, if the handler raised its error now."""
        return op_id not in self._unhandled or self._unhandled[op_id].overtaken

    def is_collected(self, op_id: str) -> bool:
        """Whether a `gather` or a `wait` holds a failure until its other branches have ended."""
        return op_id in self._unhandled and self._unhandled[op_id].collector is not None

    def has_raised(self, leaf: BaseException) -> bool:
        """Whether an operation has raised this very exception, alone or in a group."""
        return any(leaf is raised for error in self._errors.values() for raised in leaves(error))

    def behind(self, error: BaseException) -> list[str]:
        """Returns the operations whose failures may have made the handler raise an error."""
        raised, unhandled = failed_within(self._errors, error), self._unhandled.items()
        # The handler would have raised these next, if it awaits its tasks one after another.
        creators = {_creator_of(f.task) for op_id, f in unhandled if op_id in raised} - {None}
        unread = {
            op_id
            for op_id, f in unhandled
            if _creator_of(f.task) in creators and _is_unread(f.task)
        }
        collected = {op_id for op_id, f in unhandled if f.collector and f.has_ended_its_task()}
        if raised and raised.isdisjoint(collected):
            collected.clear()  # The handler has tolerated them, and failed at another operation.
        return [
            op_id
            for op_id, failure in unhandled
            if op_id in collected
            or (op_id in unread and failure.has_ended_its_task())
            or (op_id in raised and not failure.overtaken)
        ]


def _creator_of(task: asyncio.Task[Any] | None) -> OrderedTask | None:
    return task.creator if isinstance(task, OrderedTask) else None


def _is_unread(task: asyncio.Task[Any] | None) -> bool:
    """Whether a task has an exception that was never retrieved. Only a private flag says so."""
    return bool(getattr(task, "_log_traceback", False))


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
