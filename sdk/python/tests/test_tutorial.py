"""The steps of docs/tutorial.md, typed into two shells."""

import re
from pathlib import Path

import pytest

from gateway import ROOT
from page import PAGE_HANG_GUARD, Reader, parse, reader_in
from shell import install, lines

PAGE = (ROOT / "docs/tutorial.md").read_text()
SECTIONS = dict(section.split("\n", 1) for section in PAGE.split("\n## ")[1:])

# An agent stops after its first word while the file `hold` exists, so no crash comes too late.
PAUSE = "await asyncio.sleep(1)"
HOLD = "while __import__('os').path.exists('hold'): await asyncio.sleep(0.01)"

# The test starts no containers. Like them, this gateway has the new key and creates no workspace.
COMPOSE = "docker compose up --wait"
STACK = """scripts/secrets.sh deploy/secrets &&
    { AETHER_JWT_KEY_FILE=deploy/secrets/signing.hs256 AETHER_WORKSPACES_AUTO_CREATE=false \\
    bin/gateway dev --data-dir stack & }"""
EXEC = re.compile(r"docker compose exec (-T )?gateway-1 /gateway")
IN_STACK = f"""env -u AETHER_TOKEN AETHER_CONFIG='{ROOT}/deploy/gateway/gateway.yaml' \
    AETHER_JWT_KEY_FILE=deploy/secrets/signing.hs256 bin/gateway"""


async def crash_during_the_answer(reader: Reader, section: str) -> None:
    crash, session = parse(section)
    command, *output = lines(session.code)
    hold = reader.directory / "hold"
    hold.touch()
    reader.second.type(f"{command.removeprefix('$ ')}\n")
    await reader.second.wait("Dear")
    await reader.run(crash.code)
    hold.unlink()
    assert lines(await reader.second.wait()) == output


@pytest.mark.timeout(PAGE_HANG_GUARD)
async def test_tutorial(program: str, tmp_path: Path) -> None:
    install(program, tmp_path)
    (tmp_path / "scripts").symlink_to(ROOT / "scripts")
    assert PAUSE in PAGE
    assert COMPOSE in PAGE

    async with reader_in(tmp_path) as reader:
        for title, section in SECTIONS.items():
            if title == "An application":
                continue  # The frameworks start slowly, so frameworks/test_application.py plays it.
            if title == "A crash of the gateway":
                await crash_during_the_answer(reader, section)
            else:
                local = EXEC.sub(IN_STACK, section)
                await reader.follow(local.replace(PAUSE, HOLD).replace(COMPOSE, STACK))
                await reader.repeat(local, saved_in=PAGE.replace(PAUSE, HOLD))
