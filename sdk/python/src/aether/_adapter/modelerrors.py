"""Tells apart the failures of a model request: a refusal and an outage."""

import contextlib
import email.utils
import time
from collections.abc import Iterator

from .._messages.failure import leaves

_REFUSALS = (400, 413, 415, 422)
_MAX_CAUSES = 5
_NO_CONNECTION = {"ConnectionError", "TransportError", "ClientConnectionError", "HTTPClientError"}
"""The base classes in Python, httpx, aiohttp and botocore, by name."""


def is_refusal(error: BaseException) -> bool:
    """Whether a provider is likely to reject each later request that has the same message."""
    return any(error_status(leaf) in _REFUSALS for leaf in leaves(error))


def is_outage(error: BaseException) -> bool:
    """Whether the same request may succeed later."""
    return any(
        status in (408, 429) or status >= 500
        if (status := error_status(leaf))
        else has_kind(leaf, *_NO_CONNECTION)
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


def lacks_response(error: BaseException) -> bool:
    """Only its text tells httpx's error before a response from the one inside its body."""
    is_closed = any("without sending a response" in str(cause) for cause in causes(error))
    return is_closed or has_kind(error, "ConnectError", "TimeoutException", "TimeoutError")


def has_kind(error: BaseException, *names: str) -> bool:
    return any(kind.__name__ in names for cause in causes(error) for kind in type(cause).__mro__)


def error_status(raised: BaseException) -> int | None:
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
