"""Validates arguments before they reach the wire, where bad input could end the session."""

import json
import math
import re
from collections.abc import Iterable, Mapping
from typing import Any, TypeAlias, TypeVar

from ..errors import InvalidArgument, TooLarge

T = TypeVar("T")

Payload: TypeAlias = bytes | bytearray | memoryview | str
"""Bytes, or text that the SDK encodes as UTF-8."""

Content: TypeAlias = Payload | dict[str, Any] | list[Any]

_ENCODER = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"))

# The gateway's limits, in bytes.
MAX_FRAME = 4 << 20
MAX_ID = 128
MAX_NAME = 256
MAX_KEY = 512
MAX_ADDRESS = 1024
MAX_VALUE = 1 << 20
MAX_REASON = 16 << 10
MAX_METADATA = 16 << 10

MAX_METADATA_KEYS = 64
MAX_INT32 = (1 << 31) - 1
MAX_INT64 = (1 << 63) - 1
MAX_SECONDS = 100 * 365 * 86400

TRUNCATED = " [truncated]"
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")


def utf8(name: str, value: str, code: str = "") -> bytes:
    """Encodes a string."""
    if not isinstance(value, str):
        raise InvalidArgument(f"{name} must be a str, not {type(value).__name__}", code=code)
    try:
        return value.encode()
    except UnicodeEncodeError:
        raise InvalidArgument(f"{name} contains a lone surrogate", code=code) from None


def text(name: str, value: str, limit: int, *, required: bool = False, code: str = "") -> str:
    """Checks an identifier of at most `limit` bytes."""
    encoded = utf8(name, value, code)
    if len(encoded) > limit:
        raise InvalidArgument(f"{name} has {len(encoded)} bytes; the limit is {limit}", code=code)
    if 0 in encoded:
        raise InvalidArgument(f"{name} contains NUL", code=code)
    if required and not value:
        raise InvalidArgument(f"{name} is empty", code=code)
    return value


def texts(name: str, values: Iterable[str], limit: int, code: str = "") -> list[str]:
    """Checks a list of identifiers. A single string is an error, not a list of characters."""
    if isinstance(values, str) or not isinstance(values, Iterable):
        raise InvalidArgument(f"{name} must be a list of strings", code=code)
    return [text(f"an item of {name}", value, limit, code=code) for value in values]


def size(name: str, length: int, limit: int) -> None:
    """Checks a size in bytes."""
    if length > limit:
        raise TooLarge(
            f"{name} has {length} bytes; the limit is {limit}",
            details={"size": str(length), "limit": str(limit)},
        )


def payload(name: str, value: Payload, limit: int) -> bytes:
    """Returns a payload as immutable bytes."""
    if isinstance(value, str):
        value = utf8(name, value)
    elif isinstance(value, bytes | bytearray | memoryview):
        value = bytes(value)
    else:
        raise InvalidArgument(f"{name} must be bytes or a str, not {type(value).__name__}")
    size(name, len(value), limit)
    return value


def as_json(name: str, value: object, limit: int) -> bytes:
    """Returns a value as compact JSON."""
    try:
        encoded = _ENCODER.encode(value)
    except (TypeError, ValueError, RecursionError) as error:
        raise InvalidArgument(f"{name} cannot be encoded as JSON: {error}") from None
    return payload(name, encoded, limit)


def key(value: str) -> str:
    """Checks the key of a value or a checkpoint."""
    size("the key", len(utf8("the key", value)), MAX_KEY)
    return text("the key", value, MAX_KEY)


def mapping(name: str, value: Mapping[str, str] | None) -> dict[str, str]:
    """Checks and copies metadata."""
    if value is None:
        return {}
    if not isinstance(value, Mapping):
        raise InvalidArgument(f"{name} must be a mapping, not {type(value).__name__}")
    total = sum(
        len(utf8(f"a key of {name}", k)) + len(utf8(f"a value of {name}", v))
        for k, v in value.items()
    )
    if len(value) > MAX_METADATA_KEYS or total > MAX_METADATA:
        raise InvalidArgument(
            f"{name} has {len(value)} keys and {total} bytes; "
            f"the limits are {MAX_METADATA_KEYS} and {MAX_METADATA}"
        )
    return dict(value)


def flag(name: str, value: bool) -> bool:
    if not isinstance(value, bool):
        raise InvalidArgument(f"{name} must be True or False, not {type(value).__name__}")
    return value


def integer(name: str, value: int, least: int, most: int) -> int:
    """Checks an integer and its range."""
    if not isinstance(value, int) or isinstance(value, bool) or not least <= value <= most:
        raise InvalidArgument(f"{name} must be an integer from {least} to {most}")
    return value


def number(name: str, value: float, most: float) -> float:
    """Checks a number from 0 to `most`. NaN is an error."""
    if not isinstance(value, int | float) or not 0 <= value <= most:
        raise InvalidArgument(f"{name} must be a number from 0 to {most}")
    return value


def seconds(name: str, value: float, most: float = MAX_SECONDS) -> float:
    """Checks a positive duration."""
    if not isinstance(value, int | float) or not 0 < value <= most:
        raise InvalidArgument(f"{name} must be more than 0 and at most {most} seconds")
    return value


def milliseconds(name: str, value: float | None, most: float = MAX_SECONDS) -> int:
    """Converts a positive duration, rounded up, because 0 on the wire means None."""
    return 0 if value is None else math.ceil(seconds(name, value, most) * 1000)


def ttl(value: float | None) -> int:
    """Converts a time to live into whole seconds, rounded up."""
    return 0 if value is None else math.ceil(seconds("ttl", value))


def choice(name: str, value: str, choices: Mapping[str, T]) -> T:
    """Returns the wire value of one of several words."""
    if not isinstance(value, str) or value not in choices:
        raise InvalidArgument(f"{name} must be one of: {', '.join(choices)}")
    return choices[value]


def _text_of(value: object) -> str:
    try:
        return str(value)
    except BaseException:  # The program's own __str__ has failed.
        return ""


def diagnostic(value: object, limit: int = MAX_REASON) -> str:
    """Repairs and truncates diagnostic text, which the SDK never rejects."""
    repaired = _UNSTORABLE.sub("\ufffd", _text_of(value)[: limit + 1])
    encoded = repaired.encode()
    if len(encoded) <= limit:
        return repaired
    return encoded[: limit - len(TRUNCATED)].decode(errors="ignore") + TRUNCATED


def describe(error: BaseException) -> str:
    """Returns the failure reason for a handler's exception: its type and text, no traceback."""
    detail = _text_of(error)
    if isinstance(error, BaseExceptionGroup):  # Its own text only counts the exceptions.
        detail = "; ".join(map(describe, error.exceptions))
    return diagnostic(f"{type(error).__name__}: {detail}" if detail else type(error).__name__)
