"""Tells a broken stream and a refused request from the other failures of a model request."""

import json
import logging

from .._base import checks as check
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from ..errors import AetherError

log = logging.getLogger("aether")

_REFUSALS = (400, 413, 415, 422)
_MAX_CAUSES = 5


class BrokenStream(ConnectionError):
    """A model's stream has ended early, and the framework has not noticed."""

    def __init__(self, where: str = "before its end event") -> None:
        super().__init__(f"the model's stream has stopped {where}")


def require_whole_arguments(arguments: str | None, *, may_be_empty: bool) -> None:
    if arguments or not may_be_empty:
        try:
            json.loads(arguments or "", strict=False)
        except ValueError:
            raise BrokenStream("inside the arguments of a tool call") from None


def breaks_stream(error: Exception) -> bool:
    """After an HTTP error status, the provider's client has made its own retries already."""
    return not isinstance(error, AetherError | Drop | RetryAfter) and not _error_status(error)


def log_repeat(error: Exception) -> None:
    log.warning("model stream failed; repeating the request: %s", check.describe(error))


def is_refusal(error: BaseException) -> bool:
    """Whether a provider would also reject each later request that has the same message."""
    return any(_error_status(leaf) in _REFUSALS for leaf in leaves(error))


def _error_status(error: BaseException | None) -> int | None:
    for _ in range(_MAX_CAUSES):
        # Pydantic AI gives an error event the status that the error has outside a stream.
        if error is None or getattr(error, "in_stream", False):
            break
        response = getattr(error, "response", None)
        of_aws = response.get("ResponseMetadata", {}) if isinstance(response, dict) else {}
        for status in (
            getattr(response, "status_code", None),
            getattr(error, "status_code", None),
            getattr(error, "code", None),
            of_aws.get("HTTPStatusCode"),
        ):
            if isinstance(status, int):
                return status if status >= 400 else None
        error = error.__cause__
    return None
