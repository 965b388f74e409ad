"""A list of messages that the calls of a conversation build together.

A call stores its own messages, which are its turn, and its revision of the earlier ones. It never
stores the whole list, so it cannot erase a turn that it has not seen.

A call that resumes sees the turns that came between, and its own turn moves behind them.
"""

import collections
import dataclasses
import functools
import itertools
import operator
import pickle
from collections.abc import Callable, Sequence
from typing import Any, NotRequired, TypedDict

from .contents import Contents, contents_of
from .memo import Memo
from .opentools import json_while_open

_MESSAGE_MEMORY = 2500
"""About the bytes of a decoded message beside its content."""


class Change(TypedDict):
    """What one run of a call has done to a chat. A call's later turn replaces its earlier one."""

    removed: list[str]
    edited: dict[str, bytes]
    added: dict[str, bytes]
    moved: list[str]
    """These keys go to the end of the earlier messages, in this order."""
    turn: list[bytes]
    prefix: NotRequired[str]
    """The digest of the messages before the turn. A stored change can lack it."""


@dataclasses.dataclass(frozen=True, slots=True)
class Format:
    """How a framework's messages are stored and recognised."""

    encode: Callable[[Any], bytes]
    decode: Callable[[bytes], Any]
    id_of: Callable[[Any], object] = lambda _: None
    while_open: Callable[[bytes], bytes] = json_while_open
    """Returns a stored message as it reads while its call has not ended."""
    without_thinking: Callable[[Any], Any] = lambda message: message
    """Returns a copy without Anthropic's thinking blocks, or the message itself if it has none."""
    results: Callable[[Any], list[tuple[str, object]]] = lambda _: []
    """Returns the id and the content of each tool result in a message."""
    set_result: Callable[[Any, str, str, bool], None] = lambda *_: None
    """Gives a message's result with an id a text, which may be that of an error."""

    def strip_thinking(self, data: bytes) -> bytes:
        message = self.decode(data)
        stripped = self.without_thinking(message)
        return data if stripped is message else self.encode(stripped)


def apply(messages: dict[str, bytes], call_id: str, change: Change) -> None:
    for key in change["removed"]:
        messages.pop(key, None)
    messages.update({key: data for key, data in change["edited"].items() if key in messages})
    messages.update(change["added"])
    for key in change["moved"]:
        if key in messages:
            messages[key] = messages.pop(key)
    messages.update({f"{call_id}:{index}": data for index, data in enumerate(change["turn"])})


def author_of(key: str) -> str:
    """Returns the call whose turn has a message."""
    return key.partition(":")[0]


def _snapshot(message: Any) -> bytes | None:
    """Unlike `==`, a pickle sees the order of a dict, and True for 1. It is never loaded."""
    fields = getattr(message, "__dict__", message), getattr(message, "__pydantic_extra__", None)
    try:
        return pickle.dumps(message if isinstance(message, dict) else fields)
    except Exception:  # Some values refuse it, each with an error of its own.
        return None


class _Decoded:
    """An earlier message. Comparing it with a snapshot costs far less than encoding it."""

    __slots__ = ("_snapshot", "contents", "data", "identity", "message")

    def __init__(self, stored: bytes, form: Format) -> None:
        message = form.decode(stored)
        # Another version of the framework may have encoded the message differently.
        data = form.encode(message)
        self.data = stored if data == stored else data
        self.identity = form.id_of(message) or self.data
        self.turn(message)

    def turn(self, message: Any) -> None:
        """Takes a new decoding of `data`."""
        self.message, self._snapshot = message, _snapshot(message)
        self.contents = contents_of(message)

    def is_unchanged(self) -> bool:
        """The agent may have changed `message` in place."""
        return self._snapshot is not None and _snapshot(self.message) == self._snapshot

    def memory(self) -> int:
        return 2 * (_MESSAGE_MEMORY + len(self.data))


class Chat:
    """One run's view of a chat. `run` is unique, and `store` takes each new form of its change."""

    def __init__(
        self,
        name: str,
        stored: dict[str, bytes],
        form: Format,
        run: str,
        store: Callable[[Change], None],
        memo: Memo,
    ) -> None:
        self.untouched = False
        """Set while no code of the agent has got the messages since `earlier`. It saves checks."""
        self.prefix_changed = False
        """The earlier messages are not those with which this call last ran."""
        self._form = form
        self._run = run
        self._store = store
        self._decoded: dict[str, _Decoded] = {}
        for key, data in stored.items():
            decode = functools.partial(_Decoded, data, form)
            self._decoded[key] = memo.get((name, key, data), decode, _Decoded.memory)
        self._stored = {key: decoded.data for key, decoded in self._decoded.items()}
        self._earlier = self._stored
        """It is `_stored` itself until the run revises it, so neither may change in place."""
        self._originals: list[Any] | None = [d.message for d in self._decoded.values()]
        """The decoded form of `_stored`, or None once a message was added or decoded again."""
        self._own: dict[int, tuple[object, bytes]] = {}
        self._watched: tuple[Contents, list[str]] | None = None
        """The contents of all decoded messages, and the keys of those that have none."""

    def earlier(self) -> list[Any]:
        """Returns the messages before this call's turn."""
        known, decode = self._decoded, self._form.decode
        for key in self._changed():
            if known[key].data == self._earlier.get(key):
                known[key].turn(decode(known[key].data))
                self._watched = self._originals = None
        if self._earlier is self._stored and self._originals is not None:
            return list(self._originals)
        return [
            decoded.message
            if (decoded := known.get(key)) and decoded.data == data
            else decode(data)
            for key, data in self._earlier.items()
        ]

    def turn_of(self, call_id: str) -> list[Any]:
        stored = self._stored.items()
        return [self._form.decode(data) for key, data in stored if author_of(key) == call_id]

    def append(self, message: Any, request_of: str = "") -> None:
        """Adds an earlier message. A request gives way to its call's turn, if that is retried."""
        key = f"{request_of}:0" if request_of else f"{self._run}:extra {len(self._earlier)}"
        self._decoded[key] = _Decoded(self._form.encode(message), self._form)
        self._earlier = self._earlier | {key: self._decoded[key].data}
        self._watched = self._originals = None

    def appended(self) -> list[Any]:
        """Returns the messages from `append`, of any call, that are no call's request."""
        return [decoded.message for key, decoded in self._decoded.items() if ":extra " in key]

    def revise(self, messages: Sequence[Any]) -> list[Any]:
        """Takes the framework's whole list. Returns the messages after the last earlier one."""
        keys, encoded, known, changed = [], [], self._decoded.items(), self._changed()
        if not changed and self._begins_with_originals(messages):
            self._earlier, turn = self._stored, list(messages[len(known) :])
            self._own = {id(message): (message, self._form.encode(message)) for message in turn}
            return turn
        for message, (key, decoded) in zip(messages, known, strict=False):
            if message is not decoded.message or key in changed:
                break
            keys.append(key)
            encoded.append(decoded.data)
        start = end = len(keys)
        unmatched = collections.defaultdict[object, list[str]](list)
        for key, decoded in itertools.islice(reversed(known), len(known) - start):
            unmatched[decoded.identity].append(key)
        for index, message in enumerate(messages[start:], start):
            encoded.append(self._form.encode(message))
            equal = unmatched.get(self._form.id_of(message) or encoded[index])
            if equal:
                end = index + 1
            keys.append(equal.pop() if equal else f"{self._run}:{index}")
        self._earlier = dict(zip(keys[:end], encoded[:end], strict=True))
        own = zip(messages[end:], encoded[end:], strict=True)
        self._own = {id(message): (message, data) for message, data in own}
        return list(messages[end:])

    def encode(self, message: Any) -> bytes:
        """A message that `revise` has returned keeps the form that it had then."""
        known = self._own.get(id(message))
        return known[1] if known else self._form.encode(message)

    def set_turn(self, messages: Sequence[Any]) -> None:
        """Sets what later calls see of this one, and stores it with the last revision."""
        # Without a revision, there is nothing to compare.
        is_revised = self._earlier is not self._stored
        stored, earlier = (self._stored, self._earlier) if is_revised else ({}, {})
        remaining = iter(stored)
        change = Change(
            removed=[key for key in stored if key not in earlier],
            edited={key: data for key, data in earlier.items() if stored.get(key, data) != data},
            added={key: data for key, data in earlier.items() if key not in stored},
            # The first key that is out of order exhausts the iterator.
            moved=[key for key in earlier if key not in remaining],
            turn=[self.encode(message) for message in messages],
        )
        self._store(change)

    def _begins_with_originals(self, messages: Sequence[Any]) -> bool:
        if self._originals is None or len(messages) < len(self._originals):
            return False
        return all(map(operator.is_, messages, self._originals))

    def _changed(self) -> set[str]:
        """Returns the keys of the decoded messages that the agent has changed in place."""
        if self.untouched:
            return set()
        if self._watched is None:
            self._watched = contents, others = Contents(), list[str]()
            for key, decoded in self._decoded.items():
                if decoded.contents:
                    contents.extend(decoded.contents)
                else:
                    others.append(key)
        contents, others = self._watched
        suspects = others if contents.is_intact() else self._decoded
        return {key for key in suspects if not self._decoded[key].is_unchanged()}
