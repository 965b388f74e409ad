"""Crashes, deploys, time limits and Stop in the middle of a step."""

import asyncio
import contextlib
import threading

import pytest

import aether
from aether import StepOptions
from aether._calls.files import Files
from aether._calls.transfer import Transfers
from aether._journal import work
from aether._journal.log import Log
from aether._journal.run import Run
from aether._journal.waits import Waits
from test_journal import fail, replying, start
from world import crash, until


@pytest.mark.parametrize("ending", ["crash", "close"])
async def test_next_worker_continues_the_tries_of_a_step(world, monkeypatch, ending):
    tries, resting = [], asyncio.Event()
    back_off, now_ms = Waits.back_off, Run.now_ms

    async def noting(waits, seconds):
        resting.set()
        await back_off(waits, seconds)

    async def handle(call):
        with contextlib.suppress(aether.StepFailed):
            options = StepOptions("card", attempts=2, backoff=60)
            await call.step(options, lambda: tries.append(call.step_key) or fail())

    monkeypatch.setattr(Waits, "back_off", noting)
    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await resting.wait()
    await (crash(agent) if ending == "crash" else agent.close(3600))
    assert len(tries) == 1
    monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 60_000)
    await world.serving(handle)
    await answer.text()
    assert tries == [tries[0]] * 2


@pytest.mark.parametrize("limit", ["call", "step"])
@pytest.mark.parametrize("hangs", [False, True])
async def test_compensation_waits_for_a_thread_unless_it_hangs(world, monkeypatch, limit, hangs):
    effects, proceed, now_ms = [], threading.Event(), Run.now_ms
    loop = asyncio.get_running_loop()

    async def handle(call):
        def charge():
            if limit == "call":
                monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)
                loop.call_soon_threadsafe(call._run.nudge)
            proceed.wait()
            effects.append("charge")

        options = StepOptions("charge", timeout=0.01 if limit == "step" else None)
        with contextlib.suppress(TimeoutError, aether.StepFailed):
            async with call.timeout(3600):
                await call.step(options, charge)
        if not hangs:
            loop.call_later(0.2, proceed.set)
        await call.step("refund", effects.append, "refund")

    monkeypatch.setattr(work, "_OVERRUN", 0.01 if hangs else 3600)
    await (await start(world, handle)).text()
    assert effects == (["refund"] if hangs else ["charge", "refund"])
    proceed.set()


@pytest.mark.parametrize("plain", [False, True], ids=["async", "plain"])
@pytest.mark.parametrize("early", [False, True], ids=["later", "at once"])
async def test_retry_keeps_a_step_that_ended_after_stop(world, plain, early):
    charges, begun, proceed = [], threading.Event(), threading.Event()
    receipt, cancelled = "r" * (2 << 20), asyncio.Event()

    def pay():
        charges.append(1)
        begun.set()
        proceed.wait()

    async def charge(call):
        await call.write("Charging. ")
        await call.state.put("receipt", receipt)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.to_thread(pay)
        cancelled.set()
        await asyncio.to_thread(proceed.wait)
        with contextlib.suppress(aether.TurnEnded):
            await call.write("Charged. ")
        return receipt

    async def handle(call):
        if call.text:
            return None
        await call.write("Hello. ")
        result = await call.step("charge", charge, call)
        return f"{len(result)} {len(await call.state.get('receipt'))}"

    def charge_plain(call):
        call.write("Charging. ")
        call.state.put("receipt", receipt)
        pay()
        with contextlib.suppress(aether.TurnEnded):
            call.write("Charged. ")
        return receipt

    def handle_plain(call):
        if call.text:
            return None
        call.write("Hello. ")
        result = call.step("charge", charge_plain, call)
        return f"{len(result)} {len(call.state.get('receipt'))}"

    agent = await world.serving(handle_plain if plain else handle, concurrency=1 + early)
    user = await world.user()
    answer = await user.call(agent.address, "")
    await asyncio.to_thread(begun.wait)
    await answer.cancel()
    if not plain:
        await cancelled.wait()  # At any later point, the cancellation would interrupt the step.
    if early:
        await world.command("tasks", "retry", answer.id)
    else:
        proceed.set()
    await (await user.call(agent.address, "a slot is free")).text()
    proceed.set()
    if not early:
        await world.command("tasks", "retry", answer.id)
    text = await (await user.attach(answer.id)).text()
    assert (text, charges) == (f"Hello. Charging. Charged. {2 << 20} {2 << 20}", [1])


@pytest.mark.parametrize("notified", [False, True], ids=["unnoticed", "notified"])
@pytest.mark.parametrize("moment", ["before the upload", "amid the upload", "before the write"])
async def test_retry_keeps_a_step_that_stop_meets_while_it_is_stored(
    world, monkeypatch, moment, notified
):
    charges, calls, stopped = [], [], asyncio.Event()
    owner, method = {
        "before the upload": (Files, "store_content"),
        "amid the upload": (Transfers, "_send"),
        "before the write": (Log, "_send_change"),
    }[moment]
    proceed = getattr(owner, method)

    async def is_cancelled():
        return calls[0].cancelled

    async def stop_first(*args):
        if charges and not stopped.is_set():
            await (await user.attach(calls[0].id)).cancel()
            if notified:
                await until(is_cancelled)
            stopped.set()
        return await proceed(*args)

    async def charge(call):
        await call.write("Charged. ")
        charges.append(1)
        return "r" * (2 << 20)

    async def handle(call):
        calls.append(call)
        return call.text or str(len(await call.step("charge", charge, call)))

    monkeypatch.setattr(owner, method, stop_first)
    agent, user = await world.serving(handle, concurrency=1), await world.user()
    if not notified:
        agent._connection.routes["turn_ended"] = lambda *_: None
    answer = await user.call(agent.address, "")
    await stopped.wait()
    await (await user.call(agent.address, "a slot is free")).text()
    await world.command("tasks", "retry", answer.id)
    text = await (await user.attach(answer.id)).text()
    assert (text, charges) == (f"Charged. {2 << 20}", [1])


@pytest.mark.usefixtures("version_0")
async def test_clean_up_that_a_deploy_has_reworded_runs_once(world):
    janitor = await world.serving(lambda call: call.text, "janitor")
    children = []

    async def handle(call):
        request = "free the room" if children else "release"
        children.append(await call.call(janitor.address, request, after_end=True))
        await call.step("hold", str)
        await call.ask("Book?", key="book")

    agent = await world.serving(handle)
    await replying(await (await world.user()).call(agent.address, ""), "yes")
    assert await (await agent.attach(children[1].id)).text() == "free the room"
    with pytest.raises(aether.AetherError, match="another clean-up"):
        await (await agent.attach(children[0].id)).text()


@pytest.mark.parametrize("attempts", [1, 2])
@pytest.mark.usefixtures("version_0")
async def test_stop_uses_no_attempt_and_makes_no_failure_final(world, attempts):
    tries, running = [], asyncio.Event()

    async def pay(name):
        tries.append(name)
        if tries == ["a"]:
            fail()
        if tries == ["a", "b"]:
            running.set()
            await asyncio.Event().wait()

    async def handle(call):
        turn = asyncio.Lock()

        async def branch(name):
            async with turn:
                await call.step(name, pay, name)

        for result in await asyncio.gather(*map(branch, "ab"), return_exceptions=True):
            if result is not None:
                raise result

    agent, user = await world.serving(handle, attempts=attempts), await world.user()
    answer = await user.call(agent.address, "")
    await running.wait()
    await answer.cancel()
    await world.command("tasks", "retry", answer.id)
    if attempts == 1:
        with pytest.raises(aether.CallFailed, match=r"ValueError: broken$"):
            await (await user.attach(answer.id)).text()
        await world.command("tasks", "retry", answer.id)
    await (await user.attach(answer.id)).text()
    assert tries == ["a", "b", "b", "a"]


@pytest.mark.parametrize("in_step", [False, True], ids=["handler", "step"])
@pytest.mark.parametrize("deletes", [False, True], ids=["get", "delete"])
async def test_state_waits_for_a_step_that_is_stored_after_its_time_limit(
    world, monkeypatch, in_step, deletes
):
    available, spill, now_ms = asyncio.Event(), Files.spill, Run.now_ms

    async def handle(call):
        async def stalling(*args):
            monkeypatch.setattr(Files, "spill", spill)
            call._run.nudge()
            await available.wait()
            return await spill(*args)

        async def book():
            await call.state.put("room", "7")
            monkeypatch.setattr(Files, "spill", stalling)
            monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)

        async def use():
            asyncio.get_running_loop().call_later(0.1, available.set)
            if deletes:
                await call.state.delete("room")
            return (await call.state.get("room") or b"none").decode()

        with pytest.raises(TimeoutError):
            async with call.timeout(3600):
                await call.step("book", book)
        room = await (call.step("use", use) if in_step else use())
        await call.ask("Go on?", key="go")
        return room

    answer = await start(world, handle)
    assert await replying(answer, "yes") == ("none" if deletes else "7")


@pytest.mark.parametrize("version_0", [False, True])
@pytest.mark.parametrize("further", [False, True])
async def test_step_that_ends_in_time_counts_although_it_is_stored_late(
    world, monkeypatch, version_0, further
):
    ran, runs = [], []
    send, now_ms = Log._send, Run.now_ms

    async def slow(log, batch):
        if any(item.step for item in batch):
            monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)
            runs[-1].nudge()
            await asyncio.sleep(0.05)
        await send(log, batch)

    async def handle(call):
        outcome = "expired"
        with contextlib.suppress(TimeoutError):
            async with call.timeout(3600):
                outcome = await call.step("pay", str, "paid")
                if further:
                    await call.step("too late", ran.append, 1)
        return outcome

    monkeypatch.setattr(Log, "_send", slow)
    monkeypatch.setattr(Run, "now_ms", lambda run: runs.append(run) or now_ms(run))
    agent = await world.serving(handle, version_0=version_0)
    assert await (await (await world.user()).call(agent.address, "")).text() == "paid"
    assert not ran


@pytest.mark.parametrize("version_0", [False, True])
@pytest.mark.parametrize("slow", [(Log, "_send"), (Files, "spill")], ids=["write", "upload"])
@pytest.mark.parametrize("other", ["nothing", "hangs", "begins", "retries"])
async def test_time_limit_waits_for_each_step_that_ends_in_time(
    world, monkeypatch, version_0, slow, other
):
    seen, runs, paid, overdue = [], [], asyncio.Event(), asyncio.Event()
    store, now_ms = getattr(*slow), Run.now_ms

    async def stall(*args):
        if paid.is_set() and not overdue.is_set():
            monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)
            runs[-1].nudge()
            for _ in range(200):
                await asyncio.sleep(0)
            overdue.set()
            await asyncio.sleep(0.2)
        return await store(*args)

    async def pay():
        await asyncio.sleep(0.05)
        paid.set()
        return "paid"

    async def ship():
        if overdue.is_set():
            seen.append("too late")
        await (overdue if other == "retries" else asyncio.Event()).wait()
        fail()

    async def paying(call):
        seen.append(await call.step("pay", pay))

    async def shipping(call):
        if other == "begins":
            await overdue.wait()
        if other != "nothing":
            await call.step(StepOptions("ship", attempts=2, backoff=0), ship)

    async def handle(call):
        try:
            async with call.timeout(3600):
                await asyncio.gather(paying(call), shipping(call))
        except TimeoutError:
            seen.append(await call.step("undo", str, "expired"))

    monkeypatch.setattr(*slow, stall)
    monkeypatch.setattr(Run, "now_ms", lambda run: runs.append(run) or now_ms(run))
    await (await start(world, handle, version_0=version_0)).text()
    assert seen == (["paid"] if other == "nothing" else ["paid", "expired"])
