"""Moves the bytes of files beside the session, with tickets that the session obtains."""

import asyncio
import collections
import contextlib
import contextvars
from collections.abc import AsyncGenerator, Awaitable, Callable
from typing import Any, BinaryIO, TypeVar

import grpc

from .. import proto as pb
from .._base import fork
from .._connection import status
from .._connection.connection import Connection
from .._connection.query import ask, query, query_backoff
from ..errors import AetherError, InvalidArgument, Throttled, Unavailable

T = TypeVar("T")

_SERVICE = "/aether.v1.AetherFiles/"
_CHUNK = 32 << 10
_BLOCK = 1 << 20
_TRIES = 5
"""The failures in a row that end a transfer. The wait for a session does not count."""
_DISCARD_TIMEOUT = 5.0

handler_is_active = contextvars.ContextVar[Callable[[], bool]]("active", default=lambda: False)
"""Reports whether the calling code belongs to a handler that owns its turn.

Its transfers outlast an outage of the file store, as its requests outlast one of the database.
"""


class Transfers:
    """The transfers of a client, for one end user."""

    def __init__(self, connection: Connection, end_user: str = "") -> None:
        self.connection = connection
        self._end_user = end_user
        self.uploads = collections.deque[pb.FileRef](maxlen=100)
        """The last ones, which a held run deletes. Earlier ones expire."""

    async def ticket(self, file: pb.FileRef) -> pb.FileResponse:
        return await self._request(pb.FileRequest(op=pb.FileRequest.OP_TYPE_DOWNLOAD, file=file))

    async def upload(self, source: BinaryIO, file: pb.FileRef, workspace: str) -> pb.FileRef:
        """Stores `file.size` bytes. After a lost connection it starts again."""
        request = pb.FileRequest(op=pb.FileRequest.OP_TYPE_UPLOAD, file=file, workspace=workspace)
        start, retries = source.tell(), _Retries()
        while True:
            granted = await self._request(request)
            self.uploads.append(granted.file)
            source.seek(start)
            try:
                return await self._send(source, granted)
            except BaseException as error:
                await self.discard(granted.file)
                await retries.wait(error)

    async def download(self, file: pb.FileRef) -> AsyncGenerator[bytes, None]:
        """Yields the bytes of a file. After a lost connection it continues."""
        offset, retries = 0, _Retries()
        while True:
            granted = await self.ticket(file)
            method: Callable[..., Any] = (await self.connection.usable_link()).channel.unary_stream(
                _SERVICE + "Download", response_deserializer=pb.DownloadResponse.FromString
            )
            request = pb.DownloadRequest(offset=offset).SerializeToString()
            stream = fork.track(method(request, metadata=[("aether-ticket", granted.ticket)]))
            try:
                while offset < granted.file.size:
                    response = await _guarded(stream.read())
                    if not isinstance(response, pb.DownloadResponse):
                        raise Unavailable("the download ended early", retryable=True)
                    offset, retries = offset + len(response.data), _Retries()
                    yield response.data
                return
            except AetherError as error:
                await retries.wait(error)
            finally:
                stream.cancel()

    async def discard(self, file: pb.FileRef) -> None:
        """Tries once to delete an upload that no call contains. Otherwise the upload expires."""
        request = pb.FileRequest(op="OP_TYPE_DISCARD", file=file, end_user=self._end_user)
        with contextlib.suppress(AetherError, TimeoutError):
            async with asyncio.timeout(_DISCARD_TIMEOUT):
                link = await self.connection.usable_link()
                await ask(link, pb.UpstreamMessage(file_request=request))

    async def _request(self, request: pb.FileRequest) -> pb.FileResponse:
        request.end_user = self._end_user
        frame = pb.UpstreamMessage(file_request=request)
        granted: pb.FileResponse = await query(
            self.connection, frame, idempotent=True, patient=True
        )
        return granted

    async def _send(self, source: BinaryIO, granted: pb.FileResponse) -> pb.FileRef:
        method: Callable[..., Any] = (await self.connection.usable_link()).channel.stream_unary(
            _SERVICE + "Upload", response_deserializer=pb.UploadResponse.FromString
        )
        stream = fork.track(method(metadata=[("aether-ticket", granted.ticket)]))

        async def send() -> pb.UploadResponse:
            left = granted.file.size
            # A write fails if the gateway has ended the call, and the response has the reason.
            with contextlib.suppress(asyncio.InvalidStateError, grpc.aio.AioRpcError):
                while left:
                    if not (block := await asyncio.to_thread(source.read, min(left, _BLOCK))):
                        raise InvalidArgument("the file became shorter during its upload")
                    left -= len(block)
                    for at in range(0, len(block), _CHUNK):
                        chunk = pb.UploadRequest(data=block[at : at + _CHUNK])
                        await stream.write(chunk.SerializeToString())
                await stream.done_writing()
            response: pb.UploadResponse = await stream
            return response

        try:
            return (await _guarded(send())).file
        finally:
            stream.cancel()


async def _guarded(operation: Awaitable[T]) -> T:
    """Translates a failure of gRPC, which reports a closed channel as a cancellation."""
    task = asyncio.ensure_future(operation)
    task.add_done_callback(lambda done: done.cancelled() or done.exception())
    try:
        await asyncio.wait([task])
    finally:
        task.cancel()
    if task.cancelled():
        raise Unavailable("the connection ended during a transfer", retryable=True)
    try:
        return task.result()
    except grpc.aio.AioRpcError as failure:
        _, text = status.status_of(failure)
        error = status.from_text(text) if text.startswith("ERR_") else status.from_rpc(failure)
        raise error from None


class _Retries:
    def __init__(self) -> None:
        self._backoff = query_backoff()
        self._failures = 0

    async def wait(self, error: BaseException) -> None:
        """Waits before the next try, or raises the error."""
        in_handler = handler_is_active.get()
        if not isinstance(error, Throttled) and not in_handler():
            self._failures += 1
        if not isinstance(error, AetherError) or not error.retryable or self._failures == _TRIES:
            raise error
        await asyncio.sleep(self._backoff.next(error.retry_after))
