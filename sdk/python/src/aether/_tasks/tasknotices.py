"""Turns assignments and updates into notices, and recovers those that a client missed offline."""

import asyncio
import contextlib
import logging

from .. import notices
from .. import proto as pb
from .._calls.taskinfo import TERMINAL, status_of
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.query import ask
from .._worker.server import Server
from ..errors import AetherError
from .keptreports import KeptReports
from .progress import Progress
from .run import TaskHandler
from .server import DRAIN_INTERVAL, TaskServer
from .state import PAGE, State, read_tasks
from .tracker import TaskTracker
from .waits import Waits

log = logging.getLogger("aether")

_MAX_LOGGED_TASKS = 10
_RETRY_DELAY = 1.0
_TOKEN_PARAM = "auth_token"


class TaskNotices(Part):
    """The gateway stores no notices, so each new session compares the client's open tasks."""

    def __init__(self, connection: Connection, server: Server) -> None:
        self.tracker = TaskTracker()
        self.reports = KeptReports(connection)
        self.served = TaskServer(connection, self.reports)
        self.waits = Waits()
        self._offers_tasks = True
        self._connection = connection
        self._server = server
        self._stale = asyncio.Event()
        connection.routes["task_assignment"] = self._on_assignment
        connection.routes["progress_update"] = self._on_progress
        connection.routes["running_tasks"] = self._on_running

    def forget_history(self) -> None:
        self.tracker.forget_ended()

    def attach(self, link: Link) -> None:
        link.spawn(self._reconcile(link))
        self.waits.wake_all()

    def finish(self, reason: AetherError) -> None:
        self.waits.wake_all()

    def recheck(self, session_id: str) -> None:
        """Reconciles again if a later session may have begun before a task was recorded."""
        if self._connection.session.id != session_id:
            self._stale.set()

    def serve(self, handler: TaskHandler) -> None:
        """Gives a handler all tasks that the program has not taken up by hand."""
        self.served.serve(handler)
        self._connection.note_handler()
        self._stop_offering()
        for task_id in self.served.tasks:
            self.tracker.release(task_id)

    async def await_claimed(self) -> None:
        """Offers no further task, and waits for the running ones that the program has claimed."""
        self._stop_offering()
        tracker = self.tracker
        if waiting := tracker.claimed(waiting=True):  # A resume has no notice.
            with contextlib.suppress(AetherError):
                await self._compare(self._connection.connected(), waiting[:PAGE])
        logged = False
        while (running := tracker.claimed(waiting=False)) or tracker.claiming:
            if self._connection.done.is_set():
                return
            if running and not logged:
                logged = True
                log.warning(
                    "closing waits for %d task(s) that the program has claimed (%s); "
                    "close_timeout limits the wait to %g s",
                    len(running),
                    ", ".join(running[:_MAX_LOGGED_TASKS]),
                    self._connection.options.close_timeout,
                )
            await asyncio.sleep(DRAIN_INTERVAL)

    def _stop_offering(self) -> None:
        self._offers_tasks = False
        self._connection.notifier.withdraw(notices.TaskAssigned, notices.TaskInherited)

    def _on_assignment(self, link: Link, assignment: pb.TaskAssignment) -> None:
        put = self._connection.notifier.put
        if self._connection.identity.kind == "orc":
            put(_launch(assignment))
        elif assignment.HasField("call"):
            self._server.on_assignment(link, assignment)
        elif self.served.handler is not None:
            self.served.assigned(assignment)
        elif self.tracker.assigned(assignment) and self._offers_tasks:
            self.served.assigned(assignment)
            task = notices.TaskAssigned(
                id=assignment.task_id,
                type=assignment.task_type,
                workspace=assignment.workspace,
                metadata=dict(assignment.metadata),
                payload=assignment.payload,
                attempt=assignment.attempt,
            )
            status = status_of(assignment.status)
            put(notices.TaskInherited(task, status) if assignment.inherited else task)

    def _on_progress(self, link: Link, update: pb.ProgressUpdate) -> None:
        state = State.noticed(update)
        if state is not None:
            self.reports.forget(update.task_id, state.last_ended)
            self.served.heard(update.task_id, state, update.source)
            if state.status in TERMINAL:
                self.waits.wake(update.task_id)
        if state is None or self.tracker.heard(update, state):
            self._connection.notifier.put(notices.Progressed(Progress._decode(update)))

    def _on_running(self, link: Link, running: pb.RunningTasks) -> None:
        unknown = {
            task_id: turn
            for task_id, turn in running.turns.items()
            if not (self._server.has(task_id) or self.tracker.may_be_assigned(task_id))
            and task_id not in self.served.tasks
        }
        link.spawn(_fail_unknown(link, unknown))

    async def _reconcile(self, link: Link) -> None:
        while True:
            self._stale.clear()
            ids = self.tracker.open_ids()
            while ids:
                try:
                    await self._compare(link, ids[:PAGE])
                    del ids[:PAGE]
                except AetherError:
                    await asyncio.sleep(_RETRY_DELAY)
            await self._stale.wait()

    async def _compare(self, link: Link, ids: list[str]) -> None:
        as_of = self.tracker.clock
        found = await read_tasks(link, ids)
        for task_id in ids:
            attempt = self.tracker.attempt_of(task_id)
            missed = self.tracker.compare(task_id, found.get(task_id), link.session.address, as_of)
            if attempt and not self.tracker.attempt_of(task_id):
                self.reports.forget(task_id, attempt)
                self.served.early.pop(task_id, None)
            if missed is not None:
                self._connection.notifier.put(notices.Progressed(missed))


async def _fail_unknown(link: Link, turns: dict[str, int]) -> None:
    """Fails attempts that this client does not have. The gateway lists a lost one again."""
    for task_id, turn in turns.items():
        failure = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_FAIL,
            task_id=task_id,
            turn=turn,
            reason="its worker no longer runs it",
        )
        with contextlib.suppress(AetherError):
            await ask(link, pb.UpstreamMessage(task_op=failure))


def _launch(assignment: pb.TaskAssignment) -> notices.LaunchAssigned:
    params = dict(assignment.launch_params)
    token = params.pop(_TOKEN_PARAM, "")
    return notices.LaunchAssigned(
        task_id=assignment.task_id,
        type=assignment.task_type,
        identity=assignment.assigned_to,
        workspace=assignment.workspace,
        implementation=assignment.target_implementation,
        specifier=assignment.specifier,
        profile=assignment.profile,
        params=params,
        token=token,
        metadata=dict(assignment.metadata),
        payload=assignment.payload,
    )
