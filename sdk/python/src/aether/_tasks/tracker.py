"""What a client remembers of its tasks across sessions."""

import collections
import contextlib
import dataclasses
from collections.abc import Iterator
from datetime import UTC, datetime

from .. import proto as pb
from .._calls.taskinfo import TERMINAL, WAITING, status_of
from .progress import Progress
from .state import State, is_launch

_MAX_TRACKED = 1 << 16
"""Bounds the assigned tasks, the created ones and the claims. The tracker forgets the oldest."""
_MAX_ENDED = 1024
"""Ended tasks are remembered, because a notice and a response can overtake each other."""


@dataclasses.dataclass(slots=True)
class _Task:
    """The state that the program learned last."""

    attempt: int
    status: str = ""
    workspace: str = ""
    version: int = 0
    ending: int = 0
    """The program's operations in flight that end the attempt."""
    claimed: bool = False
    is_launch: bool = False


@dataclasses.dataclass(frozen=True, slots=True)
class _Outcome:
    attempt: int
    reconciled: bool


class TaskTracker:
    """Decides which notices about tasks are new to the program, and which it has missed."""

    def __init__(self) -> None:
        self.clock = 0
        """Rises with each update."""
        self.incomplete = False
        """The program may have assigned tasks that are not tracked."""
        self.claiming = 0
        """The program's claims in flight."""
        self.launch_id = ""
        """The task for which this process was launched, according to its configuration."""
        self._assigned: dict[str, _Task] = {}
        self._created: dict[str, _Task] = {}
        self._claims: dict[str, int] = {}
        """The last attempt that the program has claimed, until the program ends it."""
        self._ended: collections.OrderedDict[str, _Outcome] = collections.OrderedDict()

    def open_ids(self) -> list[str]:
        return list(self._assigned | self._created)

    def may_be_assigned(self, task_id: str) -> bool:
        return self.incomplete or task_id in self._assigned

    def attempt_of(self, task_id: str) -> int:
        """Returns the attempt that is assigned to the program, or 0."""
        return self._assigned[task_id].attempt if task_id in self._assigned else 0

    def claim_of(self, task_id: str) -> int:
        """Returns the attempt that the program has claimed and not ended, or 0."""
        return self._claims.get(task_id, 0)

    def claimed(self, *, waiting: bool) -> list[str]:
        """Returns the running or the waiting tasks that the program has claimed, but no launch."""
        return [
            task_id
            for task_id, task in self._assigned.items()
            if task.claimed and not task.is_launch and task_id != self.launch_id
            if (task.status in WAITING) == waiting
        ]

    def release(self, task_id: str) -> None:
        """Forgets an assignment that the task handler has taken over."""
        self._assigned.pop(task_id, None)

    def forget_ended(self) -> None:
        """Accepts the tasks that a restore has opened again."""
        self._ended.clear()

    def assigned(self, assignment: pb.TaskAssignment) -> bool:
        """Records an assignment, and returns whether it is new to the program."""
        status, known = status_of(assignment.status), self._assigned.get(assignment.task_id)
        repeatable = assignment.inherited or status != "queued"
        if known and known.attempt == assignment.attempt and repeatable:
            return False
        self._put(
            self._assigned, assignment.task_id, assignment.workspace, assignment.attempt, status
        )
        if task := self._assigned.get(assignment.task_id):
            task.claimed, task.is_launch = False, is_launch(assignment)
        return True

    def created(self, task_id: str, attempt: int) -> None:
        """Records a task that the program created or retried."""
        known = self._created.get(task_id)
        if known is None or known.attempt < attempt:
            self._put(self._created, task_id, "", attempt, "queued")

    def note_assigned(self, info: pb.TaskInfo, *, claimed: bool) -> None:
        """Records the response to an operation on a task that the program works on."""
        self._put(
            self._assigned, info.task_id, info.workspace, info.attempt, status_of(info.status)
        )
        if claimed and self.attempt_of(info.task_id) == info.attempt > 0:
            self._assigned[info.task_id].claimed = True
        if claimed:
            self._claims[info.task_id] = info.attempt
        if len(self._claims) > _MAX_TRACKED:
            del self._claims[next(iter(self._claims))]

    @contextlib.contextmanager
    def ending(self, task_id: str, attempt: int = 0) -> Iterator[int]:
        """Wraps an operation that ends an attempt, by default the program's. It yields it, or 0."""
        task = self._assigned.get(task_id)
        if task is None or attempt not in (0, task.attempt):
            task = _Task(attempt)
        task.ending += 1
        try:
            yield task.attempt
        finally:
            task.ending -= 1
        if self.claim_of(task_id) <= task.attempt:
            self._claims.pop(task_id, None)
        if self._assigned.get(task_id) is task:
            del self._assigned[task_id]

    def heard(self, update: pb.ProgressUpdate, state: State) -> bool:
        """Records a notice about a task, and returns whether it is new to the program."""
        task_id, attempt, status = update.task_id, state.attempt, state.status
        outcome = self._ended.get(task_id)
        if outcome and outcome.reconciled and attempt <= outcome.attempt:
            return False
        if status in TERMINAL:
            self._end(task_id, _Outcome(attempt, reconciled=False))
            return True
        if task_id in self._created:
            self._put(self._created, task_id, update.workspace, attempt, status)
        if assigned := self._assigned.get(task_id):
            if assigned.attempt < attempt:
                del self._assigned[task_id]
            else:
                self._put(self._assigned, task_id, update.workspace, attempt, status)
        return True

    def compare(
        self, task_id: str, info: pb.TaskInfo | None, address: str, as_of: int
    ) -> Progress | None:
        """Returns the notice that the program missed, if any.

        Args:
            info: The task after the clock showed `as_of`; None if the client cannot see it.
            address: The client's own address.
        """
        state = info or pb.TaskInfo()
        status, attempt = status_of(state.status), state.attempt
        terminal = status in TERMINAL
        notice, missed = _missed_notice(task_id, info, address), False

        assigned = self._assigned.get(task_id)
        # The response to an operation in flight gives the worker the outcome.
        if (
            assigned
            and not assigned.ending
            and (assigned.version <= as_of or (terminal and assigned.attempt <= attempt))
        ):
            if terminal or state.assigned_to != address or attempt != assigned.attempt:
                del self._assigned[task_id]
                notice, missed = dataclasses.replace(notice, workspace=assigned.workspace), True
            else:
                missed = (status in WAITING) != (assigned.status in WAITING)
                self._put(self._assigned, task_id, state.workspace, attempt, status)

        created = self._created.get(task_id)
        if created and terminal:
            missed = missed or created.attempt <= attempt
        elif created and created.version <= as_of:
            if info is None:
                del self._created[task_id]
            elif status not in WAITING:
                missed = missed or (status, attempt) != (created.status, created.attempt)
                self._put(self._created, task_id, state.workspace, attempt, status)

        if missed and terminal:
            self._end(task_id, _Outcome(attempt, reconciled=True))
        return notice if missed else None

    def _put(
        self, tasks: dict[str, _Task], task_id: str, workspace: str, attempt: int, status: str
    ) -> None:
        """Records a state, unless a later one is known."""
        task, outcome = tasks.get(task_id), self._ended.get(task_id)
        if (outcome and outcome.attempt >= attempt) or (task and task.attempt > attempt):
            return
        if task is None and len(tasks) >= _MAX_TRACKED:
            del tasks[next(iter(tasks))]
            self.incomplete = True
        if task is None or task.attempt != attempt:
            task = tasks[task_id] = _Task(attempt)
        self.clock += 1
        task.status, task.workspace, task.version = status, workspace, self.clock

    def _end(self, task_id: str, outcome: _Outcome) -> None:
        for tasks in (self._assigned, self._created):
            if task_id in tasks and tasks[task_id].attempt <= outcome.attempt:
                del tasks[task_id]
        self._ended[task_id] = outcome
        if len(self._ended) > _MAX_ENDED:
            self._ended.popitem(last=False)


def _missed_notice(task_id: str, info: pb.TaskInfo | None, address: str) -> Progress:
    """Returns a notice in the form of the gateway's own."""
    notice = Progress(task_id=task_id, kind="task", recipient=address, time=datetime.now(UTC))
    if info is None:
        summary = "the task is no longer assigned to this worker"
        return dataclasses.replace(
            notice, state="queued", summary=summary, metadata={"status": "queued"}
        )
    status = status_of(info.status)
    return dataclasses.replace(
        notice,
        state=status,
        summary=info.error,
        completion=float(status == "completed"),
        workspace=info.workspace,
        source=info.assigned_to or info.creator_actor_id,
        metadata={
            "status": status,
            "task_type": info.task_type,
            "attempt": str(info.attempt),
            "started_at_ms": str(info.started_at * 1000),
        },
    )
