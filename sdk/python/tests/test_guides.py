"""The example of each guide that links to "Running the examples" in docs/README.md."""

from pathlib import Path

import pytest

from gateway import ROOT
from page import reader_in
from shell import install, install_node_modules

INDEX = (ROOT / "docs/README.md").read_text()
GUIDES = {
    guide.stem: guide.read_text()
    for guide in sorted(ROOT.glob("docs/*/*.md"))
    if "[Start a gateway](../README.md#running-the-examples)" in guide.read_text()
}
# What a guide tells its reader to do in a browser.
IN_BROWSER = {
    "chat": f"""
```console
$ node '{Path(__file__).with_name("chat_page.mjs")}' http://127.0.0.1:8000
I have refunded 40 EUR.
```
"""
}


def test_guides_are_found() -> None:
    assert "calls" in GUIDES


@pytest.mark.parametrize("guide", GUIDES)
async def test_example(guide: str, program: str, tmp_path: Path) -> None:
    page = GUIDES[guide]
    assert "```console\n$ " in page, "the guide shows no output"
    install(program, tmp_path)
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    if "npm ci" in page:
        install_node_modules(tmp_path)
    async with reader_in(tmp_path) as reader:
        await reader.follow(INDEX)
        await reader.follow(page + IN_BROWSER.get(guide, ""))
