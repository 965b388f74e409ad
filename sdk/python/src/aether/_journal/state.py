"""The private state of a conversation."""

from collections.abc import AsyncIterator

from .. import proto as pb
from .._base import checks as check
from .._calls.event import Content, encode_content
from .._calls.hold import Hold

_Op = pb.CallStateOperation


class CallState:
    """The store of one conversation and target, as `Call.state`. The caller cannot read it.

    A call starts from the state of the last completed call, and sees its own writes, also those
    of its earlier turns. A key has 1 to 256 bytes.
    """

    def __init__(self, hold: Hold) -> None:
        self._hold = hold

    async def get(self, key: str) -> bytes | None:
        """Returns a value, or None for a missing key."""
        entries = (await self._run(_Op(op=_Op.OP_TYPE_GET, key=_key(key)))).entries
        return entries[0].value if entries else None

    async def put(self, key: str, value: Content) -> None:
        """Stores bytes, text as UTF-8, or a dict or list as JSON."""
        _, data = encode_content(value, "", self._hold.connection.session.max_payload)
        await self._run(_Op(op=_Op.OP_TYPE_PUT, key=_key(key), value=data))

    async def delete(self, key: str) -> None:
        """Removes a key, if it exists."""
        await self._run(_Op(op=_Op.OP_TYPE_DELETE, key=_key(key)))

    async def items(self, prefix: str = "") -> AsyncIterator[tuple[str, bytes]]:
        """Iterates over the keys with a prefix and their values, in the order of the keys."""
        request = _Op(op=_Op.OP_TYPE_LIST, key=check.text("the prefix", prefix, check.MAX_NAME))
        while True:
            page = await self._run(request)
            for entry in page.entries:
                request.after = entry.key
                yield entry.key, entry.value
            if not page.more:
                return

    async def _run(self, op: pb.CallStateOperation) -> pb.CallStateResponse:
        frame = pb.UpstreamMessage(call_state_op=op)
        response: pb.CallStateResponse = await self._hold.request(frame)
        return response


def _key(key: str) -> str:
    return check.text("the key", key, check.MAX_NAME, required=True)
