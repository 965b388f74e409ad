"""Subscriptions to the changes of tasks, which continue after a reconnect."""

import contextlib
import dataclasses
import uuid

from .. import notices
from .. import proto as pb
from .._base import checks as check
from .._base.time import from_milliseconds
from .._calls.taskinfo import status_of
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.query import ask, insist
from ..errors import AetherError, NotFound, UnknownOutcome
from .progress import Progress

_Operation = pb.TaskSubscriptionOperation
_SINCE_ANY_TIME = 1
"""The start time with which a subscription always begins with the task's state. A later time could
hide a change, because changes can share a millisecond and the gateways' clocks differ."""


@dataclasses.dataclass(slots=True)
class _Followed:
    request: pb.TaskSubscriptionOperation
    confirmed: bool = False
    """`follow` has returned, so each later session repeats the request."""
    last_change: tuple[int, int] | None = None
    """The status and the time of the task's last reported change."""


class Follows(Part):
    """The followed tasks of a client. The gateway bounds their number."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._followed: dict[str, _Followed] = {}
        connection.routes["task_event"] = self._on_event

    async def follow(self, task_id: str, descendants: bool) -> str:
        subscription = str(uuid.uuid4())
        request = _Operation(
            op=_Operation.OP_TYPE_SUBSCRIBE,
            task_id=check.text("the task id", task_id, check.MAX_ID),
            recursive=bool(descendants),
            subscription_id=subscription,
        )
        followed = _Followed(request)
        self._followed[subscription] = followed  # A change can overtake the response.
        try:
            while not followed.confirmed:
                link = await self._connection.usable_link()
                with contextlib.suppress(UnknownOutcome):
                    await ask(link, pb.UpstreamMessage(task_subscription_op=request))
                    followed.confirmed = not link.ended.done()
                # The task may change between two sessions, so the next one asks for its state.
                request.start_timestamp_unix_ms = _SINCE_ANY_TIME
        except BaseException:
            self._followed.pop(subscription, None)
            raise
        return subscription

    async def unfollow(self, subscription: str) -> None:
        followed = self._followed.pop(subscription, None)
        if followed is None:
            raise NotFound("the client has no such subscription")
        if (link := self._connection.link) is None:
            return
        stop = _Operation(
            op=_Operation.OP_TYPE_UNSUBSCRIBE,
            task_id=followed.request.task_id,
            subscription_id=subscription,
        )
        try:
            await insist(link, pb.UpstreamMessage(task_subscription_op=stop))
        except (UnknownOutcome, NotFound):
            return  # The subscription ended with its session.

    def attach(self, link: Link) -> None:
        if confirmed := [key for key, followed in self._followed.items() if followed.confirmed]:
            link.spawn(self._resume(link, confirmed))

    async def _resume(self, link: Link, subscriptions: list[str]) -> None:
        for subscription in subscriptions:
            if followed := self._followed.get(subscription):
                try:
                    await insist(link, pb.UpstreamMessage(task_subscription_op=followed.request))
                except AetherError as error:
                    self._followed.pop(subscription, None)
                    self._connection.notifier.put(notices.Rejected(error))

    def _on_event(self, link: Link, event: pb.TaskEvent) -> None:
        at = event.emitted_at_unix_ms
        change = notices.TaskChanged(event.task_id, event.subscription_id, from_milliseconds(at))
        notice: notices.Notice
        match event.WhichOneof("event"):
            case "status_changed":
                moved = event.status_changed
                notice = dataclasses.replace(
                    change,
                    before=status_of(moved.from_status) if moved.from_status else None,
                    status=status_of(moved.to_status),
                    reason=moved.reason,
                )
                followed = self._followed.get(event.subscription_id)
                if followed and followed.request.task_id == event.task_id:
                    if not moved.from_status and followed.last_change == (moved.to_status, at):
                        return
                    followed.last_change = (moved.to_status, at)
            case "child_lifecycle":
                child = event.child_lifecycle
                notice = dataclasses.replace(
                    change, child=child.child_task_id, status=status_of(child.child_status)
                )
            case "progress":
                progress = Progress._decode_kept(event.task_id, event.workspace, event.progress)
                notice = dataclasses.replace(change, progress=progress)
            case _:
                notice = notices.Frame(pb.DownstreamMessage(task_event=event))
        self._connection.notifier.put(notice)
