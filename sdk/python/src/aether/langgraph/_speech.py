"""Streams the texts of a graph's nodes as previews, and notes each in its node's step."""

import asyncio
import dataclasses
import itertools
import json
import weakref

from langchain_core.messages import BaseMessage

from .._adapter.answer import SEPARATOR, Preview, withdraw_text
from .._adapter.records import digest
from ._nodes import Node, Nodes

TEXT = "text"
"""The fingerprint of a node that has written to the main output."""
_SAID = "said "
"""Begins the fingerprint that holds a `Said`."""
_JOIN = 0.002
"""The least seconds between two writes of a message. The pieces in between share a write."""


@dataclasses.dataclass(frozen=True, order=True, slots=True)
class Said:
    """A text of a node. The fields are stored in this order."""

    position: int
    step: str
    shown: bool
    separated: bool = False
    text_digest: str = ""
    trimmed_digest: str = ""
    message_id: str = ""

    @property
    def preview(self) -> Preview:
        return Preview(self.step, self.text_digest, self.separated)


class Speech:
    """A message whose pieces are arriving."""

    def __init__(self, *, shown: bool) -> None:
        self.shown = shown
        self.message: BaseMessage | None = None
        self.batches = asyncio.Queue[list[BaseMessage] | None]()
        self._loop = asyncio.get_running_loop()
        self._pieces: list[BaseMessage] = []
        self._due = self._loop.time()

    def add(self, piece: BaseMessage) -> None:
        self._pieces.append(piece)
        if self._loop.time() >= self._due:
            self._release()
        elif len(self._pieces) == 1:
            self._loop.call_at(self._due, self._release)

    def end(self, message: BaseMessage | None) -> None:
        """Takes the whole message, or None if its model has failed."""
        self.message = message
        self._release()
        self.batches.put_nowait(None)

    def _release(self) -> None:
        if self._pieces:
            self.batches.put_nowait(self._pieces)
            self._pieces, self._due = [], self._loop.time() + _JOIN


class Speaker:
    """Writes one message at a time, which keeps the tokens of concurrent models apart."""

    def __init__(self, nodes: Nodes, *, streams: bool) -> None:
        self._nodes = nodes
        self._streams = streams
        self._speaking = asyncio.Lock()
        self._positions = itertools.count(max((s.position for s in self.said()), default=0) + 1)
        self._written = weakref.WeakKeyDictionary[Node, list[tuple[Said, str]]]()

    def said(self) -> list[Said]:
        """Returns the valid texts of all turns, in the order of the output."""
        found: list[Said] = []
        for step, fingerprints in self._nodes.reported_by_step():
            notes = [f.removeprefix(_SAID) for f in fingerprints if f.startswith(_SAID)]
            found += (Said(*json.loads(note)) for note in notes)
            if not notes and TEXT in fingerprints:  # A stored step can have text without notes.
                found.append(Said(0, step, shown=True))
        return sorted(found)

    def begin(self, node: Node, *, shown: bool = True) -> Speech:
        speech = Speech(shown=shown and self._streams)
        self._nodes.write(node, lambda: self._speak(node, speech))
        return speech

    def say(self, node: Node, message: BaseMessage, *, shown: bool) -> None:
        speech = self.begin(node, shown=shown)
        speech.add(message)
        speech.end(message)

    async def _speak(self, node: Node, speech: Speech) -> None:
        async with self._speaking:
            separator = self._separator()
            text = ""
            while batch := await speech.batches.get():
                for name, part in _join(batch):
                    if speech.shown:
                        await node.writer.write(
                            part if name or text else separator + part, name=name
                        )
                    if not name:
                        text += part
            if not text:
                return
            if speech.message is None:
                if speech.shown:
                    await self._withdraw_last(node)
                return
            said = Said(
                position=next(self._positions),
                step=node.step.name,
                shown=speech.shown,
                separated=bool(separator),
                text_digest=digest(text),
                trimmed_digest=digest(text.strip()),
                message_id=getattr(speech.message, "id", None) or "",
            )
            self._note(node, said, text)

    async def _withdraw_last(self, node: Node) -> None:
        """Withdraws all text of a node, and writes its complete messages again."""
        await withdraw_text(self._nodes.call, [node.step.name])
        node.reported.discard(TEXT)
        for said, text in self._written.pop(node, []):
            node.reported.discard(_fingerprint(said))
            separator = self._separator()
            await node.writer.write(separator + text)
            position = next(self._positions)
            moved = dataclasses.replace(said, position=position, separated=bool(separator))
            self._note(node, moved, text)

    def _separator(self) -> str:
        return SEPARATOR if self._nodes.has_reported(TEXT) else ""

    def _note(self, node: Node, said: Said, text: str) -> None:
        node.reported.add(_fingerprint(said))
        if said.shown:
            node.reported.add(TEXT)
            self._written.setdefault(node, []).append((said, text))


def reasoning_of(message: BaseMessage) -> str:
    if isinstance(message.content, str) and not message.additional_kwargs:
        return ""  # Building the blocks would be a large part of a token's cost.
    blocks = message.content_blocks
    return "".join(block.get("reasoning", "") for block in blocks if block["type"] == "reasoning")


def _join(pieces: list[BaseMessage]) -> list[tuple[str, str]]:
    """Returns the runs of reasoning and of text, each with the name of its output."""
    runs: list[tuple[str, str]] = []
    for piece in pieces:
        for name, part in (("reasoning", reasoning_of(piece)), ("", str(piece.text))):
            if part:
                before = runs.pop()[1] if runs and runs[-1][0] == name else ""
                runs.append((name, before + part))
    return runs


def _fingerprint(said: Said) -> str:
    return _SAID + json.dumps(dataclasses.astuple(said))
