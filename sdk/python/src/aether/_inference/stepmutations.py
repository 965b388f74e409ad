"""Stores what one step has changed in the handler's objects, and repeats that in a replay."""

import json
from collections.abc import Awaitable, Callable, Generator
from typing import Any

from .. import proto as pb
from .._base.threads import Function
from .._journal import native
from .._journal.order import ABANDON, RESULT, Entry, type_of
from .._journal.rules import StepObserver
from .._journal.run import Run
from .mutations import Mutations
from .snapshots import Container


class StepMutations(StepObserver):
    """They are stored with the step's result, or in their own entry before a TRY or an ABANDON."""

    def __init__(self, run: Run, mutations: Mutations, op_id: str, function: Function) -> None:
        self._run = run
        self._mutations = mutations
        self._id = op_id
        self._own_id = "changes:" + op_id.partition(":")[2]
        self._function = function
        self._outcome_before = run.last_outcome
        self._before: list[Container] = []
        self._started = False
        self._tried = False
        self._details: dict[str, Any] = {}
        """The stored form of what the function has changed in this run."""
        self._source = op_id
        """The result from which this run takes the mutations."""
        self._expected = False
        self._exposed = ""
        self._concurrent = False
        """The handler got other outcomes while the stored step ran."""

    def snapshot(self) -> None:
        """Precedes the step's first try in this run. It repeats the changes of earlier tries."""
        run, self._started = self._run, True
        self._before = self._mutations.snapshot(self._id, self._function)
        if self._id in run.order.tries and self._expect(self._own_id):
            self._mutations.review()
            self._mutations.repeat(self._mutations.take(self._id))

    def watch(self, work: Awaitable[object]) -> Awaitable[object]:
        """Surrounds an async try. Of the first, it finds the changes before its first wait."""
        is_first, self._tried = not self._tried, True
        if not (is_first and self._before and self._has_other_steps()):
            return work
        return _Watched(work, lambda: self._mutations.note_claims(self._id, self._before))

    def add_to(self, result: pb.JournalResult) -> None:
        """Follows the step's last try."""
        self._compare()
        if self._details:
            result.data = _encode(json.loads(result.data or b"{}") | self._details)

    def store_failed_try(self) -> None:
        """Precedes a TRY, because another worker may make the next one."""
        before = self._before
        self._store_own()
        self._before = before

    def store_abandoned(self) -> None:
        """Precedes the step's ABANDON."""
        if self._source == self._own_id:
            return
        if not self._started and self._id in self._run.order.tries:
            self.snapshot()
        self._store_own()

    def expect(self) -> None:
        """Finds the targets of the mutations that an earlier run has stored with an outcome."""
        if self._own_id in self._run.order.results and self._was_abandoned():
            self._source = self._own_id
        self._expected = self._expect(self._source)
        if self._expected and self._exposed:
            self._mutations.overdue[self._id] = self._exposed

    def repeat(self, *, abandoned: bool, in_thread: bool) -> None:
        """Applies them at most once, and only with the outcome for which they were stored."""
        for_abandon = self._source == self._own_id
        if not self._expected or (for_abandon and not abandoned):
            return
        run, self._expected = self._run, False
        self._mutations.overdue.pop(self._id, None)
        lacking = self._mutations.take(self._id)
        if abandoned != for_abandon or not lacking:
            return
        # They may be those of another branch, which is late or takes another path in this run.
        is_late = not in_thread and native.is_busy(run.turn)
        is_doubtful = is_late or (self._concurrent and self._source in run.order.displaced)
        if not is_doubtful:
            self._mutations.repeat(lacking)

    def _store_own(self) -> None:
        """It also replaces the mutations of an earlier attempt."""
        if self._before:
            self._compare()
        if self._details or self._own_id in self._run.order.results:
            result = pb.JournalResult(data=_encode(self._details))
            self._run.log.append(Entry(kind=RESULT, id=self._own_id, result=result))

    def _expect(self, source: str) -> bool:
        """Returns whether a result has mutations, and this run has their targets."""
        result = self._run.order.results.get(source)
        details = json.loads(result.data) if result and result.data else {}
        if "mutations" not in details:
            return False
        self._concurrent, self._exposed = details["concurrent"], details.get("exposed", "")
        mutations, alone = details["mutations"], details["alone"]
        return self._mutations.expect(self._id, self._function, mutations, alone=alone)

    def _has_other_steps(self) -> bool:
        return any(type_of(op_id) == "step" and op_id != self._id for op_id in self._run.open)

    def _was_abandoned(self) -> bool:
        order = self._run.order
        outcomes = (*order.entries, *order.loose.values())
        return any(entry.kind == ABANDON and entry.id == self._id for entry in outcomes)

    def _compare(self) -> None:
        run, before, self._before = self._run, self._before, []
        mutations = self._mutations.since(self._id, before)
        concurrent = run.last_outcome != self._outcome_before
        self._details = {}
        if mutations:
            alone = not concurrent and not self._has_other_steps()
            self._details = {"mutations": mutations, "concurrent": concurrent, "alone": alone}
            if self._id in self._mutations.exposed:
                self._details["exposed"] = self._mutations.exposed[self._id]


class _Watched(Generator[Any, Any, object]):
    """An awaitable that calls back when its work first waits, before any other task runs."""

    def __init__(self, work: Awaitable[object], on_wait: Callable[[], None]) -> None:
        self._work = work.__await__()
        self._on_wait: Callable[[], None] | None = on_wait

    def __await__(self) -> Generator[Any, Any, object]:
        return self

    def send(self, value: Any) -> Any:
        awaited = self._work.send(value)
        on_wait, self._on_wait = self._on_wait, None
        if on_wait is not None:
            on_wait()
        return awaited

    def throw(self, *error: Any) -> Any:
        return self._work.throw(*error)

    def close(self) -> None:
        self._work.close()


def _encode(details: dict[str, Any]) -> bytes:
    return json.dumps(details, separators=(",", ":")).encode()
