"""The application of docs/tutorial.md, typed into two shells."""

import re

from gateway import ROOT
from page import parse, reader_in
from shell import free_address, install
from test_tutorial import PAGE, SECTIONS

APPLICATION = SECTIONS["An application"]


def test_tutorial_prints_the_example():
    programs = {block.file_name: block.code for block in parse(APPLICATION)}
    for name in ("researcher.py", "planner.py"):
        example = (ROOT / "examples/python" / name).read_text()
        assert programs[name].split() == example.partition("\n")[2].split()


async def test_tutorial_application(program, tmp_path):
    install(program, tmp_path)
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    port = free_address().partition(":")[2]
    model, _, agents = APPLICATION.replace("8100", port).partition("\n```\n")

    async with reader_in(tmp_path) as reader:
        # The earlier sections leave a gateway, their programs and alice's token.
        reader.save_files(PAGE)
        await reader.run("export no_proxy='*'; bin/gateway dev &\n")
        await reader.check(re.search(r"^\$ export AETHER_TOKEN=.*\n", PAGE, re.M)[0])

        await reader.follow(f"{model}\nuntil [ -s model.log ]; do sleep 0.1; done\n```\n")
        await reader.follow(agents)
