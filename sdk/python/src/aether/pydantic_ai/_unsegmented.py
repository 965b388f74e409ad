"""Reads a message history from unsegmented records: `head`, and one for each entry."""

import dataclasses
import logging
from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from pydantic import ConfigDict, TypeAdapter
from pydantic_ai.conversation import Conversation
from pydantic_ai.conversation_store import ConversationEntry, ConversationRecord, ConversationStore

from .._adapter.records import Records
from .._adapter.unsegmented import take_old_records

log = logging.getLogger("aether")


@dataclasses.dataclass
class _Head:
    call_id: str
    before: ConversationRecord | None
    after: ConversationRecord | None


async def read_old_conversation(records: Records) -> Conversation | None:
    """Returns the conversation before a call."""
    old, call_id = take_old_records(records), records.call.id
    if "head" not in old:
        return None
    head = TypeAdapter(_Head).validate_json(old["head"])
    record = head.before if head.call_id == call_id else head.after
    try:
        return await _Store(record, old).load(record.conversation_id) if record else None
    except KeyError:  # The call that stored an entry was erased, or an earlier call has taken it.
        log.warning("call %s omits an incomplete stored history", call_id)
        return None


class _Store(ConversationStore):
    def __init__(self, record: ConversationRecord, entries: Mapping[str, bytes]) -> None:
        self._record = record
        self._entries = entries
        config = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")
        self._adapter = TypeAdapter(list[ConversationEntry], config=config)

    async def read_record(self, conversation_id: str) -> ConversationRecord:
        return self._record

    async def read_records(self, **_: Any) -> Sequence[ConversationRecord]:
        return [self._record]

    async def read_entry(self, entry_id: str) -> ConversationEntry:
        return self._adapter.validate_json(self._entries[entry_id])[0]

    async def write_record(self, *_: Any, **__: Any) -> NoReturn:
        raise TypeError("the store is read-only")

    delete_record = write_record
