"""The Python SDK of Aether Gateway: calls with streamed answers, messages, tasks and keys.

```python
async with aether.connect(user="alice", workspace="shop") as client:
    answer = await client.call("ag::shop::billing::1", "What do I owe?")
    async for event in answer:
        print(event.text, end="")
```

`aether.blocking` has the same client for programs without asyncio.
"""

from . import blocking, notices
from ._answer import Answer, CallOptions
from ._call import Call, NeedsInput
from ._card import Card, Skill
from ._checkpoints import Checkpoint, Checkpoints
from ._checks import Payload
from ._client import Client, connect
from ._conversation import CallRecord, ChatMessage
from ._event import Content, Event, EventKind
from ._grants import Grant, Grants, GrantTerms
from ._http import HTTPBody, HTTPOptions, HTTPResponse
from ._keys import Keys, KeyScope
from ._message import Drop, Message, MessageType, Principal, RetryAfter
from ._options import Filter, Options, TokenSource
from ._outgoing import Outcome, Receipt, SendOptions
from ._progress import Progress, Report, Step
from ._session import Config, Session
from ._taskinfo import TaskInfo, TaskStatus
from ._tasks import Tasks
from ._version import __version__
from .errors import (
    AetherError,
    CallCancelled,
    CallFailed,
    Closed,
    DuplicateIdentity,
    Forked,
    HTTPFailed,
    InputRequired,
    InvalidArgument,
    NoReply,
    NotFound,
    NotSent,
    PermissionDenied,
    QuotaExceeded,
    StaleQuestion,
    Throttled,
    TooLarge,
    TurnEnded,
    Unauthenticated,
    Unavailable,
    UnknownOutcome,
    Unsupported,
)

__all__ = [
    "AetherError",
    "Answer",
    "Call",
    "CallCancelled",
    "CallFailed",
    "CallOptions",
    "CallRecord",
    "Card",
    "ChatMessage",
    "Checkpoint",
    "Checkpoints",
    "Client",
    "Closed",
    "Config",
    "Content",
    "Drop",
    "DuplicateIdentity",
    "Event",
    "EventKind",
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
    "Progress",
    "QuotaExceeded",
    "Receipt",
    "Report",
    "RetryAfter",
    "SendOptions",
    "Session",
    "Skill",
    "StaleQuestion",
    "Step",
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
    "__version__",
    "blocking",
    "connect",
    "notices",
]
