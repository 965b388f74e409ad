"""Installs the SDK outside the checkout, and runs a call with it."""

import asyncio
import shutil
import subprocess
import sys
import zipfile

import pytest

from gateway import ROOT

SCRIPT = """
import importlib.metadata, importlib.resources, sys
import aether

with aether.blocking.connect(user=sys.argv[1]) as client:
    print(client.call(sys.argv[2], "installed").text())
print(aether.__file__)
print(importlib.resources.files("aether").joinpath("py.typed").is_file())
print(*(r for r in importlib.metadata.requires("aether-gateway") if "extra ==" not in r))
"""


def run(*command, cwd):
    subprocess.run(command, cwd=cwd, check=True)


@pytest.fixture(scope="module")
def sources(tmp_path_factory):
    """The arguments of `pip install`. The repository has the working tree's SDK."""
    repository, dist = tmp_path_factory.mktemp("repository"), tmp_path_factory.mktemp("dist")
    shutil.copytree(ROOT / "sdk/python", repository / "sdk/python")
    shutil.copy(ROOT / ".gitignore", repository)
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com"]
    for arguments in ("init -q", "add .", "commit -q --no-gpg-sign --no-verify -m test"):
        run(*git, *arguments.split(), cwd=repository)
    run(sys.executable, "-m", "hatchling", "build", "-d", dist, cwd=ROOT / "sdk/python")
    return {
        "wheel": next(dist.glob("aether_gateway-*-py3-none-any.whl")),
        "sdist": next(dist.glob("aether_gateway-*.tar.gz")),
        "git": f"git+{repository.as_uri()}#subdirectory=sdk/python",
    }


@pytest.mark.parametrize("source", ["wheel", "sdist", "git"])
async def test_installed_sdk_runs_a_call(world, sources, source, tmp_path):
    # The environment of the tests has the dependencies, so that pip needs no network.
    offline = ["--no-index", "--no-deps", "--no-build-isolation", "--no-cache-dir", "--no-compile"]
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
    await asyncio.to_thread(run, *pip, *offline, "--target", "site", sources[source], cwd=tmp_path)
    agent, user = await world.agent(), world.user_options()
    agent.serve(lambda call: call.text.upper())
    script = await world.python(
        "-c",
        SCRIPT,
        user["user"],
        agent.address,
        path=tmp_path / "site",
        AETHER_TOKEN=user["token"],
    )
    answer, location, typed, requirements = (await script.communicate())[0].decode().splitlines()
    assert (answer, typed) == ("INSTALLED", "True")
    assert location == str(tmp_path / "site/aether/__init__.py")
    assert [r.partition(">")[0] for r in requirements.split()] == [
        "grpcio",
        "protobuf",
        "pydantic",
        "tzdata",
        "webencodings",
    ]


@pytest.mark.parametrize("extra", ["langgraph", "openai_agents", "pydantic_ai"])
def test_adapter_imports_with_its_extra_and_names_it_otherwise(sources, extra, tmp_path):
    pip = [sys.executable, "-m", "pip", "install", "--disable-pip-version-check", "--no-index"]
    plan = subprocess.check_output(
        [*pip, "--dry-run", f"{sources['wheel']}[{extra.replace('_', '-')}]"], text=True
    )
    assert f"already satisfied: {extra.replace('_', '-')}" in plan
    zipfile.ZipFile(sources["wheel"]).extractall(tmp_path)
    run(sys.executable, "-c", f"from aether.{extra} import run, serve, tool", cwd=tmp_path)
    # Debian's Python has only the dependencies of the core.
    bare = ["/usr/bin/python3", "-sc", f"import aether; print('core'); aether.{extra}.run"]
    result = subprocess.run(bare, cwd=tmp_path, capture_output=True, text=True)
    assert result.stdout == "core\n"
    assert f"aether-gateway[{extra.replace('_', '-')}]" in result.stderr
