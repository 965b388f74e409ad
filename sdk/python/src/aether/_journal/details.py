"""Keeps what the JSON of a typed result loses, or what decoding it changes.

The details have the shape of the value. Each level may have `unset` and `members`, or else one of:

- `is`: a plain value that a validator would change, or whose field the JSON omits;
- `exact`: any other such value, or one whose class the declared type does not name;
- `zone`: the name of a time zone;
- `sorted`: a set whose order would vary.
"""

import dataclasses
import datetime
import decimal
import enum
import types
import uuid
import zoneinfo
from collections.abc import Callable
from typing import Any

from .sortedsets import SortedFrozenSet, SortedSet

ATOMS = frozenset({str, int, float, bool, types.NoneType})
CONTAINERS = (dict, list, tuple)
SCALARS = (datetime.date, datetime.time, datetime.timedelta, decimal.Decimal, uuid.UUID, enum.Enum)


def fields_of(value: Any) -> dict[str, Any]:
    """Returns the fields of a dataclass or a Pydantic model, and none of any other value."""
    kind = type(value)
    if dataclasses.is_dataclass(kind):
        return {field.name: getattr(value, field.name, None) for field in dataclasses.fields(kind)}
    if not _is_model(value):
        return {}
    private = dict.fromkeys(kind.__private_attributes__) | (value.__pydantic_private__ or {})
    return {**vars(value), **(value.__pydantic_extra__ or {}), **private}


class Describer:
    """Finds what values lose. `encode` returns the stored form of a value by its class, or None."""

    def __init__(self, encode: Callable[[object, "Describer"], object]) -> None:
        self._encode = encode
        self._enclosing: set[int] = set()
        """A field that the JSON omits may refer back to these objects."""

    def describe(self, value: Any, decoded: Any) -> dict[str, Any]:
        """Returns what a value has lost on its way to `decoded`."""
        has_other_class = type(value) is not type(decoded) and type(value) not in CONTAINERS
        if has_other_class and (exact := self._encode(value, self)):
            return {"exact": exact}
        if isinstance(value, datetime.datetime) and isinstance(value.tzinfo, zoneinfo.ZoneInfo):
            return _without_empty({"zone": value.tzinfo.key})
        if isinstance(value, set | frozenset):
            return _without_empty({"sorted": any(type(member) is not int for member in value)})
        unset = sorted(vars(value).keys() - value.model_fields_set) if _is_model(value) else []
        kept = {str(key): member for key, member in _members(decoded).items()}
        self._enclosing.add(id(value))
        try:
            members = {
                str(key): self._describe_member(member, kept.get(str(key), member))
                for key, member in _members(value).items()
            }
        finally:
            self._enclosing.remove(id(value))
        return _without_empty({"unset": unset, "members": _without_empty(members)})

    def _describe_member(self, value: Any, decoded: Any) -> dict[str, Any]:
        if type(value) in ATOMS:
            return {} if value == decoded else {"is": value}
        if id(value) in self._enclosing:
            return {}
        if _has_other_content(value, decoded) and (exact := self._encode(value, self)):
            return {"exact": exact}
        return self.describe(value, decoded)


def _has_other_content(value: Any, decoded: Any) -> bool:
    """Whether a value differs in more than its members."""
    if isinstance(value, SCALARS):
        return str(value) != str(decoded)
    if type(value) not in CONTAINERS:
        return False
    return not isinstance(decoded, (*CONTAINERS, set, frozenset)) or len(value) != len(decoded)


def restore(value: Any, details: dict[str, Any], decode: Callable[[Any], object]) -> Any:
    """Applies details to a value that was just decoded. It ignores those that no longer fit."""
    if "is" in details:
        return details["is"]
    if "exact" in details:
        return decode(details["exact"])
    if "zone" in details and isinstance(value, datetime.datetime):
        return value.astimezone(zoneinfo.ZoneInfo(details["zone"]))
    if "sorted" in details and isinstance(value, set | frozenset):
        return SortedSet(value) if isinstance(value, set) else SortedFrozenSet(value)
    if isinstance(value, tuple):
        return tuple.__new__(type(value), restore(list(value), details, decode))
    if _is_model(value):
        value.model_fields_set.difference_update(details.get("unset", ()))
    for key, member in _members(value).items():
        if inner := details.get("members", {}).get(str(key)):
            _set_member(value, key, restore(member, inner, decode))
    return value


def _set_member(value: Any, key: Any, member: object) -> None:
    """It runs no validator, and also changes a frozen object."""
    if isinstance(value, list | dict):
        value[key] = member
    elif _is_model(value) and key in type(value).__private_attributes__:
        value.__pydantic_private__[key] = member
    elif _is_model(value) and key in (value.__pydantic_extra__ or ()):
        value.__pydantic_extra__[key] = member
    else:
        object.__setattr__(value, key, member)


def _is_model(value: object) -> bool:
    return hasattr(type(value), "model_fields_set")


def _members(value: object) -> dict[Any, Any]:
    if isinstance(value, list | tuple):
        return dict(enumerate(value))
    return dict(value if isinstance(value, dict) else fields_of(value))


def _without_empty(details: dict[str, Any]) -> dict[str, Any]:
    return {key: detail for key, detail in details.items() if detail}
