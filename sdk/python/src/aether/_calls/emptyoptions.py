"""Options for which "" is a likely mistake, because it turns off a protection."""

import logging

from .._connection.connection import Connection
from .enduser import OMITTED

log = logging.getLogger("aether")

_EFFECTS = {
    "key": "a repeat can run again",
    "context_id": "the call waits for no earlier call",
    "viewer": "the reports reach the whole workspace",
}


def warn_if_empty(connection: Connection, method: str, **options: object) -> None:
    """Warns once for each client, method and option."""
    for name, value in options.items():
        if value == "" and value is not OMITTED and (method, name) not in connection.empty_options:
            connection.empty_options.add((method, name))
            log.warning("%s: %s is empty, so %s; set or omit it", method, name, _EFFECTS[name])
