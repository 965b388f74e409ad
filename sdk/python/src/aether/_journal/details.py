"""Keeps what the JSON of a typed result loses: classes, time zones, and a model's unset fields.

The details have the shape of the value. Each level may have `zone`, `unset` and `members`, or
else `exact`: a value whose class the declared type does not name, such as a date in a `dict`.
"""

import dataclasses
import datetime
import zoneinfo
from collections.abc import Callable
from typing import Any


def fields_of(value: Any) -> dict[str, Any]:
    """Returns the fields of a dataclass or a Pydantic model, and none of any other value."""
    kind = type(value)
    if dataclasses.is_dataclass(kind):
        return {field.name: getattr(value, field.name, None) for field in dataclasses.fields(kind)}
    return vars(value) if _is_model(value) else {}


def describe(value: Any, decoded: Any, encode: Callable[[object], object]) -> dict[str, Any]:
    """Returns what a value has lost on its way to `decoded`."""
    exact = None if type(value) is type(decoded) else encode(value)
    if exact:
        return {"exact": exact}
    if isinstance(value, datetime.datetime) and isinstance(value.tzinfo, zoneinfo.ZoneInfo):
        return _without_empty({"zone": value.tzinfo.key})
    unset = sorted(vars(value).keys() - value.model_fields_set) if _is_model(value) else []
    kept = {str(key): member for key, member in _members(decoded).items()}
    members = {
        str(key): describe(member, kept.get(str(key), member), encode)
        for key, member in _members(value).items()
    }
    return _without_empty({"unset": unset, "members": _without_empty(members)})


def restore(value: Any, details: dict[str, Any], decode: Callable[[Any], object]) -> Any:
    """Applies details to a value that was just decoded. It ignores those that no longer fit."""
    if "exact" in details:
        return decode(details["exact"])
    if "zone" in details and isinstance(value, datetime.datetime):
        return value.astimezone(zoneinfo.ZoneInfo(details["zone"]))
    if isinstance(value, tuple):
        return tuple.__new__(type(value), restore(list(value), details, decode))
    if _is_model(value):
        value.model_fields_set.difference_update(details.get("unset", ()))
    for key, member in _members(value).items():
        inner = details.get("members", {}).get(str(key))
        if inner and isinstance(value, list | dict):
            value[key] = restore(member, inner, decode)
        elif inner:
            object.__setattr__(value, key, restore(member, inner, decode))  # It may be frozen.
    return value


def _is_model(value: object) -> bool:
    return hasattr(type(value), "model_fields_set")


def _members(value: object) -> dict[Any, Any]:
    if isinstance(value, list | tuple):
        return dict(enumerate(value))
    return dict(value if isinstance(value, dict) else fields_of(value))


def _without_empty(details: dict[str, Any]) -> dict[str, Any]:
    return {key: detail for key, detail in details.items() if detail}
