"""Recognises the hooks in which LangChain's agents may check or redact a model's text."""

import functools
import importlib.metadata

from langgraph.pregel import Pregel

from ._options import Graph

_HOOKS = (".after_model", ".after_agent", "post_model_hook")
"""End the names of those nodes, which begin with the name of their middleware."""
_KEEP_THE_TEXT = (
    "HumanInTheLoopMiddleware",
    "ModelCallLimitMiddleware",
    "TodoListMiddleware",
    "ToolCallLimitMiddleware",
)


def guards_output(graph: Graph) -> bool:
    inner = [g for _, g in graph.get_subgraphs(recurse=True) if isinstance(g, Pregel)]
    return any(_is_guard(name) for each in (graph, *inner) for name in each.nodes)


def _is_guard(node: str) -> bool:
    if not node.endswith(_HOOKS):
        return False
    middleware = node.partition("[")[0].partition(".")[0]
    if middleware == "PIIMiddleware":
        return _pii_ignores_previews()
    return middleware not in _KEEP_THE_TEXT


@functools.cache
def _pii_ignores_previews() -> bool:
    """Before LangChain 1.3, its PIIMiddleware redacts only the finished message."""
    return importlib.metadata.version("langchain").startswith(("1.0.", "1.1.", "1.2."))
