"""The private state of a conversation."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

from .. import proto as pb
from .._base import checks as check
from .._calls.event import Content, encode_content
from .._calls.ownedturn import OwnedTurn
from ..errors import AetherError, TurnEnded
from .changes import Changes
from .identity import digest
from .log import StateChange, change_state
from .operation import Request
from .run import Run
from .scope import Step, current_step

_Op = pb.CallStateOperation

MAX_VALUE = 16 << 20


class CallState:
    """The store of one conversation and target, as `Call.state`. The caller cannot read it.

    A call starts from the state of the last completed call, and sees its own writes, also those
    of its earlier turns. A key has 1 to 256 bytes, and a value up to 16 MiB. The writes of a step
    are undone if it fails. A key that a running step has changed belongs to that step:
    `get`, `put` and `delete` raise `InvalidArgument` elsewhere.
    """

    def __init__(self, turn: OwnedTurn, run: Run | None = None) -> None:
        self._turn = turn
        self._run = run
        self._ahead: tuple[_Op, asyncio.Task[Any]] | None = None

    @property
    def _changes(self) -> Changes:
        return self._run.rules.changes if self._run else Changes()

    async def get(self, key: str) -> bytes | None:
        """Returns a value, or None for a missing key."""
        entries = (await self._read(_Op(op=_Op.OP_TYPE_GET, key=_key(key)))).entries
        return entries[0].value if entries else None

    async def put(self, key: str, value: Content) -> None:
        """Stores bytes, text as UTF-8, or a dict or list as JSON."""
        _, data = encode_content(value, "", MAX_VALUE)
        await self._change(StateChange(key=_key(key), value=data))

    async def delete(self, key: str) -> None:
        """Removes a key, if it exists."""
        await self._change(StateChange(key=_key(key), delete=True))

    async def items(self, prefix: str = "") -> AsyncIterator[tuple[str, bytes]]:
        """Iterates over the keys with a prefix and their values, in the order of the keys."""
        request = _Op(op=_Op.OP_TYPE_LIST, key=check.text("the prefix", prefix, check.MAX_NAME))
        while True:
            page = await self._read(request)
            for entry in page.entries:
                request.after = entry.key
                yield entry.key, entry.value
            if not page.more:
                return

    async def _change(self, change: StateChange) -> None:
        step = current_step(self._turn)
        if step is None:
            await self._change_outside_steps(change)
            return
        await asyncio.sleep(0)  # A loop of writes must not block the event loop.
        await self._changes.settle(change.key)
        if step.source.open:
            self._changes.add(step, change)  # It counts if the step succeeds after Stop.
        await self._turn.check()
        if not step.source.open:
            raise TurnEnded(f"the step {step.name!r} has ended")

    async def _change_outside_steps(self, change: StateChange) -> None:
        if self._run is None or not self._run.ordered:
            await self._store(change)
        else:
            await self._run.rules.put(self._run, change, self._store)

    async def _store(self, change: StateChange) -> None:
        await self._changes.settle(change.key)
        entry = self._changes.overwrite(change.key)
        if entry and self._run and self._run.ordered:
            self._run.log.append(entry)
            await self._run.log.flush()
        await change_state(self._turn, change)

    async def _read(self, request: _Op) -> pb.CallStateResponse:
        run, step = self._run, current_step(self._turn)
        if run is None or not run.ordered or step:
            return await self._read_with_changes(request, step)

        async def send() -> bytes:
            return (await self._read_with_changes(request, None)).SerializeToString()

        if request.op == _Op.OP_TYPE_GET:
            data = await run.rules.get(run, request.key, send, self._store)
        else:
            op_id = run.numbers.take(f"get:{digest('list', request.key, request.after)}")
            listing = Request(op_id, send, has_effect=False)
            await run.execute(listing)
            data = listing.data()
        return pb.CallStateResponse.FromString(data)

    async def _read_with_changes(self, request: _Op, step: Step | None) -> pb.CallStateResponse:
        if request.op == _Op.OP_TYPE_GET:
            await self._changes.settle(request.key)
        changes = self._changes.visible(step, request)  # Their steps may end during the request.
        page = await self._fetch(request)
        changes |= self._changes.visible(step, request)
        values = {entry.key: entry.value for entry in page.entries}
        for key, change in changes.items():
            if change.delete:
                values.pop(key, None)
            elif not page.more or key <= page.entries[-1].key:
                values[key] = change.value
        if page.more and not values:
            following = _Op(op=request.op, key=request.key, after=page.entries[-1].key)
            return await self._read_with_changes(following, step)
        if self._run and self._run.ordered:
            is_get = request.op == _Op.OP_TYPE_GET
            if step and step.source.open:
                for key in {request.key} if is_get else {*values, *changes}:
                    self._changes.note_read(step, key, values.get(key))
            if is_get and (entry := self._changes.note_seen(step, request.key)):
                self._run.log.append(entry)
        if not changes:
            return page
        entries = [page.Entry(key=key, value=values[key]) for key in sorted(values)]
        return pb.CallStateResponse(entries=entries, more=page.more)

    async def _fetch(self, request: _Op) -> pb.CallStateResponse:
        """Returns a page with whole values. It starts again if one changes between its slices."""
        while True:
            page = await self._send(request)
            whole = [await self._complete(entry) for entry in page.entries if entry.size]
            if all(whole):
                return page

    async def _complete(self, entry: pb.CallStateResponse.Entry) -> bool:
        value = bytearray(entry.value)
        while len(value) < entry.size:
            page = await self._send(_Op(op=_Op.OP_TYPE_GET, key=entry.key, offset=len(value)))
            if not page.entries or page.entries[0].sha256 != entry.sha256:
                return False
            value += page.entries[0].value
        entry.value = bytes(value)
        return True

    def _read_ahead(self, request: _Op) -> None:
        """Sends a read right behind the claim. If it fails, `_send` repeats it and reports why."""
        link = self._turn.connection.link
        if link is None:
            return
        request.sliced = True
        frame = pb.UpstreamMessage(call_state_op=request)
        frame.call_state_op.task_id, frame.call_state_op.turn = (
            self._turn.call_id,
            self._turn.number,
        )

        async def read() -> Any:
            try:
                return await link.ask(frame)
            except AetherError:
                return None

        self._ahead = request, asyncio.create_task(read())

    async def _send(self, request: _Op) -> pb.CallStateResponse:
        request.sliced = True
        ahead, self._ahead = self._ahead, None
        if ahead is not None and ahead[0] == request:
            early: pb.CallStateResponse | None = await ahead[1]
            if early is not None:
                return early
        frame = pb.UpstreamMessage(call_state_op=request)
        response: pb.CallStateResponse = await self._turn.request(frame)
        return response


def _key(key: str) -> str:
    return check.text("the key", key, check.MAX_NAME, required=True)
