"""Runs an agent, and stores it before each round of tools. A later run continues from there."""

import dataclasses
from typing import Any

from pydantic import TypeAdapter
from pydantic_ai import Agent, AgentRun, AgentRunResult, CallToolsNode, ModelMessagesTypeAdapter
from pydantic_ai.conversation import Conversation
from pydantic_ai.usage import RunUsage

from .._adapter.answer import Preview
from .._adapter.bookmark import bookmark, skip_to
from .._adapter.toolfit import require_fit
from ._approvals import describe
from ._durability import Journal
from ._history import History
from ._previews import Previews

_ROUND, _SHOWN, _REMARKS = "round", "previews", "remarks"


@dataclasses.dataclass
class _Round:
    """What a run has beside its messages."""

    number: int
    usage: RunUsage
    output_retries: int
    tool_retries: dict[str, int]
    steps: dict[str, int]
    bookmark: str
    enqueued: list[tuple[bytes, Any, Any]]
    """The messages, the priority and the placement of each pending `enqueue`."""


_rounds = TypeAdapter(_Round)


class Rounds:
    def __init__(self, history: History, journal: Journal, previews: Previews) -> None:
        self.remarks: list[str] = []
        """The text of each response with tool calls. A history processor may drop those."""
        self._history = history
        self._records = history.records
        self._journal = journal
        self._previews = previews
        self._call = journal.call

    async def run(self, agent: Agent[Any, Any], prompt: Any, **options: Any) -> AgentRunResult[Any]:
        # Steps without rounds are numbered from the start of their call, which replays.
        stored = None if self._journal.old_call else self._records.get(_ROUND)
        last = _rounds.validate_json(stored) if stored else None
        conversation = Conversation(
            messages=self._history.resume() if last else self._history.earlier(),
            conversation_id=self._history.conversation_id,
            usage=last.usage if last else RunUsage(),
        )
        # Pydantic AI rejects the id of a run that has messages in the history.
        own = [message for message in conversation.messages if message.run_id == self._call.id]
        for message in own:
            message.run_id = None
        async with agent.iter(
            prompt, conversation=conversation, run_id=self._call.id, infer_name=False, **options
        ) as run:
            for message in own:
                message.run_id = self._call.id
            self._journal.run = run
            node: Any = await self._resume(run, last) if last else run.next_node
            while run.result is None and not Agent.is_end_node(node):
                node = await run.next(node)
                if Agent.is_model_request_node(node):
                    node.request.parts = [self._history.pinned(p) for p in node.request.parts]
                elif isinstance(node, CallToolsNode) and node.model_response.tool_calls:
                    self.remarks.append(node.model_response.text or "")
                    await self._store(run)
        assert run.result is not None
        return run.result

    def forget(self) -> None:
        self._records.delete([_ROUND, _SHOWN, _REMARKS])

    async def _store(self, run: AgentRun[Any, Any]) -> None:
        state, tools = run.ctx.state, run.ctx.deps.tool_manager.ctx
        stored = self._records.get(_ROUND)
        if stored and _rounds.validate_json(stored).number > state.run_step:
            return  # A call whose steps have no rounds replays an earlier round.
        current = _Round(
            number=state.run_step,
            usage=state.usage,
            output_retries=state.output_retries_used,
            tool_retries=dict(tools.retries) if tools else {},
            steps=self._journal.steps_of_round(),
            bookmark=bookmark(self._call),
            enqueued=[
                (ModelMessagesTypeAdapter.dump_json(p.messages), p.priority, p.placement)
                for p in run.pending_messages
            ],
        )
        self._records.put(_ROUND, _rounds.dump_json(current))
        self._records.put(_SHOWN, [dataclasses.astuple(shown) for shown in self._previews.shown])
        self._records.put(_REMARKS, list(self.remarks))
        self._history.add_round(run.all_messages())
        self._require_tools(run)
        await self._history.flush()

    def _require_tools(self, run: AgentRun[Any, Any]) -> None:
        tools = run.ctx.deps.tool_manager.tools or {}
        for use in self._history.unfinished_tools():
            tool = tools.get(use.tool_name)
            schemas = [tool.tool_def.parameters_json_schema] if tool else []
            require_fit(self._records, run.ctx.state.run_step, describe(use), schemas)

    async def _resume(self, run: AgentRun[Any, Any], last: _Round) -> Any:
        """Returns the node that runs the tools of the last round."""
        state = run.ctx.state
        first: Any = run.next_node
        # The first node prepares the tools for the step after the current one.
        state.run_step, state.output_retries_used = last.number - 1, last.output_retries
        node = await run.next(dataclasses.replace(first, user_prompt=None))
        state.run_step = last.number
        if tools := run.ctx.deps.tool_manager.ctx:
            tools.retries.update(last.tool_retries)
        run.pending_messages.clear()  # An earlier run has enqueued these too.
        for encoded, priority, placement in last.enqueued:
            messages = ModelMessagesTypeAdapter.validate_json(encoded)
            run.enqueue(*messages, priority=priority, placement=placement)
        self._require_tools(run)
        self._history.pin_results_except(run.ctx.deps.tool_manager.tools or {})
        self._journal.skip_steps(None, last.steps)
        self._previews.shown = [Preview(*fields) for fields in self._records.get(_SHOWN)]
        self.remarks = list(self._records.get(_REMARKS))
        skip_to(self._call, last.bookmark)
        return node
