"""Finds steps under test that change their arguments, or get other ones in a replay."""

import collections
import json
from collections.abc import Callable, Sequence

from .details import SCALARS, fields_of


class Arguments:
    """The plain data that a step under test has got."""

    def __init__(self, values: Sequence[object]) -> None:
        self._values = values
        self._contents = [_content(value, _plain) for value in values]
        self._states = [_state(value) for value in values]
        self.changed: list[object] = []
        """The values that have changed during the step, and that a replay builds again."""

    def note_end(self) -> None:
        pairs = zip(self._values, self._states, strict=True)
        self.changed = [value for value, state in pairs if _state(value) != state]

    def difference(self, step: str, replayed: Sequence[object]) -> str:
        """Describes how a replay differs, or returns ""."""
        # A value that outlives the run belongs to the world outside.
        self.changed = [old for old in self.changed if not any(old is now for now in replayed)]
        for now, value, content in zip(replayed, self._values, self._contents, strict=False):
            if now is not value and _content(now, _plain) != content:
                return f"passes other arguments to the step {step!r}"
        return ""


def _state(value: object) -> list[str]:
    """It also covers sets and public attributes, which may rightly differ between two runs."""
    attributes = dict(getattr(value, "__dict__", {}))
    public = [member for name, member in attributes.items() if not str(name).startswith("_")]
    return [_content(member, _listed) for member in (value, *public)]


def _listed(value: object) -> object:
    return list(value) if isinstance(value, set | bytearray | collections.deque) else _plain(value)


def _content(value: object, convert: Callable[[object], object]) -> str:
    try:
        return json.dumps(value, default=convert)
    except (TypeError, ValueError, RuntimeError):
        return ""


def _plain(value: object) -> object:
    return str(value) if isinstance(value, (*SCALARS, bytes)) else fields_of(value)
