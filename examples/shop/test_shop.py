"""Tests the shop from sign-in to the database."""

import subprocess
import time
from urllib.error import HTTPError

import pytest
from aether.testing import AgentTester

import orders
import payments
from conftest import Person
from run import GATEWAY
from shipping import ship


def wait_for_status(customer: str, order: str, status: str) -> None:
    deadline = time.monotonic() + 120
    while orders.orders_of(customer)[order]["status"] != status:
        assert time.monotonic() < deadline, f"order {order} is not {status}"
        time.sleep(0.1)


def test_only_a_manager_of_the_company_approves_a_refund(app: str) -> None:
    orders.add_order("1", "globex/ben", "Lamp", "65.00 EUR", "shipped")
    ben, gus, maria = (Person(app, user) for user in ("globex/ben", "globex/gus", "acme/maria"))
    assert ben.say("Refund order 1")["status"] == "waiting_input"
    assert ben.inbox() == maria.inbox() == []
    assert orders.orders_of("globex/ben")["1"]["status"] == "shipped"

    [entry] = gus.inbox()
    gus.api(f"calls/{entry['call_id']}/questions/{entry['question']['id']}", text="approve")
    wait_for_status("globex/ben", "1", "refunded")


def test_a_customer_cannot_refund_the_order_of_another(app: str) -> None:
    orders.add_order("2", "acme/ann", "Teapot", "40.00 EUR", "shipped")
    assert Person(app, "acme/al").say("Refund order 2")["text"] == "You have no orders."


def test_the_service_web_can_call_for_a_customer(app: str) -> None:
    orders.add_order("6", "globex/eve", "Vase", "18.00 EUR", "shipped")
    create = [GATEWAY, "token", "create", "--config=gateway.yaml", "--kind=service", "--impl=web"]
    token = subprocess.check_output([*create, "--spec=*"], env={}, text=True).strip()
    web = Person(app, "acme/ann")
    web.headers |= {"Authorization": f"Bearer {token}", "Aether-End-User": "globex/eve"}
    assert "Vase" in web.say("Show my orders")["text"]


def test_a_payment_starts_the_shipping_agent(app: str) -> None:
    orders.add_order("3", "acme/ann", "Cups", "24.50 EUR", "unpaid")
    payments.report_payment(Person(app, "acme/ann").gateway_url, "3")
    wait_for_status("acme/ann", "3", "shipped")


def test_a_repeated_request_is_refunded_once(app: str) -> None:
    orders.add_order("5", "acme/bo", "Jug", "8.00 EUR", "shipped")
    bo, maria = Person(app, "acme/bo"), Person(app, "acme/maria")
    calls = [bo.api("calls?wait=120", to="assistant", text="Refund order 5") for _ in range(2)]
    for entry in maria.inbox():
        maria.api(f"calls/{entry['call_id']}/questions/{entry['question']['id']}", text="approve")
    deadline = time.monotonic() + 120
    while any(call["status"] != "completed" for call in calls):
        assert time.monotonic() < deadline, calls
        time.sleep(0.1)
        calls = [bo.api(f"calls/{call['id']}") for call in calls]
    assert sum("You will get 8.00 EUR back" in call["text"] for call in calls) == 1


def test_managers_cannot_approve_their_own_refunds(app: str) -> None:
    orders.add_order("7", "acme/maria", "Bowl", "5.00 EUR", "shipped")
    maria = Person(app, "acme/maria")
    assert maria.say("Refund order 7")["status"] == "completed"
    assert orders.orders_of("acme/maria")["7"]["status"] == "shipped"


def test_production_has_no_free_payment(app: str) -> None:
    with pytest.raises(HTTPError, match="501"):
        Person(app, "acme/ann").request(f"{app}/pay?order=3", order="3")


def test_shipping_survives_a_replay(app: str, agent_tester: AgentTester) -> None:
    """The tester runs the handler again after each step, as a crash would."""
    orders.add_order("4", "acme/ann", "Tray", "12.00 EUR", "unpaid")
    assert agent_tester.call(ship, {"order": "4"}).text == "Order 4 is shipped."
