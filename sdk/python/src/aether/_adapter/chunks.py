"""Cuts values into trees of chunks, so that similar values share most of them.

A value is what MessagePack encodes. A node is a byte for its kind, and then its content. A long
node is a chunk, to which its parent refers by a hash.
"""

import hashlib
import re
from collections.abc import Iterator
from typing import Any

import ormsgpack

_REFERENCE, _PACKED = b"#", b"="
# The content of these kinds is a list of nodes. The nodes of a group belong to its parent.
_LIST, _DICT, _BYTES, _TEXT, _GROUP = b"l", b"d", b"b", b"t", b"g"

_MAX_INLINE, _MAX_PACKED, _GROUP_SIZE = 48, 512, 16
_MIN_PIECE, _MAX_PIECE = 256, 4096

_MULTIPLIER = 0x9E3779B97F4A7C15F39CC0605CEDC835
_BOUNDARY = re.compile(rb"\xa5[\x00-\x3f]")


class MissingChunk(Exception):
    """The call that stored a chunk was erased."""


def reference_to(chunk: bytes) -> bytes:
    return _REFERENCE + hashlib.sha256(chunk).digest()[:14]


class Chunks:
    """Encodes and decodes values with a set of chunks, which are keyed by their references."""

    def __init__(self, known: dict[bytes, bytes]) -> None:
        self._known = known
        self._encoded: dict[bytes, bytes] = {}

    def encode(self, value: Any) -> bytes:
        packed = _PACKED + ormsgpack.packb(value)
        if len(packed) <= _MAX_PACKED:
            return self._add(packed)
        key = reference_to(packed)
        if key not in self._encoded:
            self._encoded[key] = self._split(value)
        return self._encoded[key]

    def decode(self, node: bytes) -> Any:
        node = self._resolve(node)
        kind = node[:1]
        if kind == _PACKED:
            return ormsgpack.unpackb(node[1:])
        items = [self.decode(child) for child in self._children(node)]
        if kind == _LIST:
            return items
        if kind == _DICT:
            return dict(items)
        return b"".join(items).decode() if kind == _TEXT else b"".join(items)

    def collect(self, node: bytes, visited: set[bytes]) -> dict[bytes, bytes]:
        """Returns the known chunks of a tree that are not in `visited`, and adds them to that."""
        found, stack = {}, [node]
        while stack:
            node = stack.pop()
            if node in self._known and node not in visited:
                visited.add(node)
                found[node] = self._known[node]
                stack.append(found[node])
            elif not node.startswith((_REFERENCE, _PACKED)):
                stack += ormsgpack.unpackb(node[1:])
        return found

    def _split(self, value: Any) -> bytes:
        if isinstance(value, dict):
            return self._join(_DICT, [self.encode(pair) for pair in value.items()])
        if isinstance(value, list | tuple):
            return self._join(_LIST, [self.encode(item) for item in value])
        kind, data = (_TEXT, value.encode()) if isinstance(value, str) else (_BYTES, value)
        return self._join(kind, [self._add(_PACKED + ormsgpack.packb(p)) for p in _pieces(data)])

    def _join(self, kind: bytes, nodes: list[bytes]) -> bytes:
        while len(nodes) > _GROUP_SIZE:
            starts = range(0, len(nodes), _GROUP_SIZE)
            nodes = [self._join(_GROUP, nodes[start : start + _GROUP_SIZE]) for start in starts]
        return self._add(kind + ormsgpack.packb(nodes))

    def _add(self, node: bytes) -> bytes:
        if len(node) <= _MAX_INLINE:
            return node
        reference = reference_to(node)
        self._known.setdefault(reference, node)
        return reference

    def _resolve(self, node: bytes) -> bytes:
        if node.startswith(_REFERENCE) and node not in self._known:
            raise MissingChunk
        return self._known.get(node, node)

    def _children(self, node: bytes) -> Iterator[bytes]:
        for child in map(self._resolve, ormsgpack.unpackb(node[1:])):
            if child.startswith(_GROUP):
                yield from self._children(child)
            else:
                yield child


def _pieces(data: bytes) -> Iterator[bytes]:
    """Cuts by content, so that an insertion changes only the pieces around it."""
    # Each byte of the product depends on the 16 bytes before it, which makes it a rolling hash.
    hashes = (int.from_bytes(data, "little") * _MULTIPLIER).to_bytes(len(data) + 16, "little")
    start = 0
    while start < len(data):
        boundary = _BOUNDARY.search(hashes, start + _MIN_PIECE, start + _MAX_PIECE)
        end = boundary.end() if boundary else start + _MAX_PIECE
        yield data[start:end]
        start = end
