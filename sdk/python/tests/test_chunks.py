"""The trees of chunks in which the adapters store their values."""

import random

import pytest

from aether._adapter.chunks import Chunks, MissingChunk


def any_value(chance: random.Random, depth: int) -> object:
    size = chance.choice([0, 1, 16, 17, 300])
    if not depth:
        return chance.choice([None, size, "é€" * size * 5, chance.randbytes(size * 20)])
    items = [any_value(chance, chance.randrange(depth) if size < 20 else 0) for _ in range(size)]
    return chance.choice([items, {str(index): item for index, item in enumerate(items)}])


def test_collected_chunks_restore_a_value() -> None:
    for seed in range(20):
        value, writer = any_value(random.Random(seed), 2), Chunks({})
        node = writer.encode(value)
        assert Chunks(writer.collect(node, set())).decode(node) == value


def test_insertion_adds_few_bytes_and_needs_the_earlier_chunks() -> None:
    text, writer, stored = random.Random(0).randbytes(200_000).hex(), Chunks({}), set()
    writer.collect(writer.encode(text), stored)
    node = writer.encode(f"{text[:1000]}new{text[1000:]}")
    added = writer.collect(node, stored)
    assert sum(map(len, added.values())) < len(text) / 20
    with pytest.raises(MissingChunk):
        Chunks(added).decode(node)
