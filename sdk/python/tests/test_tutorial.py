"""The steps of docs/tutorial.md, typed into two shells."""

import asyncio
import contextlib
import os
import re
import signal
import socket
import sys
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from gateway import ROOT, clean_environment

PAGE = (ROOT / "docs/tutorial.md").read_text()
STEPS = PAGE.partition("\n## ")[2]  # The test's environment replaces the installation.
DONE = "end of the commands"

# An agent stops after its first word while the file `hold` exists, so no crash comes too late.
PAUSE = "await asyncio.sleep(1)"
HOLD = "while os.path.exists('hold'): await asyncio.sleep(0.01)"

# The test starts no containers. Like them, this gateway has the new key and creates no workspace.
COMPOSE = "docker compose up --build --wait"
STACK = """{ AETHER_JWT_KEY_FILE=deploy/secrets/signing.hs256 AETHER_WORKSPACES_AUTO_CREATE=false \\
    bin/gateway dev --data-dir stack & }"""


def blocks(language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", STEPS, re.DOTALL)


def lines(text: str) -> list[str]:
    return [line.rstrip() for line in text.splitlines()]


class Terminal:
    def __init__(self, shell: asyncio.subprocess.Process) -> None:
        self._shell = shell
        self._output = ""

    def type(self, commands: str) -> None:
        self._output = ""
        self._shell.stdin.write(f"{commands}echo '{DONE}'\n".encode())

    async def wait(self, text: str = DONE) -> str:
        """Waits until the last commands have printed a text, and returns the output before it."""
        while text not in self._output:
            data = await self._shell.stdout.read(4096)
            assert data, self._output
            self._output += data.decode()
        return self._output.partition(text)[0]


@pytest.fixture
def checkout(program: str, tmp_path: Path) -> Path:
    """A directory with the built gateway, the Python SDK and the tutorial's files."""
    for name, target in {"bin/gateway": program, ".venv/bin/python": sys.executable}.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(f'#!/bin/sh\nexec "{target}" "$@"\n')
        (tmp_path / name).chmod(0o700)
    (tmp_path / "scripts").symlink_to(ROOT / "scripts")
    assert PAUSE in STEPS
    assert COMPOSE in STEPS
    for name, code in zip(re.findall(r" as `(\w+\.py)`", STEPS), blocks("python"), strict=True):
        (tmp_path / name).write_text("import os\n" + code.replace(PAUSE, HOLD))
    return tmp_path


@contextlib.asynccontextmanager
async def terminal(directory: Path, addr: str) -> AsyncIterator[Terminal]:
    shell = await asyncio.create_subprocess_exec(
        "bash",
        cwd=directory,
        env=clean_environment(
            AETHER_ADDR=addr,
            AETHER_GRPC_ADDR=addr,
            AETHER_HTTP_ADDR="127.0.0.1:0",
            PYTHONPATH=str(ROOT / "sdk/python/src"),
        ),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        start_new_session=True,
    )
    try:
        yield Terminal(shell)
    finally:
        os.killpg(shell.pid, signal.SIGKILL)
        await shell.communicate(b"")


async def test_tutorial(checkout: Path) -> None:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        addr = f"127.0.0.1:{probe.getsockname()[1]}"
    scripts = iter(blocks("sh"))
    sessions = iter(blocks("console"))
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
