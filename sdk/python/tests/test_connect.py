"""Options, credentials, reconnects and failover."""

import asyncio
import json
import signal
import socket
import subprocess

import grpc
import pytest

import aether
from aether import notices
from aether import proto as pb
from aether._base.time import Backoff
from world import notice, reconnected, texts


@pytest.mark.parametrize(
    "options",
    [
        {},
        {"agent": "a/b/c", "user": "alice"},
        {"agent": "a"},
        {"service": ""},
        {"agent": "a//c"},
        {"agent": 7},
        {"identity": "xx::a"},
        {"user": "\ud800"},
        {"agent": "a/b/c", "workspace": "a"},
        {"agent": "a/b/c", "durable": True},
        {"orchestrator": "a/b", "profiles": "process"},
        {"user": "alice", "token": "t", "api_key": "k"},
        {"user": "alice", "max_pending": 5000},
        {"user": "alice", "connect_timeout": float("nan")},
        {"user": "alice", "filters": ["ga"]},
        {"user": "alice", "tls": True},
        {"user": "alice", "addr": "http://127.0.0.1:1"},
        {"user": "alice", "addr": "localhost"},
        {"user": "alice", "addr": []},
    ],
    ids=repr,
)
async def test_invalid_options_fail_before_connecting(gateway, options):
    with pytest.raises(aether.InvalidArgument):
        await aether.connect(**{"addr": gateway.addr} | options)


@pytest.mark.parametrize(
    ("option", "value", "claims", "address"),
    [
        ("unique_task", "W/job/1", {"kind": "task", "impl": "job"}, "tu::W::job::1"),
        ("identity", "ag::W::bot::7", {"kind": "agent", "impl": "bot"}, "ag::W::bot::7"),
        ("service", "db/W", {"kind": "service", "impl": "db"}, "sv::db::W"),
        ("bridge", "mail/W", {"kind": "bridge", "impl": "mail"}, "br::mail::W"),
        ("workflow_engine", "W", {"kind": "workflow_engine"}, ""),
        ("metrics_bridge", "W", {"kind": "metrics_bridge"}, ""),
    ],
)
async def test_each_kind_of_principal_connects(world, option, value, claims, address):
    token = world.gateway.token(workspaces=[world.name], spec="*", **claims)
    client = await world.connect(**{option: value.replace("W", world.name)}, token=token)
    assert client.address == address.replace("W", world.name)


async def test_environment_supplies_address_and_api_key(world, monkeypatch):
    await world.user()  # It creates the workspace.
    scope = ["--kind", "agent", "--workspace", world.name, "--impl", "bot", "--spec", "1"]
    key = await world.command("key", "create", "--name", world.name, *scope)
    monkeypatch.setenv("AETHER_ADDR", world.gateway.addr)
    monkeypatch.setenv("AETHER_TOKEN", key + "\n")
    async with aether.connect(agent=f"{world.name}/bot/1") as client:
        assert client.address == world.agent_address()
    assert client.closed


@pytest.mark.parametrize("ending", ["connect times out", "never closed"])
async def test_ended_loop_causes_no_error_in_another(world, ending):
    """gRPC completes the cancelled operations of a loop after that loop has closed."""
    program = """
import asyncio, gc, json, sys
import aether

ending, silent, options = sys.argv[1], sys.argv[2], json.loads(sys.argv[3])

async def main(last):
    asyncio.get_running_loop().set_exception_handler(lambda _, context: print(context))
    if ending == "connect times out" and not last:
        try:
            await aether.connect(**options | {"addr": silent}, connect_timeout=0.02)
        except aether.Unavailable:
            return
    client = await aether.connect(**options, connect_timeout=60)
    if last:
        await client.close()

for left in reversed(range(20)):
    asyncio.run(main(last=not left))
    gc.collect(1)  # The completions must also outlast their channel.
print("done")
"""
    with socket.create_server(("127.0.0.1", 0)) as silent:
        addr, options = f"127.0.0.1:{silent.getsockname()[1]}", json.dumps(world.user_options())
        process = await world.python("-c", program, ending, addr, options)
        assert (await process.communicate())[0] == b"done\n"


def test_options_do_not_show_credentials():
    assert "secret" not in repr(aether.connect(user="alice", token="secret"))


async def test_permanent_failures_are_typed(world):
    with pytest.raises(aether.Unauthenticated):
        await world.agent(token="wrong")
    with pytest.raises(aether.PermissionDenied):
        await world.agent(agent=f"{world.name}/other/1")
    with pytest.raises(aether.Unauthenticated, match="ZeroDivisionError") as raised:
        await world.agent(token=lambda: 1 / 0)
    assert raised.value.code == "CLIENT_TOKEN_SOURCE"
    await world.agent()
    with pytest.raises(aether.DuplicateIdentity):
        await world.agent()


async def test_missing_token_says_how_to_give_one(world, monkeypatch):
    monkeypatch.delenv("AETHER_TOKEN", raising=False)
    with pytest.raises(aether.Unauthenticated, match="Set AETHER_TOKEN"):
        await world.agent(token=None)


async def test_unreachable_gateway_is_named(world):
    proxy = await world.proxy()
    proxy.go_offline()
    with pytest.raises(aether.Unavailable, match=proxy.addr):
        await world.agent(addr=proxy.addr, connect_timeout=0.2)


async def test_cancellation_ends_a_failing_connect_at_any_moment(world):
    proxy = await world.proxy()
    proxy.go_offline()
    for step in range(40):
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(step / 2000):
                await world.agent(addr=proxy.addr, min_backoff=1e-6, max_backoff=1e-6)


async def test_client_can_wait_for_its_identity(world):
    first = await world.agent()
    attempts = asyncio.Semaphore(0)

    async def token():
        attempts.release()
        return world.agent_options()["token"]

    second = asyncio.create_task(world.agent(token=token, wait_for_identity=120))
    await attempts.acquire()
    await attempts.acquire()
    await first.close()
    assert (await second).session.epoch > first.session.epoch


async def test_session_resumes_on_the_next_address(world):
    dead, first, second = [await world.proxy() for _ in range(3)]
    dead.go_offline()
    worker = await world.worker(addr=[dead.addr, first.addr, second.addr])
    address = worker.address
    first.go_offline()
    session = await reconnected(worker)
    assert (session.resumed, session.address) == (True, address)


async def test_unanswered_handshake_is_abandoned(world):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        addr = [f"127.0.0.1:{silent.getsockname()[1]}", world.gateway.addr]
        # gRPC itself would give up after 20 s.
        await world.agent(addr=addr, connect_timeout=1, wait_for_identity=19)


def test_backoff_spreads_a_crowd_and_respects_the_gateways_delay():
    crowd = [Backoff(0.2, 10) for _ in range(300)]
    for limit in 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 10, 10:
        delays = sorted(backoff.next() for backoff in crowd)
        assert 0 <= delays[0] < limit * 0.1 < limit * 0.9 < delays[-1] <= limit
    assert crowd[0].next(30) == 30


async def test_silent_gateway_is_abandoned(own_world):
    world = await own_world(AETHER_SESSION_HEARTBEAT_INTERVAL="200ms")
    proxy = await world.proxy()
    agent = await world.agent(addr=proxy.addr)
    proxy.drop_responses()
    assert "no data" in str((await notice(agent, notices.Disconnected)).error)
    await notice(agent, notices.Connected)


@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL], ids=["drain", "crash"])
async def test_sends_survive_a_restart_in_order(own_world, how):
    world = await own_world(AETHER_SHUTDOWN_TIMEOUT="1s")
    proxy = await world.proxy()
    agent, user = await world.agent(addr=proxy.addr), await world.user(addr=proxy.addr)
    sent = [str(i) for i in range(200)]
    results = [await user.submit(agent.address, text) for text in sent[:100]]
    await results[0]
    await asyncio.to_thread(world.gateway.stop, how)
    proxy.go_offline()
    results += [await user.submit(agent.address, text) for text in sent[100:]]
    await asyncio.to_thread(world.gateway.start)
    proxy.online = True
    await asyncio.gather(*results)
    assert await texts(agent, len(sent)) == sent


async def test_token_is_renewed_within_the_session(world):
    # The gateway warns after three quarters of a token's life, which the first one has behind it.
    ages, connected = [3000], asyncio.Event()

    async def token():
        if not ages:
            await connected.wait()
        return world.agent_options(age=ages.pop() if ages else 0)["token"]

    agent = await world.agent(token=token)
    first = agent.session
    connected.set()
    await notice(agent, notices.CredentialExpiring)
    while agent.session.credential_expires == first.credential_expires:
        await agent.keys().get("each response lets the client check again")
    assert agent.session.credential_expires > first.credential_expires
    assert agent.session.id == first.id


async def test_kick_ends_the_client(world):
    agent = await world.agent()
    await world.command("sessions", "kick", agent.address)
    with pytest.raises(aether.Closed) as raised:
        await agent.run()
    assert raised.value.code == "CLIENT_DISCONNECTED"
    assert (await notice(agent, notices.Disconnected)).final
    with pytest.raises(aether.Closed):
        await agent.send(agent.address, "late")


async def test_tls_verifies_the_gateway(own_world, world, tmp_path):
    certificate, key = tmp_path / "certificate.pem", tmp_path / "key.pem"
    command = "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=test"
    arguments = ["-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key]
    await asyncio.to_thread(subprocess.run, [*command.split(), *arguments], check=True)
    trusting = grpc.ssl_channel_credentials(certificate.read_bytes())
    with pytest.raises(aether.Unavailable, match="allow_plaintext"):
        await world.agent(tls=trusting)
    secure = await own_world(AETHER_TLS_CERT_FILE=str(certificate), AETHER_TLS_KEY_FILE=str(key))
    with pytest.raises(aether.Unavailable):
        await secure.agent(tls=grpc.ssl_channel_credentials(), connect_timeout=0.5)
    assert (await secure.agent(tls=trusting)).address


async def test_session_limit_comes_with_a_delay(own_world):
    world = await own_world(AETHER_LIMITS_SESSIONS_PER_WORKSPACE="1")
    await world.agent()
    rejection = None
    while not isinstance(rejection, aether.Throttled):  # A slow machine may time out first.
        with pytest.raises(aether.AetherError) as raised:
            await world.user(connect_timeout=0.5)
        rejection = raised.value
    assert rejection.retry_after > 0


async def test_server_with_only_the_base_protocol_is_unsupported(no_leaks):
    async def accept(frames, context):
        await anext(frames)
        yield pb.DownstreamMessage(connection_ack=pb.ConnectionAck(session_id="1"))

    method = grpc.stream_stream_rpc_method_handler(
        accept, response_serializer=pb.DownstreamMessage.SerializeToString
    )
    service = grpc.method_handlers_generic_handler("aether.v1.AetherGateway", {"Connect": method})
    server = grpc.aio.server(handlers=[service])
    port = server.add_insecure_port("127.0.0.1:0")
    await server.start()
    try:
        with pytest.raises(aether.Unsupported, match="it lacks urn:aether:jobs, "):
            await aether.connect(user="alice", addr=f"127.0.0.1:{port}", connect_timeout=60)
    finally:
        await server.stop(None)
