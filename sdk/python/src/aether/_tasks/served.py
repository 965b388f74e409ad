"""Serves one task through all its attempts, so that two runs of an attempt never overlap.

Assignments and notices can be late, repeated or lost, so they only wake the task's loop. It reads
the task from the gateway, acts on the state, and reads again:

    ended, or not assigned here   Forget the task.
    paused or waiting             Wait for a change.
    assigned                      Wait for a slot, claim the task, and run the handler. A closing
                                  client forgets the task, and the gateway queues it again.
    running, inherited            Fail the attempt, because its side effects are unknown.
    running                       The task was resumed, or has launched this process. Run it even
                                  in a closing client, because it cannot return to the queue.
    running, after the drain      Fail the attempt.

A run lasts while its attempt is running here. Any other state cancels the handler and discards its
result. A result is repeated until the gateway accepts it, or the attempt no longer runs here.
"""

import asyncio
import contextlib
import dataclasses
import logging
from typing import Any

from .. import proto as pb
from .._calls.taskinfo import TERMINAL, WAITING, TaskInfo
from .._connection.connection import Connection
from .._connection.query import query
from ..errors import AetherError, NotFound, PermissionDenied
from .keptreports import KeptReports
from .run import TaskHandler, TaskRun, failure, operate
from .state import State, is_launch

log = logging.getLogger("aether")

_RETRY_DELAY = 1.0
_HUNG_AFTER = 60.0
"""Exceeds the time in which a gateway with the default settings replaces a hung worker."""
_INHERITED = "its worker restarted while the task was running"
_CLOSED = "its worker closed before the handler had finished"


class Worker:
    """What the served tasks of a client share."""

    def __init__(self, connection: Connection, reports: KeptReports) -> None:
        self.connection = connection
        self.reports = reports
        self.slots = asyncio.Semaphore(connection.options.max_tasks)
        self.closing: asyncio.Future[None] = connection.loop.create_future()
        """Is done when the drain has begun."""
        self.cut_off: asyncio.Future[None] = connection.loop.create_future()
        """Is done when the drain has ended."""

    @property
    def name(self) -> str:
        """The name under which the gateway assigns tasks to this client."""
        return self.connection.session.address or str(self.connection.identity)

    def state_of(self, info: pb.TaskInfo | None) -> State | None:
        """Returns None for a task that has ended or is not assigned to this client."""
        if info is None or info.assigned_to != self.name:
            return None
        state = State.of(info)
        return None if state.status in TERMINAL else state


class ServedTask:
    """A task that is assigned to a client with a task handler."""

    def __init__(self, worker: Worker, handler: TaskHandler, assignment: pb.TaskAssignment) -> None:
        self.id = assignment.task_id
        self.is_launch = False
        self.parked = False
        """The loop only waits for a resume."""
        self.watched: State | None = None
        """What a poll expects, or None if the task needs no poll."""
        self.run: TaskRun | None = None
        self._worker = worker
        self._handler = handler
        self._assignment = assignment
        self._woken: asyncio.Future[None] = worker.connection.loop.create_future()
        self._inherited = 0
        """The attempt that was running in an earlier process."""
        self._adopted = 0
        """The last attempt that this process has run or has seen paused."""
        self._latest = 0
        """The highest attempt that an assignment or a notice has named."""
        self.note(assignment)

    def note(self, assignment: pb.TaskAssignment) -> None:
        self._latest = max(self._latest, assignment.attempt)
        if not assignment.inherited:
            self.is_launch = is_launch(assignment)
        had_other_process = assignment.inherited or assignment.launched_earlier
        if had_other_process and assignment.status == pb.TASK_STATUS_RUNNING:
            self._inherited = assignment.attempt

    def wake(self) -> None:
        """Makes the loop read the task."""
        self.parked = False
        if not self._woken.done():
            self._woken.set_result(None)

    def heard(self, state: State, source: str) -> None:
        """Takes a notice. The gateway's own about the end of an attempt needs no read."""
        self._latest = max(self._latest, state.attempt)
        if self.run and self.run.attempt <= state.last_ended and source == self.run.creator:
            self.run._cancel()
        if state.status != "running" or self.parked:
            self.wake()

    async def serve(self) -> None:
        state: State | None = State.of(self._assignment)
        while True:
            finished = state is None or await self._act(state)
            if finished and not self._woken.done():
                return
            state = await self._read_state()

    async def _act(self, state: State) -> bool:
        """Does what a state requires, and returns whether the client has finished with the task."""
        worker = self._worker
        if state.status in WAITING:
            self._adopted, self.watched = state.attempt, state
            self.parked = not self._woken.done()
            await self._woken
            self.watched = None
            return False
        if state.status == "queued":
            return worker.closing.done() or await self._start(state.attempt, worker.closing)
        if self._inherited == state.attempt != self._adopted:
            return await self._deliver(failure(self.id, state.attempt, _INHERITED))
        if worker.cut_off.done():
            return await self._deliver(failure(self.id, state.attempt, _CLOSED))
        return await self._start(state.attempt, worker.cut_off)

    async def _start(self, attempt: int, stop: asyncio.Future[None]) -> bool:
        """Runs an attempt, unless `stop` or a change comes before a slot and a session."""
        worker = self._worker
        async with contextlib.AsyncExitStack() as slot:

            async def prepare() -> None:
                await slot.enter_async_context(worker.slots)
                await worker.connection.usable_link()

            prepared = asyncio.create_task(prepare())
            try:
                await _first(prepared, stop, self._woken)
            finally:
                interrupted = prepared.cancel()
            if interrupted or stop.done():
                return stop is worker.closing  # A task that is running must still be failed.
            info = await self._claim(attempt)
            is_running = worker.state_of(info) == State("running", attempt)
            if info is None or not is_running or worker.cut_off.done():
                return False
            self._adopted = attempt
            slot.callback(worker.reports.forget, self.id, attempt)
            result = await self._run_handler(info)
            return result is not None and await self._deliver(result)

    async def _claim(self, attempt: int) -> pb.TaskInfo | None:
        """Returns the task after the claim, with its last report."""
        claim = pb.TaskOperation(
            op=pb.TaskOperation.OP_TYPE_CLAIM, task_id=self.id, attempt=attempt
        )
        try:
            claimed = await operate(self._worker.connection, claim)
        except AetherError as error:
            # The gateway rejects the claim of a task that this process has begun before.
            info = await self._read()
            if self._worker.state_of(info) == State("queued", attempt):
                log.warning("claiming the task %s failed: %s", self.id, error)
                await asyncio.sleep(_RETRY_DELAY)
            return info
        may_have_report = self._adopted or claimed.attempt > 1 or claimed.turn > 1
        return await self._read() if may_have_report else claimed

    async def _run_handler(self, info: pb.TaskInfo) -> pb.TaskOperation | None:
        """Returns the handler's result, or None if it was cancelled."""
        worker, assignment = self._worker, self._assignment
        task = dataclasses.replace(TaskInfo._decode(info), metadata=dict(assignment.metadata))
        roles, pooled = tuple(assignment.roles), info.target_topic.startswith("tb::")
        run = TaskRun(
            task, assignment.payload, worker.connection, worker.reports, roles, pooled=pooled
        )
        self.run, self.watched = run, State.of(info)
        handling = run._start(self._handler, info.traceparent)
        try:
            while not handling.done() and not run.cancelled:
                if not self._woken.done():
                    await _first(handling, self._woken)
                elif await self._read_state() != self.watched:
                    run._cancel()
        finally:
            run._cancel()
            self.run = self.watched = None
        if not run.cancelled:
            return run._result or failure(self.id, task.attempt, _CLOSED)
        await self._await_cancelled(task.attempt, handling)
        return None

    async def _await_cancelled(self, attempt: int, handling: asyncio.Task[None]) -> None:
        """Makes no request meanwhile, so that the gateway notices a hung worker and replaces it.

        The gateway keeps a worker that has other work, so the next attempt finally takes the slot.
        """
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(_HUNG_AFTER):
                    await _first(handling, self._worker.cut_off)
                return
            log.warning("the cancelled handler of the task %s has not returned", self.id)
            if self._latest > attempt:
                return

    async def _deliver(self, result: pb.TaskOperation) -> bool:
        """Ends an attempt. Returns False if the attempt no longer runs here."""
        running = State("running", result.attempt)
        # The gateway rejects the completion of a paused task, but would accept its failure.
        must_check = result.op == pb.TaskOperation.OP_TYPE_FAIL and not self._worker.cut_off.done()
        if must_check and await self._read_state() != running:
            return False
        while True:
            try:
                await operate(self._worker.connection, result)
                return True
            except AetherError as error:
                if await self._read_state() != running:
                    return False
                log.warning("reporting the result of the task %s failed: %s", self.id, error)
            await asyncio.sleep(_RETRY_DELAY)

    async def _read_state(self) -> State | None:
        return self._worker.state_of(await self._read())

    async def _read(self) -> pb.TaskInfo | None:
        """Returns the task as the gateway has it, or None if the client may no longer see it."""
        connection = self._worker.connection
        self._woken = connection.loop.create_future()
        request = pb.TaskQuery(op=pb.TaskQuery.OP_TYPE_GET, task_id=self.id)
        while True:
            try:
                response: pb.TaskQueryResponse = await query(
                    connection, pb.UpstreamMessage(task_query=request), idempotent=True
                )
                return response.task
            except (NotFound, PermissionDenied):
                return None
            except AetherError:
                await asyncio.sleep(_RETRY_DELAY)


async def _first(*events: asyncio.Future[Any]) -> None:
    await asyncio.wait(events, return_when=asyncio.FIRST_COMPLETED)
