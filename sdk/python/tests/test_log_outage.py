"""The send queue during an outage of the log, with a scripted gateway and a manual clock."""

import asyncio
import types

import pytest

import aether
from aether import proto as pb
from aether._base.posts import PostSet
from aether._connection import status
from aether._connection.options import Options
from aether._messages import outgoing, sender, throttle


class Outage:
    def __init__(self, monkeypatch, code="ERR_PUBLISH_FAILED", **options):
        self.now, self.code, self.blocked_from = 1.0, code, 0
        self.stored, self.notices = [], []
        fake = types.SimpleNamespace
        for module in (outgoing, sender, throttle):
            clock = fake(**vars(module.time) | {"monotonic": lambda: self.now})
            monkeypatch.setattr(module, "time", clock)
        monkeypatch.setattr(sender, "TICK", 0)
        self.link = fake(draining=False)
        connection = fake(
            options=Options(**options),
            waits_for_log=options.get("wait_for_log", False),
            loose_posts=PostSet(),
            routes={},
            link=None,
            loop=asyncio.get_running_loop(),
            session=fake(max_payload=1000),
            notifier=fake(put=self.notices.append),
        )
        self.sender = sender.Sender(connection, names_pool_work=lambda _: False)
        self.routes = connection.routes

    async def advance(self, seconds):
        for _ in range(int(seconds * 10)):
            self.now += 0.1
            await asyncio.sleep(0)
            for frame in self.sender.outgoing(self.link):
                self.answer(pb.UpstreamMessage.FromString(frame).send)

    def answer(self, send):
        if self.blocked_from not in (0, send.resumes_from):
            code, details = "ERR_UNAVAILABLE", {}
        elif self.code:
            code, details = self.code, {"reason": "log_unavailable"}
            self.blocked_from = send.sequence
        else:
            self.blocked_from = 0
            self.stored.append(send.payload)
            self.routes["receipt"](self.link, pb.SendReceipt(request_id=send.request_id))
            return
        details["throttled_from"] = str(self.blocked_from)
        response = pb.ErrorResponse(code=code, retryable=True, details=details)
        self.sender.rejected(send.request_id, status.from_response(response))


@pytest.mark.parametrize("room", [2, 10])
async def test_posts_wait_and_a_send_behind_them_fails_in_time(monkeypatch, room):
    outage = Outage(monkeypatch, max_pending=room)
    for text in "12":
        await outage.sender.post("a", text, {})
    hasty = asyncio.create_task(outage.sender.send("a", "hasty", {}))
    await outage.advance(6)
    assert (hasty.exception().code, hasty.exception().not_stored) == ("ERR_UNAVAILABLE", True)
    await outage.advance(100)
    outage.sender.detach()
    outage.sender.attach(outage.link)
    outage.code, outage.blocked_from = "", 0
    await outage.advance(2)
    assert (outage.stored, outage.notices) == ([b"1", b"2"], [])


@pytest.mark.parametrize("code", ["ERR_UNAVAILABLE", "ERR_PUBLISH_FAILED"])
async def test_waiting_send_ends_after_two_minutes(monkeypatch, code):
    outage = Outage(monkeypatch, code, wait_for_log=True)
    result = (await outage.sender.submit("a", "1", {})).result
    await outage.advance(119)
    assert not result.done()
    await outage.advance(3)
    error = result.exception()
    assert (error.code, error.not_stored) == (code, code == "ERR_UNAVAILABLE")
    assert error.safe_to_retry


async def test_end_of_the_client_reports_a_waiting_post_at_once(monkeypatch):
    outage = Outage(monkeypatch)
    await outage.sender.post("a", "1", {})
    await outage.advance(1)
    outage.sender.finish(aether.Closed("the client is closed"))
    assert [type(notice.error) for notice in outage.notices] == [aether.UnknownOutcome]
    await outage.advance(2)
    assert len(outage.notices) == 1


async def post_many(outage, **first_options):
    """Starts 1,500 posts, and returns how many have returned after a second."""
    posts = [
        asyncio.create_task(outage.sender.post("a", f"{i:04}", first_options if i < 1024 else {}))
        for i in range(1500)
    ]
    await outage.advance(1)
    return sum(post.done() for post in posts)


@pytest.mark.parametrize(
    ("options", "returned"),
    [({}, [1500]), ({"max_pending": 1024}, [1024]), ({"pending_bytes": 75_000}, range(1100, 1400))],
)
async def test_posts_overflow_during_an_outage(monkeypatch, options, returned):
    outage = Outage(monkeypatch, **options)
    assert await post_many(outage) in returned
    outage.sender.detach()
    outage.sender.attach(outage.link)
    outage.code, outage.blocked_from = "", 0
    while frames := outage.sender.outgoing(outage.link):
        for frame in frames:
            outage.answer(pb.UpstreamMessage.FromString(frame).send)
    assert len(outage.stored) == 1024
    await outage.advance(5)
    assert (outage.stored, outage.notices) == ([b"%04d" % i for i in range(1500)], [])


@pytest.mark.parametrize(("first_options", "failed"), [({}, 1500), ({"timeout": 3600}, 476)])
async def test_buffered_posts_fail_after_two_minutes(monkeypatch, first_options, failed):
    outage = Outage(monkeypatch, "ERR_UNAVAILABLE")
    await post_many(outage, **first_options)
    outage.now += 117
    await outage.advance(1)
    assert not outage.notices
    await outage.advance(4)
    assert [notice.error.code for notice in outage.notices] == ["ERR_UNAVAILABLE"] * failed
    outage.sender.finish(aether.Closed("the client is closed"))


async def test_close_waits_for_buffered_posts_and_reports_them(monkeypatch):
    outage, reason = Outage(monkeypatch), aether.Closed("the client is closed")
    await post_many(outage)
    assert len(outage.sender.close(reason)) == 1500
    outage.sender.finish(reason)
    assert len(outage.notices) == 1500
