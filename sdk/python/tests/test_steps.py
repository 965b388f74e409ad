"""The steps of resumable handlers, and their output."""

import asyncio
import contextlib
import contextvars
import threading

import pytest

import aether
from world import asked, crash, forever, kinds, read_until


async def test_crash_continues_with_the_interrupted_step(world):
    user, ran, keys = await world.user(), [], []

    async def handle(call):
        async def model(number):
            ran.append(number)
            keys.append(call.step_key)
            await call.write(f"{number} ")
            if len(ran) == 10:
                await forever()

        await call.write(f"{call.text}: ")
        for number in range(10):
            await call.step(f"model {number}", model, number)
        return f"attempt {call.attempt}"

    first = await world.serving(handle)
    answer = await user.call(first.address, "count")
    await read_until(answer, "9 ")
    await crash(first)
    await world.serving(handle)
    assert await answer.text() == "count: 0 1 2 3 4 5 6 7 8 9 attempt 1"
    assert ran == [*range(10), 9]
    assert (len(set(keys)), keys[-1]) == (10, keys[-2])
    assert (await kinds(user, answer)).count("reset") == 1


async def test_first_run_and_replay_see_the_same_results_and_failures(world):
    user, runs = await world.user(), []
    values = [(1, {"2": "é"}), bytearray(b"\xff"), None, "text", object(), "x" * (9 << 20)]

    def fail():
        raise KeyError("no such order")

    async def handle(call):
        seen = []
        for index, function in enumerate([*(lambda v=v: v for v in values), fail]):
            try:
                seen.append(await call.step(str(index), function))
            except aether.StepFailed as failure:
                seen.append((failure.step, failure.reason))
        runs.append(seen)
        await call.sleep(0)

    await (await user.call((await world.serving(handle)).address, "")).text()
    first, replay = runs
    assert first == replay
    assert first[:4] == [[1, {"2": "é"}], b"\xff", None, "text"]
    assert "cannot be encoded as JSON" in first[4][1]
    assert "ERR_PAYLOAD_TOO_LARGE" in first[5][1]
    assert first[6] == ("6", "KeyError: 'no such order'")


@pytest.mark.parametrize("error", [ConnectionError("down"), aether.RetryAfter(0.01)], ids=repr)
async def test_new_attempt_runs_only_the_failed_step_again(world, error):
    user, ran, caught = await world.user(), [], []

    async def handle(call):
        async def work(name):
            ran.append(name)
            await call.write(f"{name}{call.attempt} ")
            if ran == ["a", "b"]:
                raise error

        await call.write("start ")
        await call.step("a", work, "a")
        try:
            await call.step("b", work, "b")
        except Exception as raised:
            caught.append(raised)
            raise aether.RetryAfter(0.01) from raised

    # Only a call of version 0 passes a step's RetryAfter to the handler.
    agent = await world.serving(handle, version_0=isinstance(error, aether.RetryAfter))
    answer = await user.call(agent.address, "", attempts=2)
    assert (await answer.text(), ran) == ("start a1 b2 ", ["a", "b", "b"])
    assert caught[0] is error if isinstance(error, aether.RetryAfter) else caught[0].step == "b"


async def test_output_of_a_step_without_a_result_is_void(world):
    user, written = await world.user(), asyncio.Event()
    errors = iter([aether.RetryAfter(0.01), ValueError()])

    async def handle(call):
        async def write_and(end):
            await call.write("void ")
            await call.write_data([1])
            await end()

        async def fail():
            raise ValueError

        async def retry():
            raise next(errors)

        async def hang():
            written.set()
            await forever()

        await call.write("kept ")
        with contextlib.suppress(aether.StepFailed):
            await call.step("fails", write_and, fail)
        with contextlib.suppress(aether.StepFailed):
            await call.step("retries", write_and, retry)
        async with asyncio.TaskGroup() as group:
            hanging = group.create_task(call.step("hangs", write_and, hang))
            await written.wait()
            hanging.cancel()
        return "end"

    answer = await user.call((await world.serving(handle)).address, "", context_id="c")
    assert await answer.text() == "kept end"
    (record,) = [record async for record in user.conversation("c")]
    assert (record.messages[1].text, record.messages[1].parts) == ("kept end", ())


async def test_misuse_is_a_typed_error(world):
    user, ran = await world.user(), []

    async def handle(call):
        call._steps._limit = 6
        await call.step("once", ran.append, 1)
        for operation, reason in [
            (lambda: call.step("once", ran.append, 2), "already has a step 'once'"),
            (lambda: call.step("", print), "is empty"),
            (lambda: call.step("called", asyncio.sleep(0)), "do not call it"),
            (lambda: call.step("number", 7), "expected a function"),
            (lambda: call.sleep(366 * 86400), "seconds must be"),
            (lambda: call.ask("Who?", approvers=[]), "approvers must be"),
            (lambda: call.ask("Which?", choices="yes"), "list of strings"),
            (lambda: call.ask("What?", data={1j}), "JSON"),
            (lambda: call.needs_input("Old?"), r"call\.ask"),
            (lambda: call.step_key, "only inside a step"),
        ]:
            with pytest.raises(aether.InvalidArgument, match=reason):
                await operation()
        nested = [(call.step, "inner", print), (call.ask, "?"), (call.sleep, 1)]
        for index, operation in enumerate([*nested, (call.call, world.pool, "")]):
            with pytest.raises(aether.StepFailed, match="cannot be used inside the step"):
                await call.step(str(index), *operation)
        await call.step("last", ran.append, 3)
        with pytest.raises(aether.CallLimit):
            await call.step("beyond", ran.append, 4)
        raise aether.NeedsInput("Old?")

    with pytest.raises(aether.CallFailed, match="not with needs_input"):
        await (await user.call((await world.serving(handle)).address, "")).text()
    assert ran == [1, 3]

    async def plain(call):
        for operation in (call.step("s", print), call.ask("?"), call.sleep(1)):
            with pytest.raises(aether.InvalidArgument, match="resumable=True"):
                await operation

    agent = await world.serving(plain, "plain", resumable=False)
    await (await user.call(agent.address, "")).text()


async def test_plain_steps_run_concurrently_with_their_context(world):
    user, together = await world.user(), threading.Barrier(2)
    tenant = contextvars.ContextVar("tenant")

    async def handle(call):
        def work(*, label):
            together.wait()
            return [label, tenant.get(), call.step_key]

        tenant.set("shop")
        a, b = await asyncio.gather(*(call.step(name, work, label=name) for name in "ab"))
        assert (a[:2], b[:2]) == (["a", "shop"], ["b", "shop"])
        assert a[2] != b[2]
        return await call.step("lambda", lambda: asyncio.sleep(0, "awaited"))

    assert await (await user.call((await world.serving(handle)).address, "")).text() == "awaited"


@pytest.mark.parametrize("structure", ["gather", "task group"])
async def test_failed_attempt_keeps_the_result_of_a_running_step(world, structure):
    user, charges, failed = await world.user(), [], threading.Event()

    def charge():
        charges.append(1)
        failed.wait()

    async def handle(call):
        async def flaky():
            if call.attempt == 1:
                raise ConnectionError

        steps = call.step("charge", charge), call.step("flaky", flaky)
        try:
            if structure == "gather":
                await asyncio.gather(*steps)
            else:
                async with asyncio.TaskGroup() as group:
                    for step in steps:
                        group.create_task(step)
        finally:
            asyncio.get_running_loop().call_later(0.05, failed.set)
        return f"attempt {call.attempt}"

    answer = await user.call((await world.serving(handle)).address, "", attempts=2)
    assert (await answer.text(), charges) == ("attempt 2", [1])


async def test_abandoned_thread_does_not_delay_the_completion(world):
    user, proceed = await world.user(), threading.Event()

    async def handle(call):
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(call.step("slow", proceed.wait), 0.01)
        return "fallback"

    assert await (await user.call((await world.serving(handle)).address, "")).text() == "fallback"
    proceed.set()


async def test_tasks_that_outlive_their_step_or_handler_change_nothing(world):
    user, tasks, proceed = await world.user(), [], asyncio.Event()

    async def later(operation, *args):
        await proceed.wait()
        await operation(*args)

    async def handle(call):
        async def spawn():
            tasks.append(asyncio.create_task(later(call.write, "late")))

        await call.step("spawn", spawn)
        proceed.set()
        with pytest.raises(aether.TurnEnded, match="'spawn' has ended"):
            await tasks.pop()
        proceed.clear()
        for operation in [(call.step, "late", print), (call.ask, "Late?"), (call.write, "late")]:
            tasks.append(asyncio.create_task(later(*operation)))
        return "done"

    assert await (await user.call((await world.serving(handle)).address, "")).text() == "done"
    proceed.set()
    errors = await asyncio.gather(*tasks, return_exceptions=True)
    assert [type(error) for error in errors] == [aether.TurnEnded] * 3


async def test_cancelled_call_keeps_its_slot_until_the_thread_of_its_step_returns(world):
    user, proceed, log = await world.user(), threading.Event(), []

    async def handle(call):
        def work():
            proceed.wait()
            log.append(call.text)

        await call.write("started")
        try:
            await call.step("work", work if call.text == "first" else lambda: log.append("second"))
        except asyncio.CancelledError:
            asyncio.get_running_loop().call_later(0.2, proceed.set)
            raise

    agent = await world.serving(handle, concurrency=1)
    first, second = [await user.call(agent.address, text) for text in ("first", "second")]
    await read_until(first, "started")
    await first.cancel()
    await second.text()
    assert log == ["first", "second"]


@pytest.mark.parametrize("patient", [True, False], ids=["after the step", "by force"])
async def test_close_hands_the_call_over_without_an_attempt(world, patient):
    user, proceed, ran = await world.user(), asyncio.Event(), []

    def version(number):
        async def handle(call):
            async def work(name):
                ran.append((name, number))
                await call.write(name)
                if number == 1:
                    await proceed.wait()

            await call.step("a", work, "a")
            await call.step("b", work, "b")
            return f" attempt {call.attempt}"

        return handle

    old = await world.serving(version(1))
    answer = await user.call(old.address, "")
    await read_until(answer, "a")
    closing = asyncio.create_task(old.close(60 if patient else 0))
    await asyncio.sleep(0)
    if patient:
        proceed.set()
    assert await closing == patient
    await world.serving(version(2))
    assert await answer.text() == "ab attempt 1"
    assert ran == [("a", 1), *([] if patient else [("a", 2)]), ("b", 2)]
    assert ("reset" in await kinds(user, answer)) != patient


async def test_close_releases_a_handler_that_runs_no_step(world):
    user = await world.user()

    async def old(call):
        await call.write("€1")
        await call.write_data([1], name="parts")
        await forever()

    async def new(call):
        for byte in "€1€2".encode():
            await call.write(bytes([byte]))
        for number in (1, 2):
            await call.write_data([number], name="parts")

    agent = await world.serving(old)
    answer = await user.call(agent.address, "")
    await anext(event async for event in answer if event.kind == "data")
    assert await agent.close()
    await world.serving(new)
    assert [event.json() async for event in answer if event.kind == "data"] == [[2]]
    assert answer.partial_text == "€1€2"


async def test_journal_of_several_pages_is_read_whole(world):
    user, ran = await world.user(), []

    def large(index):
        ran.append(index)
        return bytes([index]) * 900_000

    async def handle(call):
        results = [await call.step(str(index), large, index) for index in range(5)]
        await call.sleep(0)
        return str([(result[0], len(result)) for result in results])

    answer = await user.call((await world.serving(handle)).address, "")
    assert await answer.text() == str([(index, 900_000) for index in range(5)])
    assert ran == list(range(5))


async def test_call_of_an_older_plain_version_continues_as_it_began(world):
    user = await world.user()

    async def handle(call):
        if not call.resumed:
            raise call.needs_input("Which?")
        with pytest.raises(aether.InvalidArgument, match="began"):
            await call.step("s", print)
        return f"{call.text} {call.resumable}"

    old = await world.serving(handle, resumable=False)
    answer = await user.call(old.address, "")
    await asked(answer)
    await old.close()
    await world.serving(handle)
    await answer.reply("this")
    assert await answer.text() == "this False"


async def test_another_worker_replays_more_steps_than_one_read_returns(own_world):
    world, ran = await own_world(AETHER_TASKS_MAX_STEPS="1100"), []

    async def work(number):
        ran.append(number)
        return number

    async def handle(call):
        numbers = await asyncio.gather(*(call.step(str(n), work, n) for n in range(1100)))
        await call.ask("Go on?")
        with pytest.raises(aether.CallLimit, match="at most 1100 steps"):
            await call.step("one more", work, 0)
        return numbers

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await asked(answer)
    await agent.close()
    await world.serving(handle)
    await answer.reply("yes")
    assert await answer.json() == sorted(ran) == list(range(1100))


async def test_serve_warns_of_a_loop_that_hides_its_timers(world, monkeypatch, caplog):
    await world.serving(print, "standard")
    plain, resumable = await world.agent("plain"), await world.agent("resumable")
    with monkeypatch.context() as patch:
        patch.delattr(asyncio.get_running_loop(), "_scheduled")  # As in uvloop.
        plain.serve(print)
        assert "hides its timers" not in caplog.text
        resumable.serve(print, resumable=True)
    assert caplog.text.count("hides its timers") == 1


@pytest.mark.parametrize("version_0", [False, True])
async def test_step_whose_result_exceeds_the_quota_runs_once(own_world, version_0):
    world, ran = await own_world(AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE="100KB"), []

    async def pay(call):
        ran.append(call.attempt)
        await call.write("paid")
        return "x" * 200_000

    async def handle(call):
        await call.step("pay", pay, call)

    agent = await world.serving(handle, version_0=version_0)
    answer = await (await world.user()).call(agent.address, "", attempts=2)
    with pytest.raises(aether.CallFailed, match="ERR_QUOTA_EXCEEDED"):
        await answer.text()
    assert ran == [1]
