"""Streams the tokens of an agent's models."""

from typing import Any

from pydantic_ai import messages
from pydantic_ai.models import StreamedResponse

from .._adapter.previews import StepPreviews
from .._adapter.records import digest


class Previews(StepPreviews):
    async def write(self, stream: StreamedResponse) -> None:
        await self.withdraw()  # A repeated request and a fallback run in the same step.
        async for event in stream:
            match getattr(event, "delta", None) or (
                event.part if isinstance(event, messages.PartStartEvent) else None
            ):
                case messages.TextPart(content=text) | messages.TextPartDelta(content_delta=text):
                    await self.write_text(text)
                case (
                    messages.ThinkingPart(content=thought)
                    | messages.ThinkingPartDelta(content_delta=str(thought))
                ):
                    await self.write_reasoning(thought)

    def add_old(self, step: str, response: dict[str, Any]) -> None:
        """Takes the encoded response of a step that was stored without a note."""
        text = "".join(p["content"] for p in response["parts"] if p["part_kind"] == "text")
        if text and self.shows_text:
            self.add(step, digest(text))
