"""Releases a resumable call's worker: for a question, a timer, input, a child or a shutdown."""

import asyncio
import collections
import contextlib
import copy
import dataclasses
import logging
import time
from collections.abc import Awaitable, Callable, Iterable

from .. import proto as pb
from ..errors import AetherError, Diverged, NotFound, TurnEnded
from . import native
from .engine import Engine
from .monitor import Monitor
from .operation import Operation, failure
from .order import RESULT, SHOW, TIMERS, Entry, type_of
from .quiet import ITERATIONS
from .runstate import RunState
from .shared import TIMEOUT_ACROSS_RELEASE
from .work import Work

log = logging.getLogger("aether")

MAX_WAIT = 365 * 86400
_QUESTION_TIMEOUT_MS = 7 * 86400 * 1000

_PATIENCE = 5.0
"""The seconds for which other branches may start new work while a question waits to be shown."""
_PAUSE_MS = 1000
"""How long a call then waits at the question, before those branches go on."""

_MAX_STRIKES = 3

_HELD = "The call waits for a fix of the agent, and will then continue."
_HOLD_AGAIN = 5.0
"""The seconds after which the worker repeats a hold that the gateway has rejected."""

Settle = Callable[[BaseException], Awaitable[pb.TaskOperation]]
"""Returns the operation that ends the turn of a handler that has raised an exception."""


@dataclasses.dataclass(eq=False, slots=True)
class _Wait:
    """A question, or a sleep without an order. The gateway takes one at a time."""

    operation: Operation
    spec: pb.WaitSpec
    text: str
    since: float
    rejection: asyncio.Future[AetherError]


class Waits:
    """Ends the turn when the handler is quiet, all is stored, and no step runs.

    The handler is cancelled only after the gateway has accepted the release. So a rejected
    question is an exception in the handler, and a handler that ignores its cancellation
    cannot delay the question.
    """

    def __init__(self, run: RunState, work: Work, engine: Engine, monitor: Monitor) -> None:
        self.catching_up: set[Operation] = set()
        """The reads of children that may have ended while the call had no worker."""
        self.ended: dict[str, collections.deque[pb.EndedWait]] = collections.defaultdict(
            collections.deque
        )
        """The waits of a call without an order, by key."""
        self.draining = False
        self.failure: BaseException | None = None
        """The exception with which the turn ends, although it has not left the handler yet."""
        self.report: pb.HoldReport | None = None
        """Why the turn ends with a hold."""
        self.settle: Settle | None = None
        self.may_park: Callable[[], bool] = lambda: True
        """Whether a release would now repeat no work. Only a graph works outside steps."""
        self.releasing: asyncio.Task[None] | None = None
        self._run = run
        self._work = work
        self._engine = engine
        self._monitor = monitor
        self._pending: dict[str, _Wait] = {}
        self._yielding = False
        self._deadlock = False
        self._warned = False

    def restore(self, page: pb.JournalPage) -> None:
        """Adds the replies that the call has got, or its question's expiry, to the journal."""
        order = self._run.order
        for op_id, label in list(order.unanswered.items()):
            if page.HasField("missed_reply") and label == page.missed_showing:
                self._close_question(op_id, page.missed_reply)
        if order.showing and page.HasField("closing"):
            self._close_question(order.showing.id, page.closing)

    def _close_question(self, op_id: str, event: pb.StoredEvent) -> None:
        result = pb.JournalResult(at_ms=event.at_ms, failed=event.kind != event.KIND_INPUT)
        result.data = b"" if result.failed else event.SerializeToString()
        self._run.log.append(Entry(kind=RESULT, id=op_id, result=result))

    def restore_unordered(self, journal: pb.CallJournal) -> None:
        for wait in journal.waits:
            self.ended[wait.key].append(wait)

    async def request(self, operation: Operation, spec: pb.WaitSpec, text: str) -> AetherError:
        """Ends the turn for an operation. It returns only the gateway's rejection."""
        rejection = asyncio.get_running_loop().create_future()
        self._pending[operation.id] = _Wait(operation, spec, text, time.monotonic(), rejection)
        self._engine.nudge()
        try:
            error: AetherError = await rejection
            return error
        finally:
            del self._pending[operation.id]

    def drain(self) -> None:
        """Returns the call to its queue, as soon as no step runs."""
        self.draining = True
        self._work.admit(False)
        self._engine.nudge()

    def fail_early(self, error: BaseException) -> None:
        """Ends the turn as if the handler had raised an exception, and then cancels the handler."""
        self.failure = error
        self.drain()

    def hold_call(self, report: pb.HoldReport) -> None:
        """Lets the call wait for other code, and then cancels the handler."""
        run = self._run
        if self.report is not None:
            return
        report.version = run.shared.version
        if run.is_outdated:
            report.description = (
                f"the call has version {run.version}, and the handler version "
                f"{report.version}; {report.description}"
            )
        details = f"{report.description}\n{report.traceback}".rstrip()
        until = "`gateway calls retry`" if report.until_retry else "a handler fits it"
        log.warning("call %s is held until %s: %s", run.turn.call_id, until, details)
        self._monitor.note_held(run, details)
        self.report, run.log.withheld = report, True
        self.drain()

    def has_struck_out(self, op_id: str) -> bool:
        """Whether a question would probably lose its reply once more."""
        run, order = self._run, self._run.order
        return order.strikes >= _MAX_STRIKES and not (run.strict and order.is_distinct(op_id))

    def yield_slot(self, *, deadlock: bool) -> None:
        """Releases the worker if the handler waits for its children, and loses no timer by that."""
        self._deadlock = deadlock or (self._yielding and self._deadlock)
        self._yielding = True
        self._engine.nudge()

    def fire_timer(self) -> None:
        """Ends the first timer if it is due, and otherwise sets the alarm for it."""
        run = self._run
        if not run.timers:
            return
        self._resume_steps()
        timer = self._first_timer()
        if timer is None:
            return
        due = run.due_ms(timer)
        if due > run.now_ms() or timer.due_ms:
            self._engine.wake_in((due - run.now_ms()) / 1000)
            return
        if timer.new and type_of(timer.id) == "sleep" and self._only_sleeps():
            return  # Even the shortest sleep releases the worker.
        caught_up = [receive.catch_up(timer, due) for receive in run.receives.values()]
        if not all(caught_up):
            return  # A callback may have come in time.
        if self._step_delays_timer():
            self._work.timers_on_time.clear()
            return
        if timer.new or not self.catching_up:
            is_limit = type_of(timer.id) == "timeout"
            if is_limit and self._work.next_ended():
                self._work.admit(False)  # The limit may cancel what follows that result.
            self._work.end(timer, pb.JournalResult(at_ms=due, failed=is_limit))

    def _step_delays_timer(self) -> bool:
        """Whether a step has ended before a timer that is due, and waits only for the gateway."""
        run, timer = self._run, self._first_timer()
        if timer is None or (due := run.due_ms(timer)) > run.now_ms():
            return False
        running = (o for o in run.open.values() if o.task in self._work.busy and not o.cancelled)
        return any(0 < operation.ended_ms <= due for operation in running)

    def has_missed_timer(self, operations: Iterable[Operation]) -> bool:
        """Whether a timer of an earlier run is due. No step starts before it could cancel that."""
        old = (o for o in operations if not o.new and type_of(o.id) in TIMERS)
        return any(self._run.due_ms(timer) <= self._run.now_ms() for timer in old)

    def consider(self) -> None:
        """Starts a release if the handler can only wait."""
        run, wait = self._run, self._next_wait()
        if not self._work.timers_on_time.is_set() and not self._step_delays_timer():
            self._work.timers_on_time.set()
        overdue = wait and (not run.ordered or time.monotonic() > wait.since + _PATIENCE)
        missed = (self.catching_up or run.receives) and self.has_missed_timer(run.timers)
        self._work.admit(not (self.draining or overdue or missed))
        if not missed:
            self._work.admit_state()
        if self._work.busy and not (self.draining and self._work.busy <= self._work.resting):
            return
        if self._work.stalled and not self.draining:
            self._work.check_stalled()
            return
        if self._monitor.leaves_at_children(run, self.children):
            self.drain()
        self._yielding = self._yielding and bool(self.children())
        if self._yielding and not (self.draining or wait) and self._stays_for_timer():
            self._decline()
        if self.draining or wait or self._yielding or self._only_sleeps():
            if run.ordered and not self.draining and native.has_timeout(run.turn):
                run.shared.warn(run.turn.call_id, TIMEOUT_ACROSS_RELEASE)
            self._work.admit(False)
            self.releasing = asyncio.create_task(self._release(set(run.open)))

    async def close(self) -> None:
        """Waits for the outcome of a release that is under way, and withdraws the others."""
        if self.releasing is not None:
            await asyncio.wait([self.releasing])
        for wait in list(self._pending.values()):
            self._engine.cancel(wait.operation)

    def abort(self) -> None:
        self.failure = self.settle = None  # Both refer to the turn.
        if self.releasing is not None:
            self.releasing.cancel()

    def detach(self, run: RunState, engine: Engine) -> None:
        """Takes weak references to the run after all waits have ended, so that Python frees it."""
        self._run, self._engine = run, engine

    def hibernation(self, delay_ms: int, key: str = "timer") -> pb.TaskOperation:
        spec = pb.WaitSpec(reason=pb.WAIT_REASON_HIBERNATION, key=key, ordered=True)
        spec.timeout_ms = self._run.clock.wait_ms(max(delay_ms, 1))
        return wait_for(spec)

    async def back_off(self, seconds: float) -> None:
        """Waits between two tries of a step. A clock that skips still fires the due timers."""
        run = self._run
        if not run.clock.skips:
            await self._rest(seconds)
            return
        run.clock.wait_ms(round(seconds * 1000))
        while not run.over and any(run.due_ms(timer) <= run.now_ms() for timer in run.timers):
            self._engine.nudge()
            await asyncio.sleep(0.001)
        for _ in range(ITERATIONS):  # A time limit cancels the step meanwhile.
            await asyncio.sleep(0)

    async def _rest(self, seconds: float) -> None:
        run, task = self._run, asyncio.current_task()
        if run.ordered:  # Only the order stores the tries.
            self._work.resting.add(task)
            self._engine.nudge()
        try:
            await asyncio.sleep(seconds)
            if self.releasing is not None:
                await asyncio.wait([self.releasing])
        finally:
            self._work.resting.discard(task)

    def _resume_steps(self) -> None:
        """`consider` starts the postponed steps that are due, unless a timer cancels them first."""
        run = self._run
        for step in [timer for timer in run.timers if 0 < timer.due_ms <= run.now_ms()]:
            del run.timers[step]
            self._work.admit(False)
            self._work.add(step)

    def _stays_for_timer(self) -> bool:
        """Whether a native timer keeps the call in its slot. In a deadlock, none does."""
        turn = self._run.turn
        return not self._deadlock and native.may_have_timer(turn.connection.loop, turn)

    def _decline(self) -> None:
        """Ignores a request for the slot. The gateway repeats it while calls wait."""
        self._yielding = False
        if not self._warned:
            self._warned = True
            log.warning(
                "call %s keeps its slot while other calls wait, because it may have a timer such "
                "as asyncio.timeout; call.timeout and call.sleep on the standard loop let it leave",
                self._run.turn.call_id,
            )

    def _first_timer(self) -> Operation | None:
        return min(self._run.timers, key=self._run.due_ms) if self._run.timers else None

    def _only_sleeps(self) -> bool:
        run = self._run
        idle = not self._work.busy and len(run.timers) + len(run.receives) == len(run.open)
        return idle and bool(self._sleepers())

    def _sleepers(self) -> list[Operation]:
        """Returns the operations for which a call hibernates."""
        sleeps = [
            timer for timer in self._run.timers if type_of(timer.id) == "sleep" or timer.sleeps
        ]
        return [*sleeps, *self._run.receives.values()]

    def children(self) -> list[str]:
        """Returns the children that the handler is reading, except those that ask."""
        asking = {wait.spec.child_id for wait in self._pending.values()}
        return sorted({operation.child_id for operation in self._run.open.values()} - {"", *asking})

    def _next_wait(self) -> _Wait | None:
        if not self._pending:
            return None
        waits = {op_id: wait for op_id, wait in self._pending.items() if not wait.rejection.done()}
        showing = self._run.order.showing
        if showing and showing.id in waits:
            return waits[showing.id]
        return next(iter(waits.values()), None)

    async def _release(self, waiting: set[str]) -> None:
        run, turn = self._run, self._run.turn
        draining = self.draining
        wait = None if draining else self._next_wait()
        try:
            with turn.output.paused():
                if not draining or self.failure:
                    run.transcript.settle()
                if wait and run.ordered:
                    self._show(wait)
                await run.log.prepare_end()
                moved = waiting != {op_id for op_id, o in run.open.items() if not o.cancelled}
                if run.closed or run.over or (not draining and (moved or self.draining)):
                    return
                operation = await self._leave() if draining else self._propose(wait)
                if operation is None:
                    return
                if not draining:
                    self._add_callbacks(operation.wait_spec)
                turn.releasing = True
                await run.log.release(operation)
                turn.lose()
        except (TurnEnded, NotFound):
            turn.lose()
        except AetherError as error:
            turn.releasing = False
            if run.log.withheld:
                log.warning("call %s keeps its worker: %s", turn.call_id, error)
                await asyncio.sleep(_HOLD_AGAIN)
                return
            # If the output or the entries were at fault, this fails the attempt.
            with contextlib.suppress(AetherError):
                await turn.output.flush()
                await run.log.flush()
            self._rejected(wait, error)
        finally:
            self.releasing = None
            self._engine.nudge()

    async def _leave(self) -> pb.TaskOperation:
        if self.report is not None:
            if self.report.has_failure and not self._run.fit:
                await self._run.log.flush()  # Otherwise each try would run an interrupted step.
            await self._run.turn.output.flush()
            files = self._run.turn.files
            await asyncio.gather(*map(files.discard, files.uploads if self._run.fit else ()))
            spec = pb.WaitSpec(reason=pb.WAIT_REASON_HIBERNATION, key="held", ordered=True)
            spec.hold.CopyFrom(self.report)
            return wait_for(spec, _HELD)
        return await self.settle(self.failure) if self.settle and self.failure else rejection()

    def _show(self, wait: _Wait) -> None:
        run, op_id = self._run, wait.operation.id
        if run.order.showing and run.order.showing.id == op_id:
            return
        if not wait.spec.child_id and self.has_struck_out(op_id):
            self._engine.refuse(varies(f"the question {wait.text[:256]!r}"))
        elif not wait.spec.child_id:
            self._record_show(op_id)

    def _record_show(self, op_id: str) -> str:
        """Returns the label by which the gateway knows this showing."""
        run = self._run
        label = f"{run.turn.number}.{len(run.order.entries)}.{run.now_ms()}"
        mark = run.transcript.mark()
        run.record(Entry(kind=SHOW, id=op_id, label=label, output=mark, at_ms=run.now_ms()))
        return label

    def _propose(self, wait: _Wait | None) -> pb.TaskOperation | None:
        run, timer, children = self._run, self._first_timer(), self.children()
        delay = min(max(run.due_ms(timer) - run.now_ms(), 1), MAX_WAIT * 1000) if timer else 0
        if wait is None and self._yielding and not children:
            return None
        if wait is None and timer and not children:
            # With this key, a worker without the order knows that the sleep is over.
            return self.hibernation(delay, f"{type_of(timer.id)}:{max(timer.begin.duration_ms, 1)}")
        if wait is None and not children:  # Only a callback wakes it.
            spec = pb.WaitSpec(reason=pb.WAIT_REASON_HIBERNATION, key="callback", ordered=True)
            spec.timeout_ms = MAX_WAIT * 1000
            return wait_for(spec)
        spec = copy.copy(wait.spec) if wait else pb.WaitSpec(reason=pb.WAIT_REASON_DEPENDENCY)
        spec.ordered, spec.wake_after_ms = run.ordered, delay
        showing = run.order.showing
        if wait and showing and showing.id == wait.operation.id:
            spec.showing = showing.label
            if run.clock.skips_question(wait.text):
                self._skip_question(spec, showing)
        elif wait and not run.ordered and run.clock.skips_question(wait.text):
            spec.timeout_ms = run.clock.wait_ms(spec.timeout_ms or _QUESTION_TIMEOUT_MS)
        # The parents above a call cannot pass a reply down to it while it is awake.
        may_wake = bool(spec.showing) and not run.has_parent
        if may_wake and self._work.has_deferred():
            spec.wake_after_ms = min(spec.wake_after_ms or _PAUSE_MS, _PAUSE_MS)
        if children and (wait is None or may_wake):
            spec.depends_on.extend(children)
            spec.wake_on_any = True
        return wait_for(spec, wait.text if wait else "")

    def _add_callbacks(self, spec: pb.WaitSpec) -> None:
        for receive in self._run.receives.values():
            other = spec.callbacks.get(receive.callback, receive.position)
            spec.callbacks[receive.callback] = min(other, receive.position)

    def _skip_question(self, spec: pb.WaitSpec, showing: Entry) -> None:
        left = showing.at_ms + (spec.timeout_ms or _QUESTION_TIMEOUT_MS) - self._run.now_ms()
        if 0 < spec.wake_after_ms < left:
            spec.wake_after_ms = self._run.clock.wait_ms(spec.wake_after_ms)
        else:
            # The gateway would keep the real deadline of the earlier showing.
            spec.showing = self._record_show(showing.id)
            spec.timeout_ms = self._run.clock.wait_ms(max(left, 0))

    def _rejected(self, wait: _Wait | None, error: AetherError) -> None:
        run = self._run
        if wait is not None:
            if not wait.rejection.done():
                wait.rejection.set_result(error)
        elif self.failure:
            run.fail(error)
        elif self.draining or self._yielding:
            self.draining = self._yielding = False
            if not run.turn.connection.done.is_set():
                log.warning("call %s keeps its worker: %s", run.turn.call_id, error)
        else:
            for sleeper in self._sleepers():
                sleeper.interrupt()
                self._work.end(sleeper, failure(error))


def varies(question: str) -> Diverged:
    return Diverged(
        f"the handler differs in each run before {question}; "
        "move what varies into a step, or give the question a key"
    )


def wait_for(spec: pb.WaitSpec, text: str = "") -> pb.TaskOperation:
    return pb.TaskOperation(op=pb.TaskOperation.OP_TYPE_WAIT_FOR, wait_spec=spec, reason=text)


def rejection() -> pb.TaskOperation:
    return pb.TaskOperation(op=pb.TaskOperation.OP_TYPE_REJECT)
