"""Sends, receipts, throttling and requests."""

import asyncio

import pytest

import aether
from aether import notices, proto
from aether._messages import requests, sender
from world import notice, reconnected, texts


async def test_message_arrives_with_its_fields(world):
    agent, user = await world.agent(), await world.user()
    options = {"type": "chat", "subject": "order.created", "metadata": {"k": "v"}, "ttl": 600}
    receipt = await user.send(agent.address, '{"é": 1}', message_id="m1", **options)
    assert (receipt.outcome, receipt.duplicate) == ("stored", False)
    m = await agent.receive()
    assert (m.source, m.topic, m.id, m.workspace) == (user.address, agent.address, "m1", world.name)
    assert (m.type, m.subject, m.metadata, m.attempt) == ("chat", "order.created", {"k": "v"}, 1)
    assert m.json() == {"é": 1}
    assert m.time.tzinfo is not None
    assert m.on_behalf_of is None
    assert (await user.send(agent.address, m.payload, message_id="m1", **options)).duplicate


async def test_dict_and_list_are_sent_as_json(world):
    agent, user = await world.agent(), await world.user()
    for send in user.send, user.submit, user.post:
        await send(agent.address, {"é": 1, "a": [None]})
        assert (await agent.receive()).payload == '{"é":1,"a":[null]}'.encode()
    reply = asyncio.create_task(user.request(agent.address, []))
    request = await agent.receive()
    await request.reply({"got": request.json()})
    assert (await reply).json() == {"got": []}
    with pytest.raises(aether.InvalidArgument, match="cannot be encoded as JSON"):
        await user.send(agent.address, {"amount": float("nan")})


async def test_order_holds_through_a_full_queue(world):
    agent, user = await world.agent(), await world.user(max_pending=100)
    sent = [f"{i}:" + "x" * (40_000 if i % 97 == 0 else i) for i in range(500)]
    await asyncio.gather(*(user.send(agent.address, text) for text in sent))
    assert await texts(agent, len(sent)) == sent


async def test_bad_input_leaves_the_session_open(world):
    agent = await world.agent()
    session, to = agent.session.id, agent.address
    for error, address, payload, options in [
        (aether.TooLarge, to, b"x" * (5 << 20), {}),
        (aether.InvalidArgument, to, "\ud800", {}),
        (aether.InvalidArgument, to, 7, {}),
        (aether.InvalidArgument, None, "", {}),
        (aether.InvalidArgument, "nowhere", "", {}),
        (aether.InvalidArgument, to, "", {"message_id": ""}),
        (aether.InvalidArgument, to, "", {"subject": "a..b"}),
        (aether.InvalidArgument, to, "", {"metadata": {"aether-x": ""}}),
        (aether.InvalidArgument, to, "", {"metadata": {"k": 1}}),
        (aether.InvalidArgument, to, "", {"metadata": {"k": "v" * 20_000}}),
        (aether.InvalidArgument, to, "", {"ttl": 0}),
        (aether.InvalidArgument, to, "", {"type": "letter"}),
        (aether.InvalidArgument, to, "", {"track": "first", "track_timeout": 4000}),
        (aether.PermissionDenied, "ag::elsewhere::bot::1", "", {}),
    ]:
        with pytest.raises(error) as raised:
            await agent.send(address, payload, **options)
        assert raised.value.not_stored
        assert not raised.value.safe_to_retry
    with pytest.raises(TypeError, match="subjekt"):
        await agent.send(to, "", subjekt="a")
    await agent.send(to, "fine")
    assert agent.session.id == session


async def test_rejected_post_is_a_notice(world):
    agent = await world.agent()
    message_id = await agent.post("ag::elsewhere::bot::1", "")
    error = (await notice(agent, notices.Rejected)).error
    assert (type(error), error.message_id) == (aether.PermissionDenied, message_id)


async def test_post_to_a_pool_without_consumers_is_a_notice(world):
    agent = await world.agent()
    pool = f"tb::{agent.workspace}::absent"
    message_id = await agent.post(pool, "")
    error = (await notice(agent, notices.Rejected)).error
    assert (type(error), error.to, error.message_id) == (aether.NotFound, pool, message_id)


async def test_lost_receipt_stores_the_message_once(world):
    proxy = await world.proxy()
    agent, user = await world.agent(dedupe_window=0), await world.user(addr=proxy.addr)
    proxy.drop_responses()
    result = await user.submit(agent.address, "once")
    assert await texts(agent, 1) == ["once"]
    proxy.cut()
    assert (await result).duplicate
    await user.send(agent.address, "next")
    assert await texts(agent, 1) == ["next"]


async def test_timeout_says_whether_the_message_may_be_stored(world):
    proxy = await world.proxy()
    agent, user = await world.agent(), await world.user(addr=proxy.addr, max_pending=1)
    proxy.drop_responses()
    written = await user.submit(agent.address, "written", timeout=0.5)
    with pytest.raises(aether.NotSent) as waited:
        await user.send(agent.address, "no room", timeout=0.01)
    with pytest.raises(aether.UnknownOutcome) as unknown:
        await written
    assert (waited.value.not_stored, waited.value.safe_to_retry) == (True, True)
    assert (unknown.value.not_stored, unknown.value.safe_to_retry) == (False, True)


async def test_cancelled_send_is_not_written_later(world):
    proxy = await world.proxy()
    agent, user = await world.agent(), await world.user(addr=proxy.addr)
    proxy.go_offline()
    await notice(user, notices.Disconnected)
    (await user.submit(agent.address, "cancelled")).cancel()
    proxy.online = True
    await user.send(agent.address, "kept")
    assert await texts(agent, 1) == ["kept"]


async def test_cancelled_callers_leave_the_session_open(world):
    agent = await world.agent()
    session = agent.session.id
    for operation in (
        agent.receive(),
        agent.keys().get("k"),
        agent.request(world.agent_address("away"), ""),
    ):
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0):
                await operation
    await agent.send(agent.address, "still here")
    assert await texts(agent, 1) == ["still here"]
    assert agent.session.id == session


async def test_tracked_send_reports_the_receivers_verdict(world):
    agent, user = await world.agent(), await world.user()

    @agent.on_message
    async def judge(message):
        if message.text == "bad":
            raise aether.Drop("not wanted")

    good = await user.send(agent.address, "good", track="first", track_timeout=120)
    bad = await user.send(f"ga::{world.name}", "bad", track="all", track_timeout=120)
    assert (good.outcome, good.acked) == ("acked", 1)
    assert (bad.outcome, bad.reason) == ("nacked", "not wanted")


async def test_throttling_makes_no_holes(own_world):
    world = await own_world(AETHER_RATE_MESSAGES="100")
    agent, user, hasty = await world.agent(), await world.user(), await world.user("bob")
    sent = [str(i) for i in range(300)]
    for text in sent:
        await user.post(agent.address, text)
    assert await texts(agent, len(sent)) == sent

    burst = (hasty.send(agent.address, "", fail_fast=True) for _ in range(1000))
    errors = [
        r for r in await asyncio.gather(*burst, return_exceptions=True) if isinstance(r, Exception)
    ]
    assert {(type(e), e.safe_to_retry) for e in errors} == {(aether.Throttled, True)}


async def test_handler_gets_its_reply_despite_a_full_window(world):
    oracle, user = await world.agent("oracle"), await world.user()
    oracle.on_message(lambda message: message.reply(message.text.upper()))
    for text in "abcdefgh":
        await user.send(world.agent_address(), text)
    agent = await world.agent(max_unacked=2)

    @agent.on_message
    async def relay(message):
        await message.reply((await agent.request(oracle.address, message.text)).payload)

    assert await texts(user, 8) == list("ABCDEFGH")


async def test_request_survives_a_reconnect(world):
    proxy = await world.proxy()
    agent, user = await world.agent(), await world.user(addr=proxy.addr)
    late = asyncio.create_task(notice(user, notices.LateReply))
    reply = asyncio.create_task(user.request(agent.address, "ping"))
    request = await agent.receive()
    proxy.go_offline()
    await request.reply("pong")
    proxy.online = True
    assert (await reply).text == "pong"
    await request.reply("second")
    assert (await late).message.text == "second"


async def test_request_without_a_reply_is_typed(world):
    user = await world.user()
    with pytest.raises(aether.NoReply) as raised:
        await user.request(world.pool, "")
    assert raised.value.details == {"reason": "no_consumers"}
    with pytest.raises((aether.NoReply, aether.UnknownOutcome)):  # The receipt may be late, too.
        await user.request(world.agent_address(), "", timeout=0.2)
    pending = asyncio.create_task(user.request(world.agent_address(), ""))
    await user.send(world.agent_address(), "after it")
    await user.close()
    with pytest.raises(aether.Closed):
        await pending


async def test_raw_frames_get_their_responses_as_notices(world):
    proxy = await world.proxy()
    agent = await world.agent(addr=proxy.addr)
    proxy.cut()
    await reconnected(agent)
    receipt = await agent.send(agent.address, "")
    where = proto.MessageStatusRequest(request_id="mine", message_id=receipt.message_id)
    await agent.send_frame(proto.UpstreamMessage(where_is=where))
    assert (await notice(agent, notices.Frame)).frame.message_status.request_id == "mine"
    with pytest.raises(aether.InvalidArgument):
        await agent.send_frame(proto.UpstreamMessage(ack=proto.DeliveryAck(up_to=1)))


async def test_reply_waits_out_an_outage(world, monkeypatch):
    agent, user = await world.agent(), await world.user()
    await user.send(agent.address, "question")
    message = await agent.receive()
    send = sender.Sender.send

    async def lose_first_receipt(self, to, payload, options):
        receipt = await send(self, to, payload, options)
        if receipt.duplicate:
            return receipt
        error = aether.Unavailable("the log is down", code="ERR_PUBLISH_FAILED", retryable=True)
        error.message_id, error._deduplicated = receipt.message_id, True
        raise error

    monkeypatch.setattr(sender.Sender, "send", lose_first_receipt)
    monkeypatch.setattr(sender, "_REPLY_RETRY", 0.01)
    assert (await message.reply("answer")).duplicate
    with pytest.raises(aether.Unavailable):
        await message.reply("answer", fail_fast=True)
    monkeypatch.setattr(sender, "_REPLY_PATIENCE", 0)
    with pytest.raises(aether.Unavailable):
        await message.reply("answer")


async def test_long_message_id_is_hashed_as_in_the_other_sdks(world):
    agent, user = await world.agent(), await world.user()
    digest = "f696c24ae52af2f9f6d5feaed130d4d13b3cf173ebe41887cfb73d210f77ae87"
    for given, sent in (("é" * 32, "é" * 32), ("é" * 33, digest)):
        receipt = await user.send(agent.address, "", message_id=given)
        assert (receipt.message_id, (await agent.receive()).id) == (sent, sent)
        assert (await user.send(agent.address, "", message_id=given)).duplicate


async def test_request_cycle_is_logged_once(world, monkeypatch, caplog):
    monkeypatch.setattr(requests, "CYCLE_WARNING_AFTER", requests.CYCLE_WARNING_AFTER - 30)
    agent, user = await world.agent(), await world.user()

    async def ask_itself(message):
        if message.text == "start":
            asked = [agent.request(agent.address, "", timeout=0.05) for _ in range(2)]
            await asyncio.gather(*asked, return_exceptions=True)
            await message.reply("")

    agent.on_message(ask_itself)
    await user.request(agent.address, "start")
    assert caplog.text.count(f"a request to {agent.address} has no reply") == 1
