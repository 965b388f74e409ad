"""What a graph's nodes get from their `Runtime`: the context, the store and the stream writer."""

import dataclasses
from collections.abc import Callable
from typing import Any

from langchain_core.runnables import RunnableConfig
from langgraph.runtime import Runtime
from pydantic import BaseModel

from ._compat import CONFIG_KEY_RUNTIME
from ._options import Graph


class _Parent(Runtime[Any]):
    """Keeps its stream writer. LangGraph's own does not tell which node has written."""

    def merge(self, other: Runtime[Any]) -> Runtime[Any]:
        return super().merge(other).override(stream_writer=self.stream_writer)


def runtime_config(graph: Graph, context: Any, write: Callable[[Any], None]) -> RunnableConfig:
    parent = _Parent(context=context, store=graph.store, stream_writer=write)
    return {"configurable": {CONFIG_KEY_RUNTIME: parent}}


def default_context(graph: Graph) -> Any:
    """Returns the defaults of the graph's context schema, or None if it requires a value."""
    schema: Any = graph.context_schema
    if not isinstance(schema, type):
        return None
    try:
        return schema() if issubclass(schema, BaseModel) or dataclasses.is_dataclass(schema) else {}
    except (TypeError, ValueError):
        return None
