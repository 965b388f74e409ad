"""Events other than messages, for `Client.notices` and `Client.on_notice`.

Later versions may add notices; ignore unknown ones.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from . import proto
    from ._calls.taskinfo import TaskStatus
    from ._connection.session import Session
    from ._messages.message import Message
    from ._tasks.progress import Progress
    from .errors import AetherError


@dataclass(frozen=True, slots=True)
class Notice:
    """The base of all notices."""


@dataclass(frozen=True, slots=True)
class Connected(Notice):
    """A session began. No `Disconnected` precedes one that only replaces an expired token."""

    session: Session


@dataclass(frozen=True, slots=True)
class Disconnected(Notice):
    """The connection broke. Unless `final` is set, the client reconnects."""

    error: AetherError
    final: bool


@dataclass(frozen=True, slots=True)
class Gap(Notice):
    """Messages were lost.

    Attributes:
        topic: Their address, or "" if there are several.
        reason: `retention`, `lagged`, `recreated`, `damaged`, `reconnected` for broadcasts
            that cannot be recovered, or `local` if this program was slow.
        dropped: Their number, or 0 if it is unknown.
    """

    topic: str
    reason: str
    dropped: int


@dataclass(frozen=True, slots=True)
class Rejected(Notice):
    """The gateway rejected a post, a progress report, a raw frame or a subscription."""

    error: AetherError


@dataclass(frozen=True, slots=True)
class CredentialExpiring(Notice):
    """The session ends at this time unless its token is renewed. A token source does that."""

    at: datetime | None


@dataclass(frozen=True, slots=True)
class HandlerFailed(Notice):
    """A message handler raised an exception."""

    message: Message
    error: BaseException


@dataclass(frozen=True, slots=True)
class DeadLettered(Notice):
    """The gateway dead-lettered a message of this client.

    Attributes:
        reason: `rejected`, `unfinished` or `crashed`.
        last_error: The reason of the last nack.
        failed_by: The consumer that failed last.
    """

    message_id: str
    topic: str
    reason: str
    attempts: int
    last_error: str
    failed_by: str


@dataclass(frozen=True, slots=True)
class LateReply(Notice):
    """A reply to a request that has ended. The client acknowledges it."""

    message: Message


@dataclass(frozen=True, slots=True)
class Progressed(Notice):
    """A progress report, or the gateway's update about a task, whose kind is `task`."""

    progress: Progress


@dataclass(frozen=True, slots=True)
class TaskAssigned(Notice):
    """The gateway assigned a task. It may repeat the notice until the client claims the task.

    A client with a task handler gets no such notice, and neither does one that SIGTERM is closing.
    """

    id: str
    type: str
    workspace: str
    metadata: Mapping[str, str]
    payload: bytes
    attempt: int

    def json(self) -> Any:
        """Parses the payload as JSON."""
        return json.loads(self.payload)


@dataclass(frozen=True, slots=True)
class TaskInherited(Notice):
    """An earlier process of this identity began the task. Claim and finish it, or fail it."""

    task: TaskAssigned
    status: TaskStatus


@dataclass(frozen=True, slots=True)
class TaskChanged(Notice):
    """A followed task changed its status, reported progress, or has a child that changed.

    Attributes:
        subscription: The id that `Tasks.follow` returned.
        child: The child that changed, or "" if the notice is about the task itself.
        before: The old status, if it is known.
        status: The new status; None for a progress report.
        progress: The worker's report. A subscription begins with the stored one, also after a
            reconnect.
    """

    id: str
    subscription: str
    at: datetime | None
    child: str = ""
    before: TaskStatus | None = None
    status: TaskStatus | None = None
    reason: str = ""
    progress: Progress | None = None


@dataclass(frozen=True, slots=True)
class LaunchAssigned(Notice):
    """An orchestrator must launch a worker, or decline with `Tasks.reject`.

    Attributes:
        identity: The worker's identity, for `aether.connect(identity=...)`.
        specifier: Empty for a pool worker.
        params: The launch parameters.
        token: The worker's `task_token`. Do not log it or pass it in process arguments.
    """

    task_id: str
    type: str
    identity: str
    workspace: str
    implementation: str
    specifier: str
    profile: str
    params: Mapping[str, str] = field(repr=False)
    token: str = field(repr=False)
    metadata: Mapping[str, str]
    payload: bytes


@dataclass(frozen=True, slots=True)
class GrantRevoked(Notice):
    """A grant of this principal was revoked, with all grants derived from it."""

    id: str
    root_id: str
    reason: str
    at: datetime | None


@dataclass(frozen=True, slots=True)
class Frame(Notice):
    """A frame without a typed notice, such as the response to `Client.send_frame`."""

    frame: proto.DownstreamMessage


@dataclass(frozen=True, slots=True)
class Missed(Notice):
    """The client dropped this many notices, because the program read them too slowly."""

    count: int
