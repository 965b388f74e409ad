"""Runs each guardrail as a step, so that a replay gets the same verdict."""

import copy
from typing import Any

import agents

from .._adapter.hints import hint
from .._adapter.serving import jsonable
from ._steps import Run, awaited, durable

_KINDS = ("input", "output", "tool_input", "tool_output")
_GETS_LIST = (
    "an input guardrail gets a list of items and not a text, because the request has files or "
    "earlier messages; make sure that it checks both forms"
)


def durable_guardrails(owner: object) -> None:
    """Replaces the guardrails in a copy of an agent, a tool or a `RunConfig`."""
    for kind in _KINDS:
        if guardrails := getattr(owner, f"{kind}_guardrails", None):
            setattr(owner, f"{kind}_guardrails", [_durable(kind, each) for each in guardrails])


def _durable(kind: str, guardrail: Any) -> Any:
    function, of_tool = guardrail.guardrail_function, kind.startswith("tool")
    copied = copy.copy(guardrail)
    copied.name = guardrail.get_name()

    async def check(run: Run, *args: Any) -> Any:
        subject = args[0].context.tool_call_id if of_tool else ""
        verdict = None
        if kind == "input" and isinstance(args[-1], list):
            hint(run.journal.call, _GETS_LIST)

        async def perform() -> Any:
            nonlocal verdict
            verdict = await awaited(function(*args))
            if of_tool:
                return {"behavior": jsonable(verdict.behavior)}
            return {"tripwire_triggered": bool(verdict.tripwire_triggered)}

        # An input guardrail runs beside a model request, which may end the round first.
        key = run.key(f"{kind} guardrail {copied.name}", subject, of_round=kind != "input")
        stored = await run.journal.step(run.next_name(key), perform)
        if kind == "input" and run.reporter and not stored["tripwire_triggered"]:
            run.reporter.pass_guard()
        output = agents.ToolGuardrailFunctionOutput if of_tool else agents.GuardrailFunctionOutput
        return verdict or output(output_info=None, **stored)

    copied.guardrail_function = durable(function, check)
    return copied
