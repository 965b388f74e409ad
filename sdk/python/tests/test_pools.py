"""Pool workers with long, failing and interrupted jobs."""

import asyncio

import pytest

import aether
from world import forever, reconnected, take, texts


async def test_idle_worker_gets_the_jobs_behind_a_long_one(world):
    busy, user = await world.worker(), await world.user()
    done = asyncio.Queue()

    async def handle(job):
        done.put_nowait(job.text)
        if job.text == "long":
            await forever()

    # The fast jobs deepen the prefetch, so the worker has to release the jobs after the long one.
    busy.on_message(handle)
    jobs = [*(f"fast {i}" for i in range(50)), "long", *(f"short {i}" for i in range(20))]
    await asyncio.gather(*(user.send(world.pool, job) for job in jobs))
    assert await take(done, 51) == jobs[:51]
    (await world.worker()).on_message(handle)
    assert sorted(await take(done, 20)) == sorted(jobs[51:])


async def test_worker_without_a_handler_takes_no_jobs(world):
    await world.worker()
    worker, user = await world.worker(), await world.user()
    for text in "abc":
        await user.send(world.pool, text)
    assert await texts(worker, 3) == list("abc")


async def test_long_job_survives_reconnects(world):
    proxy = await world.proxy()
    worker, user = await world.worker(addr=proxy.addr), await world.user()
    started, proceed = asyncio.Queue(), asyncio.Event()

    @worker.on_message
    async def handle(job):
        started.put_nowait((job.text, job.attempt))
        await proceed.wait()

    await user.send(world.pool, "long")
    last = await user.submit(world.pool, "next", track="first", track_timeout=120)
    assert await started.get() == ("long", 1)
    for _ in range(3):
        proxy.cut()
        await reconnected(worker)
    proceed.set()
    assert (await last).outcome == "acked"
    assert await started.get() == ("next", 1)
    assert started.empty()


async def test_interrupted_job_costs_no_attempt(world):
    worker, user = await world.worker(), await world.user()
    started = asyncio.Event()

    @worker.on_message
    async def handle(job):
        started.set()
        try:
            await forever()
        except asyncio.CancelledError:
            raise RuntimeError("interrupted") from None

    await user.send(world.pool, "interrupted")
    await started.wait()
    closing = asyncio.create_task(worker.close())
    asyncio.get_running_loop().call_soon(closing.cancel)
    await asyncio.wait([closing])
    assert worker.closed
    await user.send(world.pool, "kept")
    successor = await world.worker()
    jobs = [await successor.receive() for _ in range(2)]
    assert {(job.text, job.attempt) for job in jobs} == {("interrupted", 1), ("kept", 1)}


async def test_worker_can_keep_its_pool_from_becoming_durable(world):
    worker, user = await world.worker(durable=False), await world.user()
    await user.send(world.pool, "first")
    (await worker.receive()).ack()
    await worker.close()

    async def keep_sending():
        while True:  # The gateway records the departure after the close.
            await user.send(world.pool, "late")

    with pytest.raises(aether.NotFound) as raised:
        await keep_sending()
    assert raised.value.details == {"reason": "no_consumers"}
    assert raised.value.not_stored


async def test_polling_worker_gets_jobs(world):
    worker, user = await world.worker(), await world.user()
    await user.send(world.pool, "job")
    while True:
        try:
            async with asyncio.timeout(0):
                job = await worker.receive()
            break
        except TimeoutError:
            await user.send(user.address, "a round trip between two polls")
    assert job.text == "job"
