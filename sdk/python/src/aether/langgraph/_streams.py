"""Repeats a model's request without streaming if its stream breaks.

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

from .._adapter.modelerrors import BrokenStream, breaks_stream, log_repeat, require_whole_arguments
from ._compat import hook_model_requests, with_streams
from ._reporter import Reporter

_END_MARKS = ("finish_reason", "stop_reason", "stopReason", "status")


@functools.cache
def hook_models() -> None:
    hook_model_requests(_repeat_blocking, _repeat_async)


def _repeat_blocking(generate: Any) -> Any:
    def blocking(model: Any, *args: Any, **kwargs: Any) -> Any:
        request = _Request(model, kwargs.get("run_manager"))
        while True:
            try:
                with request.first_try():
                    return generate(request.model(), *args, **kwargs)
                return generate(request.model(), *args, **kwargs)
            except Exception as error:
                wait = request.wait(error, blocking=True)
                if not (wait and wait.result()):
                    raise

    return blocking


def _repeat_async(agenerate: Any) -> Any:
    async def awaited(model: Any, *args: Any, **kwargs: Any) -> Any:
        request = _Request(model, kwargs.get("run_manager"))
        while True:
            try:
                with request.first_try():
                    return await agenerate(request.model(), *args, **kwargs)
                return await agenerate(request.model(), *args, **kwargs)
            except Exception as error:
                wait = request.wait(error, blocking=False)
                if not (wait and await asyncio.wrap_future(wait)):
                    raise

    return awaited


class _Request:
    def __init__(self, model: Any, manager: Any) -> None:
        self._model = model
        self._manager = manager
        handlers = manager.handlers if manager else ()
        self._reporter = next((h for h in handlers if isinstance(h, Reporter)), None)
        self._has_streamed = False

    def model(self) -> Any:
        """Its streams raise if they end early, so LangChain's cache gets no shortened response."""
        if self._reporter is None:
            return self._model
        model = self._model
        # A whole response has token counts, but a stream of Chat Completions only on request.
        if not self._has_streamed and getattr(model, "stream_usage", False) is None:
            model = model.model_copy(update={"stream_usage": True})
        return with_streams(model, self._read, self._aread, for_callbacks=not self._has_streamed)

    @contextlib.contextmanager
    def first_try(self) -> Iterator[None]:
        """Suppresses the error of a broken stream."""
        try:
            yield
        except GraphBubbleUp:
            raise
        except Exception as error:
            if not (self._reporter and self._has_streamed and breaks_stream(error)):
                raise
            log_repeat(error)
            self._reporter.withdraw_preview(self._manager.run_id)

    def wait(self, error: Exception, *, blocking: bool) -> Future[bool] | None:
        """Waits out an outage. An async node that calls `invoke` would block the whole worker."""
        reporter, self._has_streamed = self._reporter, False
        if reporter is None or (blocking and asyncio._get_running_loop() is reporter.loop):
            return None
        waiting = reporter.wait_for_model(self._manager.run_id, error)
        return asyncio.run_coroutine_threadsafe(waiting, reporter.loop)

    def _read(self, stream: Any, /, *args: Any, **kwargs: Any) -> Iterator[ChatGenerationChunk]:
        self._has_streamed, chunks = True, []
        for chunk in stream(*args, **kwargs):
            chunks.append(chunk)
            yield chunk
        self._require_whole(chunks)

    async def _aread(
        self, stream: Any, /, *args: Any, **kwargs: Any
    ) -> AsyncIterator[ChatGenerationChunk]:
        self._has_streamed, chunks = True, []
        async for chunk in stream(*args, **kwargs):
            chunks.append(chunk)
            yield chunk
        self._require_whole(chunks)

    def _require_whole(self, chunks: list[ChatGenerationChunk]) -> None:
        pieces = [chunk.message for chunk in chunks]
        ended = any(p.response_metadata.get(mark) for p in reversed(pieces) for mark in _END_MARKS)
        if not ended and pieces and self._must_end(pieces[0]):
            raise BrokenStream
        # LangChain would complete the JSON, and so read `{"amount": 1` as a whole call.
        for use in _tool_calls(pieces):
            require_whole_arguments(use["args"], may_be_empty=ended)

    def _must_end(self, first: Any) -> bool:
        if getattr(self._model, "require_finish_signal", None) is False:
            return False
        provider = first.response_metadata.get("model_provider")
        # Only the Responses API begins with the id of its response.
        return provider == "anthropic" or (provider == "openai" and "id" in first.response_metadata)


def _tool_calls(pieces: Sequence[BaseMessage]) -> list[ToolCallChunk]:
    """Joins the fragments of a stream's tool calls, and keeps their arguments as text."""
    fragments = [each for piece in pieces for each in getattr(piece, "tool_call_chunks", ())]
    if not fragments:
        return []
    # Adding the pieces themselves would also join their content, in place in older versions.
    empty = AIMessageChunk(content="")
    calls = empty.model_copy(update={"tool_call_chunks": fragments})
    return add_ai_message_chunks(empty, calls).tool_call_chunks
