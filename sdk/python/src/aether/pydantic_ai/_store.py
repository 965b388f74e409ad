"""Pydantic AI's message history in a conversation's state."""

import copy
import dataclasses
from collections.abc import Sequence

from pydantic import ConfigDict, TypeAdapter
from pydantic_ai.conversation_store import (
    ConversationConflict,
    ConversationEntry,
    ConversationRecord,
    ConversationStore,
)

from .._adapter.records import Records

_HEAD = "head"


@dataclasses.dataclass
class _Head:
    call_id: str
    before: ConversationRecord | None
    after: ConversationRecord | None


_BYTES = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")
_heads = TypeAdapter(_Head)
_entries = TypeAdapter(list[ConversationEntry], config=_BYTES)


class Store(ConversationStore):
    """Holds one conversation. Each turn of a call starts from the history before that call."""

    def __init__(self, records: Records, call_id: str) -> None:
        self._records = records
        self._call_id = call_id
        head = _heads.validate_json(records[_HEAD]) if _HEAD in records else _Head("", None, None)
        self._before = self._record = head.before if head.call_id == call_id else head.after
        # Callers choose context ids, so only a call's id is safe as a key in other stores.
        self.conversation_id = self._record.conversation_id if self._record else call_id

    async def read_record(self, conversation_id: str) -> ConversationRecord | None:
        return copy.deepcopy(self._record) if conversation_id == self.conversation_id else None

    async def read_records(
        self, *, scope: str | None = None, limit: int | None = None
    ) -> Sequence[ConversationRecord]:
        record = await self.read_record(self.conversation_id)
        return [record][:limit] if record and scope in (None, record.scope) else []

    async def read_entry(self, entry_id: str) -> ConversationEntry:
        return _entries.validate_json(self._records[entry_id])[0]

    async def write_record(
        self,
        record: ConversationRecord,
        *,
        new_entries: Sequence[ConversationEntry] = (),
        expected_revision: str | None,
    ) -> None:
        for entry in new_entries:
            await self._records.put(entry.id, _entries.dump_json([entry]))
        await self._replace(record.conversation_id, expected_revision, record)

    async def delete_record(self, conversation_id: str, *, expected_revision: str) -> None:
        await self._replace(conversation_id, expected_revision, None)

    async def _replace(
        self, conversation_id: str, revision: str | None, record: ConversationRecord | None
    ) -> None:
        stored = self._record.revision if self._record else None
        if (conversation_id, revision) != (self.conversation_id, stored):
            raise ConversationConflict(conversation_id)
        await self._records.put(_HEAD, _heads.dump_json(_Head(self._call_id, self._before, record)))
        self._record = record
