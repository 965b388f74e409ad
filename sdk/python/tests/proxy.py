"""A TCP proxy that breaks connections on request."""

import asyncio
import contextlib


class Proxy:
    """Forwards to the gateway's current port, which changes with a restart."""

    def __init__(self, gateway):
        self.addr = ""
        self.online = True
        self.copied = 0
        """The bytes of both directions."""
        self._gateway = gateway
        self._server = None
        self._connections = {}
        self._deaf = set()

    async def start(self):
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        self.addr = f"127.0.0.1:{self._server.sockets[0].getsockname()[1]}"
        return self

    def cut(self):
        """Resets the open connections."""
        for writers in self._connections.values():
            for writer in writers:
                writer.transport.abort()

    def go_offline(self):
        """Resets the open connections, and new ones until `online` is set."""
        self.online = False
        self.cut()

    def drop_responses(self):
        """Discards what the gateway sends on the open connections."""
        self._deaf.update(writers[0] for writers in self._connections.values())

    async def close(self):
        # asyncio leaks a socket that it has accepted, if the server closes during the few turns
        # of the loop that take the socket to its handler.
        for listener in self._server.sockets:
            asyncio.get_running_loop().remove_reader(listener)
        self.go_offline()
        for _ in range(5):
            await asyncio.sleep(0)
        self._server.close()
        await asyncio.gather(*self._connections)
        await self._server.wait_closed()

    async def _serve(self, client_reader, client):
        writers = self._connections[asyncio.current_task()] = [client]
        try:
            with contextlib.suppress(OSError):
                if self.online:
                    reader, server = await asyncio.open_connection(*self._gateway.addr.split(":"))
                    writers.append(server)
                    await asyncio.gather(
                        self._copy(client_reader, server), self._copy(reader, client)
                    )
        finally:
            for writer in self._connections.pop(asyncio.current_task()):
                writer.transport.abort()

    async def _copy(self, reader, writer):
        with contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                if writer not in self._deaf:
                    self.copied += len(data)
                    writer.write(data)
                    await writer.drain()
        writer.close()
