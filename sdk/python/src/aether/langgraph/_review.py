"""The decisions of LangChain's HumanInTheLoopMiddleware."""

import json
from collections.abc import Iterator, Sequence
from typing import Annotated, Any, Literal

from langchain_core.callbacks import BaseCallbackHandler
from pydantic import BaseModel, Field, TypeAdapter

from .._adapter.host import decision_of
from .._adapter.questions import APPROVE, DENY, USER, denial_text
from .._adapter.records import Records, digest
from .._adapter.serving import jsonable
from .._calls.question import Reply
from .._messages.message import Drop

CHOICES = {"approve": APPROVE, "edit": APPROVE, "reject": DENY, "respond": DENY}
"""The choice that each type of decision matches."""


class _Approve(BaseModel, extra="forbid"):
    type: Literal["approve"]


class _Action(BaseModel, extra="forbid"):
    name: str
    args: dict[str, Any]


class _Edit(BaseModel, extra="forbid"):
    type: Literal["edit"]
    edited_action: _Action


class _Reject(BaseModel, extra="forbid"):
    type: Literal["reject"]
    message: str = ""


class _Respond(BaseModel, extra="forbid"):
    type: Literal["respond"]
    message: str


_decisions = TypeAdapter[Any](
    Annotated[_Approve | _Edit | _Reject | _Respond, Field(discriminator="type")]
)


def read_decision(
    tool_call: dict[str, Any], allowed: Sequence[str], reply: Reply, replier: str
) -> Any:
    """Returns the allowed decision that does what a reply says."""
    if decision := decision_of(reply):
        _decisions.validate_python(decision)
        return decision
    candidates: list[dict[str, Any]]
    if reply.text == APPROVE:
        unchanged = {"name": tool_call["name"], "args": tool_call["arguments"]}
        candidates = [{"type": "approve"}, {"type": "edit", "edited_action": unchanged}]
    else:
        note = reply.note if replier == USER else reply.note and denial_text(reply.note, replier)
        candidates = [
            {"type": "reject", "message": note} if note else {"type": "reject"},
            {"type": "respond", "message": note or f"The {replier} denied the tool call."},
        ]
    for candidate in candidates:
        if candidate["type"] in allowed:
            return candidate
    if reply.text == DENY:  # The graph could continue only by running the tool.
        raise Drop(f"{reply.by} denied {tool_call['name']}")
    raise ValueError(f"the agent allows only the decisions {', '.join(allowed)}")


def allowed_by(schema: object) -> Iterator[str]:
    """Yields the types of decision in an interrupt's JSON Schema."""
    match schema:
        case {"discriminator": {"mapping": dict(types)}}:
            yield from types
        case {"properties": {"type": {"const": str(only)}}}:
            yield only
        case _:
            yield from CHOICES


class Denials(BaseCallbackHandler):
    """Stops a tool call that a reviewer has denied or replaced.

    After the reply, the middleware checks again whether the tool needs a review. If a limit has
    risen in the meantime, it ignores the decision.
    """

    run_inline = True
    raise_error = True
    ignore_llm = ignore_chain = ignore_chat_model = True

    def __init__(self, records: Records) -> None:
        self._records = records

    def record(self, tool_call: dict[str, Any], decision: dict[str, Any]) -> None:
        proposed = {"name": tool_call["name"], "args": tool_call["arguments"]}
        permitted = decision["type"] == "approve" or decision.get("edited_action") == proposed
        denied = None if permitted else _digest_of(proposed["args"])
        self._records.put(_key(tool_call["id"], tool_call["name"]), denied)

    def on_tool_start(self, serialized: dict[str, Any], input_str: str, **run: Any) -> None:
        name = serialized.get("name")
        denied = self._records.get(_key(run.get("tool_call_id"), name))
        # Some models use an id again for their next proposal.
        if denied and denied == _digest_of(run.get("inputs")):
            raise Drop(f"the agent tried to run {name} against the reviewer's decision")


def _key(tool_id: object, name: object) -> str:
    return f"denied {name} {tool_id}"


def _digest_of(arguments: object) -> str:
    return digest(json.dumps(jsonable(arguments), sort_keys=True))
