"""Runs each tool call as a step. An agent as a tool has steps of its own."""

import copy
import functools
import json
from typing import Any

from agents import FunctionTool

from .._adapter.delegate import Delegate
from .._adapter.opentools import MALFORMED
from .._adapter.records import digest
from ..errors import CallFailed, InvalidArgument
from . import _compat
from ._approvals import keep_questions, tool_key, with_stored_decisions
from ._guardrails import durable_guardrails
from ._history import is_malformed
from ._options import check_tool
from ._servers import Servers
from ._steps import Run, durable, entering, running

_REQUEST = {
    "type": "object",
    "properties": {"request": {"type": "string"}},
    "required": ["request"],
}


class _ChildTool(FunctionTool):
    """Runs outside a step, because the call may wait for its child."""


def child_tool(delegate: Delegate) -> FunctionTool:
    async def call_agent(_: object, arguments: str) -> str:
        if (run := running.get()) is None:
            raise InvalidArgument(
                "this tool works only in an agent that aether.openai_agents serves"
            )
        try:
            request = str(json.loads(arguments)["request"])
        except (ValueError, LookupError, TypeError):
            return "The tool needs a JSON object with the member `request`."
        call = run.journal.call
        key = digest(call.id, run.key("child"))
        spoken = any(r.reporter and r.reporter.previews.shown for r in run.journal.runs.values())
        with run.journal.failing_turn():
            try:
                return await delegate.answer(call, request, follows_text=spoken, key=key)
            except CallFailed as failure:
                return f"The agent has failed: {failure.message}"

    schema = {**_REQUEST, "additionalProperties": False}
    return _ChildTool(delegate.name, delegate.description, schema, call_agent)


def durable_tool(run: Run, tool: Any, servers: Servers) -> Any:
    check_tool(tool)
    if not isinstance(tool, FunctionTool):
        return with_stored_decisions(tool)
    copied = copy.copy(tool)
    original = functools.partial(servers.invoke, tool)
    _compat.replace_invoker(copied, durable(original, functools.partial(_use, tool, servers)))
    durable_guardrails(copied)
    keep_questions(run, copied)
    return copied


async def _use(tool: FunctionTool, servers: Servers, run: Run, context: Any, arguments: str) -> Any:
    journal, reporter = run.journal, run.reporter
    tool_id = _compat.tool_id_of(context, tool.name, arguments, run.tool_calls)
    key, agent = tool_key(run, tool.name, tool_id, arguments), _compat.agent_of(tool)
    has_own_steps = agent is not None or isinstance(tool, _ChildTool)
    is_final = not getattr(tool, "tool_output_guardrails", None)
    is_cut = is_malformed({"type": "function_call", "name": tool.name, "arguments": arguments})
    outcome, is_decided = MALFORMED if is_cut else None, has_own_steps or is_cut
    if has_own_steps and not run.has_finished(key):
        inner = journal.runs.get(key) or Run(journal, key, agent)
        inner.result, inner.tool_id = None, tool_id if reporter else ""
        with entering(inner):
            outcome = await servers.invoke(tool, context, arguments)
        if _compat.interruptions_of(inner.result):
            journal.cleanup.callback(_compat.forget_inner_run, context)
            return outcome  # The framework calls the tool again after the approvals.

    async def perform() -> Any:
        result = outcome if is_decided else await servers.invoke(tool, context, arguments)
        if reporter and is_final:
            await reporter.write_result(tool_id, _compat.output_for_model(result))
        elif reporter:
            journal.history.open_tools.finish(tool_id)
        return result

    result = await journal.value_step(run.next_name(key), perform, fallback=str)
    if reporter and is_final:
        reporter.unreported.pop(tool_id, None)
    return result
