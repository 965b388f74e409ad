"""Keeps the output of a running step, because Stop may end the call before that is stored."""

import dataclasses
from collections.abc import Iterator

from .. import proto as pb

_MAX_BYTES = 16 << 20
"""The gateway's limit of a call's output."""

_PART_BYTES = 64


@dataclasses.dataclass(slots=True)
class _Part:
    name: str
    media_type: str
    data: bytearray
    files: tuple[pb.FileRef, ...]


class StepCopy:
    """All that one try has written. Beyond the limit it stops, and the gateway then rejects it."""

    def __init__(self, step: str) -> None:
        self._step = step
        self._parts: list[_Part] = []
        self._size = 0

    def add(
        self, name: str, media_type: str, data: bytes, files: tuple[pb.FileRef, ...] = ()
    ) -> None:
        """Takes a whole part, or without a media type whole characters."""
        if self._size > _MAX_BYTES:
            return
        self._size += len(data)
        last = self._parts[-1] if self._parts else None
        if last and last.name == name and not last.media_type and not media_type:
            last.data += data
        else:
            self._parts.append(_Part(name, media_type, bytearray(data), files))
            self._size += _PART_BYTES

    def events(self, limit: int) -> Iterator[pb.StoredEvent]:
        """Yields the output, with at most `limit` bytes of text in each event."""
        for part in self._parts:
            kind = pb.StoredEvent.KIND_DATA if part.media_type else pb.StoredEvent.KIND_TEXT
            for data in [part.data] if part.media_type else split_text(part.data, limit):
                yield pb.StoredEvent(
                    kind=kind,
                    name=part.name,
                    media_type=part.media_type,
                    data=bytes(data),
                    step=self._step,
                    files=part.files,
                )


def split_text(data: bytearray, limit: int) -> Iterator[bytearray]:
    start = 0
    while start < len(data):
        end = start + max(limit, 4)
        while inside_character(data, end):
            end -= 1
        yield data[start:end]
        start = end


def inside_character(data: bytes | bytearray, index: int) -> bool:
    """Whether a byte is inside a character."""
    return index < len(data) and data[index] & 0xC0 == 0x80
