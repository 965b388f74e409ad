"""The argument `end_user`, for which "" is a likely mistake: the id of an anonymous visitor."""

from .._base import checks as check
from .._connection.identity import Identity
from ..errors import InvalidArgument, NotFound
from .taskinfo import TaskInfo


class _Omitted(str):
    """Equals "", but shows that the program has not passed the argument."""

    __slots__ = ()


OMITTED: str = _Omitted()


class EndUsers:
    """Checks the end users of one client. Only a service has any."""

    def __init__(self, identity: Identity) -> None:
        self.is_service = identity.kind == "sv"

    def checked(self, method: str, end_user: str) -> str:
        """Returns the argument of a method, which is "" if the service acts for itself."""
        check.text("end_user", end_user, check.MAX_NAME)
        if self.is_service and not end_user and end_user is not OMITTED:
            raise InvalidArgument(
                f"{method}: end_user is empty, so all such visitors would share their calls and "
                "conversations; give each an id, or omit the argument to act as the service itself"
            )
        return end_user or ""

    def require_no_end_user(self, method: str, call: TaskInfo) -> None:
        """Hides an end user's call from a service that has not named her.

        The gateway shows it, so that the service can manage the call as a task.
        """
        if self.is_service and call.end_user and call.creator.startswith("sv::"):
            raise NotFound(f"{method}: the call belongs to an end user; name her with end_user")
