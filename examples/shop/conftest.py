"""Runs a copy of the shop as in production, with its own data, ports and companies."""

import contextlib
import json
import os
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

import pytest
import yaml

import store

pytest_plugins = ["aether.testing"]

SETTINGS = """
companies.acme = {name = "Acme", managers = ["acme/maria"]}
companies.globex = {name = "Globex", managers = ["globex/gus"]}
budget = {per_request = 10_000, per_day = 10_000}
"""


class Person:
    """Signs in at the backend, and then uses the gateway's HTTP API with its token."""

    def __init__(self, shop: str, user: str, password: str | None = None) -> None:
        self._http = build_opener(ProxyHandler({}), HTTPCookieProcessor())
        self.headers = {"Content-Type": "application/json"}
        if password is None:
            password = store.new_password(user)
        self.request(f"{shop}/api/sign-in", user=user, password=password)
        account = self.request(f"{shop}/api/session")["account"]
        self.headers["Authorization"] = f"Bearer {account['token']}"
        self.gateway_url = account["url"]

    def request(self, url: str, **body: str) -> Any:
        data = json.dumps(body).encode() if body else None
        with self._http.open(Request(url, data, self.headers), timeout=180) as response:
            return json.loads(response.read() or "null")

    def api(self, path: str, **body: str) -> Any:
        return self.request(f"{self.gateway_url}/v1/ws/shop/{path}", **body)

    def say(self, text: str, to: str = "assistant") -> Any:
        """Returns the call when it has ended or asks."""
        return self.api("calls?wait=120", to=to, text=text, context_id="test")

    def inbox(self) -> list[Any]:
        return self.api("questions")["questions"]


def copy_project(directory: Path) -> None:
    for source in Path().glob("*.py"):
        shutil.copy(source, directory)
    (directory / "shop.toml").write_text(SETTINGS)
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    # The copy takes no key that could lead to the real shop's data.
    real = yaml.safe_load(Path("gateway.yaml").read_bytes())
    config = {key: real[key] for key in ("auth", "hooks", "triggers")}
    config |= {"data_dir": "data", "jwt": {"key_file": "secrets/signing.hs256"}}
    config |= {"grpc_addr": "127.0.0.1:0", "http_addr": address, "ops_addr": "off"}
    config |= {"http": {"public_url": f"http://{address}"}}
    (directory / "gateway.yaml").write_text(yaml.safe_dump(config))


@pytest.fixture(scope="session")
def shop(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yields the backend's URL. The copy gets no API key, so it uses the scripted model."""
    directory = tmp_path_factory.mktemp("shop")
    copy_project(directory)
    command, env = [sys.executable, "run.py"], {"PATH": os.environ["PATH"], "PORT": "0"}
    with (
        contextlib.chdir(directory),
        subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as process,
    ):
        try:
            yield next(line.split()[-1] for line in process.stdout if "The shop is at" in line)
        finally:
            process.terminate()
            process.communicate()
