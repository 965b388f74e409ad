"""Translates the gateway's rejections and gRPC's statuses into exceptions."""

from collections.abc import Mapping

import grpc
from google.protobuf import any_pb2, duration_pb2, empty_pb2
from google.protobuf.message import DecodeError
from google.protobuf.unknown_fields import UnknownFieldSet

from .. import errors
from .. import proto as pb
from ..errors import AetherError

TRANSIENT = frozenset({"ERR_UNAVAILABLE", "ERR_RATE_LIMITED", "ERR_WORKSPACE_RATE_LIMITED"})
"""The codes of rejections that had no effect and pass by themselves."""

_CLASSES = {code: cls for cls in AetherError.__subclasses__() for code in cls.codes}
_CLASSES["ERR_STALE_QUESTION"] = errors.StaleQuestion

_PERMANENT = {
    grpc.StatusCode.UNAUTHENTICATED: "ERR_UNAUTHENTICATED",
    grpc.StatusCode.PERMISSION_DENIED: "ERR_PERMISSION_DENIED",
    grpc.StatusCode.INVALID_ARGUMENT: "ERR_INVALID_ARGUMENT",
    grpc.StatusCode.FAILED_PRECONDITION: "ERR_INVALID_ARGUMENT",
    grpc.StatusCode.OUT_OF_RANGE: "ERR_INVALID_ARGUMENT",
    grpc.StatusCode.UNIMPLEMENTED: "ERR_NOT_IMPLEMENTED",
    grpc.StatusCode.NOT_FOUND: "ERR_NOT_IMPLEMENTED",
    grpc.StatusCode.ABORTED: "CLIENT_DISCONNECTED",
}
_TEMPORARY = {
    grpc.StatusCode.ALREADY_EXISTS: "CLIENT_DUPLICATE_IDENTITY",
    grpc.StatusCode.RESOURCE_EXHAUSTED: "ERR_RATE_LIMITED",
}

_MARK = "aether-gateway"
"""The trailer that a gateway adds to each of its errors."""
_STATUS_COPY = "aether-status-bin"
_STATUSES = {str(status.value[0]): status for status in grpc.StatusCode}


def from_code(
    code: str,
    message: str,
    *,
    retryable: bool | None = None,
    retry_after: float = 0,
    details: Mapping[str, str] | None = None,
) -> AetherError:
    """Returns the exception for an error code."""
    return _CLASSES.get(code, AetherError)(
        message,
        code=code,
        retryable=code in TRANSIENT if retryable is None else retryable,
        retry_after=retry_after,
        details=details,
    )


def from_text(text: str) -> AetherError:
    """Returns the exception for the error text of a response, which begins with its code."""
    code, separator, message = text.partition(": ")
    return from_code(code, message) if separator else AetherError(text)


def from_response(response: pb.ErrorResponse) -> AetherError:
    """Returns the exception for the rejection of one frame."""
    code = response.code
    if code == "KV_ERROR":
        code = response.details.get("code", code)
    error = from_code(
        code,
        response.message,
        retryable=response.retryable,
        retry_after=max(response.retry_after_ms, 0) / 1000,
        details=response.details,
    )
    error.not_stored = code not in ("ERR_PUBLISH_FAILED", "ERR_INTERNAL")
    return error


def status_of(failure: grpc.aio.AioRpcError) -> tuple[grpc.StatusCode, str]:
    """Returns the gateway's status and message, also if a proxy's reset has replaced them."""
    if failure.code() == grpc.StatusCode.CANCELLED:
        for key, value in failure.trailing_metadata() or ():
            if key == _STATUS_COPY and isinstance(value, bytes):
                number, _, message = value.decode(errors="replace").partition(" ")
                return _STATUSES.get(number, failure.code()), message
    return failure.code(), failure.details() or ""


def from_rpc(failure: grpc.aio.AioRpcError) -> AetherError:
    """Returns the exception for the end of a stream. It is retryable if a reconnect may help."""
    status, message = status_of(failure)
    if code := _PERMANENT.get(status):
        prefix, _, rest = message.partition(": ")
        if prefix in _CLASSES:
            code, message = prefix, rest
        return from_code(code, message, retryable=False)
    if "WRONG_VERSION_NUMBER" in message:
        return errors.Unavailable("the gateway does not use TLS; allow_plaintext=True permits that")
    delay = _retry_delay(failure)
    # The gateway adds a delay to its own UNAVAILABLE, and gRPC does not.
    unavailable = "CLIENT_CONNECTION" if delay is None else "ERR_UNAVAILABLE"
    code = _TEMPORARY.get(status, unavailable)
    return from_code(code, message, retryable=True, retry_after=delay or 0)


def after_a_session(failure: grpc.aio.AioRpcError) -> AetherError:
    """Like `from_rpc`, but an error that may come from a proxy is retryable."""
    error = from_rpc(failure)
    if error.retryable or any(key == _MARK for key, _ in failure.trailing_metadata() or ()):
        return error
    return errors.Unavailable(f"no gateway responded: {failure.details()}", retryable=True)


def _retry_delay(failure: grpc.aio.AioRpcError) -> float | None:
    """Reads google.rpc.RetryInfo by its field numbers, which saves a dependency."""
    for key, status in failure.trailing_metadata() or ():
        if key != "grpc-status-details-bin" or not isinstance(status, bytes):
            continue
        try:
            for detail in map(any_pb2.Any.FromString, _fields(status, 3)):
                if detail.type_url.endswith("/google.rpc.RetryInfo"):
                    for delay in map(duration_pb2.Duration.FromString, _fields(detail.value, 1)):
                        return max(delay.seconds + delay.nanos / 1e9, 0)
        except DecodeError:
            return None
    return None


def _fields(message: bytes, number: int) -> list[bytes]:
    found = UnknownFieldSet(empty_pb2.Empty.FromString(message))
    fields = (found[i] for i in range(len(found)))
    return [f.data for f in fields if f.field_number == number and isinstance(f.data, bytes)]
