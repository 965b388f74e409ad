"""Tells apart the failures of a model request: a broken stream, a refusal and an outage."""

import contextlib
import email.utils
import json
import logging
import time
from collections.abc import Iterator

from .._base import checks as check
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from ..errors import AetherError

log = logging.getLogger("aether")

_REFUSALS = (400, 413, 415, 422)
_MAX_CAUSES = 5
_NO_CONNECTION = {"ConnectionError", "TransportError", "ClientConnectionError", "HTTPClientError"}
"""The base classes in Python, httpx, aiohttp and botocore, by name."""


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


def is_outage(error: BaseException) -> bool:
    """Whether the same request may succeed later."""
    return any(
        status in (408, 429) or status >= 500
        if (status := _error_status(leaf))
        else _lacks_connection(leaf)
        for leaf in leaves(error)
    )


def retry_after(error: BaseException) -> float:
    """Returns the seconds that a provider asks its client to wait, or 0."""
    for cause in causes(error):
        headers = getattr(getattr(cause, "response", None), "headers", None) or {}
        with contextlib.suppress(KeyError, ValueError):
            return max(0, float(headers["retry-after-ms"]) / 1000)
        with contextlib.suppress(KeyError, ValueError):
            date = email.utils.parsedate_tz(value := headers["retry-after"])
            return max(0, email.utils.mktime_tz(date) - time.time() if date else float(value))
    return 0


def causes(error: BaseException | None, depth: int = _MAX_CAUSES) -> Iterator[BaseException]:
    """Yields an error, or the members of a group, and the errors that they were raised from."""
    for leaf in leaves(error) if error is not None and depth else ():
        yield leaf
        yield from causes(leaf.__cause__, depth - 1)


def _lacks_connection(error: BaseException) -> bool:
    return any(kind.__name__ in _NO_CONNECTION for c in causes(error) for kind in type(c).__mro__)


def _error_status(raised: BaseException) -> int | None:
    for error in causes(raised):
        # Pydantic AI gives an error event the status that the error has outside a stream.
        if getattr(error, "in_stream", False):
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
    return None
