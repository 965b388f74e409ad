"""A blocking client for scripts and threads. Its methods are those of the asyncio client.

```python
with aether.blocking.connect(user="alice") as client:
    print(client.call("ag::shop::billing::1", "What do I owe?").text())
```

The client runs an event loop in a thread of its own. All objects are safe to use from any thread.
"""

import asyncio
import concurrent.futures
import contextlib
import dataclasses
import threading
from collections.abc import Callable, Coroutine, Iterator
from types import TracebackType
from typing import Any, Self, TypeVar, Unpack, overload

from . import _client
from ._base import checks as check
from ._base import fork as _fork
from ._base.bridge import Bridge, View, iterates, waits
from ._calls import answer as _answer
from ._calls import question as _question
from ._calls.conversation import CallRecord, Conversation
from ._calls.enduser import OMITTED
from ._calls.event import Content
from ._calls.files import File
from ._connection.options import Options
from ._connection.session import Session
from ._messages.outgoing import SendOptions
from ._services import checkpoints as _checkpoints
from ._services import grants as _grants
from ._services import http as _http
from ._services import keys as _keys
from ._shutdown import on_sigterm
from ._tasks import tasks as _tasks
from ._views import (
    Answer,
    Call,
    Callback,
    CallState,
    Message,
    StoredFile,
    TaskRun,
    with_blocking_files,
)
from ._worker.server import ServeOptions
from .errors import Closed, Forked
from .notices import Notice

__all__ = [
    "Answer",
    "Call",
    "CallState",
    "Callback",
    "Checkpoints",
    "Client",
    "Grants",
    "HTTPResponse",
    "Keys",
    "Message",
    "Question",
    "StoredFile",
    "TaskRun",
    "Tasks",
    "connect",
]

M = TypeVar("M", bound=Callable[[Message], object])
C = TypeVar("C", bound=Callable[[Call], object])
T = TypeVar("T", bound=Callable[[TaskRun], object])
N = TypeVar("N", bound=Callable[[Notice], object])


class Question(_question.QuestionFields, View[_question.Question]):
    """The blocking form of `aether.Question`."""

    def __init__(self, question: _question.Question, bridge: Bridge) -> None:
        _question.QuestionFields.__init__(self, question._open)
        View.__init__(self, question, bridge)

    reply = waits(_question.Question.reply)


class HTTPResponse(View[_http.HTTPResponse]):
    """The blocking form of `aether.HTTPResponse`."""

    @property
    def status(self) -> int:
        return self._target.status

    @property
    def headers(self) -> dict[str, str]:
        return self._target.headers

    @property
    def cookies(self) -> list[str]:
        return self._target.cookies

    def __iter__(self) -> Iterator[bytes]:
        return self._bridge.iterate(self._target)

    read = waits(_http.HTTPResponse.read)
    close = waits(_http.HTTPResponse.close)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        with contextlib.suppress(Closed, Forked):  # The call has ended with the client.
            self.close()


class Tasks(View[_tasks.Tasks]):
    """The blocking form of `aether.Tasks`."""

    create = waits(_tasks.Tasks.create)
    get = waits(_tasks.Tasks.get)
    wait = waits(_tasks.Tasks.wait)
    wait_all = waits(_tasks.Tasks.wait_all)
    list = iterates(_tasks.Tasks.list)
    claim = waits(_tasks.Tasks.claim)
    complete = waits(_tasks.Tasks.complete)
    fail = waits(_tasks.Tasks.fail)
    reject = waits(_tasks.Tasks.reject)
    cancel = waits(_tasks.Tasks.cancel)
    retry = waits(_tasks.Tasks.retry)
    pause = waits(_tasks.Tasks.pause)
    resume = waits(_tasks.Tasks.resume)
    follow = waits(_tasks.Tasks.follow)
    unfollow = waits(_tasks.Tasks.unfollow)


class Keys(View[_keys.Keys]):
    """The blocking form of `aether.Keys`."""

    get = waits(_keys.Keys.get)
    put = waits(_keys.Keys.put)
    put_if_absent = waits(_keys.Keys.put_if_absent)
    delete = waits(_keys.Keys.delete)
    compare_and_swap = waits(_keys.Keys.compare_and_swap)
    compare_and_delete = waits(_keys.Keys.compare_and_delete)
    add = waits(_keys.Keys.add)
    add_within = waits(_keys.Keys.add_within)
    add_member = waits(_keys.Keys.add_member)
    count_members = waits(_keys.Keys.count_members)
    items = iterates(_keys.Keys.items)


class Checkpoints(View[_checkpoints.Checkpoints]):
    """The blocking form of `aether.Checkpoints`."""

    save = waits(_checkpoints.Checkpoints.save)
    load = waits(_checkpoints.Checkpoints.load)
    delete = waits(_checkpoints.Checkpoints.delete)
    keys = waits(_checkpoints.Checkpoints.keys)


class Grants(View[_grants.Grants]):
    """The blocking form of `aether.Grants`."""

    issue = waits(_grants.Grants.issue)
    issue_to_session = waits(_grants.Grants.issue_to_session)
    derive = waits(_grants.Grants.derive)
    get = waits(_grants.Grants.get)
    renew = waits(_grants.Grants.renew)
    revoke = waits(_grants.Grants.revoke)
    held = waits(_grants.Grants.held)
    given = waits(_grants.Grants.given)


class Client(View[_client.Client]):
    """The blocking form of `aether.Client`.

    `Client(client)` gives a plain handler, or another thread, the use of an asyncio client.

    If a handler starts a thread that uses this client, run the thread's function through
    `contextvars.copy_context().run`, so that the SDK knows which call it works for.

    Args:
        timeout: The seconds after which an operation, or one step of an iteration, is cancelled
            and raises TimeoutError. It does not apply to `run` and `close`.
    """

    def __init__(self, client: _client.Client, timeout: float | None = None) -> None:
        super().__init__(client, Bridge(client._loop, timeout))
        self.tasks = Tasks(client.tasks, self._bridge)
        self.checkpoints = Checkpoints(client.checkpoints, self._bridge)
        self.grants = Grants(client.grants, self._bridge)
        self._thread: _LoopThread | None = None

    @property
    def session(self) -> Session:
        return self._target.session

    @property
    def address(self) -> str:
        return self._target.address

    @property
    def workspace(self) -> str:
        return self._target.workspace

    @property
    def closed(self) -> bool:
        return self._target.closed

    send = waits(_client.Client.send)
    post = waits(_client.Client.post)
    send_metric = waits(_client.Client.send_metric)
    report = waits(_client.Client.report)
    send_frame = waits(_client.Client.send_frame)
    set_filters = waits(_client.Client.set_filters)
    switch_workspace = waits(_client.Client.switch_workspace)
    purge_identity = waits(_client.Client.purge_identity)
    config = waits(_client.Client.config)
    rename_conversation = waits(_client.Client.rename_conversation)
    delete_conversation = waits(_client.Client.delete_conversation)
    notices = iterates(_client.Client.notices)

    def call(self, to: str, content: Content, **options: Unpack[_answer.CallOptions]) -> Answer:
        return Answer(self._bridge.wait(self._target.call(to, content, **options)), self._bridge)

    def attach(
        self, call_id: str, *, after: int = 0, end_user: str = OMITTED, live: bool = False
    ) -> Answer:
        answer = self._bridge.wait(
            self._target.attach(call_id, after=after, end_user=end_user, live=live)
        )
        return Answer(answer, self._bridge)

    def upload(self, file: File, *, workspace: str = "", end_user: str = OMITTED) -> StoredFile:
        stored = self._target.upload(file, workspace=workspace, end_user=end_user)
        return StoredFile(self._bridge.wait(stored), self._bridge)

    def file(self, file_id: str, *, call_id: str = "", end_user: str = OMITTED) -> StoredFile:
        found = self._target.file(file_id, call_id=call_id, end_user=end_user)
        return StoredFile(self._bridge.wait(found), self._bridge)

    def conversation(
        self, context_id: str, *, workspace: str = "", end_user: str = OMITTED
    ) -> Iterator[CallRecord]:
        found = self._target.conversation(context_id, workspace=workspace, end_user=end_user)
        return (with_blocking_files(call, self._bridge) for call in self._bridge.iterate(found))

    def questions(self, *, workspace: str = "", end_user: str = OMITTED) -> Iterator[Question]:
        found = self._target.questions(workspace=workspace, end_user=end_user)
        return (Question(question, self._bridge) for question in self._bridge.iterate(found))

    def conversations(
        self, *, workspace: str = "", end_user: str = OMITTED
    ) -> Iterator[Conversation[Question]]:
        def view(item: Conversation[Any]) -> Conversation[Question]:
            question = item.question and Question(item.question, self._bridge)
            return dataclasses.replace(item, question=question)

        found = self._target.conversations(workspace=workspace, end_user=end_user)
        return map(view, self._bridge.iterate(found))

    def http_request(
        self, to: str, method: str, path: str, **options: Unpack[_http.HTTPOptions]
    ) -> HTTPResponse:
        response = self._bridge.wait(self._target.http_request(to, method, path, **options))
        return HTTPResponse(response, self._bridge)

    def request(self, to: str, payload: Content, **options: Unpack[SendOptions]) -> Message:
        reply = self._bridge.wait(self._target.request(to, payload, **options))
        return Message(reply, self._bridge)

    def receive(self) -> Message:
        return Message(self._bridge.wait(self._target.receive()), self._bridge)

    def messages(self) -> Iterator[Message]:
        return (Message(m, self._bridge) for m in self._bridge.iterate(self._target.messages()))

    def keys(
        self,
        scope: _keys.KeyScope = "workspace",
        *,
        workspace: str = "",
        user: str = OMITTED,
        grant: str = "",
    ) -> Keys:
        return Keys(
            self._target.keys(scope, workspace=workspace, user=user, grant=grant), self._bridge
        )

    @overload
    def serve(self, handler: C, /, **options: Unpack[ServeOptions]) -> C: ...
    @overload
    def serve(self, /, **options: Unpack[ServeOptions]) -> Callable[[C], C]: ...
    def serve(self, handler: C | None = None, /, **options: Any) -> C | Callable[[C], C]:
        """Registers the call handler, with the options of `aether.Client.serve`."""

        def register(handler: C) -> C:
            return self._bridge.call(lambda: self._target.serve(handler, **options))

        return register if handler is None else register(handler)

    @overload
    def on_message(self, handler: M, /, **options: Any) -> M: ...
    @overload
    def on_message(self, /, **options: Any) -> Callable[[M], M]: ...
    def on_message(self, handler: M | None = None, /, **options: Any) -> M | Callable[[M], M]:
        """Registers the message handler, with the options of `aether.Client.on_message`."""

        def register(handler: M) -> M:
            return self._bridge.call(lambda: self._target.on_message(handler, **options))

        return register if handler is None else register(handler)

    def serve_tasks(self, handler: T, /) -> T:
        """Registers the task handler, as `aether.Client.serve_tasks` does."""
        return self._bridge.call(lambda: self._target.serve_tasks(handler))

    def on_notice(self, handler: N) -> N:
        return self._bridge.call(lambda: self._target.on_notice(handler))

    def run(self) -> None:
        with on_sigterm(self._target._close_soon):
            self._bridge.wait(self._target.run(), bounded=False)

    def close(self, timeout: float | None = None) -> bool:
        return self._close(self._target.close(timeout))

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self._close(self._target._exit(error))

    def _close(self, closing: Coroutine[Any, Any, bool]) -> bool:
        try:
            return self._bridge.wait(closing, bounded=False)
        except (Closed, Forked):
            return True
        finally:
            if self._thread is not None and self.closed and not self._bridge.forked:
                self._thread.stop()


class _LoopThread:
    """An event loop in a daemon thread."""

    def __init__(self) -> None:
        self._stopping = asyncio.Event()
        started: concurrent.futures.Future[asyncio.AbstractEventLoop] = concurrent.futures.Future()

        async def main() -> None:
            started.set_result(asyncio.get_running_loop())
            await self._stopping.wait()

        def run() -> None:
            with asyncio.Runner() as runner:
                task = runner.get_loop().create_task(main())
                while not task.done():
                    # asyncio stops the loop if any task raises these. Its owner gets them too.
                    with contextlib.suppress(SystemExit, KeyboardInterrupt):
                        runner.get_loop().run_until_complete(task)

        self._thread = threading.Thread(target=run, name="aether", daemon=True)
        self._thread.start()
        self.loop = started.result()

    def stop(self) -> None:
        with contextlib.suppress(RuntimeError):  # The loop has closed.
            self.loop.call_soon_threadsafe(self._stopping.set)
        self._thread.join()


def connect(*, timeout: float | None = None, **options: Any) -> Client:
    """Connects with the options of `aether.connect`. Use the client in `with`, or close it.

    Args:
        timeout: As for `Client`.
    """
    if timeout is not None:
        check.seconds("timeout", timeout)
    settings = Options(**options)
    _fork.check()
    thread = _LoopThread()
    try:
        client = Client(Bridge(thread.loop).wait(_client.open_client(settings)), timeout)
    except BaseException:
        thread.stop()
        raise
    client._thread = thread
    return client
