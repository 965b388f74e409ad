"""An internal agent. The trigger in gateway.yaml calls it for each paid order."""

import aether

import orders


async def ship(call: aether.Call) -> str:
    order = str(call.json()["order"])
    if await call.step("ship", orders.change_status, order, "unpaid", "shipped"):
        return f"Order {order} is shipped."
    return f"Order {order} does not wait for a payment."


if __name__ == "__main__":
    aether.run(ship)
