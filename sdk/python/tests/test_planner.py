"""The example of docs/build/resumable.md, typed into two shells."""

import re
from pathlib import Path

from gateway import ROOT
from shell import free_address, install, lines, terminal

PAGE = (ROOT / "docs/build/resumable.md").read_text()


def blocks(language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)


async def test_planner(program: str, tmp_path: Path) -> None:
    install(program, tmp_path)
    for name, code in zip(re.findall(r" as `(\w+\.py)`", PAGE), blocks("python"), strict=True):
        (tmp_path / name).write_text(code)
    addr, (gateway, agents), (session,) = free_address(), blocks("sh"), blocks("console")
    command, *output = lines(session)

    async with terminal(tmp_path, addr) as first, terminal(tmp_path, addr) as second:
        first.type(gateway)
        await first.wait("ready grpc=")
        first.type(agents)
        await first.wait()
        second.type(f"{command.removeprefix('$ ')}\n")
        assert lines(await second.wait()) == output
        first.type("kill $planner $researcher; wait $planner $researcher\n")
        assert (await first.wait()).count("mailed: Our sale") == 1
