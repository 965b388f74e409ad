"""An adapter refuses a version of its framework that it does not support."""

import importlib.metadata
import runpy
import sys

import pytest

import aether


@pytest.mark.parametrize(
    ("adapter", "version", "remedy"),
    [
        ("langgraph", "1.0.2", "langgraph>=1.0.3,<2"),
        ("langgraph", "2.0.0a1", "langgraph>=1.0.3,<2"),
        ("openai_agents", "0.0.9", "openai-agents>=0.0.12,<1"),
        ("pydantic_ai", "2.9.0", "pydantic-ai-slim>=2.81,<3"),
    ],
)
def test_unsupported_version_is_named(
    monkeypatch: pytest.MonkeyPatch, adapter: str, version: str, remedy: str
) -> None:
    module = getattr(aether, adapter)
    monkeypatch.setattr(importlib.metadata, "version", lambda _: version)
    with pytest.raises(ImportError, match=f"{version}; install '{remedy}'"):
        runpy.run_module(f"{module.__name__}.__init__")


@pytest.mark.parametrize("adapter", ["langgraph", "openai_agents", "pydantic_ai"])
def test_missing_package_names_the_extra(monkeypatch: pytest.MonkeyPatch, adapter: str) -> None:
    module = getattr(aether, adapter)
    monkeypatch.setitem(sys.modules, "filetype", None)
    with pytest.raises(ModuleNotFoundError, match="with its extra"):
        runpy.run_module(f"{module.__name__}.__init__")
