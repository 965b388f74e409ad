"""Subscriptions to the changes of tasks, which continue after a reconnect."""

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


class Follows(Part):
    """The followed tasks of a client. The gateway bounds their number."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._requests: dict[str, pb.TaskSubscriptionOperation] = {}
        """The request that continues each subscription in a later session."""
        connection.routes["task_event"] = self._on_event

    async def follow(self, task_id: str, descendants: bool) -> str:
        subscription = str(uuid.uuid4())
        request = _Operation(
            op=_Operation.OP_TYPE_SUBSCRIBE,
            task_id=check.text("the task id", task_id, check.MAX_ID),
            recursive=bool(descendants),
            subscription_id=subscription,
        )
        while True:
            link = await self._connection.usable_link()
            try:
                await ask(link, pb.UpstreamMessage(task_subscription_op=request))
            except UnknownOutcome:
                continue
            # The task may change between two sessions, so the next one asks for its state.
            request.start_timestamp_unix_ms = 1
            if not link.ended.done():
                self._requests[subscription] = request
                return subscription

    async def unfollow(self, subscription: str) -> None:
        request = self._requests.pop(subscription, None)
        if request is None:
            raise NotFound("the client has no such subscription")
        if (link := self._connection.link) is None:
            return
        stop = _Operation(
            op=_Operation.OP_TYPE_UNSUBSCRIBE, task_id=request.task_id, subscription_id=subscription
        )
        try:
            await insist(link, pb.UpstreamMessage(task_subscription_op=stop))
        except (UnknownOutcome, NotFound):
            return  # The subscription ended with its session.

    def attach(self, link: Link) -> None:
        if self._requests:
            link.spawn(self._resume(link, list(self._requests)))

    async def _resume(self, link: Link, subscriptions: list[str]) -> None:
        for subscription in subscriptions:
            if request := self._requests.get(subscription):
                try:
                    await insist(link, pb.UpstreamMessage(task_subscription_op=request))
                except AetherError as error:
                    self._requests.pop(subscription, None)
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
                request = self._requests.get(event.subscription_id)
                if request and request.task_id == event.task_id:
                    request.start_timestamp_unix_ms = max(request.start_timestamp_unix_ms, at + 1)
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
