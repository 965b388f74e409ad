"""Finds what a stored result loses in a type that a deploy has changed."""

import json
from collections.abc import Callable, Iterator
from typing import Any


class Losses:
    """It has names and no paths, because the keys of a dict may be private."""

    def __init__(self) -> None:
        self.fields: set[str] = set()
        """The stored fields that the type no longer has."""
        self.rename: tuple[str, str] | None = None
        """A field whose value is lost, and a field without a stored value."""

    def compare(self, data: bytes, keep: Callable[[bytes], bytes]) -> None:
        """`keep` decodes JSON as the type, and encodes it again."""
        encoded = keep(data)
        if encoded == data:
            return
        stored, kept = json.loads(data), json.loads(encoded)
        lost = list(_missing(stored, kept))
        self.fields.update(name for _, name in lost)
        _, empty = next(_missing(kept, stored), (None, None))
        if empty is None:
            return
        for name in sorted({name for owner, name in lost if _has_value(owner[name])}):
            if _is_ignored(name, data, encoded, keep):
                self.rename = name, empty
                return


def _is_ignored(name: str, data: bytes, encoded: bytes, keep: Callable[[bytes], bytes]) -> bool:
    """An alias or a validator may move a field's value, which is then not lost."""
    reduced = json.loads(data)
    for owner, missing in list(_missing(reduced, json.loads(encoded))):
        if missing == name:
            del owner[name]
    try:
        return keep(json.dumps(reduced).encode()) == encoded
    except (ValueError, LookupError):
        return False


def _has_value(member: object) -> bool:
    return bool(member) or isinstance(member, dict | list)


def _missing(source: object, other: object) -> Iterator[tuple[dict[str, Any], str]]:
    """Compares two JSON values. It yields each key that only `source` has, with its object."""
    if isinstance(source, dict) and isinstance(other, dict):
        for key, member in source.items():
            yield from _missing(member, other[key]) if key in other else [(source, key)]
    elif isinstance(source, list) and isinstance(other, list):
        for member, other_member in zip(source, other, strict=False):
            yield from _missing(member, other_member)
