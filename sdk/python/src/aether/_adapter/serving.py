"""The options of an adapter."""

import dataclasses
import functools
import inspect
import json
from collections.abc import Awaitable, Callable
from typing import Any, TypedDict

from pydantic_core import to_json

from .._base import checks as check
from .._calls.answer import WhenBusy
from .._calls.conversation import ChatMessage
from .._calls.question import CALLER, Approvers, build_question
from .._client import Client
from .._worker.call import Call
from .._worker.turn import CallHandler
from ..errors import InvalidArgument
from . import host
from .holds import answer_or_hold
from .outages import honour_retry_after
from .refusals import report_refusal
from .segments import Cache

_PASSED = ("concurrency", "attempts", "when_busy", "strict", "version", "oldest")
_MAX_REPORT = 64 << 10


class AdapterOptions(TypedDict, total=False):
    """The options of all adapters. A function may be async, and runs again on a replay.

    Attributes:
        input: Returns the framework's input. The default is a user message with the text and the
            files.
        history: Returns the text of an earlier message that the caller has supplied, or None to
            drop it. Without it, such messages fail the call of an agent with `input` or a guard.
        approvers: Who may reply to questions: user ids, end users such as "sv::web#maria", or
            `aether.CALLER`. A function gets the call, and the tool call or None. Its result is
            stored with the question. The tool call is a dict with `id`, `name` and `arguments`.
        approval_text: Gets the call and a tool call. Returns the text of its approval, or None for
            the default.
        question_timeout: The seconds after which an unanswered question fails the call.
        strict: True has no effect, because every adapter is strict.
        version: As in `Client.serve`.
        oldest: As in `Client.serve`.
        stream: False asks for no stream, and shows no text or reasoning before the guards have seen
            it. It is the default for a graph with a LangChain hook after the model.
        concurrency: The number of calls that this process runs at once.
        attempts: The attempts of a call whose caller has set none.
        when_busy: What a call does while its conversation has a queued or running call, as in
            `Client.serve`.

    An adapter compacts a long conversation once its state holds 16 MiB of unused data, or is stored
    in 5,000 pieces. After that, only the conversation's last 20 unfinished calls can continue or be
    retried.

    If a function for `approvers` returns no approver, the call fails.

    An approval reads "Run the tool refund?", unless the framework or `approval_text` supplies a
    text, and stays open for seven days by default. The model reads the note of a denial, but not
    that of an approval. Tool calls and results reach the caller truncated at 64 KiB.

    An adapter watches only the plain data of a context: numbers, strings, dates, collections,
    dataclasses and Pydantic models. The model gets an attached text file as text, and common
    formats such as PDF and PNG as binary content. A request may attach 32 MiB of files. They stay
    in the conversation's state as base64, and a call fails if that state exceeds 64 MiB. If a model
    rejects a request before any tool has run, the agent forgets that message.

    Anthropic rejects a thinking block if you have since changed the system prompt or the tools. To
    avoid that, set its `thinking.block_binding.prefix_mismatch_behavior` to `drop_block`.

    If a provider cuts or garbles a stream, the adapter withdraws its text, and repeats the request
    once. If the log shows many repeats, turn `stream` off. If the provider cannot be reached, or
    returns 408, 429 or 5xx, the adapter uses the call's `attempts`. After an approval, or in the
    call of a schedule or a trigger, it retries for up to an hour.

    If the provider rejects a request with 400, 413, 415 or 422, as for a full context window, the
    adapter shortens the earlier turns, and tries once more. The call then fails with "the model
    refused the request", or is held if it had an approval. In `useChat`, `metadata.code` is then
    `MODEL_REFUSED`.
    """

    input: Callable[[Call], Any]
    history: Callable[[ChatMessage], Any]
    approvers: Approvers | Callable[[Call, Any], Approvers | Awaitable[Approvers]]
    approval_text: Callable[[Call, dict[str, Any]], Any]
    question_timeout: float
    strict: bool
    version: int
    oldest: int
    stream: bool
    concurrency: int
    attempts: int
    when_busy: WhenBusy | None


@dataclasses.dataclass(slots=True)
class Service:
    """An adapter's resumable handler. `aether.testing` wraps it before the client serves it."""

    client: Client
    handler: CallHandler
    cache: Cache
    options: AdapterOptions
    known: type
    """The type of the adapter's options."""

    def register(self) -> None:
        client, options = self.client, self.options
        if not isinstance(client, Client):
            raise InvalidArgument("serve needs a client from aether.connect, not a blocking one")
        if unknown := options.keys() - self.known.__annotations__.keys():
            raise InvalidArgument(f"unknown option {min(unknown)!r}")
        if "history" in options and not callable(options["history"]):
            raise InvalidArgument("history must be a function that takes a message")
        if "approval_text" in options and not callable(options["approval_text"]):
            raise InvalidArgument("approval_text must be a function of the call and a tool call")
        check.milliseconds("question_timeout", options.get("question_timeout"))
        approvers = options.get("approvers", CALLER)
        if approvers is not CALLER and not callable(approvers):
            build_question("?", None, None, approvers, None)  # Checks them.
        passed: Any = {k: v for k, v in options.items() if k in _PASSED}
        handler: CallHandler = functools.partial(answer_or_hold, self.handler)
        handler = functools.partial(honour_retry_after, handler)
        handler = functools.partial(report_refusal, handler)
        client.serve(handler, resumable=True, keep_state=True, on_error="hold", **passed)
        host.serve_unordered(client, self.cache.first_read)


async def resolve(option: Any, *arguments: object) -> Any:
    """Returns the value of an option that may be a plain or an async function."""
    value = option(*arguments) if callable(option) else option
    return await value if inspect.isawaitable(value) else value


def jsonable(value: object) -> Any:
    """Converts models and dataclasses to JSON values, and other objects to text."""
    return json.loads(to_json(value, bytes_mode="base64", inf_nan_mode="null", fallback=str))


def excerpt(value: object) -> Any:
    """Returns a value as JSON, or the start of its text if it is long. The model gets it whole."""
    value = jsonable(value)
    text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    return value if len(text.encode()) <= _MAX_REPORT else check.diagnostic(text, _MAX_REPORT)


def as_output(value: object) -> object:
    """Converts a framework's result to one that a handler may return."""
    if value is None or isinstance(value, bytes):
        return value
    converted = jsonable(value)
    return converted if isinstance(converted, str | dict | list) else json.dumps(converted)
