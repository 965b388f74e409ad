"""Turns the callbacks of a graph into the output of its nodes."""

import asyncio
import collections
import dataclasses
import functools
import json
from collections.abc import Callable, Collection
from typing import Any
from uuid import UUID

from langchain_core.callbacks import BaseCallbackHandler
from langchain_core.messages import AIMessage, BaseMessage, ToolMessage
from langchain_core.outputs import LLMResult
from langchain_core.tools import ToolException
from langgraph.config import get_config
from langgraph.constants import START, TAG_NOSTREAM
from langgraph.errors import GraphBubbleUp, GraphInterrupt, ParentCommand

from .._adapter import host, outages, toolerrors
from .._adapter.hints import hint, hint_if_uncounted
from .._adapter.modelerrors import is_refusal
from .._adapter.records import digest
from .._adapter.refusals import UNNAMED
from .._adapter.serving import excerpt, jsonable
from .._calls.event import JSON
from .._messages.message import Drop
from ._compat import detached, is_middleware_request, is_model_node
from ._messages import as_message, copies_among, find_messages, is_spoken, last_tool_ids
from ._nodes import Node, Nodes, task_id_of
from ._nodesaver import NodeSaver
from ._options import Graph
from ._requests import shortener_of
from ._speech import Speaker, Speech, reasoning_of
from ._toolnodes import ToolWatch
from ._unfinished import FinishedTool

_REPEATS_TOOL = (
    "a node has run a tool before its interrupt, so that tool runs again after each reply; "
    "use a ToolNode, or ask in an earlier node"
)
_ABANDONED = AIMessage("")
"""Stands for the message of a model that neither ended nor failed."""
_RAISED = "raised "
"""Begins the record of a tool's exception, which a crash can separate from its report."""


@dataclasses.dataclass(slots=True)
class _Run:
    """A run of a chain, a tool or a model inside a node."""

    node: Node
    in_tool: bool
    given: dict[object, object] | None = None
    """The messages in the input, by id. It is None unless the run is the node itself."""
    model: str = ""
    quiet: bool = False
    skippable: bool = False
    """It is a tool whose result its ToolNode keeps."""
    tool: str = ""
    raised_record: str = ""
    speech: Speech | None = None
    has_fallback: bool = False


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

    def __init__(
        self,
        graph: Graph,
        nodes: Nodes,
        speaker: Speaker,
        answering: Collection[str] | None,
        state: object,
        saver: NodeSaver,
    ) -> None:
        self.loop = asyncio.get_running_loop()
        self.call = nodes.call
        self.refused = False
        """A provider has rejected the content of the last model request."""
        self._graph, self._nodes = graph, nodes
        self._answering = answering
        self._runs: dict[UUID | None, _Run] = {}
        self._speaker = speaker
        self._saver = saver
        self.shortener = shortener_of(saver.memory)
        self.tools = ToolWatch(graph, self._finish_tool, saver.progress.stored_output)
        self._stored = _by_identity(state)
        self._internal: set[str] = set()
        """The digests of the texts that got no preview. They appear only if the result has them."""

    def write_custom(self, value: object) -> None:
        """The graph's stream writer. A plain node calls it from its thread."""
        content = json.dumps(jsonable(value), ensure_ascii=False)
        self._write_custom(get_config().get("metadata"), content)

    @_in_loop
    def _write_custom(self, metadata: dict[str, Any] | None, content: str) -> None:
        if node := self._nodes.find(metadata):
            write = node.writer.write_data
            self._nodes.write(node, lambda: write(content, name="custom", media_type=JSON))

    @_in_loop
    def on_chain_start(self, serialized: Any, inputs: Any, **run: Any) -> None:
        metadata, name = run.get("metadata") or {}, run.get("name") or START
        node = self._nodes.find(metadata)
        begins = name != START and name == metadata.get("langgraph_node")
        if begins := begins and (node is None or node.failed) and not self._nodes.call.cancelled:
            parent = self._runs.get(run.get("parent_run_id"))
            self._nodes.begin(name, task_id_of(metadata), parent.node if parent else None)
        if (own := self._enter(run)) and begins:
            own.given = _by_identity(inputs)
            tool_ids = last_tool_ids(inputs)
            own.node.parallel_tools = tool_ids if len(tool_ids) > 1 else []
            own.node.unstored_tools = set(tool_ids)

    @_in_loop
    def on_chain_end(self, outputs: Any, **run: Any) -> None:
        if own := self._runs.pop(run["run_id"], None):
            self._report(own, outputs)

    @_in_loop
    def on_chain_error(self, error: BaseException, **run: Any) -> None:
        if (own := self._runs.pop(run["run_id"], None)) and own.given is not None:
            own.node.failed = True
            if isinstance(error, GraphInterrupt) and own.node.repeats_tool:
                hint(self._nodes.call, _REPEATS_TOOL)
            self._report(own, error.args[0] if isinstance(error, ParentCommand) else None)

    @_in_loop
    def on_tool_start(self, serialized: Any, input_str: str, **run: Any) -> None:
        if own := self._enter(run):
            own.in_tool, own.tool = True, (serialized or {}).get("name", UNNAMED)
            # Older versions do not name the tool call, and neither does a node that passes only
            # the arguments. The exception then hides all errors of its node.
            own.raised_record = _RAISED + digest(run.get("tool_call_id") or own.node.task_id)
            if (unfinished := self.tools.unfinished(run["metadata"])) is not None:
                own.node.parallel_tools, own.node.unstored_tools = [], unfinished
                own.skippable = True

    @_in_loop
    def on_tool_end(self, output: Any, **run: Any) -> None:
        own = self._runs.get(run["run_id"])
        if own and not own.skippable:
            own.node.repeats_tool = True
        succeeded = isinstance(output, ToolMessage) and output.status == "success"
        if (
            own
            and succeeded
            and not own.node.failed
            and output.tool_call_id in own.node.parallel_tools
        ):
            self._nodes.write(own.node, lambda: self._saver.note_finished_tool(output.tool_call_id))

    @_in_loop
    def on_tool_error(self, error: BaseException, **run: Any) -> None:
        own = self._runs.get(run["run_id"])
        is_intended = isinstance(error, ToolException | Drop | GraphBubbleUp)
        if own and isinstance(error, Exception) and not is_intended:
            toolerrors.log_failure(self.call.id, own.tool, error)
            self._saver.memory.records.put(own.raised_record, True)

    @_in_loop
    def _finish_tool(self, tool: FinishedTool) -> None:
        self._saver.keep_finished_tool(tool)
        node = self._nodes.find(tool.metadata)
        if node is None or node.failed or tool.is_last:
            return
        self._nodes.write(node, self._saver.flush)
        for _, item in find_messages(dict(tool.writes)):
            message = as_message(item)
            if isinstance(message, ToolMessage) and message.tool_call_id == tool.id:
                self._report_result(node, message)
        self._nodes.release(node)

    @_in_loop
    def on_chat_model_start(self, serialized: Any, messages: Any, **run: Any) -> None:
        if own := self._enter(run):
            own.model = run["metadata"].get("ls_model_name") or "unknown"
            own.quiet = _is_internal(run)

    def on_llm_new_token(self, token: Any, *, chunk: Any = None, **run: Any) -> None:
        if hasattr(chunk, "message"):
            self._take_piece(run["run_id"], detached(chunk.message))

    @_in_loop
    def _take_piece(self, run_id: UUID, piece: BaseMessage) -> None:
        if own := self._runs.get(run_id):
            self._say(own, piece)

    @_in_loop
    def withdraw_preview(self, run_id: UUID) -> None:
        """Precedes the second try of a model request."""
        if own := self._runs.get(run_id):
            _end_speech(own, None)
            own.speech = None

    @_in_loop
    def count_discarded(self, run_id: UUID, model: str, tokens: tuple[int, int]) -> None:
        """Reports the tokens of a stream whose request is repeated."""
        if any(tokens) and (own := self._runs.get(run_id)):
            self._nodes.write(own.node, functools.partial(own.node.writer.usage, model, *tokens))

    def has_fallback(self, run_id: UUID) -> bool:
        return bool((own := self._runs.get(run_id)) and own.has_fallback)

    async def wait_for_model(self, run_id: UUID, error: Exception) -> bool:
        """Returns whether to repeat a request inside its node, after an outage."""
        call, own = self._nodes.call, self._runs.get(run_id)
        if not own or call.cancelled:
            return False
        node = own.node
        is_alone = len(self._nodes.open) == len(node.lineage)
        if is_alone and is_model_node(self._graph, [each.name for each in node.lineage]):
            outages.mark(error, node.task_id)
            return False
        node.outage_ms = node.outage_ms or host.clock_of(call).now_ms()
        if own.has_fallback or not (delay := outages.next_delay(call, error, node.outage_ms)):
            return False
        self.withdraw_preview(run_id)
        await self._nodes.track(asyncio.create_task(asyncio.sleep(delay / 1000)))
        return True

    @_in_loop
    def on_llm_end(self, response: LLMResult, **run: Any) -> None:
        self.refused = False
        if not (own := self._runs.pop(run["run_id"], None)):
            return
        own.node.outage_ms = 0
        first = next((g for generations in response.generations for g in generations), None)
        if isinstance(message := getattr(first, "message", None), AIMessage):
            if own.speech is None:
                self._say(own, message)
            if own.speech is not None:
                self._is_new(own.node, "text", str(message.text))
            if own.quiet:
                self._internal.add(digest(str(message.text)))
            usage: Any = message.usage_metadata or {}
            model = message.response_metadata.get("model_name") or own.model or "unknown"
            counts = usage.get("input_tokens", 0), usage.get("output_tokens", 0)
            report = functools.partial(own.node.writer.usage, model, *counts)
            if usage:
                self._nodes.write(own.node, report)
            elif model != "unknown":  # It only names the model for `gateway doctor`.
                own.node.deferred.append(report)
            hint_if_uncounted(self._nodes.call, sum(counts), "its server and its stream_usage")
        _end_speech(own, message)

    @_in_loop
    def on_llm_error(self, error: BaseException, **run: Any) -> None:
        self.refused = is_refusal(error)
        if own := self._runs.pop(run["run_id"], None):
            # A node that stops reading a stream may still use its beginning.
            _end_speech(own, None if isinstance(error, Exception) else _ABANDONED)

    def _enter(self, run: dict[str, Any]) -> _Run | None:
        if node := self._nodes.find(run.get("metadata")):
            parent = self._runs.get(run.get("parent_run_id"))
            own = self._runs[run["run_id"]] = _Run(node, bool(parent and parent.in_tool))
            own.has_fallback = bool(parent and parent.has_fallback)
            if run.get("name") == "RunnableWithFallbacks":  # It is not the parent of its choices.
                node.first_choices += not own.has_fallback
            elif node.first_choices and not own.has_fallback:
                node.first_choices, own.has_fallback = node.first_choices - 1, True
        return self._runs.get(run["run_id"])

    def _report(self, run: _Run, outputs: object) -> None:
        """Writes the new messages that a node has returned."""
        if run.given is None:
            return
        node = run.node
        # A model that the node has abandoned reports no end.
        for run_id in [key for key, other in self._runs.items() if other.node is node]:
            _end_speech(self._runs.pop(run_id), _ABANDONED)
        # A hand-over returns the whole history, although its own input had none of it.
        outer = [r.given for r in self._runs.values() if r.given and r.node in node.lineage]
        known = collections.ChainMap(run.given, *outer, self._stored)
        returned = [(key, item, as_message(item)) for key, item in find_messages(outputs)]
        messages = [message for _, _, message in returned if message]
        copies = set(map(id, copies_among(messages, run.given.values())))
        for key, item, message in returned:
            if _identity(item) in known or id(message) in copies:
                continue
            if isinstance(message, AIMessage):
                self._report_response(run, message, private=key not in ("", "messages"))
            elif isinstance(message, ToolMessage) and message.tool_call_id:
                self._report_result(node, message)

    def _report_response(self, run: _Run, message: AIMessage, *, private: bool) -> None:
        node = run.node
        if is_spoken(message) and self._answers(run):
            new = self._is_new(node, "text", str(message.text))
            internal = private or digest(str(message.text)) in self._internal
            if new:
                self._speaker.say(node, message, shown=not internal or bool(self._answering))
        for use in message.tool_calls:
            if not use["id"]:
                continue
            new = self._is_new(node, "name arguments", use["id"])
            if new:
                fields = use["id"], use["name"] or UNNAMED, excerpt(use["args"])
                node.deferred.append(functools.partial(node.writer.tool_call, *fields))

    def _report_result(self, node: Node, message: ToolMessage) -> None:
        tool_id, failed = message.tool_call_id, message.status == "error"
        records = self._saver.memory.records
        outcome: dict[str, Any]
        if not failed:
            outcome = {"result": excerpt(message.content)}
        elif any(records.get(_RAISED + digest(source)) for source in (tool_id, node.task_id)):
            outcome = {"error": toolerrors.FAILED}
        else:
            outcome = {"error": message.text}
        new = self._is_new(node, " ".join(outcome), tool_id)
        if new:
            node.deferred.append(lambda: node.writer.tool_result(tool_id, **outcome))

    def _is_new(self, node: Node, kind: str, content: str) -> bool:
        fingerprint = digest(node.lineage[0].task_id, kind, content)
        new = not self._nodes.has_reported(fingerprint)
        node.reported.add(fingerprint)
        return new

    def _answers(self, run: _Run) -> bool:
        names = self._answering
        chosen = names is None or any(node.name in names for node in run.node.lineage)
        return chosen and not run.in_tool and not run.quiet

    def _say(self, run: _Run, piece: BaseMessage) -> None:
        if run.speech is None and self._answers(run) and (piece.text or reasoning_of(piece)):
            run.speech = self._speaker.begin(run.node)
        if run.speech is not None:
            run.speech.add(piece)


def _is_internal(run: dict[str, Any]) -> bool:
    """Whether a model's text is for the program: structured output, a summary, or `nostream`."""
    response_format = (run.get("invocation_params") or {}).get("response_format")
    return bool(
        {TAG_NOSTREAM, "langsmith:nostream"}.intersection(run.get("tags") or ())
        or (run.get("options") or {}).get("ls_structured_output_format")
        or response_format not in (None, {"type": "text"})
        or is_middleware_request(run["metadata"])
    )


def _end_speech(run: _Run, message: BaseMessage | None) -> None:
    if run.speech is not None:
        run.speech.end(message)


def _identity(message: object) -> object:
    return getattr(message, "id", None) or id(message)


def _by_identity(state: object) -> dict[object, object]:
    return {_identity(message): message for _, message in find_messages(state)}
