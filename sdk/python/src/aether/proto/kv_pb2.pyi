from aether.proto import authority_pb2 as _authority_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class CheckpointOperation(_message.Message):
    __slots__ = ["data", "key", "op", "request_id", "ttl"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    DATA_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DELETE: CheckpointOperation.OpType
    OP_TYPE_LIST: CheckpointOperation.OpType
    OP_TYPE_LOAD: CheckpointOperation.OpType
    OP_TYPE_SAVE: CheckpointOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TTL_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    key: str
    op: CheckpointOperation.OpType
    request_id: str
    ttl: int
    def __init__(self, op: _Optional[_Union[CheckpointOperation.OpType, str]] = ..., key: _Optional[str] = ..., data: _Optional[bytes] = ..., ttl: _Optional[int] = ..., request_id: _Optional[str] = ...) -> None: ...

class CheckpointResponse(_message.Message):
    __slots__ = ["data", "error", "keys", "request_id", "saved_at", "success"]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    KEYS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SAVED_AT_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    error: str
    keys: _containers.RepeatedScalarFieldContainer[str]
    request_id: str
    saved_at: int
    success: bool
    def __init__(self, success: bool = ..., data: _Optional[bytes] = ..., keys: _Optional[_Iterable[str]] = ..., error: _Optional[str] = ..., saved_at: _Optional[int] = ..., request_id: _Optional[str] = ...) -> None: ...

class KVOperation(_message.Message):
    __slots__ = ["authorization", "cursor", "delta_value", "expected_value", "guard_value", "key", "limit", "op", "request_id", "scope", "target_identity", "ttl", "user_id", "value", "workspace"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    class Scope(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AUTHORIZATION_FIELD_NUMBER: _ClassVar[int]
    CURSOR_FIELD_NUMBER: _ClassVar[int]
    DELTA_VALUE_FIELD_NUMBER: _ClassVar[int]
    EXPECTED_VALUE_FIELD_NUMBER: _ClassVar[int]
    GUARD_VALUE_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_COMPARE_AND_DELETE: KVOperation.OpType
    OP_TYPE_COMPARE_AND_SET: KVOperation.OpType
    OP_TYPE_DECREMENT: KVOperation.OpType
    OP_TYPE_DECREMENT_IF: KVOperation.OpType
    OP_TYPE_DELETE: KVOperation.OpType
    OP_TYPE_DELETE_ENDS: KVOperation.OpType
    OP_TYPE_GET: KVOperation.OpType
    OP_TYPE_INCREMENT: KVOperation.OpType
    OP_TYPE_INCREMENT_IF: KVOperation.OpType
    OP_TYPE_LIST: KVOperation.OpType
    OP_TYPE_PURGE_IDENTITY: KVOperation.OpType
    OP_TYPE_PUT: KVOperation.OpType
    OP_TYPE_SET_ADD: KVOperation.OpType
    OP_TYPE_SET_CARD: KVOperation.OpType
    OP_TYPE_SET_NX: KVOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SCOPE_FIELD_NUMBER: _ClassVar[int]
    SCOPE_GLOBAL: KVOperation.Scope
    SCOPE_GLOBAL_EXCLUSIVE: KVOperation.Scope
    SCOPE_UNSPECIFIED: KVOperation.Scope
    SCOPE_USER: KVOperation.Scope
    SCOPE_USER_SHARED: KVOperation.Scope
    SCOPE_USER_WORKSPACE: KVOperation.Scope
    SCOPE_USER_WORKSPACE_SHARED: KVOperation.Scope
    SCOPE_WORKSPACE: KVOperation.Scope
    SCOPE_WORKSPACE_EXCLUSIVE: KVOperation.Scope
    SCOPE_WORKSPACE_SHARED: KVOperation.Scope
    TARGET_IDENTITY_FIELD_NUMBER: _ClassVar[int]
    TTL_FIELD_NUMBER: _ClassVar[int]
    USER_ID_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    authorization: _authority_pb2.AuthorizationContext
    cursor: str
    delta_value: int
    expected_value: bytes
    guard_value: int
    key: str
    limit: int
    op: KVOperation.OpType
    request_id: str
    scope: KVOperation.Scope
    target_identity: str
    ttl: int
    user_id: str
    value: bytes
    workspace: str
    def __init__(self, op: _Optional[_Union[KVOperation.OpType, str]] = ..., scope: _Optional[_Union[KVOperation.Scope, str]] = ..., key: _Optional[str] = ..., value: _Optional[bytes] = ..., user_id: _Optional[str] = ..., workspace: _Optional[str] = ..., ttl: _Optional[int] = ..., request_id: _Optional[str] = ..., authorization: _Optional[_Union[_authority_pb2.AuthorizationContext, _Mapping]] = ..., guard_value: _Optional[int] = ..., delta_value: _Optional[int] = ..., expected_value: _Optional[bytes] = ..., limit: _Optional[int] = ..., cursor: _Optional[str] = ..., target_identity: _Optional[str] = ...) -> None: ...

class KVResponse(_message.Message):
    __slots__ = ["applied", "counter_value", "has_more", "keys", "kv_map", "next_cursor", "request_id", "success", "value"]
    class KvMapEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...
    APPLIED_FIELD_NUMBER: _ClassVar[int]
    COUNTER_VALUE_FIELD_NUMBER: _ClassVar[int]
    HAS_MORE_FIELD_NUMBER: _ClassVar[int]
    KEYS_FIELD_NUMBER: _ClassVar[int]
    KV_MAP_FIELD_NUMBER: _ClassVar[int]
    NEXT_CURSOR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    applied: bool
    counter_value: int
    has_more: bool
    keys: _containers.RepeatedScalarFieldContainer[str]
    kv_map: _containers.ScalarMap[str, bytes]
    next_cursor: str
    request_id: str
    success: bool
    value: bytes
    def __init__(self, success: bool = ..., value: _Optional[bytes] = ..., keys: _Optional[_Iterable[str]] = ..., kv_map: _Optional[_Mapping[str, bytes]] = ..., request_id: _Optional[str] = ..., counter_value: _Optional[int] = ..., applied: bool = ..., next_cursor: _Optional[str] = ..., has_more: bool = ...) -> None: ...
