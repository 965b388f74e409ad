"""Folds a journal's entries into what a run needs, by docs/internals/journal-specification.md."""

import collections
import copy

from .. import proto as pb

Entry = pb.JournalEntry

BEGIN, END, ABANDON = Entry.KIND_BEGIN, Entry.KIND_END, Entry.KIND_ABANDON
WRITE, SHOW, RESULT = Entry.KIND_WRITE, Entry.KIND_SHOW, Entry.KIND_RESULT
CUT, RETRY, REOPEN, TRY = Entry.KIND_CUT, Entry.KIND_RETRY, Entry.KIND_REOPEN, Entry.KIND_TRY

RETRY_AFTER, DROP, UNSTORABLE = "RETRY_AFTER", "DROP", "UNSTORABLE"
"""The error codes of steps that did not simply fail."""

MAX_REPEATS = 10
"""How often a step's `RetryAfter` makes the call sleep, before it costs an attempt."""

TIMERS = ("sleep", "timeout")
COMMITTING = ("step", "child", "ask", "put", "reply", "send", "receive")
"""The operations whose begin makes all earlier failures final."""
EFFECTS = ("step", "child", "put", "cancel", "reply", "send")
FORGIVEN = "forgiven:#0"
_HARMLESS = (*TIMERS, "ask", "get", "receive", "messages")
"""The operations that a run may complete although an earlier one has abandoned them."""

_DESCRIPTIONS = {
    "child": "a child",
    "read": "a child's answer",
    "ask": "a question",
    "sleep": "a sleep",
    "timeout": "a time limit",
    "get": "a read of the state",
    "put": "a change of the state",
}


def type_of(operation_id: str) -> str:
    return operation_id.partition(":")[0]


def name_of(operation_id: str) -> str:
    """Returns the middle of TYPE:NAME#NUMBER. That of a read is the id of the child's creation."""
    return operation_id.partition(":")[2].rpartition("#")[0]


def describe(operation_id: str, key: str = "") -> str:
    """Names an operation for a person. Only the `key` of a question is not in its id."""
    kind, name = type_of(operation_id), name_of(operation_id)
    if kind in ("step", "callback"):
        return f"the {kind} {name!r}"
    if kind == "receive":
        return f"a body of the callback {name.partition(' ')[2]!r}"
    if kind == "read":
        name = name_of(name)
    if kind in TIMERS:
        key = name
    elif name.startswith("key "):
        key = name.removeprefix("key ")
    description = _DESCRIPTIONS.get(kind, "an operation")
    return f"{description} with the key {key!r}" if key else description


def note(id: str, label: str = "") -> Entry:
    """Returns an entry outside the order."""
    return Entry(kind=RESULT, id=id, label=label, result=pb.JournalResult())


class Order:
    """The state of a journal. It does no I/O, and never changes an entry."""

    def __init__(self) -> None:
        self.entries: list[Entry] = []
        """What a replay repeats, in order."""
        self.version = 0
        """From 1 on, the call is strict."""
        self.required: dict[str, None] = {}
        """The operations that a strict run must repeat, oldest first."""
        self.begins: dict[str, Entry] = {}
        self.results: dict[str, pb.JournalResult] = {}
        self.loose: dict[str, Entry] = {}
        """The outcomes that a run has seen and that have lost their place, oldest first."""
        self.showing: Entry | None = None
        """The SHOW of the question that takes a reply."""
        self.unanswered: dict[str, str] = {}
        """The label of the SHOW of each question whose reply would count, also after an ABANDON."""
        self.asked_again: set[str] = set()
        """The questions that a CUT has voided while they had no equal, until their next BEGIN."""
        self.stale_children: set[str] = set()
        """The children of earlier attempts that the gateway must start again if they failed."""
        self.displaced: set[str] = set()
        """The operations whose RESULT followed entries that a CUT or a RETRY has removed."""
        self._result_places: dict[str, int] = {}
        self.inherited: set[str] = set()
        """The operations whose result is from an earlier attempt."""
        self.attempt = 1
        self.strikes = 0
        """The divergences in a row that have cost a question its reply."""
        self.repeats: collections.Counter[str] = collections.Counter()
        self.reopened: set[str] = set()
        """The failures before the tail that the next RETRY voids."""
        self.tries: dict[str, Entry] = {}
        """The last TRY of each step that has no result yet."""
        self.included: dict[str, dict[str, list[pb.IncludedChanges.Access]]] = {}
        """By interrupted step and key, the accesses to the state that stored values include."""
        self.reordered: set[str] = set()
        """The operations that a RETRY has made loose."""

    def apply(self, entry: Entry) -> None:
        kind, op_id = entry.kind, entry.id
        if kind == BEGIN:
            self.entries.append(entry)
            self.required[op_id], self.begins[op_id] = None, entry
            self.asked_again.discard(op_id)
            self.reopened.clear()
        elif kind in (END, ABANDON):
            self.entries.append(entry)
            self._close(op_id, entry)
            was_loose = self.loose.pop(op_id, None)
            if self.strikes and type_of(op_id) == "ask" and not was_loose:
                self.strikes = 0
        elif kind == RESULT:
            self._apply_result(op_id, entry)
        elif kind == CUT:
            cost_a_reply = self._cut(entry.position, entry.at_ms)
            self.strikes += cost_a_reply
            self._note_displaced()
        elif kind == RETRY:
            self._retry(entry)
            self._note_displaced()
        elif kind == REOPEN:
            self.reopened.add(op_id)
        elif kind == TRY:
            self.tries[op_id] = entry
            self.included.pop(name_of(op_id), None)
        else:
            self.entries.append(entry)
            if kind == SHOW:
                self.showing = entry
                self.unanswered[op_id] = entry.label

    def outcomes(self) -> dict[str, Entry]:
        """Returns the END or ABANDON of each operation that has one, also a loose one."""
        return self.loose | {e.id: e for e in self.entries if e.kind in (END, ABANDON)}

    def is_distinct(self, question_id: str) -> bool:
        """Whether a question has a key or data that no other question of the call has."""
        label = self.begins[question_id].label
        return bool(label) and sum(begin.label == label for begin in self.begins.values()) == 1

    def has_equal(self, op_id: str) -> bool:
        """Whether another operation has the same type and name."""
        prefix = op_id.rpartition("#")[0]
        return any(other != op_id and other.rpartition("#")[0] == prefix for other in self.begins)

    def tail(self, omit: int = 0) -> list[Entry]:
        """Returns the last entries, whose failures are not final. It ignores the last `omit`."""
        end = len(self.entries) - omit
        for index in reversed(range(end)):
            entry = self.entries[index]
            if entry.kind == BEGIN and type_of(entry.id) in COMMITTING:
                return self.entries[index + 1 : end]
        return self.entries[:end]

    def commitment_after(self, failures: list[str]) -> str:
        """Returns the operation whose begin has made the last of some failures final, or ""."""
        found = ""
        for entry in reversed(self.entries):
            if entry.kind == END and entry.id in failures:
                return found
            if entry.kind == BEGIN and type_of(entry.id) in COMMITTING:
                found = entry.id
        return ""

    def reopens_cleanly(self, op_id: str) -> bool:
        """Whether a retry can void a failure without losing a reply or a settled abandon."""
        settled = self.entries[: len(self.entries) - len(self.tail())]
        ends = (at for at, e in enumerate(settled) if e.kind == END and e.id == op_id)
        at = next(ends, None)
        if at is None:
            return True
        kept = {entry.id for entry in settled[:at] if entry.kind in (END, ABANDON)}
        questions = (other for other in self.results if type_of(other) == "ask")
        loses_reply = any(q not in kept and not self.is_distinct(q) for q in questions)
        abandons = (e for e in settled[at:] if e.kind == ABANDON)
        return not loses_reply and all(type_of(e.id) in _HARMLESS for e in abandons)

    def _apply_result(self, op_id: str, entry: Entry) -> None:
        kind = type_of(op_id)
        if kind == "version":
            self.version, self.strikes = int(name_of(op_id)), 0
        elif op_id == FORGIVEN:
            self.required.pop(entry.label, None)
            if entry.label in self.loose and self.loose[entry.label].kind == ABANDON:
                del self.loose[entry.label]
        else:
            if kind == "step":
                self.required[op_id] = None  # A late write has no BEGIN.
            self._close(op_id, entry)
            self._result_places[op_id] = len(self.entries)
            self.displaced.discard(op_id)

    def _note_displaced(self) -> None:
        kept = len(self.entries)
        self.displaced |= {op_id for op_id, at in self._result_places.items() if at > kept}

    def _close(self, op_id: str, entry: Entry) -> None:
        if entry.HasField("result"):
            result = self.results[op_id] = entry.result
            self.tries.pop(op_id, None)
            self.unanswered.pop(op_id, None)
            self._include(op_id, result)
        if self.showing and self.showing.id == op_id:
            self.showing = None

    def _include(self, op_id: str, result: pb.JournalResult) -> None:
        if self.included and type_of(op_id) == "step":
            self.included.pop(name_of(op_id), None)
        if result.included:
            for use in pb.IncludedChanges.FromString(result.included).keys:
                known = self.included.setdefault(use.step, {}).setdefault(use.key, [])
                if use.offset <= len(known):
                    known[use.offset :] = use.accesses

    def _cut(self, position: int, at_ms: int) -> bool:
        """Returns whether a question has lost its reply."""
        rest = self.entries[position:]
        del self.entries[position:]
        self.loose = {e.id: e for e in rest if e.kind in (END, ABANDON)} | self.loose
        for entry in list(self.loose.values()):
            if entry.kind == ABANDON and type_of(entry.id) in _HARMLESS:
                del self.loose[entry.id]
                self._restart_timer(entry.id, at_ms)
        questions = [op_id for op_id in self._without_outcome() if type_of(op_id) == "ask"]
        void = [op_id for op_id in questions if not self.is_distinct(op_id)]
        cost_a_reply = any(op_id in self.results for op_id in void)
        self.asked_again.update(op_id for op_id in void if not self.has_equal(op_id))
        for op_id in void:
            self.results.pop(op_id, None)
            self.loose.pop(op_id, None)
            self.unanswered.pop(op_id, None)
        if self.showing and self.showing.id in void:
            self.showing = None
        return cost_a_reply

    def _retry(self, retry: Entry) -> None:
        """Voids the failures in the tail, or with an id only those that were a RETRY_AFTER."""
        rest = self.tail()
        only_step = retry.id and not self.reopened
        starts = (e.id == retry.id if only_step else self.is_failure(e) for e in rest)
        rest = rest[next((index for index, found in enumerate(starts) if found), len(rest)) :]
        del self.entries[len(self.entries) - len(rest) :]
        while self.entries and self.entries[-1].kind == WRITE:
            self.entries.pop()
        for entry in rest:
            if entry.kind == BEGIN:
                self.required.pop(entry.id, None)
            if entry.kind == BEGIN and type_of(entry.id) != "sleep":
                del self.begins[entry.id]
                self.results.pop(entry.id, None)
        for op_id in self._without_outcome() - self.loose.keys():
            if self._is_repeatable(op_id, retry):
                del self.results[op_id]
            if type_of(op_id) == "timeout" and not retry.id:
                self._restart_timer(op_id, retry.at_ms)
        self._void_reopened(retry)
        self.showing = None
        if retry.id:
            self.repeats[retry.id] += 1
        else:
            self.attempt, self.strikes = retry.attempt, 0
            self.tries.clear()
            self.inherited = set(self.results)
            self.stale_children = self._unsettled_children(rest)

    def _is_repeatable(self, op_id: str, retry: Entry) -> bool:
        result = self.results.get(op_id, pb.JournalResult())
        code = result.error.code
        return result.failed and (code == RETRY_AFTER if retry.id else code != UNSTORABLE)

    def _void_reopened(self, retry: Entry) -> None:
        void = {op_id for op_id in self.reopened if self._is_repeatable(op_id, retry)}
        self.reopened.clear()
        ends = {e.id: at for at, e in enumerate(self.entries) if e.kind == END and e.id in void}
        if ends:
            self._cut(min(ends.values()), retry.at_ms)
            self.reordered.update(self.loose)
        for op_id in ends:
            self.results.pop(op_id, None)
            self.loose.pop(op_id, None)

    def is_failure(self, entry: Entry) -> bool:
        if entry.kind == ABANDON:
            return type_of(entry.id) not in TIMERS
        return entry.kind == END and self.results[entry.id].failed

    def _without_outcome(self) -> set[str]:
        return self.begins.keys() - {e.id for e in self.entries if e.kind in (END, ABANDON)}

    def _restart_timer(self, op_id: str, at_ms: int) -> None:
        if type_of(op_id) in TIMERS:
            self.begins[op_id] = copy.copy(self.begins[op_id])
            self.begins[op_id].at_ms = at_ms

    def _unsettled_children(self, voided: list[Entry]) -> set[str]:
        """Returns the children that the handler has not seen end, cancelled or given up."""
        children = {op_id for op_id in self.results if type_of(op_id) == "child"}
        wanted = {name_of(entry.id) for entry in voided if type_of(entry.id) == "read"}
        for entry in (*self.entries, *self.loose.values()):
            child, is_read = name_of(entry.id), type_of(entry.id) == "read"
            ended = is_read and entry.kind == END and self.results[entry.id].last
            given_up = is_read and entry.kind == ABANDON and child not in wanted
            if ended or given_up or type_of(entry.id) == "cancel":
                children.discard(child)
        return children
