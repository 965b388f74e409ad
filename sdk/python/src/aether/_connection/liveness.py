"""Shows the gateway that a worker runs, which pings cannot do through a proxy.

The event loop sends heartbeats on the stream. While the loop is blocked, a thread sends pulses
beside the stream instead. So the gateway can tell a busy process, which keeps its calls, from a
frozen one, whose calls go to another worker.
"""

import asyncio
import logging
import threading
import time
from collections.abc import Callable

import grpc

from .. import proto as pb
from .._base import fork
from .link import Link

log = logging.getLogger("aether")

_METHOD = "/aether.v1.AetherLiveness/Pulse"
_BLOCKED_AFTER = 1.5
"""The heartbeat intervals without a heartbeat after which the thread takes over."""


class ProofOfLife:
    """Sends the heartbeats and pulses of one session, until that ends."""

    def __init__(self, link: Link) -> None:
        self._link = link
        self._interval = link.session.heartbeat
        self._last_heartbeat = time.monotonic()
        self._ended = threading.Event()

    def start_heartbeats(self) -> None:
        self._link.spawn(self._send_heartbeats())

    def start_pulses(self, open_channel: Callable[[], grpc.Channel]) -> None:
        self._link.ended.add_done_callback(self._stop_pulses)
        thread = threading.Thread(
            target=self._send_pulses, args=(open_channel,), name="aether-pulse", daemon=True
        )
        thread.start()
        fork.threads.add(thread)

    def _stop_pulses(self, _: object) -> None:
        if not fork.inherited:  # A child has no such thread, and may have inherited its lock.
            self._ended.set()

    async def _send_heartbeats(self) -> None:
        while True:
            await asyncio.sleep(self._interval)
            await self._link.write(pb.UpstreamMessage(heartbeat=pb.Heartbeat()))
            self._last_heartbeat = time.monotonic()

    def _send_pulses(self, open_channel: Callable[[], grpc.Channel]) -> None:
        while not self._ended.wait(self._interval / 2) and not self._link.loop.is_closed():
            if time.monotonic() - self._last_heartbeat < _BLOCKED_AFTER * self._interval:
                continue
            try:
                self._send_pulse(open_channel)
            except grpc.RpcError as failure:
                log.debug("sending a proof of life failed: %s", failure.code())

    def _send_pulse(self, open_channel: Callable[[], grpc.Channel]) -> None:
        request = pb.PulseRequest(ticket=self._link.pulse_ticket).SerializeToString()
        # Each pulse has a new connection, because the last may lead to a frozen gateway.
        with open_channel() as channel:
            pulse: Callable[..., object] = channel.unary_unary(_METHOD)
            pulse(request, timeout=self._interval)
