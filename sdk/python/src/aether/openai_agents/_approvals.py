"""Turns the interruptions of a run into questions."""

import copy
from typing import Any

from agents import FunctionTool

from .._adapter.opentools import MALFORMED
from .._adapter.questions import APPROVE, USER, Approval, Questions, denial_text
from .._adapter.serving import jsonable
from .._calls.question import Reply
from ._compat import REJECTS_WITH_MESSAGE
from ._history import describe, is_malformed
from ._steps import Journal, Run, awaited, durable

_ASKED, _DECISION = "questions about ", "decision of "


def tool_key(run: Run, name: str, tool_id: str, arguments: str) -> str:
    return run.key(f"tool {name}", tool_id, arguments)


def keep_questions(run: Run, tool: FunctionTool) -> None:
    """Makes a replay ask where an earlier turn has, so a changed rule cannot run a denied tool."""
    asked = run.journal.records.get(_ASKED + tool.name)
    if not asked:
        return
    rule = tool.needs_approval

    async def needs_approval(context: Any, arguments: dict[str, Any], tool_id: str) -> Any:
        if run.key(tool_id) in asked:
            return True
        return await awaited(rule(context, arguments, tool_id)) if callable(rule) else rule

    tool.needs_approval = rule is True or needs_approval


def with_stored_decisions(tool: Any) -> Any:
    """Makes the `on_approval_request` of a hosted tool a step, so a replay decides the same."""
    rule = getattr(tool, "on_approval_request", None)
    if rule is None:
        return tool

    async def decide_once(run: Run, request: Any) -> Any:
        async def perform() -> Any:
            return jsonable(await awaited(rule(request)))

        key = run.key(f"approval of {request.data.name}", request.data.id)
        return await run.journal.step(run.next_name(key), perform)

    copied = copy.copy(tool)
    copied.on_approval_request = durable(rule, decide_once)
    return copied


async def decide(journal: Journal, questions: Questions, result: Any) -> Any:
    """Returns the state from which the run continues."""
    records, state = journal.records, result.to_state()
    owners = {id(copied): run for run in journal.runs.values() for _, copied in run.copies.values()}
    keys, unanswered = [], {}
    for item in result.interruptions:
        run, raw = owners[id(item.agent)], jsonable(item.raw_item)
        use = describe(raw)
        key = tool_key(run, use["name"], use["id"], raw["arguments"])
        keys.append(key)
        if run.has_finished(key):  # It may have run before its rule began to ask.
            records.put(_DECISION + key, {"approved": True})
        elif is_malformed(raw):
            records.put(_DECISION + key, {"approved": False, "note": MALFORMED, "replier": "agent"})
        elif not records.get(_DECISION + key):
            unanswered[key] = use
            asked = records.get(_ASKED + use["name"]) or ()
            records.put(_ASKED + use["name"], sorted({*asked, run.key(use["id"])}))
            questions.open_tools.withhold(key, [use["id"]])
    if unanswered:
        await _ask(journal, questions, unanswered)
    for key, item in zip(keys, result.interruptions, strict=True):
        decision = records.get(_DECISION + key)
        if decision["approved"]:
            state.approve(item)
        elif decision["note"] and REJECTS_WITH_MESSAGE:
            message = denial_text(decision["note"], decision.get("replier", USER))
            state.reject(item, rejection_message=message)
        else:
            state.reject(item)
    return state


async def _ask(journal: Journal, questions: Questions, uses: dict[str, Any]) -> None:
    details = {"reads_note": True} if REJECTS_WITH_MESSAGE else {}
    decisions = {
        key: await questions.approve(key, Approval(use, details=details), _read)
        for key, use in uses.items()
    }
    for key, decision in decisions.items():
        journal.records.put(_DECISION + key, decision)
    questions.end_round()
    await questions.flush()


def _read(reply: Reply, replier: str) -> dict[str, Any]:
    return {"approved": reply.text == APPROVE, "note": reply.note, "replier": replier}
