"""The example of each guide that links to "Running the examples" in docs/README.md."""

from pathlib import Path

import pytest

from gateway import ROOT
from page import PAGE_HANG_GUARD, parse, reader_in
from shell import install, install_go_module, install_node_modules

INDEX = (ROOT / "docs/README.md").read_text()
# This last section of a guide starts a gateway of its own.
TRACING = "\n## Prompts and costs\n"
GUIDES = {
    guide.stem: guide.read_text().partition(TRACING)[0]
    for guide in sorted(ROOT.glob("docs/*/*.md"))
    if "[Start a gateway](../README.md#running-the-examples)" in guide.read_text()
}
# The sections before this one are about the project of `gateway new`.
GUIDES["chat"] = GUIDES["chat"].partition("\n## Choosing approvers with a function\n")[2]
# test/protocols/a2a/demonstration_test.go runs the script before this section.
GUIDES["join"] = GUIDES["join"].partition("\n## HTTP proxy\n")[2]


# The code blocks that `Reader` does not run: their number, and the test that does.
RUN_ELSEWHERE = {
    "build/browsers.md": (3, "web/sdk/test/snippets.test.ts"),
    "build/changing-code.md": (1, "sdk/python/tests/test_docs.py"),
    "build/chat.md": (7, "test/packages/guides_test.go"),
    "build/conversations.md": (1, "sdk/python/tests/test_docs.py"),
    "build/frameworks.md": (5, "sdk/python/tests/stories/test_guide_excerpts.py"),
    "build/langgraph.md": (1, "sdk/python/tests/stories/test_guide_excerpts.py"),
    "build/openai-agents.md": (1, "sdk/python/tests/stories/test_guide_excerpts.py"),
    "build/python.md": (7, "sdk/python/tests/test_docs.py"),
    "build/recipes.md": (9, "sdk/python/tests/test_recipes.py"),
    "build/resumable.md": (4, "sdk/python/tests/stories/test_guide_excerpts.py"),  # And test_docs.
    "build/sdk-go.md": (7, "docs/sdkgo_test.go"),
    "build/state.md": (7, "docs/state_test.go"),
    "build/tasks.md": (2, "test/packages/outbox_test.go"),
    "build/testing.md": (1, "docs/application_test.go"),
    "build/tokens.md": (1, "docs/application_test.go"),
    "build/typescript.md": (4, "web/sdk/test/snippets.test.ts"),  # The worker: readme.test.ts.
    "integrate/a2a.md": (1, "test/protocols/a2a/guide_test.go"),
    "integrate/grpc.md": (9, "test/protocols/grpc/examples_test.go"),
}
# The same for the programs of the reference pages.
PROGRAMS = ("go", "js", "python", "ts", "tsx")
REFERENCE = {"protocol.md": (1, "docs/python_test.go")}


def test_each_example_runs() -> None:
    assert "calls" in GUIDES
    left_out = {}
    for guide in [*ROOT.glob("docs/build/*.md"), *ROOT.glob("docs/integrate/*.md")]:
        code = [block for block in parse(guide.read_text()) if block.is_code]
        code = [block for block in code if not block.go_program]
        count = sum(guide.stem not in GUIDES or not block.is_followed for block in code)
        if count:
            left_out[f"{guide.parent.name}/{guide.name}"] = count
    assert left_out == {guide: count for guide, (count, _) in RUN_ELSEWHERE.items()}
    for guide, (_, test) in RUN_ELSEWHERE.items():
        assert Path(guide).name in (ROOT / test).read_text()


@pytest.mark.timeout(PAGE_HANG_GUARD)
@pytest.mark.parametrize("guide", GUIDES)
async def test_example(guide: str, program: str, tmp_path: Path) -> None:
    page = GUIDES[guide]
    assert "```console\n$ " in page, "the guide shows no output"
    install(program, tmp_path)
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    if "npm ci" in page:
        install_node_modules(tmp_path)
    if "go build -o" in page:
        install_go_module(tmp_path)
    async with reader_in(tmp_path) as reader:
        await reader.follow(INDEX)
        await reader.follow(page)
        # An operator's procedure changes and counts the data of all users.
        if not (ROOT / "docs/operate" / f"{guide}.md").exists():
            await reader.repeat(page)


def test_each_program_of_the_reference_runs() -> None:
    counts = {
        page.name: sum(block.language in PROGRAMS for block in parse(page.read_text()))
        for page in ROOT.glob("docs/reference/*.md")
    }
    expected = {page: count for page, (count, _) in REFERENCE.items()}
    assert {page: count for page, count in counts.items() if count} == expected
    for page, (_, test) in REFERENCE.items():
        assert page in (ROOT / test).read_text()


@pytest.mark.timeout(PAGE_HANG_GUARD)
async def test_tracing(program: str, tmp_path: Path) -> None:
    install(program, tmp_path)
    pip = ".venv/bin/python -m pip install --quiet --no-deps --no-compile --target packages"
    async with reader_in(tmp_path) as reader:
        await reader.run(f"{pip} -r '{ROOT}/tools/python-tracing.txt' || exit\n")
        await reader.run('export PYTHONPATH="$PYTHONPATH:$PWD/packages"\n')
        await reader.follow((ROOT / "docs/operate/monitoring.md").read_text().split(TRACING)[1])
