"""Matches replies to pending requests.

A reply arrives as a delivery and, with the flow extension, also as a copy outside the
acknowledgement window. The earlier one answers the request.
"""

import asyncio
import itertools
import logging
import secrets
from collections.abc import Callable

from .. import notices
from .. import proto as pb
from .._base import checks as check
from .._base.time import Stopwatch
from .._connection.connection import Connection, Part
from .._connection.link import Link
from ..errors import AetherError, InvalidArgument, NoReply
from .acks import Verdict
from .delivery import DedupeWindow, Delivery
from .message import CORRELATION_ID, REPLY_TO, Message
from .outgoing import Outgoing, SendOptions
from .sender import Sender

log = logging.getLogger("aether")

CYCLE_WARNING_AFTER = 30.0
"""How long a request may wait beside a running handler without a warning."""
_CYCLE_WARNING_INTERVAL = 600.0
_MAX_REGISTERED = 16_384
_CANCEL_BATCH = 64
_MAX_COPIES = 65_536
"""The original of a forgotten copy becomes a LateReply."""
_USED_ID = (
    "the request gets no reply, because an earlier message has used its message id; "
    "to repeat a request, pass request_key instead"
)


def _dropped(reason: str) -> NoReply:
    return NoReply(f"the request was dropped: {reason}", details={"reason": "dropped"})


class Requests(Part):
    """The pending requests of a client."""

    def __init__(
        self, connection: Connection, sender: Sender, is_handling: Callable[[], bool]
    ) -> None:
        self._connection = connection
        self._sender = sender
        self._is_handling = is_handling
        self._warned: Stopwatch | None = None
        self._prefix = secrets.token_hex(6)
        """Begins all correlation ids, so that the client recognises a reply however late it is."""
        self._waiting: dict[str, tuple[asyncio.Future[Message], Stopwatch]] = {}
        self._copies = DedupeWindow(_MAX_COPIES)
        self._stale: set[str] = set()
        """Ended requests that the gateway may still have registered."""
        self._resume = False
        connection.routes["dropped_request"] = self._on_dropped

    async def request(self, to: str, payload: check.Content, options: SendOptions) -> Message:
        address = self._connection.session.address
        if not address:
            raise InvalidArgument(
                f"{self._connection.identity} has no address that can receive a reply",
                code="ERR_INVALID_PRINCIPAL",
            )
        key = self._prefix + secrets.token_hex(12)
        metadata = check.mapping("metadata", options.get("metadata"))
        options["metadata"] = metadata | {CORRELATION_ID: key, REPLY_TO: address}
        loop = asyncio.get_running_loop()
        began = loop.time()
        reply: asyncio.Future[Message] = loop.create_future()
        self._waiting[key] = reply, Stopwatch()
        warning = None
        if self._is_handling():
            warning = loop.call_later(CYCLE_WARNING_AFTER, self._warn_of_cycle, to)
        try:
            send = await self._sender.submit(to, payload, options, awaits_reply=True)
            timeout = options.get("timeout")
            return await self._await_reply(
                send, reply, None if timeout is None else began + timeout
            )
        finally:
            if warning is not None:
                warning.cancel()
            self._end(key)
            if not reply.cancel() and not reply.cancelled():
                reply.exception()  # The send's own error may have taken its place.

    def _warn_of_cycle(self, to: str) -> None:
        recently = self._warned is not None and self._warned.elapsed() < _CYCLE_WARNING_INTERVAL
        if recently or not self._is_handling():
            return
        self._warned = Stopwatch()
        log.warning(
            "a request to %s has no reply after %g s, and a message handler is still running; "
            "if the receiver sends a request back, each waits for the other "
            "(docs/build/delivery.md#request-cycles)",
            to,
            CYCLE_WARNING_AFTER,
        )

    async def _await_reply(
        self, send: Outgoing, reply: asyncio.Future[Message], deadline: float | None
    ) -> Message:
        try:
            # The send has the same timeout, and its error says more.
            first: list[asyncio.Future[object]] = [send.result, reply]  # type: ignore[list-item]
            await asyncio.wait(first, return_when=asyncio.FIRST_COMPLETED)
            if reply.done() and reply.exception() is None:
                return reply.result()
            receipt = await send.result
            if send.dropped:
                raise _dropped(receipt.reason)
            if receipt.no_consumers:
                raise NoReply(
                    "the pool has no worker and is not durable",
                    retryable=True,
                    details={"reason": "no_consumers"},
                )
            if receipt.duplicate and send.writes == 1:  # It does not repeat a copy of its own.
                raise NoReply(_USED_ID, details={"reason": "duplicate"})
            async with asyncio.timeout_at(deadline):
                return await reply
        except NoReply as error:
            raise send.label(error, not_stored=False) from None
        except TimeoutError:
            late = NoReply("no reply within the timeout", retryable=True)
            raise send.label(late, not_stored=False) from None
        finally:
            if not send.result.cancel() and not send.result.cancelled():
                send.result.exception()

    def claim(self, message: Delivery) -> bool:
        """Takes a delivery that answers a request of this client, whether pending or ended."""
        metadata = message._frame.metadata
        key = metadata.get(CORRELATION_ID, "") if metadata else ""
        if not key.startswith(self._prefix):
            return False
        if REPLY_TO in metadata and message.source == self._connection.session.address:
            return False  # It is a request of this client to itself.
        if reply := self._end(key):
            reply.set_result(message)
        elif self._copies.get(message._key) is None:
            self._connection.notifier.put(notices.LateReply(message))
        return True

    def claim_copy(self, message: Delivery) -> None:
        """Takes the copy of a reply. If the request has ended, the original is the late reply."""
        key = message._frame.metadata.get(CORRELATION_ID, "")
        if reply := self._end(key):
            self._copies.add(message._key, Verdict.ACKED)
            reply.set_result(message)
        self._stale.discard(key)

    def _on_dropped(self, link: Link, frame: pb.DroppedRequest) -> None:
        if reply := self._end(frame.correlation_id):
            reply.set_exception(_dropped(frame.reason))
        self._stale.discard(frame.correlation_id)

    def _end(self, key: str) -> asyncio.Future[Message] | None:
        """Removes a request, and returns its future if the caller still waits."""
        entry = self._waiting.pop(key, None)
        if entry is None:
            return None
        self._stale.add(key)
        return None if entry[0].done() else entry[0]

    def attach(self, link: Link) -> None:
        self._resume = bool(self._waiting)
        self._stale.clear()

    def outgoing(self, link: Link) -> list[bytes]:
        resume, self._resume = self._resume and bool(self._waiting), False
        if not resume and len(self._stale) < _CANCEL_BATCH:
            return []
        frame = pb.AwaitReplies(cancel=list(itertools.islice(self._stale, _MAX_REGISTERED)))
        self._stale.difference_update(frame.cancel)
        if resume:
            frame.resume.extend(itertools.islice(self._waiting, _MAX_REGISTERED))
            _, age = next(iter(self._waiting.values()))
            frame.age_ms = int(age.elapsed() * 1000)
        return [pb.UpstreamMessage(await_replies=frame).SerializeToString()]

    def finish(self, reason: AetherError) -> None:
        for key in list(self._waiting):
            if reply := self._end(key):
                reply.set_exception(reason._copy())
