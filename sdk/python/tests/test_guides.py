"""The example of each guide that links to "Running the examples" in docs/README.md."""

from pathlib import Path

import pytest

from gateway import ROOT
from page import reader_in
from shell import install

INDEX = (ROOT / "docs/README.md").read_text()
GUIDES = {
    guide.stem: guide.read_text()
    for guide in sorted(ROOT.glob("docs/*/*.md"))
    if "[Start a gateway](../README.md#running-the-examples)" in guide.read_text()
}


def test_guides_are_found() -> None:
    assert "calls" in GUIDES


@pytest.mark.parametrize("guide", GUIDES)
async def test_example(guide: str, program: str, tmp_path: Path) -> None:
    page = GUIDES[guide]
    assert "```console\n$ " in page, "the guide shows no output"
    install(program, tmp_path)
    async with reader_in(tmp_path) as reader:
        await reader.follow(INDEX)
        await reader.follow(page)
