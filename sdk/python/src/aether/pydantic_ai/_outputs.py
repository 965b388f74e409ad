"""Runs an output function once, although its round runs again after a question or a crash."""

import contextlib
from typing import Any

from pydantic_ai import ModelRetry, RunContext, ToolReturnPart
from pydantic_ai.capabilities import AbstractCapability
from pydantic_ai.exceptions import ToolRetryError
from pydantic_ai.output import OutputContext

from .._adapter.deps import DepsGuard
from .._adapter.typed import decode_typed, encode_typed
from ._history import History

_PROCESSED = "Final result processed."
"""What Pydantic AI tells the model of such a tool call."""


class Outputs(AbstractCapability[Any]):
    """An output function that is alone in its round ends the run, or the next round is stored."""

    def __init__(self, history: History, deps: DepsGuard) -> None:
        self._history = history
        self._deps = deps

    async def wrap_output_process(
        self, ctx: RunContext[Any], *, output_context: OutputContext, output: Any, handler: Any
    ) -> Any:
        use = output_context.tool_call
        uses = getattr(ctx.messages[-1], "tool_calls", ()) if ctx.messages else ()
        if use is None or not output_context.has_function or len(uses) < 2:
            return await handler(output)
        key = f"output {ctx.run_step} {use.tool_call_id}"
        match self._history.records.get(key):
            case {"retry": message}:
                raise ModelRetry(message)
            case {"value": list(typed)}:
                with contextlib.suppress(LookupError):
                    return decode_typed(typed)
        before = self._deps.snapshot()

        async def store(outcome: dict[str, Any]) -> None:
            self._deps.note_changes(f"the output function of {use.tool_name}", before)
            self._history.records.put(key, outcome)
            await self._history.flush()

        try:
            result = await handler(output)
        except ModelRetry as retry:
            await store({"retry": retry.message})
            raise
        except ToolRetryError as retry:
            if isinstance(retry.tool_retry.content, str):
                await store({"retry": retry.tool_retry.content})
            raise
        self._history.add_result(ToolReturnPart(use.tool_name, _PROCESSED, use.tool_call_id))
        await store({"value": encode_typed(result)})
        return result
