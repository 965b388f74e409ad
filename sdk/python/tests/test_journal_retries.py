"""A new attempt repeats a failure unless a later operation may have been its fallback."""

import asyncio
import contextlib

import pytest

import aether
from programs import race
from world import asked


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


async def cleanup(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        await step(call, shop, "unlock")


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
        raise


@pytest.mark.parametrize(
    ("booking", "expected"),
    [
        (collected, "mail card completed"),
        (collected_child, "mail card completed"),
        (collected_in_turns, "mail card hotel completed"),
        (collected_with_a_fallback, "mail wallet failed"),
        (cleanup, "unlock card completed"),
        (cleanup_of_a_context, "unlock card completed"),
        (compensation, "cancel failed"),
        (compensation_in_finally, "cancel failed"),
        (compensation_in_a_helper, "cancel failed"),
        (cleanup_before_a_fallback, "unlock wallet failed"),
    ],
)
async def test_second_attempt(world, booking, expected):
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
    assert ("the step was not run again" in reason) == expected.endswith("failed")
    assert sorted([*shop.done, answer.status]) == sorted(expected.split())


async def test_retry_after_passes_the_cleanup_of_a_plain_handler(world):
    shop = Shop(aether.RetryAfter(0.001))

    def handle(call):
        try:
            call.step("card", shop.do, "card")
        finally:
            call.step("unlock", shop.do, "unlock")

    agent = await world.serving(handle)
    await (await (await world.user()).call(agent.address, "")).text()
    assert shop.done == ["unlock", "card"]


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
