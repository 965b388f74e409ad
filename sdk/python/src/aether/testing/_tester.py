"""Plays the user and the children of one call."""

import asyncio
import collections
import contextlib
import dataclasses
import enum
import functools
import warnings
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, TypeAlias, TypedDict, Unpack, overload

from .. import _views
from .._base import checks as check
from .._calls.answer import Answer
from .._calls.event import Content
from .._client import Client, connect
from .._journal.order import describe
from .._journal.schedules import Schedule
from .._messages.message import Drop
from .._worker.call import Call, CallFields
from .._worker.server import ServeOptions
from ..errors import AetherError, CallCancelled, CallFailed, InputRequired, InvalidArgument
from ._adapters import adapter_of
from ._callbacks import Senders
from ._clock import SkippingClock
from ._deploy import Deploy
from ._gateway import DevGateway
from ._rehearsal import Rehearsal
from ._schedules import NAME_KEY, OwnedSchedules
from ._sent import Sent


class _Action(enum.Enum):
    STOP = enum.auto()


STOP = _Action.STOP
"""In place of a reply: the user cancels the call."""

Handler: TypeAlias = Callable[[Any], Any]

_POLL = 0.01
_CANCEL_TIMEOUT = 30
_CALL_OPTIONS = ("attempts", "context_id", "end_user")
_HANDLER_OPTIONS = frozenset({"step_attempts", "begun_by", "begun_version"})


class RunsDiffer(AssertionError):
    """A replay of the handler did something else than an earlier run, or could do so."""


class CallHeld(RunsDiffer):
    """A handler does not fit the call's journal, so the call would wait for other code."""


class ArgumentChanged(UserWarning):
    """A step has changed its argument, which a replay does not repeat."""


class Script(TypedDict, total=False):
    """The keyword arguments of `AgentTester.call`.

    In place of a reply or a body, pass `None` to simulate a timeout, or `STOP` to cancel the call.

    Attributes:
        replies: In the order of the questions, or by their texts. With None, a question's time runs
            out.
        children: By address: the answer of each call, the exception that fails it, or a resumable
            handler.
        callbacks: By name: the body that is posted, or a list of one per wait. With None, its time
            runs out.
        messages: What the user sends after the request. The handler's first `call.messages()`
            returns it.
        later_messages: One for each `call.messages(wait=True)` that finds none. With None, its time
            runs out.
        strict: True has no effect, because every tested handler is resumable.
        version: The `version` of `serve`.
        step_attempts: The `attempts` of `serve`.
        begun_by: The handler before a deploy. For each of its waits, a call changes its handler
            there.
        begun_version: The version of `begun_by`. The default is the one before `version`, or 1.
        attempts: The attempts of the call.
        context_id: Calls with the same id share their conversation, also across tests.
        fire: In place of a request: the name of a pending schedule of the caller, which fires at
            once.
        user: The caller's id; "tester" by default. An approver replies to a question that has any.
        roles: The roles of `user`.
        end_user: A service makes the call for this person, in place of `user`.
        replay: False runs the handler again only after its waits, and not after each operation.
        timeout: The real seconds after which the test fails; 60 by default.
    """

    replies: Sequence[Content | _Action] | Mapping[str, Content | _Action | None]
    children: Mapping[str, Content | Exception | Handler]
    callbacks: Mapping[str, Content | None]
    messages: Sequence[Content]
    later_messages: Sequence[Content | None]
    strict: bool
    version: int
    step_attempts: int
    begun_by: Handler
    begun_version: int
    attempts: int
    context_id: str
    fire: str
    user: str
    roles: Sequence[str]
    end_user: str
    replay: bool
    timeout: float


@dataclasses.dataclass(slots=True)
class Outcome:
    """What a call has done.

    Attributes:
        json: The last JSON part of the answer, or None.
        cancelled: The user has replied with `STOP`.
        questions: The texts of the questions that the user has replied to.
        children: The calls that each scripted address has got.
        runs: How often the handler has begun.
        skipped: The seconds of waiting that the test has skipped.
        sent: The messages of `call.send`, in order, including those of the children.
        schedules: The caller's pending schedules after a call with `context_id` or `fire`. They
            last across tests, so give each test its own `user`.
    """

    text: str = ""
    json: Any = None
    cancelled: bool = False
    questions: list[str] = dataclasses.field(default_factory=list)
    children: dict[str, list[CallFields]] = dataclasses.field(default_factory=dict)
    runs: int = 0
    skipped: float = 0
    sent: list[Sent] = dataclasses.field(default_factory=list)
    schedules: list[Schedule] = dataclasses.field(default_factory=list)


class AgentTester:
    """Serves a handler for one call at a time."""

    def __init__(self, gateway: DevGateway) -> None:
        self.gateway = gateway

    @overload
    def call(
        self, handler: Handler, request: Content = "", **script: Unpack[Script]
    ) -> Outcome: ...

    @overload
    def call(self, handler: object, request: Content = "", **script: Any) -> Outcome: ...

    def call(self, handler: object, request: Content = "", **script: Unpack[Script]) -> Outcome:  # type: ignore[misc]
        """Runs a call to its end, and waits for its detached children. It skips all sleeps.

        `handler` may be a compiled graph or a framework's agent. The keyword arguments then
        include the options of its adapter. With `begun_by` it makes several calls, and returns
        the outcome of the one whose handler has changed at the last wait.

        If a function builds your graph, call it and pass the graph, because the tester would treat
        the function as a handler.

        Raises:
            CallFailed: The call has failed.
            RunsDiffer: The handler depends on something outside its steps.
            CallHeld: The handler has held the call or a child.
            AssertionError: The script lacks a reply, a body or a child, or the time is up.
        """
        return asyncio.run(self.acall(handler, request, **script))

    @overload
    async def acall(
        self, handler: Handler, request: Content = "", **script: Unpack[Script]
    ) -> Outcome: ...

    @overload
    async def acall(self, handler: object, request: Content = "", **script: Any) -> Outcome: ...

    async def acall(  # type: ignore[misc]
        self, handler: object, request: Content = "", **script: Unpack[Script]
    ) -> Outcome:
        """As `call`, for an async test."""
        adapter = adapter_of(handler)
        if not adapter and not callable(handler):
            kind = type(handler).__name__
            raise InvalidArgument(f"expected a handler, a graph or an agent, not a {kind}")
        options = {k: v for k, v in script.items() if k not in Script.__optional_keys__}
        if unknown := options.keys() - (adapter.Options.__optional_keys__ if adapter else ()):
            raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
        if adapter and (script.get("messages") or script.get("later_messages")):
            raise InvalidArgument("an adapter reads no messages; call again with the context_id")
        if "fire" in script and (request or script.keys() & {"attempts", "begun_by"}):
            raise InvalidArgument("fire takes neither a request, attempts nor begun_by")
        if adapter and (unfit := _HANDLER_OPTIONS & script.keys()):
            raise InvalidArgument(f"an adapter does not take {min(unfit)}")
        if adapter:
            options |= {k: v for k, v in script.items() if k in ("strict", "version")}
        if script.keys() & {"begun_by", "begun_version"} and not callable(script.get("begun_by")):
            raise InvalidArgument("begun_by must be a handler")

        async def play(deploy: Deploy | None) -> Outcome:
            async with contextlib.AsyncExitStack() as clients:
                played = _Play(self.gateway, script, clients, deploy)
                return await played.run(handler, request, options)

        deployed = await _deploy_at_each_wait(play) if "begun_by" in script else None
        return deployed or await play(None)


async def _deploy_at_each_wait(play: Callable[[Deploy], Awaitable[Outcome]]) -> Outcome | None:
    """Makes calls until the old handler ends one by itself. Returns None if it never waits."""
    last, deploy = None, Deploy(1)
    while True:
        try:
            outcome = await play(deploy)
        except (AssertionError, CallFailed) as error:
            if deploy.done:
                error.add_note(f"The new handler took over at wait {deploy.wait} of the old one.")
            elif last and isinstance(error, CallFailed):
                return last  # The deploy may be the fix for this failure.
            raise
        if not deploy.done:
            return last
        last, deploy = outcome, Deploy(deploy.wait + 1)


class _Play:
    def __init__(
        self,
        gateway: DevGateway,
        script: Script,
        clients: contextlib.AsyncExitStack,
        deploy: Deploy | None,
    ) -> None:
        replies = script.get("replies", ())
        if isinstance(replies, str):
            raise InvalidArgument("replies takes a list or a dict")
        if not isinstance(replies, Mapping) and None in replies:
            raise InvalidArgument(
                "a list of replies cannot have None; use a dict by the texts of the questions"
            )
        for name in ("messages", "later_messages", "roles"):
            if isinstance(script.get(name), str):
                raise InvalidArgument(f"{name} takes a list")
        if "user" in script and "end_user" in script:
            raise InvalidArgument("set either user or end_user, not both")
        if "roles" in script and "end_user" in script:
            raise InvalidArgument("an end_user has no roles")
        self._by_text = replies if isinstance(replies, Mapping) else {}
        self._in_order = collections.deque(() if isinstance(replies, Mapping) else replies)
        self._children = script.get("children", {})
        workspaces = (address.split("::")[1] for address in self._children if "::" in address)
        self._workspace = next(workspaces, "test")
        unanswered = frozenset(text for text, reply in self._by_text.items() if reply is None)
        self._skipped_ms: dict[str, int] = {}
        self._new_clock = functools.partial(SkippingClock, self._skipped_ms, unanswered)
        self._warnings: list[str] = []
        self._deploy = deploy
        self._answer: Answer | None = None
        later_messages = script.get("later_messages", ())
        self._senders = Senders(script.get("callbacks", {}), later_messages, self._send)
        replay = script.get("replay", True) and deploy is None
        self._rehearsal = Rehearsal(self._senders, deploy, replay=replay)
        self._messages_sent = asyncio.Event()
        self._gateway = gateway
        self._script = script
        self._clients = clients
        self._outcome = Outcome()
        self._ended: set[str] = set()
        self._tokens: dict[Client, str] = {}

    async def run(self, handler: object, request: Content, options: dict[str, Any]) -> Outcome:
        outcome, address = self._outcome, f"ag::{self._workspace}::tested::1"
        runs = await self._serve(address, handler, options, self._deploy)
        children = {to: await self._serve(to, child, {}) for to, child in self._children.items()}
        caller = await self._caller()
        answer = self._answer = await self._begin(caller, address, request)
        conversation = asyncio.create_task(self._converse(answer))
        try:
            async with asyncio.timeout(self._script.get("timeout", 60)):
                while not conversation.done() or self._rehearsal.detached - self._ended:
                    await asyncio.sleep(_POLL)
                    self._check()
        except TimeoutError:
            reason = f"the time is up, and the call is {answer.status}"
            if conversation.done():
                reason += ", but a detached child or a clean-up has not ended"
            error = AssertionError(reason)
            steps = self._rehearsal.describe_steps()
            skipped = self._skipped_ms.get(answer.id, 0) // 1000
            error.add_note(f"{steps} Runs: {len(runs)}. Skipped waits: {skipped} s.")
            unfinished = [to for to in children if {c.id for c in children[to]} - self._ended]
            if unfinished:
                error.add_note(f"Unfinished children: {', '.join(unfinished)}.")
            raise error from None
        finally:
            conversation.cancel()
            # Without a limit, the request would wait for ever for a gateway that does not respond.
            limit = 0 if self._gateway._exit_error() else _CANCEL_TIMEOUT
            stop = asyncio.wait_for(answer.cancel(), limit)
            await asyncio.gather(conversation, stop, return_exceptions=True)
            self._warn_of_changes()
        conversation.result()
        outcome.text, outcome.json = answer.partial_text, answer._json and answer._json.json()
        outcome.runs = len(runs)
        outcome.sent = [
            Sent(m.target_topic, m.subject, m.payload, dict(m.metadata))
            for m in self._rehearsal.sent.values()
        ]
        outcome.skipped = self._skipped_ms.get(answer.id, 0) / 1000
        for to, calls in children.items():
            outcome.children[to] = list({call.id: call for call in calls}.values())
        if self._script.keys() & {"context_id", "fire"}:
            outcome.schedules = await self._schedules_of(caller).pending()
        return outcome

    async def _begin(self, caller: Client, address: str, request: Content) -> Answer:
        if "fire" not in self._script:
            passed: Any = {k: v for k, v in self._script.items() if k in _CALL_OPTIONS}
            return await caller.call(address, request, **passed)
        call_id = await self._schedules_of(caller).fire(self._script["fire"])
        passed = {k: v for k, v in self._script.items() if k == "end_user"}
        return await caller.attach(call_id, **passed)

    def _schedules_of(self, caller: Client) -> OwnedSchedules:
        url = f"{self._gateway._url}/v1/ws/{self._workspace}"
        return OwnedSchedules(url, self._tokens[caller], self._script.get("end_user", ""))

    def _warn_of_changes(self) -> None:
        for (_, _, step_id), arguments in self._rehearsal.arguments.items():
            if arguments.changed:
                text = (
                    f"an argument of {describe(step_id)} has changed while the step ran; "
                    "a replay skips the step, so return the new value"
                )
                warnings.warn(text, ArgumentChanged, stacklevel=1)

    def _check(self) -> None:
        if error := self._gateway._exit_error():
            raise error
        for call_id, cause in self._rehearsal.holds.items():
            if call_id in self._skipped_ms:  # Otherwise an earlier test has left it.
                raise CallHeld(f"the call is held: {cause}")
        if self._warnings:
            raise RunsDiffer(f"the handler {self._warnings[0]}")
        if self._rehearsal.differences and self._deploy is None:  # New code may differ.
            how = self._rehearsal.differences[0]
            raise RunsDiffer(f"in a replay, the handler {how}; move what varies into a step")
        if self._senders.lacking:
            raise AssertionError(f"the handler waits for {self._senders.lacking}")
        if missing := self._rehearsal.called - self._children.keys():
            raise AssertionError(f"the handler calls {min(missing)}, which `children` lacks")

    async def _send(self, message: Content) -> None:
        assert self._answer is not None
        await self._answer.send(message)

    async def _converse(self, answer: Answer) -> None:
        for message in self._script.get("messages", ()):
            await answer.send(message)
        self._messages_sent.set()
        while True:
            try:
                await answer.text()
                return
            except CallCancelled:
                self._outcome.cancelled = True
                return
            except InputRequired as question:
                try:
                    await self._reply(answer, question)
                except AssertionError:
                    await answer.cancel()  # The test waits for the call's clean-ups.
                    raise

    async def _reply(self, answer: Answer, question: InputRequired) -> None:
        text = question.message
        if text not in self._by_text and not self._in_order:
            known = f"; it has {', '.join(map(repr, self._by_text))}" if self._by_text else ""
            raise AssertionError(f"the handler asks {text!r}, which `replies` lacks{known}")
        reply = self._by_text[text] if text in self._by_text else self._in_order.popleft()
        if reply is None:
            await asyncio.sleep(_POLL)
            return
        self._outcome.questions.append(text)
        if isinstance(reply, _Action):
            await answer.cancel()
            return
        if question.approvers:
            who, _, end_user = question.approvers[0].partition("#")
            approver = await (self._service(*who.split("::")[1:]) if end_user else self._user(who))
            answer = Answer(approver._connection, approver._feeds, answer.id, end_user=end_user)
        try:
            await answer.reply(reply, question=question.id)
        except AetherError as error:
            raise AssertionError(
                f"the gateway rejects the reply {reply!r} to {text!r}: {error.message}"
            ) from None

    async def _serve(
        self, address: str, behaviour: object, options: dict[str, Any], deploy: Deploy | None = None
    ) -> list[Call]:
        """Serves an address, and returns the list of the runs there."""
        match address.split("::"):
            case ["ag" | "tb", self._workspace, name, *specifier]:
                claims = {"kind": "agent", "impl": name, "spec": "*"}
                client = await self._connect(
                    claims, agent="/".join([self._workspace, name, *specifier])
                )
            case _:
                raise InvalidArgument(f"{address!r} is no agent or pool of {self._workspace!r}")
        if adapter := adapter_of(behaviour):
            service = adapter._prepare(client, behaviour, options)
            handler = service.handler
        else:
            handler = client._adapt(behaviour, _views.Call) if callable(behaviour) else None
        old = client._adapt(self._script["begun_by"], _views.Call) if deploy else None
        runs: list[Call] = []

        async def handle(call: Call) -> object:
            if call.parent_id and call.parent_id not in self._skipped_ms:
                raise Drop("an earlier test has left this call behind")
            self._skipped_ms.setdefault(call.id, 0)
            await self._messages_sent.wait()
            if NAME_KEY in call.metadata and self._answer and call.id != self._answer.id:
                raise Drop("a schedule has fired by itself during a test")
            if deploy and runs:
                deploy.note_wait(len(runs))
            current = old if deploy and not deploy.done else handler
            runs.append(call)
            try:
                if isinstance(behaviour, Exception):
                    raise behaviour
                return await current(call) if current else behaviour
            finally:
                if not call.released:
                    self._ended.add(call.id)

        client._server.new_clock = self._new_clock
        client._server.monitor = self._rehearsal
        client._server.shared.warnings = self._warnings
        if adapter:
            dataclasses.replace(service, handler=handle).register()
        else:
            client.serve(handle, **self._serve_options(begun_by_old=deploy is not None))
        return runs

    def _serve_options(self, *, begun_by_old: bool) -> ServeOptions:
        script = self._script
        version = check.integer("version", script.get("version", 1), 1, check.MAX_INT64)
        if begun_by_old:
            begun = script.get("begun_version", max(version - 1, 1))
            if check.integer("begun_version", begun, 1, check.MAX_INT64) > version:
                raise CallHeld(f"the call has version {begun}, and the handler version {version}")
            version = begun
        return ServeOptions(
            resumable=True,
            messages=True,
            strict=script.get("strict"),
            version=version,
            attempts=script.get("step_attempts", 1),
        )

    async def _caller(self) -> Client:
        if "end_user" not in self._script:
            return await self._user(
                self._script.get("user", "tester"), self._script.get("roles", ())
            )
        return await self._service("tester")

    async def _service(self, name: str, *specifier: str) -> Client:
        claims = {"kind": "service", "impl": name, "spec": "*"}
        return await self._connect(claims, service="/".join([name, *specifier]))

    async def _user(self, name: str, roles: Sequence[str] = ()) -> Client:
        return await self._connect(
            {"kind": "user", "user": name, "role": roles}, user=name, workspace=self._workspace
        )

    async def _connect(self, claims: Mapping[str, str | Sequence[str]], **identity: Any) -> Client:
        token = await asyncio.to_thread(self._gateway.token, workspace=self._workspace, **claims)
        client = await connect(addr=self._gateway.addr, token=token, **identity)
        self._clients.push_async_callback(client.close, 1)
        self._tokens[client] = token
        return client
