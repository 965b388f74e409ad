"""Shells into which a test types the commands of a page."""

import asyncio
import contextlib
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import AsyncIterator
from pathlib import Path

from gateway import ROOT, clean_environment

DONE = "end of the commands"


def install(program: str, directory: Path) -> None:
    """Gives a directory the built gateway and the Python SDK."""
    (directory / "bin").mkdir()
    (directory / "bin/gateway").symlink_to(Path(program).resolve())
    # Through a link, Python would not find its virtual environment.
    python = directory / ".venv/bin/python"
    python.parent.mkdir(parents=True)
    python.write_text(f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
    python.chmod(0o700)


def install_node_modules(directory: Path) -> None:
    """Gives a directory what `npm ci` gives the checkout.

    It compiles its own TypeScript SDK, because other tests rewrite web/sdk/dist meanwhile.
    """
    subprocess.run([ROOT / "scripts/npm.sh"], check=True)
    modules = directory / "node_modules"
    sdk = modules / "@aether-gateway/sdk"
    sdk.mkdir(parents=True)
    for package in (ROOT / "node_modules").iterdir():
        if package.name != sdk.parent.name:
            (modules / package.name).symlink_to(package)
    shutil.copy(ROOT / "web/sdk/package.json", sdk)
    sources = (ROOT / "web/sdk/src").rglob("*.ts")
    options = ["--target=es2022", "--log-level=error", f"--outdir={sdk}/dist/src"]
    subprocess.run([modules / ".bin/esbuild", *options, *sources], check=True)


def install_go_module(directory: Path) -> None:
    """Lets `go build` find the SDK in a directory."""
    for name in "go.mod", "go.sum", "client", "gen", "internal":
        (directory / name).symlink_to(ROOT / name)


def free_address() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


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
        found = await self.match(re.escape(text))
        return self._output[: found.start()]

    async def match(self, pattern: str) -> re.Match[str]:
        """Waits until the output of the last commands contains a pattern."""
        while not (found := re.search(pattern, self._output)):
            data = await self._shell.stdout.read(4096)
            assert data, self._output
            self._output += data.decode()
        return found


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
            # The configuration of scripts/go.sh, whose packages are already compiled.
            GOFLAGS="-trimpath -gcflags=all=-dwarf=false",
            CGO_ENABLED="0",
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
