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

from .._adapter.modelerrors import BrokenStream, breaks_stream, log_repeat, require_whole_arguments

_STREAMS_WITH_END = ("AnthropicStreamedResponse", "OpenAIResponsesStreamedResponse")
"""Importing these classes would need the packages of both providers."""

Reader: TypeAlias = Callable[[StreamedResponse], Awaitable[None]]


class WholeResponses(WrapperModel):
    """Gives each stream to `read`, and only a complete response to the agent.

    Pydantic AI neither retries nor falls back once it has seen a part of a stream.
    """

    def __init__(self, wrapped: Model, read: Reader) -> None:
        super().__init__(wrapped)
        self._read = read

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
            await self._read(stream)

        model = _wrap_candidates(self.wrapped, lambda m: _Streamed(m, read, run_context))
        response = await model.request(messages, model_settings, model_request_parameters)
        yield CompletedStreamedResponse(
            response, model_request_parameters=prepared, replay_events=True
        )


class _Streamed(WrapperModel):
    """Answers a plain request from a stream, or without one if the stream breaks."""

    def __init__(self, wrapped: Model, read: Reader, context: RunContext[Any] | None) -> None:
        super().__init__(wrapped)
        self._read = read
        self._context = context

    async def request(
        self,
        messages: list[ModelMessage],
        model_settings: ModelSettings | None,
        model_request_parameters: ModelRequestParameters,
    ) -> ModelResponse:
        request = messages, model_settings, model_request_parameters
        try:
            async with self.wrapped.request_stream(*request, self._context) as stream:
                await self._read(stream)
            return _whole_response(stream)
        except Exception as error:
            if not breaks_stream(error):
                raise
            log_repeat(error)
        response = await self.wrapped.request(*request)
        _, prepared = self.wrapped.prepare_request(model_settings, model_request_parameters)
        await self._read(
            CompletedStreamedResponse(
                response, model_request_parameters=prepared, replay_events=True
            )
        )
        return response


def _whole_response(stream: StreamedResponse) -> ModelResponse:
    response = stream.get()
    # Pydantic AI makes up a `finish_reason`. The details have only the provider's own.
    ended = (response.provider_details or {}).keys() & {"finish_reason", "refusal"}
    is_local = response.provider_url is None
    if ended or is_local or response.state == "suspended":
        return response
    if any(kind.__name__ in _STREAMS_WITH_END for kind in type(stream).__mro__):
        raise BrokenStream
    for use in response.tool_calls:
        if not isinstance(use.args, dict):
            require_whole_arguments(use.args, may_be_empty=False)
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
