"""A llama.cpp process with the model of test/tools/model/model.sh."""

import socket
import subprocess
import time
from pathlib import Path
from typing import Self
from urllib.request import ProxyHandler, build_opener

from gateway import ROOT


class ModelServer:
    def __init__(self, log: Path) -> None:
        self._log = log
        self._http = build_opener(ProxyHandler({}))
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port: int = free.getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}/v1"

    def start(self) -> Self:
        """Returns when the model is loaded. A restart keeps the port."""
        command = [ROOT / "test/tools/model/model.sh", "serve", str(self.port)]
        with self._log.open("a") as log:
            self._process = subprocess.Popen(command, stdout=log, stderr=log)
        while not self._is_ready():
            assert self._process.poll() is None, self._log.read_text()
            time.sleep(0.1)
        return self

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()

    def _is_ready(self) -> bool:
        try:
            self._http.open(f"{self.url}/health", timeout=60).close()
        except OSError:
            return False
        return True
