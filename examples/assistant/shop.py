"""A LangChain agent for the customers of several companies, whose managers approve refunds."""

import os
from typing import Any

from langchain.agents import create_agent
from langchain.agents.middleware import HumanInTheLoopMiddleware
from langchain_openai import ChatOpenAI

import aether
import aether.langgraph

# A real shop reads these from its database.
COMPANY_OF = {"ann": "acme", "al": "acme", "ben": "globex"}
# A manager signs in to the console, or to the shop's own backend, the service "web".
MANAGERS = {"acme": ["maria", "sv::web#maria"], "globex": ["gus", "sv::web#gus"]}


def refund(order: str) -> str:
    """Refunds an order."""
    print("refund:", order, flush=True)
    return f"Order {order} is refunded."


def managers(call: aether.Call, tool_call: dict[str, Any]) -> list[str]:
    """An unknown customer fails the call, so nothing is refunded."""
    return MANAGERS[COMPANY_OF[call.end_user or call.user]]


# With `relay`, the customer sees the cashier's link at once, and can chat on before paying.
pay = aether.langgraph.tool(
    "tb::demo::cashier", name="pay", description="Collects a payment by order number.", relay=True
)

agent = create_agent(
    ChatOpenAI(model=os.environ["MODEL"], stream_usage=True),
    tools=[refund, pay],
    middleware=[HumanInTheLoopMiddleware({"refund": True})],
)

aether.langgraph.run(agent, approvers=managers, strict=True)
