"""Stores a value so that another process gets it back with its types."""

import sys
from typing import Any

from ..errors import InvalidArgument
from .host import Codec

_MAX_TYPED = 256 << 10
"""A larger value is stored only as JSON, which leaves room for it in its step."""

_codec = Codec(lambda: None, None)


def encode_typed(value: object, limit: int = _MAX_TYPED) -> list[str] | None:
    """Returns None if no other process could restore the value."""
    try:
        media_type, data, details = _codec.encode(value, limit, detailed=True)
    except (InvalidArgument, RuntimeError, TypeError, ValueError):
        return None
    return [media_type, data.decode("latin-1"), details.decode()]


def decode_typed(stored: list[str]) -> Any:
    """Raises LookupError if a deploy has removed or changed the value's class."""
    media_type, data, details = stored
    try:
        return _codec.decode(media_type, data.encode("latin-1"), details.encode())
    except (InvalidArgument, ValueError) as error:
        raise LookupError(media_type) from error


def encode_exactly(value: object) -> list[str] | None:
    """As `encode_typed`, for any size, but only if the restored value equals the original."""
    stored = encode_typed(value, sys.maxsize)
    try:
        return stored if stored and decode_typed(stored) == value else None
    except (LookupError, TypeError, ValueError):  # Arrays, for example, refuse a comparison.
        return None
