"""The times of `in_order`, and its blocking form. test/conformance has its other rules."""

import asyncio
import dataclasses
import queue
import types

import pytest

import aether
from aether import blocking
from aether import proto as pb
from aether._messages import ordering
from aether._messages.acks import Settlement
from aether._messages.delivery import Delivery
from world import World


class Tries:
    """Fails one message again and again. Each backoff is recorded, and ends at once."""

    def __init__(self, monkeypatch):
        self.delays, self.timers, self.log_is_down = [], [], False
        ended = asyncio.get_running_loop().create_future()
        self.link = types.SimpleNamespace(ended=ended, draining=False, outages=0)
        self.ordering = ordering.Ordering(lambda: None, lambda: self.log_is_down)
        self.message = Delivery(pb.IncomingMessage(message_id="m", delivery_id=1), None, 0)
        loop = types.SimpleNamespace(call_later=self.call_later)
        monkeypatch.setattr(
            ordering, "asyncio", types.SimpleNamespace(get_running_loop=lambda: loop)
        )
        monkeypatch.setattr(ordering, "random", types.SimpleNamespace(random=lambda: 0.5))
        monkeypatch.setattr(ordering.Confirmation, "is_stale", lambda _: False)

    def call_later(self, delay, function, *args):
        self.delays.append(round(delay, 2))
        self.timers.append(lambda: function(*args))
        return types.SimpleNamespace(cancel=lambda: None)

    def fail(self, delay=0, rejections=0):
        assert self.ordering.start_try(self.message, self.link)
        self.link.outages += rejections
        last = self.ordering.end_try(self.message, Settlement.retry("busy", delay))
        if last is None:
            assert not self.ordering.start_try(self.message, self.link)
            self.timers.pop()()
        return last


async def test_backoff_doubles_up_to_thirty_seconds(monkeypatch):
    tries = Tries(monkeypatch)
    results = [tries.fail() for _ in range(20)]
    assert results == [None] * 19 + [dataclasses.replace(Settlement.dead_letter("busy"), tries=20)]
    # The jitter takes a tenth off each delay.
    assert tries.delays == [0.18, 0.36, 0.72, 1.44, 2.88, 5.76, 11.52, 23.04] + [27] * 11


async def test_tries_in_an_outage_do_not_count_and_follow_sooner(monkeypatch):
    tries = Tries(monkeypatch)
    for _ in range(25):
        tries.fail(rejections=1)
    tries.log_is_down = True
    tries.fail()
    assert tries.delays == [0.18, 0.36, 0.72, 1.44, 2.88] + [4.5] * 21
    tries.log_is_down = False
    tries.fail()
    assert (tries.message.attempt, tries.delays[-1]) == (1, 0.18)
    tries.fail(delay=100_000)
    assert (tries.message.attempt, tries.delays[-1]) == (2, 3600)


def test_blocking_handler_keeps_the_order(gateway):
    world, tries, earlier = World(gateway), queue.Queue(), []
    with blocking.connect(**world.agent_options(), in_order=True) as agent:
        with pytest.raises(aether.InvalidArgument, match="needs a handler"):
            agent.receive()
        for text in ("created", "paid"):
            agent.send(agent.address, text)

        @agent.on_message
        def handle(message):
            tries.put((message.text, message.attempt, message.redelivered))
            if message.text == "created" and message.attempt == 1:
                earlier.append(message)
                message.nack("busy", retry_after=0.001)
            elif message.text == "created" and message.attempt == 2:
                earlier[0].ack()  # Its try has ended.
                raise RuntimeError("the database is busy")

        assert [tries.get(timeout=60) for _ in range(4)] == [
            ("created", 1, False),
            ("created", 2, True),
            ("created", 3, True),
            ("paid", 1, False),
        ]
