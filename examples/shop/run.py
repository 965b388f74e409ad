"""Runs the gateway, the agents and the backend. If one of them exits, it stops the others."""

import argparse
import base64
import contextlib
import os
import re
import secrets
import signal
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import dotenv
import yaml

import product
import settings

PYTHON = sys.executable
GATEWAY = str(Path(PYTHON).with_name("gateway"))
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

running = contextlib.ExitStack()


def start(*command: str, **options: Any) -> subprocess.Popen[str]:
    """The processes stop in reverse order, so the agents drain while the gateway still runs."""
    process = subprocess.Popen(command, text=True, start_new_session=True, **options)
    running.enter_context(process)
    running.callback(process.terminate)
    return process


def stop(*_: object) -> None:
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    sys.exit()


def create_secrets() -> None:
    Path("secrets").mkdir(exist_ok=True)
    for name in ("signing.hs256", "cookies", "hooks"):
        with contextlib.suppress(FileExistsError), Path("secrets", name).open("xb") as file:
            file.write(base64.b64encode(secrets.token_bytes(48)))


def public_url() -> str:
    try:
        return yaml.safe_load(Path("gateway.yaml").read_bytes())["http"]["public_url"]
    except (KeyError, TypeError):
        sys.exit("Set the section http in gateway.yaml, or start the demo with `make run`.")


def start_gateway() -> str:
    """Returns its local URL, and points the later commands at it."""
    os.environ["AETHER_CONFIG"] = "gateway.yaml"
    os.environ.pop("AETHER_TOKEN", None)  # Each command signs its own token.
    gateway = start(GATEWAY, "serve", "--migrate", stdout=subprocess.PIPE)
    ready = re.match(r"ready grpc=(\S+) http=(\S+)", gateway.stdout.readline())
    if not ready:
        sys.exit("The gateway did not start. Its settings and ports are in gateway.yaml.")
    os.environ["AETHER_ADDR"] = ready[1]
    # This fails after the first start, because the workspace then exists.
    subprocess.run([GATEWAY, "workspace", "create", settings.WORKSPACE], capture_output=True)
    return f"http://{ready[2]}"


def start_agents(*flags: str) -> None:
    limit = [GATEWAY, "agents", "limit", settings.ASSISTANT]
    limit += [f"--tokens-per-call={settings.BUDGET['per_request']}"]
    limit += [f"--tokens-per-caller-day={settings.BUDGET['per_day']}"]
    result = subprocess.run(limit, capture_output=True, text=True)
    if result.returncode != 0:
        sys.exit(result.stderr)

    connectors = []
    for company, details in settings.COMPANIES.items():
        join = [GATEWAY, "join", "--as", settings.tools_address(company), "--mcp-stdio"]
        join += ["--shared"]  # one process for all users, so tools.py keeps no data in memory
        approvers = ",".join(details["managers"])
        join += ["--tool-timeout=2m"]  # a tool that hangs would otherwise hold up its chat
        for tool in product.NEEDS_APPROVAL:
            join += [f"--approve={tool}={approvers}", "--self-approval=deny"]
        join += ["--", PYTHON, "tools.py", company]
        connectors.append(start(*join, stdout=subprocess.PIPE))
    launch = [GATEWAY, "run", *flags]
    for name in product.INTERNAL_AGENTS:
        start(*launch, "--as", f"tb::{settings.WORKSPACE}::{name}", "--", PYTHON, f"{name}.py")
    start(*launch, "--as", settings.ASSISTANT, "--replicas=1..2", "--", PYTHON, "assistant.py")
    if not all(connector.stdout.readline() for connector in connectors):
        sys.exit("A tool server did not join. Check tools.py, product.py and companies.toml.")


def main(demo: bool) -> None:
    for name, value in dotenv.dotenv_values(".env", encoding="utf-8-sig").items():
        if value and not os.environ.get(name):  # An empty value means the default.
            os.environ[name] = value
    os.umask(0o077)
    create_secrets()
    try:
        listener = socket.create_server(("127.0.0.1", int(os.environ.get("PORT") or 8000)))
    except OSError as error:
        sys.exit(f"{error.strerror}. Choose another port with the variable PORT.")
    port = listener.getsockname()[1]

    if demo:
        os.environ["AETHER_HTTP_CORS_ORIGINS"] = f"http://127.0.0.1:{port},http://localhost:{port}"
        os.environ.setdefault("AETHER_LOG_LEVEL", "warn")
        os.environ.update(APP_MODE="demo", APP_GATEWAY_URL=start_gateway())
        start_agents("--watch")
    else:
        os.environ.update(APP_MODE="production", APP_GATEWAY_URL=public_url())
        start_gateway()
        start_agents()
    backend = [PYTHON, "-m", "uvicorn", "backend:app", "--log-level=warning"]
    start(*backend, f"--fd={listener.fileno()}", pass_fds=[listener.fileno()])

    print(f"\nThe app is at http://127.0.0.1:{port}\n", flush=True)
    os.wait()
    sys.exit("A process has exited, so the app has stopped.")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--demo", action="store_true", help="add sample data; need no passwords")
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    with running:
        main(parser.parse_args().demo)
