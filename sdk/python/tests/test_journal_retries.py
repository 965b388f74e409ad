"""In version 0, a retry repeats a failure unless a later operation may have been its fallback."""

import asyncio
import contextlib

import pytest

import aether
from programs import race
from world import asked

pytestmark = pytest.mark.usefixtures("version_0")


class Shop:
    """Its card and its hotel each fail once."""

    def __init__(self, failure: Exception | None = None) -> None:
        self.done: list[str] = []
        self.failing = {"card", "hotel"}
        self.failure = failure
        self.declined = asyncio.Event()

    def do(self, name: str) -> None:
        if name in self.failing:
            self.failing.remove(name)
            raise self.failure or ValueError(name)
        self.done.append(name)


async def step(call, shop, name):
    await call.step(name, shop.do, name)


async def collect(call, shop, pay=None) -> list[Exception]:
    """Another branch begins a step after the card has failed."""

    async def card():
        try:
            await (pay or step(call, shop, "card"))
        finally:
            shop.declined.set()

    async def other():
        await call.step("wait", shop.declined.wait)
        await step(call, shop, "mail")

    return list(filter(None, await asyncio.gather(card(), other(), return_exceptions=True)))


async def collected(call, shop):
    for error in await collect(call, shop):
        raise error


async def collected_child(call, shop):
    async def pay():
        await (await call.call(shop.address, "card")).text()

    for error in await collect(call, shop, pay()):
        raise error


async def collected_in_turns(call, shop):
    semaphore = asyncio.Semaphore()

    async def one(name):
        async with semaphore:
            await step(call, shop, name)

    if any(await asyncio.gather(*map(one, ["card", "hotel", "mail"]), return_exceptions=True)):
        raise RuntimeError("some have failed")


async def collected_with_a_fallback(call, shop):
    for error in await collect(call, shop):
        await step(call, shop, "wallet")
        raise error


async def in_turns(call, shop, names=("card", "mail", "sms"), join=asyncio.gather):
    """The failure frees the semaphore, so the next step begins before the handler raises."""
    semaphore = asyncio.Semaphore()

    async def one(name):
        async with semaphore:
            with contextlib.suppress(KeyError):
                try:
                    await step(call, shop, name)
                except (aether.QuestionExpired, TimeoutError):
                    pytest.fail("it is another error")

    await join(*map(one, names))


async def in_a_group(call, shop):
    async def join(*branches):
        async with asyncio.TaskGroup() as group:
            for branch in branches:
                group.create_task(branch)

    await in_turns(call, shop, ("card", "hotel"), join)


async def beside_a_running_step(call, shop):
    semaphore = asyncio.Semaphore(2)

    async def work(name):
        await (shop.declined.wait() if name == "mail" else asyncio.sleep(0))
        if name == "sms":
            shop.declined.set()
        shop.do(name)

    async def one(name):
        async with semaphore:
            await call.step(name, work, name)

    await asyncio.gather(*map(one, ["mail", "card", "sms"]))


async def in_nested_branches(call, shop):
    async def join(*branches):
        await asyncio.gather(*(asyncio.gather(branch) for branch in branches))

    await in_turns(call, shop, join=lambda *branches: asyncio.create_task(join(*branches)))


async def awaited_one_by_one(call, shop):
    failing = [asyncio.create_task(step(call, shop, name)) for name in ("card", "hotel")]
    await asyncio.wait(failing)
    await step(call, shop, "mail")
    for task in failing:
        await task


async def race_before_the_failure_is_read(call, shop):
    paying = asyncio.create_task(step(call, shop, "card"))
    paying.add_done_callback(lambda _: shop.declined.set())
    await shop.declined.wait()
    await race(call.step("slow", asyncio.Event().wait), call.step("fast", list))
    await step(call, shop, "mail")
    await paying


async def inspected(call, shop):
    paying = asyncio.create_task(step(call, shop, "card"))
    await asyncio.wait([paying])
    if paying.exception():
        await asyncio.gather(step(call, shop, "wallet"))
    await paying


async def fallback_in_another_branch(call, shop):
    paid = asyncio.Event()

    async def card():
        try:
            await step(call, shop, "card")
        except aether.StepFailed:
            shop.declined.set()
            await paid.wait()
            raise

    async def wallet():
        await shop.declined.wait()
        await step(call, shop, "wallet")
        paid.set()

    await asyncio.gather(card(), wallet())


async def fallback_of_a_cancelled_branch(call, shop):
    async def wallet():
        try:
            await asyncio.Event().wait()
        except asyncio.CancelledError:
            await step(call, shop, "wallet")
            raise

    async with asyncio.TaskGroup() as group:
        group.create_task(wallet())
        group.create_task(step(call, shop, "card"))


async def cleanup(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        await step(call, shop, "unlock")


async def cleanups_with_time_limits(call, shop):
    try:
        await cleanup(call, shop)
    finally:
        async with call.timeout(3600):
            await step(call, shop, "log")


async def cleanup_in_the_last_attempt(call, shop):
    try:
        await step(call, shop, "card")
        await step(call, shop, "hotel")
    finally:
        await step(call, shop, "unlock")


async def cleanup_of_a_stack(call, shop):
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(step, call, shop, "unlock")
        await step(call, shop, "card")


async def cleanup_after_another_error(call, shop):
    try:
        if call.attempt == 1:
            raise ConnectionError
        await step(call, shop, "mail")
    finally:
        await step(call, shop, "unlock")


async def context_in_an_except_clause(call, shop):
    try:
        raise KeyError
    except KeyError:
        async with contextlib.AsyncExitStack() as stack:
            stack.push_async_callback(step, call, shop, f"attempt {call.attempt}")


async def cleanups_in_tasks(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        both = asyncio.gather(*(call.step(name, shop.do, "unlock") for name in "ab"))
        await asyncio.wait_for(asyncio.shield(both), 3600)


async def guarded_cleanup(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        try:
            await step(call, shop, "unlock")
        except aether.StepFailed:
            shop.do("alarm")


async def cleanup_before_a_compensation(call, shop):
    try:
        await cleanup(call, shop)
    except aether.StepFailed as failure:
        await step(call, shop, "cancel")
        raise RuntimeError("no booking") from failure


async def cleanup_of_a_producer(call, shop):
    pages = asyncio.Queue()

    async def produce():
        try:
            await step(call, shop, "card")
        finally:
            await step(call, shop, "unlock")
            pages.put_nowait(None)

    producing = asyncio.create_task(produce())
    await pages.get()
    await producing


async def cleanup_before_a_signal(call, shop):
    consuming = asyncio.create_task(shop.declined.wait())
    try:
        try:
            await step(call, shop, "card")
        finally:
            await step(call, shop, "unlock")
            shop.declined.set()
    finally:
        await consuming


async def cleanup_beside_a_branch(call, shop):
    other = asyncio.create_task(call.step("wait", shop.declined.wait))
    try:
        await cleanup(call, shop)
    finally:
        shop.declined.set()
        await other


async def cleanup_of_a_tolerated_failure(call, shop):
    with contextlib.suppress(aether.StepFailed):
        await cleanups_with_time_limits(call, shop)


async def cleanup_of_a_context(call, shop):
    @contextlib.asynccontextmanager
    async def locked():
        try:
            yield
        finally:
            await call.step("unlock", shop.do, "unlock")

    async with locked():
        await step(call, shop, "card")


async def compensation(call, shop):
    try:
        await step(call, shop, "card")
    except aether.StepFailed:
        await call.step("cancel", shop.do, "cancel")
        raise


async def compensation_in_finally(call, shop):
    action = "cancel"
    try:
        await step(call, shop, "card")
        action = "confirm"
    finally:
        await call.step("settle", shop.do, action)


async def compensation_in_a_helper(call, shop):
    async def settle():
        if "card" not in shop.done:
            await step(call, shop, "cancel")

    try:
        await step(call, shop, "card")
    finally:
        await settle()


async def cleanup_before_a_fallback(call, shop):
    try:
        await cleanup(call, shop)
    except aether.StepFailed:
        await step(call, shop, "wallet")


async def attempt_twice(world, booking):
    """Returns the side effects with the call's status, and the reason of its failure."""
    shop = Shop()

    async def handle(call):
        try:
            await booking(call, shop)
        except Exception as error:
            raise aether.RetryAfter(0.001) from error

    shop.address = (await world.serving(lambda call: shop.do(call.text), "bank")).address
    agent = await world.serving(handle, attempts=2)
    answer = await (await world.user()).call(agent.address, "")
    reason = ""
    try:
        await answer.text()
    except aether.CallFailed as failure:
        reason = failure.message
    return " ".join([*shop.done, answer.status]), reason


@pytest.mark.parametrize(
    ("booking", "expected"),
    [
        (collected, "mail card completed"),
        (collected_child, "mail card completed"),
        (collected_in_turns, "mail card hotel completed"),
        (collected_with_a_fallback, "mail wallet failed"),
        (in_turns, "mail sms card completed"),
        (in_nested_branches, "mail sms card completed"),
        (awaited_one_by_one, "mail card hotel completed"),
        (race_before_the_failure_is_read, "mail failed"),
        (inspected, "wallet failed"),
        (fallback_in_another_branch, "wallet failed"),
        (fallback_of_a_cancelled_branch, "wallet failed"),
        (compensation, "cancel failed"),
    ],
)
async def test_second_attempt(world, booking, expected):
    outcome, reason = await attempt_twice(world, booking)
    assert ("the step was not run again" in reason) == expected.endswith("failed")
    assert sorted(outcome.split()) == sorted(expected.split())


@pytest.mark.parametrize(
    ("booking", "expected"),
    [
        (cleanup, "card unlock completed"),
        (cleanups_with_time_limits, "card unlock log completed"),
        (cleanup_of_a_context, "card unlock completed"),
        (cleanup_of_a_stack, "card unlock completed"),
        (cleanup_after_another_error, "mail unlock completed"),
        (compensation_in_finally, "card confirm completed"),
        (compensation_in_a_helper, "card completed"),
        (cleanup_in_the_last_attempt, "card unlock failed"),
        (cleanup_before_a_fallback, "unlock wallet completed"),
        (cleanup_of_a_tolerated_failure, "unlock log completed"),
        (context_in_an_except_clause, "attempt 1 completed"),
        (cleanups_in_tasks, "card unlock unlock completed"),
        (guarded_cleanup, "card unlock completed"),
        (cleanup_before_a_compensation, "card unlock completed"),
        (cleanup_of_a_producer, "unlock failed"),
        (cleanup_before_a_signal, "card unlock completed"),
        (cleanup_beside_a_branch, "unlock failed"),
    ],
)
async def test_no_retry_follows_its_cleanup(world, caplog, booking, expected):
    outcome, _ = await attempt_twice(world, booking)
    assert outcome == expected
    assert "differs from its journal" not in caplog.text


@pytest.mark.parametrize("failure", [None, aether.RetryAfter(0.001)])
async def test_cleanup_runs_if_the_handlers_own_retry_after_has_no_attempt_left(world, failure):
    shop = Shop(failure)

    async def handle(call):
        try:
            await step(call, shop, "card")
        except Exception as error:
            raise aether.RetryAfter(0.001) from error
        finally:
            await step(call, shop, "unlock")

    agent = await world.serving(handle)
    with pytest.raises(aether.CallFailed):
        await (await (await world.user()).call(agent.address, "")).text()
    assert shop.done == ["unlock"]


async def test_cleanup_runs_if_the_handler_drops_the_call(world):
    shop = Shop()

    async def handle(call):
        try:
            await cleanup(call, shop)
        except aether.StepFailed as error:
            raise aether.Drop("declined") from error

    agent = await world.serving(handle, attempts=2)
    with pytest.raises(aether.CallFailed, match="declined"):
        await (await (await world.user()).call(agent.address, "")).text()
    assert shop.done == ["unlock"]


@pytest.mark.parametrize(
    ("booking", "expected"),
    [
        (in_turns, "card mail sms"),
        (in_a_group, "card hotel"),
        (beside_a_running_step, "card mail sms"),
        (awaited_one_by_one, "card hotel mail"),
    ],
)
async def test_retry_after_passes_other_branches(world, booking, expected):
    shop = Shop(aether.RetryAfter(0.001))

    async def handle(call):
        await booking(call, shop)

    agent = await world.serving(handle)
    await (await (await world.user()).call(agent.address, "")).text()
    assert sorted(shop.done) == expected.split()


async def test_retry_after_that_has_become_final_says_so(world):
    async def handle(call):
        await cleanup_beside_a_branch(call, Shop(aether.RetryAfter(0.001)))

    agent = await world.serving(handle)
    with pytest.raises(aether.CallFailed, match="the handler went on after this failure"):
        await (await (await world.user()).call(agent.address, "")).text()


async def test_retry_after_precedes_the_cleanup_of_a_plain_handler(world):
    shop = Shop(aether.RetryAfter(0.001))

    def handle(call):
        try:
            call.step("card", shop.do, "card")
        finally:
            call.step("unlock", shop.do, "unlock")

    agent = await world.serving(handle)
    await (await (await world.user()).call(agent.address, "")).text()
    assert shop.done == ["card", "unlock"]


@pytest.mark.parametrize("other", [False, True], ids=["alone", "another question follows"])
async def test_new_attempt_gets_a_reply_that_a_failure_has_overtaken(world, other):
    wake, checking, replied = asyncio.Event(), asyncio.Event(), asyncio.Event()

    async def check(attempt):
        checking.set()
        await replied.wait()
        if attempt == 1:
            raise ValueError("it is down")

    async def handle(call):
        if call.parent_id:
            return str(await wake.wait())
        child = await call.call(world.agent_address(), "")

        async def watch():
            await child.text()
            await call.step("check", check, call.attempt)

        first = race(call.ask("Go?"), watch(), until=asyncio.FIRST_EXCEPTION)
        second = race(call.ask("More?")) if other else asyncio.sleep(0)
        result, _ = await asyncio.gather(first, second, return_exceptions=True)
        if isinstance(result, Exception):
            raise aether.RetryAfter(0.001) from result
        return result[0].text

    agent = await world.serving(handle, attempts=2)
    answer = await (await world.user()).call(agent.address, "")
    assert (await asked(answer)).message == "Go?"
    wake.set()
    await checking.wait()
    await answer.reply("yes")
    replied.set()
    if other:
        assert (await asked(answer)).message == "More?"
        await answer.reply("no")
    assert await answer.text() == "yes"
