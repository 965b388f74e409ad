"""Tests what every product has: sign-in, closed agents, reminders and the budget."""

from urllib.error import HTTPError
from urllib.parse import quote

import pytest

import product
import settings
import store
from conftest import Person


def test_the_assistant_answers(app: str) -> None:
    assert Person(app, "acme/cy").say("Hello")["status"] == "completed"


@pytest.mark.parametrize("agent", [*product.INTERNAL_AGENTS, settings.tools_address("acme")])
def test_internal_agents_are_closed_to_users(app: str, agent: str) -> None:
    with pytest.raises(HTTPError, match="403"):
        Person(app, "acme/ann").say("{}", to=agent)


def test_a_reminder_arrives_in_the_chat(app: str) -> None:
    user = Person(app, "acme/eva")
    assert "The reminder is set" in user.say("Remind me in 1 hour to call the bank")["text"]
    [reminder] = user.api("schedules")["schedules"]
    call_id = user.post(f"schedules/{quote(reminder['name'], safe='')}/run")["last_call_id"]
    assert user.api(f"calls/{call_id}?wait=120")["text"] == "Time to call the bank."


def test_a_user_lists_and_cancels_reminders_with_the_same_words(app: str) -> None:
    user = Person(app, "acme/flo")
    for hours in (1, 2):
        user.say(f"Remind me in {hours} hours to call the bank")
    listing = user.say("List my reminders")["text"].splitlines()
    first, _ = (line[2:].partition(": ")[0] for line in listing if line.startswith("- "))
    assert 'No reminder with the name "tea"' in user.say("Cancel the reminder tea")["text"]
    assert user.say(f"Cancel the reminder {first}")["text"] == "The reminder is cancelled."
    assert len(user.api("schedules")["schedules"]) == 1


def test_the_budget_stops_a_user(app: str) -> None:
    """Each request to the scripted model counts as 50 model tokens or more."""
    user = Person(app, "acme/di")
    with pytest.raises(HTTPError, match="429"):
        [user.say("Hello") for _ in range(100)]


def test_production_needs_a_password(app: str) -> None:
    with pytest.raises(HTTPError, match="401"):
        Person(app, "acme/maria", password="")


def test_a_new_password_ends_a_session(app: str) -> None:
    ann = Person(app, "acme/ann")
    store.new_password("acme/ann")
    assert ann.request(f"{app}/api/session") == {}
