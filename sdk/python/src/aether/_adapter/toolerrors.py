"""Keeps a tool's exception from the user, because its text can quote a secret."""

import logging

log = logging.getLogger("aether")

FAILED = "The tool has failed."
"""What the caller reads. The model gets whatever its framework gives it."""


def log_failure(call_id: str, tool: str, cause: BaseException | str) -> None:
    error = cause if isinstance(cause, BaseException) else None
    log.warning("the tool %r of call %s has failed: %s", tool, call_id, cause, exc_info=error)
