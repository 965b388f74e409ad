"""Decides whether and when the client connects again."""

import time

from .._base.time import Backoff
from ..errors import AetherError, DuplicateIdentity
from .options import Options

_MAX_REJECTED_TOKENS = 3
_STALE_SESSION = 60.0
"""How long the client's own dead connection may still hold its identity."""


class ReconnectPolicy:
    """The state of the connection attempts of one client."""

    def __init__(self, options: Options, renewable: bool) -> None:
        self.backoff = Backoff(options.min_backoff, options.max_backoff)
        self._renewable = renewable
        self._identity_timeout = options.wait_for_identity
        self._first = True
        self._rejected_tokens = 0
        self._in_use_since: float | None = None

    def session_ended(self, duration: float) -> None:
        """A short session keeps the backoff, which spares a gateway that accepts and drops."""
        if self._first or duration > self.backoff.most:
            self.backoff.reset()
        self._first = False
        self._identity_timeout = max(self._identity_timeout, _STALE_SESSION)
        self._rejected_tokens = 0
        self._in_use_since = None

    def needs_new_token(self, error: AetherError) -> bool:
        return self._renewable and error.code == "ERR_UNAUTHENTICATED"

    def allows_retry(self, error: AetherError) -> bool:
        if self.needs_new_token(error):
            self._rejected_tokens += 1
            return self._rejected_tokens < _MAX_REJECTED_TOKENS
        if not error.retryable or (self._first and error.code == "CLIENT_TOKEN_SOURCE"):
            return False
        if isinstance(error, DuplicateIdentity):
            if self._in_use_since is None:
                self._in_use_since = time.monotonic()
            return time.monotonic() - self._in_use_since < self._identity_timeout
        self._rejected_tokens = 0
        return True
