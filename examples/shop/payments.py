"""Reports a payment to the gateway's hook, as a payment provider would.

python payments.py GATEWAY_URL ORDER
"""

import base64
import hmac
import json
import sys
import time
from urllib.parse import quote
from urllib.request import ProxyHandler, Request, build_opener

import settings


def report_payment(gateway_url: str, order: str) -> None:
    """Signs the request by the Standard Webhooks specification."""
    event_id, now = f"paid-{quote(order)}", str(int(time.time()))
    body = json.dumps({"type": "order.paid", "order": order})
    secret = base64.b64decode(settings.secret("payments"))
    signature = hmac.digest(secret, f"{event_id}.{now}.{body}".encode(), "sha256")
    headers = {
        "webhook-id": event_id,
        "webhook-timestamp": now,
        "webhook-signature": f"v1,{base64.b64encode(signature).decode()}",
    }
    request = Request(f"{gateway_url}/v1/hooks/payments", body.encode(), headers)
    build_opener(ProxyHandler({})).open(request, timeout=30).close()


if __name__ == "__main__":
    report_payment(*sys.argv[1:])
