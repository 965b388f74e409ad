"""The Python SDK of Aether Gateway: calls with streamed answers, messages, tasks and keys.

```python
async with aether.connect(user="alice", workspace="shop") as client:
    answer = await client.call("ag::shop::billing::1", "What do I owe?", live=True)
    async for event in answer:
        print(" [reset] " if event.kind == "reset" else event.text, end="")
```

`aether.blocking` has the same client for programs without asyncio. `aether.langgraph`,
`aether.openai_agents` and `aether.pydantic_ai` serve the agents of those frameworks.
"""

import importlib as _importlib
import sys as _sys
import typing as _typing

from . import blocking, notices
from ._base.checks import Payload
from ._calls.activity import REPORT, TOOL_CALL, TOOL_RESULT, USAGE
from ._calls.answer import Answer, CallOptions, Priority, WhenBusy
from ._calls.conversation import CallRecord, ChatMessage, Conversation
from ._calls.event import Content, Event, EventKind
from ._calls.files import File, StoredFile
from ._calls.question import CALLER, Question, Reply
from ._calls.taskinfo import TaskInfo, TaskStatus
from ._calls.trigger import Trigger
from ._client import Client, connect
from ._connection.card import Card, Skill
from ._connection.options import Filter, Options, TokenSource
from ._connection.session import Config, Session
from ._journal.inputs import Callback, CallbackBody
from ._journal.schedules import Schedule
from ._journal.state import CallState
from ._journal.steps import StepOptions
from ._main import run
from ._messages.message import DeadLetter, Drop, Message, Principal, RetryAfter, Unhandled
from ._messages.messagetype import MessageType
from ._messages.metric import Metric, MetricEntry
from ._messages.outgoing import Outcome, Receipt, SendOptions
from ._services.checkpoints import Checkpoint, Checkpoints
from ._services.grants import Grant, Grants, GrantTerms
from ._services.http import HTTPBody, HTTPOptions, HTTPResponse
from ._services.keys import Keys, KeyScope
from ._tasks.progress import Progress, Report, Step
from ._tasks.run import TaskRun
from ._tasks.tasks import Tasks
from ._version import __version__
from ._worker.call import Call, NeedsInput
from ._worker.server import ServeOptions
from .errors import (
    AetherError,
    BudgetExceeded,
    CallCancelled,
    CallFailed,
    CallLimit,
    Closed,
    ConversationBusy,
    Diverged,
    DuplicateIdentity,
    Forked,
    HTTPFailed,
    InputRequired,
    InvalidArgument,
    NoReply,
    NotFound,
    NotSent,
    PermissionDenied,
    QuestionExpired,
    QuotaExceeded,
    StaleQuestion,
    StepFailed,
    Throttled,
    TooLarge,
    TurnEnded,
    Unauthenticated,
    Unavailable,
    UnknownOutcome,
    Unsupported,
)

__all__ = [
    "CALLER",
    "REPORT",
    "TOOL_CALL",
    "TOOL_RESULT",
    "USAGE",
    "AetherError",
    "Answer",
    "BudgetExceeded",
    "Call",
    "CallCancelled",
    "CallFailed",
    "CallLimit",
    "CallOptions",
    "CallRecord",
    "CallState",
    "Callback",
    "CallbackBody",
    "Card",
    "ChatMessage",
    "Checkpoint",
    "Checkpoints",
    "Client",
    "Closed",
    "Config",
    "Content",
    "Conversation",
    "ConversationBusy",
    "DeadLetter",
    "Diverged",
    "Drop",
    "DuplicateIdentity",
    "Event",
    "EventKind",
    "File",
    "Filter",
    "Forked",
    "Grant",
    "GrantTerms",
    "Grants",
    "HTTPBody",
    "HTTPFailed",
    "HTTPOptions",
    "HTTPResponse",
    "InputRequired",
    "InvalidArgument",
    "KeyScope",
    "Keys",
    "Message",
    "MessageType",
    "Metric",
    "MetricEntry",
    "NeedsInput",
    "NoReply",
    "NotFound",
    "NotSent",
    "Options",
    "Outcome",
    "Payload",
    "PermissionDenied",
    "Principal",
    "Priority",
    "Progress",
    "Question",
    "QuestionExpired",
    "QuotaExceeded",
    "Receipt",
    "Reply",
    "Report",
    "RetryAfter",
    "Schedule",
    "SendOptions",
    "ServeOptions",
    "Session",
    "Skill",
    "StaleQuestion",
    "Step",
    "StepFailed",
    "StepOptions",
    "StoredFile",
    "TaskInfo",
    "TaskRun",
    "TaskStatus",
    "Tasks",
    "Throttled",
    "TokenSource",
    "TooLarge",
    "Trigger",
    "TurnEnded",
    "Unauthenticated",
    "Unavailable",
    "Unhandled",
    "UnknownOutcome",
    "Unsupported",
    "WhenBusy",
    "__version__",
    "blocking",
    "connect",
    "notices",
    "run",
]

# Stored pickles and checkpoints can name a record's module without its folder, as `aether._event`.
for _folder, _modules in {
    "_calls": ("conversation", "event", "question", "taskinfo"),
    "_connection": ("card", "session"),
    "_messages": ("message", "outgoing"),
    "_services": ("checkpoints", "grants"),
    "_tasks": ("progress",),
}.items():
    for _module in _modules:
        _sys.modules[f"{__name__}._{_module}"] = _sys.modules[f"{__name__}.{_folder}.{_module}"]

if not _typing.TYPE_CHECKING:  # A type checker would accept any name.

    def __getattr__(name: str) -> object:
        """Imports an adapter, and its framework, at the first use."""
        if name in ("langgraph", "openai_agents", "pydantic_ai"):
            return _importlib.import_module(f"{__name__}.{name}")
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
