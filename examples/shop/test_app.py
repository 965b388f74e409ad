"""Tests what every product has: sign-in, closed agents and the budget."""

from urllib.error import HTTPError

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
