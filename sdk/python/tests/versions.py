"""What the lowest supported LangGraph, and the LangChain of its time, lack."""

import importlib.metadata
from typing import Any

import pytest
from langchain.agents.middleware import HumanInTheLoopMiddleware, SummarizationMiddleware

LOWEST = importlib.metadata.version("langgraph").startswith("1.0.")


def require_newest(feature: str) -> None:
    if LOWEST:
        pytest.skip(f"{feature} needs a newer LangGraph")


def create_deep_agent(*args: Any) -> Any:
    require_newest("deepagents")
    return importlib.import_module("deepagents").create_deep_agent(*args)


def reviewing(rules: dict[str, Any], mode: str = "per_call") -> HumanInTheLoopMiddleware:
    """The lowest version always asks in a batch."""
    return HumanInTheLoopMiddleware(rules, **({} if LOWEST else {"interrupt_mode": mode}))


def resuming(native: Any) -> Any:
    """Puts a single decision into a batch, if `reviewing` needs that."""
    is_decision = isinstance(native, dict) and "type" in native
    return {"decisions": [native]} if LOWEST and is_decision else native


def summarising(model: Any, *, at: int, keep: int) -> SummarizationMiddleware:
    """Both numbers count messages."""
    if LOWEST:
        # The default prompt has the random ids of the messages, so no two runs would agree.
        prompt = "Summarise from {messages[0].content} on."
        return SummarizationMiddleware(model, at, keep, token_counter=len, summary_prompt=prompt)
    return SummarizationMiddleware(model, trigger=("messages", at), keep=("messages", keep))
