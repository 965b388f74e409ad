"""Stands in for a payment provider: it has a page, and reports payments to the gateway's hook.

python payments.py GATEWAY_URL ORDER
"""

import base64
import hmac
import html
import json
import sys
import time
from urllib.parse import quote
from urllib.request import ProxyHandler, Request, build_opener

from starlette import requests
from starlette.responses import HTMLResponse
from starlette.routing import Route

import orders
import settings

PAGE = """<!doctype html><html lang="en"><title>Payment</title>
<meta name="viewport" content="width=device-width"><link rel="stylesheet" href="style.css">
<main class="card narrow"><h1>Order {order}</h1>{body}<a href="./?chat">Back to the chat</a></main>
"""
FORM = '<form method="post" class="stack">This test costs nothing.<button>Pay</button></form>'


def report_payment(gateway_url: str, order: str) -> None:
    """Signs the request by the Standard Webhooks specification."""
    event_id, now = f"paid-{quote(order)}", str(int(time.time()))
    body = json.dumps({"type": "order.paid", "order": order})
    secret = base64.b64decode(settings.secret("hooks"))
    signature = hmac.digest(secret, f"{event_id}.{now}.{body}".encode(), "sha256")
    headers = {
        "webhook-id": event_id,
        "webhook-timestamp": now,
        "webhook-signature": f"v1,{base64.b64encode(signature).decode()}",
    }
    request = Request(f"{gateway_url}/v1/hooks/payments", body.encode(), headers)
    build_opener(ProxyHandler({})).open(request, timeout=30).close()


def pay(request: requests.Request) -> HTMLResponse:
    """Takes no money, so it works only in the demo."""
    order, status, body = request.query_params.get("order", ""), 200, FORM
    found = orders.orders_of(request.app.state.signed_in_person(request) or "").get(order)
    if not settings.DEMO:
        status, body = 501, "This shop has no payment provider yet."
    elif not found:
        status, body = 404, "You have no such order."
    elif found["status"] != "unpaid":
        status, body = 409, f"This order is already {found['status']}, so there is nothing to pay."
    elif request.method == "POST":
        report_payment(settings.GATEWAY_URL, order)
        body = "Thank you. We will ship your order now."
    return HTMLResponse(PAGE.format(order=html.escape(order), body=body), status)


routes = [Route("/pay", pay, methods=["GET", "POST"])]

if __name__ == "__main__":
    report_payment(*sys.argv[1:])
