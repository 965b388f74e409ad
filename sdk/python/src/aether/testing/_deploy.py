"""Replaces the handler of a call under test at one of its waits."""

from collections.abc import Hashable


class Deploy:
    """Counts the waits of the old handler, up to the one at which the new handler takes over."""

    def __init__(self, wait: int) -> None:
        self.wait = wait
        """It counts from 1."""
        self._passed: set[Hashable] = set()

    @property
    def done(self) -> bool:
        return len(self._passed) >= self.wait

    def note_wait(self, wait_id: Hashable) -> bool:
        """Returns whether the deploy happens now. A replay of a wait does not count."""
        if self.done:
            return False
        self._passed.add(wait_id)
        return self.done
