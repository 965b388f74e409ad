"""One gRPC stream, from its handshake to its end.

Cancelling a read or a write cancels the whole gRPC call. So one task reads, one task writes, and
callers only wait for futures: their cancellation never reaches the stream.
"""

import asyncio
import collections
import itertools
import logging
import time
from collections.abc import AsyncIterator, Callable, Coroutine
from typing import Any, Protocol, TypeAlias

import grpc

from .. import proto as pb
from .._base import fork
from ..errors import AetherError, Closed, Unavailable, UnknownOutcome
from . import batch, status
from .identity import Identity
from .session import Session
from .transport import close_channel

log = logging.getLogger("aether")

_METHOD = "/aether.v1.AetherGateway/Connect"
_MISSED_HEARTBEATS = 3
_MAX_PIECES = 32
_GATHER_FROM, _GATHER_PAUSES, _GATHER_PAUSE = 4, 4, 0.001
_PACE_FROM, _PACE_PAUSE = 8, 0.005
"""The writer pauses after a write that has the live text of that many calls, and little else."""
_DRAIN_TIMEOUT = 30.0
"""How long the client listens to a draining gateway that named no time."""

# Request ids are unique in the process, so a late response cannot match a newer request.
_request_ids = itertools.count(1)

_Stream: TypeAlias = "grpc.aio.StreamStreamCall[bytes, pb.DownstreamMessage]"


class Owner(Protocol):
    """The user of a link. Its methods must not block."""

    def dispatch(self, link: "Link", frame: pb.DownstreamMessage) -> None:
        """Handles a frame. An AetherError ends the stream."""

    def outgoing(self, link: "Link") -> list[bytes]:
        """Returns the encoded frames that are due. The writer calls it until there are none."""


class Link:
    """A stream whose handshake has succeeded."""

    def __init__(
        self,
        channel: grpc.aio.Channel,
        stream: _Stream,
        frames: AsyncIterator[pb.DownstreamMessage],
        ack: pb.ConnectionAck,
        identity: Identity,
    ) -> None:
        self.session = Session._decode(identity, ack)
        self.resume_secret = ack.resume_secret
        self.pulse_ticket = ack.pulse_ticket
        self.recovery_ticket = ack.recovery_ticket
        self.first_workspace = ack.workspace
        self.history = ack.history_id
        self.began = time.monotonic()
        self.heard_at = self.began
        """When the last frame arrived."""
        self.draining = False
        """The gateway is shutting down, so new requests wait for the next session."""
        self.outages = 0
        """How often the gateway has reported that it, its store or its log is unavailable."""
        self.loop = asyncio.get_running_loop()
        self.ended: asyncio.Future[AetherError] = self.loop.create_future()
        self.channel = channel
        self._stream = stream
        self._frames = frames
        self._batches = ack.batch
        self._wake = asyncio.Event()
        self._heard = False
        self._half_close = False
        self._return_at = 0.0
        self._tasks: set[asyncio.Task[None]] = set()
        # All three are bounded by the callers that wait.
        self._outbox: collections.deque[tuple[bytes, asyncio.Future[Any] | None]] = (
            collections.deque()
        )
        self._responses: dict[str, asyncio.Future[Any]] = {}
        self._live: list[pb.UpstreamMessage] = []
        self._live_room = 0
        """The pieces that the last of these frames still takes."""
        self._live_calls: set[str] = set()

    @classmethod
    async def open(
        cls,
        channel: grpc.aio.Channel,
        init: pb.InitConnection,
        identity: Identity,
        timeout: float,
        *,
        returning: bool,
    ) -> "Link":
        """Performs the handshake. The link owns the channel, also if the handshake fails.

        A `returning` client has had a session. Its address is known to be right, so only an error
        from the gateway itself is permanent.
        """
        try:
            first = batch.encode(pb.UpstreamMessage(init=init))
            method: Callable[[], _Stream] = channel.stream_stream(
                _METHOD, response_deserializer=pb.DownstreamMessage.FromString
            )
            stream = fork.track(method())
            frames = aiter(stream)
            # gRPC swallows a cancellation that meets a failed call, so the caller only waits.
            handshake = asyncio.create_task(_handshake(stream, frames, first, returning))
            try:
                if not (await asyncio.wait([handshake], timeout=timeout))[0]:
                    raise Unavailable(f"no response within {timeout:g} s", retryable=True)
            finally:
                handshake.cancel()
                handshake.add_done_callback(lambda task: task.cancelled() or task.exception())
            ack = handshake.result()
            return cls(channel, stream, frames, ack, identity)
        except BaseException:
            await close_channel(channel)
            raise

    def supports(self, extension: str) -> bool:
        return extension in self.session.extensions

    async def run(self, owner: Owner) -> AetherError:
        """Serves the stream, and returns why it ended. Call `close` afterwards."""
        self.spawn(self._read(owner))
        self.spawn(self._write(owner))
        if self.session.heartbeat > 0:
            self.spawn(self._watch())
        error = (await asyncio.shield(self.ended))._copy()
        error.retry_after = max(error.retry_after, self._return_at - time.monotonic())
        return error

    async def close(self) -> None:
        """Releases the stream's tasks and its connection."""
        self.fail(Closed("the client is closed"))
        self._stream.cancel()
        await close_channel(self.channel)
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def fail(self, error: AetherError) -> None:
        """Ends the stream. The first error counts."""
        if self.ended.done():
            return
        self.ended.set_result(error)
        for task in self._tasks:
            task.cancel()
        for future in (*self._responses.values(), *(written for _, written in self._outbox)):
            if future is not None and not future.done():
                future.set_exception(_unanswered())
        self._outbox.clear()

    def spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Future[Any]:
        """Runs a coroutine until the stream ends. An exception in it ends the stream."""
        if self.ended.done():
            work.close()
            return self.ended
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._reap)
        return task

    def _reap(self, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        error = None if task.cancelled() else task.exception()
        if isinstance(error, AetherError):
            self.fail(error)
        elif error is not None:
            log.error("unexpected error on the stream", exc_info=error)
            self.fail(Unavailable(f"unexpected error: {error!r}", retryable=True))

    def wake(self) -> None:
        """Makes the writer ask its owner for frames."""
        self._wake.set()

    def post(self, frame: pb.UpstreamMessage) -> None:
        """Queues a frame that has no response."""
        if not self.ended.done():
            self._outbox.append((batch.encode(frame), None))
            self._wake.set()

    def live_piece(self, task_id: str) -> pb.LivePiece:
        """Queues a piece for the caller to fill. It goes before the queued requests."""
        if not self._live or not self._live_room:
            self._live.append(pb.UpstreamMessage())
            self._live_room, self._pieces = _MAX_PIECES, self._live[-1].live_output.pieces
            self._wake.set()
        self._live_room -= 1
        self._live_calls.add(task_id)
        return self._pieces.add(task_id=task_id)

    async def write(self, frame: pb.UpstreamMessage) -> None:
        """Queues a frame, and waits until the writer has taken it."""
        encoded = batch.encode(frame)
        if self.ended.done():
            raise _unanswered()
        taken = self.loop.create_future()
        self._outbox.append((encoded, taken))
        self._wake.set()
        try:
            await taken
        finally:
            if taken.cancelled() and (encoded, taken) in self._outbox:
                self._outbox.remove((encoded, taken))

    async def ask(self, frame: pb.UpstreamMessage) -> Any:
        """Gives a request its id, and returns the payload of its response."""
        request_id = f"q{next(_request_ids):x}"
        request = getattr(frame, frame.WhichOneof("payload") or "")
        if isinstance(request, pb.TaskSubscriptionOperation):
            request.client_request_id = request_id
        else:
            request.request_id = request_id
        return await self.exchange(request_id, frame)

    async def exchange(self, key: str, frame: pb.UpstreamMessage) -> Any:
        """Writes a frame, and waits until `resolve` or `reject` is called with the key."""
        encoded = batch.encode(frame)
        if self.ended.done():
            raise _unanswered()
        response = self._responses[key] = self.loop.create_future()
        self._outbox.append((encoded, None))
        self._wake.set()
        try:
            return await response
        finally:
            del self._responses[key]
            if response.cancelled() and (encoded, None) in self._outbox:
                self._outbox.remove((encoded, None))

    def resolve(self, key: str, payload: object) -> bool:
        """Hands a response to its request. Returns False if no request waits for it."""
        response = self._responses.get(key)
        if response is not None and not response.done():
            response.set_result(payload)
        return response is not None

    def reject(self, key: str, error: AetherError) -> bool:
        """Hands a rejection to its request. Returns False if no request waits for it."""
        response = self._responses.get(key)
        if response is not None and not response.done():
            response.set_exception(error)
        return response is not None

    def observe(self, rejection: AetherError) -> AetherError:
        """Counts a rejection that reports an outage, and returns it."""
        self.outages += rejection.code in ("ERR_UNAVAILABLE", "ERR_PUBLISH_FAILED")
        return rejection

    def half_close(self) -> None:
        """Writes the frames that are due, and reports a clean disconnect."""
        self._half_close = True
        self._wake.set()

    def obey(self, signal: pb.Signal) -> None:
        """Handles the gateway's request to disconnect.

        The client listens to a draining gateway until the stream ends, so that sends in flight get
        their receipts. It does not half-close, because that would complete a launch.
        """
        if signal.type == pb.Signal.SIGNAL_TYPE_FORCE_DISCONNECT:
            raise Closed(
                f"the gateway ended the session: {signal.reason}",
                code="CLIENT_DISCONNECTED",
                details={"code": signal.code} if signal.code else None,
            )
        delay = max(signal.reconnect_after_ms, 0) / 1000
        self._return_at = time.monotonic() + delay
        if not self.draining:
            self.draining = True
            self.spawn(self._drain(delay or _DRAIN_TIMEOUT, signal.reason))

    async def _drain(self, delay: float, reason: str) -> None:
        await asyncio.sleep(delay)
        raise Unavailable(f"the gateway is closing the connection: {reason}", retryable=True)

    async def _read(self, owner: Owner) -> None:
        try:
            async for message in self._frames:
                self._heard, self.heard_at = True, time.monotonic()
                for frame in message.batch[:] or (message,):
                    owner.dispatch(self, frame)
        except grpc.aio.AioRpcError as failure:
            raise status.after_a_session(failure) from None
        raise Unavailable("the gateway ended the stream", retryable=True)

    async def _write(self, owner: Owner) -> None:
        while True:
            self._wake.clear()
            frames = owner.outgoing(self)
            others = len(frames) + len(self._outbox)
            streams_many = len(self._live_calls) >= max(_PACE_FROM, 4 * others)
            frames += [frame.SerializeToString() for frame in self._live]
            self._live.clear()
            self._live_calls.clear()
            for _ in range(min(len(self._outbox), batch.MAX_FRAMES)):
                encoded, taken = self._outbox.popleft()
                frames.append(encoded)
                if taken is not None and not taken.done():
                    taken.set_result(None)
            for message in batch.pack(frames) if self._batches else frames:
                if not await _write(self._stream, message):
                    return
            if not frames:
                if self._half_close:
                    await self._stream.done_writing()
                    return
                await self._wake.wait()
            if streams_many:
                # Each gRPC message costs this process, the gateway and the reader more than many
                # tokens do. Without a pause, their number would grow until the processor is full.
                await asyncio.sleep(_PACE_PAUSE)
            elif len(self._responses) > _GATHER_FROM:
                await self._gather()

    async def _gather(self) -> None:
        """Lets requests join those in the outbox while many more await their responses.

        gRPC hands over one message at a time. If a busy client answered each at once, its requests
        would share neither a message nor a commit, and so would their responses.
        A link that mostly streams does not wait for them, because that would delay its text.
        """
        for _ in range(_GATHER_PAUSES):
            queued = len(self._outbox)
            in_flight = len(self._responses) - queued
            pieces = sum(len(frame.live_output.pieces) for frame in self._live)
            if not queued or in_flight < max(_GATHER_FROM, queued) or pieces > queued:
                return
            await asyncio.sleep(_GATHER_PAUSE)
            if len(self._outbox) == queued:
                return

    async def _watch(self) -> None:
        # Counting intervals, not time, keeps a blocked event loop from blaming the gateway.
        missed = 0
        while missed < _MISSED_HEARTBEATS:
            await asyncio.sleep(self.session.heartbeat)
            missed = 0 if self._heard else missed + 1
            self._heard = False
        silence = _MISSED_HEARTBEATS * self.session.heartbeat
        raise Unavailable(f"no data from the gateway for {silence:g} s", retryable=True)


def _unanswered() -> UnknownOutcome:
    return UnknownOutcome("the session ended before the response arrived", retryable=True)


async def _write(stream: _Stream, message: bytes) -> bool:
    """Returns False if the stream has ended. The next read reports why."""
    try:
        await stream.write(message)
    except (grpc.aio.AioRpcError, grpc.aio.InternalError, asyncio.InvalidStateError):
        return False
    return True


async def _handshake(
    stream: _Stream, frames: AsyncIterator[pb.DownstreamMessage], init: bytes, returning: bool
) -> pb.ConnectionAck:
    await _write(stream, init)
    hint = 0.0
    try:
        async for frame in frames:
            if frame.HasField("error"):
                hint = status.from_response(frame.error).retry_after
            elif not frame.HasField("connection_ack"):
                raise Unavailable("the first frame was not a ConnectionAck", retryable=returning)
            else:
                return frame.connection_ack
    except grpc.aio.AioRpcError as failure:
        error = status.after_a_session(failure) if returning else status.from_rpc(failure)
        error.retry_after = error.retry_after or hint
        raise error from None
    raise Unavailable("the gateway ended the stream", retryable=True)
