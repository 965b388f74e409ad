"""Remembers the value that each question of a call has shown.

LangGraph hands out a node's replies by position, so after a deploy a reply could approve something
else. So `interrupt` returns only a reply to its own value.
"""

import json
from collections.abc import Sequence
from typing import Any

from langgraph.checkpoint.serde.types import INTERRUPT

from .._adapter.records import Records, digest
from .._adapter.serving import jsonable

BINDS = "binds replies"
"""The record of each call whose replies are bound to their values. One of version 0 lacks it."""
_MAX_CHANGES = 3


class Shown:
    """Nodes may run in threads, so only `note_writes` changes the records."""

    def __init__(self, records: Records) -> None:
        self._records = records
        self._asking: dict[str, tuple[int, int]] = {}
        """For each task that asks: the index of its next reply, and its changes in a row."""

    def reply_to(self, task: str, value: object, unread: Sequence[int], count: int) -> int:
        """Returns the index of the first unread reply to a value, or else the task's `count`."""
        wanted = _digest_of(value)
        for index in unread:
            if self._records.get(f"value {index} of {task}") == wanted:
                return index
        # A value has changed if a new one comes before the one that was shown last.
        earlier_changes = self._records.get(f"changes of {task}") or 0
        changes = earlier_changes + 1 if count - 1 in unread else 0
        if changes == _MAX_CHANGES:
            self._asking[task] = count, 0  # The corrected node will show yet another value.
            raise RuntimeError(
                "the value of an interrupt differs in each run of its node, so no reply fits it; "
                "compute the value in an earlier node or in a task"
            )
        self._asking.setdefault(task, (count, changes))
        return count

    def note_writes(self, task: str, writes: Sequence[tuple[str, Any]]) -> None:
        """Several tools of a task may ask at once. The user sees the interrupt that it writes."""
        if task not in self._asking:
            return
        index, changes = self._asking.pop(task)
        self._records.put(f"changes of {task}", changes)
        if raised := dict(writes).get(INTERRUPT):
            self._records.put(f"value {index} of {task}", _digest_of(raised[0].value))


def _digest_of(value: object) -> str:
    return digest(json.dumps(jsonable(value), sort_keys=True))
