"""Binds each reply of a strict call to the value that its question has shown.

LangGraph hands out a node's replies by position, and reveals a value only when `interrupt` raises.
So a resumed call forgets its replies, and gives each one back when the node raises its value again.
"""

import collections
import json
from collections.abc import Sequence
from typing import Any

from langgraph.checkpoint.serde.types import INTERRUPT

from .._adapter.records import Records, digest
from .._adapter.serving import jsonable
from ._compat import AnyInterrupt

BINDS = "binds replies"
"""The record of a call that a strict adapter has begun."""
_MAX_CHANGES = 3


class Shown:
    """Names the occasion of each interrupt by its task, its tool call and its value."""

    def __init__(self, records: Records) -> None:
        self.askers: dict[str, tuple[str, str]] = {}
        """The id and the digest of the tool call that has asked last, by task."""
        self.skippable_tools: set[str] = set()
        """The ids of the tool calls that do not run again once they have finished."""
        self._records = records
        self._tasks: dict[str, str] = {}
        """The task that has raised each interrupt of this run."""
        self._counts = collections.Counter[str]()
        self._raised: set[str] = set()

    def note_writes(self, task_id: str, writes: Sequence[tuple[str, Any]]) -> None:
        """The tasks around a subgraph write its interrupt too, but later."""
        for interrupt in dict(writes).get(INTERRUPT, ()):
            self._tasks.setdefault(interrupt.id, task_id)

    async def occasion_of(self, interrupt: AnyInterrupt) -> str | None:
        """Returns None for an interrupt that an earlier run has stored without asking."""
        value = digest(json.dumps(jsonable(interrupt.value), sort_keys=True))
        record = f"occasion of {digest(interrupt.id, value)}"
        if task := self._tasks.get(interrupt.id):
            tool_id, action = self.askers.pop(task, ("", ""))
            # A node that builds its tool calls itself may give them new ids in each run.
            place = digest(task, tool_id if tool_id in self.skippable_tools else "")
            subject = digest(place, action, value)
            self._counts[subject] += 1
            occasion = digest(subject, self._counts[subject])
            await self._count_change(place, occasion)
            self._records.put(record, occasion)
        stored: str | None = self._records.get(record)
        return stored

    async def _count_change(self, place: str, occasion: str) -> None:
        """A value has changed if a new one is raised before the one that was shown last."""
        record = f"shown by {place}"
        shown, changes = self._records.get(record) or ([], 0)
        self._raised.add(occasion)
        if occasion in shown:
            return
        changes = changes + 1 if shown and shown[-1] not in self._raised else 0
        if changes == _MAX_CHANGES:
            self._records.put(record, None)  # The corrected node will show yet another value.
            await self._records.flush()
            raise RuntimeError(
                "the value of an interrupt differs in each run of its node, so no reply fits it; "
                "compute the value in an earlier node or in a task"
            )
        self._records.put(record, [[*shown, occasion], changes])
