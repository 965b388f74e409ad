"""An agent that writes a payment link, and waits for the provider's callback."""

import os
from urllib.request import urlopen

import aether

PROVIDER = os.environ.get("PROVIDER_URL", "http://127.0.0.1:8101")


def create_payment(notify_url: str) -> str:
    """Returns the link for the customer, who must never see the callback's URL."""
    with urlopen(f"{PROVIDER}/payments", notify_url.encode(), timeout=10) as response:
        return str(response.read().decode())


async def collect(call: aether.Call) -> str:
    payment = await call.callback("payment")
    link = await call.step("create payment", create_payment, payment.url)
    await call.write(f"Please [pay for order {call.text}]({link}).\n\n")
    try:
        await payment.wait(timeout=3600)
    except TimeoutError:
        return "No payment has arrived within an hour."
    return "The payment has arrived."


aether.run(collect)
