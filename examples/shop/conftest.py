"""Runs a copy of the app as in production, with its own data, ports and companies."""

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

# The budget is small, so that a test can use it up. Give each of your tests its own person.
SETTINGS = """
companies.acme = {name = "Acme", managers = ["acme/maria"]}
companies.globex = {name = "Globex", managers = ["globex/gus"]}
budget = {per_request = 1000, per_day = 1000}
"""


class Person:
    """Signs in at the backend, and then uses the gateway's HTTP API with its token."""

    def __init__(self, app: str, user: str, password: str | None = None) -> None:
        self._http = build_opener(ProxyHandler({}), HTTPCookieProcessor())
        self.headers = {"Content-Type": "application/json"}
        if password is None:
            password = store.new_password(user)
        self.request(f"{app}/api/sign-in", user=user, password=password)
        account = self.request(f"{app}/api/session")["account"]
        self.headers["Authorization"] = f"Bearer {account['token']}"
        self.gateway_url = account["url"]

    def request(self, url: str, **body: str) -> Any:
        data = json.dumps(body).encode() if body else None
        with self._http.open(Request(url, data, self.headers), timeout=180) as response:
            return json.loads(response.read() or "null")

    def api(self, path: str, **body: str) -> Any:
        return self.request(f"{self.gateway_url}/v1/ws/app/{path}", **body)

    def post(self, path: str) -> Any:
        """Makes a request that has no body."""
        request = Request(f"{self.gateway_url}/v1/ws/app/{path}", b"", self.headers)
        with self._http.open(request, timeout=180) as response:
            return json.load(response)

    def say(self, text: str, to: str = "assistant") -> Any:
        """Returns the call when it has ended or asks."""
        return self.api("calls?wait=120", to=to, text=text, context_id="test")

    def inbox(self) -> list[Any]:
        return self.api("questions")["questions"]


def copy_project(directory: Path) -> None:
    for source in Path().glob("*.py"):
        shutil.copy(source, directory)
    (directory / "companies.toml").write_text(SETTINGS)
    # An empty value must mean the default.
    (directory / ".env").write_text("MODEL=\nOPENAI_BASE_URL=\nWEB_CONCURRENCY=\n")
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    # The copy takes no key that could lead to the real app's data.
    real = yaml.safe_load(Path("gateway.yaml").read_bytes())
    config = {key: real[key] for key in ("auth", "workspaces", "hooks", "triggers") if key in real}
    config |= {"data_dir": "data", "jwt": {"key_file": "secrets/signing.hs256"}}
    config |= {"grpc_addr": "127.0.0.1:0", "http_addr": address, "ops_addr": "off"}
    config |= {"http": {"public_url": f"http://{address}"}}
    (directory / "gateway.yaml").write_text(yaml.safe_dump(config))


@pytest.fixture(scope="session")
def app(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yields the backend's URL. The copy gets no API key, so it uses the scripted model."""
    directory = tmp_path_factory.mktemp("app")
    copy_project(directory)
    command, env = [sys.executable, "run.py"], {"PATH": os.environ["PATH"], "PORT": "0"}
    with (
        contextlib.chdir(directory),
        subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as process,
    ):
        try:
            yield next(line.split()[-1] for line in process.stdout if "The app is at" in line)
        finally:
            process.terminate()
            process.communicate()
