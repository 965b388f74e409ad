"""Checkpoints hold pickles of the SDK's records, which a later release must load."""

import dataclasses
from typing import Any, TypeVar

_Record = TypeVar("_Record", bound=type[Any])


def loads_older_pickles(kind: _Record) -> _Record:
    """Lets a frozen dataclass with slots use defaults for the last fields that a pickle lacks."""

    def restore(record: object, values: list[object]) -> None:
        fields = dataclasses.fields(kind)
        defaults = [field.default for field in fields[len(values) :]]
        for field, value in zip(fields, [*values, *defaults], strict=False):
            object.__setattr__(record, field.name, value)

    # Early versions of Python 3.11 replace this method if the class defines it.
    kind.__setstate__ = restore
    return kind
