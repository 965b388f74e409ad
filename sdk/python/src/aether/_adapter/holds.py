"""Keeps a call whose agent has raised: it waits for its model, or it is held."""

from .._base import checks as check
from .._messages.failure import leaves
from .._messages.message import Drop
from .._worker.call import Call
from .._worker.onerror import HoldCall
from .._worker.turn import CallHandler
from ..errors import CallFailed, QuestionExpired
from . import host, outages

_OUTCOMES = (Drop, QuestionExpired, CallFailed)
"""The regular ends of a call, which no deploy mends."""
_LIMITS = (
    "GraphRecursionError",
    "MaxTurnsExceeded",
    "ModelCallLimitExceededError",
    "ToolCallLimitExceededError",
    "ToolInputGuardrailTripwireTriggered",
    "ToolOutputGuardrailTripwireTriggered",
    "UsageLimitExceeded",
)
"""The frameworks' regular ends, by name, because a program may have only one framework."""


class Misfit(Drop):
    """This code cannot continue the call, although the code that began it could.

    It holds the call, or fails one of version 0.
    """


async def answer_or_hold(handler: CallHandler, call: Call) -> object:
    host.require_resumable(call, "an agent")
    try:
        return await handler(call)
    except Exception as error:
        misfits = [leaf for leaf in leaves(error) if isinstance(leaf, Misfit)]
        if misfits and call.version > 0:
            raise HoldCall(str(misfits[0])) from None
        if _is_outcome(error):
            raise
        await outages.release(call, error)
        if not outages.would_hold(call):
            raise
        # The node or tool may have had its effect, so no restart may run it again.
        raise HoldCall(f"the agent raises {check.describe(error)}", until_retry=True) from error


def _is_outcome(error: Exception) -> bool:
    return any(
        isinstance(leaf, _OUTCOMES) or type(leaf).__name__ in _LIMITS
        for leaf in _with_causes(error)
    )


def _with_causes(error: Exception) -> list[BaseException | None]:
    """The OpenAI Agents SDK wraps the exception of a tool."""
    return [each for leaf in leaves(error) for each in (leaf, leaf.__cause__)]
