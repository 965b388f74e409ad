"""Grants, which let one principal act on behalf of another."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Self

from .. import notices
from .. import proto as pb
from .._base import checks as check
from .._base.time import from_seconds
from .._connection.connection import Connection
from .._connection.link import Link
from .._connection.query import query
from .._messages.message import Principal
from ..errors import InvalidArgument

_Op = pb.AuthorityGrantOperation

_PRINCIPAL_TYPES = {
    "ag": "agent",
    "tu": "unique_task",
    "ta": "non_unique_task",
    "us": "user",
    "sv": "service",
    "br": "bridge",
    "orc": "orchestrator",
    "wfe": "workflow_engine",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantTerms:
    """What a grant allows.

    The defaults are the issuer's permissions in its workspace, for one hour, without further
    delegation. For a derived grant they are the parent's terms.

    `addresses` are `subtree` patterns, and a grant that has them covers no stored keys. Without
    `operations`, a grant covers sending, tasks and the subject's own stored keys. The delegate
    passes a grant on with `Grants.derive`. `Grants.renew` extends one grant, and not those that are
    derived from it. A grant stops working if the credential that issued it is revoked, and in a
    workspace that its subject has left.

    Attributes:
        addresses: Patterns such as `ag::demo::*`.
        operations: Such as `send`, `task:create` or `kv:read`.
        level: 10 to read, 20 to read and write, 30 to manage.
        hops: The number of further delegations.
        renewable_until: The limit for renewals. None forbids them.
        while_connected: The grant ends with the session that it is bound to.
    """

    workspaces: Sequence[str] = ()
    addresses: Sequence[str] = ()
    operations: Sequence[str] = ()
    level: int = 0
    hops: int = 0
    expires: datetime | None = None
    renewable_until: datetime | None = None
    while_connected: bool = False
    reason: str = ""
    metadata: Mapping[str, str] = field(default_factory=dict)

    def _encode(self) -> dict[str, Any]:
        """Returns the fields that issuing and deriving have in common."""
        patterns = check.texts("addresses", self.addresses, check.MAX_ADDRESS)
        scope = pb.ACLAuthorityGrantResourceScopeEntry(resource_type="address", patterns=patterns)
        return {
            "workspace_scope": check.texts("workspaces", self.workspaces, check.MAX_ADDRESS),
            "resource_scope": [scope] if patterns else [],
            "operation_scope": check.texts("operations", self.operations, check.MAX_ADDRESS),
            "max_access_level": check.integer("level", self.level, 0, check.MAX_INT32),
            "remaining_hops": check.integer("hops", self.hops, 0, check.MAX_INT32),
            "may_delegate": self.hops > 0,
            "expires_at": _unix(self.expires),
            "renewable_until": _unix(self.renewable_until),
            "valid_while_audience_active": bool(self.while_connected),
            "reason": check.text("reason", self.reason, check.MAX_METADATA),
            "metadata": check.mapping("metadata", self.metadata),
        }


@dataclass(frozen=True, slots=True)
class Grant:
    """Lets `delegate` act for `subject`."""

    id: str
    root_id: str
    parent_id: str
    subject: Principal
    delegate: Principal
    issued_by: Principal
    terms: GrantTerms
    created: datetime | None
    renewed: datetime | None
    revoked: datetime | None

    @classmethod
    def _decode(cls, info: pb.ACLAuthorityGrantInfo) -> Self:
        subject, delegate, issuer = (
            Principal(ref.principal_type, ref.principal_id)
            for ref in (info.subject, info.delegate, info.issued_by)
        )
        terms = GrantTerms(
            workspaces=tuple(info.workspace_scope),
            addresses=tuple(p for scope in info.resource_scope for p in scope.patterns),
            operations=tuple(info.operation_scope),
            level=info.max_access_level,
            hops=info.remaining_hops,
            expires=from_seconds(info.expires_at),
            renewable_until=from_seconds(info.renewable_until),
            while_connected=info.valid_while_audience_active,
            reason=info.reason,
            metadata=dict(info.metadata),
        )
        return cls(
            id=info.grant_id,
            root_id=info.root_grant_id,
            parent_id=info.parent_grant_id,
            subject=subject,
            delegate=delegate,
            issued_by=issuer,
            terms=terms,
            created=from_seconds(info.created_at),
            renewed=from_seconds(info.renewed_at),
            revoked=from_seconds(info.revoked_at),
        )


class Grants:
    """The grant operations of a client, as `Client.grants`. Only reads are retried."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        connection.routes["authority_grant_revocation"] = self._on_revocation

    async def issue(self, delegate: str, terms: GrantTerms | None = None) -> Grant:
        """Lets an identity or a user id act on behalf of this principal."""
        return await self._exchange(_type_of(delegate), delegate, terms)

    async def issue_to_session(self, session_id: str, terms: GrantTerms | None = None) -> Grant:
        """Is `issue` for the holder of a session id."""
        session_id = check.text("the session id", session_id, check.MAX_ID)
        return await self._exchange("session", session_id, terms)

    async def derive(self, parent_id: str, delegate: str, terms: GrantTerms | None = None) -> Grant:
        """Delegates a grant that this principal holds, with the same or narrower terms."""
        request = pb.AuthorityGrantDeriveRequest(
            parent_grant_id=_checked(parent_id),
            delegate=pb.PrincipalRef(principal_type=_type_of(delegate), principal_id=delegate),
            **(terms or GrantTerms())._encode(),
        )
        return await self._one(_Op(op=_Op.OP_TYPE_DERIVE, derive_request=request))

    async def get(self, grant_id: str) -> Grant:
        """Returns a grant that involves this principal."""
        return await self._one(_Op(op=_Op.OP_TYPE_GET, grant_id=_checked(grant_id)))

    async def renew(self, grant_id: str, until: datetime) -> Grant:
        """Moves the expiry of a grant, up to its `renewable_until`."""
        request = pb.ACLRenewAuthorityGrantRequest(
            grant_id=_checked(grant_id), expires_at=_unix(until)
        )
        return await self._one(_Op(op=_Op.OP_TYPE_RENEW, renew_request=request))

    async def revoke(self, grant_id: str) -> Grant:
        """Revokes a grant and all grants derived from it."""
        return await self._one(_Op(op=_Op.OP_TYPE_REVOKE, grant_id=_checked(grant_id)))

    async def held(self) -> list[Grant]:
        """Lists the valid grants that let this principal act for others, newest first."""
        return await self._list(_Op.OP_TYPE_LIST_MY_GRANTS)

    async def given(self) -> list[Grant]:
        """Lists the valid grants that let others act for this principal, newest first."""
        return await self._list(_Op.OP_TYPE_LIST_GRANTS_ON_ME)

    async def _exchange(self, kind: str, audience: str, terms: GrantTerms | None) -> Grant:
        request = pb.AuthorityGrantExchangeRequest(
            audience_type=kind, audience_id=audience, **(terms or GrantTerms())._encode()
        )
        return await self._one(_Op(op=_Op.OP_TYPE_EXCHANGE, exchange_request=request))

    async def _one(self, op: pb.AuthorityGrantOperation) -> Grant:
        return Grant._decode((await self._run(op, op.op == _Op.OP_TYPE_GET)).grant)

    async def _list(self, kind: _Op.OpType) -> list[Grant]:
        grants: list[Grant] = []
        while True:
            request = pb.AuthorityGrantListRequest(offset=len(grants))
            page = await self._run(_Op(op=kind, list_request=request), True)
            grants += map(Grant._decode, page.grants)
            if not page.grants or len(grants) >= page.total:
                return grants

    async def _run(self, op: pb.AuthorityGrantOperation, read: bool) -> pb.AuthorityGrantResponse:
        response: pb.AuthorityGrantResponse = await query(
            self._connection, pb.UpstreamMessage(authority_grant_op=op), idempotent=read
        )
        return response

    def _on_revocation(self, link: Link, frame: pb.AuthorityGrantRevocation) -> None:
        at = from_seconds(frame.revoked_at)
        self._connection.notifier.put(
            notices.GrantRevoked(frame.grant_id, frame.root_grant_id, frame.reason, at)
        )


def _checked(grant_id: str) -> str:
    return check.text("the grant id", grant_id, check.MAX_ID)


def _type_of(delegate: str) -> str:
    prefix, separator, _ = check.text("the delegate", delegate, check.MAX_ADDRESS).partition("::")
    return check.choice("the delegate's prefix", prefix, _PRINCIPAL_TYPES) if separator else "user"


def _unix(time: datetime | None) -> int:
    if time is not None and not isinstance(time, datetime):
        raise InvalidArgument(f"a time must be a datetime, not {type(time).__name__}")
    return int(time.timestamp()) if time else 0
