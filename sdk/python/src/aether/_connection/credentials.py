"""The credential of a client."""

import asyncio
import contextlib
import os

from .._base import checks as check
from .._base.threads import invoke
from ..errors import InvalidArgument, Unauthenticated
from .options import Options, TokenSource

_API_KEY_PREFIX = "ak_"
_MAX_CREDENTIAL = 64 << 10


class Credentials:
    """Provides the credentials of each handshake and renewal."""

    def __init__(self, options: Options) -> None:
        token, api_key, task_token = options.token, options.api_key, options.task_token
        given = sum(value is not None for value in (token, api_key, task_token))
        if given > 1:
            raise InvalidArgument("set only one of token, api_key and task_token")
        if not given:
            task_token = os.environ.get("AETHER_TASK_TOKEN")
            token = os.environ.get("AETHER_TOKEN")
        self.is_task_token = bool(task_token)
        self._timeout = options.connect_timeout
        self._source: TokenSource | None = None
        self._fixed: dict[str, str] = {}
        if task_token:
            self._fixed = {"token": _clean("task_token", task_token)}
            _announce_process(task_token)
        elif api_key:
            self._fixed = {"x-api-key": _clean("api_key", api_key)}
        elif callable(token):
            self._source = token
        elif token:
            self._fixed = _encode(token)

    @property
    def renewable(self) -> bool:
        return self._source is not None

    async def fetch(self) -> dict[str, str]:
        if self._source is None:
            return self._fixed
        try:
            async with asyncio.timeout(self._timeout):
                return _encode(await invoke(self._source))
        except (Exception, asyncio.CancelledError) as error:
            task = asyncio.current_task()
            if isinstance(error, asyncio.CancelledError) and task and task.cancelling():
                raise
            message = f"the token source failed: {check.describe(error)}"
            raise Unauthenticated(message, code="CLIENT_TOKEN_SOURCE", retryable=True) from error


def _announce_process(task_token: str) -> None:
    """Tells the launcher that has issued a task token which process uses it.

    The launcher stops that process before the rest of the replica, so that a handler's subprocess
    can finish.
    """
    if task_token != os.environ.get("AETHER_TASK_TOKEN"):
        return
    # Another launcher sets no such variable, and a container lacks the file.
    with contextlib.suppress(KeyError, OSError):
        file = os.open(os.environ["AETHER_PID_FILE"], os.O_WRONLY | os.O_APPEND)
        try:
            os.write(file, b"%d\n" % os.getpid())
        finally:
            os.close(file)


def _clean(name: str, credential: str) -> str:
    # A credential that was read from a file often ends with a newline.
    return check.text(name, credential, _MAX_CREDENTIAL).strip()


def _encode(token: str) -> dict[str, str]:
    token = _clean("token", token)
    if token.startswith(_API_KEY_PREFIX):
        return {"x-api-key": token}
    return {"authorization": f"Bearer {token}"}
