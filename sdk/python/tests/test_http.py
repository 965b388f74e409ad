"""HTTP calls to a server that `gateway join --http` has joined."""

import asyncio
import http.server
import random
import threading

import pytest

import aether
from gateway import clean_environment

FILE = random.Random(1).randbytes(5_000_000)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *args):
        pass

    def respond(self, body, *headers, length=None):
        self.send_response(200)
        for header in (*headers, ("Content-Length", str(length or len(body)))):
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        if self.path == "/file":
            self.respond(FILE)
        elif self.path == "/short":
            self.respond(b"half", length=10)
            self.close_connection = True
        elif self.path == "/events":
            self.respond(b"data: 1\n\n", ("Content-Type", "text/event-stream"), length=100)
            self.rfile.read()
            self.server.hung_up.set()
        else:
            who = f"{self.path} {self.headers['X-Aether-Caller-Topic']} {self.headers['Accept']}"
            self.respond(who.encode(), ("Set-Cookie", "a=1"), ("Set-Cookie", "b=2"))

    def do_POST(self):
        if length := self.headers["Content-Length"]:
            self.respond(self.rfile.read(int(length)))
            return
        body = b""
        while size := int(self.rfile.readline() or b"0", 16):
            body += self.rfile.read(size + 2)[:-2]
        self.rfile.readline()
        self.respond(body)


@pytest.fixture
async def server(world):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.hung_up, server.address = threading.Event(), f"sv::{world.name}::1"
    threading.Thread(target=server.serve_forever, args=(0.02,)).start()
    gateway = world.gateway
    connector = await asyncio.create_subprocess_exec(
        *(gateway.program, "join", "--as", server.address, "--workspace", world.name),
        *("--data-dir", gateway.directory / "data", "--timeout", "60s"),
        *("--http", f"http://127.0.0.1:{server.server_port}"),
        env=clean_environment(),
        stdout=asyncio.subprocess.PIPE,
    )
    try:
        assert await connector.stdout.readline() == f"joined as {server.address}\n".encode()
        yield server
    finally:
        connector.kill()
        await connector.communicate()
        server.shutdown()
        server.server_close()


async def test_bodies_arrive_whole_in_both_directions(world, server):
    client = await world.agent()
    response = await client.http_request(server.address, "get", "/a?b=1", headers={"Accept": "x/y"})
    assert await response.read() == f"/a?b=1 {client.address} x/y".encode()
    assert (response.status, response.cookies) == (200, ["a=1", "b=2"])

    async with await client.http_request(server.address, "GET", "/file") as response:
        pieces = [piece async for piece in response]
    assert b"".join(pieces) == FILE
    assert len(pieces) > 1
    assert response.headers["content-length"] == str(len(FILE))

    async def halves():
        yield FILE[:1_000_000]
        yield FILE[1_000_000:]

    for body, want in [("é", "é".encode()), (FILE, FILE), (halves(), FILE), ([b"a", b"b"], b"ab")]:
        response = await client.http_request(server.address, "POST", "/", body=body)
        assert await response.read() == want


async def test_leaving_a_stream_cancels_the_call(world, server):
    client = await world.agent()
    async with await client.http_request(server.address, "GET", "/events") as response:
        assert await anext(response) == b"data: 1\n\n"
    assert await asyncio.to_thread(server.hung_up.wait, 60)

    response = await client.http_request(server.address, "GET", "/events")
    await client.close()
    with pytest.raises(aether.Unavailable):
        await response.read()


async def test_failures_are_typed(world, server):
    client, user = await world.agent(), await world.user()
    with pytest.raises(aether.PermissionDenied):
        await user.http_request(server.address, "GET", "/")
    with pytest.raises(aether.Unavailable, match="not connected"):
        await client.http_request(world.agent_address("away"), "GET", "/")
    with pytest.raises(aether.HTTPFailed) as failure:
        await (await client.http_request(server.address, "GET", "/short")).read()
    assert failure.value.details == {"kind": "UPSTREAM_RESET"}
    for path, options in [("no-slash", {}), ("/", {"body": {"a": 1}}), ("/", {"json": 1})]:
        with pytest.raises(aether.InvalidArgument):
            await client.http_request(server.address, "POST", path, **options)

    def unreadable():
        yield b"a"
        raise OSError("the disk failed")

    with pytest.raises(OSError, match="the disk failed"):
        await client.http_request(server.address, "POST", "/", body=unreadable())


async def test_the_blocking_client_streams(world, server):
    def download():
        with (
            aether.blocking.connect(**world.agent_options()) as client,
            client.http_request(server.address, "GET", "/file") as response,
        ):
            return response.status, b"".join(response)

    assert await asyncio.to_thread(download) == (200, FILE)
