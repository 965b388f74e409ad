"""Turns an agent's deferred tool calls into questions."""

import json
from typing import Any, Literal

from pydantic import BaseModel
from pydantic_ai import (
    ApprovalRequired,
    CallDeferred,
    DeferredToolRequests,
    DeferredToolResults,
    RunContext,
    ToolApproved,
    ToolDefinition,
    ToolDenied,
)
from pydantic_ai.capabilities import AbstractCapability
from pydantic_ai.messages import ToolCallPart

from .._adapter.host import decision_of
from .._adapter.questions import (
    APPROVE,
    DENY,
    Approval,
    Questions,
    denial_text,
    value_of,
)
from .._adapter.records import Records
from .._adapter.serving import jsonable
from .._calls.question import Reply
from ._durability import Journal

_DECISIONS = {"tool-approved": APPROVE, "tool-denied": DENY}


class _Approved(BaseModel, extra="forbid"):
    """With a misspelt member, `ToolApproved` would run the tool without the edit."""

    kind: Literal["tool-approved"]
    override_args: dict[str, Any] | None = None


class _Denied(BaseModel, extra="forbid"):
    kind: Literal["tool-denied"]
    message: str = ""


class Approvals(AbstractCapability[Any]):
    """Asks about deferred tool calls, and defers them again in each replay.

    The agent's own rule may give another result in a replay, as when a limit has risen. A denied
    tool would then run.
    """

    def __init__(self, journal: Journal, questions: Questions, records: Records) -> None:
        self._journal = journal
        self._questions = questions
        self._records = records

    async def before_tool_execute(
        self,
        ctx: RunContext[Any],
        *,
        call: ToolCallPart,
        tool_def: ToolDefinition,
        args: dict[str, Any],
    ) -> dict[str, Any]:
        if not ctx.tool_call_approved and self._records.get(_key("approval", ctx, call)):
            raise ApprovalRequired
        if self._records.get(_key("result", ctx, call)):
            raise CallDeferred
        return args

    async def handle_deferred_tool_calls(
        self, ctx: RunContext[Any], *, requests: DeferredToolRequests
    ) -> DeferredToolResults:
        results, occasion = DeferredToolResults(), str(ctx.run_step)
        decisions = {} if self._journal.old_round else _DECISIONS
        self._questions.open_tools.withhold(occasion, [p.tool_call_id for p in requests.approvals])
        for part in requests.approvals:
            details = self._remember(_key("approval", ctx, part), part, requests)
            approval = Approval(describe(part), details=details, decisions=decisions)
            decision = await self._questions.approve(occasion, approval, _read_decision)
            results.approvals[part.tool_call_id] = decision
        for part in requests.calls:
            details = self._remember(_key("result", ctx, part), part, requests)
            text = f"What is the result of the tool {part.tool_name}?"
            data = {**details, "tool_call": describe(part)}
            reply = await self._questions.ask(occasion, text, data, tool_call=describe(part))
            results.calls[part.tool_call_id] = value_of(reply)
        self._questions.end_round()
        await self._questions.flush()
        return results

    def _remember(
        self, key: str, part: ToolCallPart, requests: DeferredToolRequests
    ) -> dict[str, Any]:
        """Notes that a tool call has a question. Returns the details that it first had."""
        counts = self._journal.counts[part.tool_call_id]
        note = self._records.get(key)
        if note is None:
            metadata = None if self._journal.old_round else requests.metadata.get(part.tool_call_id)
            note = {"metadata": json.dumps(jsonable(metadata)), "steps": dict(counts)}
            self._records.put(key, note)
        # A replay skips the step in which the tool itself has asked for the approval.
        self._journal.skip_steps(part.tool_call_id, note["steps"])
        metadata = json.loads(note["metadata"])
        return {"metadata": metadata} if metadata else {}


def _key(kind: str, ctx: RunContext[Any], part: ToolCallPart) -> str:
    return f"{kind} {ctx.run_step} {part.tool_call_id}"


def _read_decision(reply: Reply, replier: str) -> ToolApproved | ToolDenied:
    decision = decision_of(reply)
    if reply.text == APPROVE:
        edit = _Approved.model_validate(decision).override_args if decision else None
        return ToolApproved(override_args=edit)
    if decision:
        message = _Denied.model_validate(decision).message
    else:
        message = reply.note and denial_text(reply.note, replier)
    return ToolDenied(message) if message else ToolDenied()


def describe(part: ToolCallPart) -> dict[str, Any]:
    return {
        "id": part.tool_call_id,
        "name": part.tool_name,
        "arguments": jsonable(part.args_as_dict()),
    }
