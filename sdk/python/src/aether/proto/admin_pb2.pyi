from aether.proto import authority_pb2 as _authority_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class ACLOperation(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class ACLResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AdminQuery(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class AdminResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AgentOperation(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class AgentResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AuditQuery(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class AuditQueryResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, request_id: _Optional[str] = ..., success: bool = ..., error: _Optional[str] = ...) -> None: ...

class ConnectionFilter(_message.Message):
    __slots__ = ["limit", "offset", "type", "workspace"]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    TYPE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    limit: int
    offset: int
    type: _authority_pb2.PrincipalType
    workspace: str
    def __init__(self, type: _Optional[_Union[_authority_pb2.PrincipalType, str]] = ..., workspace: _Optional[str] = ..., limit: _Optional[int] = ..., offset: _Optional[int] = ...) -> None: ...

class ConnectionInfo(_message.Message):
    __slots__ = ["connected_at", "duration", "identity", "implementation", "last_activity", "remote_addr", "session_id", "specifier", "type", "workspace"]
    CONNECTED_AT_FIELD_NUMBER: _ClassVar[int]
    DURATION_FIELD_NUMBER: _ClassVar[int]
    IDENTITY_FIELD_NUMBER: _ClassVar[int]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    LAST_ACTIVITY_FIELD_NUMBER: _ClassVar[int]
    REMOTE_ADDR_FIELD_NUMBER: _ClassVar[int]
    SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    TYPE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    connected_at: int
    duration: str
    identity: str
    implementation: str
    last_activity: int
    remote_addr: str
    session_id: str
    specifier: str
    type: _authority_pb2.PrincipalType
    workspace: str
    def __init__(self, session_id: _Optional[str] = ..., type: _Optional[_Union[_authority_pb2.PrincipalType, str]] = ..., identity: _Optional[str] = ..., workspace: _Optional[str] = ..., implementation: _Optional[str] = ..., specifier: _Optional[str] = ..., connected_at: _Optional[int] = ..., duration: _Optional[str] = ..., remote_addr: _Optional[str] = ..., last_activity: _Optional[int] = ...) -> None: ...

class SessionOperation(_message.Message):
    __slots__ = ["authorization", "filter", "op", "reason", "request_id", "session_id"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AUTHORIZATION_FIELD_NUMBER: _ClassVar[int]
    FILTER_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DISCONNECT: SessionOperation.OpType
    OP_TYPE_GET: SessionOperation.OpType
    OP_TYPE_LIST: SessionOperation.OpType
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    authorization: _authority_pb2.AuthorizationContext
    filter: ConnectionFilter
    op: SessionOperation.OpType
    reason: str
    request_id: str
    session_id: str
    def __init__(self, op: _Optional[_Union[SessionOperation.OpType, str]] = ..., session_id: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., filter: _Optional[_Union[ConnectionFilter, _Mapping]] = ..., authorization: _Optional[_Union[_authority_pb2.AuthorizationContext, _Mapping]] = ...) -> None: ...

class SessionOperationResponse(_message.Message):
    __slots__ = ["connection", "connections", "error", "message", "request_id", "success", "total_count"]
    CONNECTIONS_FIELD_NUMBER: _ClassVar[int]
    CONNECTION_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TOTAL_COUNT_FIELD_NUMBER: _ClassVar[int]
    connection: ConnectionInfo
    connections: _containers.RepeatedCompositeFieldContainer[ConnectionInfo]
    error: str
    message: str
    request_id: str
    success: bool
    total_count: int
    def __init__(self, success: bool = ..., message: _Optional[str] = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ..., connection: _Optional[_Union[ConnectionInfo, _Mapping]] = ..., connections: _Optional[_Iterable[_Union[ConnectionInfo, _Mapping]]] = ..., total_count: _Optional[int] = ...) -> None: ...

class SubmitAuditEventRequest(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class SubmitAuditEventResponse(_message.Message):
    __slots__ = ["error", "error_code", "request_id", "success"]
    ERROR_CODE_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    error_code: str
    request_id: str
    success: bool
    def __init__(self, request_id: _Optional[str] = ..., success: bool = ..., error_code: _Optional[str] = ..., error: _Optional[str] = ...) -> None: ...

class TokenCreateRequest(_message.Message):
    __slots__ = ["created_by", "expires_in_hours", "name", "principal_type", "scopes", "workspace_patterns"]
    CREATED_BY_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_IN_HOURS_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_TYPE_FIELD_NUMBER: _ClassVar[int]
    SCOPES_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_PATTERNS_FIELD_NUMBER: _ClassVar[int]
    created_by: str
    expires_in_hours: int
    name: str
    principal_type: str
    scopes: _containers.RepeatedScalarFieldContainer[str]
    workspace_patterns: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, name: _Optional[str] = ..., principal_type: _Optional[str] = ..., workspace_patterns: _Optional[_Iterable[str]] = ..., scopes: _Optional[_Iterable[str]] = ..., expires_in_hours: _Optional[int] = ..., created_by: _Optional[str] = ...) -> None: ...

class TokenFilter(_message.Message):
    __slots__ = ["include_revoked", "limit", "offset"]
    INCLUDE_REVOKED_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    include_revoked: bool
    limit: int
    offset: int
    def __init__(self, limit: _Optional[int] = ..., offset: _Optional[int] = ..., include_revoked: bool = ...) -> None: ...

class TokenInfo(_message.Message):
    __slots__ = ["created_at", "created_by", "expires_at", "id", "last_used_at", "name", "principal_type", "revoked", "revoked_at", "scopes", "updated_at", "workspace_patterns"]
    CREATED_AT_FIELD_NUMBER: _ClassVar[int]
    CREATED_BY_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    LAST_USED_AT_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_TYPE_FIELD_NUMBER: _ClassVar[int]
    REVOKED_AT_FIELD_NUMBER: _ClassVar[int]
    REVOKED_FIELD_NUMBER: _ClassVar[int]
    SCOPES_FIELD_NUMBER: _ClassVar[int]
    UPDATED_AT_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_PATTERNS_FIELD_NUMBER: _ClassVar[int]
    created_at: int
    created_by: str
    expires_at: int
    id: str
    last_used_at: int
    name: str
    principal_type: str
    revoked: bool
    revoked_at: int
    scopes: _containers.RepeatedScalarFieldContainer[str]
    updated_at: int
    workspace_patterns: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, id: _Optional[str] = ..., name: _Optional[str] = ..., principal_type: _Optional[str] = ..., workspace_patterns: _Optional[_Iterable[str]] = ..., scopes: _Optional[_Iterable[str]] = ..., created_by: _Optional[str] = ..., expires_at: _Optional[int] = ..., last_used_at: _Optional[int] = ..., revoked: bool = ..., revoked_at: _Optional[int] = ..., created_at: _Optional[int] = ..., updated_at: _Optional[int] = ...) -> None: ...

class TokenOperation(_message.Message):
    __slots__ = ["create_request", "filter", "op", "request_id", "token_id"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    CREATE_REQUEST_FIELD_NUMBER: _ClassVar[int]
    FILTER_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_CREATE: TokenOperation.OpType
    OP_TYPE_DELETE: TokenOperation.OpType
    OP_TYPE_GET: TokenOperation.OpType
    OP_TYPE_LIST: TokenOperation.OpType
    OP_TYPE_REVOKE: TokenOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TOKEN_ID_FIELD_NUMBER: _ClassVar[int]
    create_request: TokenCreateRequest
    filter: TokenFilter
    op: TokenOperation.OpType
    request_id: str
    token_id: str
    def __init__(self, op: _Optional[_Union[TokenOperation.OpType, str]] = ..., token_id: _Optional[str] = ..., create_request: _Optional[_Union[TokenCreateRequest, _Mapping]] = ..., filter: _Optional[_Union[TokenFilter, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class TokenResponse(_message.Message):
    __slots__ = ["created_token", "error", "message", "plaintext_token", "request_id", "success", "token", "tokens", "total_count"]
    CREATED_TOKEN_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    PLAINTEXT_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TOKENS_FIELD_NUMBER: _ClassVar[int]
    TOKEN_FIELD_NUMBER: _ClassVar[int]
    TOTAL_COUNT_FIELD_NUMBER: _ClassVar[int]
    created_token: TokenInfo
    error: str
    message: str
    plaintext_token: str
    request_id: str
    success: bool
    token: TokenInfo
    tokens: _containers.RepeatedCompositeFieldContainer[TokenInfo]
    total_count: int
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., message: _Optional[str] = ..., token: _Optional[_Union[TokenInfo, _Mapping]] = ..., tokens: _Optional[_Iterable[_Union[TokenInfo, _Mapping]]] = ..., total_count: _Optional[int] = ..., plaintext_token: _Optional[str] = ..., created_token: _Optional[_Union[TokenInfo, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class WorkspaceOperation(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class WorkspaceResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...
