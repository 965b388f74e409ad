"""State that a principal saves for its next session."""

import math
from dataclasses import dataclass
from datetime import datetime

from .. import proto as pb
from .._base import checks as check
from .._base.time import from_seconds
from .._connection.connection import Connection
from .._connection.query import query

_Op = pb.CheckpointOperation

_DEFAULT_TTL = -1


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """Saved state, and when it was saved."""

    data: bytes
    saved_at: datetime


class Checkpoints:
    """The checkpoints of an identity, as `Client.checkpoints`. The limits are those of `Keys`."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def save(self, key: str, data: check.Payload, *, ttl: float | None = None) -> None:
        """Saves state. Without a `ttl` the gateway's default applies; `math.inf` never expires."""
        op = _Op(op=_Op.OP_TYPE_SAVE, data=check.payload("the data", data, check.MAX_VALUE))
        if ttl != math.inf:
            op.ttl = check.ttl(ttl) or _DEFAULT_TTL
        await self._run(op, key)

    async def load(self, key: str) -> Checkpoint | None:
        """Returns a checkpoint, or None if there is none."""
        response = await self._run(_Op(op=_Op.OP_TYPE_LOAD), key)
        saved_at = from_seconds(response.saved_at)
        return Checkpoint(response.data, saved_at) if saved_at else None

    async def delete(self, key: str) -> None:
        """Deletes a checkpoint, if it exists."""
        await self._run(_Op(op=_Op.OP_TYPE_DELETE), key)

    async def keys(self, prefix: str = "") -> list[str]:
        """Returns the keys with a prefix, in byte order. More than 10,000 are an error."""
        return list((await self._run(_Op(op=_Op.OP_TYPE_LIST), prefix)).keys)

    async def _run(self, op: pb.CheckpointOperation, key: str) -> pb.CheckpointResponse:
        op.key = check.key(key)
        response: pb.CheckpointResponse = await query(
            self._connection,
            pb.UpstreamMessage(checkpoint_op=op),
            idempotent=op.op in (_Op.OP_TYPE_LOAD, _Op.OP_TYPE_LIST),
        )
        return response
