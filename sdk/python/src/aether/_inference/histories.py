"""Keeps the handler's own reads and changes of the state right when a retry reorders them.

A branch reads a counter, fails in a step, and another branch raises the counter. In the retry the
first branch raises it, so the stored read of the second is out of date. The SDK then *revises* the
key: it writes the value that this run expects, and the further operations get new ids.
"""

import zlib
from collections.abc import Awaitable, Callable

from .. import proto as pb
from .._journal.identity import digest
from .._journal.log import StateChange
from .._journal.operation import Request
from .._journal.rules import Executor, Store


class History:
    """The operations of one run on one key, outside its steps."""

    def __init__(self, key: str) -> None:
        self._key = key
        self._checksum = 0
        self._last: StateChange | None = None
        """Only in a call that a retry has reordered."""
        self._revisions = 0
        self._revisable = True

    async def change(self, run: Executor, change: StateChange, store: Store) -> None:
        self._checksum = zlib.crc32(b"%d %s" % (change.delete, change.value), self._checksum)
        self._last = change if run.order.reordered else None
        await self._put(run, change, store)

    async def get(self, run: Executor, send: Callable[[], Awaitable[bytes]], store: Store) -> bytes:
        while True:
            request = self._request(run, self._prefix("get", "get", ""), send)
            await run.execute(request)
            expected = self._expected(run) if self._is_outdated(run, request) else None
            if expected is None:
                return request.data()
            self._revisions += 1
            await self._put(run, expected, store)

    async def _put(self, run: Executor, change: StateChange, store: Store) -> None:
        while True:
            prefix = self._prefix("put", "delete" if change.delete else "put")
            request = self._request(run, prefix, lambda: store(change))
            await run.execute(request)
            request.data()
            if not self._is_outdated(run, request):
                return
            self._revisions += 1

    def _prefix(self, kind: str, verb: str, *rest: str) -> str:
        revision = [str(self._revisions)] if self._revisions else []
        return f"{kind}:{digest(verb, self._key, *rest, *revision)}"

    def _request(
        self, run: Executor, prefix: str, send: Callable[[], Awaitable[bytes | None]]
    ) -> Request:
        has_effect = prefix.startswith("put:")
        return Request(
            run.numbers.take(prefix), send, has_effect=has_effect, history=self._checksum
        )

    def _is_outdated(self, run: Executor, request: Request) -> bool:
        """Whether a run with other changes of the key has stored an operation's result."""
        assert request.result is not None
        differs = not request.result.failed and request.result.history != request.history
        return differs and self._revisable and request.id in run.order.reordered

    def _expected(self, run: Executor) -> StateChange | None:
        """Returns the key's value after this run's changes. A read also shows those of steps."""
        prefix = self._prefix("get", "get", "")
        for op_id, result in reversed(run.order.results.items()):
            if op_id.startswith(prefix) and not result.failed and result.history == self._checksum:
                found = pb.CallStateResponse.FromString(result.data).entries
                value = found[0].value if found else b""
                return StateChange(key=self._key, value=value, delete=not found)
        self._revisable = self._last is not None
        return self._last
