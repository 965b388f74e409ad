"""Decides whether a strict run fits its journal, and describes one that does not."""

import time
from collections.abc import Iterable, Iterator, Mapping

from .. import proto as pb
from .._base import checks as check
from .._calls.ownedturn import OwnedTurn
from . import identity, native, replay
from .operation import Operation
from .order import ABANDON, EFFECTS, END, TIMERS, Entry, Order, describe, type_of

_MAX_MISSING = 1000
_MAX_NAMED = 3


class Fit:
    """What a run must still repeat before it starts, stores or shows anything."""

    def __init__(self, order: Order, turn: OwnedTurn, open: Mapping[str, Operation]) -> None:
        self._order = order
        self._turn = turn
        self._open = open
        self._pending = dict(order.required)
        """The required operations whose outcome this run has not got."""
        self._outcomes = order.outcomes()
        self._progress = time.monotonic()
        self._last = next(reversed(self._pending), "")
        """The journal's last operation, until this run begins it."""
        self._inserted = ""

    def note_begin(self, operation: Operation) -> None:
        if operation.id == self._last:
            self._last = ""
        if operation.id in self._pending:
            self._progress = time.monotonic()
        elif self._last and operation.new and type_of(operation.id) != "timeout":
            self._inserted = self._inserted or describe(operation.id, operation.begin.key)

    def note_outcome(self, op_id: str) -> None:
        if op_id in self._pending:
            del self._pending[op_id]
            self._progress = time.monotonic()

    def note_cut(self) -> None:
        """A CUT drops some outcomes, such as the reply to a question without a key."""
        self._outcomes = self._order.outcomes()
        self._progress = time.monotonic()

    def missing(self, *, ended: bool = False) -> Iterator[str]:
        """Yields what the run has not repeated. A handler that has `ended` needs no ABANDON."""
        for op_id in self._pending:
            operation, outcome = self._open.get(op_id), self._outcomes.get(op_id)
            given_up = ended and operation is not None and operation.cancelled
            if operation is None or (outcome and (outcome.kind == END or not given_up)):
                yield op_id

    def needs_only_a_question(self) -> bool:
        """Whether the run may ask although it has left out some operations."""
        waiting = [o for o in self._open.values() if o.id not in self._order.results]
        asks = any(type_of(o.id) == "ask" for o in waiting)
        needs_more = any(o.new and type_of(o.id) not in ("ask", *TIMERS) for o in waiting)
        return asks and not needs_more and not any(type_of(i) in EFFECTS for i in self.missing())

    def patience(self) -> float:
        """Returns the seconds that a quiet handler has left to repeat the next operation."""
        op_id, operations = next(self.missing()), self._open.values()
        stored = self._outcomes if op_id in self._open else self._order.begins
        entry = stored.get(op_id, Entry())
        busy = native.is_busy(self._turn)
        late = time.monotonic() - self._progress - (0 if entry.prompt else entry.wait_ms / 1000)
        if all(type_of(o.id) == "timeout" for o in operations):  # No branch waits for the SDK.
            late -= min(limit.begin.duration_ms for limit in operations) / 1000
        elif entry.prompt and not busy and not self._may_wake():
            return 0
        may_only_be_slow = busy and entry.kind != ABANDON and not any(o.new for o in operations)
        if may_only_be_slow and replay.MARGIN <= late < replay.BUSY_MARGIN:
            return replay.MARGIN
        return replay.MARGIN - late

    def describe_need(self) -> str:
        new = [operation.id for operation in self._open.values() if operation.new]
        return f"needs {self._names(new)}" if new else f"waits for {self._names(self._open)}"

    def report(self, action: str) -> pb.HoldReport:
        """Completes what the handler has done, such as "returns", with what it has left out."""
        missing = list(self.missing())
        repeated = f"not repeated {self._names(missing)}" if missing else "repeated the journal"
        description = f"the handler has {repeated}, and {action}"
        del missing[_MAX_MISSING:]
        return pb.HoldReport(
            description=check.diagnostic(description),
            missing=missing,
            keys={op_id: key for op_id in missing if (key := self._key_of(op_id))},
            inserted=self._inserted,
        )

    def _may_wake(self) -> bool:
        """Whether a thread or a native timer may move the handler on."""
        in_thread = any(o.context.get(identity.thread) for o in self._open.values())
        return in_thread or native.may_have_timer(self._turn.connection.loop, self._turn)

    def _key_of(self, op_id: str) -> str:
        return self._order.begins.get(op_id, Entry()).key

    def _names(self, op_ids: Iterable[str]) -> str:
        names = [describe(op_id, self._key_of(op_id)) for op_id in op_ids]
        more = f" and {len(names) - _MAX_NAMED} more" if len(names) > _MAX_NAMED else ""
        return " and ".join(names[:_MAX_NAMED]) + more
