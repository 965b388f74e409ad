"""A real `gateway dev` process, and tokens for it."""

import base64
import hmac
import json
import os
import re
import signal
import subprocess
import time
import uuid
from pathlib import Path

ROOT = Path(__file__).parents[3]


def clean_environment(**extra):
    """Returns the environment without a developer's gateway settings."""
    return {k: v for k, v in os.environ.items() if not k.startswith("AETHER_")} | extra


class Gateway:
    """A gateway with a directory of its own. Settings are environment variables."""

    def __init__(self, program, directory, **settings):
        self.program = program
        self.directory = directory
        self.addr = ""
        self.http_addr = ""
        self._settings = settings
        self._process = None

    def start(self):
        """Starts it on a free port, with the data that it had."""
        log = self.directory / "log"
        addresses = ["--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"]
        with log.open("a") as errors:
            self._process = subprocess.Popen(
                [self.program, "dev", "--data-dir", self.directory / "data", *addresses],
                env=clean_environment(**self._settings),
                stdout=subprocess.PIPE,
                stderr=errors,
                text=True,
            )
        for line in self._process.stdout:
            if ready := re.match(r"ready grpc=(\S+) http=(\S+)", line):
                self.addr, self.http_addr = ready.groups()
                return self
        raise RuntimeError(f"the gateway did not start:\n{log.read_text()}")

    def stop(self, how=signal.SIGKILL):
        self._process.send_signal(how)
        self._process.communicate()

    def command(self, *args):
        """Runs an operator's command, and returns its output."""
        return subprocess.run(
            [self.program, *args, "--data-dir", self.directory / "data", "--timeout", "60s"],
            env=clean_environment(),
            stdout=subprocess.PIPE,
            text=True,
            check=True,
        ).stdout.strip()

    def token(self, lifetime=3600, age=0, **claims):
        """Signs a token as `gateway token create` does, which would cost a process each."""
        issued = int(time.time()) - age
        claims |= {"iss": "aether", "aud": "aether", "sub": "test", "jti": str(uuid.uuid4())}
        claims |= {"iat": issued, "exp": issued + lifetime}
        header = {"alg": "HS256", "typ": "JWT", "kid": "aether-dev"}
        signed = ".".join(_base64(json.dumps(part).encode()) for part in (header, claims))
        key = (self.directory / "data/aether-dev.hs256").read_bytes().removesuffix(b"\n")
        return f"{signed}.{_base64(hmac.digest(key, signed.encode(), 'sha256'))}"


def _base64(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()
