"""Notices that a run would continue without a change that a tool has made to its dependencies.

They may hold secrets and connections, so only salted digests of their plain data are stored.
"""

import collections
import dataclasses
import datetime
import decimal
import enum
import os
import types
import uuid
from collections.abc import Mapping

from pydantic import BaseModel

from .._messages.message import Drop
from .._worker.call import CallFields
from .records import Records, digest

_CHANGES = "changes of deps"
_PROCESS = uuid.uuid4().hex
_MAX_DEPTH, _MAX_FIELDS = 8, 100
_SCALARS = (str, bytes, int, float, decimal.Decimal, datetime.date, uuid.UUID, enum.Enum)


class DepsGuard:
    """`option` is the name under which the framework takes `deps`."""

    def __init__(self, records: Records, deps: object, option: str) -> None:
        self._option = option
        self._records = records
        self._deps = deps
        self._process = f"{_PROCESS} {os.getpid()}"

    def snapshot(self) -> dict[str, str]:
        """Returns a digest of each field."""
        fields = _fields_of(self._deps, any_class=not isinstance(self._deps, CallFields))
        if fields is None or len(fields) > _MAX_FIELDS:
            fields = {"": self._deps}
        salt = self._records.call.id
        return {digest(salt, key): digest(salt, plain_data(value)) for key, value in fields.items()}

    def note_changes(self, author: str, before: dict[str, str]) -> None:
        after, changes = self.snapshot(), dict(self._records.get(_CHANGES) or {})
        for field in before.keys() | after.keys():
            if before.get(field) != after.get(field):
                first = changes[field][0] if field in changes else before.get(field)
                changes[field] = [first, after.get(field), author, self._process]
        self._records.put(_CHANGES, changes or None)

    def require_changes(self) -> None:
        changes = self._records.get(_CHANGES) or {}
        now = self.snapshot() if changes else {}
        for field, (before, after, author, process) in changes.items():
            # The calls of one process may share `deps`, and change it further.
            shared = process == self._process and now.get(field) != before
            if now.get(field) != after and not shared:
                raise Drop(
                    f"{author} has changed `{self._option}`, and the run would continue without"
                    " that change; return the data, or load it from a store of your own"
                )


def _fields_of(value: object, *, any_class: bool = False) -> Mapping[object, object] | None:
    if isinstance(value, dict):
        return dict(value)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name, None) for field in dataclasses.fields(value)}
    is_record = any_class or isinstance(value, BaseModel | types.SimpleNamespace)
    if is_record and hasattr(value, "__dict__"):
        return {name: v for name, v in dict(vars(value)).items() if not name.startswith("_")}
    return None


def plain_data(value: object, parents: tuple[int, ...] = ()) -> object:
    """Returns the plain data of a value. A client or any other object counts as None."""
    if isinstance(value, _SCALARS):
        return value
    if id(value) in parents or len(parents) == _MAX_DEPTH:
        return None
    parents += (id(value),)
    if isinstance(value, list | tuple | collections.deque):
        return [plain_data(item, parents) for item in list(value)]
    if isinstance(value, set | frozenset):
        return sorted(repr(plain_data(item, parents)) for item in list(value))
    fields = _fields_of(value)
    return fields and sorted(repr(plain_data(pair, parents)) for pair in fields.items())
