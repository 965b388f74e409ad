"""The steps of docs/tutorial.md, typed into two shells."""

import re
from pathlib import Path

import pytest

from gateway import ROOT
from shell import free_address, install, lines, terminal

PAGE = (ROOT / "docs/tutorial.md").read_text()
STEPS = PAGE.partition("\n## ")[2]  # The test's environment replaces the installation.

# The frameworks start slowly, so frameworks/test_application.py plays this section.
APPLICATION = re.search(r"## An application\n.*?(?=\n## )", STEPS, re.DOTALL)[0]
BASICS = STEPS.replace(APPLICATION, "")

# An agent stops after its first word while the file `hold` exists, so no crash comes too late.
PAUSE = "await asyncio.sleep(1)"
HOLD = "while os.path.exists('hold'): await asyncio.sleep(0.01)"

# The test starts no containers. Like them, this gateway has the new key and creates no workspace.
COMPOSE = "docker compose up --wait"
STACK = """scripts/secrets.sh deploy/secrets &&
    { AETHER_JWT_KEY_FILE=deploy/secrets/signing.hs256 AETHER_WORKSPACES_AUTO_CREATE=false \\
    bin/gateway dev --data-dir stack & }"""


def blocks(language: str, text: str = STEPS) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", text, re.DOTALL)


@pytest.fixture
def checkout(program: str, tmp_path: Path) -> Path:
    """A directory with the built gateway, the Python SDK and the tutorial's files."""
    install(program, tmp_path)
    (tmp_path / "scripts").symlink_to(ROOT / "scripts")
    assert PAUSE in STEPS
    assert COMPOSE in STEPS
    for name, code in zip(re.findall(r" as `(\w+\.py)`", STEPS), blocks("python"), strict=True):
        (tmp_path / name).write_text("import os\n" + code.replace(PAUSE, HOLD))
    return tmp_path


async def test_tutorial(checkout: Path) -> None:
    addr = free_address()
    scripts = iter(blocks("sh", BASICS))
    sessions = iter(blocks("console", BASICS))
    hold = checkout / "hold"

    async with terminal(checkout, addr) as first, terminal(checkout, addr) as second:

        async def run(script: str) -> None:
            first.type(script)
            await first.wait()
            if "gateway dev" in script:
                await first.wait("ready grpc=")

        async def ask(crash: str = "") -> None:
            session = next(sessions)
            if crash:
                hold.touch()
            second.type("".join(re.findall(r"^\$ (.*\n)", session, re.M)))
            if crash:
                await second.wait("Dear")
                await run(crash)
                hold.unlink()
            assert lines(await second.wait()) == [s for s in lines(session) if s[0] != "$"]

        await run(next(scripts))  # the gateway
        await run(next(scripts))  # the writer
        await ask()
        await ask(crash=next(scripts))  # of the gateway
        await ask(crash=next(scripts))  # of the writer
        await run(next(scripts))  # the mailer
        await ask()
        await run(next(scripts))  # the second replica
        await ask()
        await run(next(scripts))  # the stop
        await run(next(scripts).replace(COMPOSE, STACK))
        await run(next(scripts))  # the operator's commands
        await ask()

    assert [*scripts, *sessions] == []
