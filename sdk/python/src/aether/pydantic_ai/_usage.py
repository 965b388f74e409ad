"""Counts the tokens of the agents that tools run with `usage=ctx.usage`."""

import collections
import contextlib
from collections.abc import Iterator
from typing import Any

from pydantic_ai.usage import RunUsage

from .._worker.call import Call

_FIELDS = ("requests", "input_tokens", "output_tokens")


class Delegates:
    """Concurrent tools share one usage, so each reports what no other has reported yet."""

    def __init__(self, call: Call) -> None:
        self._call = call
        self._running = 0
        self._reported = collections.Counter[str]()

    @contextlib.contextmanager
    def watching(self, usage: RunUsage) -> Iterator[None]:
        """Surrounds a tool. The agent's own model does not run meanwhile."""
        if not self._running:
            self._reported = _counts(usage)
        self._running += 1
        try:
            yield
        finally:
            self._running -= 1

    async def report(self, usage: RunUsage) -> dict[str, int]:
        """Writes the new usage, and returns it for `restore`."""
        used = _counts(usage) - self._reported
        self._reported.update(used)
        if used["input_tokens"] or used["output_tokens"]:
            await self._call.usage("delegate", used["input_tokens"], used["output_tokens"])
        return dict(used)

    def restore(self, usage: RunUsage, used: dict[str, Any]) -> None:
        """Counts the usage of a replayed tool against the run's limits."""
        usage.incr(RunUsage(**used))
        self._reported.update(used)


def _counts(usage: RunUsage) -> collections.Counter[str]:
    return collections.Counter({field: getattr(usage, field) for field in _FIELDS})
