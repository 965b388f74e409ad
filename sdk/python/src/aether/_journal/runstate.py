"""The data of one run, which the parts of the engine share."""

import math

from .. import proto as pb
from .._calls.ownedturn import OwnedTurn
from ..errors import AetherError
from .clock import Clock
from .fit import Fit
from .log import Log
from .operation import InputWait, Operation
from .order import WRITE, Entry, type_of
from .shared import Shared
from .transcript import Transcript


class RunState:
    """The base of `Run`. It knows neither `Work` nor `Waits`, so both can depend on it."""

    def __init__(
        self,
        turn: OwnedTurn,
        shared: Shared,
        assignment: pb.TaskAssignment,
        clock: Clock,
        log: Log,
        transcript: Transcript,
    ) -> None:
        self.turn = turn
        self.shared = shared
        self.clock = clock
        self.log = log
        self.order = log.order
        self.transcript = transcript
        self.ordered = shared.ordered and bool(assignment.call.key_seed)
        self.has_parent = bool(assignment.call.parent_id)
        self.open: dict[str, Operation] = {}
        self.timers: dict[Operation, None] = {}
        """The open operations that wait for their time."""
        self.receives: dict[str, InputWait] = {}
        """The open operations that wait for input."""
        self.closed = False
        """The handler has returned or raised."""
        self.fit: Fit | None = None
        """Set while a strict run has not repeated its journal."""
        self._assigned_version: int = assignment.call.version
        self.lost_result = False
        """The quota had no room for a step's result, so a further attempt would repeat the step."""
        self._aborted = False
        self._marked = 0
        """The size of the output at the last WRITE."""
        self._write_wait_ms = 0

    @property
    def over(self) -> bool:
        """The turn has ended under the handler. That abandons nothing."""
        return self.turn.lost or self._aborted

    @property
    def strict(self) -> bool:
        """False for a call of version 0, and for one without an order, such as an adapter's."""
        return self.order.version > 0

    @property
    def version(self) -> int:
        """The call's version. An adapter's journal has none, so it comes from the gateway."""
        return self.order.version if self.shared.ordered else self._assigned_version

    @property
    def is_outdated(self) -> bool:
        """The call has a higher version. The run never fits, and only finds what it leaves out."""
        return self.version > self.shared.version

    def now_ms(self) -> int:
        """Returns the time by the gateway's clock."""
        return self.clock.now_ms()

    def due_ms(self, timer: Operation) -> int:
        """Returns when a timer or a postponed step is due, by the gateway's clock."""
        begin = self.order.begins[timer.id]
        return timer.due_ms or begin.at_ms + begin.duration_ms

    def seconds_to_limit(self) -> float:
        """Returns the time until the first `call.timeout` passes."""
        dues = (self.due_ms(timer) for timer in self.timers if type_of(timer.id) == "timeout")
        return (min(dues, default=math.inf) - self.now_ms()) / 1000

    def record(self, entry: Entry) -> None:
        """Extends the order, after the output that the handler has written so far."""
        if not self.ordered:
            return
        if self.transcript.size > self._marked:
            self._marked = self.transcript.size
            written = pb.OutputMark(size=self._marked)
            self.log.append(Entry(kind=WRITE, output=written, wait_ms=self._write_wait_ms))
            self._write_wait_ms = 0
        self.log.append(entry)

    def fail(self, error: AetherError) -> None:
        """Fails the attempt, whatever the handler does."""
        self._aborted = True
        self.turn.output.reject(error)
