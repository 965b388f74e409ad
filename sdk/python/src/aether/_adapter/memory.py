"""What an agent remembers of a conversation: the chats and the values of all its calls, joined."""

import contextlib
import functools
from collections.abc import Iterator, Sequence
from typing import Any, Self

import ormsgpack

from .. import proto as pb
from . import host
from .chat import Chat, Format, apply, author_of
from .chunks import MissingChunk
from .records import SHARED, STANDALONE, Records, digest
from .stoppedtools import real_outcomes
from .thinking import Prefix

# The name of a record continues with RUN/NAME. A base has the messages to which changes apply.
_BASE, _CHANGE, _VALUE = STANDALONE + "base/", STANDALONE + "change/", SHARED + "value/"

_MAX_UNUSED_BYTES, _MAX_SEGMENTS = 16 << 20, 5000
"""Beyond either, a call replaces the records of the earlier ones with their sum."""
_SPARED_CALLS = 20
"""The last unfinished calls keep their records even then, because they may still continue."""


class Memory:
    def __init__(self, records: Records) -> None:
        self.records = records
        self._call_id = records.call.id
        self._run = f"{records.next_position():014}{digest(self._call_id)[:6]}"
        self._chats: dict[str, Chat] = {}
        self._prefixes: dict[str, dict[str, str]] = {}
        """The digest of the messages before each turn, by chat and call."""
        self._messages = self._join_chats()
        self._open_calls: set[str] = set()
        self._outcomes: dict[str, dict[str, bytes]] = {}

    async def load(self) -> Self:
        """Asks the gateway which of the unfinished calls can still continue."""
        if unfinished := self.unfinished_calls():
            get = pb.CallStateOperation.OP_TYPE_GET
            request = pb.CallStateOperation(op=get, key=SHARED, list_open_calls=True)
            response = await host.read_state(self.records.call, request)
            self._open_calls = set(response.open_calls).intersection(unfinished)
        return self

    async def settle_tools(self, form: Format, *, show_results: bool = True) -> None:
        """Precedes `chat`, and replaces the unknown outcomes that the gateway knows."""
        for author in set(self.unfinished_calls()[-_SPARED_CALLS:]) - self._open_calls:
            for name, messages in self._messages.items():
                turn = {key: data for key, data in messages.items() if key.startswith(author)}
                changed = await real_outcomes(
                    self.records.call, author, turn, form, show_results=show_results
                )
                self._outcomes.setdefault(name, {}).update(changed)

    def chat_names(self) -> set[str]:
        return {*self._messages, *self._chats}

    def chat(self, name: str, form: Format) -> Chat:
        if name not in self._chats:
            earlier = _without_turn(self._messages.get(name, {}), self._call_id)
            for key in earlier if self._open_calls else ():
                if author_of(key) in self._open_calls:
                    earlier[key] = form.while_open(earlier[key])
            digests = self._prefixes.get(name, {})
            prefix = Prefix(earlier, digests, form, self._open_calls, self._outcomes.get(name, {}))
            put = functools.partial(self.records.put, f"{_CHANGE}{self._run}/{name}")
            store = functools.partial(prefix.store, put)
            chat = Chat(name, prefix.messages, form, self._run, store, self.records.memo)
            chat.prefix_changed = digests.get(self._call_id) not in (None, prefix.digest)
            self._chats[name] = chat
        return self._chats[name]

    def stopped_messages(self) -> list[Any]:
        """Without a conversation, the appended messages are a history that the caller supplied."""
        chats = list(self._chats.values()) if self.records.call.context_id else []
        return [message for chat in chats for message in chat.appended()]

    async def forget_turn(self) -> None:
        """Follows a request that the model has refused, as it would refuse each later one."""
        for chat in self._chats.values():
            chat.set_turn([])
        await self.records.flush()

    def value(self, name: str) -> Any:
        return self.values(only=name).get(name)

    def values(self, only: str = "") -> dict[str, Any]:
        """Returns the last stored value of each name."""
        found: dict[str, Any] = {}
        for name, record, call_id in reversed(list(self._stored(_VALUE))):
            if name not in found and only in ("", name):
                with contextlib.suppress(MissingChunk):
                    [found[name]] = self.records.read(call_id, record)
        return {name: value for name, value in found.items() if value is not None}

    def set_value(self, name: str, value: object) -> None:
        """None removes the value."""
        self.records.put(f"{_VALUE}{self._run}/{name}", [value])

    def adopt(self, name: str, form: Format, messages: Sequence[Any]) -> None:
        """Takes the messages of unsegmented records. Two calls may take the same ones."""
        base = {}
        for index, message in enumerate(messages):
            data = form.encode(message)
            base[f"old:{digest(form.id_of(message) or (index, data))}"] = data
        self._put_base(name, base, includes=[])
        self._messages[name] = base | self._messages.get(name, {})

    def unfinished_calls(self) -> list[str]:
        """Returns the other calls that have failed, were stopped or still wait, oldest first."""
        final = {segment.call_id: segment.final for segment in self.records.segments}
        return [call_id for call_id in final if not final[call_id] and call_id != self._call_id]

    async def finish(self) -> None:
        if not self.records.call.context_id:
            return  # No other call reads the state.
        await self.records.finish()
        segments, spared = self.records.segments, self.unfinished_calls()[-_SPARED_CALLS:]
        others = [s for s in segments if s.call_id != self._call_id and s.call_id not in spared]
        size, many = sum(segment.size for segment in others), len(others) > _MAX_SEGMENTS
        is_last = all(segment.call_id <= self._call_id for segment in segments)
        if not is_last or not (many or size > _MAX_UNUSED_BYTES):
            return
        chats, values, needed = self._join_chats(), self.values(), self._records_of(spared)
        used = len(ormsgpack.packb([chats, values, needed]))
        if not many and size - used <= _MAX_UNUSED_BYTES:
            return
        staying = (self._call_id, *spared)
        includes = [record for _, record, call_id in self._stored(STANDALONE) if call_id in staying]
        self._run += "+"
        for name, messages in chats.items():
            self._put_base(name, messages, includes)
        for name in {name for name, _, _ in self._stored(_VALUE)}:
            self.set_value(name, values.get(name))
        self.records.put("chunks of unfinished calls", needed)
        self.records.delete_calls({segment.call_id for segment in others})
        await self.records.finish()

    def _put_base(self, name: str, messages: dict[str, bytes], includes: list[str]) -> None:
        digests = self._prefixes.get(name, {})
        prefixes = {author: digests.get(author, "") for author in map(author_of, messages)}
        base = {"messages": messages, "includes": includes, "prefixes": prefixes}
        self.records.put(f"{_BASE}{self._run}/{name}", base)

    def _records_of(self, call_ids: list[str]) -> list[Any]:
        found = []
        for record, call_id in self.records.stored(""):
            if call_id in call_ids and not record.startswith(STANDALONE):
                with contextlib.suppress(MissingChunk):
                    found.append(self.records.read(call_id, record))
        return found

    def _stored(self, kind: str) -> Iterator[tuple[str, str, str]]:
        for record, call_id in self.records.stored(kind):
            yield record.removeprefix(kind).partition("/")[2], record, call_id

    def _join_chats(self) -> dict[str, dict[str, bytes]]:
        chats: dict[str, dict[str, bytes]] = {}
        bases = [(name, r, self.records.read(call, r)) for name, r, call in self._stored(_BASE)]
        included = {record for _, _, base in bases for record in base["includes"]}
        for name, record, base in bases:
            if record not in included:
                chats.setdefault(name, {}).update(base["messages"])
                self._prefixes.setdefault(name, {}).update(base.get("prefixes", {}))
        has_turn = {(name, author_of(key)) for name, messages in chats.items() for key in messages}
        for name, record, call_id in self._stored(_CHANGE):
            if record in included:
                continue
            if (name, call_id) in has_turn:
                chats[name] = _without_turn(chats[name], call_id)
            has_turn.add((name, call_id))
            change = self.records.read(call_id, record)
            has_turn.update((name, author_of(key)) for key in change["added"])
            apply(chats.setdefault(name, {}), call_id, change)
            self._prefixes.setdefault(name, {})[call_id] = change.get("prefix", "")
        return chats


def _without_turn(messages: dict[str, bytes], call_id: str) -> dict[str, bytes]:
    return {key: data for key, data in messages.items() if author_of(key) != call_id}
