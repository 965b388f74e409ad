"""Finds the adapter for a framework's agent, without importing a framework that is not in use."""

import importlib
import sys
from types import ModuleType

_AGENT_CLASSES = (
    ("langgraph.pregel", "Pregel", "aether.langgraph"),
    ("langgraph.graph", "StateGraph", "aether.langgraph"),  # The adapter asks for compile().
    ("pydantic_ai", "Agent", "aether.pydantic_ai"),
)


def adapter_of(agent: object) -> ModuleType | None:
    for module, name, adapter in _AGENT_CLASSES:
        if module in sys.modules and isinstance(agent, getattr(sys.modules[module], name)):
            return importlib.import_module(adapter)
    return None
