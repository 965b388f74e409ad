"""The principal that a connection claims to be."""

import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

from .. import proto as pb
from .._base import checks as check
from ..errors import InvalidArgument

_SEGMENTS = {
    "ag": ("workspace", "implementation", "specifier"),
    "tu": ("workspace", "implementation", "specifier"),
    "ta": ("workspace", "implementation"),
    "us": ("user", "window"),
    "sv": ("implementation", "specifier"),
    "br": ("implementation", "specifier"),
    "orc": ("implementation", "specifier"),
    "wfe": ("instance",),
    "metrics": ("instance",),
}


@dataclass(frozen=True, slots=True)
class Identity:
    """An identity: its prefix, such as `ag`, and the segments after it."""

    kind: str
    segments: tuple[str, ...]
    replica: bool = False
    """It is one replica of a service, and its specifier is generated."""

    @classmethod
    def of(cls, kind: str, segments: Sequence[str], separator: str = "/") -> Self:
        """An agent without a specifier is a worker of its pool, and a service a replica."""
        if kind == "ag" and len(segments) == 2:
            kind = "ta"
        if kind == "sv" and len(segments) == 1 and segments[0]:
            return cls(kind, (segments[0], f"py-{secrets.token_hex(8)}"), replica=True)
        names = _SEGMENTS[kind]
        if len(segments) != len(names) or not all(segments):
            given, expected = separator.join(segments), separator.join(names)
            raise InvalidArgument(f"the identity {given!r} does not have the form {expected}")
        return cls(kind, tuple(segments))

    @classmethod
    def from_path(cls, kind: str, path: str) -> Self:
        """Parses the short form, such as `shop/billing/1`."""
        check.text("the identity", path, check.MAX_ADDRESS)
        return cls.of(kind, path.split("/", len(_SEGMENTS[kind]) - 1))

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parses the gateway's form, such as `ag::shop::billing::1`."""
        kind, *segments = check.text("the identity", text, check.MAX_ADDRESS).split("::")
        if kind == "ta" and len(segments) == 3:
            segments.pop()  # A task token, not the client, proves a pool worker's id.
        elif kind == "tb":
            kind = "ta"
        check.choice("the prefix of the identity", kind, _SEGMENTS)
        return cls.of(kind, segments, "::")

    def __str__(self) -> str:
        return "::".join((self.kind, *self.segments))

    @property
    def is_worker(self) -> bool:
        """Whether it is an agent or a task: these have a workspace, and can serve calls."""
        return self.kind in ("ag", "tu", "ta")

    @property
    def workspace(self) -> str:
        return self.segments[0] if self.is_worker else ""

    def address(self, assigned_id: str) -> str:
        """Returns the identity's address, or "" if it has none."""
        if self.kind == "ta":
            return f"{self}::{assigned_id}"
        return "" if self.kind in ("orc", "wfe", "metrics") else str(self)

    def claim(self, init: pb.InitConnection, profiles: Sequence[str]) -> None:
        """Writes the identity into the first frame of a stream."""
        match self.kind:
            case "ag":
                agent = init.agent
                agent.workspace, agent.implementation, agent.specifier = self.segments
            case "tu":
                task = init.task
                task.workspace, task.implementation, task.unique_specifier = self.segments
            case "ta":
                init.task.workspace, init.task.implementation = self.segments
            case "us":
                init.user.user_id, init.user.window_id = self.segments
            case "sv":
                init.service.implementation, init.service.specifier = self.segments
                init.service.replica = self.replica
            case "br":
                init.bridge.implementation, init.bridge.specifier = self.segments
            case "orc":
                init.orchestrator.implementation, init.orchestrator.specifier = self.segments
                init.orchestrator.supported_profiles.extend(profiles)
            case "wfe":
                (init.workflow_engine.instance_id,) = self.segments
            case "metrics":
                (init.metrics_bridge.instance_id,) = self.segments
