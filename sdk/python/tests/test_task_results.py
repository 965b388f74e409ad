"""What the conformance suite cannot show of results and waits."""

import asyncio
import dataclasses

import pytest

import aether
from aether._tasks import results, waits
from world import notice, until


@pytest.fixture
def no_polls(monkeypatch):
    monkeypatch.setattr(waits, "_FIRST_POLL", 3600)


async def is_waiting(client: aether.Client) -> bool:
    return bool(client._task_notices.waits._waiters)


async def test_a_wait_ends_with_the_notice_and_a_plain_handler_has_a_result(world, no_polls):
    creator, worker = await world.agent("a"), await world.agent("b")
    task_id = await creator.tasks.create('{"n": 2}', target=worker.address)
    assert (await notice(worker, aether.notices.TaskAssigned)).json() == {"n": 2}
    waiting = asyncio.create_task(creator.tasks.wait(task_id))
    await until(lambda: is_waiting(creator))
    assert (await creator.tasks.get(task_id)).result is None
    worker.serve_tasks(lambda task: [task.json()["n"] * 2])
    assert (await waiting).result == [4]
    assert not await is_waiting(creator)


async def test_closing_the_client_ends_its_waits(world, no_polls):
    creator = await world.agent("a")
    task_id = await creator.tasks.create(pool="idle")
    waiting = asyncio.create_task(creator.tasks.wait_all([task_id]))
    await until(lambda: is_waiting(creator))
    await creator.tasks.get(task_id)
    await creator.close()
    with pytest.raises(aether.AetherError):
        await waiting


async def test_values_that_cannot_be_results(world):
    class Broken(dict):
        def items(self):
            raise KeyError("secret")

    class Remote(dict):
        """The gateway would reject each try of a completion whose cause has the client's code."""

        def items(self):
            raise aether.Closed("secret")

    cycle: list[object] = []
    cycle.append(cycle)
    session = (await world.agent("a")).session
    for value in (Broken(a=1), Remote(a=1), float("nan"), b"bytes", "\ud800", cycle, {1}):
        with pytest.raises(aether.InvalidArgument) as raised:
            results.encode_result(session, value)
        assert "secret" not in str(raised.value)
    with pytest.raises(aether.AetherError, match="upgrade the gateway"):
        results.encode_result(dataclasses.replace(session, extensions=frozenset()), 1)


async def test_a_wait_returns_each_result_as_often_as_its_id_is_named(world):
    largest = "é" * ((128 << 10) - 1)  # with its quotes
    values = [0, False, "", [], None, 2**70, *[largest] * 20]
    creator, worker = await world.agent("a"), await world.agent("b")
    worker.serve_tasks(lambda task: values[task.json()])
    ids = [await creator.tasks.create(str(n), target=worker.address) for n in range(len(values))]
    tasks = await creator.tasks.wait_all(iter(ids * 2))
    assert [repr(task.result) for task in tasks] == [repr(value) for value in values * 2]
    assert not await is_waiting(creator)
