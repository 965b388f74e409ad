"""Creates instances of frozen dataclasses quickly."""

import dataclasses
from collections.abc import Callable
from typing import Any, ParamSpec, TypeVar, cast

P = ParamSpec("P")
T = TypeVar("T")


def constructor(frozen: Callable[P, T]) -> Callable[P, T]:
    """Returns a faster constructor for a frozen dataclass with slots.

    The usual one calls `object.__setattr__` for each field. This one fills a mutable object with
    the same slots, and then changes its class.
    """

    def freeze(draft: Any) -> None:
        draft.__class__ = frozen

    fields = [
        (field.name, field.type, dataclasses.field(default=field.default))
        for field in dataclasses.fields(cast(Any, frozen))
    ]
    namespace = {"__post_init__": freeze}
    return dataclasses.make_dataclass("Draft", fields, namespace=namespace, slots=True)
