"""In a call of version 0, a clean-up waits for a retry only if its failure will leave the handler.

Python is the control: each booking first runs without the SDK, which shows whether it raises.
"""

import asyncio
import contextlib

import pytest

import aether
from aether import StepFailed
from aether._journal.run import Run
from test_journal_retries import Shop, attempt_twice, cleanup, step
from world import forever

pytestmark = pytest.mark.usefixtures("version_0")


class PlainCall:
    """Runs each step at once."""

    timeout = staticmethod(asyncio.timeout)

    async def step(self, name, function, *args):
        try:
            result = function(*args)
            return await result if asyncio.iscoroutine(result) else result
        except ValueError as error:
            raise StepFailed(name) from error


@contextlib.asynccontextmanager
async def locked(call, shop):
    try:
        yield
    finally:
        await step(call, shop, "unlock")


@contextlib.contextmanager
def translating():
    try:
        yield
    except StepFailed as failure:
        raise LookupError from failure


@contextlib.contextmanager
def ignoring(kind):
    with contextlib.suppress(kind):
        yield


class Tolerant:
    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        return kind is StepFailed


class Translating(Tolerant):
    def __exit__(self, kind, error, _):
        if kind is StepFailed:
            raise LookupError from error
        return False


class Delegating(Tolerant):
    def __exit__(self, *details):
        return contextlib.nullcontext().__exit__(*details)


async def translated(call, shop):
    with translating():
        await cleanup(call, shop)


async def translated_and_caught(call, shop):
    with contextlib.suppress(LookupError):
        await translated(call, shop)


async def translated_by_a_class(call, shop):
    with Translating(), Delegating():
        await cleanup(call, shop)


async def translated_by_a_class_and_caught(call, shop):
    with contextlib.suppress(LookupError):
        await translated_by_a_class(call, shop)


async def suppressed_by_a_variable(call, shop):
    quiet = contextlib.suppress(StepFailed)
    with quiet:
        await cleanup(call, shop)


async def suppressed_by_a_generator(call, shop):
    with ignoring(StepFailed):
        await cleanup(call, shop)


async def suppressed_by_a_class(call, shop):
    with Tolerant():
        await cleanup(call, shop)


async def suppressed_in_a_stack(call, shop):
    async with contextlib.AsyncExitStack() as stack:
        stack.enter_context(ignoring(StepFailed))
        await stack.enter_async_context(locked(call, shop))
        await step(call, shop, "card")


async def return_in_finally(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        await step(call, shop, "unlock")
        return  # noqa: B012 - the mistake under test


async def loop_in_finally(call, shop):
    try:
        await step(call, shop, "card")
    finally:
        for name in "unlock", "log":
            await step(call, shop, name)
            break


async def replaced_in_finally_and_caught(call, shop):
    with contextlib.suppress(LookupError):
        try:
            await step(call, shop, "card")
        finally:
            await step(call, shop, "unlock")
            raise LookupError


async def grouped(call, shop):
    with contextlib.suppress(KeyError):
        async with asyncio.TaskGroup(), locked(call, shop):
            await step(call, shop, "card")


async def grouped_and_caught(call, shop):
    with contextlib.suppress(ExceptionGroup):
        await grouped(call, shop)


async def group_passes_a_plain_clause(call, shop):
    try:
        await grouped(call, shop)
    except StepFailed:
        shop.do("wallet")


async def group_passes_other_clauses(call, shop):
    try:
        await grouped(call, shop)
    except* KeyError:
        shop.do("wallet")
    except* StepFailed:
        shop.declined.set()
        raise


async def member_is_caught(call, shop):
    try:
        await grouped(call, shop)
    except* StepFailed:
        shop.do("wallet")


async def each_branch_raises(call, shop):
    try:
        await cleanup(call, shop)
    except StepFailed as failure:
        if "hotel" in shop.done:
            raise LookupError from failure
        raise


async def task_fails_beside_the_lock(call, shop):
    async with asyncio.TaskGroup() as group, locked(call, shop):
        group.create_task(step(call, shop, "card"))
        await paid(shop)


async def paid(shop):
    while "card" not in shop.done:  # noqa: ASYNC110 - a step's thread changes it
        await asyncio.sleep(0.01)


async def task_fails_and_is_caught(call, shop):
    try:
        await task_fails_beside_the_lock(call, shop)
    except* StepFailed:
        shop.do("wallet")


def defined_in_a_try():
    try:

        async def nested_function(call, shop):
            await cleanup(call, shop)

        return nested_function
    except Exception:
        return None


@pytest.mark.parametrize(
    "booking",
    [
        translated,
        translated_and_caught,
        translated_by_a_class,
        translated_by_a_class_and_caught,
        suppressed_by_a_variable,
        suppressed_by_a_generator,
        suppressed_by_a_class,
        suppressed_in_a_stack,
        return_in_finally,
        loop_in_finally,
        replaced_in_finally_and_caught,
        grouped,
        grouped_and_caught,
        group_passes_a_plain_clause,
        group_passes_other_clauses,
        member_is_caught,
        each_branch_raises,
        task_fails_beside_the_lock,
        task_fails_and_is_caught,
        defined_in_a_try(),
    ],
)
async def test_only_a_failure_that_leaves_the_handler_is_retried(world, booking):
    control = Shop()
    try:
        await booking(PlainCall(), control)
    except Exception:
        control.done.clear()
        await booking(PlainCall(), control)
    outcome, _ = await attempt_twice(world, booking)
    assert outcome == " ".join([*control.done, "completed"])


@pytest.mark.parametrize("caught", [False, True])
@pytest.mark.parametrize("native", [False, True])
async def test_time_limit_around_a_lock(world, monkeypatch, native, caught):
    now_ms = Run.now_ms

    async def limited(call, shop):
        async def hang_once(expire):
            if call.attempt == 1:
                expire()
                await forever()
            shop.do("mail")

        def skip_two_hours():
            monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 7_200_000)
            call._run.nudge()

        if native:
            async with asyncio.timeout(3600) as limit, locked(call, shop):
                await call.step("mail", hang_once, lambda: limit.reschedule(0))
        else:
            async with call.timeout(3600), locked(call, shop):
                await call.step("mail", hang_once, skip_two_hours)

    async def tolerant(call, shop):
        with contextlib.suppress(TimeoutError):
            await limited(call, shop)

    outcome, _ = await attempt_twice(world, tolerant if caught else limited)
    assert outcome == ("unlock completed" if caught else "mail unlock completed")


@pytest.mark.parametrize("held", [False, True], ids=["from a function", "in a variable"])
async def test_handled_time_limit_is_not_taken_for_an_outer_one(world, held):
    def make_limit():
        return asyncio.timeout(3600)

    async def hang(limit):
        limit.reschedule(0)
        await forever()

    async def booking(call, shop):
        async with call.timeout(3600):
            with contextlib.suppress(TimeoutError):
                if held:
                    limit = make_limit()
                    async with limit, locked(call, shop):
                        await call.step("mail", hang, limit)
                else:
                    async with make_limit() as limit, locked(call, shop):
                        await call.step("mail", hang, limit)
        shop.do(f"attempt {call.attempt}")

    outcome, _ = await attempt_twice(world, booking)
    assert outcome == "unlock attempt 1 completed"


async def test_retry_after_of_a_task_precedes_the_cleanup(world):
    shop = Shop(aether.RetryAfter(0.001))

    async def handle(call):
        await task_fails_beside_the_lock(call, shop)

    agent = await world.serving(handle)
    await (await (await world.user()).call(agent.address, "")).text()
    assert shop.done == ["card", "unlock"]


async def test_reason_names_the_step_that_has_made_a_failure_final(world):
    async def in_a_task(call, shop):
        await asyncio.create_task(cleanup(call, shop))

    _, reason = await attempt_twice(world, in_a_task)
    assert reason.endswith("in an earlier attempt, with the step 'unlock'")
