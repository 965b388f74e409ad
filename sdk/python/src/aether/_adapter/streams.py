"""If a model's stream is refused, malformed or cut, its request is repeated without streaming.

The client's own retries then apply. A stream in one of OpenAI's or Anthropic's formats counts as
cut if it has no finish reason. The tokens that a discarded stream has reported count too.

If a model refuses the stream and answers the plain request, the worker logs that, and asks that
model for no stream during a cooldown. So it does after two streams in a row without a finish
reason. The cooldown doubles from a minute to an hour, until a stream is whole.
"""

import contextlib
import dataclasses
import functools
import json
import logging
import weakref
from collections.abc import Callable, Iterable, Iterator
from time import monotonic

from .._base import checks as check
from .._messages.message import Drop, RetryAfter
from .._worker.call import Call
from ..errors import AetherError
from . import host
from .modelerrors import error_status, has_kind, lacks_response

log = logging.getLogger("aether")

_REFUSALS = (400, 403, 404, 405, 406, 415, 422, 501)
_LIMITS = ("length", "max_tokens", "max_output_tokens", "incomplete")
_FAILURES = ("error", "network_error", "failed", "abort", "insufficient_system_resource")
_MIN_COOLDOWN, _MAX_COOLDOWN = 60, 3600
_MAX_UNENDED = 2


@dataclasses.dataclass
class _Faults:
    """What a model's streams have shown since the last whole one. Times are in seconds."""

    unended: int = 0
    cooldown: int = 0
    resumes_at: float = 0


_faults = weakref.WeakKeyDictionary[object, Callable[[str, str], _Faults]]()
"""For each worker, a lookup by a model's name and URL, which keeps the 256 most recent models."""


class BrokenStream(Exception):
    """A model's stream is malformed or cut, and the framework has not noticed."""


class UnfitStream(BrokenStream):
    """Each stream of the model would have this fault, so it counts as a refusal."""


class UnendedStream(BrokenStream):
    """The stream has no finish reason. It is cut, or its server never sends one."""


class Stream:
    """The stream of one request. Its adapter sets `has_begun`, `finish_reason` and `tokens`."""

    def __init__(self, call: Call, name: object, url: object) -> None:
        worker = host.worker_of(call)
        if worker not in _faults:
            _faults[worker] = functools.lru_cache(maxsize=256)(lambda *_: _Faults())
        self._faults = _faults[worker](str(name), str(url))
        self._refusal = ""
        self.model_name = name if name and isinstance(name, str) else "unknown"
        self.tokens = 0, 0
        """The input and output tokens that the stream has reported."""
        self.is_wanted = monotonic() >= self._faults.resumes_at
        self.has_begun = False
        self.finish_reason = ""

    @property
    def is_at_limit(self) -> bool:
        return self.finish_reason.lower() in _LIMITS

    @contextlib.contextmanager
    def suppressing_faults(self) -> Iterator[None]:
        """Lets only those errors pass that a plain request would have too."""
        try:
            yield
        except (AetherError, Drop, RetryAfter):
            raise
        except Exception as error:
            status = error_status(error)
            is_at_limit = self.is_at_limit or has_kind(error, "LengthFinishReasonError")
            faults = self._faults
            faults.unended = faults.unended + 1 if isinstance(error, UnendedStream) else 0
            is_unfit = isinstance(error, UnfitStream) or faults.unended >= _MAX_UNENDED
            if status in _REFUSALS or is_unfit:
                self._refusal = check.describe(error)
            elif status or is_at_limit or (not self.has_begun and lacks_response(error)):
                raise
            else:
                log.warning("model stream failed; repeating the request: %s", check.describe(error))
        else:
            self.note_whole()

    def note_whole(self) -> None:
        self._faults.resumes_at = self._faults.cooldown = self._faults.unended = 0

    def note_plain_success(self) -> None:
        """Only this shows that the model has refused the stream, and not a user's message."""
        faults = self._faults
        if self._refusal and monotonic() >= faults.resumes_at:
            faults.cooldown = min(faults.cooldown * 2, _MAX_COOLDOWN) or _MIN_COOLDOWN
            faults.resumes_at = monotonic() + faults.cooldown
            message = "the model %s gets no request for a stream for %d s: %s"
            log.warning(message, self.model_name, faults.cooldown, self._refusal)

    def require_whole(self, uses: Iterable[tuple[str | None, object]], *, must_end: bool) -> None:
        """Takes the id and the arguments of each tool call."""
        if must_end and not self.finish_reason:
            raise UnendedStream("the stream's finish reason is missing")
        if self.finish_reason.lower() in _FAILURES:
            raise BrokenStream(f"the stream's finish reason is {self.finish_reason}")
        for tool_id, arguments in uses:
            has_none = not arguments and self.finish_reason in ("tool_calls", "tool_use")
            if not tool_id or not (self.is_at_limit or has_none or is_whole(arguments)):
                raise BrokenStream("a streamed tool call lacks its id or a part of its arguments")


def is_whole(arguments: object) -> bool:
    try:
        return isinstance(arguments, dict) or json.loads(str(arguments), strict=False) is not None
    except ValueError:
        return False
