"""The time of a call."""

import time

from .. import proto as pb


class Clock:
    """Follows the gateway's clock from an assignment on. A subclass may skip the waits."""

    skips = False
    """`wait_ms` moves this clock ahead, so that no real time has to pass."""

    def __init__(self, assignment: pb.TaskAssignment) -> None:
        self._offset = (assignment.call.now_ms / 1000 or time.time()) - time.monotonic()

    def now_ms(self) -> int:
        return int((self._offset + time.monotonic()) * 1000)

    def wait_ms(self, delay_ms: int) -> int:
        """Begins a wait, and returns the real time that it takes."""
        return delay_ms

    def skips_question(self, text: str) -> bool:
        """Whether a question will get no reply, so that its time may run out at once."""
        return False
