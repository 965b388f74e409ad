"""Encodes upstream frames, and packs them into batches."""

from collections.abc import Iterable, Iterator

from .. import proto as pb
from .._base import checks as check

MAX_FRAMES = 64
MAX_BYTES = 32 << 10

_BATCH_TAG = b"\xf2\x06"  # UpstreamMessage.batch: field 110, length-delimited


def encode(frame: pb.UpstreamMessage) -> bytes:
    """Encodes a frame. It rejects one that is too large, which would end the stream."""
    encoded = frame.SerializeToString()
    check.size("the request", len(encoded), check.MAX_FRAME)
    return encoded


def pack(frames: Iterable[bytes]) -> Iterator[bytes]:
    """Joins encoded frames into as few gRPC messages as possible. A large frame goes alone."""
    group: list[bytes] = []
    size = 0
    for frame in frames:
        cost = len(frame) + len(_BATCH_TAG) + 3
        if group and (len(group) == MAX_FRAMES or size + cost > MAX_BYTES):
            yield _join(group)
            group, size = [], 0
        group.append(frame)
        size += cost
    if group:
        yield _join(group)


def _join(group: list[bytes]) -> bytes:
    if len(group) == 1:
        return group[0]
    message = bytearray()
    for frame in group:
        message += _BATCH_TAG
        length = len(frame)
        while length >= 0x80:
            message.append(length & 0x7F | 0x80)
            length >>= 7
        message.append(length)
        message += frame
    return bytes(message)
