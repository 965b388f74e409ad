"""Keeps the texts of an answer that a graph forgets when it shortens or clears its history.

A guard replaces or deletes a message and keeps those before it, so its deletions stay.
"""

import dataclasses
from collections.abc import Sequence
from typing import Any

from .._adapter.records import Records
from ._messages import answer_texts, chat_of, is_spoken, last_request
from ._values import id_of

_SHORTENED, _CLEARED = "shortened", "cleared"


@dataclasses.dataclass(frozen=True, slots=True)
class Forgotten:
    shortened: list[tuple[str | None, str]]
    """The id and the text of each message that has left the chat while later ones stayed."""
    cleared: list[str]
    """The answer that the chat had when it lost all its messages."""


def forgotten(records: Records) -> Forgotten:
    return Forgotten(records.get(_SHORTENED) or [], records.get(_CLEARED) or [])


def note_forgotten(records: Records, before: Any, after: Any, earlier: Sequence[Any]) -> None:
    """Compares a chat before and after a step. `earlier` has the messages of other calls."""
    if not isinstance(before, list) or not isinstance(after, list):
        return
    kept = (i for i, m in enumerate(before) if not _is_instruction(m) and _has(after, m))
    count = next(kept, len(before))
    removed = chat_of({"messages": [m for m in before[:count] if not _has(earlier, m)]}) or []
    own = removed[last_request(removed) + 1 :]
    if count == len(before):
        if texts := answer_texts(own):
            records.put(_CLEARED, texts)
    elif spoken := [[message.id, str(message.text)] for message in own if is_spoken(message)]:
        records.put(_SHORTENED, [*(records.get(_SHORTENED) or ()), *spoken])


def _is_instruction(item: Any) -> bool:
    return getattr(item, "type", "") == "system"


def _has(chat: Sequence[Any], item: Any) -> bool:
    own_id = id_of(item)
    return any(id_of(other) == own_id if own_id else other == item for other in chat)
