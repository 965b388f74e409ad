"""Workers that freeze, block their event loop, or lose the file store."""

import asyncio
import signal
import threading
import time

import pytest

import aether
from aether._base import time as clocks
from aether._calls import transfer
from aether._connection import liveness
from aether._connection.confirmation import Confirmation
from aether._worker.turn import Turn

FREEZING_WORKER = """
import asyncio, os, signal, sys, aether

async def main():
    async with aether.connect(agent=sys.argv[1]) as client:
        async def effect(name):
            print(name, flush=True)

        @client.serve(resumable=True)
        async def handle(call):
            try:
                await call.step("reserve", effect, "reserve")
                print("freezing", flush=True)
                os.kill(os.getpid(), signal.SIGSTOP)
                await call.step("charge", effect, "charge")
            finally:
                print("ended", flush=True)
        await client.run()

asyncio.run(main())
"""


class Machine:
    """Clocks of a machine that can be suspended, which only its wall clock shows."""

    monotonic = staticmethod(time.monotonic)
    slept = 0

    def time(self):
        return time.time() + self.slept

    def suspend(self):
        self.slept += 60


@pytest.fixture
def machine(monkeypatch):
    machine = Machine()
    monkeypatch.setattr(clocks, "time", machine)
    return machine


async def test_thawed_process_runs_no_step_of_a_cancelled_call(world):
    user, options = await world.user(), world.agent_options()
    worker = await world.python(
        "-c", FREEZING_WORKER, options["agent"], AETHER_TOKEN=options["token"]
    )
    answer = await user.call(world.agent_address(), "buy")
    await worker.stdout.readuntil(b"freezing\n")
    await answer.cancel()
    await asyncio.sleep(1.1)
    output = asyncio.ensure_future(worker.stdout.readline())
    while not output.done():  # On a slow machine, the first signal may precede the freeze.
        worker.send_signal(signal.SIGCONT)
        await asyncio.wait([output], timeout=1)
    assert output.result() == b"ended\n"


@pytest.mark.parametrize("cancelled", [True, False])
async def test_first_step_after_a_suspension_needs_the_turn(world, machine, cancelled):
    user, effects, ended = await world.user(), [], asyncio.Event()

    async def charge():
        effects.append("charge")

    async def handle(call):
        try:
            if cancelled:
                world.gateway.command("tasks", "cancel", call.id)  # This blocks the loop.
            machine.suspend()
            await call.step("charge", charge)
        finally:
            ended.set()

    await user.call((await world.serving(handle)).address, "buy")
    await ended.wait()
    assert effects == ([] if cancelled else ["charge"])


async def test_claim_from_before_a_suspension_starts_no_handler(world, machine, monkeypatch):
    user, started, claim, claimed = await world.user(), [], Turn.claim, asyncio.Event()

    async def claim_and_suspend(turn):
        granted = await claim(turn)
        if not claimed.is_set():
            world.gateway.command("tasks", "cancel", turn.call.id)
            machine.suspend()
            claimed.set()
        return granted

    async def handle(call):
        started.append(call.text)

    monkeypatch.setattr(Turn, "claim", claim_and_suspend)
    agent = await world.serving(handle, resumable=False)
    await user.call(agent.address, "cancelled")
    await claimed.wait()
    await (await user.call(agent.address, "wanted")).text()
    assert started == ["wanted"]


async def test_steps_share_a_confirmation_and_distrust_a_late_one(machine):
    machine.monotonic, machine.time = lambda: 0, lambda: machine.slept
    confirmation, requests = Confirmation(), []

    async def ask():
        requests.append(machine.slept)
        await asyncio.sleep(0)
        if len(requests) == 1:
            machine.suspend()

    await confirmation.renew_if_stale(ask)
    machine.suspend()
    await asyncio.gather(*(confirmation.renew_if_stale(ask) for _ in range(10)))
    assert requests == [60, 120]


async def test_thread_proves_life_while_the_loop_is_blocked(own_world, monkeypatch):
    world = await own_world(AETHER_SESSION_HEARTBEAT_INTERVAL="500ms")
    accepted, send = threading.Event(), liveness.ProofOfLife._send_pulse

    def send_and_report(*args):
        send(*args)
        accepted.set()

    monkeypatch.setattr(liveness.ProofOfLife, "_send_pulse", send_and_report)
    agent = await world.agent()
    threads = [thread for thread in threading.enumerate() if thread.name == "aether-pulse"]
    assert accepted.wait(60)
    await agent.close()
    for thread in threads:
        await asyncio.to_thread(thread.join)


async def test_only_a_handler_waits_for_the_file_store(own_world, monkeypatch):
    world = await own_world()
    user, runs, failures = await world.user(), [], []
    store, away = world.gateway.directory / "data/files", world.gateway.directory / "away"

    class EndsTheOutage:
        def next(self, hint):
            failures.append(hint)
            if len(failures) % 12 == 0:
                away.rename(store)
            return 0

    def render():
        runs.append("render")
        return bytes(2 << 20)

    async def handle(call):
        store.rename(away)  # The first run uploads the result, and the second downloads it.
        report = await call.step("render", render)
        await call.sleep(0.001)
        return str(len(report))

    monkeypatch.setattr(transfer, "query_backoff", EndsTheOutage)
    answer = await user.call((await world.serving(handle)).address, "report")
    assert (await answer.text(), runs, len(failures)) == (str(2 << 20), ["render"], 24)
    store.rename(away)
    with pytest.raises(aether.Unavailable):
        await user.upload(aether.File(b"notes"))
