"""The arguments of `run` and `serve`: a graph or its factory, and the options."""

import contextlib
import inspect
import sys
from collections.abc import AsyncIterator, Callable, Collection
from typing import Any, TypeAlias

from langchain_core.runnables import RunnableConfig
from langgraph.graph import StateGraph
from langgraph.graph.state import CompiledStateGraph
from langgraph.pregel import Pregel

from .._adapter.serving import AdapterOptions
from .._base.help import inherit_options
from .._worker.call import Call
from ..errors import InvalidArgument
from ._compat import require_private_names

Graph: TypeAlias = Pregel[Any, Any, Any, Any]

GraphSource: TypeAlias = Graph | Callable[[], Any] | Callable[[RunnableConfig], Any]
"""A graph, or a factory that builds one for each turn. It may be async, or a context manager."""


class Options(AdapterOptions, total=False):
    """The keyword arguments of `run` and `serve`.

    An item of the store is JSON of at most 1 MiB. There is no expiry and no vector search, so
    compile the graph with a store of its own if it searches with a `query`.

    Attributes:
        context: The graph's runtime context, or a function of the call that returns it.
        config: Further configuration, such as `recursion_limit`, or a function of the call.
        input_keys: The keys of the state that a JSON request may set. `messages` takes only user
            messages.
        nodes: The nodes whose text is the answer, with their subgraphs. The default is all nodes.
        output: Returns the end of the answer from the graph's output. Then only `nodes` stream.
        output_key: As an `output` that returns this key of the graph's output.
        shared_store: All callers in the workspace share the store that the adapter gives a graph
            without one.
    """

    context: Any
    config: RunnableConfig | Callable[[Call], Any]
    input_keys: Collection[str]
    nodes: Collection[str]
    output: Callable[[Any], Any]
    output_key: str
    shared_store: bool


inherit_options(Options, AdapterOptions)


def check_source(source: GraphSource, options: Options) -> None:
    """Rejects what no call could run. The graph of a factory is checked when it is built."""
    require_private_names()
    for name in ("nodes", "input_keys"):
        if isinstance(options.get(name), str):
            raise InvalidArgument(f"{name} must be a list of names, not a str")
    for function, keys in (("input", "input_keys"), ("output", "output_key")):
        if function in options and keys in options:
            raise InvalidArgument(f"set either {function} or {keys}, not both")
    if callable(source):
        _config_parameter(source)
    else:
        _check_graph(source, options)


@contextlib.asynccontextmanager
async def open_graph(
    source: GraphSource, config: RunnableConfig, options: Options
) -> AsyncIterator[Graph]:
    if isinstance(source, Pregel):
        yield source
        return
    factory: Callable[..., Any] = source
    name = _config_parameter(factory)
    built = factory(**{name: config}) if name else factory()
    async with contextlib.AsyncExitStack() as stack:
        if inspect.isawaitable(built):
            built = await built
        if isinstance(built, contextlib.AbstractAsyncContextManager):
            built = await stack.enter_async_context(built)
        elif isinstance(built, contextlib.AbstractContextManager):
            built = stack.enter_context(built)
        graph = built.compile() if isinstance(built, StateGraph) else built
        _check_graph(graph, options)
        yield graph


def input_keys_of(graph: Graph) -> set[str]:
    if isinstance(graph, CompiledStateGraph):
        return set(graph.builder.schemas[graph.builder.input_schema])
    return set(graph.channels)


def find_subgraph(graph: Graph, namespace: str) -> tuple[Graph | None, bool]:
    """Returns the subgraph of a namespace, if LangGraph knows it, and whether it is a node."""
    is_node = False
    for part in namespace.split("|"):
        node = graph.nodes.get(part.partition(":")[0])
        if node is None or not node.subgraphs or not isinstance(node.subgraphs[0], Pregel):
            return None, False
        graph = node.subgraphs[0]
        is_node = node.bound is graph
    return graph, is_node


def _config_parameter(factory: Callable[..., Any]) -> str:
    """Returns the name of the parameter that takes the configuration, or ""."""
    wanted = [
        p
        for p in _signature(factory).parameters.values()
        if p.kind not in (p.VAR_POSITIONAL, p.VAR_KEYWORD)
        and (p.default is p.empty or p.name == "config")
    ]
    if len(wanted) > 1 or any("Runtime" in str(p.annotation) for p in wanted):
        names = ", ".join(p.name for p in wanted)
        raise InvalidArgument(f"a graph factory takes a RunnableConfig or nothing, not ({names})")
    return wanted[0].name if wanted else ""


def _signature(factory: Callable[..., Any]) -> inspect.Signature:
    if sys.version_info >= (3, 14):  # There, an annotation may have a name that is not imported.
        import annotationlib

        return inspect.signature(factory, annotation_format=annotationlib.Format.FORWARDREF)
    return inspect.signature(factory)


def _check_graph(graph: object, options: Options) -> None:
    if not isinstance(graph, Pregel):
        raise InvalidArgument(f"expected the result of compile(), not a {type(graph).__name__}")
    inner = [g for _, g in graph.get_subgraphs(recurse=True) if isinstance(g, Pregel)]
    if graph.interrupt_after_nodes or any(
        g.interrupt_before_nodes or g.interrupt_after_nodes for g in inner
    ):
        raise InvalidArgument(
            "use interrupt() in place of interrupt_after or a subgraph's interrupt_before"
        )
    if unknown := set(options.get("nodes", ())).difference(*(g.nodes for g in (graph, *inner))):
        raise InvalidArgument(f"the graph has no node {min(unknown)!r}")
    if unknown := set(options.get("input_keys", ())) - input_keys_of(graph):
        raise InvalidArgument(f"the graph's input has no key {min(unknown)!r}; see `input_keys`")
    key, outputs = options.get("output_key"), graph.output_channels
    if key is not None and not isinstance(outputs, str) and key not in outputs:
        raise InvalidArgument(f"output_key must be one of {sorted(outputs)}, not {key!r}")
