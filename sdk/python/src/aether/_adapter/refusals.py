"""Repeats a refused model request with a shorter history, or reports the refusal to the caller.

The shorter history cuts long tool results to 500 characters, and leaves out Anthropic's thinking
blocks and the texts that Stop has interrupted. The model still reads which tools have run. The next
call tries the whole history first.

If the token limit leaves a tool's arguments as invalid JSON, the tool does not run and asks for no
approval. Later requests have valid JSON in their place.
"""

import dataclasses
import logging
from collections.abc import Awaitable, Callable
from typing import Any

from pydantic_core import to_json

from .._base import checks as check
from .._messages.failure import leaves
from .._messages.message import Drop, RetryAfter
from .._worker.call import Call
from .._worker.turn import CallHandler
from . import host, outages
from .memory import Memory
from .modelerrors import causes, is_refusal

log = logging.getLogger("aether")

UNNAMED = "unnamed"
"""Replaces the empty name of a tool call, which events and some providers do not accept."""
_KEPT, _NOTICE = 500, "\n[The rest of this result was left out, because it is too long.]"
_OF_MODEL = "_aether_refusal"
"""The attribute by which a model's refusal differs from the same error of a tool."""


async def report_refusal(handler: CallHandler, call: Call) -> object:
    try:
        return await handler(call)
    except Exception as error:
        is_refused = all(any(hasattr(c, _OF_MODEL) for c in causes(e)) for e in leaves(error))
        is_chosen = any(isinstance(cause, Drop | RetryAfter) for cause in causes(error))
        # Some providers refuse at random, so a refusal uses the call's attempts.
        if not is_refused or is_chosen or host.attempts_remain(call) or outages.would_hold(call):
            raise
        log.warning("the model refused a request of call %s: %s", call.id, check.describe(error))
        raise Drop("the model refused the request") from error


def shorten_result(content: Any) -> Any:
    text = content
    if not isinstance(content, str):
        text = to_json(content, bytes_mode="base64", fallback=str).decode()
    return text[:_KEPT] + _NOTICE if len(text) > _KEPT + len(_NOTICE) else content


@dataclasses.dataclass
class Shortener:
    """Changes the requests of a run from its first refusal on. The stored history stays whole."""

    memory: Memory
    is_request: Callable[[Any], bool]
    only_text: Callable[[Any], str]
    """Returns the text of an assistant's message without tool calls, and "" for any other."""
    shorten: Callable[[Any], Any]
    """Returns a message with short results, named tool calls, and no thinking of Anthropic's."""
    is_active: bool = False

    async def request(self, send: Callable[[Any], Awaitable[Any]], messages: Any) -> Any:
        while True:
            sent = self.view(messages)
            try:
                return await send(sent)
            except Exception as error:
                if not self.retries(error, messages, may_retry=sent is messages):
                    raise

    def view(self, messages: Any) -> Any:
        return self._shortened(messages) if self.is_active else messages

    def retries(self, error: Exception, messages: Any, *, may_retry: bool) -> bool:
        """Follows each failed request, and returns whether to repeat it with a new view."""
        for leaf in filter(is_refusal, leaves(error)):
            setattr(leaf, _OF_MODEL, True)
        if not (may_retry and is_refusal(error)) or self._shortened(messages) == messages:
            return False
        call, self.is_active = self.memory.records.call, True
        log.warning("call %s shortens its history after %s", call.id, check.describe(error))
        return True

    def _shortened(self, messages: list[Any]) -> list[Any]:
        end = max((i + 1 for i, m in enumerate(messages) if self.is_request(m)), default=0)
        stopped = set(map(self.only_text, self.memory.stopped_messages())) - {""}
        earlier = (m for m in messages[:end] if self.only_text(m) not in stopped)
        return [*map(self.shorten, earlier), *messages[end:]]
