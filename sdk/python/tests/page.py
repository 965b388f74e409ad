"""Follows a page of the manual as its reader would, and checks the output that the page shows.

- A code block whose paragraph says "save ... as `NAME`" becomes that file.
- A `sh` block with `bin/gateway`, `.venv/bin/python`, `node` or `kill` runs in the first terminal.
- A `yaml` block that is not saved must be a valid configuration of the gateway.
- The `$` lines of a `console` block run in the second, and must print the other lines.
  There, `…` stands for any text within a line, and a UUID for the real one, also in later commands.
  The columns of a table may have other widths.
- The default HTTP address stands for that of the gateway that an earlier page has started.
- The port 8000 stands for a free one, on which the page may start a server.
"""

import contextlib
import re
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

from shell import Terminal, free_address, lines, terminal

UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
RUNNABLE = re.compile(r"bin/gateway|\.venv/bin/python|\b(node|kill)\b")
# The test's environment has the packages.
INSTALLATION = re.compile(r"^.*(pip install|npm ci).*\n", re.M)
# Whether `gateway call` prints this line depends on how fast the agent starts.
QUEUED = "gateway: the call is queued;"
DEFAULT_HTTP = "127.0.0.1:8080"


@dataclass(frozen=True)
class Block:
    language: str
    code: str
    file_name: str | None

    @property
    def is_code(self) -> bool:
        """Whether it is more than a diagram, some output or an installation."""
        if self.language in ("mermaid", "text"):
            return False
        return bool(INSTALLATION.sub("", self.code).strip())

    @property
    def is_followed(self) -> bool:
        """Whether a `Reader` saves, runs or checks it."""
        if self.language == "sh":
            return bool(RUNNABLE.search(self.code))
        return bool(self.file_name) or self.language in ("console", "yaml")


def parse(page: str) -> list[Block]:
    blocks = []
    parts = re.split(r"^```(\w*)\n(.*?)^```$", page, flags=re.S | re.M)
    for prose, language, code in zip(parts[:-1:3], parts[1::3], parts[2::3], strict=True):
        paragraph = prose.strip().rpartition("\n\n")[2]
        saved = re.search(r"\b[Ss]ave\b.*?\sas\s`(\w+\.[\w.]+)`", paragraph, re.S)
        blocks.append(Block(language, code, saved[1] if saved else None))
    return blocks


class Reader:
    """A reader with two terminals in one directory."""

    def __init__(self, directory: Path, first: Terminal, second: Terminal) -> None:
        self.directory = directory
        self.first = first
        self.second = second
        self._real_ids: dict[str, str] = {}
        self._http = DEFAULT_HTTP
        self._own_port = free_address().rpartition(":")[2]

    def save_files(self, page: str) -> None:
        for block in parse(page):
            if block.file_name:
                (self.directory / block.file_name).write_text(block.code)

    async def follow(self, page: str) -> None:
        page = page.replace(DEFAULT_HTTP, self._http)
        page = re.sub(r"\b8000\b", self._own_port, page)
        self.save_files(page)
        for block in parse(page):
            if block.language == "sh" and block.is_followed:
                await self.run(INSTALLATION.sub("", block.code))
            elif block.language == "console":
                await self.check(block.code)
            elif block.language == "yaml" and not block.file_name:
                (self.directory / "shown.yaml").write_text(block.code)
                await self.check("$ bin/gateway config check --mode dev shown.yaml; echo $?\n…\n0")

    async def run(self, script: str) -> None:
        self.first.type(script)
        await self.first.wait()
        if "gateway dev" in script:
            ready = await self.first.match(r"ready grpc=\S+ http=(\S+)\s")
            self._http = ready[1]
        if "gateway join" in script:
            await self.first.wait("joined as")

    async def check(self, session: str) -> None:
        for exchange in re.split(r"^\$ ", session, flags=re.M)[1:]:
            command, _, shown = exchange.partition("\n")
            self.second.type(f"{{ {self._with_real_ids(command)}\n}} 2>&1\n")
            output = await self.second.wait()
            printed = "\n".join(line for line in lines(output) if not line.startswith(QUEUED))
            for example, real in zip(UUID.findall(shown), UUID.findall(printed), strict=False):
                self._real_ids.setdefault(example, real)
            pattern = re.escape(self._with_real_ids(shown).rstrip()).replace("…", ".*")
            pattern = re.sub(r"(\\ ){2,}", "  +", pattern)
            assert re.fullmatch(pattern, printed), f"$ {exchange}but it printed:\n{printed}"

    def _with_real_ids(self, text: str) -> str:
        return UUID.sub(lambda found: self._real_ids.get(found[0], found[0]), text)


@contextlib.asynccontextmanager
async def reader_in(directory: Path) -> AsyncIterator[Reader]:
    addr = free_address()
    async with terminal(directory, addr) as first, terminal(directory, addr) as second:
        yield Reader(directory, first, second)
