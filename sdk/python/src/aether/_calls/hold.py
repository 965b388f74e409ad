"""The import path that `ownedturn` has in release 0.6.0."""

from .ownedturn import OwnedTurn as Hold
from .ownedturn import calling_handler, current

__all__ = ["Hold", "calling_handler", "current"]
