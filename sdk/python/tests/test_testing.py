"""`aether.testing`. The guide docs/build/testing.md is tested too."""

import asyncio
import collections
import time
import types
import uuid

import pytest

import aether
from aether._journal.run import Run
from aether.testing import (
    STOP,
    AgentTester,
    ArgumentChanged,
    CallHeld,
    DevGateway,
    RunsDiffer,
    agent_tester,
)

__all__ = ["agent_tester"]

DAY = 86400
HOTEL = "tb::travel::hotel"
TIME_LIMIT = 1234


async def book(call):
    await call.call(HOTEL, "release", after_end=True)
    try:
        async with call.timeout(DAY):
            reply = await call.ask("Book?", approvers=["boss"])
    except TimeoutError:
        return "expired"
    await call.sleep(2 * DAY)
    return {"by": reply.by}


@pytest.mark.parametrize(
    ("reply", "expected"),
    [
        ("yes", ("", {"by": "boss"}, 2, "completed")),
        (None, ("expired", None, 1, "completed")),
        (STOP, ("", None, 0, "cancelled")),
    ],
)
def test_script_decides_the_path_and_time_is_skipped(agent_tester, reply, expected):
    outcome = agent_tester.call(book, replies={"Book?": reply}, children={HOTEL: "ok"})
    (cleanup,) = outcome.children[HOTEL]
    days = round(outcome.skipped / DAY)
    assert (outcome.text, outcome.json, days, cleanup.parent_status) == expected


@pytest.mark.parametrize(
    ("replies", "error", "message"),
    [
        (["yes"], AssertionError, "rejects the reply 'yes' to 'Pay.': .* choices .*decline"),
        ({"Pay": "pay"}, AssertionError, "asks 'Pay.', which `replies` lacks; it has 'Pay'"),
        ([None], aether.InvalidArgument, "a list of replies cannot have None"),
    ],
)
def test_wrong_replies_are_explained(agent_tester, replies, error, message):
    async def pay(call):
        await call.call(HOTEL, "release", after_end=True)
        await call.ask("Pay?", choices=["pay", "decline"])

    with pytest.raises(error, match=message):
        agent_tester.call(pay, replies=replies, children={HOTEL: "ok"})


@pytest.mark.parametrize(("replay", "times"), [(True, 3), (False, 1)])
def test_replay_repeats_a_side_effect_outside_a_step(agent_tester, replay, times):
    outside, inside = [], []

    def handle(call):
        outside.append(1)
        call.step("inside", inside.append, 1)

    assert agent_tester.call(handle, replay=replay).runs == times
    assert (len(outside), len(inside)) == (times, 1)


@pytest.mark.parametrize("varying", ["name", "output"])
def test_runs_that_differ_fail(agent_tester, varying):
    async def handle(call):
        await call.write(str(uuid.uuid4()) if varying == "output" else "")
        await call.step(str(uuid.uuid4()) if varying == "name" else "name", list)

    with pytest.raises(RunsDiffer, match="step" if varying == "name" else "output"):
        agent_tester.call(handle)


def test_side_effect_after_the_last_operation_is_repeated(agent_tester):
    mails = []

    async def handle(call):
        await call.step("book", list)
        mails.append("booked")
        return "done"

    assert (agent_tester.call(handle).text, len(mails)) == ("done", 2)


def test_arguments_that_vary_fail(agent_tester):
    outside = []

    async def varying(call):
        await call.step("hold", str, uuid.uuid4())

    async def correct(call):
        messages = []
        for name in "ab":
            messages.append(await call.step(name, len, messages))
        await call.step("log", list.append, outside, call)

    agent_tester.call(correct)
    with pytest.raises(RunsDiffer, match="other arguments to the step 'hold'"):
        agent_tester.call(varying)


def test_skipped_time_passes_for_questions_and_time_limits(agent_tester):
    reminders = []

    async def handle(call):
        async def remind():
            for day in range(9):
                await call.sleep(DAY)
                await call.step(f"remind {day}", reminders.append, day)

        with pytest.raises(TimeoutError):
            async with call.timeout(600):
                await call.step(aether.StepOptions("flaky", attempts=30, backoff=60), int, "x")
        reminding = asyncio.create_task(remind())
        with pytest.raises(aether.QuestionExpired):
            await call.ask("Book?", timeout=2.5 * DAY)
        reminding.cancel()

    agent_tester.call(handle, replies={"Book?": None})
    assert reminders == [0, 1]


def test_native_timeouts_that_no_replay_can_repeat_fail(agent_tester):
    async def across_a_release(call):
        await asyncio.wait_for(call.sleep(DAY), 600)

    async def single(call):
        async with asyncio.timeout(600):
            await call.step("a", list)

    async def nested(call):
        async with asyncio.timeout(900):
            await single(call)

    agent_tester.call(single)
    with pytest.raises(RunsDiffer, match="releases its worker inside a timeout"):
        agent_tester.call(across_a_release)
    with pytest.raises(RunsDiffer, match="nests timeouts"):
        agent_tester.call(nested)


def test_gaps_in_the_script_and_failures_are_named(agent_tester):
    async def read(call):
        await (await call.call(HOTEL, "")).text()

    with pytest.raises(AssertionError, match=f"calls {HOTEL}"):
        agent_tester.call(book)
    with pytest.raises(AssertionError, match="asks 'Book"):
        agent_tester.call(book, children={HOTEL: "ok"})
    with pytest.raises(aether.CallFailed, match="full"):
        agent_tester.call(read, children={HOTEL: ValueError("full")})


@pytest.fixture
def hang(monkeypatch):
    """Returns a step or a handler that uses up a tester's `timeout=TIME_LIMIT` at once."""
    limits, timeout = asyncio.Queue(), asyncio.timeout

    def record(seconds):
        limit = timeout(seconds)
        if seconds == TIME_LIMIT:
            limits.put_nowait(limit)
        return limit

    async def hang(*_):
        (await limits.get()).reschedule(0)
        await asyncio.sleep(DAY)

    monkeypatch.setattr(asyncio, "timeout", record)
    return hang


def test_timeout_names_the_unfinished_step(agent_tester, hang):
    async def handle(call):
        await call.step("reserve", int)
        await call.step("charge", hang)

    with pytest.raises(AssertionError, match="the time is up") as failure:
        agent_tester.call(handle, replay=False, timeout=TIME_LIMIT)
    assert failure.value.__notes__ == [
        "Unfinished steps: 'charge'. Last finished step: 'reserve'. Runs: 1. Skipped waits: 0 s."
    ]


def test_timeout_names_the_unfinished_child(agent_tester, hang):
    children = {HOTEL: "ok", f"{HOTEL}-slow": hang}

    async def handle(call):
        for address in children:
            await (await call.call(address, "")).text()

    with pytest.raises(AssertionError, match="the time is up") as failure:
        agent_tester.call(handle, children=children, replay=False, timeout=TIME_LIMIT)
    assert failure.value.__notes__[1:] == [f"Unfinished children: {HOTEL}-slow."]


def checkout(call):
    seen = [message.text for message in call.messages()]
    payment = call.callback("payment")
    for _ in range(2):
        try:
            seen.append(payment.wait(timeout=DAY).json())
        except TimeoutError:
            seen.append("expired")
    return seen


def test_script_posts_callbacks_and_sends_messages(agent_tester):
    outcome = agent_tester.call(checkout, callbacks={"payment": [None, {"a": 1}]}, messages=["hi"])
    assert (outcome.json, round(outcome.skipped / DAY)) == (["hi", "expired", {"a": 1}], 1)
    with pytest.raises(AssertionError, match="'payment', which `callbacks` lacks"):
        agent_tester.call(checkout, callbacks={"payment": {"a": 1}})


def test_thread_may_return_before_a_replay_drops_its_last_time_limit(agent_tester, monkeypatch):
    hand = Run.hand

    def lose_the_race(run, operation, *, abandoned):
        if not (abandoned and run.replay and not run.closed):
            hand(run, operation, abandoned=abandoned)

    def handle(call):
        body = call.callback("payment").wait(timeout=DAY)
        time.sleep(0.05)  # The first run stores that it has left the time limit.
        return body.json()

    monkeypatch.setattr(Run, "hand", lose_the_race)
    assert agent_tester.call(handle, callbacks={"payment": {"a": 1}}).json == {"a": 1}


def test_options_of_the_handler(agent_tester):
    divisors = [1, 0]

    async def handle(call):
        await call.step("flaky", lambda: 1 / divisors.pop())
        return [call.version, call.attempt]

    assert agent_tester.call(handle, version=3, step_attempts=2).json == [3, 1]
    assert agent_tester.call(lambda call: [call.version], strict=True).json == [1]
    with pytest.raises(aether.InvalidArgument, match="remove strict=False"):
        agent_tester.call(handle, strict=False)


def test_step_that_changes_its_argument_gets_a_warning(agent_tester):
    outside = []

    async def handle(call):
        await call.step("list", list.append, [], 1)
        await call.step("object", lambda c: c.ids.add(1), c=types.SimpleNamespace(ids=set()))
        await call.step("outside", list.append, outside, 1)
        await call.step("write", aether.Call.write, call, "text")

    with pytest.warns(ArgumentChanged) as caught:
        agent_tester.call(handle)
    assert [str(warning.message).split("'")[1] for warning in caught] == ["list", "object"]


def test_change_through_a_closure_is_lost_in_each_test(agent_tester):
    """The handler has no wait, so only the tester's replays show the loss."""

    async def handle(call):
        cart = []
        await call.step("add", lambda: cart.append("book"))
        return cart

    assert agent_tester.call(handle).json == []


def test_held_child_fails_the_test_with_its_cause(agent_tester):
    async def child(call):
        found = {}
        await call.step("find", lambda: found.update(room=7))
        await call.sleep(found["room"])

    async def handle(call):
        return await (await call.call(HOTEL, "")).text()

    with pytest.raises(CallHeld, match=r"(?s)raises KeyError.*Traceback"):
        agent_tester.call(handle, replay=False, children={HOTEL: child})


def trip(greeting="old", renamed="", audit_from=99):
    async def handle(call):
        async def step(name):
            await call.step(name.upper() if name == renamed else name, len, greeting)

        await call.write(f"{greeting} {call.version}")
        if call.version >= audit_from:
            await step("audit")
        await step("quote")
        await call.ask("Book?", key="book")
        await step("charge")
        await call.sleep(DAY)
        await step("book")
        await (await call.call(HOTEL, "")).text()
        await step("mail")

    return handle


TRIP = {"replies": ["yes"], "children": {HOTEL: "ok"}, "begun_by": trip()}


def test_harmless_deploy_passes_at_each_wait(agent_tester):
    new = trip("new", renamed="mail", audit_from=2)
    assert agent_tester.call(new, version=2, **TRIP).text == "new 1"
    with pytest.raises(CallHeld, match="needs the step 'audit'"):
        agent_tester.call(new, version=2, begun_version=2, **TRIP)


@pytest.mark.parametrize(("renamed", "wait"), [("quote", 1), ("charge", 2), ("book", 3)])
def test_deploy_fails_at_the_first_wait_that_would_hold_the_call(agent_tester, renamed, wait):
    with pytest.raises(CallHeld, match=f"(?s)not repeated the step '{renamed}'.*at wait {wait} "):
        agent_tester.call(trip(renamed=renamed), **TRIP)


@pytest.fixture(params=["slow child", "slow parent"])
def hotel(request, monkeypatch):
    """Returns a child that ends after its parent has become quiet, or before."""
    advance = Run.advance

    def advance_after_reads(run):
        reads = [o for o in run.open.values() if o.child_id and o.task]
        if all(read.result is not None for read in reads) or run.waits.draining:
            advance(run)

    async def slow(call):
        await call.step("work", asyncio.sleep, 0.1)

    if request.param == "slow child":
        return slow
    monkeypatch.setattr(Run, "advance", advance_after_reads)
    return "ok"


def test_deploy_happens_once_for_each_child_however_fast_it_is(agent_tester, hotel):
    def tour(code):
        async def handle(call):
            async def visit(city):
                await (await call.call(HOTEL, city)).text()
                await call.step(city, visits[call.id].append, code)

            await visit("Rome")
            await asyncio.gather(visit("Oslo"), visit("Bern"))
            await visit("Riga")

        return handle

    visits = collections.defaultdict(list)
    agent_tester.call(tour("new"), begun_by=tour("old"), children={HOTEL: hotel})
    assert list(visits.values()) == [["old"] * n + ["new"] * (4 - n) for n in range(5)]


def test_deploy_happens_when_a_second_child_joins_a_wait(agent_tester):
    async def silent(call):
        await asyncio.Event().wait()

    def hedge(name):
        async def handle(call):
            first = asyncio.create_task((await call.call("tb::travel::inn", "")).text())
            await call.sleep(0.2)
            await call.step(name, str, name)
            await (await call.call(HOTEL, "")).text()
            first.cancel()

        return handle

    children = {"tb::travel::inn": silent, HOTEL: "ok"}
    with pytest.raises(CallHeld, match="not repeated the step 'old'"):
        agent_tester.call(hedge("new"), begun_by=hedge("old"), children=children)


@pytest.mark.parametrize("source", ["callback", "message"])
def test_deploy_also_happens_at_a_wait_for_input(agent_tester, source):
    def shop(name):
        async def handle(call):
            began = await call.step("begin", str, name)
            paid = await call.callback("paid")
            await (paid.wait() if source == "callback" else call.messages(wait=True))
            return [began, await call.step(name, str, name)]

        return handle

    script = {"callbacks": {"paid": "ok"}, "later_messages": ["ok"]}
    assert agent_tester.call(shop("new"), begun_by=shop("old"), **script).json == ["old", "new"]


def test_user_sends_a_later_message_at_each_wait(agent_tester):
    async def handle(call):
        batches = []
        try:
            async with call.timeout(DAY):
                while True:
                    batches.append([message.text for message in await call.messages(wait=True)])
        except TimeoutError:
            return batches

    script = {"messages": ["a", "b"], "later_messages": ["c", "d", None]}
    assert agent_tester.call(handle, **script).json == [["a", "b"], ["c"], ["d"]]
    with pytest.raises(AssertionError, match="a message, which `later_messages` lacks"):
        agent_tester.call(handle)


async def test_end_of_the_gateway_fails_the_test(tmp_path):
    with DevGateway(tmp_path) as gateway:

        async def handle(call):
            await call.step("kill", gateway._process.kill)
            await asyncio.Event().wait()

        with pytest.raises(aether.Unavailable, match="the gateway has exited"):
            await AgentTester(gateway).acall(handle)


def test_the_caller_has_roles(agent_tester: AgentTester) -> None:
    async def handler(call: aether.Call) -> str:
        return ",".join(call.roles)

    assert agent_tester.call(handler, roles=["hr", "All Staff"]).text == "hr,All Staff"
    assert agent_tester.call(handler).text == ""
