"""The blocking views that a plain handler gets."""

import asyncio
import queue
from collections.abc import Callable, Iterator
from typing import Any, Unpack

from . import _answer, _call, _message, _state
from ._bridge import Bridge, Jobs, View, calls, iterates, waits
from ._event import Content, Event
from ._hold import Hold
from ._taskinfo import TaskStatus
from ._threads import Function


class Message(_message.MessageFields, View[_message.Message]):
    """The blocking form of `aether.Message`, which a plain handler gets."""

    def __init__(self, message: _message.Message, bridge: Bridge) -> None:
        _message.MessageFields.__init__(self, message._frame)
        View.__init__(self, message, bridge)

    ack = calls(_message.Message.ack)
    nack = calls(_message.Message.nack)
    drop = calls(_message.Message.drop)
    reply = waits(_message.Message.reply)


class Answer(View[_answer.Answer]):
    """The blocking form of `aether.Answer`."""

    @property
    def id(self) -> str:
        return self._target.id

    @property
    def status(self) -> TaskStatus | None:
        return self._target.status

    @property
    def question(self) -> int:
        return self._target.question

    @property
    def partial_text(self) -> str:
        return self._target.partial_text

    def __iter__(self) -> Iterator[Event]:
        return self._bridge.iterate(self._target)

    # A child's answer overrides these methods, so `waits` would bind the wrong ones.
    def reply(self, content: Content, *, media_type: str = "", question: int | None = None) -> None:
        self._bridge.wait(self._target.reply(content, media_type=media_type, question=question))

    def cancel(self, reason: object = "") -> None:
        self._bridge.wait(self._target.cancel(reason))

    text = waits(_answer.Answer.text)
    info = waits(_answer.Answer.info)


class CallState(View[_state.CallState]):
    """The blocking form of `aether.CallState`."""

    get = waits(_state.CallState.get)
    put = waits(_state.CallState.put)
    delete = waits(_state.CallState.delete)
    items = iterates(_state.CallState.items)


class _TurnBridge(Bridge):
    """Raises the end of a turn in the thread that waits."""

    def __init__(self, loop: asyncio.AbstractEventLoop, hold: Hold) -> None:
        super().__init__(loop)
        self._hold = hold

    def cancellation(self) -> BaseException:
        return self._hold.interruption() if self._hold.lost else super().cancellation()


class Call(_call.CallFields, View[_call.Call]):
    """The blocking form of `aether.Call`, which a plain handler gets.

    Python cannot interrupt a thread. After a cancellation, each operation raises `TurnEnded`.
    After a release, as by `ask`, each raises `asyncio.CancelledError`.
    """

    def __init__(self, call: _call.Call, bridge: Bridge) -> None:
        _call.CallFields.__init__(self, call._assignment)
        View.__init__(self, call, _TurnBridge(bridge.loop, call._hold))
        self.state = CallState(call.state, self._bridge)

    write = waits(_call.Call.write)
    write_data = waits(_call.Call.write_data)
    tool_call = waits(_call.Call.tool_call)
    tool_result = waits(_call.Call.tool_result)
    usage = waits(_call.Call.usage)
    history = waits(_call.Call.history)
    ask = waits(_call.Call.ask)
    sleep = waits(_call.Call.sleep)

    @property
    def cancelled(self) -> bool:
        """The call was cancelled, or this worker no longer holds it."""
        return self._target.cancelled

    @property
    def step_key(self) -> str:
        return self._target.step_key

    def step(self, name: str, function: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """As `aether.Call.step`. A plain function runs in the calling thread."""
        jobs: Jobs = queue.SimpleQueue()
        step = self._target._step(name, Function(function, args, kwargs, jobs.put))
        return self._bridge.wait(step, jobs=jobs)

    def call(
        self,
        to: str,
        content: Content,
        relay: bool = False,
        detached: bool = False,
        **options: Unpack[_answer.CallOptions],
    ) -> Answer:
        """As `aether.Call.call`."""
        child = self._bridge.wait(self._target.call(to, content, relay, detached, **options))
        return Answer(child, self._bridge)
