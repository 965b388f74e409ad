"""An adapter's questions, and the approval of tool calls."""

import dataclasses
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from pydantic import ValidationError

from .._base import checks as check
from .._calls.event import decode_value
from .._calls.question import CALLER, Reply, build_question, check_items
from .._messages.message import Drop
from ..errors import InvalidArgument
from . import host
from .opentools import OpenTools
from .records import Records, digest
from .serving import AdapterOptions, jsonable, resolve

APPROVE, DENY = "approve", "deny"
USER, APPROVER = "user", "approver"


@dataclasses.dataclass(frozen=True, slots=True)
class Approval:
    """A framework's request to approve a tool call."""

    tool_call: dict[str, Any]
    """Has `id`, `name` and `arguments`."""
    text: str = ""
    details: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    """The other members of the question's data."""
    decisions: Mapping[str, str] = dataclasses.field(default_factory=dict)
    """The choice for each type of JSON decision that the framework takes."""
    caption: str = ""
    """As in `Questions.ask`."""


class Questions:
    """Asks the questions of one call. `flush` stores its progress before each."""

    def __init__(
        self, records: Records, options: AdapterOptions, flush: Callable[[], Awaitable[None]]
    ) -> None:
        self.open_tools = OpenTools(records)
        self.flush = flush
        self._records = records
        self._call = records.call
        self._approvers = options.get("approvers")
        self._approval_text = options.get("approval_text")
        self._timeout = options.get("question_timeout")
        self._replier = USER
        """Who answers the last question."""
        self._cleared: list[tuple[str, str]] = []

    def clear_tool(self, occasion: str, tool_id: str) -> None:
        """Notes that a tool call now waits only for the other questions of its round."""
        self._cleared.append((occasion, tool_id))

    def end_round(self) -> None:
        """Follows the last reply. The caller must store this before the tools run."""
        for occasion, tool_id in self._cleared:
            self.open_tools.permit(occasion, tool_id)
        self._cleared.clear()

    async def ask(
        self,
        occasion: str,
        text: str,
        data: object = None,
        choices: Sequence[str] | None = None,
        decisions: Mapping[str, str] | None = None,
        *,
        caption: str = "",
        tool_call: dict[str, Any] | None = None,
    ) -> Reply:
        """As `Call.ask`, but the reply is valid only for one occasion.

        A framework that continues from a checkpoint skips its earlier questions. An equal question
        would otherwise get the reply to one of those.

        Args:
            caption: A text that the user sees in place of `text`. The question keeps
                its key, so a stored reply to it stays valid.
        """
        if len(text.encode()) > check.MAX_REASON:
            data = {"question": text} if data is None else data
            text = check.diagnostic(text, check.MAX_REASON)
        subject = digest(occasion, build_question(text, data, choices, None, None).key)
        approvers = await self._approvers_of(subject, tool_call)
        self._replier = APPROVER if approvers else USER
        spec = build_question(text, data, choices, approvers, self._timeout)
        spec.key = digest(occasion, spec.key)
        if decisions:
            spec.question.decisions.update(decisions)
            # A reply counts only for the decisions that its question has offered.
            spec.key = digest(spec.key, sorted(decisions.items()))
        await self.flush()
        return await host.ask(self._call, spec, check.diagnostic(caption, check.MAX_REASON) or text)

    async def approve(
        self, occasion: str, approval: Approval, read: Callable[[Reply, str], Any]
    ) -> Any:
        """Returns the framework's decision. Asks again while `read` raises a ValueError.

        `read` gets the reply, and whether it comes from the USER or an APPROVER.
        """
        question = approval.text or f"Run the tool {approval.tool_call['name']}?"
        data = jsonable({**approval.details, "tool_call": approval.tool_call})
        if approval.decisions:
            data["reads_note"] = True  # A chat then sends a typed message as the note of a denial.
        caption = await resolve(self._approval_text, self._call, jsonable(approval.tool_call))
        if not isinstance(caption, str | None):
            raise Drop(f"`approval_text` must return a str or None, not a {type(caption).__name__}")
        caption = caption or approval.caption or question
        complaint, current, mistakes, choices = "", occasion, 0, [APPROVE, DENY]
        self.open_tools.withhold(occasion, [approval.tool_call["id"]])
        while True:
            reply = await self.ask(
                current,
                complaint + question,
                data,
                choices,
                approval.decisions,
                caption=complaint + caption,
                tool_call=approval.tool_call,
            )
            try:
                decision = read(reply, self._replier)
            except ValueError as error:
                mistakes += 1
                complaint = f"The reply is not valid: {_describe(error)}.\n\n"
                current = f"{occasion} {mistakes}"
            else:
                if reply.text == APPROVE:
                    self.clear_tool(occasion, approval.tool_call["id"])
                else:
                    self.open_tools.deny(approval.tool_call["id"])
                return decision

    async def _approvers_of(self, subject: str, tool_call: object) -> Sequence[str] | None:
        """A replay must name the same approvers, or it would ask a new question."""
        name = f"approvers of {subject}"
        stored: list[str] | None = self._records.get(name)
        if stored is not None:
            return stored or None
        if not callable(self._approvers):
            return None if self._approvers is CALLER else self._approvers
        result = await resolve(self._approvers, self._call, jsonable(tool_call))
        try:
            approvers = [] if result is CALLER else check_items("approvers", result or [])
        except InvalidArgument as error:
            raise Drop("`approvers` must return aether.CALLER or 1 to 64 names") from error
        self._records.put(name, approvers)
        return approvers or None


def denial_text(note: str, replier: str) -> str:
    return f"The tool call was denied. The {replier} said: {note}"


def value_of(reply: Reply) -> Any:
    """Returns the content of a reply as text, JSON or bytes."""
    return decode_value(reply.media_type, reply.data) if reply.media_type else reply.text


def _describe(error: ValueError) -> str:
    if not isinstance(error, ValidationError):
        return str(error)
    first = error.errors()[0]
    return f"{'.'.join(map(str, first['loc']))}: {first['msg']}"
