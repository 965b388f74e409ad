"""Tests the shop from sign-in to the database."""

import subprocess
import time
from urllib.error import HTTPError

import pytest
from aether.testing import AgentTester

import payments
import settings
import store
from conftest import Person
from run import GATEWAY
from shipping import ship


def wait_for_status(customer: str, order: str, status: str) -> None:
    deadline = time.monotonic() + 120
    while store.orders_of(customer)[order]["status"] != status:
        assert time.monotonic() < deadline, f"order {order} is not {status}"
        time.sleep(0.1)


def test_only_a_manager_of_the_company_approves_a_refund(shop: str) -> None:
    store.add_order("1", "globex/ben", "Lamp", "65.00 EUR", "shipped")
    ben, gus, maria = (Person(shop, user) for user in ("globex/ben", "globex/gus", "acme/maria"))
    assert ben.say("Refund order 1")["status"] == "waiting_input"
    assert ben.inbox() == maria.inbox() == []
    assert store.orders_of("globex/ben")["1"]["status"] == "shipped"

    [entry] = gus.inbox()
    gus.api(f"calls/{entry['call_id']}/questions/{entry['question']['id']}", text="approve")
    wait_for_status("globex/ben", "1", "refunded")


def test_a_customer_cannot_refund_the_order_of_another(shop: str) -> None:
    store.add_order("2", "acme/ann", "Teapot", "40.00 EUR", "shipped")
    assert Person(shop, "acme/al").say("Refund order 2")["text"] == "You have no orders."


def test_the_service_web_can_call_for_a_customer(shop: str) -> None:
    store.add_order("6", "globex/eve", "Vase", "18.00 EUR", "shipped")
    create = [GATEWAY, "token", "create", "--config=gateway.yaml", "--kind=service", "--impl=web"]
    token = subprocess.check_output([*create, "--spec=*"], env={}, text=True).strip()
    web = Person(shop, "acme/ann")
    web.headers |= {"Authorization": f"Bearer {token}", "Aether-End-User": "globex/eve"}
    assert "Vase" in web.say("Show my orders")["text"]


def test_a_payment_starts_the_shipping_agent(shop: str) -> None:
    store.add_order("3", "acme/ann", "Cups", "24.50 EUR", "unpaid")
    payments.report_payment(Person(shop, "acme/ann").gateway_url, "3")
    wait_for_status("acme/ann", "3", "shipped")


@pytest.mark.parametrize("agent", [settings.SHIPPING, settings.tools_address("acme")])
def test_internal_agents_are_closed_to_customers(shop: str, agent: str) -> None:
    with pytest.raises(HTTPError, match="403"):
        Person(shop, "acme/ann").say('{"order": "3"}', to=agent)


def test_the_budget_stops_a_customer(shop: str) -> None:
    store.add_order("5", "acme/bo", "very " * 11_000 + "long name", "1.00 EUR", "shipped")
    customer = Person(shop, "acme/bo")
    customer.say("Show my orders")
    with pytest.raises(HTTPError, match="429"):
        customer.say("Hello")


def test_production_has_none_of_the_shortcuts_of_the_demo(shop: str) -> None:
    with pytest.raises(HTTPError, match="401"):
        Person(shop, "acme/maria", password="")
    with pytest.raises(HTTPError, match="501"):
        Person(shop, "acme/ann").request(f"{shop}/api/pay", order="3")


def test_a_new_password_ends_a_session(shop: str) -> None:
    ann = Person(shop, "acme/ann")
    store.new_password("acme/ann")
    assert ann.request(f"{shop}/api/session") == {}


def test_shipping_survives_a_replay(shop: str, agent_tester: AgentTester) -> None:
    """The tester runs the handler again after each step, as a crash would."""
    store.add_order("4", "acme/ann", "Tray", "12.00 EUR", "unpaid")
    assert agent_tester.call(ship, {"order": "4"}, strict=True).text == "Order 4 is shipped."
