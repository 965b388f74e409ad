"""The clock of a call under test."""

from .. import proto as pb
from .._journal.clock import Clock


class SkippingClock(Clock):
    """Moves ahead instead of waiting.

    Args:
        skipped_ms: How far each call is ahead, by its id. All runs of a test share it.
        unanswered: The texts of the questions whose time runs out.
    """

    skips = True

    def __init__(
        self, skipped_ms: dict[str, int], unanswered: frozenset[str], assignment: pb.TaskAssignment
    ) -> None:
        super().__init__(assignment)
        self._skipped_ms = skipped_ms
        self._unanswered = unanswered
        self._call_id = assignment.task_id

    def now_ms(self) -> int:
        return super().now_ms() + self._skipped_ms.get(self._call_id, 0)

    def wait_ms(self, delay_ms: int) -> int:
        self._skipped_ms[self._call_id] = self._skipped_ms.get(self._call_id, 0) + delay_ms
        return 1

    def skips_question(self, text: str) -> bool:
        return text in self._unanswered
