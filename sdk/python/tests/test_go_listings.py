"""The guides' listings in Go, each in the place of its Python program and with the same output."""

import re
import runpy
import subprocess
from pathlib import Path

import pytest

from gateway import ROOT
from page import PAGE_HANG_GUARD, parse, reader_in
from shell import install, install_go_module

INDEX = (ROOT / "docs/README.md").read_text()
PAGES = {
    page.stem: page.read_text()
    for page in sorted([*ROOT.glob("docs/build/*.md"), *ROOT.glob("docs/integrate/*.md")])
}
PYTHON_COMMAND = re.compile(r"\.venv/bin/python (\w+)\.py")
MODULE = "github.com/aether-gateway/gateway"
DISPATCHER = """package main

import (
	"os"
	"path/filepath"
{imports}
)

func main() {{
	map[string]func(){{{programs}}}[filepath.Base(os.Args[0])]()
}}
"""


def listings(page: str) -> dict[str, str]:
    return {block.go_program: block.code for block in parse(page) if block.go_program}


GUIDES = [guide for guide, page in PAGES.items() if listings(page)]


@pytest.fixture(scope="module")
def programs(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Links all listings into one program, which runs the one by whose name it is called."""
    module = tmp_path_factory.mktemp("listings")
    install_go_module(module)
    names = []
    for guide in GUIDES:
        for name, code in listings(PAGES[guide]).items():
            package = module / "listings" / name
            package.mkdir(parents=True)  # It fails if two listings have one name.
            code = code.replace("\npackage main\n", f"\npackage {name}\n")
            (package / "listing.go").write_text(f"{code}\nvar Main = main\n")
            names.append(name)
    unformatted = subprocess.check_output(["gofmt", "-l", "listings"], cwd=module, text=True)
    assert not unformatted
    imports = "\n".join(f'"{MODULE}/listings/{name}"' for name in names)
    table = ", ".join(f'"{name}": {name}.Main' for name in names)
    (module / "main.go").write_text(DISPATCHER.format(imports=imports, programs=table))
    build = [ROOT / "scripts/go.sh", "build", "-ldflags=-w", "-o", "programs", "."]
    subprocess.run(build, cwd=module, check=True)
    return module / "programs"


@pytest.mark.timeout(PAGE_HANG_GUARD)
@pytest.mark.parametrize("guide", GUIDES)
async def test_listing(guide: str, program: str, programs: Path, tmp_path: Path) -> None:
    install(program, tmp_path)
    sections = "".join(filter(listings, re.split(r"^(?=## )", PAGES[guide], flags=re.M)))
    assert set(PYTHON_COMMAND.findall(sections)) == set(listings(sections))
    assert "```console\n$ " in sections, "the guide shows no output"
    for name in listings(sections):
        (tmp_path / name).symlink_to(programs)
    async with reader_in(tmp_path) as reader:
        await reader.follow(INDEX)
        await reader.follow(PYTHON_COMMAND.sub(r"./\1", sections))


@pytest.mark.parametrize("guide", GUIDES)
def test_the_site_shows_each_listing_in_a_tab(guide: str) -> None:
    shown = runpy.run_path(str(ROOT / "scripts/docs.py"))["with_tabs"](PAGES[guide])
    count = len(listings(PAGES[guide]))
    assert shown.count('=== "Python"\n\n    ```python\n') == count
    assert shown.count('=== "Go"\n\n    ```go\n') == count


def test_each_guide_to_messages_calls_and_steps_has_a_listing() -> None:
    section = INDEX.partition("\n## Messages\n")[2].partition("\n## ")[0]
    messages = re.findall(r"^- \[.+?\]\(\w+/([\w-]+)\.md\)", section, re.M)
    assert "delivery" in messages
    assert [guide for guide in [*messages, "calls", "resumable"] if guide not in GUIDES] == []
