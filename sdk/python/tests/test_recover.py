"""The option `recover`."""

import asyncio
import signal

import pytest

from aether.notices import Gap
from world import notice, reconnected, texts


@pytest.mark.parametrize(("recover", "expected"), [(None, ["2", "3"]), (False, ["3"])])
async def test_missed_broadcasts_arrive_once(world, recover, expected):
    proxy, sender, to = await world.proxy(), await world.agent(), f"gu::{world.name}"
    witness = await world.user("witness")
    options = world.user_options(also=["lobby"]) | {"workspace": "lobby", "addr": proxy.addr}
    user = await world.connect(**options, recover=recover, dedupe_window=0)
    await user.switch_workspace(world.name)
    await sender.send(to, "1")
    assert await texts(user, 1) == ["1"]
    proxy.go_offline()
    await sender.send(to, "2")
    await texts(witness, 2)
    proxy.online = True
    await reconnected(user)
    await sender.send(to, "3")
    for text in expected:
        assert await texts(user, 1) == [text]


@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
async def test_a_restart_of_dev_loses_no_broadcast(own_world, how):
    world = await own_world()
    proxy, to = await world.proxy(), f"ga::{world.name}"
    reader = await world.agent("reader", addr=proxy.addr)
    proxy.go_offline()
    await (await world.agent("first")).send(to, "1")
    await asyncio.to_thread(world.gateway.stop, how)
    await asyncio.to_thread(world.gateway.start)
    proxy.online = True
    await reconnected(reader)
    await (await world.agent("second")).send(to, "2")
    assert await texts(reader, 1) == ["1"]
    assert await texts(reader, 1) == ["2"]


async def test_too_much_gives_a_gap(world):
    proxy, sender, to = await world.proxy(), await world.agent(), f"gu::{world.name}"
    user, witness = await world.user(addr=proxy.addr), await world.user("witness")
    proxy.go_offline()
    for _ in range(5):
        await sender.send(to, "x" * 900_000)
        await texts(witness, 1)
    proxy.online = True
    assert await notice(user, Gap) == Gap(to, "reconnected", 0)
