"""What `help()` shows for the options of the adapters."""

import pytest

import aether.langgraph
import aether.openai_agents
import aether.pydantic_ai
from test_help import unexplained


@pytest.mark.parametrize("adapter", [aether.langgraph, aether.openai_agents, aether.pydantic_ai])
def test_help_explains_the_options_of_all_adapters_too(adapter):
    assert "question_timeout" in adapter.Options.__annotations__
    assert not unexplained(adapter.Options)
