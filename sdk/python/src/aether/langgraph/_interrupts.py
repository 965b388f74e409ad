"""Turns a graph's interrupts into questions."""

import contextlib
import dataclasses
import functools
import json
from collections.abc import Iterator, Sequence
from typing import Any

from langgraph.types import StateSnapshot

from .._adapter.questions import Approval, Questions, value_of
from .._adapter.serving import jsonable
from .._base.checks import MAX_NAME
from .._calls.question import MAX_ITEMS
from ._compat import AnyInterrupt, response_schema
from ._messages import last_tool_ids
from ._review import CHOICES, Denials, allowed_by, read_decision
from ._thread import ThreadSaver

_BEFORE_TOOLS = (".after_model", "post_model_hook")
"""End the names of the nodes that LangChain's agents run between a response and its tools."""


class Interrupts:
    """An `old_call` has unsegmented records. It asks in the form that its stored replies match."""

    def __init__(self, questions: Questions, denials: Denials, *, old_call: bool) -> None:
        self._questions = questions
        self._denials = denials
        self._old_call = old_call

    async def collect_replies(self, state: StateSnapshot, saver: ThreadSaver) -> dict[str, Any]:
        """Asks about each pending interrupt, and returns the values that resume them, by id."""
        answered = saver.answered_interrupts()
        pending = {
            item.id: (dataclasses.replace(item, id=saver.unique_id(item.id)), values, node)
            for item, values, node in _pending(state)
            if item.id not in answered
        }
        for interrupt, values, node in pending.values():
            tool_ids = [tool_call["id"] for tool_call in _tool_calls(interrupt, values)]
            self._questions.open_tools.withhold(interrupt.id, tool_ids)
            if node.endswith(_BEFORE_TOOLS):
                others = [tool_id for tool_id in last_tool_ids(values) if tool_id not in tool_ids]
                self._questions.open_tools.withhold(interrupt.id, others)
                for tool_id in others:
                    self._questions.clear_tool(interrupt.id, tool_id)
        replies = {
            key: await self._reply(item, values) for key, (item, values, _) in pending.items()
        }
        self._questions.end_round()
        return replies

    async def _reply(self, interrupt: AnyInterrupt, values: Any) -> Any:
        data, tool_calls = jsonable(interrupt.value), _tool_calls(interrupt, values)
        match data:
            case {"tool_call": {"name": str()}}:
                details = {} if self._old_call else data
                approval = Approval(tool_calls[0], _text_of(data), details, caption=_caption(data))
                return await self._questions.approve(interrupt.id, approval, lambda r, _: r.text)
            case {"action_requests": list(actions), "review_configs": list(configs)}:
                return await self._review_all(interrupt.id, actions, configs, tool_calls)
        if tool_calls and not self._old_call:
            config = {"allowed_decisions": list(allowed_by(response_schema(interrupt)))}
            return await self._review(interrupt.id, tool_calls[0], data, config)
        for tool_call in tool_calls:  # The adapter cannot tell what the reply permits.
            self._questions.clear_tool(interrupt.id, tool_call["id"])
        return await self._ask(interrupt, data)

    async def _ask(self, interrupt: AnyInterrupt, data: Any) -> Any:
        text = _text_of(data) or "The agent needs input."
        choices = data.get("choices") if isinstance(data, dict) else None
        labels = _labels(choices)
        shown = None if isinstance(data, str) else data
        reply = await self._questions.ask(interrupt.id, text, shown, labels, caption=_caption(data))
        if choices and labels:
            choice = choices[labels.index(reply.text)]
            if not isinstance(choice, str):
                return choice
        schema = response_schema(interrupt)
        if isinstance(schema, dict):
            if schema.get("type") != "string":
                with contextlib.suppress(ValueError):
                    return reply.json()
        elif not choices and reply.text.strip().lower() == "false":
            return False  # As a text, it would pass `if interrupt("Pay?")`.
        return value_of(reply)

    async def _review_all(
        self, occasion: str, actions: list[Any], configs: list[Any], tool_calls: list[Any]
    ) -> dict[str, Any]:
        decisions = []
        by_tool = {config.get("action_name"): config for config in configs}
        for action, tool_call in zip(actions, tool_calls, strict=True):
            config = by_tool.get(action["name"], {})
            decisions.append(await self._review(occasion, tool_call, action, config))
        return {"decisions": decisions}

    async def _review(
        self, occasion: str, tool_call: dict[str, Any], action: Any, config: dict[str, Any]
    ) -> Any:
        """Returns a decision for HumanInTheLoopMiddleware."""
        allowed = [kind for kind in config.get("allowed_decisions", CHOICES) if kind in CHOICES]
        approval = Approval(tool_call)
        if not self._old_call:
            details = {key: value for key, value in config.items() if key != "action_name"}
            decisions = {kind: CHOICES[kind] for kind in allowed}
            approval = Approval(tool_call, action.get("description", ""), details, decisions)
        read = functools.partial(read_decision, tool_call, allowed)
        decision = await self._questions.approve(occasion, approval, read)
        self._denials.record(tool_call, decision)
        return decision


def _pending(state: StateSnapshot) -> Iterator[tuple[AnyInterrupt, Any, str]]:
    """Yields each interrupt with the values of its graph and the name of its node."""
    unanswered = {interrupt.id for interrupt in state.interrupts}
    for task in state.tasks:
        # After a crash, a subgraph may be ahead of what its parent has stored.
        if isinstance(task.state, StateSnapshot) and task.state.tasks:
            yield from _pending(task.state)
            continue
        for interrupt in task.interrupts:
            if interrupt.id in unanswered:
                unanswered.remove(interrupt.id)
                yield interrupt, state.values, task.name


def _text_of(data: object, keys: Sequence[str] = ("question", "message", "text")) -> str:
    candidates = [data.get(key) for key in keys] if isinstance(data, dict) else [data]
    return next((text for text in candidates if isinstance(text, str)), "")


def _caption(data: object) -> str:
    """These texts are no part of a question's key, which must match the stored replies."""
    return "" if _text_of(data) else _text_of(data, ["prompt", "description"])


def _labels(choices: object) -> list[str] | None:
    """Returns the text that selects each choice, or None if the question takes any reply."""
    if not isinstance(choices, list) or not 1 <= len(choices) <= MAX_ITEMS:
        return None
    labels = [_label(choice) for choice in choices]
    distinct = labels == choices or len(set(labels)) == len(labels)
    fit = all(1 <= len(label.encode()) <= MAX_NAME for label in labels)
    return labels if distinct and fit else None


def _label(choice: object) -> str:
    if isinstance(choice, dict):
        keys = ("label", "title", "name", "value", "id")
        choice = next((choice[key] for key in keys if key in choice), choice)
    return choice if isinstance(choice, str) else json.dumps(choice, ensure_ascii=False)


def _tool_calls(interrupt: AnyInterrupt, values: Any) -> list[dict[str, Any]]:
    """Returns the tool calls whose approval an interrupt requests."""
    found: list[dict[str, Any]] = []
    match jsonable(interrupt.value):
        case {"tool_call": {"name": str()} as action}:
            found.append(_tool_call(action, values, interrupt.id, set()))
        case {"action_requests": list(actions), "review_configs": list()}:
            for index, action in enumerate(actions):
                used = {tool_call["id"] for tool_call in found}
                found.append(_tool_call(action, values, f"{interrupt.id}-{index}", used))
        case {"type": "tool_approval", "tool_call_id": tool_id, "name": name, "args": arguments}:
            found.append({"id": tool_id, "name": name, "arguments": arguments})
    return found


def _tool_call(action: Any, values: Any, default_id: str, used: set[str]) -> dict[str, Any]:
    """An action without an id gets that of the equal tool call in the model's last response."""
    name, arguments = action["name"], action.get("arguments", action.get("args", {}))
    messages = values.get("messages", ()) if isinstance(values, dict) else ()
    uses = next((m.tool_calls for m in reversed(messages) if getattr(m, "tool_calls", None)), ())
    ids = (u["id"] for u in uses if (u["name"], u["args"]) == (name, arguments))
    found = next((i for i in ids if i and i not in used), default_id)
    return {"id": action.get("id") or found, "name": name, "arguments": arguments}
