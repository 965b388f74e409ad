"""Changes which shared messages a session receives: its filters and a user's workspace."""

import asyncio
from collections.abc import Iterable

from .. import proto as pb
from .._base import checks as check
from .._connection.connection import Connection, Part
from .._connection.link import Link
from .._connection.options import Filter, encode_filters
from ..errors import AetherError, InvalidArgument, Unavailable
from .receiver import Receiver


class Scope(Part):
    """Serialises these changes, because their frames have no request id."""

    def __init__(self, connection: Connection, receiver: Receiver) -> None:
        self._connection = connection
        self._receiver = receiver
        self._lock = asyncio.Lock()
        self._rejections: list[AetherError] | None = None
        connection.routes["workspace_switched"] = self._on_switched

    async def set_filters(self, filters: Iterable[Filter]) -> None:
        encoded = encode_filters(filters)
        # An update has no response unless it is rejected. A later response follows that rejection.
        barrier = pb.ConnectionStatusRequest(
            principal=pb.PrincipalRef(principal_id=str(self._connection.identity))
        )
        async with self._lock:
            link = await self._connection.usable_link()
            rejections = self._rejections = []
            try:
                link.post(pb.UpstreamMessage(update_filters=pb.DeliveryOptions(filters=encoded)))
                await link.ask(pb.UpstreamMessage(connection_status_request=barrier))
            except asyncio.CancelledError:
                _undo(link)
                raise
            finally:
                self._rejections = None
            if rejections:
                raise rejections[0]
            self._receiver.filters = encoded

    async def switch_workspace(self, workspace: str) -> None:
        if self._connection.identity.kind != "us":
            raise InvalidArgument("only a user can switch workspaces", code="ERR_INVALID_PRINCIPAL")
        check.text("workspace", workspace, check.MAX_ADDRESS, required=True)
        frame = pb.UpstreamMessage(switch_workspace=pb.SwitchWorkspace(new_workspace_id=workspace))
        async with self._lock:
            link = await self._connection.usable_link()
            try:
                await link.exchange("switch_workspace", frame)
            except asyncio.CancelledError:
                _undo(link)
                raise

    def rejected(self, request_id: str, error: AetherError) -> bool:
        if self._rejections is None or error.details.get("frame") != "update_filters":
            return False
        self._rejections.append(error)
        return True

    def _on_switched(self, link: Link, frame: pb.WorkspaceSwitched) -> None:
        stayed = frame.workspace == (self._connection.workspace or link.first_workspace)
        self._connection.workspace = frame.workspace
        if not (stayed and self._connection.recovers):
            self._receiver.forget_broadcasts()
        link.resolve("switch_workspace", frame)


def _undo(link: Link) -> None:
    """The gateway may still apply a cancelled change. A new session has the client's state."""
    link.fail(Unavailable("a change of filters or workspace was cancelled", retryable=True))
