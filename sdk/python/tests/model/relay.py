"""Passes requests to the model server and records them. It changes no body."""

import asyncio
import contextlib
import json
import re
from typing import Any, Self

TEXT_EVENT = re.compile(rb'data: .*"(content|delta|text)":"[^"]')


class Pause:
    """Holds a stream before its third piece of text, or a whole response before its start."""

    def __init__(self) -> None:
        self.reached = asyncio.Event()
        self.released = asyncio.Event()
        self.client_left = asyncio.Event()


class Relay:
    def __init__(self, model_port: int) -> None:
        self._model_port = model_port
        self._requests: list[dict[str, Any]] = []
        self._pause: Pause | None = None

    async def __aenter__(self) -> Self:
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        self.origin = f"http://127.0.0.1:{self._server.sockets[0].getsockname()[1]}"
        return self

    async def __aexit__(self, *_: object) -> None:
        self._server.close()

    def pause_next(self) -> Pause:
        self._pause = Pause()
        return self._pause

    def take_prompts(self) -> list[str]:
        """Returns the messages of each request since the last use, without the random ids."""
        requests, self._requests = self._requests, []
        prompts = (json.dumps(r.get("messages") or r["input"], sort_keys=True) for r in requests)
        return [re.sub(r"[A-Za-z0-9]{32}", "ID", prompt) for prompt in prompts]

    async def _serve(self, reader: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        with contextlib.closing(client), contextlib.suppress(OSError, asyncio.IncompleteReadError):
            head = await reader.readuntil(b"\r\n\r\n")
            body = await reader.readexactly(int(re.search(rb"(?i)content-length: (\d+)", head)[1]))
            self._requests.append(json.loads(body))
            pause, self._pause = self._pause, None
            forwarding = asyncio.create_task(self._forward(head, body, client, pause))
            try:
                await reader.read()
            finally:
                forwarding.cancel()
                if pause:
                    pause.client_left.set()

    async def _forward(
        self, head: bytes, body: bytes, client: asyncio.StreamWriter, pause: Pause | None
    ) -> None:
        response, server = await asyncio.open_connection("127.0.0.1", self._model_port)
        with contextlib.closing(server), contextlib.closing(client):
            head = re.sub(rb"(?i)\r\nconnection:[^\r]*", b"", head).rstrip()
            server.write(head + b"\r\nConnection: close\r\n\r\n" + body)
            pieces_left = 3 if json.loads(body).get("stream") else 0
            async for line in response:
                if TEXT_EVENT.match(line):
                    pieces_left -= 1
                if pause and pieces_left == 0:
                    pause.reached.set()
                    await pause.released.wait()
                client.write(line)
