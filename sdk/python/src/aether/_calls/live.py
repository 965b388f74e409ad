"""Sends a handler's text to live readers before it is appended."""

from .. import proto as pb
from .._connection.connection import Connection

INTERVAL = 0.05
"""The least time between two appends, unless a batch is full. The first append is immediate."""

LIVE_INTERVAL = 0.5
"""The same while all readers are live, and have got all of the buffered output."""

_BUDGET = 16 << 10
"""The bytes of pieces between two appends. A faster writer's text waits for the next append."""

_PIECE_COST = 128


class LiveWriter:
    """The live output of one turn. It decides how long the next append can wait."""

    def __init__(self, connection: Connection, task_id: str, turn: int) -> None:
        self._connection = connection
        self._task_id = task_id
        self._turn = turn
        self._audience = pb.AUDIENCE_UNSPECIFIED
        self._outdated = False
        self._budget = _BUDGET
        """Negative if some buffered output was not sent."""
        self._events = 0
        self._last_bytes = 0

    @property
    def interval(self) -> float:
        relaxed = self._audience == pb.AUDIENCE_LIVE and self._budget >= 0
        return LIVE_INTERVAL if relaxed else INTERVAL

    def add(self, name: str, data: bytearray, *, joined: bool, plain: bool) -> bool:
        """Takes each write, which has `joined` the last event or not. It sends `plain` text.

        Returns whether the interval has become shorter.
        """
        had_budget = self._budget >= 0
        previous, offset = (0, self._last_bytes) if joined else (self._last_bytes, 0)
        self._events += not joined
        self._last_bytes = offset + len(data)
        self._budget -= _PIECE_COST + len(data)
        link = self._connection.link
        wanted = plain and self._audience != pb.AUDIENCE_STORED and self._budget >= 0
        if not wanted or link is None:
            self._budget = -1
            return had_budget and self._audience == pb.AUDIENCE_LIVE
        piece = link.live_piece(self._task_id)
        piece.turn, piece.event = self._turn, self._events
        piece.offset, piece.text = offset, bytes(data)
        if name or previous:
            piece.name, piece.previous_bytes = name, previous
        return False

    def begin_append(self) -> None:
        self._budget, self._outdated = _BUDGET, False

    def end_append(self, response: pb.AppendTaskEventsResponse) -> None:
        if not self._outdated:
            self._audience = response.audience

    def forget_audience(self) -> None:
        """Expects any reader, until the response to an append that begins later."""
        self._audience, self._outdated = pb.AUDIENCE_UNSPECIFIED, True
