"""The completion of a report, which is a number from 0 to 1."""

import logging
from typing import Protocol

from ..errors import InvalidArgument

log = logging.getLogger("aether")

_ROUNDING_ERROR = 1e-6
"""How far a sum of fractions may leave the range. It also covers 32-bit floats."""


class _Warned(Protocol):
    """The part of a connection that remembers the warning."""

    warned_of_completion: bool


def checked_completion(value: float) -> float:
    """Removes a rounding error. Rejects NaN, and any other value outside the range."""
    if not isinstance(value, int | float) or not -_ROUNDING_ERROR <= value <= 1 + _ROUNDING_ERROR:
        raise InvalidArgument("completion must be a number from 0 to 1")
    return float(min(max(value, 0), 1))


def clamped_completion(connection: _Warned, value: float) -> float:
    """Limits a handler's completion to the range, because a wrong estimate must not fail its work.

    It warns once for each client of more than a rounding error. NaN is an error.
    """
    if isinstance(value, int | float) and (value < -_ROUNDING_ERROR or value > 1 + _ROUNDING_ERROR):
        if not connection.warned_of_completion:
            connection.warned_of_completion = True
            log.warning("a reported completion of %s is outside 0 to 1, and is clamped", value)
        value = min(max(value, 0), 1)
    return checked_completion(value)
