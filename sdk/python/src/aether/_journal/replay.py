"""Follows a run along the stored order, and decides whether it has left that."""

import time

from .order import BEGIN, SHOW, WRITE, Entry, Order, name_of, type_of
from .transcript import Transcript, same_output

MARGIN = 2.0
"""The seconds by which a run may be later than the one that made an entry."""


class Replay:
    """The position of a run that has not caught up."""

    def __init__(self, order: Order, transcript: Transcript) -> None:
        self.position = 0
        self.early: dict[str, Entry] = {}
        """The begins of this run that the position has not passed."""
        self._order = order
        self._transcript = transcript
        self._progress = time.monotonic()

    def step(self) -> None:
        self.position += 1
        self._progress = time.monotonic()

    def expected(self, *, quiet: bool) -> Entry | None:
        """Passes what the handler has repeated, and returns the next entry."""
        while self.position < len(self._order.entries):
            entry = self._order.entries[self.position]
            if entry.kind == BEGIN:
                repeated = self.early.pop(entry.id, None) is not None
            elif entry.kind == SHOW:
                repeated = quiet and same_output(entry.output, self._transcript.mark())
            else:
                repeated = entry.kind == WRITE and self._transcript.size >= entry.output.size
            if not repeated:
                return entry
            self.step()
        return None

    def patience(self, expected: Entry) -> float:
        """Returns the seconds that a quiet handler has left to make an entry."""
        return self._progress + expected.wait_ms / 1000 + MARGIN - time.monotonic()

    def contradicts(self, expected: Entry) -> bool:
        """Whether a quiet handler has certainly done something else than an entry says."""
        if expected.kind == SHOW:
            return self._transcript.size >= expected.output.size
        instead = any(begin.cause == expected.cause for begin in self.early.values())
        return expected.kind == BEGIN and expected.prompt and instead

    def is_misplaced(self, question: Entry) -> bool:
        """Whether a question that the handler begins might get the reply to another one."""
        begins, name = self._order.begins, name_of(question.id)
        stored = begins.get(question.id)
        if stored is not None:
            same_place = stored.position == question.position
            if same_place and same_output(stored.output, question.output):
                return False
            if self._order.is_distinct(question.id):
                return False
            if stored.cause != question.cause:
                return True
        # An independent branch may ask earlier than it did, if no other question is equal.
        others = begins.keys() - {question.id}
        return any(type_of(op_id) == "ask" and name_of(op_id) == name for op_id in others)
