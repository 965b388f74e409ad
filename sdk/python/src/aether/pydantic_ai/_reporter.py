"""Turns an agent's run into the output of a call."""

from typing import Any

from pydantic_ai import RunContext, messages
from pydantic_ai.capabilities import AbstractCapability
from pydantic_ai.models import Model, ModelRequestContext

from .._adapter.hints import hint_if_uncounted
from .._adapter.refusals import UNNAMED
from .._adapter.serving import excerpt
from ._durability import Journal
from ._history import with_one_system_prompt
from ._models import WholeResponses
from ._previews import Previews

_PROMPT_ROUNDS = 50
"""The rounds in which each tool result appears at once, which costs one of the call's steps."""


class Reporter(AbstractCapability[Any]):
    """Writes tokens and tool results in steps. The rest has the same order on every replay."""

    def __init__(self, journal: Journal, previews: Previews, *, streams: bool) -> None:
        self._streams = streams
        self._journal = journal
        self._call = journal.call
        self._previews = previews
        self._results: list[messages.BaseToolReturnPart] = []

    def get_wrapper_model(self, model: Model) -> Model:
        history = self._journal.history
        return WholeResponses(model, self._previews, history, streams=self._streams)

    async def after_node_run(self, ctx: RunContext[Any], *, node: Any, result: Any) -> Any:
        if self._results:
            await self._journal.history.flush()  # Stop may follow the first one that is shown.
        for part in sorted(self._results, key=lambda part: part.tool_call_id):
            await self._write_result(part)
        self._results.clear()
        return result

    async def before_model_request(
        self, ctx: RunContext[Any], request_context: ModelRequestContext
    ) -> ModelRequestContext:
        request_context.messages = with_one_system_prompt(request_context.messages)
        return request_context

    async def after_model_request(
        self,
        ctx: RunContext[Any],
        *,
        request_context: ModelRequestContext,
        response: messages.ModelResponse,
    ) -> messages.ModelResponse:
        usage = response.usage
        hint_if_uncounted(self._call, usage.total_tokens, "its server")
        await self._call.usage(
            response.model_name or "unknown", usage.input_tokens, usage.output_tokens
        )
        outputs = {tool.name for tool in request_context.model_request_parameters.output_tools}
        for part in response.parts:
            if isinstance(part, messages.BaseToolCallPart) and part.tool_name not in outputs:
                arguments = excerpt(part.args_as_dict())
                await self._call.tool_call(part.tool_call_id, part.tool_name or UNNAMED, arguments)
            elif isinstance(part, messages.BaseToolReturnPart):  # The provider has run the tool.
                await self._write_result(part)
        return response

    async def on_event(self, ctx: RunContext[Any], *, event: messages.AgentStreamEvent) -> None:
        if isinstance(event, messages.FunctionToolResultEvent):
            part = self._journal.history.pinned(event.part)
            if ctx.run_step > _PROMPT_ROUNDS and not self._journal.old_round:
                self._journal.history.add_result(part, final=True)
                self._results.append(part)
                return
            await self._journal.result_step(part, lambda: self._write_result(part))

    async def _write_result(self, part: messages.BaseToolReturnPart) -> None:
        if part.outcome == "success":
            await self._call.tool_result(part.tool_call_id, excerpt(part.content))
        else:
            await self._call.tool_result(part.tool_call_id, error=part.content or part.outcome)
