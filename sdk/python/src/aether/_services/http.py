"""HTTP calls through the gateway's proxy."""

import asyncio
import collections
import itertools
from collections.abc import AsyncIterable, AsyncIterator, Iterable, Mapping
from types import TracebackType
from typing import Self, TypeAlias, TypedDict

from .. import proto as pb
from .._base import checks as check
from .._base import fork
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._messages.outgoing import on_behalf
from ..errors import (
    AetherError,
    Closed,
    HTTPFailed,
    InvalidArgument,
    PermissionDenied,
    Throttled,
    TooLarge,
    Unavailable,
)

_WINDOW = 64 << 10
"""The credit with which a body starts; aether.v1.ProxyHttpControl fixes it."""
_WIDE_WINDOW = 1 << 20
_MAX_WIDE = 8
"""The number of calls with the wide window. Together they stay below the gateway's buffer."""
_MAX_CHUNK = 128 << 10
_MAX_HEAD = 64 << 10
_MAX_BUFFERED = 64 << 20
"""The unread bytes at which a call to a target without flow control fails."""

HTTPBody: TypeAlias = check.Payload | Iterable[bytes] | AsyncIterable[bytes]


class HTTPOptions(TypedDict, total=False):
    """The options of `Client.http_request`.

    Attributes:
        headers: The request's headers.
        body: Bytes, text, or an iterable that the client reads as fast as the target does.
        grant: The id of a grant, to call on behalf of its subject.
    """

    headers: Mapping[str, str]
    body: HTTPBody
    grant: str


class HTTPResponse:
    """The response to an HTTP call. Iterate over it for the body in pieces, or call `read`.

    The target sends only as fast as the program reads. Use the response in `async with`, or call
    `close`, to cancel a call whose body is not read to its end.

    Attributes:
        status: The HTTP status.
        headers: By lower-case name. The values of a repeated header are joined.
        cookies: All values of Set-Cookie.
    """

    def __init__(self, call: "_Call", head: pb.ProxyHttpResponse) -> None:
        self._call = call
        self.status = head.status_code
        self.headers = {name.lower(): value for name, value in head.headers.items()}
        first = self.headers.get("set-cookie")
        self.cookies = [] if first is None else [first, *head.more_cookies]

    def __repr__(self) -> str:
        return f"<HTTPResponse {self.status}>"

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> bytes:
        fork.check()
        if data := await self._call.take():
            return data
        raise StopAsyncIteration

    async def read(self) -> bytes:
        """Returns the rest of the body. Cancelling it cancels the call."""
        async with self:
            return b"".join([data async for data in self])

    async def close(self) -> None:
        """Cancels the call if it is still open."""
        self._call.abandon(Closed("the response is closed"))

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        await self.close()


class _Call:
    """The state of one call. It ends with its session."""

    def __init__(self, owner: "HTTPCalls", link: Link, request_id: str) -> None:
        self.id = request_id
        self.head: pb.ProxyHttpResponse | None = None
        self.upload: asyncio.Task[None] | None = None
        self._owner = owner
        self._link = link
        self._changed = asyncio.Event()
        self._chunks: collections.deque[bytes] = collections.deque()
        self._buffered = 0
        self._consumed = 0
        self._credit = _WINDOW
        self._ended = False
        self._error: Exception | None = None

    def end(self, error: Exception | None) -> None:
        """Ends the call. The reader gets the error after the buffered bytes."""
        if self._ended:
            return
        self._ended, self._error = True, error
        del self._owner.calls[self.id]
        self._owner.wide.discard(self.id)
        self._changed.set()
        if self.upload is not None:
            self.upload.cancel()

    def abandon(self, error: Exception) -> None:
        """Ends the call, and cancels it at the target."""
        if not self._ended:
            self._control(cancel=True)
            self.end(error)

    def put(self, data: bytes, *, last: bool) -> None:
        if data:
            self._chunks.append(data)
            self._buffered += len(data)
        self._changed.set()
        if self._buffered > _MAX_BUFFERED:
            self.abandon(TooLarge(f"{_MAX_BUFFERED} bytes are unread; the target ignores credit"))
        elif last:
            self.end(None)

    def grant(self, credit: int) -> None:
        self._credit += credit
        self._changed.set()

    async def response(self) -> pb.ProxyHttpResponse:
        while self.head is None:
            if self._error is not None:
                raise self._error
            await self._change()
        return self.head

    async def take(self) -> bytes:
        """Returns the next piece of the body, or b"" at its end."""
        while not self._chunks:
            if self._error is not None:
                raise self._error
            if self._ended:
                return b""
            await self._change()
        data = self._chunks.popleft()
        self._buffered -= len(data)
        self._consumed += len(data)
        if self._consumed >= _WINDOW // 2 and not self._ended:
            wide = self._owner.wide
            if self.id not in wide and len(wide) < _MAX_WIDE:
                wide.add(self.id)
                self._consumed += _WIDE_WINDOW - _WINDOW
            self._control(credit=self._consumed)
            self._consumed = 0
        return data

    async def send_body(self, body: HTTPBody) -> None:
        """Sends the request's body within the target's credit. An error in it ends the call."""
        numbers = itertools.count()

        async def send(data: bytes, *, fin: bool) -> None:
            chunk = pb.ProxyHttpBodyChunk(
                request_id=self.id, is_request=True, seq=next(numbers), data=data, fin=fin
            )
            await self._link.write(pb.UpstreamMessage(proxy_http_body_chunk=chunk))

        try:
            async for piece in _pieces(body):
                rest = memoryview(check.payload("the body", piece, check.MAX_INT64))
                while rest:
                    while self._credit <= 0:
                        await self._change()
                    size = min(len(rest), self._credit, _MAX_CHUNK)
                    self._credit -= size
                    await send(bytes(rest[:size]), fin=False)
                    rest = rest[size:]
            await send(b"", fin=True)
        except Exception as error:
            self.abandon(error)

    async def _change(self) -> None:
        self._changed.clear()
        await self._changed.wait()

    def _control(self, *, credit: int = 0, cancel: bool = False) -> None:
        control = pb.ProxyHttpControl(
            request_id=self.id, is_request=True, credit=credit, cancel=cancel
        )
        self._link.post(pb.UpstreamMessage(proxy_http_control=control))


async def _pieces(body: HTTPBody) -> AsyncIterator[check.Payload]:
    if isinstance(body, bytes | bytearray | memoryview | str):
        yield body
    elif isinstance(body, AsyncIterable):
        async for piece in body:
            yield piece
    else:
        iterator = iter(body)
        # A plain iterator may block, for example on a file.
        while found := await asyncio.to_thread(lambda: list(itertools.islice(iterator, 1))):
            yield found[0]


class HTTPCalls(Part):
    """The open HTTP calls of a client. The gateway bounds their number."""

    def __init__(self, connection: Connection) -> None:
        self.calls: dict[str, _Call] = {}
        self.wide: set[str] = set()
        self._connection = connection
        self._ids = itertools.count(1)
        connection.routes["proxy_http_response"] = self._on_response
        connection.routes["proxy_http_body_chunk"] = self._on_chunk
        connection.routes["proxy_http_control"] = self._on_control

    def detach(self) -> None:
        for call in list(self.calls.values()):
            call.end(Unavailable("the session ended during the HTTP call", retryable=True))

    async def request(self, to: str, method: str, path: str, options: HTTPOptions) -> HTTPResponse:
        head = _head(f"h{next(self._ids)}", to, method, path, options)
        link = await self._connection.usable_link()
        call = self.calls[head.request_id] = _Call(self, link, head.request_id)
        try:
            await link.write(pb.UpstreamMessage(proxy_http_request=head))
            if head.body_chunked and call.id in self.calls:
                call.upload = asyncio.create_task(call.send_body(options["body"]))
            return HTTPResponse(call, await call.response())
        except BaseException:
            call.abandon(Closed("the call was cancelled"))
            raise

    def _on_response(self, link: Link, response: pb.ProxyHttpResponse) -> None:
        if (call := self.calls.get(response.request_id)) is None:
            return
        if response.HasField("error"):
            call.end(_error(response.error))
        else:
            call.head = response
            call.put(response.body, last=not response.body_chunked)

    def _on_chunk(self, link: Link, chunk: pb.ProxyHttpBodyChunk) -> None:
        if call := self.calls.get(chunk.request_id):
            call.put(chunk.data, last=chunk.fin)

    def _on_control(self, link: Link, control: pb.ProxyHttpControl) -> None:
        if call := self.calls.get(control.request_id):
            call.grant(control.credit)


def _head(
    request_id: str, to: str, method: str, path: str, options: HTTPOptions
) -> pb.ProxyHttpRequest:
    """Returns the first frame of a call. A small body goes into it."""
    if unknown := options.keys() - HTTPOptions.__annotations__.keys():
        raise InvalidArgument(f"unknown option {min(unknown)}")
    head = pb.ProxyHttpRequest(
        request_id=request_id,
        target_topic=check.text("to", to, check.MAX_ADDRESS, required=True),
        method=check.text("method", method, check.MAX_NAME, required=True).upper(),
        path=check.text("path", path, _MAX_HEAD, required=True),
        stream_response_indefinitely=True,
    )
    headers = options.get("headers", {})
    if not isinstance(headers, Mapping):
        raise InvalidArgument(f"headers must be a mapping, not {type(headers).__name__}")
    for name, value in headers.items():
        if check.text("a header's name", name, _MAX_HEAD).lower() != "content-length":
            head.headers[name] = check.text(f"the header {name}", value, _MAX_HEAD)
        else:
            head.headers["Content-Length"] = check.text("Content-Length", value, _MAX_HEAD)
    check.size("the request's head", head.ByteSize(), _MAX_HEAD)
    if grant := options.get("grant"):
        head.authorization.CopyFrom(on_behalf(grant))
    body = options.get("body", b"")
    if isinstance(body, bytes | bytearray | memoryview | str):
        data = check.payload("the body", body, check.MAX_INT64)
        if data:
            head.headers["Content-Length"] = str(len(data))
        if len(data) <= _WINDOW:
            head.body = data
            return head
    elif isinstance(body, Mapping) or not isinstance(body, Iterable | AsyncIterable):
        raise InvalidArgument(f"body must be bytes, text or an iterable, not {type(body).__name__}")
    head.body_chunked = True
    return head


_ERRORS: Mapping[str, type[AetherError]] = {
    "ACL_DENIED": PermissionDenied,
    "PAYLOAD_TOO_LARGE": TooLarge,
    "DECODE_FAILED": InvalidArgument,
}


def _error(error: pb.ProxyError) -> AetherError:
    known = error.kind in pb.ProxyError.Kind.values()
    kind = pb.ProxyError.Kind.Name(error.kind).removeprefix("KIND_") if known else "UNKNOWN"
    details = {"kind": kind}
    if error.retry_after_ms > 0:
        delay = error.retry_after_ms / 1000
        return Throttled(error.message, retryable=True, retry_after=delay, details=details)
    if kind == "SIDECAR_UNAVAILABLE":
        return Unavailable(error.message, code="ERR_UNAVAILABLE", retryable=True, details=details)
    raised = _ERRORS.get(kind, HTTPFailed)
    return raised(error.message, retryable=kind == "TIMEOUT", details=details)
