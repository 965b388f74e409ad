"""Shows the served agent's run to the caller, and to the later calls of the conversation."""

import asyncio
import json
from typing import Any

from .._adapter import host, toolerrors
from .._adapter.previews import StepPreviews
from .._adapter.serving import excerpt
from .._messages.message import Drop
from ._compat import is_default_failure
from ._history import History, Item, describe, said, tool_calls, tool_outputs

_REASONING = ("response.reasoning_text.delta", "response.reasoning_summary_text.delta")


class Reporter:
    """Its methods that write run inside steps, so a replay skips them."""

    def __init__(self, history: History, *, speaks: bool, streams: bool, guards: int) -> None:
        self.streams = streams
        self.previews = StepPreviews(history.records.call, text=streams, reasoning=streams)
        self.speaks = speaks
        """The model's text may be shown, because nothing checks or replaces it."""
        self.remarks: list[str] = []
        """The texts that came with tool calls."""
        self.unreported: dict[str, Item] = {}
        """The tool calls of the round that have no result yet, by id."""
        self._history = history
        self._call = history.records.call
        self._guards = guards
        self._decided = asyncio.Event()
        self._transfers: dict[str, str] = {}

    def pass_guard(self) -> None:
        self._guards -= 1
        if self._guards <= 0:
            self._decided.set()

    def close(self) -> None:
        self._decided.set()

    async def admit(self, *, wait: bool = True) -> None:
        """Input guardrails run beside the first model request, which shows nothing before them."""
        if self._guards > 0 and wait:
            await self._decided.wait()
        if self._guards <= 0:
            await self._history.admit()
        elif wait:
            raise Drop("the request has not passed the guardrails")

    async def write_event(self, event: Any, *, structured: bool) -> None:
        await self.admit()
        if event.type == "response.output_text.delta":
            await self.write_text(event.delta, structured=structured)
        elif event.type in _REASONING:
            await self.previews.write_reasoning(event.delta)

    async def write_text(self, text: str, *, structured: bool) -> None:
        await self.admit()
        if self.speaks and not structured:
            await self.previews.write_text(text)

    async def write_response(self, items: list[Item]) -> None:
        await self.admit()
        for use in map(describe, tool_calls(items)):
            await self._call.tool_call(use["id"], use["name"], excerpt(use["arguments"]))
        if tool_calls(items):  # An output guardrail may still reject any other response.
            self._history.add_round(items)

    def begin_round(self, items: list[Item], handoffs: list[Any], *, structured: bool) -> None:
        self.unreported = {use["call_id"]: use for use in tool_calls(items)}
        self._transfers = {h.tool_name: json.dumps({"assistant": h.agent_name}) for h in handoffs}
        if self.unreported and self.speaks and not structured:
            self.remarks.append("".join(map(said, items)))

    async def write_result(self, tool_id: str, output: object) -> None:
        if use := self.unreported.get(tool_id):
            host.stage_output(self._call)  # The step stores the result for later calls.
            shown = describe(use)
            if is_default_failure(output):
                toolerrors.log_failure(self._call.id, shown["name"], str(output))
                await self._call.tool_result(shown["id"], error=toolerrors.FAILED)
            else:
                await self._call.tool_result(shown["id"], excerpt(output))
            self._history.add_result(tool_id, output)

    async def write_other_results(self, items: list[Item]) -> None:
        """Writes the results of denials, guardrails and handoffs. A filter may have dropped one."""
        outputs = tool_outputs(items)
        for tool_id, use in self.unreported.items():
            assumed = self._transfers.get(use["name"], self._history.open_tools.result_of(tool_id))
            await self.write_result(tool_id, outputs.get(tool_id, assumed))
