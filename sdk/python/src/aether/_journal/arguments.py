"""Finds steps that change their arguments, or get other ones in a replay, which skips them."""

import json
from collections.abc import Sequence

from .details import fields_of
from .values import SCALARS


def members(arguments: Sequence[object]) -> list[int]:
    """Identifies what the arguments hold directly. It is cheap enough for every step."""
    found: list[int] = []
    for argument in arguments:
        if isinstance(argument, list | set):
            found += map(id, tuple(argument))
        else:
            fields = argument if isinstance(argument, dict) else fields_of(argument)
            found += map(id, tuple(fields.values()))
    return found


class Arguments:
    """The plain data that a step under test has got, before and after its function ran."""

    def __init__(self, values: Sequence[object]) -> None:
        self._values = values
        self._before = self._after = [_content(value) for value in values]

    def note_end(self) -> None:
        self._after = [_content(value) for value in self._values]

    def difference(self, step: str, replayed: Sequence[object]) -> str:
        """Describes how a replay differs, or returns ""."""
        for now, value, before, after in zip(
            replayed, self._values, self._before, self._after, strict=False
        ):
            if now is value:
                continue  # It outlives the run, so it belongs to the world outside.
            if _content(now) != before:
                return f"passes other arguments to the step {step!r}"
            if after != before:
                return f"lacks the change that the step {step!r} has made to its argument"
        return ""


def _content(value: object) -> str:
    try:
        return json.dumps(value, default=_plain)
    except (TypeError, ValueError, RuntimeError):
        return ""


def _plain(value: object) -> object:
    return str(value) if isinstance(value, (*SCALARS, bytes)) else fields_of(value)
