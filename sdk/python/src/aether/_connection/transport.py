"""Gateway addresses, and gRPC channels to them."""

import ipaddress
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TypeVar

import grpc

from .._base import fork
from .._base.checks import MAX_FRAME
from .._version import __version__
from ..errors import InvalidArgument
from .channelloop import channel_loop

T = TypeVar("T")

_UNIX = ("unix:", "unix-abstract:")


def check_address(address: str) -> str:
    """Rejects an address without a port, for which gRPC would silently use 443."""
    if address.startswith((*_UNIX, "dns:")):
        return address
    host, _, port = address.rpartition(":")
    bracketed = host.startswith("[") and host.endswith("]")
    valid_host = host and "/" not in host and (bracketed or ":" not in host)
    if not (valid_host and port.isascii() and port.isdigit() and 0 < int(port) < 1 << 16):
        raise InvalidArgument(
            f"addr {address!r} is not host:port, such as 127.0.0.1:50051 or [::1]:50051"
        )
    return address


def is_local(address: str) -> bool:
    """Whether traffic to the address certainly stays on this machine."""
    if address.startswith(_UNIX):
        return True
    host = address.removeprefix("dns:///").rpartition(":")[0].strip("[]")
    try:
        return host == "localhost" or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


@dataclass(frozen=True, slots=True)
class Endpoint:
    """Opens channels to a gateway. Each has its own connection, so a dead one is never reused."""

    address: str
    tls: grpc.ChannelCredentials | None
    allow_plaintext: bool
    channel_options: Sequence[tuple[str, str | int]]

    def open_channel(self) -> grpc.aio.Channel:
        with fork.starting_grpc(), channel_loop():
            return fork.track(self._open(grpc.aio.insecure_channel, grpc.aio.secure_channel))

    def open_blocking_channel(self) -> grpc.Channel:
        """Returns a channel that needs no event loop. gRPC must have started."""
        return self._open(grpc.insecure_channel, grpc.secure_channel)

    def _open(self, insecure: Callable[..., T], secure: Callable[..., T]) -> T:
        local = is_local(self.address)
        options: dict[str, str | int] = {
            "grpc.use_local_subchannel_pool": 1,
            "grpc.enable_retries": 0,
            "grpc.service_config_disable_resolution": 1,
            "grpc.enable_http_proxy": int(not local),
            "grpc.max_receive_message_length": MAX_FRAME,
            "grpc.max_send_message_length": MAX_FRAME,
            "grpc.primary_user_agent": f"aether-python/{__version__}",
            **dict(self.channel_options),
        }
        if self.tls is None and (local or self.allow_plaintext):
            return insecure(self.address, list(options.items()))
        credentials = self.tls or grpc.ssl_channel_credentials()
        return secure(self.address, credentials, list(options.items()))


async def close_channel(channel: grpc.aio.Channel) -> None:
    if not fork.inherited:  # Otherwise the connection is the parent's.
        await channel.close()
