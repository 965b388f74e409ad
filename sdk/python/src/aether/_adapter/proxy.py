"""Changes what a framework sees of an object, and leaves the object as it is."""

from typing import Any


class Proxy:
    """Replaces some methods of an object. The framework still finds its class and private hooks."""

    def __init__(self, original: Any, **methods: Any) -> None:
        vars(self).update(methods, _original=original)

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_original"), name)

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        return self._original.__class__
