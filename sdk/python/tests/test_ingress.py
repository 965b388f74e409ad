"""Reconnects through a proxy that answers in place of the gateway."""

import asyncio
import base64
import contextlib
from collections.abc import Iterable

import pytest

import aether
from aether import proto as pb
from aether._connection.session import EXTENSIONS
from world import World, notice, reconnected

GRPC = {":status": "200", "content-type": "application/grpc"}


def frame(kind, flags, stream, payload=b""):
    return len(payload).to_bytes(3) + bytes([kind, flags]) + stream.to_bytes(4) + payload


def header_frame(stream, headers, *, last):
    block = b"".join(
        bytes([0, len(name), *name.encode(), len(value), *value.encode()])
        for name, value in headers.items()
    )
    return frame(1, 5 if last else 4, stream, block)


@contextlib.asynccontextmanager
async def ingress(headers, ack=None, *, reset=False):
    """Ends each HTTP/2 stream with the headers, after `ack` if there is one.

    With `reset`, it then cancels the stream, as HAProxy does.
    Yields its address and a list of its hits.
    """
    hits, writers = [], []

    def respond(stream):
        if ack is None:
            return header_frame(stream, headers, last=True)
        message = pb.DownstreamMessage(connection_ack=ack).SerializeToString()
        return (
            header_frame(stream, GRPC, last=False)
            + frame(0, 0, stream, len(message).to_bytes(5) + message)
            + header_frame(stream, headers, last=True)
        )

    async def serve(reader, writer):
        writers.append(writer)
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError):
            await reader.readexactly(24)
            writer.write(frame(4, 0, 0) + frame(4, 1, 0))  # SETTINGS, and its ack
            while head := await reader.readexactly(9):
                await reader.readexactly(int.from_bytes(head[:3]))
                # gRPC reports INTERNAL in place of a status that interrupts its write.
                if head[3] == 0:  # DATA
                    hits.append(headers)
                    stream = int.from_bytes(head[5:])
                    cancel = frame(3, 0, stream, (8).to_bytes(4)) if reset else b""  # RST_STREAM
                    writer.write(respond(stream) + cancel)

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        yield f"127.0.0.1:{server.sockets[0].getsockname()[1]}", hits
        for writer in writers:
            writer.close()


def grpc_status(code):
    return GRPC | {"grpc-status": str(code)}


async def cut_off(world, address):
    """Returns a client that has lost its session, and tries `address` next."""
    proxy = await world.proxy()
    client = await world.agent(addr=[proxy.addr, address])
    proxy.cut()
    return client


def ack_with(extensions: Iterable[str]) -> pb.ConnectionAck:
    return pb.ConnectionAck(
        session_id="s",
        max_payload_bytes=1000,
        marks_errors=True,
        negotiated_extensions=[pb.NegotiatedExtension(uri=e, supported=True) for e in extensions],
    )


@pytest.mark.parametrize(
    "headers",
    [{":status": status} for status in ("401", "403", "404")] + [grpc_status(12), grpc_status(16)],
)
async def test_a_proxys_error_is_retried_after_a_session(world, headers):
    async with ingress(headers) as (address, hits):
        client = await cut_off(world, address)
        assert (await reconnected(client)).resumed
        assert hits


async def test_a_gateways_rejection_of_a_reconnect_is_final(world):
    async with ingress(grpc_status(16) | {"aether-gateway": "1"}) as (address, _):
        client = await cut_off(world, address)
        with pytest.raises(aether.Unauthenticated):
            await client.run()


@pytest.mark.parametrize("reconnects", [False, True])
async def test_a_gateway_that_lacks_extensions_ends_the_client(
    world: World, reconnects: bool
) -> None:
    ack = ack_with(
        {*EXTENSIONS, "urn:aether:recovery"} - {"urn:aether:outages", "urn:aether:schedules"}
    )
    async with ingress({"grpc-status": "0"}, ack) as (address, hits):
        ending = (await cut_off(world, address)).run() if reconnects else world.agent(addr=address)
        with pytest.raises(aether.Unsupported) as raised:
            await ending
    assert raised.value.message == (
        "the gateway is older than 1.0.0, which this SDK requires: "
        "it lacks urn:aether:outages, urn:aether:schedules; upgrade the gateway"
    )
    assert (raised.value.code, raised.value.retryable) == ("ERR_NOT_IMPLEMENTED", False)
    assert len(hits) == 1


async def test_a_client_that_recovers_requires_that_extension(world: World) -> None:
    async with ingress({"grpc-status": "0"}, ack_with(EXTENSIONS)) as (address, _):
        with pytest.raises(aether.Unsupported, match="it lacks urn:aether:recovery;"):
            await world.user(addr=address)


async def test_a_proxys_error_is_final_before_the_first_session(world):
    async with ingress({":status": "404"}) as (address, _):
        with pytest.raises(aether.Unsupported):
            await world.agent(addr=address)


@pytest.mark.parametrize("mark", [{}, {"aether-gateway": "1"}], ids=["proxy", "gateway"])
async def test_only_a_marked_status_ends_a_session_for_good(world, mark):
    async with ingress({"grpc-status": "7"} | mark, ack_with(EXTENSIONS)) as (address, _):
        client = await world.user(addr=address, recover=False)
        assert (await notice(client, aether.notices.Disconnected)).final == bool(mark)
        await client.close(0)


DENIED = {
    "grpc-status": "7",
    "grpc-message": "not allowed",
    "aether-gateway": "1",
    "aether-status-bin": base64.b64encode(b"7 not allowed").decode(),
}


async def test_a_rejection_outlasts_a_proxys_reset(world):
    async with ingress(GRPC | DENIED, reset=True) as (address, _):
        with pytest.raises(aether.PermissionDenied, match="not allowed"):
            await world.user(addr=address)
