"""Finds steps that get other arguments in a replay, which skips them."""

import json
from collections.abc import Sequence

from .details import SCALARS, fields_of


class Arguments:
    """The plain data that a step under test has got."""

    def __init__(self, values: Sequence[object]) -> None:
        self._values = values
        self._contents = [_content(value) for value in values]

    def difference(self, step: str, replayed: Sequence[object]) -> str:
        """Describes how a replay differs, or returns ""."""
        for now, value, content in zip(replayed, self._values, self._contents, strict=False):
            # A value that outlives the run belongs to the world outside.
            if now is not value and _content(now) != content:
                return f"passes other arguments to the step {step!r}"
        return ""


def _content(value: object) -> str:
    try:
        return json.dumps(value, default=_plain)
    except (TypeError, ValueError, RuntimeError):
        return ""


def _plain(value: object) -> object:
    return str(value) if isinstance(value, (*SCALARS, bytes)) else fields_of(value)
