"""Repeats a model's request after a fault of its stream, or an outage.

The adapter makes `invoke` stream, and a provider's client does not retry a stream that has begun.
A callback cannot repeat a request, so this module wraps private methods of LangChain's models.
The wrappers do nothing outside a call.
"""

import asyncio
import contextlib
import functools
from collections.abc import AsyncIterator, Iterator, Sequence
from concurrent.futures import Future
from typing import Any

from langchain_core.messages import AIMessageChunk, BaseMessage, ToolCallChunk
from langchain_core.messages.ai import add_ai_message_chunks
from langchain_core.outputs import ChatGenerationChunk
from langgraph.errors import GraphBubbleUp

from .._adapter import outages
from .._adapter.modelerrors import is_outage
from .._adapter.streams import Stream, UnfitStream, is_whole
from ._compat import hook_model_requests, with_streams
from ._reporter import Reporter
from ._requests import with_valid_tool_calls

_END_MARKS = ("finish_reason", "stop_reason", "stopReason", "done_reason", "status")


@functools.cache
def hook_models() -> None:
    hook_model_requests(_repeat_blocking, _repeat_async)


def _repeat_blocking(generate: Any) -> Any:
    def blocking(model: Any, messages: Any, *args: Any, **kwargs: Any) -> Any:
        while request := _Request.of(model, messages, kwargs.get("run_manager")):
            try:
                with request.first_try() as view:
                    return generate(view, request.sent, *args, **kwargs)
                with request.plain_try() as view:
                    return generate(view, request.sent, *args, **kwargs)
            except Exception as error:
                if request.shortens(error):
                    continue
                # In an async node that calls `invoke`, a wait would block the whole worker.
                loop = request.reporter.loop
                if asyncio._get_running_loop() is loop or not request.wait(error).result():
                    raise
        return generate(model, messages, *args, **kwargs)

    return blocking


def _repeat_async(agenerate: Any) -> Any:
    async def awaited(model: Any, messages: Any, *args: Any, **kwargs: Any) -> Any:
        while request := _Request.of(model, messages, kwargs.get("run_manager")):
            try:
                with request.first_try() as view:
                    return await agenerate(view, request.sent, *args, **kwargs)
                with request.plain_try() as view:
                    return await agenerate(view, request.sent, *args, **kwargs)
            except Exception as error:
                if request.shortens(error):
                    continue
                if not await asyncio.wrap_future(request.wait(error)):
                    raise
        return await agenerate(model, messages, *args, **kwargs)

    return awaited


class _Request:
    """The streams of its views raise if they are broken, so LangChain's cache gets none of them."""

    def __init__(self, model: Any, messages: Any, manager: Any, reporter: Reporter) -> None:
        self.reporter = reporter
        self._messages = with_valid_tool_calls(messages)
        self.sent = reporter.shortener.view(self._messages)
        self._model = model
        self._run_id = manager.run_id
        name = manager.metadata.get("ls_model_name") or type(model).__name__
        self._stream = Stream(reporter.call, name, getattr(model, "openai_api_base", None))
        self._has_streamed = False

    @classmethod
    def of(cls, model: Any, messages: Any, manager: Any) -> "_Request | None":
        handlers = manager.handlers if manager else ()
        reporter = next((each for each in handlers if isinstance(each, Reporter)), None)
        return cls(model, messages, manager, reporter) if reporter else None

    @contextlib.contextmanager
    def first_try(self) -> Iterator[Any]:
        model, streams = self._model, self._stream.is_wanted
        # A whole response has token counts, but a stream of Chat Completions only on request.
        if streams and getattr(model, "stream_usage", False) is None:
            model = model.model_copy(update={"stream_usage": True})
        try:
            yield with_streams(model, self._read, self._aread, for_callbacks=streams)
        except Exception as error:
            if isinstance(error, GraphBubbleUp) or not self._has_streamed:
                raise
            with self._stream.suppressing_faults():
                raise

    @contextlib.contextmanager
    def plain_try(self) -> Iterator[Any]:
        self.reporter.withdraw_preview(self._run_id)
        self.reporter.count_discarded(self._run_id, self._stream.model_name, self._stream.tokens)
        yield with_streams(self._model, self._read, self._aread, for_callbacks=False)
        self._stream.note_plain_success()

    def shortens(self, error: Exception) -> bool:
        """A fallback may have a larger window, so it first gets the whole history."""
        may_retry = self.sent is self._messages and not self.reporter.has_fallback(self._run_id)
        return self.reporter.shortener.retries(error, self._messages, may_retry=may_retry)

    def wait(self, error: Exception) -> Future[bool]:
        if not (outages.waits_out(self.reporter.call) and is_outage(error)):
            raise error
        waiting = self.reporter.wait_for_model(self._run_id, error)
        return asyncio.run_coroutine_threadsafe(waiting, self.reporter.loop)

    def _read(self, stream: Any, /, *args: Any, **kwargs: Any) -> Iterator[ChatGenerationChunk]:
        self._has_streamed, pieces = True, []
        for chunk in stream(*args, **kwargs):
            self._note(chunk.message)
            yield chunk
            pieces.append(chunk.message)
        self._finish(pieces)

    async def _aread(
        self, stream: Any, /, *args: Any, **kwargs: Any
    ) -> AsyncIterator[ChatGenerationChunk]:
        self._has_streamed, pieces = True, []
        async for chunk in stream(*args, **kwargs):
            self._note(chunk.message)
            yield chunk
            pieces.append(chunk.message)
        self._finish(pieces)

    def _note(self, piece: BaseMessage) -> None:
        stream = self._stream
        stream.has_begun = True
        if usage := getattr(piece, "usage_metadata", None):
            # Counts with input tokens are the totals so far, and others add to them.
            inputs, outputs = (0, 0) if usage["input_tokens"] else stream.tokens
            stream.tokens = inputs + usage["input_tokens"], outputs + usage["output_tokens"]

    def _finish(self, pieces: list[Any]) -> None:
        """Checks and corrects the pieces, which LangChain adds up next."""
        stream, uses = self._stream, _tool_calls(pieces)
        marks = (p.response_metadata.get(mark) for p in reversed(pieces) for mark in _END_MARKS)
        stream.finish_reason = str(next(filter(None, marks), ""))
        empty = "{}" if stream.finish_reason else ""
        calls = ((use["id"], use["args"] or empty) for use in uses)
        stream.require_whole(calls, must_end=self._must_end(pieces))
        if stream.is_at_limit:  # LangChain would complete `{"amount": 1`, and run the tool.
            cut = {use["id"] for use in uses if not is_whole(use["args"])}
            for fragment in (each for each in _fragments(pieces) if each["id"] in cut):
                fragment["args"] = f"(cut) {fragment['args'] or ''}"
        counted = [piece for piece in pieces if getattr(piece, "usage_metadata", None)]
        totals = [piece for piece in counted if piece.usage_metadata["input_tokens"]]
        has_output = any(piece.usage_metadata["output_tokens"] for piece in counted)
        if has_output and not totals and not getattr(self._model, "streaming", False):
            raise UnfitStream("the stream does not count the tokens of the input")
        for piece in totals[:-1]:  # Some servers repeat the usage so far in each chunk.
            piece.usage_metadata = None
        stream.note_whole()

    def _must_end(self, pieces: list[Any]) -> bool:
        if not pieces or getattr(self._model, "require_finish_signal", None) is False:
            return False
        first = pieces[0].response_metadata
        providers = {piece.response_metadata.get("model_provider") for piece in pieces}
        # A model with `streaming` has no plain request for a server that never marks the end.
        # Only the Responses API, which always does, begins with the id of its response.
        is_checked = "id" in first or not getattr(self._model, "streaming", False)
        return "anthropic" in providers or ("openai" in providers and is_checked)


def _fragments(pieces: Sequence[BaseMessage]) -> list[ToolCallChunk]:
    return [each for piece in pieces for each in getattr(piece, "tool_call_chunks", ())]


def _tool_calls(pieces: Sequence[BaseMessage]) -> list[ToolCallChunk]:
    """Joins the fragments of a stream's tool calls, and keeps their arguments as text."""
    if not (fragments := _fragments(pieces)):
        return []
    # Adding the pieces themselves would also join their content, in place in older versions.
    empty = AIMessageChunk(content="")
    calls = empty.model_copy(update={"tool_call_chunks": fragments})
    return add_ai_message_chunks(empty, calls).tool_call_chunks
