"""The engine: gives a resumable handler the outcomes of its operations, one at a time."""

import asyncio
import logging
import math
import time
import weakref
from collections.abc import Awaitable, Callable
from typing import Any

from .. import proto as pb
from .._base import checks as check
from .._calls.answer import operate
from .._calls.ownedturn import OwnedTurn
from ..errors import AetherError, Diverged, TurnEnded
from . import identity, native
from .clock import Clock
from .fit import Fit
from .identity import Numbers
from .log import Log
from .monitor import Monitor
from .operation import Operation
from .order import ABANDON, CUT, END, FORGIVEN, RETRY, TIMERS, WRITE, Entry, note, type_of
from .replay import Replay
from .rules import Rules
from .runstate import RunState
from .shared import NESTED_TIMEOUTS, Shared
from .transcript import Transcript
from .waits import Settle, Waits, varies
from .work import Work

log = logging.getLogger("aether")


class Run(RunState):
    """One run of a handler, from its first line.

    While it replays, outcomes come from the stored order. Afterwards they come from `work`, and
    extend the order. A call without an order gets each outcome at once, and stores no entries.
    """

    def __init__(
        self,
        turn: OwnedTurn,
        shared: Shared,
        assignment: pb.TaskAssignment,
        clock: Clock,
        monitor: Monitor,
    ) -> None:
        weak = weakref.proxy(self)
        journal = Log(turn, shared.cache)
        transcript = Transcript(turn.output, lambda: weak._wrote(), lambda: weak._repairing())
        super().__init__(turn, shared, assignment, clock, journal, transcript)
        self.monitor = monitor
        self.attempts_remain = assignment.attempt < assignment.call.max_attempts
        self.has_wait = False
        """The handler has begun an operation that `is_wait`."""
        self.follows_approval = False
        """The handler has read that a tool of a child was approved."""
        self.last_end = ""
        """The operation whose result the handler got last."""
        self.last_outcome = ""
        """The last operation that has ended or was abandoned, other than a time limit."""
        self.numbers = Numbers(self.order)
        self.work = Work(run=self, engine=self)
        self.waits = Waits(run=self, work=self.work, engine=self, monitor=monitor)
        self.rules = Rules()
        self.errors: dict[str, BaseException] = {}
        """The exceptions that the handler has got for its steps and children."""
        self.restarts: list[Callable[[], Awaitable[None]]] = []
        """They restart the failed children of an earlier attempt, once the run fits."""
        self.replay: Replay | None = None
        turn.output.filter = self.transcript
        self._quiet = shared.quiet
        self._loop = turn.connection.loop
        self._started = time.monotonic()
        self._running = False
        self._reacting = True
        """The handler has not been quiet since its last outcome."""
        self._outcomes = 0
        self._owed: weakref.WeakKeyDictionary[asyncio.Task[Any], int] | None = None
        self._loading: asyncio.Task[None] | None = None
        self._alarm: asyncio.TimerHandle | None = None

    async def restore(self, attempt: int) -> None:
        """Reads what the earlier turns have stored."""
        page = await self.log.open() if self.ordered else None
        if page is None or page.unordered:
            self.ordered = False
            journal = await self.log.open_unordered()
            self.waits.restore_unordered(journal)
            self.transcript.restore_unordered(journal)
            return
        self.waits.restore(page)
        self.transcript.restore(page)
        if attempt > self.order.attempt:
            self.log.append(Entry(kind=RETRY, attempt=attempt, at_ms=self.now_ms()))
        self.numbers = Numbers(self.order)
        self.replay = Replay(self.order, self.transcript, self.turn)
        if self.strict:
            self.fit = Fit(self.order, self.turn, self.open)
            self.log.withheld = self.work.blocked = True
            self.turn.output.withhold()

    def start(self, handler: object, settle: Settle, infer: Callable[["Run"], Rules]) -> None:
        """Precedes the handler's first line. `infer` has the rules of a call that is not strict."""
        if self.ordered and self.log.is_empty:
            self.order.version = self.shared.version
        if not self.strict:
            self.rules = infer(self)
        self.waits.settle = settle
        identity.note_start()
        self.rules.start(handler)
        self._running, self._started = True, time.monotonic()
        self._stir()

    async def check(self) -> None:
        """Raises unless the handler may begin an operation. Otherwise it does not yield."""
        await self.turn.check()
        if self.closed or self._aborted:
            await asyncio.sleep(0)
            raise TurnEnded("the handler has returned") if self.closed else asyncio.CancelledError

    async def execute(self, operation: Operation) -> None:
        """Begins an operation, and waits for its outcome.

        A cancellation takes effect in its turn. If a result comes first, the handler gets that,
        and the cancellation passes to the task's next operation.
        """
        await self.check()
        self.rules.before_begin(operation)
        if self._aborted:
            await self.check()
        task = asyncio.current_task()
        assert task is not None
        if self.monitor.checks_timeouts:
            self._check_timeouts(task, fired=0)
        self.begin(operation)
        owed = self._owed.pop(task, 0) if self._owed else 0
        if 0 < owed <= task.cancelling():
            self.cancel(operation, owed)
        if thread := identity.thread.get():
            thread.operation = operation
            if thread.expired:
                self.cancel(operation)
        cancellation: asyncio.CancelledError | None = None
        while not operation.done:
            operation.wake = self._loop.create_future()
            try:
                with self.turn.waiting():
                    await operation.wake
            except asyncio.CancelledError as error:
                cancellation = error  # Some libraries recognise their own by its message.
                self.cancel(operation, max(task.cancelling(), 1))
                if self.over:
                    raise
                if not operation.cancelled_promptly:
                    self._check_timeouts(task, fired=1)
        identity.note_outcome(operation.id)
        self.rules.after_outcome()
        if operation.abandoned or (operation.cancelled and (self.closed or not self.ordered)):
            if thread and thread.expired:
                raise TimeoutError
            raise cancellation or asyncio.CancelledError
        if operation.cancelled:
            self._owed = self._owed or weakref.WeakKeyDictionary()
            self._owed[task] = operation.cancelled

    def begin(self, operation: Operation) -> None:
        # The order ends before a deferred clean-up, and at a hold.
        if self.waits.failure or self.waits.report is not None:
            self.open[operation.id] = operation
            return
        entry, branch = operation.begin, identity.branch()
        entry.cause, entry.wait_ms = branch.cause, self._elapsed_ms(branch.since)
        kind = type_of(operation.id)
        entry.prompt, entry.at_ms, entry.turn = self.is_prompt(), self.now_ms(), self.turn.number
        if not entry.prompt and kind in TIMERS:
            entry.label = identity.task_label(asyncio.current_task())
        operation.new = operation.id not in self.order.begins
        self.has_wait |= operation.is_wait
        if self.fit:
            self.fit.note_begin(operation)
        if kind == "ask":
            entry.position = self._outcomes
            entry.output.CopyFrom(self.transcript.mark())
            if self.replay and self.replay.is_misplaced(entry):
                self._diverge("asks a question at another point")
        self.open[operation.id] = operation
        self._stir()
        if self.replay:
            self.replay.early[operation.id] = entry
        else:
            self._record_begin(entry)
            self.work.add(operation)

    def cancel(self, operation: Operation, level: int = 1) -> None:
        """Notes that the handler has stopped waiting."""
        if operation.cancelled:
            return  # A scope that cancels in each iteration must not keep the handler from quiet.
        operation.cancelled, operation.cancelled_promptly = level, self.is_prompt()
        self._stir()
        if not self.replay and not operation.done:
            self.work.cancel(operation)

    def nudge(self) -> None:
        """Reports news that does not come from the handler."""
        if self.advance not in self._quiet:
            self._loop.call_soon(self.advance)

    def wake_in(self, seconds: float) -> None:
        due = self._loop.time() + max(seconds, 0.001)
        if self._alarm is None or due < self._alarm.when():
            self._clear_alarm()
            self._alarm = self._loop.call_at(due, self.advance)

    def hand(self, operation: Operation, *, abandoned: bool) -> None:
        """Gives the handler an outcome."""
        if self.replay:
            self.replay.step()
        elif self.ordered and not self.closed:
            self._record_outcome(operation, abandoned)
            if self.monitor.leaves_at_outcomes and not (self.work.busy or self.fit):
                # A replay that drains hands out nothing more.
                self.replay = Replay(self.order, self.transcript, self.turn)
                self.waits.drain()
                return
        del self.open[operation.id]
        self.work.remove(operation)
        operation.abandoned = abandoned
        if not abandoned:
            self.last_end = operation.id
        if type_of(operation.id) != "timeout":
            self.last_outcome = operation.id
        if self.fit:
            self.fit.note_outcome(operation.id)
        self.rules.before_outcome(operation)
        operation.deliver()
        self._outcomes += 1
        self._reacting = True
        self._stir()

    def refuse(self, error: AetherError) -> None:
        """Holds a strict call that this handler cannot continue, and fails any other."""
        if self.strict and not self.closed and not self.over:
            self.waits.hold_call(pb.HoldReport(description=check.diagnostic(error.message)))
        else:
            self.fail(error)

    def note_failure(self, op_id: str, error: BaseException) -> None:
        """Notes the exception that the current task gets for a step or a child."""
        self.rules.note_failure(op_id, error)
        self.errors[op_id] = error

    def ends_early(self) -> bool:
        """Whether the handler of a strict call has ended without repeating its journal."""
        return self.fit is not None and any(self.fit.missing(ended=True))

    async def require_version(self) -> None:
        """Precedes the handler. A call whose row has no version can reach any worker."""
        if self.version < self.shared.oldest:
            cause = f"the call has version {self.version}, and the handler takes none below"
            await self.hold_call(pb.HoldReport(description=f"{cause} {self.shared.oldest}"))
        elif self.is_outdated and not self.fit:
            await self.hold_call(pb.HoldReport(description="the handler has not run"))

    async def hold_call(self, report: pb.HoldReport) -> None:
        """Holds the call. Only a cancellation ends the wait."""
        self.waits.hold_call(report)
        with self.turn.waiting():
            await self._loop.create_future()

    async def require_fit(self, action: str, traceback: str = "") -> None:
        """Follows the handler's end. If that holds the call, only a cancellation ends the wait."""
        if self.over or not self._running:
            return
        if self.fit and (self.is_outdated or self.ends_early()):
            report = self.fit.report(action)
            report.traceback = traceback
            self.waits.hold_call(report)
        if self.waits.report is not None:
            await self.hold_call(self.waits.report)

    async def close(self, *, completing: bool) -> None:
        """Ends the work that the handler has left, so that a new attempt repeats no step."""
        self.closed = True
        await self.waits.close()
        if self.over:
            return
        if self.ends_early() or self.is_outdated:  # As with `Drop`. The journal stays as it is.
            await self.work.finish(completing=False, draining=self.waits.draining)
            return
        if self.replay and self._expected_at_end(self.replay) is None:
            self.go_live()
        elif self.replay and completing:  # An error amid a replay must not cost the order.
            self._diverge("returns early")
        if self.fit:
            self._accept()
        await self.work.finish(completing=completing, draining=self.waits.draining)
        if not self.replay or self._outcomes:
            self.transcript.settle()
        if self.log.owes_events:
            await self.log.flush()
        if not completing or self.transcript.diverged:
            await self.log.prepare_end()

    def _expected_at_end(self, replay: Replay) -> Entry | None:
        """A handler's thread can return before `advance` drops the time limits that it has left."""
        while (entry := replay.expected(quiet=True)) and entry.kind == ABANDON:
            limit = self.open.get(entry.id) if type_of(entry.id) == "timeout" else None
            if limit is None or not limit.cancelled:
                break
            self.hand(limit, abandoned=True)
        return entry

    async def replays_end(self) -> bool:
        """Whether the handler runs once more, as after a crash before its completion."""
        if not self.monitor.leaves_at_end(self):
            return False
        await self.log.flush()
        return True

    async def end_turn(self, operation: pb.TaskOperation) -> None:
        """Reports the handler's outcome. After a completion, only a divergence is of interest."""
        if operation.op == operation.OP_TYPE_COMPLETE and not self.transcript.diverged:
            await operate(self.turn.connection, operation, patient=True)
        else:
            await self.log.end_turn(operation)

    def abort(self) -> None:
        """Ends the SDK's own work, after the turn."""
        self._aborted = True
        self._quiet.forget(self.advance)
        self._clear_alarm()
        self.waits.abort()
        self.log.abort()
        if self._loading is not None:
            self._loading.cancel()
        elif not (self.open or self.work.busy or self.waits.releasing):
            self._break_cycles()

    def _break_cycles(self) -> None:
        """Lets Python free the run at once, which is cheaper than a garbage collection."""
        weak = weakref.proxy(self)
        self.work.detach(run=weak, engine=weak)
        self.waits.detach(run=weak, engine=weak)
        self.turn.output.filter = None

    def _check_timeouts(self, task: asyncio.Task[Any], *, fired: int) -> None:
        if self.ordered and native.count_timeouts(self.turn, task) + fired > 1:
            self.shared.warn(self.turn.call_id, NESTED_TIMEOUTS)

    def _stir(self) -> None:
        if not self.closed and not self.over:
            self._quiet.restart(self.advance)

    def _wrote(self) -> None:
        if not self.is_prompt():
            self._write_wait_ms = self._elapsed_ms()
        self._stir()

    def _repairing(self) -> None:
        if self.order.attempt == 1 and not self.order.repeats:
            self.monitor.note_difference("writes other output outside its steps")

    def is_prompt(self) -> bool:
        """Whether the caller is still reacting to the last outcome."""
        return self._reacting and identity.thread.get() is None

    def _elapsed_ms(self, since: float = 0) -> int:
        return math.ceil((time.monotonic() - max(since, self._started)) * 1000)

    def _clear_alarm(self) -> None:
        if self._alarm is not None:
            self._alarm.cancel()
            self._alarm = None

    def advance(self) -> None:
        """Does the next thing, if the handler is quiet."""
        if not self._running or self.closed or self.over or self.advance in self._quiet:
            return
        self._reacting = False
        if self._loading or self.waits.releasing or self.transcript.writers:
            return
        self._clear_alarm()
        if not (self.replay or self.fit or self.waits.failure or self.waits.report):
            self._advance_live()
        elif self.waits.draining:
            self.waits.consider()
        elif self.replay:
            self._advance_replay(self.replay)
        elif self.fit:
            self._advance_unfit(self.fit)

    def _advance_live(self) -> None:
        self.waits.fire_timer()
        if operation := self.work.next_abandoned():
            self.hand(operation, abandoned=True)
        elif operation := self.work.next_ended():
            if self.monitor.leaves_before(self, operation, self.waits.children):
                self.waits.drain()
                self.work.drop_next_ended()  # The next run reads the child again.
            else:
                self._hand_result(operation)
        else:
            self.waits.consider()

    def _advance_replay(self, replay: Replay) -> None:
        expected = replay.expected(quiet=True) or self._restore_implied_end(replay)
        if expected is None:
            self.rules.after_replay()
            self.go_live()
            return
        operation = self.open.get(expected.id)
        if operation and expected.kind == END:
            pause = replay.pause_before(expected)
            if pause > 0:
                self.wake_in(pause)
            else:
                self._hand_result(operation)
        elif operation and expected.kind == ABANDON and operation.cancelled:
            self.hand(operation, abandoned=True)
        elif self.open:  # Otherwise nobody waits for the SDK, and the handler may take its time.
            patience = replay.patience(expected)
            if all(type_of(op_id) == "timeout" for op_id in self.open):
                patience += min(limit.begin.duration_ms for limit in self.open.values()) / 1000
            if patience > 0 and not replay.contradicts(expected):
                self.wake_in(patience)
            else:
                self._diverge(f"does not repeat {_describe(expected)}")

    def _advance_unfit(self, fit: Fit) -> None:
        """Gives a strict run that has left the order its stored outcomes, and nothing else."""
        work, loose = self.work, self.order.loose
        ended = work.next_ended()
        if ended and ended.id not in loose and self.waits.has_missed_timer(self.open.values()):
            ended = None  # The timer may have come first.
        # A time limit must not overtake what a slow branch has finished within it.
        overtakes = ended and type_of(ended.id) == "timeout" and ended.id != next(iter(loose), "")
        if not any(fit.missing()):
            self._accept()
        elif abandoned := work.next_abandoned():
            self.hand(abandoned, abandoned=True)
        elif ended and not (overtakes and fit.patience() > 0):
            self._hand_result(ended)
        elif not ended and fit.needs_only_a_question():
            self._accept()
        elif self.open:
            patience = fit.patience()
            if patience > 0 or ended:
                self.wake_in(patience)
            else:
                self.waits.hold_call(fit.report(fit.describe_need()))

    def _accept(self) -> None:
        """Lets a strict run store, show and start things."""
        assert self.fit is not None
        if self.is_outdated:
            self.waits.hold_call(self.fit.report("could go on"))
            return
        asking = (i for i in self.open if type_of(i) == "ask" and i not in self.order.results)
        if not self.closed and any(map(self.waits.has_struck_out, asking)):
            self.refuse(varies("a question"))
            return
        for op_id in self.fit.missing(ended=self.closed):
            self.log.append(note(FORGIVEN, op_id))
        self.fit, self.log.withheld = None, False
        self.turn.output.publish()
        if self.restarts:
            self._loading = self._loop.create_task(self._restart_children())
            self.work.occupy(self._loading)
        else:
            self._unblock()

    async def _restart_children(self) -> None:
        try:
            while self.restarts:
                await self.restarts.pop(0)()
        finally:
            self._loading = None
        self._unblock()

    def _unblock(self) -> None:
        if not self.replay and self.waits.has_missed_timer(self.open.values()):
            self.work.admit(False)
        self.work.unblock()
        self._stir()

    def _restore_implied_end(self, replay: Replay) -> Entry | None:
        """Adds the END of a lone successful step, on which an earlier run may have acted."""
        stored = self.open.keys() - replay.early.keys()
        if len(stored) != 1:
            return None
        (op_id,) = stored
        result = self.order.results.get(op_id)
        if type_of(op_id) != "step" or result is None or result.failed or op_id in self.order.loose:
            return None
        self.log.append(Entry(kind=END, id=op_id))
        return self.order.entries[-1]

    def _hand_result(self, operation: Operation) -> None:
        if operation.result is None:
            operation.result = self.order.results[operation.id]
            loading = operation.load(operation.result)
            if loading is not None:
                self._load(operation, loading)
                return
        self.hand(operation, abandoned=False)

    def _load(self, operation: Operation, loading: Awaitable[None]) -> None:
        def loaded(task: asyncio.Task[None]) -> None:
            self._loading = None
            error = None if task.cancelled() else task.exception()
            if isinstance(error, AetherError):
                stop = self.refuse if self.fit or isinstance(error, Diverged) else self.fail
                stop(error)
            elif error is not None:
                self.refuse(Diverged(f"the result of {operation.id!r} cannot be loaded: {error}"))
            self.advance()

        self._loading = operation.context.run(asyncio.ensure_future, loading)
        self._loading.add_done_callback(loaded)

    def _record_begin(self, entry: Entry) -> None:
        if type_of(entry.id) in TIMERS and (stored := self.order.begins.get(entry.id)):
            entry.at_ms, entry.duration_ms = stored.at_ms, stored.duration_ms
        self.record(entry)

    def _record_outcome(self, operation: Operation, abandoned: bool) -> None:
        entry = Entry(kind=ABANDON if abandoned else END, id=operation.id, at_ms=self.now_ms())
        if abandoned:
            self.rules.before_abandon(operation)
            entry.wait_ms, entry.prompt = self._elapsed_ms(), operation.cancelled_promptly
            if type_of(operation.id) == "receive" and operation.result is not None:
                # The gateway takes the body for read, and does not warn.
                log.warning(
                    "call %s has given up %r although a body has come; only another wait gets it",
                    self.turn.call_id,
                    operation.id,
                )
        elif operation.result is not None and operation.id not in self.order.results:
            entry.result.CopyFrom(operation.result)
        self.record(entry)

    def go_live(self) -> None:
        """Ends the replay."""
        assert self.replay is not None
        early, self.replay = self.replay.early, None
        marks = (entry.output.size for entry in self.order.entries if entry.kind == WRITE)
        self._marked = max(marks, default=0)
        for entry in early.values():
            self._record_begin(entry)
        if self.waits.has_missed_timer(self.open.values()):
            self.work.admit(False)
        for operation in list(self.open.values()):
            self.work.add(operation)
        self._stir()

    def _diverge(self, how: str) -> None:
        assert self.replay is not None
        log.warning("call %s differs from its journal: the handler %s", self.turn.call_id, how)
        self.monitor.note_difference(how)
        expected = self.replay.expected(quiet=False)
        at = expected.id if expected else ""
        position = self.replay.position
        self.log.append(Entry(kind=CUT, id=at, position=position, label=how, at_ms=self.now_ms()))
        self.transcript.diverged = True
        if self.fit:
            self.fit.note_cut()
        self.go_live()


def _describe(entry: Entry) -> str:
    if entry.kind == ABANDON:
        return f"the cancellation of {entry.id!r}"
    return repr(entry.id) if entry.kind == Entry.KIND_BEGIN else "its output"
