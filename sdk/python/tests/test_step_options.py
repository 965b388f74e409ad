"""Retries, timeouts and typed results of steps."""

import asyncio
import dataclasses
import datetime
import decimal
import threading
import time
import uuid

import pydantic
import pytest

import aether
from aether import StepOptions
from test_journal import fail, start
from world import forever


@dataclasses.dataclass
class Receipt:
    amount: decimal.Decimal
    day: datetime.date


class Order(pydantic.BaseModel):
    order_id: uuid.UUID = pydantic.Field(alias="orderId")


RECEIPT = Receipt(decimal.Decimal("9.90"), datetime.date(2026, 1, 2))


async def test_typed_results_are_alike_in_each_run(world):
    values = [RECEIPT, Order(orderId=uuid.uuid4()), datetime.datetime.now(datetime.UTC)]
    runs = []

    async def annotated() -> "list[Receipt]":
        return [RECEIPT]

    def pair() -> tuple[int, int]:
        return 1, 2

    async def handle(call):
        seen = [await call.step(str(n), lambda v=v: v) for n, v in enumerate(values)]
        seen.append(await call.step("annotated", annotated))
        seen.append(await call.step("as before", pair))
        seen.append(await call.step(StepOptions("declared", type=tuple[int, int]), pair))
        runs.append(seen)
        await call.sleep(0)

    await (await start(world, handle)).text()
    assert runs == [[*values, [RECEIPT], [1, 2], (1, 2)]] * 2


async def test_result_that_cannot_be_stored_is_not_tried_again(world):
    charges = []

    async def handle(call):
        await call.step(StepOptions("charge", attempts=3), lambda: charges.append(1) or object())

    answer = await start(world, handle, call_attempts=3)
    with pytest.raises(aether.CallFailed, match=r"'charge' failed.*cannot be encoded"):
        await answer.text()
    assert (charges, (await answer.info()).attempt) == ([1], 1)


async def test_tries_share_their_key_and_leave_only_the_last_output_and_state(world, caplog):
    keys = []
    options = StepOptions("model", attempts=4, timeout=0.5, backoff=0.001)

    async def handle(call):
        async def model():
            object.__setattr__(options, "timeout", 3600)  # Only the first try has the short limit.
            keys.append(call.step_key)
            await call.write(f"try {len(keys)} ")
            await call.state.put(str(len(keys)), "")
            if len(keys) == 1:
                await forever()
            if len(keys) == 2:
                fail()

        await call.step(options, model)
        return str([key async for key, _ in call.state.items()])

    answer = await start(world, handle)
    assert await answer.text() == "try 3 ['3']"
    assert len(set(keys)) == 1
    logged = f"try 2 of the step 'model' of call {answer.id} failed; retrying: ValueError: broken"
    assert logged in caplog.messages


async def test_try_in_a_thread_returns_before_the_next_starts(world):
    log, restarted, proceed = [], threading.Event(), threading.Event()

    def slow():
        log.append("start")
        if len(log) > 1:
            restarted.set()
            proceed.wait()
        time.sleep(0.05)
        log.append("end")
        fail()

    async def handle(call):
        with pytest.raises(aether.StepFailed) as failed:
            await call.step(StepOptions("slow", attempts=2, timeout=0.01, backoff=0), slow)
        return failed.value.type

    assert await (await start(world, handle)).text() == "TimeoutError"
    assert await asyncio.to_thread(restarted.wait, 60)  # The last try may end before it has begun.
    assert log == ["start", "end", "start"]
    proceed.set()


@pytest.mark.parametrize("failures", [1, 11])
@pytest.mark.usefixtures("version_0")
async def test_retry_after_repeats_a_step_ten_times_without_an_attempt(world, failures):
    attempts = []

    async def handle(call):
        def limited():
            attempts.append(call.attempt)
            if len(attempts) <= failures:
                raise aether.RetryAfter(0.001)

        await call.step("limited", limited)

    await (await start(world, handle, attempts=2)).text()
    assert attempts == ([1, 1] if failures == 1 else [1] * 11 + [2])


@pytest.mark.usefixtures("version_0")
async def test_handler_may_wait_out_a_retry_after_by_itself(world):
    tries = []

    def limited():
        tries.append(1)
        if len(tries) < 3:
            raise aether.RetryAfter(0.001)
        return "done"

    async def handle(call):
        while True:
            try:
                return await call.step("limited", limited)
            except aether.RetryAfter as busy:
                await call.sleep(busy.delay)

    assert (await (await start(world, handle)).text(), len(tries)) == ("done", 3)


@pytest.mark.parametrize("plain", [False, True], ids=["async", "plain"])
async def test_function_may_have_the_keywords_of_step(world, plain):
    def greet(name="", function=""):
        return f"{function}{name}."

    async def handle(call):
        greeting = await call.step("greet", greet, name="Ann", function="Dr ")
        return greeting + await call.step(name="by keyword", function=greet)

    def handle_plain(call):
        greeting = call.step("greet", greet, name="Ann", function="Dr ")
        return greeting + call.step(name="by keyword", function=greet)

    assert await (await start(world, handle_plain if plain else handle)).text() == "Dr Ann.."


async def test_failure_has_its_type_and_a_cause_in_each_run(world):
    failures = []

    async def handle(call):
        with pytest.raises(aether.StepFailed) as failed:
            await call.step("fails", fail, "no: stock")
        failures.append(failed.value)
        await call.sleep(0)

    await (await start(world, handle)).text()
    seen = [(f.type, type(f.__cause__).__name__, str(f.__cause__)) for f in failures]
    assert seen == [("ValueError", "ValueError", "no: stock")] * 2
    assert isinstance(failures[0].__cause__, ValueError)


@pytest.mark.parametrize("options", [{"attempts": 0}, {"timeout": 0}, {"backoff": -1}], ids=str)
def test_bad_option_is_named(options):
    with pytest.raises(aether.InvalidArgument, match=next(iter(options))):
        StepOptions("step", **options)
