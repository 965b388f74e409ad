"""The schedules that a handler sets. The conformance suite has the crashes."""

from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

import aether
import aether.blocking
from aether.testing import AgentTester, agent_tester

__all__ = ["agent_tester"]

NOON = (datetime.now(UTC) + timedelta(days=2)).replace(hour=12, minute=0, second=0, microsecond=0)
TOKYO = ZoneInfo("Asia/Tokyo")


@pytest.mark.parametrize(
    "timing",
    [
        {"at": NOON},
        {"at": NOON.astimezone(TOKYO)},
        {"at": f"{NOON:%Y-%m-%d}T12:00Z"},
        {"at": f"{NOON:%Y-%m-%d} 21:00", "timezone": "Asia/Tokyo"},
        {"at": NOON.replace(hour=21, tzinfo=None), "timezone": "Asia/Tokyo"},
    ],
)
def test_each_form_of_a_time(agent_tester: AgentTester, timing: dict[str, Any]) -> None:
    async def handler(call: aether.Call) -> str:
        return repr(await call.schedule("tea", name="tea", **timing))

    outcome = agent_tester.call(handler, context_id="chat", user="forms")
    expected = aether.Schedule("tea", "tea", NOON, "", "", "chat", "")
    assert (outcome.text, outcome.schedules) == (repr(expected), [expected])


@pytest.mark.parametrize(
    ("timing", "advice"),
    [
        ({"at": NOON.replace(tzinfo=None)}, "such as Z or +01:00; add one, or set timezone"),
        ({"at": f"{NOON:%Y-%m-%d}"}, "add one, or set timezone"),
        ({"at": "Friday"}, "such as 2030-01-31T09:00:00Z"),
        ({"at": NOON - timedelta(days=3)}, "write a time after"),
        ({"at": NOON + timedelta(days=367)}, "write a time before"),
        ({"at": date(2030, 1, 1)}, "must be a datetime or a text such as"),
        ({"at": 3600}, "must be a datetime or a text such as"),
        ({"cron": "@daily", "timezone": TOKYO}, "timezone"),
        ({"cron": "@daily"}, "set the user's zone"),
        ({}, "set either at"),
    ],
)
def test_a_bad_time_says_what_to_write(
    agent_tester: AgentTester, timing: dict[str, Any], advice: str
) -> None:
    async def handler(call: aether.Call) -> str:
        with pytest.raises(aether.InvalidArgument) as raised:
            await call.schedule("tea", **timing)
        return raised.value.message

    outcome = agent_tester.call(handler, context_id="chat", user="mistakes")
    assert advice in outcome.text
    assert outcome.schedules == []


@pytest.mark.parametrize("person", [{"user": "blocking"}, {"end_user": "zoë"}])
def test_a_plain_handler_sets_lists_and_cancels(agent_tester: AgentTester, person: Any) -> None:
    def handler(call: aether.blocking.Call) -> str:
        if name := call.metadata.get("aether.schedule.name"):
            return f"{call.text.splitlines()[1]} {call.unschedule(name)} {call.unschedule(name)}"
        cron = f"0 0 {NOON.day} * *"
        call.step("tool", lambda: call.schedule("news", cron=cron, timezone="UTC", name="a/b"))
        return " ".join(x.name for x in call.schedules())

    assert agent_tester.call(handler, context_id="chat", **person).text == "a/b"
    fired = agent_tester.call(handler, fire="a/b", **person)
    assert (fired.text, fired.schedules) == ("news True False", [])
    with pytest.raises(AssertionError, match="no schedule 'a/b' is pending"):
        agent_tester.call(handler, fire="a/b", **person)
