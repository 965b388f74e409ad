"""Keeps the cursor with which the next session recovers the broadcasts that it has missed."""

from typing import Any

from .. import proto as pb
from .._connection.connection import Connection, Part, Route
from .._connection.link import Link


class Recovery(Part):
    """Exists only in a client that recovers; see the option `recover`.

    A broadcast counts as received when it arrives, because the inbox keeps it across a reconnect.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._ticket = b""
        self._positions: dict[str, int] = {}
        connection.routes["heartbeat"] = self._on_heartbeat
        self._observe("msg", self._on_message)
        self._observe("gap", self._on_gap)
        self._observe("workspace_switched", self._on_switched)

    def _observe(self, kind: str, observer: Route) -> None:
        """Calls the observer after the part that handles a kind of frame."""
        handler = self._connection.routes[kind]

        def route(link: Link, frame: Any) -> None:
            handler(link, frame)
            observer(link, frame)

        self._connection.routes[kind] = route

    def introduce(self, init: pb.InitConnection) -> None:
        init.extensions.add(uri="urn:aether:recovery")
        if self._ticket:
            init.recovery.ticket = self._ticket
            init.recovery.positions.update(self._positions)

    def attach(self, link: Link) -> None:
        self._ticket = link.recovery_ticket

    def _on_message(self, link: Link, frame: pb.IncomingMessage) -> None:
        if frame.topic.startswith(("uw::", "gu::", "ga::")) and frame.HasField("position"):
            self._positions[frame.topic] = frame.position

    def _on_heartbeat(self, link: Link, frame: pb.Heartbeat) -> None:
        if frame.recovery_ticket:  # The response to the client's heartbeat has no ticket.
            self._ticket = frame.recovery_ticket
        else:
            link.resolve("heartbeat", frame)

    def _on_gap(self, link: Link, gap: pb.HistoryGap) -> None:
        if gap.reason in (pb.HistoryGap.REASON_RECONNECTED, pb.HistoryGap.REASON_RECREATED):
            self._positions.pop(gap.topic, None)

    def _on_switched(self, link: Link, frame: pb.WorkspaceSwitched) -> None:
        self._ticket = frame.recovery_ticket
        self._positions.clear()
