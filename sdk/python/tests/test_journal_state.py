"""Branches that change the same key of the state, while steps fail and workers crash."""

import asyncio
import random

import pytest

import aether
from aether._journal import waits
from programs import race
from test_journal import fail, start, unanswered
from world import asked, crash, forever


async def items(call) -> str:
    return (await call.state.get("items") or b"").decode()


async def append(call, item: str) -> str:
    """Returns what it reads back."""
    await call.state.put("items", await items(call) + item)
    return await items(call)


async def crash_at(world, handle, reached: asyncio.Event) -> str:
    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await reached.wait()
    await crash(agent)
    await world.serving(handle)
    return await answer.text()


@pytest.mark.parametrize("second", ["step", "handler", "both"])
@pytest.mark.usefixtures("version_0")
async def test_change_that_another_branch_has_built_on_happens_once(world, second):
    added, stored, seen = asyncio.Event(), asyncio.Event(), []

    async def handle(call):
        async def first():
            seen.append(await append(call, "a"))
            added.set()
            if len(seen) == 1:
                await forever()

        async def others():
            await call.step("gate", added.wait)
            if second == "step":
                await call.step("second", append, call, "b")
            elif second == "handler":
                await append(call, "b")
            else:
                await call.state.put("items", await call.step("read", items, call) + "b")
            await call.step("stored", lambda: None)
            stored.set()

        await asyncio.gather(call.step("first", first), others())
        return await append(call, "c")

    assert await crash_at(world, handle, stored) == "abc"
    assert seen == ["a", "a"]


@pytest.mark.parametrize("reads_in_a_step", [False, True])
@pytest.mark.usefixtures("version_0")
async def test_crash_between_the_handlers_read_and_its_change(world, reads_in_a_step):
    added, priced, changed = asyncio.Event(), asyncio.Event(), asyncio.Event()

    async def handle(call):
        is_replay = priced.is_set()

        async def first():
            if is_replay:
                await changed.wait()
            await append(call, "a")
            added.set()
            await changed.wait()

        async def price():
            priced.set()
            if not is_replay:
                await forever()

        async def second():
            await call.step("gate", added.wait)
            before = await (call.step("read", items, call) if reads_in_a_step else items(call))
            await call.step("price", price)
            await call.state.put("items", before + "b")
            changed.set()

        await asyncio.gather(call.step("first", first), second())
        return await items(call)

    assert await crash_at(world, handle, priced) == "ab"


@pytest.mark.parametrize(("again", "expected"), [("draft", "draft b"), ("final", "final")])
@pytest.mark.usefixtures("version_0")
async def test_repeated_step_skips_a_plain_write_only_if_it_is_the_same(world, again, expected):
    written, stored = asyncio.Event(), asyncio.Event()

    async def handle(call):
        async def first():
            await call.state.put("items", again if written.is_set() else "draft")
            if not written.is_set():
                written.set()
                await forever()

        async def second():
            await call.step("gate", written.wait)
            await call.step("second", append, call, " b")
            stored.set()

        await asyncio.gather(call.step("first", first), second())
        return await items(call)

    assert await crash_at(world, handle, stored) == expected


@pytest.mark.usefixtures("version_0")
async def test_next_try_after_a_failure_reads_and_writes_as_in_plain_python(world):
    logged, stored = asyncio.Event(), asyncio.Event()

    async def handle(call):
        async def first():
            if not logged.is_set():
                await append(call, "error ")
                logged.set()
                await stored.wait()
                fail()
            await append(call, "done")

        async def second():
            await call.step("gate", logged.wait)
            await call.step("second", append, call, "b ")
            stored.set()

        options = aether.StepOptions("first", attempts=2, backoff=0)
        await asyncio.gather(call.step(options, first), second())
        return await items(call)

    assert await (await start(world, handle)).text() == "error b done"


@pytest.mark.parametrize("seed", range(12))
@pytest.mark.usefixtures("version_0")
async def test_tickets_are_those_of_an_undisturbed_run(world, seed):
    """Each step draws three numbers from one counter, under a lock."""
    rng, crashes = random.Random(seed), asyncio.Queue()
    points = set(rng.sample([(name, draw) for name in "abcd" for draw in range(3)], 3))

    async def handle(call):
        lock = asyncio.Lock()

        async def draw(name):
            tickets = []
            for number in range(3):
                async with lock:
                    tickets.append(len(await append(call, name)))
                await asyncio.sleep(rng.choice([0, 0.002, 0.02]))
                if (name, number) in points:
                    await asyncio.sleep(0.05)  # Other steps end meanwhile.
                    points.remove((name, number))
                    crashes.put_nowait(name)
                    await forever()
            return tickets

        drawn = await asyncio.gather(*(call.step(name, draw, name) for name in "abcd"))
        owners = {ticket: name for name, own in zip("abcd", drawn, strict=True) for ticket in own}
        return "".join(name for _, name in sorted(owners.items())) + " " + await items(call)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    for _ in range(3):
        await crashes.get()
        await crash(agent)
        agent = await world.serving(handle)
    by_tickets, stored = (await answer.text()).split()
    assert by_tickets == stored
    assert sorted(stored) == sorted("abcd" * 3)


@pytest.mark.parametrize("error", [ConnectionError(), aether.RetryAfter(0)])
@pytest.mark.parametrize("failing", ["a", "b", "ab", "ac"])
@pytest.mark.usefixtures("version_0")
async def test_retry_of_a_collected_failure_loses_no_other_branchs_change(world, failing, error):
    paid, failures = [], set(failing)

    def pay(name):
        if name in failures:
            failures.remove(name)
            raise error
        paid.append(name)

    async def handle(call):
        lock = asyncio.Lock()

        async def branch(name):
            async with lock:
                before = await items(call)
                await call.step(name, pay, name)
                await call.state.put("items", before + name)

        for result in await asyncio.gather(*map(branch, "abcd"), return_exceptions=True):
            if result is not None:
                raise result
        await call.sleep(0.001)
        return await items(call)

    assert await (await start(world, handle, attempts=2)).text() == "abcd"
    assert sorted(paid) == list("abcd")


@pytest.mark.parametrize("seed", range(16))
@pytest.mark.usefixtures("version_0")
async def test_each_branch_adds_one_item_whatever_a_retry_reorders(world, seed):
    rng, names = random.Random(seed), "abcde"
    failures, slots = (
        rng.sample(names, rng.randint(1, 2)) * rng.randint(1, 2),
        rng.choice([1, 2, 5]),
    )
    pays_under_the_lock = {name: rng.random() < 0.4 for name in names}
    beginning = rng.choice(["", "-", "-+"])

    async def pay(name):
        await asyncio.sleep(rng.choice([0, 0.005, 0.03]))
        if name in failures:
            failures.remove(name)
            raise aether.RetryAfter(0)

    async def handle(call):
        lock, semaphore = asyncio.Lock(), asyncio.Semaphore(slots)

        async def branch(name):
            async with semaphore:
                if not pays_under_the_lock[name]:
                    await call.step(name, pay, name)
                async with lock:
                    before = await items(call)
                    if pays_under_the_lock[name]:
                        await call.step(name, pay, name)
                    await call.state.put("items", before + name)

        if "-" in beginning:
            await call.state.put("items", "-")
        if "+" in beginning:
            await call.step("fill", append, call, "+")
        results = await asyncio.gather(*map(branch, names), return_exceptions=True)
        seen = await items(call)
        for error in filter(None, results):
            raise error
        return f"{seen} {await call.step('check', items, call)}"

    seen, stored = (await (await start(world, handle)).text()).split()
    assert seen == stored
    assert sorted(stored) == sorted(beginning + names)


@pytest.mark.usefixtures("version_0")
async def test_step_that_reads_by_a_list_changes_its_key_once(world):
    added, stored = asyncio.Event(), asyncio.Event()

    async def handle(call):
        async def first():
            listed = {key: value async for key, value in call.state.items()}
            await call.state.put("items", listed.get("items", b"") + b"a")
            if not added.is_set():
                added.set()
                await forever()

        async def second():
            await call.step("gate", added.wait)
            await call.step("second", append, call, "b")
            stored.set()

        await asyncio.gather(call.step("first", first), second())
        return await items(call)

    assert await crash_at(world, handle, stored) == "ab"


def lock_shared_with_a_step(entered: asyncio.Event, resumed: asyncio.Event, effects: list[str]):
    """Returns a handler in which a running step needs the lock of a branch that uses the state."""

    async def work(call):
        lock = asyncio.Lock()

        async def waiting():
            effects.append("waiting")
            entered.set()
            await resumed.wait()
            async with lock:
                await append(call, "a")

        async def holding():
            async with lock:
                await call.step("holding", resumed.wait)
                await append(call, "b")

        await asyncio.gather(call.step("waiting", waiting), holding())
        return await call.step("last", items, call)

    return work


async def test_work_goes_on_beside_a_question_without_a_reply(world, monkeypatch):
    monkeypatch.setattr(waits, "_PATIENCE", 0.01)
    entered, resumed, effects = asyncio.Event(), asyncio.Event(), []
    work = lock_shared_with_a_step(entered, resumed, effects)

    async def handle(call):
        return (await race(call.ask("Abort?"), work(call)))[0]

    answer = await start(world, handle)
    await entered.wait()
    await asyncio.sleep(0.2)
    resumed.set()
    assert await unanswered(answer) == "ba"
    assert effects == ["waiting"]


async def test_reply_reaches_a_call_whose_other_branch_goes_on(world, monkeypatch):
    monkeypatch.setattr(waits, "_PATIENCE", 0.2)
    shown, went_on = asyncio.Event(), asyncio.Event()

    async def handle(call):
        async def tick():
            if shown.is_set():
                went_on.set()
            await asyncio.sleep(0.1)

        async def poll():
            for number in range(900):
                await call.step(f"poll {number}", tick)

        return (await race(call.ask("Stop?"), poll()))[0].text

    answer = await start(world, handle)
    await asked(answer)
    shown.set()
    await went_on.wait()
    await answer.reply("yes")
    assert await unanswered(answer) == "yes"


async def test_closing_worker_lets_a_step_get_the_lock_around_the_state(world):
    entered, resumed, effects = asyncio.Event(), asyncio.Event(), []
    handle = lock_shared_with_a_step(entered, resumed, effects)
    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await entered.wait()
    closing = asyncio.create_task(agent.close())
    await asyncio.sleep(0.05)
    resumed.set()
    await closing
    await world.serving(handle)
    assert await answer.text() == "ba"
    assert effects == ["waiting"]
