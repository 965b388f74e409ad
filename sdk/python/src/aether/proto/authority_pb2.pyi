from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
PRINCIPAL_TYPE_AGENT: PrincipalType
PRINCIPAL_TYPE_BRIDGE: PrincipalType
PRINCIPAL_TYPE_METRICS_BRIDGE: PrincipalType
PRINCIPAL_TYPE_ORCHESTRATOR: PrincipalType
PRINCIPAL_TYPE_SERVICE: PrincipalType
PRINCIPAL_TYPE_TASK: PrincipalType
PRINCIPAL_TYPE_UNSPECIFIED: PrincipalType
PRINCIPAL_TYPE_USER: PrincipalType
PRINCIPAL_TYPE_WORKFLOW_ENGINE: PrincipalType

class ACLAuthorityGrantInfo(_message.Message):
    __slots__ = ["access_level_name", "audience_id", "audience_type", "created_at", "delegate", "expires_at", "grant_id", "issued_by", "max_access_level", "may_delegate", "metadata", "operation_scope", "parent_grant_id", "reason", "remaining_hops", "renewable_until", "renewed_at", "resource_scope", "revoked", "revoked_at", "root_grant_id", "root_subject", "subject", "valid_while_audience_active", "workspace_scope"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    ACCESS_LEVEL_NAME_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    CREATED_AT_FIELD_NUMBER: _ClassVar[int]
    DELEGATE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    ISSUED_BY_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    MAY_DELEGATE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    OPERATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    PARENT_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REMAINING_HOPS_FIELD_NUMBER: _ClassVar[int]
    RENEWABLE_UNTIL_FIELD_NUMBER: _ClassVar[int]
    RENEWED_AT_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    REVOKED_AT_FIELD_NUMBER: _ClassVar[int]
    REVOKED_FIELD_NUMBER: _ClassVar[int]
    ROOT_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    VALID_WHILE_AUDIENCE_ACTIVE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    access_level_name: str
    audience_id: str
    audience_type: str
    created_at: int
    delegate: PrincipalRef
    expires_at: int
    grant_id: str
    issued_by: PrincipalRef
    max_access_level: int
    may_delegate: bool
    metadata: _containers.ScalarMap[str, str]
    operation_scope: _containers.RepeatedScalarFieldContainer[str]
    parent_grant_id: str
    reason: str
    remaining_hops: int
    renewable_until: int
    renewed_at: int
    resource_scope: _containers.RepeatedCompositeFieldContainer[ACLAuthorityGrantResourceScopeEntry]
    revoked: bool
    revoked_at: int
    root_grant_id: str
    root_subject: PrincipalRef
    subject: PrincipalRef
    valid_while_audience_active: bool
    workspace_scope: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, grant_id: _Optional[str] = ..., root_grant_id: _Optional[str] = ..., subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., delegate: _Optional[_Union[PrincipalRef, _Mapping]] = ..., issued_by: _Optional[_Union[PrincipalRef, _Mapping]] = ..., root_subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., parent_grant_id: _Optional[str] = ..., may_delegate: bool = ..., remaining_hops: _Optional[int] = ..., workspace_scope: _Optional[_Iterable[str]] = ..., resource_scope: _Optional[_Iterable[_Union[ACLAuthorityGrantResourceScopeEntry, _Mapping]]] = ..., operation_scope: _Optional[_Iterable[str]] = ..., max_access_level: _Optional[int] = ..., access_level_name: _Optional[str] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., valid_while_audience_active: bool = ..., expires_at: _Optional[int] = ..., renewable_until: _Optional[int] = ..., renewed_at: _Optional[int] = ..., revoked: bool = ..., revoked_at: _Optional[int] = ..., reason: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., created_at: _Optional[int] = ...) -> None: ...

class ACLAuthorityGrantResourceScopeEntry(_message.Message):
    __slots__ = ["patterns", "resource_type"]
    PATTERNS_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    patterns: _containers.RepeatedScalarFieldContainer[str]
    resource_type: str
    def __init__(self, resource_type: _Optional[str] = ..., patterns: _Optional[_Iterable[str]] = ...) -> None: ...

class ACLRenewAuthorityGrantRequest(_message.Message):
    __slots__ = ["expires_at", "extend_seconds", "grant_id"]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    EXTEND_SECONDS_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    expires_at: int
    extend_seconds: int
    grant_id: str
    def __init__(self, grant_id: _Optional[str] = ..., expires_at: _Optional[int] = ..., extend_seconds: _Optional[int] = ...) -> None: ...

class AuthorityGrantBatchExchangeRequest(_message.Message):
    __slots__ = ["requests", "stop_on_first_error"]
    REQUESTS_FIELD_NUMBER: _ClassVar[int]
    STOP_ON_FIRST_ERROR_FIELD_NUMBER: _ClassVar[int]
    requests: _containers.RepeatedCompositeFieldContainer[AuthorityGrantExchangeRequest]
    stop_on_first_error: bool
    def __init__(self, requests: _Optional[_Iterable[_Union[AuthorityGrantExchangeRequest, _Mapping]]] = ..., stop_on_first_error: bool = ...) -> None: ...

class AuthorityGrantDeriveForTargetRequest(_message.Message):
    __slots__ = ["audience_id", "audience_type", "expires_at", "max_access_level", "may_delegate", "operation_scope", "parent_grant_id", "reason", "remaining_hops", "renewable_until", "target"]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    MAY_DELEGATE_FIELD_NUMBER: _ClassVar[int]
    OPERATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    PARENT_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REMAINING_HOPS_FIELD_NUMBER: _ClassVar[int]
    RENEWABLE_UNTIL_FIELD_NUMBER: _ClassVar[int]
    TARGET_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    expires_at: int
    max_access_level: int
    may_delegate: bool
    operation_scope: _containers.RepeatedScalarFieldContainer[str]
    parent_grant_id: str
    reason: str
    remaining_hops: int
    renewable_until: int
    target: PrincipalRef
    def __init__(self, parent_grant_id: _Optional[str] = ..., target: _Optional[_Union[PrincipalRef, _Mapping]] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., operation_scope: _Optional[_Iterable[str]] = ..., max_access_level: _Optional[int] = ..., expires_at: _Optional[int] = ..., renewable_until: _Optional[int] = ..., may_delegate: bool = ..., remaining_hops: _Optional[int] = ..., reason: _Optional[str] = ...) -> None: ...

class AuthorityGrantDeriveRequest(_message.Message):
    __slots__ = ["audience_id", "audience_type", "delegate", "expires_at", "max_access_level", "may_delegate", "metadata", "operation_scope", "parent_grant_id", "reason", "remaining_hops", "renewable_until", "resource_scope", "valid_while_audience_active", "workspace_scope"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    DELEGATE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    MAY_DELEGATE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    OPERATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    PARENT_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REMAINING_HOPS_FIELD_NUMBER: _ClassVar[int]
    RENEWABLE_UNTIL_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    VALID_WHILE_AUDIENCE_ACTIVE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    delegate: PrincipalRef
    expires_at: int
    max_access_level: int
    may_delegate: bool
    metadata: _containers.ScalarMap[str, str]
    operation_scope: _containers.RepeatedScalarFieldContainer[str]
    parent_grant_id: str
    reason: str
    remaining_hops: int
    renewable_until: int
    resource_scope: _containers.RepeatedCompositeFieldContainer[ACLAuthorityGrantResourceScopeEntry]
    valid_while_audience_active: bool
    workspace_scope: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, parent_grant_id: _Optional[str] = ..., delegate: _Optional[_Union[PrincipalRef, _Mapping]] = ..., workspace_scope: _Optional[_Iterable[str]] = ..., resource_scope: _Optional[_Iterable[_Union[ACLAuthorityGrantResourceScopeEntry, _Mapping]]] = ..., operation_scope: _Optional[_Iterable[str]] = ..., max_access_level: _Optional[int] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., valid_while_audience_active: bool = ..., expires_at: _Optional[int] = ..., renewable_until: _Optional[int] = ..., may_delegate: bool = ..., remaining_hops: _Optional[int] = ..., reason: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ...) -> None: ...

class AuthorityGrantExchangeRequest(_message.Message):
    __slots__ = ["audience_id", "audience_type", "expires_at", "max_access_level", "may_delegate", "metadata", "operation_scope", "reason", "remaining_hops", "renewable_until", "resource_scope", "source_session_id", "valid_while_audience_active", "workspace_scope"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    MAY_DELEGATE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    OPERATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REMAINING_HOPS_FIELD_NUMBER: _ClassVar[int]
    RENEWABLE_UNTIL_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    SOURCE_SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    VALID_WHILE_AUDIENCE_ACTIVE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    expires_at: int
    max_access_level: int
    may_delegate: bool
    metadata: _containers.ScalarMap[str, str]
    operation_scope: _containers.RepeatedScalarFieldContainer[str]
    reason: str
    remaining_hops: int
    renewable_until: int
    resource_scope: _containers.RepeatedCompositeFieldContainer[ACLAuthorityGrantResourceScopeEntry]
    source_session_id: str
    valid_while_audience_active: bool
    workspace_scope: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, source_session_id: _Optional[str] = ..., workspace_scope: _Optional[_Iterable[str]] = ..., resource_scope: _Optional[_Iterable[_Union[ACLAuthorityGrantResourceScopeEntry, _Mapping]]] = ..., operation_scope: _Optional[_Iterable[str]] = ..., max_access_level: _Optional[int] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., valid_while_audience_active: bool = ..., expires_at: _Optional[int] = ..., renewable_until: _Optional[int] = ..., may_delegate: bool = ..., remaining_hops: _Optional[int] = ..., reason: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ...) -> None: ...

class AuthorityGrantInfo(_message.Message):
    __slots__ = ["audience_id", "audience_type", "expires_at", "grant_id", "max_access_level", "revoked", "root_subject_id", "root_subject_type", "subject_id", "subject_type", "workspace_scope"]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    REVOKED_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_ID_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_TYPE_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_ID_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_TYPE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    expires_at: int
    grant_id: str
    max_access_level: int
    revoked: bool
    root_subject_id: str
    root_subject_type: str
    subject_id: str
    subject_type: str
    workspace_scope: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, grant_id: _Optional[str] = ..., subject_type: _Optional[str] = ..., subject_id: _Optional[str] = ..., root_subject_type: _Optional[str] = ..., root_subject_id: _Optional[str] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., max_access_level: _Optional[int] = ..., workspace_scope: _Optional[_Iterable[str]] = ..., expires_at: _Optional[int] = ..., revoked: bool = ...) -> None: ...

class AuthorityGrantListRequest(_message.Message):
    __slots__ = ["audience_id", "audience_type", "include_revoked", "limit", "offset"]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    INCLUDE_REVOKED_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    include_revoked: bool
    limit: int
    offset: int
    def __init__(self, audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., include_revoked: bool = ..., limit: _Optional[int] = ..., offset: _Optional[int] = ...) -> None: ...

class AuthorityGrantOperation(_message.Message):
    __slots__ = ["batch_exchange_request", "derive_for_target_request", "derive_request", "exchange_request", "grant_id", "list_request", "op", "renew_request", "request_id"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    BATCH_EXCHANGE_REQUEST_FIELD_NUMBER: _ClassVar[int]
    DERIVE_FOR_TARGET_REQUEST_FIELD_NUMBER: _ClassVar[int]
    DERIVE_REQUEST_FIELD_NUMBER: _ClassVar[int]
    EXCHANGE_REQUEST_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    LIST_REQUEST_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_BATCH_EXCHANGE: AuthorityGrantOperation.OpType
    OP_TYPE_DERIVE: AuthorityGrantOperation.OpType
    OP_TYPE_DERIVE_FOR_TARGET: AuthorityGrantOperation.OpType
    OP_TYPE_EXCHANGE: AuthorityGrantOperation.OpType
    OP_TYPE_GET: AuthorityGrantOperation.OpType
    OP_TYPE_LIST_GRANTS_ON_ME: AuthorityGrantOperation.OpType
    OP_TYPE_LIST_MY_GRANTS: AuthorityGrantOperation.OpType
    OP_TYPE_RENEW: AuthorityGrantOperation.OpType
    OP_TYPE_REVOKE: AuthorityGrantOperation.OpType
    RENEW_REQUEST_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    batch_exchange_request: AuthorityGrantBatchExchangeRequest
    derive_for_target_request: AuthorityGrantDeriveForTargetRequest
    derive_request: AuthorityGrantDeriveRequest
    exchange_request: AuthorityGrantExchangeRequest
    grant_id: str
    list_request: AuthorityGrantListRequest
    op: AuthorityGrantOperation.OpType
    renew_request: ACLRenewAuthorityGrantRequest
    request_id: str
    def __init__(self, op: _Optional[_Union[AuthorityGrantOperation.OpType, str]] = ..., grant_id: _Optional[str] = ..., exchange_request: _Optional[_Union[AuthorityGrantExchangeRequest, _Mapping]] = ..., derive_request: _Optional[_Union[AuthorityGrantDeriveRequest, _Mapping]] = ..., renew_request: _Optional[_Union[ACLRenewAuthorityGrantRequest, _Mapping]] = ..., request_id: _Optional[str] = ..., list_request: _Optional[_Union[AuthorityGrantListRequest, _Mapping]] = ..., batch_exchange_request: _Optional[_Union[AuthorityGrantBatchExchangeRequest, _Mapping]] = ..., derive_for_target_request: _Optional[_Union[AuthorityGrantDeriveForTargetRequest, _Mapping]] = ...) -> None: ...

class AuthorityGrantResponse(_message.Message):
    __slots__ = ["cache_hint_ttl_seconds", "error", "grant", "grants", "message", "request_id", "success", "total"]
    CACHE_HINT_TTL_SECONDS_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    GRANTS_FIELD_NUMBER: _ClassVar[int]
    GRANT_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TOTAL_FIELD_NUMBER: _ClassVar[int]
    cache_hint_ttl_seconds: int
    error: str
    grant: ACLAuthorityGrantInfo
    grants: _containers.RepeatedCompositeFieldContainer[ACLAuthorityGrantInfo]
    message: str
    request_id: str
    success: bool
    total: int
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., message: _Optional[str] = ..., grant: _Optional[_Union[ACLAuthorityGrantInfo, _Mapping]] = ..., request_id: _Optional[str] = ..., grants: _Optional[_Iterable[_Union[ACLAuthorityGrantInfo, _Mapping]]] = ..., total: _Optional[int] = ..., cache_hint_ttl_seconds: _Optional[int] = ...) -> None: ...

class AuthorityGrantRevocation(_message.Message):
    __slots__ = ["cascade", "grant_id", "reason", "revoked_at", "root_grant_id"]
    CASCADE_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REVOKED_AT_FIELD_NUMBER: _ClassVar[int]
    ROOT_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    cascade: bool
    grant_id: str
    reason: str
    revoked_at: int
    root_grant_id: str
    def __init__(self, grant_id: _Optional[str] = ..., root_grant_id: _Optional[str] = ..., reason: _Optional[str] = ..., revoked_at: _Optional[int] = ..., cascade: bool = ...) -> None: ...

class AuthorityRequestEvent(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class AuthorityRequestOperation(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class AuthorityRequestOperationResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AuthorizationContext(_message.Message):
    __slots__ = ["authority_mode", "grant_id", "resolved", "subject"]
    AUTHORITY_MODE_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    RESOLVED_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    authority_mode: str
    grant_id: str
    resolved: ResolvedAuthorityInfo
    subject: PrincipalRef
    def __init__(self, authority_mode: _Optional[str] = ..., subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., grant_id: _Optional[str] = ..., resolved: _Optional[_Union[ResolvedAuthorityInfo, _Mapping]] = ...) -> None: ...

class PrincipalRef(_message.Message):
    __slots__ = ["principal_id", "principal_type"]
    PRINCIPAL_ID_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_TYPE_FIELD_NUMBER: _ClassVar[int]
    principal_id: str
    principal_type: str
    def __init__(self, principal_type: _Optional[str] = ..., principal_id: _Optional[str] = ...) -> None: ...

class ResolveAuthorityRequest(_message.Message):
    __slots__ = ["actor", "audience_id", "audience_type", "grant_id", "request_id", "subject"]
    ACTOR_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    actor: PrincipalRef
    audience_id: str
    audience_type: str
    grant_id: str
    request_id: str
    subject: PrincipalRef
    def __init__(self, request_id: _Optional[str] = ..., actor: _Optional[_Union[PrincipalRef, _Mapping]] = ..., grant_id: _Optional[str] = ..., subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ...) -> None: ...

class ResolveAuthorityResponse(_message.Message):
    __slots__ = ["authority", "error", "ok", "request_id"]
    AUTHORITY_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    OK_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    authority: ResolvedAuthority
    error: str
    ok: bool
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., ok: bool = ..., error: _Optional[str] = ..., authority: _Optional[_Union[ResolvedAuthority, _Mapping]] = ...) -> None: ...

class ResolvedAuthority(_message.Message):
    __slots__ = ["actor", "grant", "subject"]
    ACTOR_FIELD_NUMBER: _ClassVar[int]
    GRANT_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    actor: PrincipalRef
    grant: AuthorityGrantInfo
    subject: PrincipalRef
    def __init__(self, actor: _Optional[_Union[PrincipalRef, _Mapping]] = ..., subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., grant: _Optional[_Union[AuthorityGrantInfo, _Mapping]] = ...) -> None: ...

class ResolvedAuthorityInfo(_message.Message):
    __slots__ = ["audience_id", "audience_type", "expires_at_ms", "max_access_level", "root_subject", "workspace_scope"]
    AUDIENCE_ID_FIELD_NUMBER: _ClassVar[int]
    AUDIENCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    MAX_ACCESS_LEVEL_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SCOPE_FIELD_NUMBER: _ClassVar[int]
    audience_id: str
    audience_type: str
    expires_at_ms: int
    max_access_level: int
    root_subject: PrincipalRef
    workspace_scope: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, root_subject: _Optional[_Union[PrincipalRef, _Mapping]] = ..., audience_type: _Optional[str] = ..., audience_id: _Optional[str] = ..., max_access_level: _Optional[int] = ..., workspace_scope: _Optional[_Iterable[str]] = ..., expires_at_ms: _Optional[int] = ...) -> None: ...

class PrincipalType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
