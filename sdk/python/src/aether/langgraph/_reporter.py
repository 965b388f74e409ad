"""Turns the callbacks of a graph into the output of its nodes."""

import asyncio
import dataclasses
import functools
from collections.abc import Callable, Collection, Iterator
from typing import Any
from uuid import UUID

from langchain_core.callbacks import BaseCallbackHandler
from langchain_core.messages import AIMessage, BaseMessage, ToolMessage, convert_to_messages
from langchain_core.outputs import LLMResult
from langgraph.constants import START, TAG_NOSTREAM
from langgraph.errors import ParentCommand
from langgraph.types import Command
from pydantic import BaseModel

from .._adapter.records import digest
from .._adapter.serving import SEPARATOR, excerpt
from ._nodes import Node, Nodes, task_id_of

_TEXT = "text"
"""The fingerprint of a node that has written to the main output."""


@dataclasses.dataclass(slots=True)
class _Run:
    """A run of a chain, a tool or a model inside a node."""

    node: Node
    in_tool: bool
    given: dict[object, object] | None = None
    """The messages in the input, by id. It is None unless the run is the node itself."""
    model: str = ""
    quiet: bool = False
    pieces: asyncio.Queue[tuple[str, str] | None] | None = None


def _in_loop(method: Callable[..., None]) -> Callable[..., None]:
    """Moves a callback from a plain node's thread to the event loop."""

    @functools.wraps(method)
    def callback(self: "Reporter", /, *args: Any, **kwargs: Any) -> None:
        if asyncio._get_running_loop() is self.loop:
            method(self, *args, **kwargs)
        else:
            self.loop.call_soon_threadsafe(functools.partial(method, self, *args, **kwargs))

    return callback


class Reporter(BaseCallbackHandler):
    """Reports each text, tool call and result once, although a subgraph returns them again."""

    run_inline = True
    raise_error = True

    def __init__(self, nodes: Nodes, answering: Collection[str] | None) -> None:
        self.loop = asyncio.get_running_loop()
        self._nodes = nodes
        self._answering = answering
        self._runs: dict[UUID | None, _Run] = {}
        self._speaking = asyncio.Lock()
        """Keeps the tokens of concurrent models apart."""

    @property
    def has_text(self) -> bool:
        return _TEXT in self._nodes.reported()

    @_in_loop
    def on_chain_start(self, serialized: Any, inputs: Any, **run: Any) -> None:
        metadata, name = run.get("metadata") or {}, run.get("name") or START
        node = self._nodes.find(metadata)
        begins = name != START and name == metadata.get("langgraph_node")
        if begins := begins and (node is None or node.failed) and not self._nodes.call.cancelled:
            parent = self._runs.get(run.get("parent_run_id"))
            self._nodes.begin(name, task_id_of(metadata), parent.node if parent else None)
        if (own := self._enter(run)) and begins:
            own.given = {_identity(message): message for message in _messages(inputs)}

    @_in_loop
    def on_chain_end(self, outputs: Any, **run: Any) -> None:
        if own := self._runs.pop(run["run_id"], None):
            self._report(own, outputs)

    @_in_loop
    def on_chain_error(self, error: BaseException, **run: Any) -> None:
        if (own := self._runs.pop(run["run_id"], None)) and own.given is not None:
            own.node.failed = True
            self._report(own, error.args[0] if isinstance(error, ParentCommand) else None)

    @_in_loop
    def on_tool_start(self, serialized: Any, input_str: str, **run: Any) -> None:
        if own := self._enter(run):
            own.in_tool = True

    @_in_loop
    def on_chat_model_start(self, serialized: Any, messages: Any, **run: Any) -> None:
        if own := self._enter(run):
            own.model = run["metadata"].get("ls_model_name") or "unknown"
            own.quiet = TAG_NOSTREAM in (run.get("tags") or ())

    @_in_loop
    def on_llm_new_token(self, token: Any, *, chunk: Any = None, **run: Any) -> None:
        if (own := self._runs.get(run["run_id"])) and hasattr(chunk, "message"):
            self._say(own, chunk.message)

    @_in_loop
    def on_llm_end(self, response: LLMResult, **run: Any) -> None:
        if not (own := self._runs.pop(run["run_id"], None)):
            return
        first = next((g for generations in response.generations for g in generations), None)
        if isinstance(message := getattr(first, "message", None), AIMessage):
            if own.pieces is None:
                self._say(own, message)
            if own.pieces is not None:
                self._is_new(own.node, "text", str(message.text))
            if usage := message.usage_metadata:
                model = message.response_metadata.get("model_name") or own.model
                counts = usage["input_tokens"], usage["output_tokens"]
                self._nodes.write(own.node, lambda: own.node.writer.usage(model, *counts))
        _end_speech(own)

    @_in_loop
    def on_llm_error(self, error: BaseException, **run: Any) -> None:
        if own := self._runs.pop(run["run_id"], None):
            _end_speech(own)

    def _enter(self, run: dict[str, Any]) -> _Run | None:
        if node := self._nodes.find(run.get("metadata")):
            parent = self._runs.get(run.get("parent_run_id"))
            self._runs[run["run_id"]] = _Run(node, bool(parent and parent.in_tool))
        return self._runs.get(run["run_id"])

    def _report(self, run: _Run, outputs: object) -> None:
        """Writes the new messages that a node has returned."""
        if run.given is None:
            return
        node = run.node
        # A model that the node has abandoned reports no end.
        for run_id in [key for key, other in self._runs.items() if other.node is node]:
            _end_speech(self._runs.pop(run_id))
        for item in _messages(outputs):
            message = None if _identity(item) in run.given else as_message(item)
            if isinstance(message, AIMessage):
                self._report_response(run, message)
            elif isinstance(message, ToolMessage) and message.tool_call_id:
                failed = message.status == "error"
                outcome = (
                    {"error": message.text} if failed else {"result": excerpt(message.content)}
                )
                self._once(node, node.writer.tool_result, message.tool_call_id, **outcome)

    def _report_response(self, run: _Run, message: AIMessage) -> None:
        node = run.node
        if message.text and self._answers(run) and self._is_new(node, "text", str(message.text)):
            self._say(run, message)
            _end_speech(run)
        for use in message.tool_calls:
            if use["id"]:
                fields = {"name": use["name"], "arguments": excerpt(use["args"])}
                self._once(node, node.writer.tool_call, use["id"], **fields)

    def _once(self, node: Node, write: Callable[..., Any], tool_id: str, **fields: Any) -> None:
        if self._is_new(node, " ".join(fields), tool_id):
            self._nodes.write(node, lambda: write(tool_id, **fields))

    def _is_new(self, node: Node, kind: str, content: str) -> bool:
        fingerprint = digest(node.lineage[0].task_id, kind, content)
        new = fingerprint not in self._nodes.reported()
        node.reported.add(fingerprint)
        return new

    def _answers(self, run: _Run) -> bool:
        names = self._answering
        chosen = names is None or any(node.name in names for node in run.node.lineage)
        return chosen and not run.in_tool and not run.quiet

    def _say(self, run: _Run, message: BaseMessage) -> None:
        if not self._answers(run):
            return
        blocks = message.content_blocks
        reasoning = "".join(b.get("reasoning", "") for b in blocks if b["type"] == "reasoning")
        for name, text in (("reasoning", reasoning), ("", str(message.text))):
            if text:
                if run.pieces is None:
                    run.pieces = asyncio.Queue()
                    self._nodes.write(
                        run.node, functools.partial(self._speak, run.node, run.pieces)
                    )
                run.pieces.put_nowait((name, text))

    async def _speak(self, node: Node, pieces: asyncio.Queue[tuple[str, str] | None]) -> None:
        async with self._speaking:
            separator = SEPARATOR if self.has_text else ""
            while piece := await pieces.get():
                name, text = piece
                if not name:
                    text, separator = separator + text, ""
                    node.reported.add(_TEXT)
                await node.writer.write(text, name=name)


def as_message(item: Any) -> BaseMessage | None:
    try:
        return convert_to_messages([item])[0]
    except (KeyError, NotImplementedError, TypeError, ValueError):
        return None


def _end_speech(run: _Run) -> None:
    if run.pieces is not None:
        run.pieces.put_nowait(None)
        run.pieces = None


def _identity(message: object) -> object:
    return getattr(message, "id", None) or id(message)


def _messages(value: Any, depth: int = 5) -> Iterator[object]:
    """Finds the messages in a state or an update. Below `messages` they may be dicts or tuples."""
    if isinstance(value, BaseMessage):
        yield value
    elif not depth:
        return
    elif isinstance(value, Command):
        yield from _messages(value.update, depth - 1)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _messages(item, depth - 1)
    elif isinstance(value, dict):
        for key, item in value.items():
            if key == "messages" and isinstance(item, list | tuple | dict):
                yield from item if isinstance(item, list) else [item]
            else:
                yield from _messages(item, depth - 1)
    elif isinstance(value, BaseModel):
        yield from _messages(dict(value), depth)
    elif dataclasses.is_dataclass(value):
        fields = dataclasses.fields(value)
        yield from _messages({f.name: getattr(value, f.name, None) for f in fields}, depth)
