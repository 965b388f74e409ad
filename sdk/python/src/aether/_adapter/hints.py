"""Warnings about an agent's setup, which each of its calls would repeat."""

import logging
import weakref

from .._worker.call import Call
from . import host

log = logging.getLogger("aether")

_given = weakref.WeakKeyDictionary[object, set[str]]()


def hint(call: Call, text: str) -> None:
    """Logs a text once for each client. A caller must not be able to vary the text."""
    given = _given.setdefault(host.worker_of(call), set())
    if text not in given:
        given.add(text)
        log.warning("call %s: %s", call.id, text)


def hint_if_uncounted(call: Call, tokens: int, setting: str) -> None:
    """`gateway doctor` finds the same response by its report of no tokens."""
    if not tokens:
        hint(call, f"a model gives no token counts, so no budget counts it; check {setting}")
