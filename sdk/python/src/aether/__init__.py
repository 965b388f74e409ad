"""The Python SDK of Aether Gateway: calls with streamed answers, messages, tasks and keys.

```python
async with aether.connect(user="alice", workspace="shop") as client:
    answer = await client.call("ag::shop::billing::1", "What do I owe?", live=True)
    async for event in answer:
        print(" [reset] " if event.kind == "reset" else event.text, end="")
```

`aether.blocking` has the same client for programs without asyncio. `aether.langgraph` and
`aether.pydantic_ai` serve the agents of those frameworks.
"""

import importlib as _importlib
import typing as _typing

from . import blocking, notices
from ._activity import TOOL_CALL, TOOL_RESULT, USAGE
from ._answer import Answer, CallOptions, Priority, WhenBusy
from ._call import Call, NeedsInput
from ._card import Card, Skill
from ._checkpoints import Checkpoint, Checkpoints
from ._checks import Payload
from ._client import Client, connect
from ._conversation import CallRecord, ChatMessage, Conversation
from ._event import Content, Event, EventKind
from ._files import File, StoredFile
from ._grants import Grant, Grants, GrantTerms
from ._http import HTTPBody, HTTPOptions, HTTPResponse
from ._keys import Keys, KeyScope
from ._message import Drop, Message, MessageType, Principal, RetryAfter
from ._options import Filter, Options, TokenSource
from ._outgoing import Outcome, Receipt, SendOptions
from ._progress import Progress, Report, Step
from ._question import Question, Reply
from ._server import ServeOptions
from ._session import Config, Session
from ._state import CallState
from ._taskinfo import TaskInfo, TaskStatus
from ._tasks import Tasks
from ._version import __version__
from .errors import (
    AetherError,
    CallCancelled,
    CallFailed,
    CallLimit,
    Closed,
    ConversationBusy,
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
    "TOOL_CALL",
    "TOOL_RESULT",
    "USAGE",
    "AetherError",
    "Answer",
    "Call",
    "CallCancelled",
    "CallFailed",
    "CallLimit",
    "CallOptions",
    "CallRecord",
    "CallState",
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
    "SendOptions",
    "ServeOptions",
    "Session",
    "Skill",
    "StaleQuestion",
    "Step",
    "StepFailed",
    "StoredFile",
    "TaskInfo",
    "TaskStatus",
    "Tasks",
    "Throttled",
    "TokenSource",
    "TooLarge",
    "TurnEnded",
    "Unauthenticated",
    "Unavailable",
    "UnknownOutcome",
    "Unsupported",
    "WhenBusy",
    "__version__",
    "blocking",
    "connect",
    "notices",
]

if not _typing.TYPE_CHECKING:  # A type checker would accept any name.

    def __getattr__(name: str) -> object:
        """Imports an adapter, and its framework, at the first use."""
        if name in ("langgraph", "pydantic_ai"):
            return _importlib.import_module(f"{__name__}.{name}")
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
