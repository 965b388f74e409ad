"""Follows docs/operate/one-server.md in a temporary directory, without changing the machine."""

import base64
import hmac
import json
import re
import shutil
import time
from pathlib import Path

from gateway import ROOT
from page import parse
from shell import free_address, install, terminal

AGENT = """
import aether

async def greet(call):
    return f"{call.text} from production."

aether.run(greet)
"""
# `systemctl enable --now UNIT` runs the unit's command in its directory and with its variables.
STAND_INS = """
set -e
PATH=/usr/local/bin:$PATH
for program in apt-get useradd chown certbot nginx; do eval "$program() { :; }"; done
runuser() { "${@:4}"; }
setting() { sed -n "s/%i/${unit#*@}/g; s/^$1=-*//p" "/etc/systemd/system/${unit/@*/@}.service"; }
systemctl() {
    unit=$3
    variables=$(cat "$(setting EnvironmentFile)" 2> /dev/null || true)
    (cd "$(setting WorkingDirectory)/" && env -u AETHER_TOKEN $variables $(setting ExecStart)) &
}
"""


def signed(claims: dict[str, object], secret: bytes) -> str:
    def encode(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    body = b".".join(encode(json.dumps(part).encode()) for part in ({"alg": "HS256"}, claims))
    return (body + b"." + encode(hmac.digest(secret, body, "sha256"))).decode()


async def test_launch(program: str, tmp_path: Path) -> None:
    http = free_address()

    def local(text: str) -> str:
        text = re.sub(r"/(etc|srv|usr/local|var/lib)/", rf"{tmp_path}\g<0>", text)
        return text.replace("https://agents.example.com", f"http://{http}")

    project, units = tmp_path / "srv/shop", tmp_path / "etc/systemd/system"
    for directory in project, units, tmp_path / "usr/local/bin":
        directory.mkdir(parents=True)
    install(program, project)
    shutil.move(project / "bin/gateway", project / ".venv/bin")
    (project / "assistant.py").write_text(AGENT)
    unit = ROOT / "deploy/systemd/aether-gateway.service"
    (project / unit.name).write_text(local(unit.read_text()))

    blocks = parse(local((ROOT / "docs/operate/one-server.md").read_text()))
    by_language = {block.language: block.code for block in blocks}
    (units / "shop@.service").write_text(by_language["ini"])
    commands = "".join(block.code for block in blocks if block.language == "sh")
    commands = re.sub(r".*pip install.*\n", "", commands)

    async with terminal(tmp_path, free_address()) as shell:
        ports = f"export AETHER_HTTP_ADDR={http} AETHER_OPS_ADDR={free_address()}\n"
        # The background programs would keep the output open after a command has failed.
        shell.type("trap 'kill 0' EXIT\n" + ports + local(STAND_INS) + commands)
        assert "Hello from production." in await shell.wait()
        assert list((tmp_path / "var/lib/aether").glob("*.tar.gz"))
        assert "--migrate" not in (units / unit.name).read_text()

        now = int(time.time())
        claims = json.loads(by_language["json"]) | {"iat": now, "exp": now + 3600}
        secret = (tmp_path / "var/lib/aether/prod/signing.hs256").read_bytes().strip()
        call = "gateway call --as us::alice::web --to tb::shop::assistant --text Welcome"
        shell.type(f"{call} --token {signed(claims, secret)}\n")
        assert "Welcome from production." in await shell.wait()
