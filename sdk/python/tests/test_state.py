"""Keys, checkpoints and grants."""

import asyncio
import math
from datetime import UTC, datetime, timedelta

import pytest

import aether
from aether import notices
from world import notice


async def test_values(world):
    keys = (await world.agent()).keys()
    assert await keys.get("k") == b""
    assert await keys.put_if_absent("k", "a", ttl=600)
    assert not await keys.put_if_absent("k", "b")
    assert await keys.compare_and_swap("k", "b", "c") == (False, b"a")
    assert (await keys.compare_and_swap("k", "a", "c"))[0]
    assert await keys.compare_and_delete("k", "a") == (False, b"c")
    await keys.delete("k")
    assert await keys.get("k") == b""


async def test_counters_and_sets(world):
    keys = (await world.agent()).keys()
    assert [await keys.add("n"), await keys.add("n", -3)] == [1, -2]
    assert await keys.add_within("n", 5, limit=2) == (False, -2)
    assert await keys.add_within("n", -1, limit=-3) == (True, -3)
    assert [await keys.add_member("s", m) for m in "aab"] == [(True, 1), (False, 1), (True, 2)]
    assert await keys.count_members("s") == 2


async def test_items_cover_all_pages_of_one_scope(world):
    agent = await world.agent()
    expected = [(f"job/{i:03}", str(i).encode()) for i in range(130)]
    for key, value in [*expected, ("other", b"")]:
        await agent.keys("exclusive").put(key, value)
    assert [item async for item in agent.keys("exclusive").items("job/")] == expected
    assert [item async for item in agent.keys().items()] == []
    assert await agent.purge_identity() == 131


async def test_implementations_share_a_workspace_scope(world):
    await (await world.agent("writer")).keys("workspace_shared").put("k", "v")
    reader = await world.agent("reader")
    assert await reader.keys("workspace_shared").get("k") == b"v"
    assert await reader.keys().get("k") == b""


async def test_a_user_needs_a_scope_of_one_user(world):
    agent = await world.agent()
    for scope in ("user", "user_workspace", "user_shared", "user_workspace_shared"):
        agent.keys(scope, user="ann")
    for shared in ((), ("global",), ("workspace_shared",), ("exclusive",)):
        for user in ("ann", ""):
            with pytest.raises(aether.InvalidArgument, match='"user_workspace"'):
                agent.keys(*shared, user=user)


async def test_key_errors_are_typed(world):
    keys = (await world.agent()).keys()
    await keys.put("text", "not a number")
    for error, operation in [
        (aether.InvalidArgument, keys.add("text")),
        (aether.InvalidArgument, keys.add("n", 0)),
        (aether.InvalidArgument, keys.add("n", 1 << 63)),
        (aether.InvalidArgument, keys.put("k", "", ttl=-1)),
        (aether.TooLarge, keys.put("k", b"x" * (2 << 20))),
        (aether.TooLarge, keys.get("k" * 513)),
        (aether.InvalidArgument, (await world.user()).keys().get("k")),
    ]:
        with pytest.raises(error):
            await operation


async def test_reads_are_retried_and_writes_are_not(world):
    proxy = await world.proxy()
    agent = await world.agent(addr=proxy.addr)
    observer = await world.agent("observer")
    proxy.drop_responses()
    write = asyncio.create_task(agent.keys().add("n"))
    read = asyncio.create_task(agent.keys().get("n"))
    sent = asyncio.create_task(agent.send(observer.address, "after both"))
    await observer.receive()
    proxy.cut()
    with pytest.raises(aether.UnknownOutcome):
        await write
    assert await read in (b"", b"1")
    await sent


async def test_checkpoints_and_configuration_reach_the_next_process(world):
    agent = await world.agent()
    await agent.keys().put("model", "small")
    await agent.checkpoints.save("a", b"", ttl=math.inf)
    await agent.checkpoints.save("b", "state")
    await agent.close()
    agent = await world.agent()
    assert (await agent.config()).workspace_keys == {"model": b"small"}
    assert await agent.checkpoints.keys() == ["a", "b"]
    assert [(await agent.checkpoints.load(key)).data for key in "ab"] == [b"", b"state"]
    await agent.checkpoints.delete("b")
    assert await agent.checkpoints.load("b") is None


async def test_grant_lets_an_agent_act_for_a_user(world):
    user, agent, helper = await world.user(), await world.agent(), await world.agent("helper")
    later = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=2)
    terms = aether.GrantTerms(operations=["send"], hops=1, renewable_until=later)
    grant = await user.grants.issue(agent.address, terms)
    assert (await user.grants.renew(grant.id, later)).terms.expires == later
    derived = await agent.grants.derive(grant.id, helper.address)
    assert [g.id for g in await helper.grants.held()] == [derived.id]
    assert {g.id for g in await user.grants.given()} == {grant.id, derived.id}

    await helper.send(agent.address, "", grant=derived.id)
    assert (await agent.receive()).on_behalf_of == (await agent.grants.get(grant.id)).subject
    await user.grants.revoke(grant.id)
    await notice(helper, notices.GrantRevoked)
    with pytest.raises(aether.PermissionDenied):
        await helper.send(agent.address, "", grant=derived.id)
