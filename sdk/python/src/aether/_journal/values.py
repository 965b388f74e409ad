"""Encodes the results of steps. Pydantic converts those that are neither JSON nor bytes."""

import dataclasses
import datetime
import decimal
import enum
import functools
import inspect
import json
import sys
import typing
import uuid
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

from .._base import checks as check
from .._calls.event import JSON, encode_value
from ..errors import InvalidArgument
from .details import describe, restore

_TYPED = "application/vnd.aether.typed+json"
_MASKED = b'"**********"'
SCALARS = (datetime.date, datetime.time, datetime.timedelta, decimal.Decimal, uuid.UUID, enum.Enum)


class Codec:
    """Converts the result of one function, alike in each run."""

    def __init__(self, function: Callable[..., object], declared: Any) -> None:
        self._function = function
        self._declared = declared

    def encode(self, value: object, limit: int) -> tuple[str, bytes]:
        """Returns the media type and the bytes."""
        reason = "the result has a type"
        if self._declared is None:
            try:
                media_type, data = encode_value("the result", value, check.MAX_INT64)
            except InvalidArgument as error:
                reason = error.message
            else:
                return media_type, check.payload("the result", data, limit)
        kind, media_type = self._type(), _TYPED
        if kind is None:
            name = class_name(type(value))
            kind, media_type = find_class(name), f'{_TYPED}; class="{name}"'
        if kind is None:
            raise InvalidArgument(f"{reason}; annotate the function's result, or pass its type")
        adapter = _adapter(kind)
        value = adapter.validate_python(value)
        data = adapter.dump_json(value, by_alias=True, round_trip=True)
        if _MASKED in data and adapter.validate_json(data) != value:
            raise InvalidArgument("the result has a secret, which Pydantic does not store")
        return media_type, check.payload("the result", data, limit)

    def details(self, media_type: str, value: object) -> bytes:
        """Returns what `decode` needs beside the encoded value."""
        described = describe(value) if media_type.startswith(_TYPED) else None
        return json.dumps(described, separators=(",", ":")).encode() if described else b""

    def decode(self, media_type: str, data: bytes, details: bytes = b"") -> Any:
        if media_type == JSON and self._declared is None:
            return json.loads(data)
        if media_type != JSON and not media_type.startswith(_TYPED):
            return data
        kind = self._type() or find_class(media_type.partition("class=")[2].strip('"'))
        if kind is None:
            raise InvalidArgument("the stored result has a type that the step no longer declares")
        value = _adapter(kind).validate_json(data)
        return restore(value, json.loads(details)) if details else value

    def _type(self) -> Any:
        return self._declared if self._declared is not None else _annotation(self._function)


def _adapter(kind: Any) -> Any:
    try:
        from pydantic import TypeAdapter
    except ImportError:
        raise InvalidArgument("a step with a typed result needs pydantic 2") from None
    return TypeAdapter(kind)


def _annotation(function: Any) -> Any:
    """Returns the type of a function's result, or None if it does not say."""
    while isinstance(function, functools.partial):
        function = function.func
    if inspect.isclass(function):
        return function
    function = inspect.unwrap(function if inspect.isroutine(function) else function.__call__)

    def result_only() -> None:
        """The annotations of the parameters may name types that only a type checker imports."""

    try:
        result_only.__annotations__ = {"return": function.__annotations__["return"]}
        kind = typing.get_type_hints(result_only, function.__globals__, include_extras=True)[
            "return"
        ]
    except (AttributeError, KeyError, NameError, TypeError):
        return None
    if typing.get_origin(kind) in (Awaitable, Coroutine):
        kind = typing.get_args(kind)[-1]
    vague = kind in (Any, object, typing.Self) or isinstance(kind, typing.TypeVar)
    return None if vague else kind


def class_name(kind: type) -> str:
    return f"{kind.__module__}:{kind.__qualname__}"


def find_class(name: str) -> type | None:
    """Returns a class of plain data that the program has imported. It imports nothing."""
    module, _, path = name.partition(":")
    found: Any = sys.modules.get(module)
    for part in path.split("."):
        found = getattr(found, "__dict__", {}).get(part)
    if not isinstance(found, type):
        return None
    is_record = dataclasses.is_dataclass(found) or hasattr(found, "model_validate_json")
    return found if is_record or issubclass(found, SCALARS) else None
