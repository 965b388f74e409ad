"""A client's requests stay within the gateway's queue."""

import asyncio

from aether import proto as pb
from aether._connection.room import UNITS, Room, units_of


async def test_any_number_of_concurrent_writes_succeeds_in_order(world):
    agent = await world.agent("a")
    keys = agent.keys()
    counts = await asyncio.gather(*(keys.add("count") for _ in range(400)))
    assert counts == list(range(1, 401))
    await asyncio.gather(*(keys.put(str(i), bytes(900_000)) for i in range(12)))


async def test_a_later_request_overtakes_none_that_is_admitted_but_has_not_resumed() -> None:
    room = Room()
    entered: list[str] = []

    async def enter(name: str) -> None:
        await room.enter(1)
        entered.append(name)

    await room.enter(UNITS)
    earlier = asyncio.create_task(enter("earlier"))
    await asyncio.sleep(0)
    room.leave(UNITS)
    await enter("later")
    await earlier
    assert entered == ["earlier", "later"]


async def test_a_cancelled_request_keeps_no_units_and_holds_none_back() -> None:
    room = Room()
    await room.enter(UNITS)
    admitted, large, small = (asyncio.create_task(room.enter(units)) for units in (1, UNITS, 1))
    await asyncio.sleep(0)
    room.leave(1)
    admitted.cancel()
    large.cancel()
    async with asyncio.timeout(60):
        await small
        room.leave(UNITS)
        await room.enter(UNITS)


def test_requests_about_calls_need_no_room() -> None:
    call = pb.UpstreamMessage()
    call.create_task.call.SetInParent()
    assert units_of(call) == units_of(pb.UpstreamMessage(task_op=pb.TaskOperation(turn=1))) == 0
    assert units_of(pb.UpstreamMessage(task_op=pb.TaskOperation())) == 1
