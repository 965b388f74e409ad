"""Encodes the result of a task."""

from .._base import checks as check
from .._connection.session import RESULTS, Session
from .._connection.status import from_text
from ..errors import InvalidArgument, TooLarge

_MAX_RESULT = 256 << 10

UNSUPPORTED = "ERR_NOT_IMPLEMENTED: the gateway keeps no results of tasks; upgrade the gateway"


def encode_result(session: Session, value: object) -> bytes:
    """Returns a value as JSON, or nothing for None. It raises only `AetherError`."""
    if value is None:
        return b""
    if RESULTS not in session.extensions:
        raise from_text(UNSUPPORTED)
    try:
        return check.as_json("the result", value, min(_MAX_RESULT, session.max_payload // 2))
    except (InvalidArgument, TooLarge):
        raise
    except Exception as error:  # A subclass of dict or list runs the program's code.
        kind = type(error).__name__
        raise InvalidArgument(f"encoding the result as JSON has raised {kind}") from error
