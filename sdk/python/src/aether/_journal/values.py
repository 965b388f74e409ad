"""Encodes the results of steps. Pydantic converts those that are neither JSON nor bytes."""

import contextlib
import dataclasses
import functools
import inspect
import json
import re
import sys
import typing
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

from .._base import checks as check
from .._calls.event import JSON, encode_value
from ..errors import InvalidArgument
from .details import CONTAINERS, SCALARS, Describer, restore
from .losses import Losses

_TYPED = "application/vnd.aether.typed+json"
_MASKED = b'"**********"'
_CONVERTED_KEY = re.compile(rb'"(?:-?\d[\d.e+-]*|true|false|null|NaN|-?Infinity)":')
"""Finds each key that JSON may have made from a number, a bool or None."""


class Codec:
    """Converts the result of one function, alike in each run."""

    def __init__(self, function: Callable[..., object], declared: Any) -> None:
        self._function = function
        self._declared = declared

    def encode(
        self, value: object, limit: int, *, detailed: bool, exact_keys: bool = False
    ) -> tuple[str, bytes, bytes]:
        """Returns the media type, the bytes and, if the call can store them, the details.

        With `exact_keys`, a value needs a type if JSON would turn one of its keys into a string.
        """
        reason, converts_keys = "the result has a type", False
        if self._declared is None:
            try:
                media_type, data = encode_value("the result", value, check.MAX_INT64)
            except InvalidArgument as error:
                reason = error.message
            else:
                if exact_keys and _CONVERTED_KEY.search(data):
                    converts_keys = _has_other_keys(value)
                if not converts_keys:
                    return media_type, check.payload("the result", data, limit), b""
                reason = "the result has a key that is not a string"
        name = class_name(_unfilled(type(value)))
        kind, media_type = self._type(name), _TYPED
        if kind is None:
            kind, media_type = self._find(name), f'{_TYPED}; class="{name}"'
        untyped = InvalidArgument(f"{reason}; annotate the function's result, or pass its type")
        if kind is None:
            raise untyped
        is_guessed = media_type != _TYPED and kind in CONTAINERS
        try:
            describer = Describer(self._encode_member) if detailed else None
            data, details = self._encode_as(kind, value, describer)
        except ValueError:
            if is_guessed:
                raise untyped from None
            raise
        if is_guessed and self.decode(media_type, data, details) != value:
            raise untyped
        if converts_keys and not _has_other_keys(self.decode(media_type, data, details)):
            raise untyped  # The annotation is as vague as `dict`.
        return media_type, check.payload("the result", data, limit), details

    def decode(
        self, media_type: str, data: bytes, details: bytes = b"", lost: Losses | None = None
    ) -> Any:
        """Returns the value. It notes the stored fields that the type no longer has in `lost`."""
        if media_type == JSON and self._declared is None:
            return json.loads(data)
        if media_type != JSON and not media_type.startswith(_TYPED):
            return data
        name = media_type.partition("class=")[2].strip('"')
        kind = self._type(name) or self._find(name)
        if kind is None:
            raise InvalidArgument("the stored result has a type that the step no longer declares")
        adapter, decode_member = _adapter(kind), functools.partial(self._decode_member, lost)

        def build(source: bytes) -> Any:
            value = adapter.validate_json(source)
            return restore(value, json.loads(details), decode_member) if details else value

        def keep(source: bytes) -> bytes:
            """It encodes a value of its own, because that exhausts an iterator."""
            options = {"by_alias": True, "round_trip": True, "warnings": False}
            return bytes(adapter.dump_json(build(source), **options))

        if lost is not None:
            with contextlib.suppress(ValueError):
                lost.compare(data, keep)
        return build(data)

    def _encode_as(
        self, kind: Any, value: object, describer: Describer | None
    ) -> tuple[bytes, bytes]:
        adapter = _adapter(kind)
        value = adapter.validate_python(value)
        data = adapter.dump_json(value, by_alias=True, round_trip=True)
        if b"null" in data:  # Pydantic writes that for an infinity and for NaN.
            plain = adapter.dump_python(value, mode="json", by_alias=True, round_trip=True)
            exact = json.dumps(plain, separators=(",", ":")).encode()
            data = exact if exact.count(b"null") < data.count(b"null") else data
        decoded = adapter.validate_json(data)
        if _MASKED in data and decoded != value:
            raise InvalidArgument("the result has a secret, which Pydantic does not store")
        details = describer.describe(value, decoded) if describer else None
        return data, json.dumps(details, separators=(",", ":")).encode() if details else b""

    def _encode_member(self, value: object, describer: Describer) -> list[str] | None:
        """Encodes a value by its own class, because the declared type does not bring that back."""
        name = class_name(type(value))
        if self._find(name) is not type(value):
            return None
        try:
            data, details = self._encode_as(type(value), value, describer)
        except (TypeError, RuntimeError):  # Pydantic knows only its base, as of a pandas Timestamp.
            return None
        return [name, data.decode(), details.decode()]

    def _decode_member(self, lost: Losses | None, stored: list[str]) -> object:
        name, data, details = stored
        kind = self._find(name)
        if kind is None:
            raise InvalidArgument(f"the program no longer has the class {name}")
        return Codec(self._function, kind).decode(_TYPED, data.encode(), details.encode(), lost)

    def _find(self, name: str) -> type | None:
        """As `find_class`. It also finds a local class that the function's closure has."""
        if "<locals>" not in name:
            return find_class(name)
        for cell in getattr(self._function, "__closure__", None) or ():
            with contextlib.suppress(ValueError):  # The variable has no value yet.
                captured = cell.cell_contents
                kind = captured if isinstance(captured, type) else type(captured)
                if class_name(kind) == name and _is_data(kind):
                    return kind
        return None

    def _type(self, value_class: str) -> Any:
        """Returns the type that the step states, or None if the value's class must do."""
        if self._declared is not None:
            return self._declared
        kind = _annotation(self._function)
        if kind is not None and self._find(value_class) and not _has_schema(kind):
            return None  # For example `Completion | Stream`.
        return kind


def _has_other_keys(value: object) -> bool:
    if isinstance(value, dict):
        return any(not isinstance(k, str) or _has_other_keys(v) for k, v in value.items())
    return isinstance(value, list | tuple) and any(map(_has_other_keys, value))


def _has_schema(kind: Any) -> bool:
    try:
        return _builds_adapter(kind)
    except TypeError:  # The metadata of `Annotated` may be unhashable.
        return _builds_adapter.__wrapped__(kind)


@functools.lru_cache(maxsize=128)
def _builds_adapter(kind: Any) -> bool:
    try:
        _adapter(kind)
    except (TypeError, RuntimeError):  # The base of Pydantic's error depends on its version.
        return False
    return True


def _adapter(kind: Any) -> Any:
    return _class_adapter(kind) if isinstance(kind, type) else _new_adapter(kind)


@functools.lru_cache(maxsize=128)
def _class_adapter(kind: type) -> Any:
    return _new_adapter(kind)


def _new_adapter(kind: Any) -> Any:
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
        result_only.__annotations__ = {"return": _annotations(function)["return"]}
        kind = typing.get_type_hints(result_only, function.__globals__, include_extras=True)[
            "return"
        ]
    except (AttributeError, KeyError, NameError, TypeError):
        return None
    if typing.get_origin(kind) in (Awaitable, Coroutine):
        kind = typing.get_args(kind)[-1]
    vague = kind in (Any, object, typing.Self) or isinstance(kind, typing.TypeVar)
    return None if vague else _unfilled(kind)


def _unfilled(kind: Any) -> Any:
    """Returns `Model` for `Model[T]` if T defaults to None, as with OpenAI's `parse`."""
    generic = getattr(kind, "__pydantic_generic_metadata__", {})
    defaults = [getattr(argument, "__default__", ...) for argument in generic.get("args", ())]
    return generic["origin"] if defaults == [None] else kind


def _annotations(function: Callable[..., object]) -> dict[str, Any]:
    if sys.version_info >= (3, 14):  # There, one unknown name makes `__annotations__` raise.
        import annotationlib

        return annotationlib.get_annotations(function, format=annotationlib.Format.FORWARDREF)
    return function.__annotations__


def class_name(kind: type) -> str:
    return f"{kind.__module__}:{kind.__qualname__}"


def find_class(name: str) -> type | None:
    """Returns a class of plain data that the program has imported. It imports nothing."""
    module, _, path = name.partition(":")
    found: Any = sys.modules.get(module)
    for part in path.split("."):
        found = getattr(found, "__dict__", {}).get(part)
    return found if isinstance(found, type) and _is_data(found) else None


def _is_data(kind: type) -> bool:
    is_record = dataclasses.is_dataclass(kind) or hasattr(kind, "model_validate_json")
    return is_record or kind in CONTAINERS or issubclass(kind, SCALARS)
