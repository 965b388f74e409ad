"""An agent's messages in the memory of its conversation."""

import copy
import dataclasses
from collections.abc import Collection, Sequence
from typing import Any

from pydantic_ai.messages import (
    BinaryContent,
    ModelMessage,
    ModelMessagesTypeAdapter,
    ModelRequest,
    ModelResponse,
    SystemPromptPart,
    TextPart,
    ThinkingPart,
    ToolCallPart,
    ToolReturnPart,
    UserPromptPart,
)

from .._adapter.chat import Format
from .._adapter.content import Attachment
from .._adapter.memory import Memory
from .._adapter.opentools import MALFORMED, OpenTools
from .._adapter.refusals import UNNAMED, Shortener, shorten_result
from .._adapter.request import CONTENT
from .._adapter.streams import is_whole
from .._adapter.thinking import is_anthropic, outdated_steps
from .._adapter.unstored import Intake, unstored_messages
from ._unsegmented import read_old_conversation


def _without_thinking(message: ModelMessage) -> ModelMessage:
    if message.kind != "response" or not is_anthropic(message.provider_name, message.model_name):
        return message
    parts = [part for part in message.parts if not isinstance(part, ThinkingPart)]
    return dataclasses.replace(message, parts=parts) if parts != message.parts else message


def _set_result(message: ModelMessage, tool_id: str, text: str, failed: bool) -> None:
    for part in message.parts:
        if isinstance(part, ToolReturnPart) and part.tool_call_id == tool_id:
            part.content, part.outcome = text, "failed" if failed else "success"


_RESULTS = ("tool-return", "retry-prompt")
_FORMAT = Format(
    encode=lambda message: ModelMessagesTypeAdapter.dump_json([message]),
    decode=lambda data: ModelMessagesTypeAdapter.validate_json(data)[0],
    without_thinking=_without_thinking,
    results=lambda m: [(p.tool_call_id, p.content) for p in m.parts if p.part_kind in _RESULTS],
    set_result=_set_result,
)
_MESSAGES, _RESULT, _CONVERSATION = "messages", "result of ", "conversation"
_FINAL = "final results"
"""The record with the ids of the round's tool calls whose results have passed all hooks."""
_LACKS_START = "lacks start"


class History:
    """Keeps the call's turn as later calls must see it if the run stops where it is."""

    def __init__(self, memory: Memory, conversation_id: str) -> None:
        self.records = memory.records
        self.conversation_id = conversation_id
        self.lacks_start = False
        """The caller has given the earlier messages, or the first call was stopped or erased."""
        self.shortener = Shortener(memory, _is_request, _only_text, _shorten)
        self._memory = memory
        self._chat = memory.chat(_MESSAGES, _FORMAT)
        self._outdated = outdated_steps(self.records, prefix_changed=self._chat.prefix_changed)
        self._open_tools = OpenTools(self.records)
        self._own: list[ModelMessage] = []
        self._pinned: dict[str, Any] = {}
        self._requests: dict[int, tuple[int, ModelRequest]] = {}
        """The position and the request from which each part was loaded, by the part's `id`."""

    @classmethod
    async def open(cls, memory: Memory, intake: Intake) -> "History":
        call_id, stored_id = memory.records.call.id, memory.value(_CONVERSATION)
        old = await read_old_conversation(memory.records)
        if old:
            memory.adopt(_MESSAGES, _FORMAT, old.messages)
        await memory.settle_tools(_FORMAT)
        # Callers choose context ids, so only a call's id is safe as a key in other stores.
        history = cls(memory, stored_id or (old.conversation_id if old else call_id))
        if not stored_id:
            memory.set_value(_CONVERSATION, history.conversation_id)
        unstored = await unstored_messages(memory, history._chat, _said, intake)
        begins_with_unstored = unstored and not history._chat.earlier()
        for found in unstored:
            if found.by_agent:
                history._chat.append(ModelResponse([TextPart(str(found.parts[0]))]))
            else:
                request = ModelRequest([UserPromptPart(user_content(found.parts))])
                history._chat.append(request, found.request_of)
        if begins_with_unstored or (not stored_id and not old and history._chat.earlier()):
            memory.set_value(_LACKS_START, True)
            history.lacks_start = True
        else:
            history.lacks_start = bool(memory.value(_LACKS_START))
        return history

    def earlier(self) -> list[ModelMessage]:
        return self._loaded(self._chat.earlier())

    def resume(self) -> list[ModelMessage]:
        """Returns the messages of the other calls, and then those of the last stored round."""
        earlier = self._chat.earlier()
        own = [_FORMAT.decode(data) for data in self.records.get(_MESSAGES)]
        if self._chat.prefix_changed:
            own = [_without_thinking(message) for message in own]
        if earlier and isinstance(own[0], ModelRequest) and not _system_parts(earlier[0]):
            # The call began the conversation, and its turn now follows later ones.
            prompts = _system_parts(own[0])
            own[0].parts = [part for part in own[0].parts if part not in prompts]
            earlier[:0] = [ModelRequest(prompts)] if prompts else []
        self._revise([*earlier, *own])
        return self._loaded([*earlier, *own])

    async def add_request(self, messages: Sequence[ModelMessage]) -> None:
        """Stores the prompt, once the agent's guards have let it pass to a model."""
        if not self._own and not self.records.get(_MESSAGES):
            self._own = self._unmerged(messages[-1:])[-1:]
            await self.flush()

    async def forget_request(self) -> None:
        """Follows a refusal by the model. A turn that has called a tool stays."""
        if not self.records.get(_MESSAGES):
            await self._memory.forget_turn()

    def strip_outdated(self, step: str, response: dict[str, Any]) -> None:
        """Changes the encoded response of a step that a crash has kept out of its round."""
        names = response.get("provider_name"), response.get("model_name")
        if step in self._outdated and is_anthropic(*names):
            response["parts"] = [p for p in response["parts"] if p["part_kind"] != "thinking"]

    def unfinished_tools(self) -> list[ToolCallPart]:
        """Returns the tool calls of the last round that have no result."""
        uses = getattr(self._own[-1], "tool_calls", ()) if self._own else ()
        return [use for use in uses if not self.records.get(_RESULT + use.tool_call_id)]

    def add_round(self, messages: Sequence[ModelMessage]) -> None:
        """Takes all messages, up to a response whose tools have not run."""
        self._revise(messages)
        self.records.delete([_FINAL, *self.records.names(_RESULT)])
        self._open_tools.keep_only(())
        self._pinned = {}

    def pin_results_except(self, tools: Collection[str]) -> None:
        """Keeps the results of the tools that a deploy has renamed or removed since they ran.

        It also keeps each final result, because a hook may not recognise a replayed value.
        """
        names, final = self.records.names(_RESULT), self.records.get(_FINAL) or ()
        parts = [_FORMAT.decode(self.records.get(name)).parts[0] for name in names]
        kept = (p for p in parts if p.tool_name not in tools or p.tool_call_id in final)
        self._pinned = {part.tool_call_id: part for part in kept}

    def pinned(self, part: Any) -> Any:
        """Returns the stored result in place of a replay's own."""
        return self._pinned.get(getattr(part, "tool_call_id", ""), part)

    def add_result(self, part: Any, *, final: bool = False) -> None:
        if self._own and isinstance(self._own[-1], ModelResponse):
            part = dataclasses.replace(part, timestamp=self._own[-1].timestamp)
            self.records.put(_RESULT + part.tool_call_id, _FORMAT.encode(ModelRequest([part])))
            if final:
                self.records.put(
                    _FINAL, sorted({*(self.records.get(_FINAL) or ()), part.tool_call_id})
                )
            self._remember()

    async def flush(self) -> None:
        self._remember()
        await self.records.flush()

    async def finish(self, messages: Sequence[ModelMessage]) -> None:
        self._chat.set_turn(self._chat.revise(self._unmerged(messages)))
        self.records.delete([_MESSAGES, _FINAL, *self.records.names(_RESULT)])
        await self._memory.finish()

    def _loaded(self, messages: list[ModelMessage]) -> list[ModelMessage]:
        for position, message in enumerate(messages):
            if isinstance(message, ModelRequest):
                source = dataclasses.replace(message, parts=list(message.parts))
                self._requests |= {id(part): (position, source) for part in source.parts}
        return messages

    def _unmerged(self, messages: Sequence[ModelMessage]) -> list[ModelMessage]:
        """Pydantic AI merges adjacent requests, although they belong to different calls."""
        result: list[ModelMessage] = []
        for message in messages:
            sources = dict(self._requests[id(p)] for p in message.parts if id(p) in self._requests)
            originals = [sources[position] for position in sorted(sources)]
            parts = {id(part) for original in originals for part in original.parts}
            is_merged = len(originals) > 1 and parts == set(map(id, message.parts))
            result += originals if is_merged else [message]
        return result

    def _revise(self, messages: Sequence[ModelMessage]) -> None:
        self._own = self._chat.revise(self._unmerged(messages))
        self.records.put(_MESSAGES, [self._chat.encode(message) for message in self._own])

    def _remember(self) -> None:
        turn = list(self._own)
        if turn and isinstance(response := turn[-1], ModelResponse):
            turn.append(ModelRequest([self._result_of(response, u) for u in response.tool_calls]))
        self._chat.set_turn(turn)

    def _result_of(self, response: ModelResponse, use: ToolCallPart) -> Any:
        if stored := self.records.get(_RESULT + use.tool_call_id):
            return _FORMAT.decode(stored).parts[0]
        is_cut = response.finish_reason == "length" and not is_whole(use.args or "{}")
        return ToolReturnPart(
            use.tool_name,
            MALFORMED if is_cut else self._open_tools.result_of(use.tool_call_id),
            use.tool_call_id,
            timestamp=response.timestamp,
            outcome="interrupted",
        )


def user_content(request: list[str | Attachment]) -> str | list[str | BinaryContent]:
    parts: list[str | BinaryContent] = []
    for part in request:
        if isinstance(part, str):
            parts.append(part)
            continue
        if part.name not in ("", CONTENT):  # Models get no identifier.
            parts.append(f"The file {part.name!r}:")
        parts.append(BinaryContent(part.data, media_type=part.media_type, identifier=part.name))
    return parts[0] if len(parts) == 1 and isinstance(parts[0], str) else parts


def with_one_system_prompt(messages: list[ModelMessage]) -> list[ModelMessage]:
    """Calls that begin a conversation at once each store it. A second would void all thinking."""
    result = messages[:1]
    prompts = {p.content for m in result for p in _system_parts(m)}
    if not prompts:
        return messages
    for message in messages[1:]:
        parts: Any = [
            p for p in message.parts if p.part_kind != "system-prompt" or p.content not in prompts
        ]
        has_copy = 0 < len(parts) < len(message.parts)
        result.append(dataclasses.replace(message, parts=parts) if has_copy else message)
    return result


def _system_parts(message: ModelMessage) -> list[SystemPromptPart]:
    return [part for part in message.parts if isinstance(part, SystemPromptPart)]


def _said(message: ModelMessage) -> str:
    return (message.text or "") if isinstance(message, ModelResponse) else ""


def _only_text(message: ModelMessage) -> str:
    return "" if getattr(message, "tool_calls", ()) else _said(message)


def _is_request(message: ModelMessage) -> bool:
    return any(isinstance(part, UserPromptPart) for part in message.parts)


def _shorten(message: ModelMessage) -> ModelMessage:
    parts: Any = [copy.copy(part) for part in _without_thinking(message).parts]
    for part in parts:
        if type(part) is ToolReturnPart:  # The content of a subclass has a fixed form.
            part.content = shorten_result(part.content)
        if getattr(part, "tool_name", None) == "":
            part.tool_name = UNNAMED
    return dataclasses.replace(message, parts=parts)
