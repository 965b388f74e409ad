"""`aether.testing`. The guide docs/build/testing.md is tested too."""

import uuid

import pytest

import aether
from aether.testing import STOP, RunsDiffer, agent_tester

__all__ = ["agent_tester"]

DAY = 86400
HOTEL = "tb::travel::hotel"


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


@pytest.mark.parametrize(("replay", "times"), [(True, 2), (False, 1)])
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

    with pytest.raises(RunsDiffer, match="step:" if varying == "name" else "output"):
        agent_tester.call(handle)


def test_gaps_in_the_script_and_failures_are_named(agent_tester):
    async def read(call):
        await (await call.call(HOTEL, "")).text()

    with pytest.raises(AssertionError, match=f"calls {HOTEL}"):
        agent_tester.call(book)
    with pytest.raises(AssertionError, match="asks 'Book"):
        agent_tester.call(book, children={HOTEL: "ok"})
    with pytest.raises(aether.CallFailed, match="full"):
        agent_tester.call(read, children={HOTEL: ValueError("full")})
