"""The blocking views that a plain handler gets."""

import asyncio
import contextlib
import dataclasses
import queue
import threading
from collections.abc import Callable, Coroutine, Iterable, Iterator
from typing import Any, TypeVar, Unpack

from ._base.bridge import Bridge, Jobs, View, calls, iterates, waits
from ._base.threads import Function
from ._calls import answer as _answer
from ._calls import files as _files
from ._calls.conversation import CallRecord, ChatMessage
from ._calls.enduser import OMITTED
from ._calls.event import Content, Event
from ._calls.ownedturn import OwnedTurn
from ._calls.question import Reply
from ._calls.taskinfo import TaskStatus
from ._journal import identity, pauses
from ._journal import inputs as _inputs
from ._journal import state as _state
from ._journal.run import Run
from ._journal.steps import StepOptions, passes_keywords
from ._messages import message as _message
from ._tasks import run as _run
from ._worker import call as _call

T = TypeVar("T")


class StoredFile(_files.StoredFileFields, View[_files.StoredFile]):
    """The blocking form of `aether.StoredFile`."""

    def __init__(self, file: _files.StoredFile, bridge: Bridge) -> None:
        _files.StoredFileFields.__init__(self, file._ref)
        View.__init__(self, file, bridge)

    def __iter__(self) -> Iterator[bytes]:
        return self._bridge.iterate(self._target)

    read = waits(_files.StoredFile.read)
    save = waits(_files.StoredFile.save)
    link = waits(_files.StoredFile.link)


_FILE_HOLDERS = {Event: "files", Reply: "files", ChatMessage: "parts", CallRecord: "messages"}


def with_blocking_files(value: T, bridge: Bridge) -> T:
    """Returns a record whose files are blocking ones."""

    def convert(item: Any) -> Any:
        if isinstance(item, _files.StoredFile):
            return StoredFile(item, bridge)
        field = _FILE_HOLDERS[type(item)]
        inner = tuple(map(convert, getattr(item, field)))
        return dataclasses.replace(item, **{field: inner}) if inner else item

    converted: T = convert(value)
    return converted


class Message(_message.MessageFields, View[_message.Message]):
    """The blocking form of `aether.Message`, which a plain handler gets."""

    def __init__(self, message: _message.Message, bridge: Bridge) -> None:
        _message.MessageFields.__init__(self, message._frame)
        View.__init__(self, message, bridge)

    ack = calls(_message.Message.ack)
    nack = calls(_message.Message.nack)
    dead_letter = calls(_message.Message.dead_letter)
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
    def queue_reason(self) -> str:
        return self._target.queue_reason

    @property
    def held(self) -> bool:
        return self._target.held

    @property
    def question(self) -> int:
        return self._target.question

    @property
    def question_token(self) -> str:
        return self._target.question_token

    @property
    def partial_text(self) -> str:
        return self._target.partial_text

    @property
    def files(self) -> list[StoredFile]:
        return [StoredFile(file, self._bridge) for file in self._target.files]

    def __iter__(self) -> Iterator[Event]:
        return (with_blocking_files(e, self._bridge) for e in self._bridge.iterate(self._target))

    # A child's answer overrides these methods, so `waits` would bind the wrong ones.
    def reply(
        self,
        content: Content,
        *,
        media_type: str = "",
        question: int | None = None,
        question_token: str = "",
        files: Iterable[_files.Attachment] | None = None,
    ) -> None:
        self._bridge.wait(
            self._target.reply(
                content,
                media_type=media_type,
                question=question,
                question_token=question_token,
                files=files,
            )
        )

    def send(
        self,
        content: Content,
        *,
        media_type: str = "",
        files: Iterable[_files.Attachment] | None = None,
        key: str = OMITTED,
    ) -> None:
        """As `aether.Answer.send`."""
        self._bridge.wait(self._target.send(content, media_type=media_type, files=files, key=key))

    def cancel(self, reason: object = "") -> None:
        self._bridge.wait(self._target.cancel(reason))

    text = waits(_answer.Answer.text)
    json = waits(_answer.Answer.json)
    info = waits(_answer.Answer.info)


class TaskRun(_run.TaskRunFields, View[_run.TaskRun]):
    """The blocking form of `aether.TaskRun`.

    Python cannot interrupt a thread. After a cancellation, each method raises `TurnEnded`.
    """

    def __init__(self, run: _run.TaskRun, bridge: Bridge) -> None:
        _run.TaskRunFields.__init__(self, run._info, run.payload, run.roles)
        View.__init__(self, run, bridge)

    report = waits(_run.TaskRun.report)
    fail = waits(_run.TaskRun.fail)

    @property
    def cancelled(self) -> bool:
        """As `aether.TaskRun.cancelled`."""
        return self._target.cancelled


class CallState(View[_state.CallState]):
    """The blocking form of `aether.CallState`."""

    get = waits(_state.CallState.get)
    put = waits(_state.CallState.put)
    delete = waits(_state.CallState.delete)
    items = iterates(_state.CallState.items)


class _TurnBridge(Bridge):
    """Raises the end of a turn in the thread that waits."""

    def __init__(self, loop: asyncio.AbstractEventLoop, turn: OwnedTurn, run: Run | None) -> None:
        super().__init__(loop)
        self._turn = turn
        self._run = run
        self._threads = threading.local()

    def wait(
        self, work: Coroutine[Any, Any, T], *, bounded: bool = True, jobs: Jobs | None = None
    ) -> T:
        thread = vars(self._threads).setdefault("own", identity.Thread())
        thread.passing = self._run.rules.capture() if self._run else None
        caller = identity.thread.set(thread)
        try:
            return super().wait(work, bounded=bounded, jobs=jobs)
        finally:
            identity.thread.reset(caller)

    def cancellation(self) -> BaseException:
        return self._turn.interruption() if self._turn.lost else super().cancellation()


class Callback(View[_inputs.Callback]):
    """The blocking form of `aether.Callback`."""

    @property
    def name(self) -> str:
        return self._target.name

    @property
    def url(self) -> str:
        return self._target.url

    wait = waits(_inputs.Callback.wait)


class Call(_call.CallFields, View[_call.Call]):
    """The blocking form of `aether.Call`, which a plain handler gets.

    Python cannot interrupt a thread. After a cancellation, each operation raises `TurnEnded`.
    After a release, as by `ask`, each raises `asyncio.CancelledError`.
    """

    def __init__(self, call: _call.Call, bridge: Bridge) -> None:
        _call.CallFields.__init__(self, call._assignment, call._turn)
        View.__init__(self, call, _TurnBridge(bridge.loop, call._turn, call._run))
        self.state = CallState(call.state, self._bridge)
        self.media_type, self.data, self.text = call.media_type, call.data, call.text
        self.files = [StoredFile(file, self._bridge) for file in call.files]

    write = waits(_call.Call.write)
    write_data = waits(_call.Call.write_data)
    tool = waits(_call.Call.tool)
    tool_call = waits(_call.Call.tool_call)
    tool_result = waits(_call.Call.tool_result)
    usage = waits(_call.Call.usage)
    report = waits(_call.Call.report)
    send = waits(_call.Call.send)
    schedule = waits(_call.Call.schedule)
    schedules = waits(_call.Call.schedules)
    unschedule = waits(_call.Call.unschedule)
    write_file = waits(_call.Call.write_file)
    sleep = waits(_call.Call.sleep)

    @property
    def cancelled(self) -> bool:
        """The call was cancelled, or this worker no longer owns the turn."""
        return self._target.cancelled

    @property
    def released(self) -> bool:
        """As `aether.Call.released`."""
        return self._target.released

    @property
    def version(self) -> int:
        """As `aether.Call.version`."""
        return self._target.version

    @property
    def step_key(self) -> str:
        return self._target.step_key

    def file(self, file_id: str) -> StoredFile:
        """As `aether.Call.file`."""
        return StoredFile(self._bridge.wait(self._target.file(file_id)), self._bridge)

    def history(self, *, finished: bool = False) -> list[ChatMessage]:
        """As `aether.Call.history`."""
        messages = self._bridge.wait(self._target.history(finished=finished))
        return [with_blocking_files(message, self._bridge) for message in messages]

    def ask(
        self,
        text: str,
        *,
        data: Any = None,
        choices: Iterable[str] | None = None,
        approvers: Iterable[str] | None = None,
        timeout: float | None = None,
        key: str = "",
    ) -> Reply:
        """As `aether.Call.ask`."""
        asking = self._target.ask(
            text, data=data, choices=choices, approvers=approvers, timeout=timeout, key=key
        )
        return with_blocking_files(self._bridge.wait(asking), self._bridge)

    def callback(self, name: str, *, repeats: bool = False) -> Callback:
        """As `aether.Call.callback`."""
        callback = self._bridge.wait(self._target.callback(name, repeats=repeats))
        return Callback(callback, self._bridge)

    def messages(self, *, wait: bool = False) -> list[Reply]:
        """As `aether.Call.messages`."""
        messages = self._bridge.wait(self._target.messages(wait=wait))
        return [with_blocking_files(message, self._bridge) for message in messages]

    @contextlib.contextmanager
    def timeout(self, seconds: float, *, key: str = "") -> Iterator[None]:
        """As `aether.Call.timeout`. Only an operation of this thread raises the `TimeoutError`."""
        run = self._target._require_replay("call.timeout")
        end = self._bridge.wait(pauses.limit_thread(run, seconds, key))
        try:
            yield
        finally:
            self._bridge.call(end)

    @passes_keywords
    def step(
        self, name: str | StepOptions, function: Callable[..., Any], *args: Any, **kwargs: Any
    ) -> Any:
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
        *,
        after_end: bool = False,
        **options: Unpack[_answer.CallOptions],
    ) -> Answer:
        """As `aether.Call.call`."""
        child = self._bridge.wait(
            self._target.call(to, content, relay, detached, after_end=after_end, **options)
        )
        return Answer(child, self._bridge)
