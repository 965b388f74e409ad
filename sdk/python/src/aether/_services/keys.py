"""The key-value store."""

import contextlib
from collections.abc import AsyncIterator, Mapping
from typing import Literal, TypeAlias

from .. import proto as pb
from .._base import checks as check
from .._connection.connection import Connection
from .._connection.link import Link
from .._connection.query import query
from .._connection.session import Config
from .._messages.outgoing import on_behalf
from ..errors import InvalidArgument, PermissionDenied

KeyScope: TypeAlias = Literal[
    "workspace",
    "global",
    "user",
    "user_workspace",
    "exclusive",
    "workspace_exclusive",
    "user_shared",
    "user_workspace_shared",
    "workspace_shared",
]

_Op = pb.KVOperation

_SCOPES = {
    "workspace": _Op.SCOPE_WORKSPACE,
    "global": _Op.SCOPE_GLOBAL,
    "user": _Op.SCOPE_USER,
    "user_workspace": _Op.SCOPE_USER_WORKSPACE,
    "exclusive": _Op.SCOPE_GLOBAL_EXCLUSIVE,
    "workspace_exclusive": _Op.SCOPE_WORKSPACE_EXCLUSIVE,
    "user_shared": _Op.SCOPE_USER_SHARED,
    "user_workspace_shared": _Op.SCOPE_USER_WORKSPACE_SHARED,
    "workspace_shared": _Op.SCOPE_WORKSPACE_SHARED,
}
_READS = (_Op.OP_TYPE_GET, _Op.OP_TYPE_LIST, _Op.OP_TYPE_SET_CARD)
_MAX_CONFIG = 512 << 10
"""The bytes of keys and values in a `Config`, which is the gateway's limit for a snapshot."""


def route_response(link: Link, response: pb.KVResponse) -> None:
    """Ignores the response of a failure, because an ErrorResponse with the reason follows it."""
    if response.success:
        link.resolve(response.request_id, response)


class Keys:
    """The keys of one scope, from `Client.keys`.

    A key has 1 to 512 bytes, and a value up to 1 MiB. A `ttl` is rounded up to whole seconds.
    Reads are retried. A write whose connection breaks raises `UnknownOutcome`.
    """

    def __init__(
        self,
        connection: Connection,
        scope: KeyScope,
        workspace: str,
        user: str,
        grant: str,
        *,
        names_user: bool,
    ) -> None:
        self._connection = connection
        self._space = _Op(
            scope=check.choice("scope", scope, _SCOPES),
            workspace=check.text("workspace", workspace, check.MAX_ADDRESS),
            user_id=check.text("user", user, check.MAX_ADDRESS),
            authorization=on_behalf(grant) if grant else None,
        )
        # An empty user counts too, because `call.user` is empty in an end user's call.
        if names_user and not scope.startswith("user"):
            raise InvalidArgument(
                f"all users share the keys of the scope {scope}, so it takes no user; "
                'pass the scope "user_workspace", or omit user'
            )

    async def get(self, key: str) -> bytes:
        """Returns a value, which is empty for a missing key. A counter is a decimal number."""
        return (await self._run(_Op(op=_Op.OP_TYPE_GET), key)).value

    async def put(self, key: str, value: check.Payload, *, ttl: float | None = None) -> None:
        """Stores a value."""
        await self._run(_Op(op=_Op.OP_TYPE_PUT, value=_value(value)), key, ttl)

    async def put_if_absent(
        self, key: str, value: check.Payload, *, ttl: float | None = None
    ) -> bool:
        """Stores a value if the key does not exist, and returns whether it did."""
        return (await self._run(_Op(op=_Op.OP_TYPE_SET_NX, value=_value(value)), key, ttl)).applied

    async def delete(self, key: str) -> None:
        """Removes a key, if it exists."""
        await self._run(_Op(op=_Op.OP_TYPE_DELETE), key)

    async def compare_and_swap(
        self, key: str, old: check.Payload, new: check.Payload, *, ttl: float | None = None
    ) -> tuple[bool, bytes]:
        """Stores `new` if the key holds `old`; a missing key equals an empty value.

        Returns whether it did and, if not, the current value.
        """
        op = _Op(op=_Op.OP_TYPE_COMPARE_AND_SET, expected_value=_value(old), value=_value(new))
        response = await self._run(op, key, ttl)
        return response.applied, response.value

    async def compare_and_delete(self, key: str, old: check.Payload) -> tuple[bool, bytes]:
        """Removes a key if it holds `old`. The result is that of `compare_and_swap`."""
        op = _Op(op=_Op.OP_TYPE_COMPARE_AND_DELETE, expected_value=_value(old))
        response = await self._run(op, key)
        return response.applied, response.value

    async def add(self, key: str, delta: int = 1, *, ttl: float | None = None) -> int:
        """Changes a counter and returns it. A missing key starts at 0 and gets the `ttl`."""
        kind = _Op.OP_TYPE_INCREMENT if _delta(delta) > 0 else _Op.OP_TYPE_DECREMENT
        return (await self._run(_Op(op=kind, delta_value=abs(delta)), key, ttl)).counter_value

    async def add_within(
        self, key: str, delta: int, limit: int, *, ttl: float | None = None
    ) -> tuple[bool, int]:
        """Changes a counter unless it would pass `limit`. Returns whether it did, and the value."""
        op = _Op(
            op=_Op.OP_TYPE_INCREMENT_IF if _delta(delta) > 0 else _Op.OP_TYPE_DECREMENT_IF,
            delta_value=abs(delta),
            guard_value=check.integer("limit", limit, -check.MAX_INT64 - 1, check.MAX_INT64),
        )
        response = await self._run(op, key, ttl)
        return response.applied, response.counter_value

    async def add_member(
        self, key: str, member: check.Payload, *, ttl: float | None = None
    ) -> tuple[bool, int]:
        """Adds to a set. Returns whether the member is new, and the size of the set."""
        response = await self._run(_Op(op=_Op.OP_TYPE_SET_ADD, value=_value(member)), key, ttl)
        return response.applied, response.counter_value

    async def count_members(self, key: str) -> int:
        """Returns the size of a set, or 0 if there is none."""
        return (await self._run(_Op(op=_Op.OP_TYPE_SET_CARD), key)).counter_value

    async def items(self, prefix: str = "") -> AsyncIterator[tuple[str, bytes]]:
        """Iterates over the keys with a prefix and their values, in byte order."""
        async for page in self._pages(prefix):
            for key in page.keys:
                yield key, page.kv_map.get(key, b"")

    async def _pages(self, prefix: str) -> AsyncIterator[pb.KVResponse]:
        cursor = ""
        while True:
            page = await self._run(_Op(op=_Op.OP_TYPE_LIST, cursor=cursor), prefix)
            yield page
            cursor = page.next_cursor
            if not page.has_more or not cursor:
                return

    async def _purge(self, identity: str) -> int:
        target = check.text("the identity", identity, check.MAX_ADDRESS)
        op = _Op(op=_Op.OP_TYPE_PURGE_IDENTITY, target_identity=target)
        return (await self._run(op, "")).counter_value

    async def _run(self, op: pb.KVOperation, key: str, ttl: float | None = None) -> pb.KVResponse:
        op.MergeFrom(self._space)
        op.key, op.ttl = check.key(key), check.ttl(ttl)
        response: pb.KVResponse = await query(
            self._connection, pb.UpstreamMessage(kv_op=op), idempotent=op.op in _READS
        )
        return response


async def list_config(workspace: Keys, shared: Keys, task: Mapping[str, str]) -> Config:
    """Reads the keys that a snapshot would have: no sets, and no scope that a rule denies."""
    workspace_keys: dict[str, bytes] = {}
    global_keys: dict[str, bytes] = {}
    room = _MAX_CONFIG
    for keys, values in (workspace, workspace_keys), (shared, global_keys):
        with contextlib.suppress(PermissionDenied):
            async for page in keys._pages(""):
                for key in filter(page.kv_map.__contains__, page.keys):
                    room -= len(key.encode()) + len(page.kv_map[key])
                    if room < 0:
                        return Config(workspace_keys, global_keys, task, truncated=True)
                    values[key] = page.kv_map[key]
    return Config(workspace_keys, global_keys, task, truncated=False)


def _value(value: check.Payload) -> bytes:
    return check.payload("the value", value, check.MAX_VALUE)


def _delta(delta: int) -> int:
    if not check.integer("delta", delta, -check.MAX_INT64, check.MAX_INT64):
        raise InvalidArgument("delta must not be 0")
    return delta
