"""LangGraph's long-term memory on the gateway's keys."""

import asyncio
import json
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

from langgraph.store.base import BaseStore, GetOp, Item, Op, PutOp, Result, SearchItem, SearchOp
from langgraph.store.memory import InMemoryStore
from pydantic_core import to_json

from .._adapter import host
from .._adapter.records import digest
from .._client import Client
from .._services.keys import Keys
from .._worker.call import Call
from ..errors import InvalidArgument, UnknownOutcome

_WRITE_ATTEMPTS = 5


class Store(BaseStore):
    """Keeps each item as JSON in one key. It has no vector search."""

    def __init__(self, client: Client, call: Call, *, shared: bool) -> None:
        self._client = client
        self._call = call
        self._shared = shared
        self._loop = asyncio.get_running_loop()

    def batch(self, ops: Iterable[Op]) -> list[Result]:
        if asyncio._get_running_loop() is self._loop:
            raise InvalidArgument("an async node must use the store's async methods, such as aget")
        return asyncio.run_coroutine_threadsafe(self.abatch(ops), self._loop).result()

    async def abatch(self, ops: Iterable[Op]) -> list[Result]:
        if asyncio.get_running_loop() is not self._loop:  # A plain node has its own loop.
            return await asyncio.to_thread(self.batch, ops)
        return [await self._run(op) for op in ops]

    @property
    def _keys(self) -> Keys:
        if self._shared:
            return self._client.keys("workspace")
        owner = host.assignment_of(self._call).call.key_owner
        return self._client.keys("user_workspace", user=owner)

    async def _run(self, op: Op) -> Result:
        if isinstance(op, GetOp):
            stored = await self._keys.get(_key(op))
            return Item(**_decode(stored)) if stored else None
        if isinstance(op, PutOp):
            await self._put(op)
            return None
        if isinstance(op, SearchOp):
            return await self._search(op)
        return _in_memory(await self._items(())).batch([op])[0]

    async def _put(self, op: PutOp) -> None:
        for _ in range(_WRITE_ATTEMPTS - 1):
            try:
                return await self._write(op)
            except UnknownOutcome:
                continue  # The connection broke, and a second write does no harm.
        return await self._write(op)

    async def _write(self, op: PutOp) -> None:
        await host.require_turn(
            self._call
        )  # A thread can outlive its call, and the user's erasure.
        if op.value is None:
            await self._keys.delete(_key(op))
            return
        stored, now = await self._keys.get(_key(op)), datetime.now(UTC)
        fields = {
            "namespace": op.namespace,
            "key": op.key,
            "value": op.value,
            "created_at": _decode(stored)["created_at"] if stored else now,
            "updated_at": now,
        }
        await self._keys.put(_key(op), to_json(fields))

    async def _search(self, op: SearchOp) -> list[SearchItem]:
        """Returns items in the order of their creation. A query selects the latest changes."""
        items = await self._items(op.namespace_prefix)
        if op.filter:
            matches = _in_memory(items).search((), filter=op.filter, limit=len(items))
            places = {(match.namespace, match.key) for match in matches}
            items = [item for item in items if (item.namespace, item.key) in places]
        if op.query:
            items.sort(key=lambda item: item.updated_at, reverse=True)
        return sorted(items[op.offset : op.offset + op.limit], key=lambda item: item.created_at)

    async def _items(self, namespace: tuple[str, ...]) -> list[SearchItem]:
        stored = self._keys.items(_prefix(namespace))
        items = [SearchItem(**_decode(value)) async for _, value in stored]
        return sorted(items, key=lambda item: item.created_at)


def _in_memory(items: Iterable[Item]) -> InMemoryStore:
    """Returns a copy in LangGraph's own store, which evaluates filters and patterns."""
    store = InMemoryStore()
    store.batch([PutOp(item.namespace, item.key, item.value) for item in items])
    return store


def _prefix(namespace: tuple[str, ...]) -> str:
    # Labels and keys can be longer than the gateway's keys.
    return "langgraph/" + "".join(f"{digest(str(label))}/" for label in namespace)


def _key(op: GetOp | PutOp) -> str:
    return _prefix(op.namespace) + digest(str(op.key))


def _decode(stored: bytes) -> dict[str, Any]:
    fields: dict[str, Any] = json.loads(stored)
    return fields | {
        key: datetime.fromisoformat(fields[key]) for key in ("created_at", "updated_at")
    }
