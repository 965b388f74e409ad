"""Builds a graph's input from a request."""

from collections.abc import Collection, Mapping
from types import UnionType
from typing import Annotated, Any, NotRequired, Required, Union, get_args, get_origin

from langchain_core.messages import BaseMessage, convert_to_openai_messages
from langgraph.constants import START
from langgraph.graph import add_messages

from .._adapter.content import Attachment
from .._adapter.hints import hint
from .._adapter.records import Records, digest
from .._adapter.request import read_files
from .._adapter.unstored import Intake, read_prompt
from .._messages.message import Drop
from .._worker.call import Call
from ._dictmessage import DictMessage
from ._messages import human_message
from ._options import Graph, Options, input_keys_of

_HOOKS = (".before_agent", ".before_model", "pre_model_hook")
"""End the names of the nodes in which LangChain's agents check a request."""


def intake_of(graph: Graph, options: Options) -> Intake:
    return Intake(
        mapped="input" in options,
        guarded=_has_hooks(graph),
        takes_json="input_keys" in options or "messages" not in input_keys_of(graph),
        history=options.get("history"),
    )


async def read_input(graph: Graph, records: Records, opened: Collection[str] | None) -> object:
    """`opened` is the option `input_keys`."""
    call, keys = records.call, input_keys_of(graph)
    value = _json_of(call)
    given = set(value) if isinstance(value, dict) else set()
    if opened is not None and given & {"messages", *opened}:
        return await _opened_input(graph, call, value, {*opened} | (keys & {"messages"}))
    if "messages" in keys:
        if given & keys:
            hint(call, "the graph gets a JSON request as text; set `input_keys` (--input-key)")
    elif opened is not None:
        raise Drop(f"the request must be a JSON object with the keys {sorted(opened)}")
    else:
        takes_text = _entrypoint_takes_messages(graph)
        if isinstance(value, dict) or (value is not None and not takes_text):
            return value
        if not takes_text:
            raise Drop(
                "the graph takes no `messages`, so it needs a JSON request or the option `input`"
            )
    return {"messages": [as_declared(graph, human_message(await read_prompt(records), call.id))]}


def as_declared(graph: Graph, message: BaseMessage) -> Any:
    """Makes a message usable as a dict too, if the state declares `messages` as a list of dicts."""
    channel: Any = graph.channels.get("messages")
    if channel is None or getattr(channel, "operator", None) is add_messages:
        return message
    items = get_args(_plain_type(channel.ValueType))
    kind = (get_origin(items[0]) or items[0]) if len(items) == 1 else None
    is_dict = isinstance(kind, type) and issubclass(kind, Mapping)
    return DictMessage(convert_to_openai_messages(message), message) if is_dict else message


def explain_message_type(graph: Graph, error: Exception) -> None:
    """Raises a clearer error if a node has read the request's message as a dict."""
    converts = getattr(graph.channels.get("messages"), "operator", None) is add_messages
    if not converts and isinstance(error, TypeError) and "HumanMessage" in str(error):
        raise TypeError(
            f"{error}; declare `messages` as list[dict], or build them with the option `input`"
        ) from error


def _plain_type(declared: Any) -> Any:
    while get_origin(declared) in (Annotated, Required, NotRequired, Union, UnionType):
        declared = get_args(declared)[0]
    return declared


def _json_of(call: Call) -> Any:
    try:
        return call.json()
    except (ValueError, RecursionError):
        return None


async def _opened_input(
    graph: Graph, call: Call, request: dict[str, Any], allowed: set[str]
) -> dict[str, Any]:
    if request.keys() - allowed:
        raise Drop(f"a JSON request may have only the keys {sorted(allowed)}")
    if "messages" not in allowed:
        return request
    items = request.get("messages", [])
    texts = [_user_text(item) for item in (items if isinstance(items, list) else [items])]
    # A guard may check only the newest message, so all texts become part of that.
    split = 0 if _has_hooks(graph) else -1
    messages = [
        human_message([text], digest(call.id, "text", i)) for i, text in enumerate(texts[:split])
    ]
    last: list[str | Attachment] = [*texts[split:], *await read_files(call)]
    if last:
        messages.append(human_message(last, call.id))
    return request | {"messages": [as_declared(graph, message) for message in messages]}


def _user_text(item: object) -> str:
    """Takes only the text. With an id, a caller could replace an earlier message."""
    match item:
        case (
            str(text)
            | ["user" | "human", str(text)]
            | {"role": "user" | "human", "content": str(text)}
            | {"type": "user" | "human", "content": str(text)}
        ):
            return text
    raise Drop('`messages` takes only user messages, such as {"role": "user", "content": "Hi"}')


def _has_hooks(graph: Graph) -> bool:
    return any(name.endswith(_HOOKS) for name in graph.nodes)


def _entrypoint_takes_messages(graph: Graph) -> bool:
    schema = getattr(graph.channels.get(START), "UpdateType", None)
    is_dict = isinstance(schema, type) and issubclass(schema, dict)
    return is_dict and "messages" in getattr(schema, "__annotations__", ())
