"""Begins calls of version 0, as a resumable handler of 1.0.0 did without `strict`.

No option of the SDK begins such a call, but the SDK must finish those that are still open.
"""

import aether
from aether import proto as pb
from aether._worker.server import Service


def begin_version_0(client: aether.Client) -> None:
    """Follows `serve` at once, before the client has announced its handler."""
    server = client._server
    capacity = server._capacity

    def released_capacity(service: Service) -> pb.ServeCalls:
        request = capacity(service)
        request.max_attempts = service.attempts
        request.versions.current = 0
        return request

    server.shared.version = 0
    server._capacity = released_capacity
