"""Holds the tasks of a task handler, passes the gateway's changes on to them, and drains them."""

import asyncio
import contextlib
import contextvars
import itertools

from .. import proto as pb
from .._connection.connection import Connection, Part
from .._connection.link import Link
from ..errors import AetherError, InvalidArgument
from .keptreports import KeptReports
from .run import TaskHandler
from .served import ServedTask, Worker
from .state import PAGE, State, read_tasks

_POLL_INTERVAL = 1.0
"""A resume has no notice, and neither has the pause of a task that its worker has created."""
_FULL_POLL_EVERY = 10
"""One in this many polls covers all runs, because a notice can be lost."""
_LAST_POLL_TIMEOUT = 5.0
_NO_TASK = "00000000-0000-0000-0000-000000000000"
_MAX_EARLY = 4096
"""Bounds the tasks that wait for a handler to be registered. Beyond it, the oldest is dropped."""
DRAIN_INTERVAL = 0.01
"""How often a closing client checks whether its tasks have ended."""


class TaskServer(Part):
    """Runs one `ServedTask` for each assigned task. The gateway bounds their number."""

    def __init__(self, connection: Connection, reports: KeptReports) -> None:
        self.worker = Worker(connection, reports)
        self.handler: TaskHandler | None = None
        self.early: dict[str, pb.TaskAssignment] = {}
        """The assignments before `serve` that the program has not taken up by hand."""
        self.tasks: dict[str, ServedTask] = {}
        self._connection = connection
        self._loops: set[asyncio.Task[None]] = set()
        self._context = contextvars.copy_context()
        """A task that a call's handler creates for this client must not run as part of the call."""

    def serve(self, handler: TaskHandler) -> None:
        connection = self._connection
        connection.check_open()
        if connection.identity.kind == "orc":
            raise InvalidArgument(
                "serve_tasks is for workers; an orchestrator gets LaunchAssigned notices"
            )
        if self.handler is not None:
            raise InvalidArgument("the client already has a task handler")
        self.handler = handler
        for assignment in self.early.values():
            self.assigned(assignment)
        self.early.clear()
        if connection.link is not None:
            self.attach(connection.link)

    def assigned(self, assignment: pb.TaskAssignment) -> None:
        if self.handler is None:
            self.early[assignment.task_id] = assignment
            if len(self.early) > _MAX_EARLY:
                del self.early[next(iter(self.early))]
        elif task := self.tasks.get(assignment.task_id):
            task.note(assignment)
            task.wake()
        elif not self._connection.done.is_set():
            task = ServedTask(self.worker, self.handler, assignment)
            self.tasks[task.id] = task
            loop = asyncio.create_task(self._serve(task), context=self._context.copy())
            self._loops.add(loop)
            loop.add_done_callback(self._loops.discard)

    def has_pool_task_in(self, message_id: str) -> bool:
        """Whether an id contains that of a pool's task whose handler is running."""
        return any(t.run and t.run._pooled and t.id in message_id for t in self.tasks.values())

    def heard(self, task_id: str, state: State, source: str) -> None:
        if task := self.tasks.get(task_id):
            task.heard(state, source)
        elif task_id in self.early and self.early[task_id].attempt <= state.last_ended:
            del self.early[task_id]

    def attempt_of(self, task_id: str) -> int:
        """Returns the attempt whose handler runs, or 0."""
        task = self.tasks.get(task_id)
        return task.run.attempt if task and task.run else 0

    def has_open_launch(self) -> bool:
        """Whether a clean close could complete a task whose handler has not succeeded."""
        return any(task.is_launch for task in self.tasks.values())

    def introduce(self, init: pb.InitConnection) -> None:
        if self.worker.closing.done():
            init.drain_tasks.CopyFrom(self._drain_announcement())

    def attach(self, link: Link) -> None:
        self._announce_drain(link)  # The drain may have begun during the handshake.
        if self.handler is not None:
            link.spawn(self._keep_polling(link))

    def stop(self) -> None:
        """Claims no further task, and asks the gateway to assign none."""
        self.worker.closing.set_result(None)
        if self._connection.link is not None:
            self._announce_drain(self._connection.link)

    async def drain(self) -> None:
        """Waits until the gateway has the results of all handlers."""
        if self.handler is None:
            return
        await self.await_idle()
        with contextlib.suppress(AetherError, TimeoutError):
            link = self._connection.connected()
            async with asyncio.timeout(_LAST_POLL_TIMEOUT):
                if self._connection.credentials.is_task_token:
                    # The task that has launched this process arrives before any response.
                    # Without an id, the gateway would search the tasks of the whole implementation.
                    await read_tasks(link, [_NO_TASK])
                await self._poll(link, [task for task in self.tasks.values() if task.parked])
        await self.await_idle()

    def cut_off(self) -> None:
        """Cancels the handlers, whose attempts then fail."""
        self.worker.cut_off.set_result(None)
        for task in self.tasks.values():
            if task.run is not None:
                task.run._cancel()
                task.wake()

    async def await_idle(self) -> None:
        while not all(task.parked for task in self.tasks.values()):  # noqa: ASYNC110 - only a close waits
            await asyncio.sleep(DRAIN_INTERVAL)

    def finish(self, reason: AetherError) -> None:
        self.tasks.clear()
        for loop in self._loops:
            loop.cancel()

    def _drain_announcement(self) -> pb.DrainTasks:
        """A program without a handler keeps its unclaimed tasks, because it may work on them."""
        return pb.DrainTasks(return_unclaimed=self.handler is not None)

    def _announce_drain(self, link: Link) -> None:
        if self.worker.closing.done():
            link.post(pb.UpstreamMessage(drain_tasks=self._drain_announcement()))

    async def _serve(self, task: ServedTask) -> None:
        await task.serve()
        del self.tasks[task.id]

    async def _keep_polling(self, link: Link) -> None:
        """The first poll finds what has changed between two sessions."""
        for count in itertools.count():
            is_full = count % _FULL_POLL_EVERY == 0
            tasks = [
                task
                for task in self.tasks.values()
                if task.parked or (task.run and (is_full or task.run.creator == self.worker.name))
            ]
            with contextlib.suppress(AetherError):  # A later poll covers the tasks.
                await self._poll(link, tasks)
            await asyncio.sleep(_POLL_INTERVAL)

    async def _poll(self, link: Link, tasks: list[ServedTask]) -> None:
        """Wakes those of the tasks that have changed."""
        for start in range(0, len(tasks), PAGE):
            page = tasks[start : start + PAGE]
            found = await read_tasks(link, [task.id for task in page])
            for task in page:
                if task.watched != self.worker.state_of(found.get(task.id)):
                    task.wake()
