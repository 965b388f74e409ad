"""Changes the messages of a request that a provider would refuse."""

import itertools
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, ToolMessage

from .._adapter.memory import Memory
from .._adapter.opentools import MALFORMED
from .._adapter.refusals import UNNAMED, Shortener, shorten_result
from ._messages import as_message, without_thinking


def shortener_of(memory: Memory) -> Shortener:
    return Shortener(memory, lambda each: isinstance(each, HumanMessage), _only_text, _shorten)


def with_valid_tool_calls(messages: list[Any]) -> list[BaseMessage]:
    """Gives each malformed tool call empty arguments, and a result if the graph has added none."""
    repaired: list[BaseMessage] = []
    for index, original in enumerate(messages):
        is_malformed = getattr(original, "invalid_tool_calls", None)
        repaired.append(message := original.model_copy(deep=True) if is_malformed else original)
        for use in message.invalid_tool_calls if is_malformed else ():
            use["args"] = "{}"
            for block in message.content:  # The Responses API also has each tool call there.
                if isinstance(block, dict) and block.get("call_id", "") == use["id"]:
                    block["arguments"] = "{}"
            results = itertools.takewhile(lambda m: m.type == "tool", messages[index + 1 :])
            if use["id"] and all(result.tool_call_id != use["id"] for result in results):
                repaired.append(ToolMessage(MALFORMED, tool_call_id=use["id"], status="error"))
    return repaired


def _only_text(item: Any) -> str:
    message = as_message(item)
    return str(message.text) if isinstance(message, AIMessage) and not message.tool_calls else ""


def _shorten(message: BaseMessage) -> Any:
    if isinstance(message, ToolMessage):
        update = {"content": shorten_result(message.content), "name": message.name or None}
        return message.model_copy(update=update)
    if isinstance(message, AIMessage):
        named = [{**use, "name": use["name"] or UNNAMED} for use in message.tool_calls]
        return without_thinking(message.model_copy(update={"tool_calls": named}))
    return message
