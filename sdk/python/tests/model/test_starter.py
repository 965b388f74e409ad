"""Runs the project of `gateway new` on a real model, for test/browser/scenarios/outage.mjs."""

import os
import subprocess
import sysconfig
import venv
from collections.abc import Iterator
from pathlib import Path

import pytest
from model_server import ModelServer

from gateway import ROOT
from shell import free_address

BROWSER = ROOT / "test/browser"
# The shop rejects a second refund, which would hide a second run of the tool.
RECORD_REFUNDS = """
def change_status(number, old, new, change=change_status):
    with open("data/refunds", "a") as file:
        print(number, file=file)
    return change(number, old, new)
"""


@pytest.fixture
def project(program: str, tmp_path: Path) -> Path:
    """Writes the project, and gives it the checkout's packages in place of `make install`."""
    directory = tmp_path / "project"
    subprocess.run([program, "new", directory], check=True)
    venv.create(directory / ".venv", symlinks=True)
    (directory / ".venv/bin/gateway").symlink_to(Path(program).resolve())
    [packages] = directory.glob(".venv/lib/*/site-packages")
    borrowed = f"{ROOT}/sdk/python/src\n{sysconfig.get_path('purelib')}\n"
    (packages / "borrowed.pth").write_text(borrowed)
    subprocess.run([ROOT / "scripts/npm.sh"], check=True)
    subprocess.run(["node", "harness/bundle.mjs", tmp_path], cwd=BROWSER, check=True)
    (tmp_path / "shop").rename(directory / "build")
    with (directory / "orders.py").open("a") as orders:
        orders.write(RECORD_REFUNDS)
    return directory


@pytest.fixture
def urls(project: Path, model_server: ModelServer) -> Iterator[dict[str, str]]:
    """Runs the demo with the README's settings for llama.cpp, and with an empty API key."""
    settings = f"OPENAI_BASE_URL={model_server.url}\nMODEL=openai-chat:local\nOPENAI_API_KEY=\n"
    (project / ".env").write_text(settings)
    address = free_address()
    env = {"PATH": os.environ["PATH"], "PORT": "0", "AETHER_HTTP_ADDR": address}
    env |= {"AETHER_GRPC_ADDR": "127.0.0.1:0", "AETHER_OPS_ADDR": "off"}
    command = [str(project / ".venv/bin/python"), "run.py", "--demo"]
    with subprocess.Popen(command, cwd=project, env=env, stdout=subprocess.PIPE, text=True) as app:
        try:
            assert app.stdout
            page = next(line.split()[-1] for line in app.stdout if "The app is at" in line)
            yield {"SHOP": page, "GATEWAY_URL": f"http://{address}"}
        finally:
            app.terminate()
            app.communicate()


def test_the_page_outlasts_failures_of_the_model(
    project: Path, urls: dict[str, str], model_server: ModelServer, tmp_path: Path
) -> None:
    env = os.environ | urls | {"PATIENCE": "200000", "SHOTS": str(tmp_path)}
    env["REFUNDS"] = str(project / "data/refunds")
    command, pipe = ["node", "scenarios/outage.mjs"], subprocess.PIPE
    with subprocess.Popen(
        command, cwd=BROWSER, env=env, stdin=pipe, stdout=pipe, text=True
    ) as node:
        try:
            for line in node.stdout or ():
                print(line, end="")
                if line.startswith("model: "):
                    getattr(model_server, line.split()[1])()
                    print("done", file=node.stdin, flush=True)
            assert node.wait() == 0
        finally:
            node.terminate()
