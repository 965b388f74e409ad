"""The application of docs/tutorial.md, typed into two shells."""

from gateway import ROOT
from shell import free_address, lines, terminal
from test_tutorial import APPLICATION, blocks, checkout

__all__ = ["checkout"]


def test_tutorial_prints_the_example():
    for name, code in zip(("researcher", "planner"), blocks("python", APPLICATION), strict=True):
        example = (ROOT / f"examples/assistant/{name}.py").read_text()
        assert code.split() == example.partition("\n")[2].split()


async def test_tutorial_application(checkout):
    (checkout / "examples").symlink_to(ROOT / "examples")
    addr, port = free_address(), free_address().partition(":")[2]
    model, agents, stop = blocks("sh", APPLICATION.replace("8100", port))
    installation, _, model = model.partition("\n")
    assert "pip install" in installation  # The test's environment replaces it.
    session = [lines(blocks("console")[0])[0], *lines(*blocks("console", APPLICATION))]

    async with terminal(checkout, addr) as first, terminal(checkout, addr) as second:
        first.type(blocks("sh")[0])
        await first.wait()
        await first.wait("ready grpc=")
        first.type(
            f"export no_proxy='*'\n{model}until [ -s model.log ]; do sleep 0.1; done\n{agents}"
        )
        await first.wait()
        second.type("".join(f"{line[2:]}\n" for line in session if line.startswith("$")))
        assert lines(await second.wait()) == [s for s in session if not s.startswith("$")]
        first.type(stop)
        await first.wait()
