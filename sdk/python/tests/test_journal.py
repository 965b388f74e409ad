"""Handlers whose result an interruption must not change."""

import asyncio
import concurrent.futures
import contextlib
import random
import threading
import time

import pytest

import aether
from aether._journal import replay, waits
from aether._journal.run import Run
from programs import race
from world import World, asked, crash, forever, read_until, until


async def start(world: World, handler, call_attempts: int = 0, **options) -> aether.Answer:
    agent, user = await world.serving(handler, **options), await world.user()
    retries = {"attempts": call_attempts} if call_attempts else {}
    return await user.call(agent.address, "", context_id="c", **retries)


async def replying(answer: aether.Answer, *replies: str) -> str:
    """Expects one question for each reply, and then the end."""
    for reply in replies:
        await asked(answer)
        await answer.reply(reply)
    return await answer.text()


async def unanswered(answer: aether.Answer) -> str:
    async def completed() -> str | None:
        with contextlib.suppress(aether.InputRequired):
            return await answer.text()

    return await until(completed)


def fail(reason: str = "broken") -> None:
    raise ValueError(reason)


async def test_equal_questions_of_two_branches_keep_their_replies(world):
    done = []

    async def handle(call):
        lock, shown = asyncio.Lock(), asyncio.Event()

        async def tool(action, check):
            await call.step(f"check {action}", check)
            async with lock:
                shown.set()
                await call.write(f"{action}: ")
                if (await call.ask("Go ahead?")).text == "yes":
                    await call.step(action, done.append, action)

        await asyncio.gather(tool("drop table", shown.wait), tool("read logs", list))

    assert await replying(await start(world, handle), "yes", "no") == "read logs: drop table: "
    assert done == ["read logs"]


@pytest.mark.parametrize("deploy", [False, True], ids=["unchanged", "a step is inserted"])
async def test_race_keeps_its_winner(world, deploy):
    booked = []

    async def handle(call):
        offers, decided = asyncio.Queue(), asyncio.Event()

        async def offer(name, work):
            if deploy and booked and name == "fast":
                await call.step("inserted", list)
            await call.step(name, work)
            offers.put_nowait(name)

        both = asyncio.gather(offer("slow", decided.wait), offer("fast", list))
        winner = await offers.get()
        decided.set()
        await call.step(f"book {winner}", booked.append, winner)
        await both
        await call.sleep(0)
        return winner

    answer = await start(world, handle, version_0=deploy)  # A strict call would be held.
    assert (await answer.text(), booked) == ("fast", ["fast"])


@pytest.mark.parametrize("durable", [False, True], ids=["asyncio.timeout", "call.timeout"])
async def test_child_that_timed_out_stays_timed_out(world, durable):
    done, refunded = [], asyncio.Event()

    async def stock(call):
        await refunded.wait()

    async def handle(call):
        child = await call.call(leaf.address, "")
        try:
            async with (call.timeout if durable else asyncio.timeout)(0.1):
                await child.text()
            await call.step("ship", done.append, "ship")
        except TimeoutError:
            await call.step("refund", done.append, "refund")
        refunded.set()
        await child.text()
        await call.ask("Anything else?")

    leaf = await world.serving(stock, "leaf")
    await replying(await start(world, handle), "no")
    assert done == ["refund"]


async def test_rejected_child_stays_rejected(world):
    ran, proceed = [], asyncio.Event()

    async def work(call):
        ran.append(call.text)
        await proceed.wait()

    async def handle(call):
        first = await call.call(leaf.address, "first", context_id="busy", when_busy="reject")
        with pytest.raises(aether.ConversationBusy):
            await call.call(leaf.address, "order", context_id="busy", when_busy="reject")
        proceed.set()
        await first.text()
        await (await call.call(leaf.address, "order", context_id="busy")).text()
        await call.ask("More?")

    leaf = await world.serving(work, "leaf")
    await replying(await start(world, handle), "no")
    assert ran == ["first", "order"]


@pytest.mark.parametrize("threads", [False, True], ids=["tasks", "threads"])
async def test_independent_branches_may_arrive_in_any_order(world, threads):
    runs = []

    def delay(name):
        return 0.03 * ((len(runs) + (name == "a")) % 2)

    async def with_tasks(call):
        async def branch(name):
            await asyncio.sleep(delay(name))
            await call.write(name)
            await call.step(name, asyncio.sleep, 0.1)
            await asyncio.sleep(delay(name))
            await call.ask(f"{name}?")

        runs.append(call)
        await asyncio.gather(*map(branch, "ab"))

    def with_threads(call):
        def branch(name):
            time.sleep(delay(name))
            call.step(name, call.write, name)
            call.ask(f"{name}?")

        runs.append(call)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(branch, "ab"))

    answer = await start(world, with_threads if threads else with_tasks)
    assert sorted(await replying(answer, "1", "2")) == ["a", "b"]


@pytest.mark.parametrize("plain", [False, True], ids=["async", "plain"])
async def test_branch_that_is_slow_in_a_replay_costs_no_reply(world, monkeypatch, plain):
    monkeypatch.setattr(replay, "MARGIN", 0.02)
    delays = iter([0, 0.3])

    async def with_tasks(call):
        async def slow():
            await asyncio.sleep(next(delays))
            await call.step("a", list)

        await asyncio.gather(slow(), call.step("b", asyncio.sleep, 0.05))
        return (await call.ask("Go?")).text

    def with_threads(call):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pool.submit(call.step, "b", time.sleep, 0.05)
            time.sleep(next(delays))
            call.step("a", list)
        return call.ask("Go?").text

    assert await replying(await start(world, with_threads if plain else with_tasks), "yes") == "yes"


async def test_timer_that_cancels_nothing_does_not_fire_early_in_a_replay(world):
    in_time = []

    async def handle(call):
        other = asyncio.create_task(asyncio.wait_for(call.step("slow", forever), 2.5))
        await call.step("a", asyncio.sleep, 2.3)
        task = asyncio.create_task(call.step("b", asyncio.sleep, 0.3))
        done, _ = await asyncio.wait([task], timeout=2)
        in_time.append(bool(done))
        await asyncio.gather(task, other, return_exceptions=True)
        await call.sleep(0)

    await (await start(world, handle)).text()
    assert in_time[0] == in_time[1]


async def test_handled_failure_is_final(world):
    paid = []

    async def handle(call):
        def pay(means):
            paid.append(means if call.attempt > 1 or means == "wallet" else fail())

        try:
            await call.step("card", pay, "card")
        except aether.StepFailed:
            await call.step("wallet", pay, "wallet")
        try:
            await call.step("thank", pay, "thanks")
        except aether.StepFailed as failure:
            raise aether.RetryAfter(0.01) from failure

    await (await start(world, handle, call_attempts=3)).text()
    assert paid == ["wallet", "thanks"]


@pytest.mark.parametrize("durable", [False, True], ids=["asyncio.timeout", "call.timeout"])
async def test_new_attempt_repeats_a_step_that_timed_out(world, durable):
    async def handle(call):
        try:
            async with (call.timeout if durable else asyncio.timeout)(0.2):
                await call.step("slow", forever if call.attempt == 1 else list)
        except TimeoutError as error:
            raise aether.RetryAfter(0.01) from error
        return "done"

    assert await (await start(world, handle, call_attempts=20)).text() == "done"


@pytest.mark.usefixtures("version_0")
async def test_failure_is_final_before_the_fallback_has_its_effect(world):
    cards, declined, paying = [], asyncio.Event(), asyncio.Event()

    async def wallet():
        if not paying.is_set():
            paying.set()
            await forever()

    async def handle(call):
        if paying.is_set() and call.attempt == 1:
            raise aether.RetryAfter(0.01)
        other = asyncio.create_task(call.step("other", declined.wait))
        with contextlib.suppress(aether.StepFailed):
            await call.step("card", lambda: cards.append(1) or fail())
        declined.set()
        await other
        await call.step("wallet", wallet)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "", attempts=2)
    await paying.wait()
    await crash(agent)
    await world.serving(handle)
    await answer.text()
    assert cards == [1]


async def test_timeout_of_a_replay_cannot_undo_a_step_that_the_handler_has_acted_on(world):
    shipping = asyncio.Event()

    async def ship():
        if not shipping.is_set():
            shipping.set()
            await forever()
        return "shipped"

    async def handle(call):
        try:
            async with asyncio.timeout(0 if shipping.is_set() else 600):  # The replay is slow.
                await call.step("charge", list)
        except TimeoutError:
            return "refunded"
        return await call.step("ship", ship)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await shipping.wait()
    await crash(agent)
    await world.serving(handle)
    assert await answer.text() == "shipped"


async def test_step_does_not_start_after_its_time_limit(world, monkeypatch):
    starts, now_ms = asyncio.Queue(), Run.now_ms

    async def charge():
        starts.put_nowait("charge")
        await forever()

    async def handle(call):
        with contextlib.suppress(TimeoutError):
            async with call.timeout(3600):
                await call.step("charge", charge)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await starts.get()
    await crash(agent)
    monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)
    await world.serving(handle)
    await answer.text()
    assert starts.empty()


async def test_task_group_cancels_its_tasks_in_the_same_order_in_each_run(world):
    orders = []

    async def handle(call):
        async def branch(number):
            try:
                await forever()
            finally:
                orders[-1].append(number)

        orders.append([])
        await call.step("first", list)
        with contextlib.suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                for number in range(20):
                    group.create_task(branch(number))
                group.create_task(call.step("fails", fail))
        await call.sleep(0)

    await (await start(world, handle)).text()
    assert orders[0] == orders[1]


async def test_branch_that_is_cancelled_as_the_handler_returns_ends(world):
    release, branches = threading.Event(), []

    async def handle(call):
        branches.append(asyncio.create_task(call.step("thread", release.wait)))
        await call.step("other", list)
        branches[0].cancel()
        await asyncio.sleep(0)

    await (await start(world, handle)).text()
    release.set()
    await asyncio.wait(branches)


async def test_plain_handler_has_time_limits_too(world):
    def handle(call):
        with call.timeout(600):
            with pytest.raises(TimeoutError), call.timeout(0.1):
                call.ask("Go?")
            call.sleep(0)
        return call.step("after", lambda: "expired")

    assert await unanswered(await start(world, handle)) == "expired"


async def test_each_sleep_is_fixed_by_its_first_run(world):
    runs, due = [], time.time()

    async def handle(call):
        runs.append(call)
        for _ in range(3):
            await call.sleep(random.random() / 100)
        await call.sleep(due - time.time())
        await call.write("awake")
        await call.sleep(31 * 86400)

    async def sleeps():
        return (await answer.info()).status == "hibernated"

    answer = await start(world, handle)
    await read_until(answer, "awake")
    await until(sleeps)
    assert len(runs) == 5


async def test_branches_sleep_together(world):
    runs = []

    async def handle(call):
        runs.append(call)
        await asyncio.gather(*(call.sleep(0.1) for _ in range(8)))

    await (await start(world, handle)).text()
    assert len(runs) <= 3
    assert (runs[0].released, runs[-1].released) == (True, False)


async def test_time_limit_withdraws_a_question(world):
    late = asyncio.Event()

    async def handle(call):
        async def linger():
            await call.write("too late")
            await late.wait()

        with contextlib.suppress(TimeoutError):
            async with call.timeout(0.2):
                return (await call.ask("Go?")).text
        await call.step("linger", linger)
        return None

    async def timed_out():
        with contextlib.suppress(aether.InputRequired):
            await read_until(answer, "too late")
            return True

    answer = await start(world, handle)
    await until(timed_out)
    with pytest.raises(aether.InvalidArgument):
        await answer.reply("yes")
    late.set()
    assert await answer.text() == "too late"


@pytest.mark.parametrize("waker", ["timer", "child"])
async def test_timer_or_child_wins_a_race_with_a_question(world, waker):
    async def handle(call):
        if call.parent_id:
            return await call.sleep(0.1)
        child = await call.call(world.agent_address(), "")
        await race(call.ask("Go?"), call.sleep(0.1) if waker == "timer" else child.text())
        return "woken"

    assert await unanswered(await start(world, handle)) == "woken"


@pytest.mark.parametrize("awake", [True, False], ids=["while it runs", "at the next wait"])
async def test_question_takes_its_reply_after_the_call_was_woken(world, awake):
    wake, reminding, reminded = asyncio.Event(), asyncio.Event(), asyncio.Event()
    user, boss = await world.user(), await world.user("boss")

    async def handle(call):
        async def remind(child):
            await child.text()
            reminding.set()
            await call.step("remind", reminded.wait)

        if call.parent_id:
            return str(await wake.wait())
        child = await call.call(world.agent_address(), "")
        asking = call.ask("Go?", choices=["yes"], approvers=[f"boss-{world.name}"])
        return (await asyncio.gather(asking, remind(child)))[0].text

    answer = await user.call((await world.serving(handle)).address, "", context_id="c")
    await asked(answer)
    (question,) = [question async for question in boss.questions()]
    wake.set()
    await reminding.wait()
    if not awake:
        reminded.set()
        await asked(answer)
    with pytest.raises(aether.PermissionDenied):
        await answer.reply("yes")
    with pytest.raises(aether.InvalidArgument, match="choices"):
        await question.reply("maybe")
    await question.reply("yes")
    with pytest.raises(aether.InvalidArgument, match="already"):
        await question.reply("yes")
    reminded.set()
    assert await answer.text() == "yes"
    (record,) = [record async for record in user.conversation("c")]
    assert [message.text for message in record.messages] == ["", "Go?", "yes", "yes"]


async def test_branch_that_never_rests_does_not_hide_a_question(world, monkeypatch):
    monkeypatch.setattr(waits, "_PATIENCE", 0.05)

    async def handle(call):
        async def poll():
            for number in range(900):
                await call.step(f"poll {number}", asyncio.sleep, 0.01)

        return (await race(call.ask("Stop?"), poll()))[0].text

    assert await replying(await start(world, handle), "yes") == "yes"
