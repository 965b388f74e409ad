"""Turns an agent's run into the output and the questions of a call."""

from collections.abc import AsyncIterable
from typing import Any

from pydantic_ai import DeferredToolRequests, DeferredToolResults, RunContext, messages
from pydantic_ai.capabilities import AbstractCapability
from pydantic_ai.models import ModelRequestContext

from .._adapter.serving import SEPARATOR, AdapterOptions, approve, ask, excerpt, jsonable
from .._calls.event import decode_value
from ._durability import Journal


class Reporter(AbstractCapability[Any]):
    """Writes tokens and tool results in steps. The rest has the same order on every replay."""

    def __init__(self, journal: Journal, options: AdapterOptions, *, streams: bool) -> None:
        self.last_text = ""
        """The text of the last response that was written."""
        self._journal = journal
        self._call = journal.call
        self._options = options
        self._streams = streams

    async def write_tokens(
        self, _: RunContext[Any], events: AsyncIterable[messages.AgentStreamEvent]
    ) -> None:
        separator = SEPARATOR if self.last_text else ""
        async for event in events:
            match getattr(event, "delta", None) or (
                event.part if isinstance(event, messages.PartStartEvent) else None
            ):
                case messages.TextPart(content=text) | messages.TextPartDelta(content_delta=text):
                    if text and self._streams:
                        await self._call.write(separator + text)
                        separator = ""
                case (
                    messages.ThinkingPart(content=thought)
                    | messages.ThinkingPartDelta(content_delta=str(thought))
                ):
                    await self._call.write(thought, name="reasoning")

    async def after_model_request(
        self,
        ctx: RunContext[Any],
        *,
        request_context: ModelRequestContext,
        response: messages.ModelResponse,
    ) -> messages.ModelResponse:
        if self._streams and response.text:
            self.last_text = response.text
        usage = response.usage
        await self._call.usage(
            response.model_name or "unknown", usage.input_tokens, usage.output_tokens
        )
        outputs = {tool.name for tool in request_context.model_request_parameters.output_tools}
        for part in response.parts:
            if isinstance(part, messages.BaseToolCallPart) and part.tool_name not in outputs:
                arguments = excerpt(part.args_as_dict())
                await self._call.tool_call(part.tool_call_id, part.tool_name, arguments)
            elif isinstance(part, messages.BaseToolReturnPart):  # The provider has run the tool.
                await self._write_result(part)
        return response

    async def on_event(self, ctx: RunContext[Any], *, event: messages.AgentStreamEvent) -> None:
        if isinstance(event, messages.FunctionToolResultEvent):
            part = event.part
            name = f"result of {part.tool_name}"
            await self._journal.step(name, part.tool_call_id, lambda: self._write_result(part))

    async def handle_deferred_tool_calls(
        self, ctx: RunContext[Any], *, requests: DeferredToolRequests
    ) -> DeferredToolResults:
        results, occasion = DeferredToolResults(), str(ctx.run_step)
        for part in requests.approvals:
            approved = await approve(self._call, occasion, _fields(part), self._options)
            results.approvals[part.tool_call_id] = approved
        for part in requests.calls:
            text = f"What is the result of the tool {part.tool_name}?"
            reply = await ask(
                self._call, occasion, self._options, text, {"tool_call": _fields(part)}
            )
            results.calls[part.tool_call_id] = (
                decode_value(reply.media_type, reply.data) if reply.media_type else reply.text
            )
        return results

    async def _write_result(self, part: messages.BaseToolReturnPart) -> None:
        if part.outcome == "success":
            await self._call.tool_result(part.tool_call_id, excerpt(part.content))
        else:
            await self._call.tool_result(part.tool_call_id, error=part.content or part.outcome)


def _fields(part: messages.BaseToolCallPart) -> dict[str, Any]:
    return {
        "id": part.tool_call_id,
        "name": part.tool_name,
        "arguments": jsonable(part.args_as_dict()),
    }
