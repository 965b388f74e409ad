"""Options for which "" is a likely mistake, because it turns off a protection."""

import logging

from .._base import checks as check
from .._connection.connection import Connection
from ..errors import InvalidArgument
from .enduser import OMITTED

log = logging.getLogger("aether")

_EFFECTS = {
    "context_id": "the call waits for no earlier call",
    "viewer": "the user gets no reports",
}


def warn_if_empty(connection: Connection, method: str, **options: object) -> None:
    """Warns once for each client, method and option."""
    for name, value in options.items():
        if value == "" and value is not OMITTED and (method, name) not in connection.empty_options:
            connection.empty_options.add((method, name))
            log.warning("%s: %s is empty, so %s; set or omit it", method, name, _EFFECTS[name])


def checked_key(key: str) -> str:
    """Checks an idempotency key, and returns "" if the program has omitted it."""
    if key == "" and key is not OMITTED:
        raise InvalidArgument("key is empty, so a repeat would run again; set or omit it")
    return check.text("key", key, check.MAX_NAME)
