"""A stand-in for a model, so that the demo and the tests need no API key."""

import json
import re
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta

from pydantic_ai.messages import ModelMessage, ToolCallPart, ToolReturnPart, UserPromptPart
from pydantic_ai.models.function import AgentInfo, DeltaToolCall, DeltaToolCalls, FunctionModel

# The gateway begins the request of a reminder with these words.
NOTE = "[The assistant scheduled"


def describe(order: dict[str, str]) -> str:
    line = "- **{number}**: {item}, {price}, {status}.".format_map(order)
    if link := order.get("payment_link"):
        line += f" [Pay for order {order['number']}]({link})"
    return line


def is_pending(number: str, messages: list[ModelMessage]) -> bool:
    """While a manager decides, the adapter gives the model a result that says so."""
    parts = [part for message in messages for part in message.parts]
    results = {p.tool_call_id: str(p.content) for p in parts if isinstance(p, ToolReturnPart)}
    return any(
        part.args_as_dict().get("order") == number
        and "pending" in results.get(part.tool_call_id, "")
        for part in parts
        if isinstance(part, ToolCallPart)
    )


def respond(messages: list[ModelMessage]) -> str | DeltaToolCall:
    """Looks up the orders. Then it refunds the one that the request names, or lists them."""
    last = messages[-1].parts[-1]
    if isinstance(last, UserPromptPart):
        return DeltaToolCall("list_orders", "{}")
    if not isinstance(last, ToolReturnPart):
        return "I cannot reach the orders right now."
    if str(last.content).startswith("The tool did not run"):
        return "I am sorry, but I cannot refund it without a manager's approval."
    if last.outcome != "success":  # The error's text is for a model, and not for a customer.
        return "I am sorry, but something went wrong. Please ask for your orders again later."
    if last.tool_name == "refund":
        return str(last.content)

    orders = json.loads(str(last.content))
    if not orders:
        return "You have no orders."
    listing = "\n".join(describe(order) for order in orders)
    prompts = [p for message in messages for p in message.parts if isinstance(p, UserPromptPart)]
    request = str(prompts[-1].content)
    if "refund" not in request.lower():
        return f"These are your orders:\n\n{listing}"
    for order in orders:
        number = order["number"]
        if not re.search(rf"\b{re.escape(number)}\b", request, re.IGNORECASE):
            continue
        if order["status"] != "shipped":
            return f"Order {number} is {order['status']}, so there is nothing to refund."
        if is_pending(number, messages):
            return f"Your request for order {number} is still pending."
        arguments = {"order": number, "price": order["price"], "reason": request}
        return DeltaToolCall("refund", json.dumps(arguments))
    return f'Which order do you mean? Write "Refund" and one of these numbers:\n\n{listing}'


def list_or_cancel(request: str, pending: list[str]) -> str | DeltaToolCall:
    """Each line of `pending` begins with a reminder's name."""
    listing = "\n".join(f"- {line}" for line in pending)
    wish = re.search(r"cancel\b.*?\breminders?\b(?: to\b)?(.*)", request, re.I)
    if not wish:
        return f"These are your reminders:\n\n{listing}" if pending else "You have no reminders."
    words = wish[1].strip(' ".?!')
    names = [line.partition(": ")[0] for line in pending if words.lower() in line.lower()]
    if len(names) > 1:
        return f'Which one? Write "Cancel the reminder" and one of these names:\n\n{listing}'
    if not (names or words):
        return "You have no reminders."
    return DeltaToolCall("cancel_reminder", json.dumps({"name": names[0] if names else words}))


def respond_about_reminders(messages: list[ModelMessage]) -> str | DeltaToolCall | None:
    """Sets, lists, cancels, delivers or recalls a reminder. Returns None for any other request."""
    parts = [part for message in messages for part in message.parts]
    requests = [str(part.content) for part in parts if isinstance(part, UserPromptPart)]
    if isinstance(last := parts[-1], ToolReturnPart):
        if last.tool_name == "list_reminders":
            return list_or_cancel(requests[-1], last.content)
        return str(last.content) if last.tool_name.endswith("_reminder") else None
    notes = [text.partition("\n")[2] for text in requests if text.startswith(NOTE)]
    if requests[-1].startswith(NOTE):
        return f"Time to {notes[-1]}."
    if wish := re.search(
        r"remind me in (\d{1,4}) (second|minute|hour|day)s? to (.+)", requests[-1], re.I
    ):
        at = datetime.now(UTC) + timedelta(**{f"{wish[2].lower()}s": int(wish[1])})
        note = wish[3].rstrip(".")
        arguments = {"name": note[:40].replace(":", ""), "note": note, "at": at.isoformat()}
        return DeltaToolCall("set_reminder", json.dumps(arguments))
    if "remind" not in requests[-1].lower():
        return None
    if notes and "did you" in requests[-1].lower():
        return f"I reminded you to {notes[-1]}."
    if re.search(r"\breminders\b|\b(cancel|list|show)\b.*\breminder\b", requests[-1], re.I):
        return DeltaToolCall("list_reminders", "{}")
    return 'Write, for example, "Remind me in 1 minute to call the bank" or "List my reminders".'


async def stream(
    messages: list[ModelMessage], info: AgentInfo
) -> AsyncIterator[str | DeltaToolCalls]:
    is_shop = any(tool.name == "list_orders" for tool in info.function_tools)
    response = respond_about_reminders(messages)
    if response is None:
        response = (
            respond(messages) if is_shop else "I have no script for these tools. Set a model."
        )
    yield response if isinstance(response, str) else {0: response}


model = FunctionModel(stream_function=stream, model_name="scripted")
