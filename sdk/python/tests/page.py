"""Follows a page of the manual as its reader would, and checks the output that the page shows.

- A code block whose paragraph says "save ... as `NAME`" becomes that file.
- A `sh` block with `bin/gateway`, `.venv/bin/python`, `node` or `kill` runs in the first terminal.
- A `yaml` block that is not saved must be a valid configuration of the gateway.
- The `$` lines of a `console` block run in the second, and must print the other lines.
  There, `…` stands for any text within a line, and a UUID for the real one, also in later commands.
  The columns of a table may have other widths.
- The default HTTP address stands for that of the gateway that an earlier page has started.
- The port 8000 stands for a free one, on which the page may start a server.

A second user then repeats the page in a third terminal, with the programs that still run.
A listing in Go is an alternative to the one in Python before it; test_go_listings.py runs those.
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
# Commands and SDKs print these lines only if the gateway or the agent keeps them waiting.
WAITING_HINT = re.compile(
    r"^waiting for the gateway at "  # Each command that connects as a client.
    r"|^gateway: the call is queued;"  # `gateway call`.
    r"|call \S+ waits; check its address: "  # Python and TypeScript.
    r"|a call waits for its target; check the address"  # Go.
)
# `gateway connect` prints this to its standard error, and a waiting message may overtake it.
CONNECTED = "connected as "
# In seconds, for a whole page, which may compile a program or start a dozen one after another.
PAGE_HANG_GUARD = 600
GO_LISTING = re.compile(r'// After "go build (\w+)\.go", run \./\1 in place of "python \1\.py"\.\n')
DEFAULT_HTTP = "127.0.0.1:8080"
SECOND_USERS = {"alice": "bert", "ann": "eve"}
FIRST_USER = re.compile(rf"\b({'|'.join(SECOND_USERS)})\b")
# A block that replaces the running agent.
RESTART = re.compile(r"kill (-9 )?\$agent")
TEST_RUN = re.compile(r"pytest|--test")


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
    def go_program(self) -> str | None:
        """The program's name, if this is a complete listing in Go."""
        found = GO_LISTING.match(self.code)
        return found[1] if found and self.language == "go" else None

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
    """A reader with two terminals in one directory, and a third one for the second user."""

    def __init__(self, directory: Path, first: Terminal, second: Terminal, third: Terminal) -> None:
        self.directory = directory
        self.first = first
        self.second = second
        self._third = third
        self._real_ids: dict[str, str] = {}
        self._http = DEFAULT_HTTP
        self._own_port = free_address().rpartition(":")[2]

    def save_files(self, page: str) -> None:
        for block in parse(page):
            if block.file_name:
                (self.directory / block.file_name).write_text(block.code)

    async def follow(self, page: str) -> None:
        page = self._with_real_addresses(page)
        self.save_files(page)
        for block in parse(page):
            if block.language == "sh" and block.is_followed:
                await self.run(INSTALLATION.sub("", block.code))
            elif block.language == "console":
                await self.check(block.code)
            elif block.language == "yaml" and not block.file_name:
                (self.directory / "shown.yaml").write_text(block.code)
                await self.check("$ bin/gateway config check --mode dev shown.yaml; echo $?\n…\n0")

    async def repeat(self, page: str, *, saved_in: str = "") -> None:
        """Follows a page again as a second user, who must get the same output.

        `saved_in` is the text that has the page's files, if that is a longer one.
        """
        if not any(FIRST_USER.search(block.code) for block in parse(saved_in or page)):
            return
        files = self._with_real_addresses(saved_in or page)
        page = _for_second_user(self._with_real_addresses(page))
        for log in re.findall(r"^\$ cat (\S+)$", page, re.M):
            (self.directory / log).write_text("")
        self.save_files(_for_second_user(files))
        self._real_ids.clear()
        for block in parse(page):
            if block.language == "sh" and RESTART.search(block.code):
                await self.run(block.code)
            elif block.language == "console" and not TEST_RUN.search(block.code):
                await self.check(block.code, self._third)
        self.save_files(files)

    async def run(self, script: str) -> None:
        self.first.type(script)
        await self.first.wait()
        if "gateway dev" in script:
            ready = await self.first.match(r"ready grpc=\S+ http=(\S+)\s")
            self._http = ready[1]
            self.first.type(f"export AETHER_HTTP_ADDR={self._http}\n")  # For a restart.
            await self.first.wait()
        if "gateway join" in script:
            await self.first.wait("joined as")

    async def check(self, session: str, shell: Terminal | None = None) -> None:
        shell = shell or self.second
        for exchange in re.split(r"^\$ ", session, flags=re.M)[1:]:
            command, _, shown = exchange.partition("\n")
            shell.type(f"{{ {self._with_real_ids(command)}\n}} 2>&1\n")
            output = await shell.wait()
            kept = [line for line in lines(output) if not WAITING_HINT.search(line)]
            printed = "\n".join(sorted(kept, key=lambda line: not line.startswith(CONNECTED)))
            for example, real in zip(UUID.findall(shown), UUID.findall(printed), strict=False):
                self._real_ids.setdefault(example, real)
            pattern = re.escape(self._with_real_ids(shown).rstrip()).replace("…", ".*")
            pattern = re.sub(r"(\\ ){2,}", "  +", pattern)
            assert re.fullmatch(pattern, printed), f"$ {exchange}but it printed:\n{printed}"

    def _with_real_addresses(self, page: str) -> str:
        return re.sub(r"\b8000\b", self._own_port, page.replace(DEFAULT_HTTP, self._http))

    def _with_real_ids(self, text: str) -> str:
        return UUID.sub(lambda found: self._real_ids.get(found[0], found[0]), text)


def _for_second_user(text: str) -> str:
    return FIRST_USER.sub(lambda found: SECOND_USERS[found[0]], text)


@contextlib.asynccontextmanager
async def reader_in(directory: Path) -> AsyncIterator[Reader]:
    addr = free_address()
    async with contextlib.AsyncExitStack() as stack:
        terminals = [await stack.enter_async_context(terminal(directory, addr)) for _ in range(3)]
        yield Reader(directory, *terminals)
