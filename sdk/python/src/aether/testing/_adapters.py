"""Finds the adapter for a framework's agent, without importing a framework that is not in use."""

import importlib
import sys
from types import ModuleType

_AGENT_CLASSES = (
    ("langgraph.pregel", "Pregel", "aether.langgraph"),
    ("langgraph.graph", "StateGraph", "aether.langgraph"),  # The adapter asks for compile().
    ("agents.agent", "Agent", "aether.openai_agents"),
    ("pydantic_ai", "Agent", "aether.pydantic_ai"),
)


def adapter_of(agent: object) -> ModuleType | None:
    for module, name, adapter in _AGENT_CLASSES:
        # A program may have a package `agents` of its own, whose callable agents are handlers.
        if not callable(agent) and isinstance(agent, getattr(sys.modules.get(module), name, ())):
            return importlib.import_module(adapter)
    return None
