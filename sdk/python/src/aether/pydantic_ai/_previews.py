"""Streams the tokens of an agent's models, and knows which step has shown which text."""

from typing import Any

from pydantic_ai import messages
from pydantic_ai.models import StreamedResponse

from .._adapter.answer import SEPARATOR, Preview
from .._adapter.records import digest
from .._worker.call import Call


class Previews:
    """The previews of one call. An agent makes one model request at a time."""

    def __init__(self, call: Call, *, text: bool, reasoning: bool) -> None:
        self.shown: list[Preview] = []
        self._call = call
        self._shows_text = text
        self._shows_reasoning = reasoning
        self._step = ""
        self._pieces: list[str] = []
        self._reasoned = False

    def begin(self, step: str) -> None:
        self._step, self._pieces, self._reasoned = step, [], False

    async def write(self, stream: StreamedResponse) -> None:
        if self._pieces or self._reasoned:  # A FallbackModel tries its next model in the same step.
            await self._call._hold.void(step=self._step)
            self.begin(self._step)
        async for event in stream:
            match getattr(event, "delta", None) or (
                event.part if isinstance(event, messages.PartStartEvent) else None
            ):
                case messages.TextPart(content=text) | messages.TextPartDelta(content_delta=text):
                    await self._write_text(text)
                case (
                    messages.ThinkingPart(content=thought)
                    | messages.ThinkingPartDelta(content_delta=str(thought))
                ) if self._shows_reasoning:
                    self._reasoned = True
                    await self._call.write(thought, name="reasoning")

    def written(self) -> str:
        """Returns the digest of the current step's text, or "" if it has shown none."""
        return digest("".join(self._pieces)) if self._pieces else ""

    def add(self, step: str, text_digest: str) -> None:
        """Takes the result of `written` for a step that is stored."""
        if text_digest:
            self.shown.append(Preview(step, text_digest, separated=bool(self.shown)))

    def add_old(self, step: str, response: dict[str, Any]) -> None:
        """Takes the encoded response of a step that release 0.3.0 has stored."""
        text = "".join(p["content"] for p in response["parts"] if p["part_kind"] == "text")
        if text and self._shows_text:
            self.add(step, digest(text))

    async def _write_text(self, text: str) -> None:
        if text and self._shows_text:
            separator = SEPARATOR if self.shown and not self._pieces else ""
            self._pieces.append(text)
            await self._call.write(separator + text)
