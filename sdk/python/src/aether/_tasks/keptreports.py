"""Keeps the newest report of each task, which the next session repeats if it may have been lost."""

import asyncio
import dataclasses
import math
import time

from .. import proto as pb
from .._connection.connection import Connection, Part
from .._connection.link import Link
from ..errors import AetherError, Unavailable, UnknownOutcome

_MAX_KEPT = 4096
"""Bounds the tasks with a kept report. Beyond it, the oldest report is dropped."""
_STORED_AFTER = 2.0
"""Replaces a receipt: a report counts as stored if its session has received a frame this much
later. To repeat an older report would make a worker that hangs look alive."""


@dataclasses.dataclass(slots=True)
class _Kept:
    frame: pb.UpstreamMessage
    sent_at: float = math.inf
    probe: asyncio.TimerHandle | None = None

    def note_sent(self, link: Link) -> None:
        """Asks the gateway for the later frame, which an idle session would lack."""
        self.sent_at = time.monotonic()
        heartbeat = pb.UpstreamMessage(heartbeat=pb.Heartbeat())
        self.probe = link.loop.call_later(_STORED_AFTER, link.post, heartbeat)


class KeptReports(Part):
    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._kept: dict[str, _Kept] = {}
        self._link: Link | None = None

    async def send(self, frame: pb.UpstreamMessage, attempt: int) -> None:
        """Sends a report now or in the next session. `attempt` is 0 if it is unknown."""
        kept = _Kept(pb.UpstreamMessage(progress=frame.progress))
        kept.frame.progress.attempt = attempt
        # The added attempt must not make the report private.
        kept.frame.progress.broadcast = not frame.progress.attempt
        self._drop(frame.progress.task_id)
        self._kept[frame.progress.task_id] = kept
        if len(self._kept) > _MAX_KEPT:
            self._drop(next(iter(self._kept)))
        try:
            link = self._connection.connected()
            await link.write(frame)
        except (Unavailable, UnknownOutcome):
            self._connection.check_open()
            await asyncio.sleep(0)  # A handler that awaits nothing else must allow the reconnect.
            return
        if not link.draining and self._kept.get(frame.progress.task_id) is kept:
            kept.note_sent(link)

    def forget(self, task_id: str, ended: int) -> None:
        """Drops a task's report, unless it is for a later attempt than the one that has ended."""
        kept = self._kept.get(task_id)
        if kept and ended > 0 and kept.frame.progress.attempt <= ended:
            self._drop(task_id)

    def attach(self, link: Link) -> None:
        """Posts the reports at once, so that they precede newer ones and the tasks' results."""
        previous, self._link = self._link, link
        for task_id, kept in list(self._kept.items()):
            if previous and previous.heard_at - kept.sent_at >= _STORED_AFTER:
                self._drop(task_id)
            else:
                link.post(kept.frame)
                kept.note_sent(link)

    def finish(self, reason: AetherError) -> None:
        """Releases the link, whose gRPC objects would keep a forked child from connecting."""
        self._link = None
        for task_id in list(self._kept):
            self._drop(task_id)

    def _drop(self, task_id: str) -> None:
        kept = self._kept.pop(task_id, None)
        if kept and kept.probe:
            kept.probe.cancel()
