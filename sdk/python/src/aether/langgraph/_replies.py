"""Gives each tool of a ToolNode the replies to its own interrupts.

LangGraph keeps one list of replies for a node, and hands them out in the order in which its tools
reach `interrupt`. That order may differ in each run, so a denied tool would get another's approval.

The adapter matches a tool call by its id, or else by its name and arguments.
"""

import asyncio
import contextlib
import dataclasses
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from langchain_core.runnables.config import var_child_runnable_config
from langgraph.checkpoint.serde.types import RESUME
from langgraph.config import get_config
from langgraph.errors import GraphInterrupt

from .._adapter.records import digest
from ._compat import CONFIG_KEY_CHECKPOINTER, CONFIG_KEY_SEND, Scratchpad
from ._nodes import task_id_of
from ._shown import BINDS
from ._thread import ThreadSaver

_NODE = "(node)"
"""The asker of a question that the node asks outside its tools."""
_UNKNOWN = "(unknown)"
"""The asker of a question that was stored without one."""

_ANY_VALUE = object()
"""Takes an asker's next reply, whatever its question has shown."""

_lock = threading.Lock()
"""Guards all `_Replies`, because tools may run in threads."""


@contextlib.contextmanager
def own_replies(
    loop: asyncio.AbstractEventLoop, use: Any, batch: Sequence[str], config: Any
) -> Iterator[None]:
    """Surrounds a tool and its wrappers. `batch` has the ids of the calls that run together."""
    with _lock:
        asker = _enter(loop, use, batch, config)
    with asker.replies.only_for(asker, config) if asker else contextlib.nullcontext():
        yield


@contextlib.contextmanager
def reply_to_value(value: object) -> Iterator[None]:
    """Surrounds `interrupt`. With `BINDS`, it gets a reply to the same value or none."""
    config = get_config()
    saver = config.get("configurable", {}).get(CONFIG_KEY_CHECKPOINTER)
    counter = None
    if isinstance(saver, ThreadSaver) and saver.memory.records.get(BINDS):
        with _lock:
            counter = _counter_of(saver.loop, config)
    if counter is None:
        yield
        return
    replies = counter.replies if isinstance(counter, _Asker) else counter
    with replies.counted_by(lambda: counter(value)):
        yield


def _enter(
    loop: asyncio.AbstractEventLoop, use: Any, batch: Sequence[str], config: Any
) -> "_Asker | None":
    counter = _counter_of(loop, config)
    if isinstance(counter, _Asker):
        # The method of a subclass calls that of its base, or a tool runs another ToolNode.
        return None if counter.tool_id == use["id"] else counter.replies.claim(use, batch)
    return counter.claim(use, batch) if counter else None


def _counter_of(loop: asyncio.AbstractEventLoop, config: Any) -> "_Asker | _Replies | None":
    """Replaces LangGraph's counter at its first use. Returns None outside a served graph."""
    scratchpad = Scratchpad.of(config)
    saver = config.get("configurable", {}).get(CONFIG_KEY_CHECKPOINTER)
    if scratchpad is None or not isinstance(saver, ThreadSaver):
        return None
    counter = scratchpad.counter
    if not isinstance(counter, _Asker | _Replies):
        counter = _Replies(loop, saver, config, scratchpad)
        scratchpad.set_counter(counter)
    return counter


@dataclasses.dataclass(slots=True)
class _Asker:
    """One run of a tool call. It is the counter of that tool's interrupts."""

    replies: "_Replies"
    tool_id: str
    name: str
    unread: list[int]
    has_asked: bool = False

    def __call__(self, value: object = _ANY_VALUE) -> int:
        index = self.replies.choose(value, self.unread)
        self.has_asked = index not in self.unread
        if not self.has_asked:
            self.unread.remove(index)
        return index


class _Replies:
    """Those of one run of a node. It is the counter of the interrupts outside the node's tools."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop, saver: ThreadSaver, config: Any, pad: Scratchpad
    ) -> None:
        self.count = len(pad.replies)
        self._shown, self._task = saver.shown, task_id_of(config["metadata"])
        records = saver.memory.records
        self._loop, self._records, self._scratchpad = loop, records, pad
        self._node = digest(config["metadata"]["langgraph_checkpoint_ns"])
        self._send = config["configurable"][CONFIG_KEY_SEND]
        stored = records.get(f"askers of {self._node}") or []
        self._askers: list[str] = [*stored, *[_UNKNOWN] * self.count][: self.count]
        """The asker to which each reply belongs. A tool's name here is usually its call's id."""
        self._actions: dict[str, str] = dict(records.get(f"actions of {self._node}") or {})
        """The digest of each asker's tool and arguments."""
        # The node may have read replies before its first tool.
        self._free = set(range(pad.counter(), self.count))
        self._running: set[str] = set()
        self._claims: dict[tuple[str, str], list[int]] = {}
        self._retries: dict[tuple[str, str], list[int]] = {}
        """The claims at the last failure. A retry of the same tool call gets the same replies."""
        self._question: tuple[GraphInterrupt, str | None] | None = None
        """The first interrupt of a tool, with its asker unless it comes from a subgraph."""
        self._stored: str | None = None

    def __call__(self, value: object = _ANY_VALUE) -> int:
        with _lock:
            index = self.choose(value, self._free_of(_NODE, _UNKNOWN))
            self._free.discard(index)
            if index == self.count:
                self._keep_replies()
                self._store(_NODE)
            return index

    def choose(self, value: object, unread: Sequence[int]) -> int:
        """Returns the index of an asker's next reply, or `count` if it must ask."""
        if value is _ANY_VALUE:
            return min(unread, default=self.count)
        return self._shown.reply_to(self._task, value, unread, self.count)

    def claim(self, use: Any, batch: Sequence[str]) -> _Asker:
        """Reserves the replies of a tool call while it runs."""
        if len(batch) != 1:  # Any of the tools may have asked, so that tool must ask again.
            self._free.difference_update(self._free_of(_UNKNOWN))
        action = digest(use["name"], use["args"])
        name, key = self._name_of(use["id"], action, batch), (use["id"], action)
        own = self._claims[key] = self._retries.pop(key, []) or self._free_of(name, _UNKNOWN)
        self._free.difference_update(own)
        self._running.add(name)
        self._actions[name] = action
        return _Asker(self, use["id"], name, list(own))

    @contextlib.contextmanager
    def counted_by(self, counter: Callable[[], int]) -> Iterator[dict[str, Any]]:
        """Gives `interrupt` another counter. Yields the changes to the configuration."""
        replies = self._scratchpad.replies

        def send_all_replies(writes: Any) -> None:
            """`interrupt` would store only the replies up to its own."""
            self._send([(RESUME, replies) if write[0] == RESUME else write for write in writes])

        changes = self._scratchpad.with_counter(counter) | {CONFIG_KEY_SEND: send_all_replies}
        outer = get_config()
        token = var_child_runnable_config.set(
            {**outer, "configurable": outer["configurable"] | changes}
        )
        try:
            yield changes
        finally:
            var_child_runnable_config.reset(token)

    @contextlib.contextmanager
    def only_for(self, asker: _Asker, config: Any) -> Iterator[None]:
        """It changes the tool's own configuration."""
        configurable = config["configurable"]
        try:
            with self.counted_by(asker) as changes:
                config["configurable"] = configurable | changes
                yield
        except GraphInterrupt as raised:
            raise self._one_question(raised, asker) from None
        except Exception:
            with _lock:
                self._retries = dict(self._claims)
            raise
        finally:
            config["configurable"] = configurable
            with _lock:
                self._free.update(asker.unread)
                self._running.discard(asker.name)

    def _free_of(self, *names: str) -> list[int]:
        return sorted(index for index in self._free if self._askers[index] in names)

    def _name_of(self, tool_id: str, action: str, batch: Sequence[str]) -> str:
        name = tool_id if tool_id and batch.count(tool_id) < 2 else action
        while name in self._running:
            name += "'"
        if self._free_of(name):
            return name
        # A node that builds its tool calls itself may give them new ids in each run.
        others = (self._askers[index] for index in sorted(self._free))
        return next((o for o in others if o not in batch and self._actions.get(o) == action), name)

    def _one_question(self, raised: GraphInterrupt, asker: _Asker) -> GraphInterrupt:
        """A node asks one question at a time, so all its tools raise the first."""
        with _lock:
            self._keep_replies()
            self._question = self._question or (raised, asker.name if asker.has_asked else None)
            if not asker.has_asked:  # It comes from a subgraph, which has its own replies.
                return raised
            first, name = self._question
            if name:
                self._store(name)
            return first

    def _keep_replies(self) -> None:
        """A question may end the node before all replies have been read, which stores them."""
        if self.count:
            self._send([(RESUME, self._scratchpad.replies)])

    def _store(self, asker: str) -> None:
        """The records get this before the node's interrupt, which the loop handles later."""
        if asker == self._stored:
            return
        self._stored, askers = asker, [*self._askers, asker]
        actions = {name: self._actions[name] for name in askers if name in self._actions}
        self._loop.call_soon_threadsafe(self._records.put, f"askers of {self._node}", askers)
        self._loop.call_soon_threadsafe(self._records.put, f"actions of {self._node}", actions)
