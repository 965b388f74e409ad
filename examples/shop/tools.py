"""An MCP server with the tools of one company, which its argument names.

`gateway join` runs it, and asks one of that company's managers before each tool that
`NEEDS_APPROVAL` in product.py lists.
"""

import json
import sys
from urllib.parse import quote

from mcp.server.mcpserver import Context, MCPServer
from mcp.types import ToolAnnotations

import orders
import settings

server = MCPServer("tools", log_level="WARNING")


def user_of(context: Context) -> str:
    """Returns the person whom the gateway has verified. No model can choose this value."""
    user = context.request_context.meta["aether/user"].removeprefix("sv::web#")
    if settings.company_of(user) != sys.argv[1]:
        raise PermissionError("the user belongs to another company")
    return user


@server.tool(annotations=ToolAnnotations(read_only_hint=True), structured_output=False)
def list_orders(context: Context) -> str:
    """Lists the customer's orders. An unpaid one has a payment link."""
    found = orders.orders_of(user_of(context))
    for number, order in found.items():
        if order["status"] == "unpaid":
            order["payment_link"] = f"/pay?order={quote(number)}"
    return json.dumps(list(found.values()))


@server.tool(structured_output=False)
def refund(order: str, price: str, reason: str, context: Context) -> str:
    """Refunds a shipped order in full. Pass its number and its price exactly as listed."""
    found = orders.orders_of(user_of(context)).get(order)
    # The manager has approved the price in the arguments, so it must be the true one.
    if not found or found["price"] != price:
        return f"You have no order {order} for {price}."
    if not orders.change_status(order, "shipped", "refunded"):
        return f"Order {order} cannot be refunded, because it is {found['status']}."
    return f"Order {order} is refunded. You will get {price} back."


if __name__ == "__main__":
    if settings.DEMO:
        for sample in orders.SAMPLE_ORDERS:
            orders.add_order(*sample)
    server.run()
