"""The recent journals of a client, so that a replay reads only what is new."""

import dataclasses

from .. import proto as pb

_CACHE_BYTES = 32 << 20
_CACHED_STEP_BYTES = 4 << 20
"""The results that the cache keeps of one call. A replay reads the others when it needs them."""

OVERHEAD = 512
"""About the memory of a message beside its content."""


@dataclasses.dataclass(slots=True)
class Stored:
    """The records that the gateway has confirmed, and some results of steps."""

    seq: int = 0
    digest: bytes = b""
    records: list[bytes] = dataclasses.field(default_factory=list)
    steps: dict[str, bytes] = dataclasses.field(default_factory=dict)
    step_bytes: int = 0

    def keep(self, step: pb.CallStep) -> None:
        if not step.failed and self.step_bytes + len(step.data) <= _CACHED_STEP_BYTES:
            self.steps[step.name] = step.SerializeToString()
            self.step_bytes += len(step.data) + OVERHEAD


class Cache:
    """The journals of the calls that a client has released. It drops the oldest."""

    def __init__(self) -> None:
        self._journals: dict[str, tuple[Stored, int]] = {}
        self._bytes = 0

    def take(self, call_id: str) -> Stored:
        stored, size = self._journals.pop(call_id, (Stored(), 0))
        self._bytes -= size
        return stored

    def put(self, call_id: str, stored: Stored) -> None:
        self.take(call_id)
        size = OVERHEAD + stored.step_bytes + sum(map(len, stored.records))
        own = dataclasses.replace(stored, records=stored.records[:], steps=dict(stored.steps))
        self._journals[call_id] = own, size
        self._bytes += size
        while self._bytes > _CACHE_BYTES:
            self.take(next(iter(self._journals)))
