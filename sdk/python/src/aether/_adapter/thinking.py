"""Removes Anthropic's thinking blocks from the turns whose earlier messages have changed.

Anthropic binds each block to all messages before it, and rejects a request in which those differ.
They do differ when a pending result is replaced, or when turns overlap. So each turn stores the
digest of its prefix, which is the messages before it.
"""

import hashlib
import itertools
from collections.abc import Callable, Collection, Mapping

from . import host
from .chat import Change, Format, apply, author_of
from .records import Records

_OUTDATED_STEPS = "steps with outdated thinking"


class Prefix:
    """The messages of the other calls, with only the thinking that is still valid."""

    def __init__(
        self,
        stored: dict[str, bytes],
        digests: Mapping[str, str],
        form: Format,
        open_calls: Collection[str],
        edits: Mapping[str, bytes],
    ) -> None:
        """`digests` has what each call has stored as the digest of its prefix."""
        self.messages = stored
        self._edits = dict(edits)
        stored.update(edits)
        valid, self.digest = _scan(stored, digests)
        for key, data in list(stored.items())[valid:]:
            stored[key] = form.strip_thinking(data)
            # An edit would override what an open call may still do to its own message.
            if stored[key] != data and author_of(key) not in open_calls:
                self._edits[key] = stored[key]
        if valid < len(stored):
            _, self.digest = _scan(stored, {})

    def store(self, put: Callable[[Change], None], change: Change) -> None:
        """Adds the digest to a call's change, and makes the removal of thinking permanent."""
        change["prefix"] = self.digest
        if change["removed"] or change["edited"] or change["moved"]:
            revised = dict(self.messages)
            apply(revised, "", {**change, "turn": []})
            _, change["prefix"] = _scan(revised, {})
        change["edited"] = self._edits | change["edited"]
        put(change)


def outdated_steps(records: Records, *, prefix_changed: bool) -> Collection[str]:
    """Returns the steps that have run under another prefix. It must precede their replay."""
    if prefix_changed:
        steps = host.stored_steps(records.call)
        records.put(_OUTDATED_STEPS, sorted(n for n, step in steps.items() if not step.failed))
    return frozenset(records.get(_OUTDATED_STEPS) or ())


def is_anthropic(*names: object) -> bool:
    """Takes the names of a provider and its model. Other clouds serve Anthropic's models too."""
    return any(word in str(name).lower() for name in names for word in ("anthropic", "claude"))


def _scan(messages: Mapping[str, bytes], digests: Mapping[str, str]) -> tuple[int, str]:
    """Returns the number of messages whose thinking is valid, and the digest of all messages.

    A turn with an unchanged prefix vouches for that prefix too, because its call has checked it.
    """
    hashed, count, valid = hashlib.sha256(), 0, 0
    for author, keys in itertools.groupby(messages, author_of):
        unchanged = digests.get(author) == hashed.hexdigest()[:16]
        for key in keys:
            hashed.update(messages[key])
            count += 1
        if unchanged:
            valid = count
    return valid, hashed.hexdigest()[:16]
