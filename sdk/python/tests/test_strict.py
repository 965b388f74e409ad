"""A strict call waits for code that fits its journal. No test here needs `_inference`."""

import asyncio
import contextlib
import dataclasses
import threading
from collections.abc import Callable
from typing import Any

import pytest

import aether
from aether import proto as pb
from aether._calls.transfer import Transfers
from aether._connection.query import insist
from aether._journal import replay
from aether._journal.fit import Fit
from aether._journal.log import Log
from aether._journal.run import Run
from world import World, asked, crash, forever, kinds


class Shop:
    """An agent that a test deploys several times."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.effects: list[str] = []
        self.holds = asyncio.Queue[pb.HoldReport]()
        self.agent: aether.Client | None = None

    async def deploy(self, handler: Callable[..., Any], **options: Any) -> None:
        if self.agent is not None:
            await self.agent.close(60)
        self.agent = await self.world.serving(handler, **options)

    async def start(self, handler: Callable[..., Any], **options: Any) -> aether.Answer:
        await self.deploy(handler, **options)
        self.user = await self.world.user()
        return await self.user.call(self.world.agent_address(), "", context_id="c")

    async def approve_on(self, old: Any, new: Any, **options: Any) -> aether.Answer:
        """Deploys new code while a call waits at its question, and then replies."""
        answer = await self.start(old)
        await asked(answer)
        await self.deploy(new, **options)
        await answer.reply("yes")
        return answer

    async def retry(self, answer: aether.Answer) -> aether.Answer:
        await self.world.command("tasks", "retry", answer.id)
        return await self.user.attach(answer.id)

    def step(self, call: Any, name: str) -> Any:
        return call.step(name, self.effects.append, name)

    def script(self, words: str, *, plain: bool = False) -> Callable[..., Any]:
        """Returns a handler. `?` asks with a key, `~` without, `'` writes, and a name is a step."""

        def act(call: Any, word: str) -> Any:
            if word[0] in "?~":
                return call.ask(word[1:], key=word if word[0] == "?" else "")
            if word in ("typo", "drop"):
                raise NameError(word) if word == "typo" else aether.Drop(word)
            return call.write(word[1:]) if word[0] == "'" else self.step(call, word)

        def in_thread(call: Any) -> None:
            for word in words.split():
                act(call, word)

        async def handle(call: aether.Call) -> None:
            for word in words.split():
                await act(call, word)

        return in_thread if plain else handle


@pytest.fixture
def shop(world: World, monkeypatch: pytest.MonkeyPatch) -> Shop:
    shop, release = Shop(world), Log.release

    async def noting(log: Log, operation: pb.TaskOperation) -> None:
        try:
            await release(log, operation)
        finally:
            if operation.wait_spec.key == "held":
                shop.holds.put_nowait(operation.wait_spec.hold)

    monkeypatch.setattr(Log, "release", noting)
    return shop


ORDER = "'Hello reserve charge ?Ship ship"


@pytest.mark.parametrize(
    ("new", "plain", "action"),
    [
        ("'Other reserve pay ?Ship ship", False, "needs the step 'pay'"),
        ("'Other reserve pay ?Ship ship", True, "needs the step 'pay'"),
        ("'Hello reserve audit charge ?Ship ship", False, "needs the step 'audit'"),
        ("'Hello reserve ?Ship ship", False, "needs the step 'ship'"),
        ("'Longer-text typo", False, "raises NameError: typo"),
        ("typo", True, "raises NameError: typo"),
        ("'Hello reserve 'Bye", False, "returns"),
    ],
)
async def test_a_call_waits_for_the_rollback(shop, monkeypatch, new, plain, action):
    monkeypatch.setattr(replay, "MARGIN", 0.1 if plain else 3600)  # Only a thread needs it.
    old = shop.script(ORDER, plain=plain)
    answer = await shop.approve_on(old, shop.script(new, plain=plain))
    report = await shop.holds.get()
    assert report.description.endswith(action)
    assert "step:charge#0" in report.missing
    assert ("NameError" in report.traceback) == ("typo" in new)
    await shop.deploy(old)
    assert await answer.text() == "Hello"
    assert shop.effects == ["reserve", "charge", "ship"]
    assert "reset" not in await kinds(shop.user, answer)


@pytest.mark.parametrize(
    ("old", "new", "questions"),
    [
        (ORDER, "'Other charge reserve ?Ship ship", 0),
        (ORDER, "'Other reserve ?Ship charge ship", 0),
        (ORDER, "'Other reserve charge ?Send ship ?Happy", 2),
        ("'Hello reserve charge ~Ship ship", "'Other reserve charge ~Ship ship", 1),
        ("'Hello reserve ~Go charge ~Go ship", "'Other reserve ~Go charge ~Go ship", 2),
    ],
)
async def test_a_harmless_deploy_needs_nothing(shop, old, new, questions):
    answer = await shop.approve_on(shop.script(old), shop.script(new))
    for _ in range(questions):
        await asked(answer)
        await answer.reply("yes")
    assert await answer.text() == "Other"
    assert shop.effects == ["reserve", "charge", "ship"]
    assert shop.holds.empty()


async def test_a_reworded_question_that_a_step_has_followed_is_not_asked(shop):
    old = shop.script("~Pay charge ?Ship")
    answer = await shop.approve_on(old, old)
    await asked(answer)
    await shop.deploy(shop.script("~Buy charge ?Ship"))
    await answer.reply("yes")
    assert "step:charge#0" in (await shop.holds.get()).missing
    await answer.cancel()
    with pytest.raises(aether.CallFailed):
        await answer.text()


async def test_a_handler_may_wait_for_a_shared_lock_inside_a_time_limit(shop, monkeypatch):
    lock, patience = asyncio.Lock(), Fit.patience

    def handler(first, second):
        async def handle(call):
            async with call.timeout(3600):
                await shop.step(call, first)
                async with lock:
                    await shop.step(call, second)
                await call.ask("Ship?", key="ship")

        return handle

    def releasing(fit):
        seconds = patience(fit)
        lock.release()
        return seconds

    monkeypatch.setattr(Fit, "patience", releasing)
    answer = await shop.start(handler("reserve", "charge"))
    await asked(answer)
    await shop.deploy(handler("charge", "reserve"))
    await lock.acquire()
    await answer.reply("yes")
    await answer.text()
    assert shop.holds.empty()


async def test_drop_ends_a_call_and_leaves_its_journal(shop):
    answer = await shop.approve_on(shop.script(ORDER), shop.script("'Other charge drop"))
    with pytest.raises(aether.CallFailed, match="drop"):
        await answer.text()
    assert answer.partial_text == "Hello"
    await shop.deploy(shop.script(ORDER))
    assert await (await shop.retry(answer)).text() == "Hello"


async def test_a_retry_does_not_ship_after_a_refund(shop):
    old = shop.script("charge ?Ship ship")
    answer = await shop.approve_on(old, shop.script("charge ?Ship refund typo"))
    with pytest.raises(aether.CallFailed):
        await answer.text()
    await shop.deploy(old)
    await shop.retry(answer)
    assert (await shop.holds.get()).missing == ["step:refund#0"]
    assert shop.effects == ["charge", "refund"]


async def test_a_result_that_lacks_a_new_field_holds_the_call(shop):
    @dataclasses.dataclass
    class Receipt:
        currency: str

    def handler(kind):
        async def handle(call):
            with contextlib.suppress(Exception):
                await call.step(aether.StepOptions("charge", type=kind), dict)
            await call.ask("Ship?")

        return handle

    await shop.approve_on(handler(dict), handler(Receipt))
    assert "no longer fits its type" in (await shop.holds.get()).description


@pytest.mark.usefixtures("any_version")
async def test_a_call_keeps_its_version_and_waits_for_a_handler_that_knows_it(shop):
    def handle(call):
        call.ask("Ship?")
        return str(call.version)

    answer = await shop.start(handle, version=2)
    await asked(answer)
    await shop.deploy(handle)
    await answer.reply("yes")
    report = await shop.holds.get()
    assert (report.version, list(report.missing)) == (1, [])
    await shop.deploy(handle, version=3)
    assert await answer.text() == "2"


@pytest.mark.usefixtures("any_version")
async def test_an_operator_continues_a_newer_call_with_one_command(shop):
    async def handle(call):
        await shop.script(f"charge {'audit' * (call.version > 1)} ?Ship ship ?Happy")(call)

    answer = await shop.start(handle, version=2)
    await asked(answer)
    await shop.deploy(handle)
    await answer.reply("yes")
    assert (await shop.holds.get()).missing == ["step:audit#0"]
    await shop.world.command("calls", "continue", answer.id, "--yes")
    await asked(answer)
    await answer.reply("yes")
    await answer.text()
    assert shop.effects == ["charge", "audit", "ship"]


async def test_a_forgiven_step_that_was_given_up_runs_again(shop, monkeypatch):
    async def old(call):
        with contextlib.suppress(TimeoutError):
            async with call.timeout(0):
                await call.step("charge", forever)
        await shop.script("?Ship")(call)

    monkeypatch.setattr(replay, "MARGIN", 0.1)
    monkeypatch.setattr("aether._journal.work.MARGIN", 0.1)
    answer = await shop.approve_on(old, shop.script("charge ?Ship ship"))
    await shop.holds.get()
    await shop.world.command("calls", "continue", answer.id, "--yes")
    await answer.text()
    assert shop.effects == ["charge", "ship"]


async def test_a_running_step_stores_its_begin(shop, monkeypatch):
    stored, send = asyncio.Event(), Log._send_change

    async def noting(log, change):
        await send(log, change)
        stored.set()

    async def old(call):
        await call.step("charge", forever)

    monkeypatch.setattr(Log, "_send_change", noting)
    await shop.start(old)
    await stored.wait()
    await crash(shop.agent)
    await shop.deploy(shop.script("pay"))
    assert (await shop.holds.get()).missing == ["step:charge#0"]


async def test_a_step_that_ends_after_stop_is_required(shop, monkeypatch):
    started, proceed = threading.Event(), threading.Event()

    async def old(call):
        try:
            await call.step("charge", lambda: started.set() or proceed.wait())
        finally:
            proceed.set()

    monkeypatch.setattr("aether._journal.work._UNSTORED_BEGIN", 3600)
    monkeypatch.setattr(replay, "MARGIN", 0.1)
    answer = await shop.start(old)
    await asyncio.to_thread(started.wait)
    await answer.cancel()
    await asyncio.to_thread(proceed.wait)
    await shop.deploy(shop.script("pay"))
    await shop.retry(answer)
    assert (await shop.holds.get()).missing == ["step:charge#0"]


@pytest.mark.parametrize("ending", ["fails", "is cancelled"])
async def test_a_retry_restarts_a_child_only_for_code_that_fits(shop, ending):
    runs = []

    async def child(call):
        runs.append(call.id)
        await call.write(f"run {len(runs)}")
        if len(runs) == 1:
            await (forever() if ending == "is cancelled" else shop.script("typo")(call))

    def parent(name):
        async def handle(call):
            answer = await call.call(shop.world.agent_address("child"), "", relay=True)
            await shop.step(call, name)
            await answer.text()

        return handle

    await shop.world.serving(child, "child", resumable=False)
    answer = await shop.start(parent("charge"))
    with pytest.raises(aether.CallFailed):  # noqa: PT012
        async for event in answer:
            if event.text and ending == "is cancelled":
                await answer.cancel()
        await answer.text()
    await shop.deploy(parent("pay"))
    answer = await shop.retry(answer)
    await shop.holds.get()
    assert len(runs) == 1
    await shop.deploy(parent("charge"))
    assert await answer.text() == "run 2"


@pytest.mark.parametrize(("options", "tries"), [({}, 3), ({"attempts": 1}, 1)])
async def test_retries_happen_inside_the_step(shop, options, tries):
    def work():
        shop.effects.append("try")
        raise aether.RetryAfter(0) if len(shop.effects) <= 12 else ValueError()

    async def handle(call):
        try:
            await call.step(aether.StepOptions("work", backoff=0, **options), work)
        finally:
            await shop.step(call, "unlock")

    answer = await shop.start(handle, attempts=3)
    with pytest.raises(aether.CallFailed):
        await answer.text()
    assert shop.effects == ["try"] * (12 + tries) + ["unlock"]
    assert (await answer.info()).attempt == 1


@pytest.mark.parametrize("threaded", [False, True])
@pytest.mark.parametrize("raised", [SystemExit, asyncio.CancelledError, BaseException])
async def test_a_step_that_exits_fails_alike_in_each_run(shop, raised, threaded):
    def work():
        shop.effects.append("try")
        raise raised

    async def work_async():
        work()

    async def handle(call):
        options = aether.StepOptions("work", attempts=2, backoff=0)
        step = call.step(options, work if threaded else work_async)
        (error,) = await asyncio.gather(step, return_exceptions=True)
        shop.effects.append(error.type if isinstance(error, aether.StepFailed) else repr(error))
        await call.sleep(0)

    await (await shop.start(handle)).text()
    assert shop.effects == ["try", "try", raised.__name__, raised.__name__]


@pytest.mark.parametrize(("skipped", "expected"), [(0, "done"), (7200, "late")])
async def test_a_long_retry_after_frees_the_worker(shop, monkeypatch, skipped, expected):
    now_ms = Run.now_ms

    def work():
        if "released" not in shop.effects:
            raise aether.RetryAfter(1)
        shop.effects.append("done")
        return "done"

    def handle(call):
        try:
            with call.timeout(3600):
                return call.step("work", work)
        except TimeoutError:
            return "late"
        except asyncio.CancelledError:
            shop.effects.append("released")
            monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + skipped * 1000)
            raise

    assert await (await shop.start(handle)).text() == expected
    assert ("done" in shop.effects) == (expected == "done")


async def test_a_running_step_owns_the_key_that_it_has_changed(shop):
    async def handle(call):
        changed, checked = asyncio.Event(), asyncio.Event()

        async def owner():
            await call.state.put("n", "new")
            changed.set()
            await checked.wait()
            assert await call.state.get("n") == b"new"

        async def other():
            shop.effects.append("try")
            await call.state.put("n", "other")

        await call.state.put("n", "old")
        owning = asyncio.create_task(call.step("owner", owner))
        await changed.wait()
        uses = call.state.get("n"), call.state.delete("n"), call.step("other", other)
        errors = await asyncio.gather(*uses, return_exceptions=True)
        items = [item async for item in call.state.items()]
        checked.set()
        await owning
        assert all("change the key in the handler" in str(error) for error in errors)
        assert items == [("n", b"old")]
        return (await call.state.get("n")).decode()

    assert await (await shop.start(handle, attempts=3)).text() == "new"
    assert shop.effects == ["try"]


async def test_a_handler_that_varies_is_held_until_its_question_has_a_key(shop):
    async def varying(call):
        shop.effects.append("run")
        await shop.script(f"'{len(shop.effects)} ~Ship")(call)

    answer = await shop.start(varying)
    for _ in range(3):
        await asked(answer)
        await answer.reply("yes")
    assert "differs in each run" in (await shop.holds.get()).description
    await shop.deploy(shop.script("'x ?Ship"))
    await asked(answer)
    await answer.reply("yes")
    assert await answer.text() == "x"


async def test_serve_checks_its_options(world):
    agent = await world.agent()
    for options in {"resumable": True, "oldest": 2}, {"resumable": True, "version": 0}:
        with pytest.raises(aether.InvalidArgument):
            agent.serve(print, **options)


async def test_a_hold_deletes_the_uploads_of_its_run(shop, monkeypatch):
    uploads, send = [], Transfers._send

    async def noting(*arguments):
        uploads.append(await send(*arguments))
        return uploads[-1]

    async def changed(call):
        await call.write_file(b"new", "terms.txt")
        assert await (await shop.agent.file(uploads[-1].id)).read() == b"new"

    monkeypatch.setattr(Transfers, "_send", noting)
    await shop.approve_on(shop.script(ORDER), changed)
    assert (await shop.holds.get()).description.endswith("returns")
    with pytest.raises(aether.NotFound):
        await shop.agent.file(uploads[0].id)


async def test_two_handlers_finish_the_calls_of_an_accidental_rename(shop):
    async def copy(call):
        await shop.script("pay ?Ship" if call.version >= 2 else "charge ?Ship")(call)

    renamed, user, answers = shop.script("pay ?Ship"), await shop.world.user(), []
    for handler, version in (shop.script("charge ?Ship"), 1), (renamed, 1), (renamed, 2), (copy, 2):
        replica = await shop.world.replica()
        replica.serve(handler, resumable=True, version=version)
        answers.append(await user.call(shop.world.pool, ""))
        await asked(answers[-1])
        if version == 1:
            await replica.close(60)
    for answer in answers:
        await answer.reply("yes")
        await answer.text()
    assert shop.effects == ["charge", "pay", "pay", "pay"]


@pytest.mark.parametrize("option", [{"oldest": 1}, {"on_error": "hold"}, {"version": 2}])
async def test_options_that_need_a_resumable_handler(world: World, option: dict[str, Any]) -> None:
    agent = await world.agent()
    with pytest.raises(aether.InvalidArgument, match="needs resumable=True"):
        agent.serve(forever, **option)
    agent.serve(forever, resumable=True, **option)


@pytest.mark.parametrize("option", ["resumable", "strict"])
async def test_one_option_keeps_a_renamed_step_from_paying_twice(shop, option):
    user, agent = await shop.world.user(), await shop.world.agent()
    agent.serve(shop.script("charge ?Ship"), **{option: True})
    answer = await user.call(agent.address, "")
    await asked(answer)
    await agent.close(60)
    await shop.deploy(shop.script("pay ?Ship"))
    await answer.reply("yes")
    async for event in answer:
        if event.held:
            break
    await shop.deploy(shop.script("charge ?Ship"))
    await answer.text()
    assert shop.effects == ["charge"]


async def test_strict_cannot_be_turned_off(world: World) -> None:
    agent = await world.agent()
    with pytest.raises(aether.InvalidArgument, match="remove strict=False"):
        agent.serve(forever, resumable=True, strict=False)
    with pytest.raises(aether.InvalidArgument, match="remove strict=False"):
        aether.run(forever, strict=False)
    agent.serve(forever, strict=False)


@pytest.fixture
def any_version(monkeypatch: pytest.MonkeyPatch) -> None:
    """The gateway assigns calls of all versions, as it does those whose rows have none."""

    def without_versions(link: Any, frame: pb.UpstreamMessage) -> Any:
        frame.serve_calls.ClearField("versions")
        return insist(link, frame)

    monkeypatch.setattr("aether._worker.server.insist", without_versions)


@pytest.mark.usefixtures("any_version")
async def test_handler_holds_a_call_below_its_oldest(shop: Shop) -> None:
    code = shop.script("charge ?ship ship")
    await shop.approve_on(code, code, version=2, oldest=2)
    assert "version 1, and the handler takes none below 2" in (await shop.holds.get()).description
    assert shop.effects == ["charge"]


async def test_run_holds_errors_and_ends_at_sigterm(world: World) -> None:
    program = "import aether; aether.run(lambda call: call.ask('Go?').typo)"
    address, token = world.agent_address(), world.agent_options()["token"]
    process = await world.python("-c", program, AETHER_IDENTITY=address, AETHER_TOKEN=token)
    answer = await (await world.user()).call(address, "")
    await asked(answer)
    await answer.reply("yes")
    await anext(event async for event in answer if event.held)
    process.terminate()
    assert await process.wait() == 0


@pytest.mark.parametrize(("setup", "threshold"), [("", "10000"), ("gc.set_threshold(900)", "900")])
async def test_run_raises_only_the_default_threshold_of_garbage(
    world: World, setup: str, threshold: str
) -> None:
    program = f"import aether, gc\n{setup}\naether.run(lambda call: str(gc.get_threshold()[0]))"
    address, token = world.agent_address(), world.agent_options()["token"]
    await world.python("-c", program, AETHER_IDENTITY=address, AETHER_TOKEN=token)
    answer = await (await world.user()).call(address, "")
    assert await answer.text() == threshold


async def test_a_step_that_an_error_has_interrupted_waits_for_a_retry(shop: Shop) -> None:
    started = asyncio.Event()

    async def ship() -> None:
        started.set()
        await forever()

    async def typo(call: aether.Call) -> None:
        await shop.script("?ship")(call)
        shipping = asyncio.create_task(call.step("ship", ship))
        await started.wait()
        shipping.cancel()
        await asyncio.sleep(0)
        raise NameError("typo")

    await shop.approve_on(shop.script("?ship ship"), typo, on_error="hold")
    assert (await shop.holds.get()).until_retry
