"""The argument `end_user`, for which "" is a likely mistake: the id of an anonymous visitor."""

import logging

from .._base import checks as check
from .._connection.identity import Identity
from ..errors import InvalidArgument

log = logging.getLogger("aether")


class _Omitted(str):
    """Equals "", but shows that the program has not passed the argument."""

    __slots__ = ()


OMITTED: str = _Omitted()


class EndUsers:
    """Checks the end users of one client. Only a service has any."""

    def __init__(self, identity: Identity) -> None:
        self._is_service = identity.kind == "sv"
        self._warned: set[str] = set()

    def for_lookup(self, method: str, end_user: str) -> str:
        """Checks the argument of a method that would find any end user's data without it."""
        if self._is_empty(end_user):
            raise InvalidArgument(
                f"{method}: end_user is empty, which would give access to the data of every end "
                "user; pass an id, or omit the argument to act as the service itself"
            )
        return end_user or ""

    def for_scope(self, method: str, end_user: str) -> str:
        """Checks the argument of any other method. It warns once for each method."""
        if self._is_empty(end_user) and method not in self._warned:
            self._warned.add(method)
            log.warning(
                "%s: end_user is empty, so all such visitors share the service's own calls and "
                "conversations; give each visitor an id, or omit the argument",
                method,
            )
        return end_user or ""

    def _is_empty(self, end_user: str) -> bool:
        check.text("end_user", end_user, check.MAX_NAME)
        return self._is_service and not end_user and end_user is not OMITTED
