"""LangGraph's private names, and the differences between its supported versions."""

import contextlib
import dataclasses
import functools
import inspect
from collections.abc import Callable
from types import FunctionType
from typing import TYPE_CHECKING, Any, TypeAlias

from langchain_core.language_models import BaseChatModel
from langchain_core.messages import BaseMessage
from langgraph import channels, types
from langgraph.graph import MessagesState, StateGraph
from langgraph.prebuilt import ToolNode
from langgraph.pregel import Pregel

from .._adapter.proxy import Proxy
from .._adapter.versions import LANGCHAIN_CORE, LANGGRAPH, LANGGRAPH_PREBUILT
from ..errors import InvalidArgument

try:
    from langgraph._internal._constants import (
        CONFIG_KEY_CHECKPOINTER,
        CONFIG_KEY_RESUMING,
        CONFIG_KEY_RUNTIME,
        CONFIG_KEY_SCRATCHPAD,
        CONFIG_KEY_SEND,
    )
    from langgraph._internal._scratchpad import PregelScratchpad
    from langgraph._internal._typing import MISSING
    from langgraph.pregel._messages import StreamMessagesHandler
except ImportError as error:
    raise ImportError(f"{error}: {LANGGRAPH.describe_lack('this private name')}") from error

__all__ = [
    "CONFIG_KEY_CHECKPOINTER",
    "CONFIG_KEY_RESUMING",
    "CONFIG_KEY_RUNTIME",
    "CONFIG_KEY_SEND",
    "MISSING",
    "DeltaChannel",
]

if TYPE_CHECKING or hasattr(channels, "DeltaChannel"):
    from langgraph.channels import DeltaChannel
else:

    class DeltaChannel:
        """No graph of this version has one."""


if TYPE_CHECKING:
    AnyInterrupt: TypeAlias = types.Interrupt[Any]
else:
    AnyInterrupt = types.Interrupt  # It is not generic in older versions.

REPEATS_INTERRUPT_IDS = not hasattr(types, "_interrupt_id")
"""Older versions give all interrupts of a task the same id."""

BRANCH = "branch:"
"""Begins the name of each channel that stands for an edge."""
EDGE_TO = f"{BRANCH}to:"
"""Precedes a node's name in the channel that starts the node."""

Wrapper: TypeAlias = Callable[[Any], Any]
"""Takes a method, and returns its replacement."""

ToolHook: TypeAlias = Callable[[Any, str, Any], contextlib.AbstractContextManager[Any]]
"""Takes a tool call, the type of its node's input and its `ToolRuntime`, and surrounds the tool.

The output passes through a function that it yields. Any other value replaces the tool's run.
"""

_HOOKED = "_aether_hooked"
"""The attribute by which a wrapper names itself. `functools.wraps` would copy a plain flag."""


def require_private_names() -> None:
    """Checks the names that the imports above do not, before the worker takes a call."""
    purpose = "so that no tool gets the approval of another"
    LANGGRAPH_PREBUILT.require_names(ToolNode, "_parse_input", *_WRAPPERS, purpose=purpose)
    LANGGRAPH_PREBUILT.require_names(
        ToolNode([]), "_messages_key", "_wrap_tool_call", "_awrap_tool_call"
    )
    LANGCHAIN_CORE.require_names(BaseChatModel, "_generate_with_cache", "_agenerate_with_cache")
    LANGCHAIN_CORE.require_names(BaseChatModel, "_should_stream", "_stream", "_astream")
    LANGGRAPH.require_names(PregelScratchpad, "resume", "interrupt_counter")
    interrupt = inspect.unwrap(types.interrupt)
    if not isinstance(interrupt, FunctionType) or interrupt.__closure__:
        raise InvalidArgument(LANGGRAPH.describe_lack("the plain function `interrupt`"))
    probe = StateGraph(MessagesState).add_node("probe", ToolNode([])).set_entry_point("probe")
    if f"{EDGE_TO}probe" not in probe.compile().channels:
        raise InvalidArgument(LANGGRAPH.describe_lack(f"the channels `{EDGE_TO}`"))


def is_handoff_notice(message: BaseMessage) -> bool:
    """Whether langgraph-supervisor has added a message to say that a subagent has returned."""
    return bool(message.response_metadata.get("__is_handoff_back"))


def response_schema(interrupt: AnyInterrupt) -> Any:
    return getattr(interrupt, "response_schema", None)


def has_timeout(send: types.Send) -> bool:
    return getattr(send, "timeout", None) is not None


def is_middleware_request(metadata: dict[str, Any]) -> bool:
    """Older versions of LangChain mark only the request for a summary, and 1.0 only its node."""
    marked = bool(metadata.get("lc_internal_call")) or metadata.get("lc_source") == "summarization"
    return marked or metadata.get("langgraph_node") == "SummarizationMiddleware.before_model"


def is_model_node(graph: Any, path: list[str]) -> bool:
    """Whether a path of stored subgraphs leads to the model node of `create_agent`."""
    for name in path:
        if not isinstance(graph, Pregel) or graph.checkpointer is False or name not in graph.nodes:
            return False
        graph = graph.nodes[name].bound
    module = getattr(getattr(graph, "afunc", None), "__module__", None)
    return path[-1] == "model" and module == "langchain.agents.factory"


def detached(piece: BaseMessage) -> BaseMessage:
    """Older versions of LangChain add a stream's later pieces to the content of its first."""
    if isinstance(piece.content, str):
        return piece
    return piece.model_copy(update={"content": list(piece.content)})


def streaming_handler() -> StreamMessagesHandler:
    """Makes models stream and gives messages their ids, as the mode "messages" does.

    That mode would also queue each token for the reader of the graph's stream.
    """
    return StreamMessagesHandler(lambda _: None, subgraphs=True)


def hook_model_requests(blocking: Wrapper, awaited: Wrapper) -> None:
    """Wraps the two methods in which each chat model reads its cache or makes a request."""
    kind: Any = BaseChatModel
    kind._generate_with_cache = blocking(kind._generate_with_cache)
    kind._agenerate_with_cache = awaited(kind._agenerate_with_cache)


def with_streams(
    model: Any, blocking: Callable[..., Any], awaited: Callable[..., Any], *, for_callbacks: bool
) -> Any:
    """Returns a view of a model whose streams come from two functions.

    Each gets the model's own method, and its arguments. Without `for_callbacks`, the view streams
    only if the model's settings ask for that.
    """

    def streams_by_itself(**options: Any) -> Any:
        return model._should_stream(**options | {"run_manager": None})

    methods: dict[str, Any] = {
        "_stream": functools.partial(blocking, model._stream),
        "_astream": functools.partial(awaited, model._astream),
    }
    if not for_callbacks:
        methods["_should_stream"] = streams_by_itself
    return Proxy(model, **methods)


def hook_tool_classes(begin: Callable[[Any], None], hook: ToolHook, kind: Any = ToolNode) -> None:
    """Hooks ToolNode and each subclass once. `begin` gets the tool calls that run together."""
    _wrap_once(kind, "_parse_input", _wrap_parser, begin)
    for name, wrap in _WRAPPERS.items():
        _wrap_once(kind, name, wrap, hook)
    for subclass in kind.__subclasses__():
        hook_tool_classes(begin, hook, subclass)


def hook_tool_node(tools: ToolNode, hook: ToolHook) -> None:
    for name, wrap in _WRAPPERS.items():
        setattr(tools, name, functools.partial(wrap(getattr(type(tools), name), hook), tools))


def _wrap_once(kind: type, name: str, wrap: Callable[[Any, Any], Any], hook: object) -> None:
    method = getattr(kind, name)  # It may come from a mixin.
    if getattr(method, _HOOKED, None) is not method:
        wrapper = wrap(method, hook)
        setattr(wrapper, _HOOKED, wrapper)
        setattr(kind, name, wrapper)


def _wrap_parser(parse: Any, begin: Callable[[Any], None]) -> Any:
    def parse_input(*args: Any, **kwargs: Any) -> Any:
        parsed = parse(*args, **kwargs)
        begin(parsed[0])
        return parsed

    return parse_input


def _wrap_blocking(run: Any, hook: ToolHook) -> Any:
    def run_one(self: Any, call: Any, input_type: str, tool_runtime: Any) -> Any:
        with hook(call, input_type, tool_runtime) as finish:
            return finish(run(self, call, input_type, tool_runtime)) if callable(finish) else finish

    return run_one


def _wrap_async(run: Any, hook: ToolHook) -> Any:
    async def run_one(self: Any, call: Any, input_type: str, tool_runtime: Any) -> Any:
        with hook(call, input_type, tool_runtime) as finish:
            if not callable(finish):
                return finish
            return finish(await run(self, call, input_type, tool_runtime))

    return run_one


_WRAPPERS = {"_run_one": _wrap_blocking, "_arun_one": _wrap_async}


@functools.cache
def hook_interrupt(hook: Callable[[Any], contextlib.AbstractContextManager[None]]) -> None:
    """Surrounds each use of `interrupt` with a hook, which gets the value.

    Programs and LangChain have already imported that function by name, so it is wrapped in place.
    """

    def hooked(value: Any, *args: Any, _hook: Any, _original: Any, **kwargs: Any) -> Any:
        with _hook(value):  # This code gets LangGraph's globals, and can have no closure.
            return _original(value, *args, **kwargs)

    interrupt = inspect.unwrap(types.interrupt)
    original = FunctionType(interrupt.__code__, interrupt.__globals__, None, interrupt.__defaults__)
    defaults = original.__kwdefaults__ = interrupt.__kwdefaults__ or {}
    interrupt.__kwdefaults__ = defaults | {"_hook": hook, "_original": original}
    interrupt.__code__ = hooked.__code__


def has_wrapper(tools: ToolNode) -> bool:
    return bool(tools._wrap_tool_call or tools._awrap_tool_call)


def messages_key(tools: ToolNode) -> str:
    return tools._messages_key


class Scratchpad:
    """What `interrupt` reads: a node's replies, and a counter that gives the index of the next."""

    def __init__(self, own: Any) -> None:
        self._own = own
        self.replies: list[Any] = own.resume
        self.counter: Callable[[], int] = own.interrupt_counter

    @classmethod
    def of(cls, config: Any) -> "Scratchpad | None":
        own = config.get("configurable", {}).get(CONFIG_KEY_SCRATCHPAD)
        return None if own is None else cls(own)

    def set_counter(self, counter: Callable[[], int]) -> None:
        object.__setattr__(self._own, "interrupt_counter", counter)

    def with_counter(self, counter: Callable[[], int]) -> dict[str, Any]:
        """Returns the configuration of a copy that has another counter."""
        return {CONFIG_KEY_SCRATCHPAD: dataclasses.replace(self._own, interrupt_counter=counter)}
