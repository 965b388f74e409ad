"""The parameters of a session."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Self

from .. import proto as pb
from .._base.checks import MAX_FRAME
from .._base.time import from_milliseconds
from .identity import Identity

EXTENSIONS = (
    "urn:aether:jobs",
    "urn:aether:flow",
    "urn:aether:tasks",
    "urn:aether:calls",
    "urn:aether:apps",
    "urn:aether:files",
    "urn:aether:live",
    "urn:aether:journal",
    "urn:aether:deploys",
    "urn:aether:reports",
    "urn:aether:viewers",
    "urn:aether:outages",
    "urn:aether:drain",
    "urn:aether:delays",
    "urn:aether:watchers",
    "urn:aether:schedules",
    "urn:aether:http",
)
"""The extensions that every client requires. aether.v1.ExtensionDeclaration describes them."""

ORDER = "urn:aether:order"
RESULTS = "urn:aether:results"
TRIES = "urn:aether:tries"

OPTIONAL_EXTENSIONS = (
    ORDER,
    RESULTS,
    TRIES,
    "urn:aether:keyless",
)
"""Every client declares these, and uses them only in a session that supports them."""

_FRAME_OVERHEAD = 64 << 10


@dataclass(frozen=True, slots=True)
class Session:
    """The parameters that the gateway returned when the client connected.

    Attributes:
        id: Changes with each connection.
        address: This principal's address, or "" if it has none.
        resumed: The session resumed the previous one.
        extensions: The negotiated extensions, such as `urn:aether:calls`.
        max_payload: The largest payload in bytes.
        heartbeat: The longest silence to expect from the gateway, in seconds.
        credential_expires: When the session ends unless the client renews its credential.
        epoch: Increases with each session of the identity. Use it as a fencing token.
    """

    id: str
    address: str
    resumed: bool
    extensions: frozenset[str]
    max_payload: int
    heartbeat: float
    credential_expires: datetime | None
    epoch: int
    server_version: str

    @classmethod
    def _decode(cls, identity: Identity, ack: pb.ConnectionAck) -> Self:
        return cls(
            id=ack.session_id,
            address=identity.address(ack.assigned_id),
            resumed=ack.resumed,
            extensions=frozenset(e.uri for e in ack.negotiated_extensions if e.supported),
            max_payload=min(ack.max_payload_bytes, MAX_FRAME - _FRAME_OVERHEAD),
            heartbeat=ack.heartbeat_interval_ms / 1000,
            credential_expires=from_milliseconds(ack.credential_expires_at_ms),
            epoch=ack.epoch,
            server_version=ack.server_version,
        )


@dataclass(frozen=True, slots=True)
class Config:
    """The configuration that an agent or a task receives when it connects.

    It is truncated if the values exceed 512 KiB.

    Attributes:
        workspace_keys: The keys of its implementation in its workspace.
        global_keys: The keys of its implementation in all workspaces.
        task: The task that it was launched for; `lp.NAME` is a launch parameter.
        truncated: Some keys did not fit; read them with `Client.keys`.
    """

    workspace_keys: Mapping[str, bytes]
    global_keys: Mapping[str, bytes]
    task: Mapping[str, str]
    truncated: bool

    @classmethod
    def _decode(cls, snapshot: pb.ConfigSnapshot) -> Self:
        return cls(
            dict(snapshot.workspace_exclusive_kv),
            dict(snapshot.global_exclusive_kv),
            dict(snapshot.task_context),
            snapshot.truncated,
        )
