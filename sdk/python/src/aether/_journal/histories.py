"""Keeps the handler's own reads and changes of the state right when a retry reorders them.

A branch reads a counter, fails in a step, and another branch raises the counter. In the retry the
first branch raises it, so the stored read of the second is out of date. From such a point on, the
handler's operations on that key have new ids, and run again.
"""

import dataclasses
import zlib
from collections.abc import Awaitable, Callable

from .identity import digest
from .log import StateChange
from .operation import Request
from .run import Run


@dataclasses.dataclass(slots=True)
class History:
    """The changes that one run has made to one key outside its steps."""

    checksum: int = 0
    last: StateChange | None = None
    """Only in a call that a retry has reordered."""
    revisions: int = 0

    def add(self, run: Run, change: StateChange) -> None:
        self.checksum = zlib.crc32(b"%d %s" % (change.delete, change.value), self.checksum)
        self.last = change if run.order.reordered else None

    async def operate(
        self, run: Run, kind: str, name: list[str], send: Callable[[], Awaitable[bytes | None]]
    ) -> bytes | None:
        """Returns an operation's data, or None if a run with other changes has stored that."""
        revision = [str(self.revisions)] if self.revisions else []
        op_id = run.numbers.take(f"{kind}:{digest(*name, *revision)}")
        request = Request(op_id, send, has_effect=kind == "put", history=self.checksum)
        await run.execute(request)
        data = request.data()
        assert request.result is not None
        if self.last and op_id in run.order.reordered and request.result.history != request.history:
            self.revisions += 1
            return None
        return data
