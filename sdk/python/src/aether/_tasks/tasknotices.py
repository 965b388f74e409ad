"""Turns assignments and updates into notices, and recovers those that a client missed offline."""

import asyncio
import contextlib

from .. import notices
from .. import proto as pb
from .._calls.taskinfo import status_of
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.query import ask
from .._connection.session import TASKS
from .._worker.server import Server
from ..errors import AetherError
from .progress import Progress
from .tracker import TaskTracker

_PAGE = 200
_RETRY_DELAY = 1.0
_TOKEN_PARAM = "auth_token"


class TaskNotices(Part):
    """The gateway stores no notices, so each new session compares the client's open tasks."""

    def __init__(self, connection: Connection, server: Server) -> None:
        self.tracker = TaskTracker()
        self._connection = connection
        self._server = server
        self._stale = asyncio.Event()
        connection.routes["task_assignment"] = self._on_assignment
        connection.routes["progress_update"] = self._on_progress
        connection.routes["running_tasks"] = self._on_running

    def attach(self, link: Link) -> None:
        if link.supports(TASKS):
            link.spawn(self._reconcile(link))

    def recheck(self, session_id: str) -> None:
        """Reconciles again if a later session may have begun before a task was recorded."""
        if self._connection.session.id != session_id:
            self._stale.set()

    def _on_assignment(self, link: Link, assignment: pb.TaskAssignment) -> None:
        put = self._connection.notifier.put
        if self._connection.identity.kind == "orc":
            put(_launch(assignment))
        elif assignment.HasField("call"):
            self._server.on_assignment(link, assignment)
        elif self.tracker.assigned(assignment):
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
        if self.tracker.heard(update):
            self._connection.notifier.put(notices.Progressed(Progress._decode(update)))

    def _on_running(self, link: Link, running: pb.RunningTasks) -> None:
        unknown = {
            task_id: turn
            for task_id, turn in running.turns.items()
            if not (self._server.has(task_id) or self.tracker.may_be_assigned(task_id))
        }
        link.spawn(_fail_unknown(link, unknown))

    async def _reconcile(self, link: Link) -> None:
        while True:
            self._stale.clear()
            ids = self.tracker.open_ids()
            while ids:
                try:
                    await self._compare(link, ids[:_PAGE])
                    del ids[:_PAGE]
                except AetherError:
                    await asyncio.sleep(_RETRY_DELAY)
            await self._stale.wait()

    async def _compare(self, link: Link, ids: list[str]) -> None:
        as_of = self.tracker.clock
        found: dict[str, pb.TaskInfo] = {}
        listing = pb.TaskQuery(
            op=pb.TaskQuery.OP_TYPE_LIST, filter=pb.TaskFilter(task_ids=ids, limit=_PAGE)
        )
        while True:
            page: pb.TaskQueryResponse = await ask(link, pb.UpstreamMessage(task_query=listing))
            found.update((info.task_id, info) for info in page.tasks)
            if not page.next_page_token:
                break
            listing.filter.page_token = page.next_page_token
        for task_id in ids:
            missed = self.tracker.compare(task_id, found.get(task_id), link.session.address, as_of)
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
