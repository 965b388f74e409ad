"""Turns a graph's interrupts into questions."""

import contextlib
from collections.abc import Iterator
from typing import Any

from langgraph.types import Interrupt, StateSnapshot

from .._adapter.serving import APPROVE, DENY, AdapterOptions, approve, ask, jsonable
from .._calls.event import decode_value
from .._worker.call import Call


async def collect_replies(
    call: Call, state: StateSnapshot, answered: set[str], options: AdapterOptions
) -> dict[str, Any]:
    """Asks about each pending interrupt, and returns the values that resume them, by id."""
    return {
        i.id: await _reply(call, i, values, options)
        for i, values in _pending(state)
        if i.id not in answered
    }


def _pending(state: StateSnapshot) -> Iterator[tuple[Interrupt[Any], Any]]:
    unanswered = {interrupt.id for interrupt in state.interrupts}
    for task in state.tasks:
        # After a crash, a subgraph may be ahead of what its parent has stored.
        if isinstance(task.state, StateSnapshot) and task.state.tasks:
            yield from _pending(task.state)
            continue
        for interrupt in task.interrupts:
            if interrupt.id in unanswered:
                unanswered.remove(interrupt.id)
                yield interrupt, state.values


async def _reply(
    call: Call, interrupt: Interrupt[Any], values: Any, options: AdapterOptions
) -> Any:
    text, data, choices = "The agent needs input.", jsonable(interrupt.value), None
    if isinstance(data, str):
        text, data = data or text, None
    elif isinstance(data, dict):
        texts = (data.get(key) for key in ("question", "message", "text"))
        given = next((t for t in texts if isinstance(t, str)), "")
        match data:
            case {"tool_call": {"name": str()} as action}:
                tool_call = _tool_call(action, values, interrupt.id, set())
                return (
                    APPROVE
                    if await approve(call, interrupt.id, tool_call, options, given)
                    else DENY
                )
            case {"action_requests": list(actions), "review_configs": _}:
                return await _review(call, interrupt.id, actions, values, options)
        text, choices = given or text, data.get("choices")
    reply = await ask(call, interrupt.id, options, text, data, choices)
    schema = interrupt.response_schema
    if isinstance(schema, dict) and schema.get("type") != "string":
        with contextlib.suppress(ValueError):
            return reply.json()
    return decode_value(reply.media_type, reply.data) if reply.media_type else reply.text


async def _review(
    call: Call, occasion: str, actions: list[Any], values: Any, options: AdapterOptions
) -> dict[str, Any]:
    """Answers LangChain's HumanInTheLoopMiddleware."""
    decisions, used = [], set[str]()
    for index, action in enumerate(actions):
        tool_call = _tool_call(action, values, f"{occasion}-{index}", used)
        used.add(tool_call["id"])
        approved = await approve(call, occasion, tool_call, options)
        decisions.append({"type": "approve" if approved else "reject"})
    return {"decisions": decisions}


def _tool_call(action: Any, values: Any, default_id: str, used: set[str]) -> dict[str, Any]:
    """An action without an id gets that of the equal tool call in the model's last response."""
    name, arguments = action["name"], action.get("arguments", action.get("args", {}))
    messages = values.get("messages", ()) if isinstance(values, dict) else ()
    uses = next((m.tool_calls for m in reversed(messages) if getattr(m, "tool_calls", None)), ())
    ids = (u["id"] for u in uses if (u["name"], u["args"]) == (name, arguments))
    found = next((i for i in ids if i and i not in used), default_id)
    return {"id": action.get("id") or found, "name": name, "arguments": arguments}
