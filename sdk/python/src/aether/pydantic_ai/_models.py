"""Lets an agent treat its models as in `Agent.run`, although their tokens stream to the caller."""

import contextlib
import copy
from collections.abc import AsyncGenerator, Awaitable, Callable, Mapping
from typing import Any, TypeAlias

from pydantic_ai import Agent, RunContext
from pydantic_ai.capabilities import AbstractCapability, ModelFallback
from pydantic_ai.messages import ModelMessage, ModelResponse
from pydantic_ai.models import (
    CompletedStreamedResponse,
    Model,
    ModelRequestParameters,
    StreamedResponse,
)
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.wrapper import WrapperModel
from pydantic_ai.settings import ModelSettings

from .._adapter.streams import Stream
from ._compat import count_usage_once
from ._history import History
from ._previews import Previews

_STREAMS_WITH_END = (
    "AnthropicStreamedResponse",
    "OpenAIStreamedResponse",
    "OpenAIResponsesStreamedResponse",
)
"""Importing these classes would need the packages of both providers."""

Reader: TypeAlias = Callable[[StreamedResponse], Awaitable[None]]


class WholeResponses(WrapperModel):
    """Gives each stream to `previews`, and only a complete response to the agent.

    Pydantic AI neither retries nor falls back once it has seen a part of a stream.
    """

    def __init__(
        self, wrapped: Model, previews: Previews, history: History, *, streams: bool
    ) -> None:
        super().__init__(wrapped)
        self._previews, self._history, self._streams = previews, history, streams

    @contextlib.asynccontextmanager
    async def request_stream(
        self,
        messages: list[ModelMessage],
        model_settings: ModelSettings | None,
        model_request_parameters: ModelRequestParameters,
        run_context: RunContext[Any] | None = None,
    ) -> AsyncGenerator[StreamedResponse]:
        prepared = model_request_parameters

        async def read(stream: StreamedResponse) -> None:
            nonlocal prepared
            prepared = stream.model_request_parameters
            await self._previews.write(stream)

        async def send(sent: list[ModelMessage]) -> ModelResponse:
            model = _wrap_candidates(
                self.wrapped,
                lambda m: _Streamed(m, read, self._discard, run_context, self._stream_of(m)),
            )
            return await model.request(sent, model_settings, model_request_parameters)

        response = await self._history.shortener.request(send, messages)
        yield CompletedStreamedResponse(
            response, model_request_parameters=prepared, replay_events=True
        )

    async def _discard(self, stream: Stream) -> None:
        await self._previews.withdraw()  # First, because it would withdraw the usage too.
        if any(stream.tokens):
            await self._history.records.call.usage(stream.model_name, *stream.tokens)

    def _stream_of(self, model: Model) -> Stream:
        stream = Stream(self._history.records.call, model.model_name, model.base_url)
        stream.is_wanted &= self._streams
        return stream


class _Streamed(WrapperModel):
    """Answers a plain request from a stream, or without one if the stream breaks."""

    def __init__(
        self,
        wrapped: Model,
        read: Reader,
        discard: Callable[[Stream], Awaitable[None]],
        context: RunContext[Any] | None,
        stream: Stream,
    ) -> None:
        super().__init__(wrapped)
        self._read = read
        self._discard = discard
        self._context = context
        self._stream = stream

    async def request(
        self,
        messages: list[ModelMessage],
        model_settings: ModelSettings | None,
        model_request_parameters: ModelRequestParameters,
    ) -> ModelResponse:
        request = messages, model_settings, model_request_parameters
        if self._stream.is_wanted:
            with self._stream.suppressing_faults():
                async with self.wrapped.request_stream(*request, self._context) as events:
                    self._stream.has_begun = True
                    count_usage_once(events)
                    try:
                        await self._read(events)
                    finally:
                        self._stream.tokens = events.usage.input_tokens, events.usage.output_tokens
                return _whole_response(self._stream, events)
            await self._discard(self._stream)
        response = await self.wrapped.request(*request)
        self._stream.note_plain_success()
        _, prepared = self.wrapped.prepare_request(model_settings, model_request_parameters)
        await self._read(
            CompletedStreamedResponse(
                response, model_request_parameters=prepared, replay_events=True
            )
        )
        return response


def _whole_response(stream: Stream, events: StreamedResponse) -> ModelResponse:
    response = events.get()
    # Pydantic AI makes up a `finish_reason`. The details have only the provider's own.
    details, is_local = response.provider_details or {}, response.provider_url is None
    if not (is_local or "refusal" in details or response.state == "suspended"):
        stream.finish_reason = str(details.get("finish_reason") or "")
        must_end = any(kind.__name__ in _STREAMS_WITH_END for kind in type(events).__mro__)
        tools = events.model_request_parameters.tool_defs.values()
        need_arguments = {t.name for t in tools if t.parameters_json_schema.get("properties")}
        uses = (
            (u.tool_call_id, u.args if u.args or u.tool_name in need_arguments else {})
            for u in response.tool_calls
        )
        stream.require_whole(uses, must_end=must_end)
    return response


def _wrap_candidates(model: Model, wrap: Callable[[Model], Model]) -> Model:
    """Wraps each model of a `FallbackModel`, and any other model as a whole."""
    if isinstance(model, FallbackModel):
        model = copy.copy(model)
        model.models = [_wrap_candidates(candidate, wrap) for candidate in model.models]
        return model
    if isinstance(model, WrapperModel) and _falls_back(model):
        model = copy.copy(model)
        model.wrapped = _wrap_candidates(model.wrapped, wrap)
        return model
    return wrap(model)


def _falls_back(model: Model) -> bool:
    while isinstance(model, WrapperModel):
        model = model.wrapped
    return isinstance(model, FallbackModel)


def with_fallbacks(agent: Agent[Any, Any], named: Mapping[str, Model]) -> dict[str, Model]:
    """Adds the agent's fallback models. Without a name, one would fail only in an outage."""
    models = dict(named)
    capabilities: list[AbstractCapability[Any]] = []
    agent.root_capability.apply(capabilities.append)
    fallbacks = [m for c in capabilities if isinstance(c, ModelFallback) for m in c.models]
    for position, model in enumerate(fallbacks, 1):
        known = any(model is other for other in (agent.model, *models.values()))
        if isinstance(model, Model) and not known:
            models[f"fallback-{position}"] = model
    return models
