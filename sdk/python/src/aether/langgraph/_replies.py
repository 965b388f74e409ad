"""Gives each tool of a ToolNode the replies to its own interrupts.

LangGraph keeps one list of replies for a node, and hands them out in the order in which its tools
reach `interrupt`. That order may differ in each run, so a denied tool would get another's approval.
"""

import asyncio
import contextlib
import dataclasses
from collections.abc import Iterator
from typing import Any

from langchain_core.runnables import RunnableConfig
from langchain_core.runnables.config import var_child_runnable_config
from langgraph._internal._constants import (
    CONFIG_KEY_CHECKPOINTER,
    CONFIG_KEY_SCRATCHPAD,
    CONFIG_KEY_SEND,
)
from langgraph.checkpoint.serde.types import RESUME
from langgraph.config import get_config
from langgraph.errors import GraphInterrupt

from .._adapter.records import digest
from ._thread import ThreadSaver


class Replies:
    """Those of one run of a ToolNode. Its tools may run in threads."""

    def __init__(self, loop: asyncio.AbstractEventLoop, config: Any) -> None:
        self.scratchpad = config["configurable"][CONFIG_KEY_SCRATCHPAD]
        saver = config["configurable"].get(CONFIG_KEY_CHECKPOINTER)
        self._records = saver.memory.records if isinstance(saver, ThreadSaver) else None
        self._loop = loop
        self._name = f"askers of {digest(config['metadata']['langgraph_checkpoint_ns'])}"
        stored = self._records.get(self._name) if self._records else None
        self._askers: list[str] = (stored or [])[: len(self.scratchpad.resume)]
        """The id of the tool call to which each reply belongs."""
        self._raised: list[GraphInterrupt] = []

    @contextlib.contextmanager
    def only_for(self, tool_id: str, config: RunnableConfig) -> Iterator[None]:
        """Surrounds a tool and its wrappers. It changes the tool's own configuration."""
        replies, send = self.scratchpad.resume, config["configurable"][CONFIG_KEY_SEND]
        if len(self._askers) < len(replies):  # An older worker has asked.
            yield
            return
        own = [index for index, asker in enumerate(self._askers) if asker == tool_id]
        has_asked = False

        def next_index() -> int:
            nonlocal has_asked
            has_asked = not own
            return own.pop(0) if own else len(replies)

        def send_all_replies(writes: Any) -> None:
            """`interrupt` would store only the replies up to its own."""
            send([(RESUME, replies) if write[0] == RESUME else write for write in writes])

        scratchpad = dataclasses.replace(self.scratchpad, interrupt_counter=next_index)
        changes = {CONFIG_KEY_SCRATCHPAD: scratchpad, CONFIG_KEY_SEND: send_all_replies}
        config["configurable"] = config["configurable"] | changes
        outer = get_config()
        token = var_child_runnable_config.set(
            {**outer, "configurable": outer["configurable"] | changes}
        )
        try:
            yield
        except GraphInterrupt as raised:
            if replies:  # Their tools may not have reached them yet.
                send([(RESUME, replies)])
            self._raised.append(raised)
            if not has_asked:  # It comes from a subgraph, which has its own replies.
                raise
            if raised is self._raised[0]:
                self._store([*self._askers, tool_id])
                raise
            raise self._raised[0] from None  # The node asks one question at a time.
        finally:
            var_child_runnable_config.reset(token)

    def _store(self, askers: list[str]) -> None:
        """The records get this before the node's interrupt, which the loop handles later."""
        if self._records:
            self._loop.call_soon_threadsafe(self._records.put, self._name, askers)
