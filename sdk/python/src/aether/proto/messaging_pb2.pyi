from aether.proto import authority_pb2 as _authority_pb2
from aether.proto import connection_pb2 as _connection_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
MESSAGE_TYPE_CHAT: MessageType
MESSAGE_TYPE_CONTROL: MessageType
MESSAGE_TYPE_EVENT: MessageType
MESSAGE_TYPE_METRIC: MessageType
MESSAGE_TYPE_OPAQUE: MessageType
MESSAGE_TYPE_TOOL_CALL: MessageType
MESSAGE_TYPE_UNSPECIFIED: MessageType
TRACKING_MODE_ALL: TrackingMode
TRACKING_MODE_FIRST: TrackingMode
TRACKING_MODE_STORED: TrackingMode
TRACKING_MODE_UNSPECIFIED: TrackingMode

class AwaitReplies(_message.Message):
    __slots__ = ["age_ms", "cancel", "resume"]
    AGE_MS_FIELD_NUMBER: _ClassVar[int]
    CANCEL_FIELD_NUMBER: _ClassVar[int]
    RESUME_FIELD_NUMBER: _ClassVar[int]
    age_ms: int
    cancel: _containers.RepeatedScalarFieldContainer[str]
    resume: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, resume: _Optional[_Iterable[str]] = ..., age_ms: _Optional[int] = ..., cancel: _Optional[_Iterable[str]] = ...) -> None: ...

class DeadLetterNotice(_message.Message):
    __slots__ = ["attempts", "error", "failed_by", "message_id", "reason", "topic"]
    ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    FAILED_BY_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    attempts: int
    error: str
    failed_by: str
    message_id: str
    reason: str
    topic: str
    def __init__(self, message_id: _Optional[str] = ..., topic: _Optional[str] = ..., reason: _Optional[str] = ..., attempts: _Optional[int] = ..., error: _Optional[str] = ..., failed_by: _Optional[str] = ...) -> None: ...

class DeliveryAck(_message.Message):
    __slots__ = ["closing", "failed_try", "ids", "nack", "prefetch", "released", "retrying", "up_to"]
    CLOSING_FIELD_NUMBER: _ClassVar[int]
    FAILED_TRY_FIELD_NUMBER: _ClassVar[int]
    IDS_FIELD_NUMBER: _ClassVar[int]
    NACK_FIELD_NUMBER: _ClassVar[int]
    PREFETCH_FIELD_NUMBER: _ClassVar[int]
    RELEASED_FIELD_NUMBER: _ClassVar[int]
    RETRYING_FIELD_NUMBER: _ClassVar[int]
    UP_TO_FIELD_NUMBER: _ClassVar[int]
    closing: bool
    failed_try: FailedTry
    ids: _containers.RepeatedScalarFieldContainer[int]
    nack: _containers.RepeatedCompositeFieldContainer[Nack]
    prefetch: _connection_pb2.Prefetch
    released: _containers.RepeatedScalarFieldContainer[int]
    retrying: bool
    up_to: int
    def __init__(self, up_to: _Optional[int] = ..., ids: _Optional[_Iterable[int]] = ..., nack: _Optional[_Iterable[_Union[Nack, _Mapping]]] = ..., released: _Optional[_Iterable[int]] = ..., prefetch: _Optional[_Union[_connection_pb2.Prefetch, _Mapping]] = ..., closing: bool = ..., retrying: bool = ..., failed_try: _Optional[_Union[FailedTry, _Mapping]] = ...) -> None: ...

class DroppedRequest(_message.Message):
    __slots__ = ["correlation_id", "reason"]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    correlation_id: str
    reason: str
    def __init__(self, correlation_id: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class FailedTry(_message.Message):
    __slots__ = ["delivery_id", "reason", "tries"]
    DELIVERY_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    TRIES_FIELD_NUMBER: _ClassVar[int]
    delivery_id: int
    reason: str
    tries: int
    def __init__(self, delivery_id: _Optional[int] = ..., tries: _Optional[int] = ..., reason: _Optional[str] = ...) -> None: ...

class HistoryGap(_message.Message):
    __slots__ = ["dropped", "dropped_bytes", "first_available", "first_missing", "reason", "topic"]
    class Reason(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    DROPPED_BYTES_FIELD_NUMBER: _ClassVar[int]
    DROPPED_FIELD_NUMBER: _ClassVar[int]
    FIRST_AVAILABLE_FIELD_NUMBER: _ClassVar[int]
    FIRST_MISSING_FIELD_NUMBER: _ClassVar[int]
    REASON_DAMAGED: HistoryGap.Reason
    REASON_FIELD_NUMBER: _ClassVar[int]
    REASON_LAGGED: HistoryGap.Reason
    REASON_RECONNECTED: HistoryGap.Reason
    REASON_RECREATED: HistoryGap.Reason
    REASON_RETENTION: HistoryGap.Reason
    REASON_UNSPECIFIED: HistoryGap.Reason
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    dropped: int
    dropped_bytes: int
    first_available: int
    first_missing: int
    reason: HistoryGap.Reason
    topic: str
    def __init__(self, topic: _Optional[str] = ..., first_missing: _Optional[int] = ..., first_available: _Optional[int] = ..., reason: _Optional[_Union[HistoryGap.Reason, str]] = ..., dropped: _Optional[int] = ..., dropped_bytes: _Optional[int] = ...) -> None: ...

class InboxProgress(_message.Message):
    __slots__ = ["done_before_ms", "request_id"]
    DONE_BEFORE_MS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    done_before_ms: int
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., done_before_ms: _Optional[int] = ...) -> None: ...

class InboxQuery(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class IncomingMessage(_message.Message):
    __slots__ = ["delivery_id", "failed_attempts", "first_stored_ms", "key", "message_id", "message_type", "metadata", "on_behalf_subject", "payload", "position", "redelivered", "roles", "source_topic", "subject", "timestamp_ms", "topic", "workspace"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    DELIVERY_ID_FIELD_NUMBER: _ClassVar[int]
    FAILED_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    FIRST_STORED_MS_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_TYPE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    ON_BEHALF_SUBJECT_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    POSITION_FIELD_NUMBER: _ClassVar[int]
    REDELIVERED_FIELD_NUMBER: _ClassVar[int]
    ROLES_FIELD_NUMBER: _ClassVar[int]
    SOURCE_TOPIC_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    TIMESTAMP_MS_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    delivery_id: int
    failed_attempts: int
    first_stored_ms: int
    key: str
    message_id: str
    message_type: MessageType
    metadata: _containers.ScalarMap[str, str]
    on_behalf_subject: _authority_pb2.PrincipalRef
    payload: bytes
    position: int
    redelivered: bool
    roles: _containers.RepeatedScalarFieldContainer[str]
    source_topic: str
    subject: str
    timestamp_ms: int
    topic: str
    workspace: str
    def __init__(self, source_topic: _Optional[str] = ..., payload: _Optional[bytes] = ..., message_type: _Optional[_Union[MessageType, str]] = ..., workspace: _Optional[str] = ..., on_behalf_subject: _Optional[_Union[_authority_pb2.PrincipalRef, _Mapping]] = ..., message_id: _Optional[str] = ..., timestamp_ms: _Optional[int] = ..., topic: _Optional[str] = ..., delivery_id: _Optional[int] = ..., redelivered: bool = ..., subject: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., position: _Optional[int] = ..., failed_attempts: _Optional[int] = ..., key: _Optional[str] = ..., roles: _Optional[_Iterable[str]] = ..., first_stored_ms: _Optional[int] = ...) -> None: ...

class MessageEnvelope(_message.Message):
    __slots__ = ["agent_scoped_id", "await_reply", "awaited_workspaces", "expires_at_ms", "expires_by_retention", "first_stored_ms", "hops", "kind", "message_id", "message_id_drawn", "message_type", "metadata", "no_consumers", "on_behalf_subject", "origin", "origin_seq", "owner_scoped_id", "payload", "roles", "source", "subject", "timestamp_ms", "topic", "tracked_until_ms", "tracking", "workspace", "workspace_era"]
    class Kind(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AGENT_SCOPED_ID_FIELD_NUMBER: _ClassVar[int]
    AWAITED_WORKSPACES_FIELD_NUMBER: _ClassVar[int]
    AWAIT_REPLY_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    EXPIRES_BY_RETENTION_FIELD_NUMBER: _ClassVar[int]
    FIRST_STORED_MS_FIELD_NUMBER: _ClassVar[int]
    HOPS_FIELD_NUMBER: _ClassVar[int]
    KIND_DEAD_LETTER: MessageEnvelope.Kind
    KIND_DROPPED_REQUEST: MessageEnvelope.Kind
    KIND_FIELD_NUMBER: _ClassVar[int]
    KIND_MARKER: MessageEnvelope.Kind
    KIND_MESSAGE: MessageEnvelope.Kind
    KIND_PROGRESS: MessageEnvelope.Kind
    MESSAGE_ID_DRAWN_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_TYPE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    NO_CONSUMERS_FIELD_NUMBER: _ClassVar[int]
    ON_BEHALF_SUBJECT_FIELD_NUMBER: _ClassVar[int]
    ORIGIN_FIELD_NUMBER: _ClassVar[int]
    ORIGIN_SEQ_FIELD_NUMBER: _ClassVar[int]
    OWNER_SCOPED_ID_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    ROLES_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    TIMESTAMP_MS_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    TRACKED_UNTIL_MS_FIELD_NUMBER: _ClassVar[int]
    TRACKING_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_ERA_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    agent_scoped_id: bool
    await_reply: bool
    awaited_workspaces: _containers.RepeatedScalarFieldContainer[str]
    expires_at_ms: int
    expires_by_retention: bool
    first_stored_ms: int
    hops: int
    kind: MessageEnvelope.Kind
    message_id: str
    message_id_drawn: bool
    message_type: MessageType
    metadata: _containers.ScalarMap[str, str]
    no_consumers: bool
    on_behalf_subject: _authority_pb2.PrincipalRef
    origin: int
    origin_seq: int
    owner_scoped_id: bool
    payload: bytes
    roles: _containers.RepeatedScalarFieldContainer[str]
    source: str
    subject: str
    timestamp_ms: int
    topic: str
    tracked_until_ms: int
    tracking: TrackingMode
    workspace: str
    workspace_era: int
    def __init__(self, source: _Optional[str] = ..., payload: _Optional[bytes] = ..., message_type: _Optional[_Union[MessageType, str]] = ..., timestamp_ms: _Optional[int] = ..., metadata: _Optional[_Mapping[str, str]] = ..., workspace: _Optional[str] = ..., on_behalf_subject: _Optional[_Union[_authority_pb2.PrincipalRef, _Mapping]] = ..., message_id: _Optional[str] = ..., subject: _Optional[str] = ..., topic: _Optional[str] = ..., origin: _Optional[int] = ..., origin_seq: _Optional[int] = ..., expires_at_ms: _Optional[int] = ..., kind: _Optional[_Union[MessageEnvelope.Kind, str]] = ..., message_id_drawn: bool = ..., workspace_era: _Optional[int] = ..., tracking: _Optional[_Union[TrackingMode, str]] = ..., tracked_until_ms: _Optional[int] = ..., expires_by_retention: bool = ..., no_consumers: bool = ..., agent_scoped_id: bool = ..., hops: _Optional[int] = ..., await_reply: bool = ..., roles: _Optional[_Iterable[str]] = ..., owner_scoped_id: bool = ..., first_stored_ms: _Optional[int] = ..., awaited_workspaces: _Optional[_Iterable[str]] = ...) -> None: ...

class MessageStatus(_message.Message):
    __slots__ = ["deliveries", "message_id", "reason", "request_id", "state", "stored_at_ms", "topic"]
    class State(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    DELIVERIES_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STATE_ACKED: MessageStatus.State
    STATE_DELIVERED: MessageStatus.State
    STATE_EXPIRED: MessageStatus.State
    STATE_FIELD_NUMBER: _ClassVar[int]
    STATE_REFUSED: MessageStatus.State
    STATE_STORED: MessageStatus.State
    STATE_UNKNOWN: MessageStatus.State
    STORED_AT_MS_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    deliveries: int
    message_id: str
    reason: str
    request_id: str
    state: MessageStatus.State
    stored_at_ms: int
    topic: str
    def __init__(self, request_id: _Optional[str] = ..., message_id: _Optional[str] = ..., state: _Optional[_Union[MessageStatus.State, str]] = ..., deliveries: _Optional[int] = ..., reason: _Optional[str] = ..., topic: _Optional[str] = ..., stored_at_ms: _Optional[int] = ...) -> None: ...

class MessageStatusRequest(_message.Message):
    __slots__ = ["message_id", "request_id"]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    message_id: str
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., message_id: _Optional[str] = ...) -> None: ...

class Metric(_message.Message):
    __slots__ = ["client_timestamp_ms", "entries", "metadata", "trace_id"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    CLIENT_TIMESTAMP_MS_FIELD_NUMBER: _ClassVar[int]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    TRACE_ID_FIELD_NUMBER: _ClassVar[int]
    client_timestamp_ms: int
    entries: _containers.RepeatedCompositeFieldContainer[MetricEntry]
    metadata: _containers.ScalarMap[str, str]
    trace_id: str
    def __init__(self, trace_id: _Optional[str] = ..., entries: _Optional[_Iterable[_Union[MetricEntry, _Mapping]]] = ..., metadata: _Optional[_Mapping[str, str]] = ..., client_timestamp_ms: _Optional[int] = ...) -> None: ...

class MetricEntry(_message.Message):
    __slots__ = ["kind", "name", "qty"]
    KIND_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    QTY_FIELD_NUMBER: _ClassVar[int]
    kind: str
    name: str
    qty: float
    def __init__(self, name: _Optional[str] = ..., kind: _Optional[str] = ..., qty: _Optional[float] = ...) -> None: ...

class Nack(_message.Message):
    __slots__ = ["chosen", "dead_letter", "delivery_id", "reason", "requeue", "retry_after_ms", "unhandled"]
    CHOSEN_FIELD_NUMBER: _ClassVar[int]
    DEAD_LETTER_FIELD_NUMBER: _ClassVar[int]
    DELIVERY_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEUE_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    UNHANDLED_FIELD_NUMBER: _ClassVar[int]
    chosen: bool
    dead_letter: bool
    delivery_id: int
    reason: str
    requeue: bool
    retry_after_ms: int
    unhandled: bool
    def __init__(self, delivery_id: _Optional[int] = ..., reason: _Optional[str] = ..., requeue: bool = ..., retry_after_ms: _Optional[int] = ..., dead_letter: bool = ..., chosen: bool = ..., unhandled: bool = ...) -> None: ...

class SendMessage(_message.Message):
    __slots__ = ["agent_scoped_id", "app_workspace", "authorization", "await_reply", "hops", "message_id", "message_type", "metadata", "payload", "report_drop", "request_id", "resumes_from", "sequence", "subject", "target_topic", "tracking", "ttl_ms"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AGENT_SCOPED_ID_FIELD_NUMBER: _ClassVar[int]
    APP_WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    AUTHORIZATION_FIELD_NUMBER: _ClassVar[int]
    AWAIT_REPLY_FIELD_NUMBER: _ClassVar[int]
    HOPS_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_TYPE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    REPORT_DROP_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RESUMES_FROM_FIELD_NUMBER: _ClassVar[int]
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    TARGET_TOPIC_FIELD_NUMBER: _ClassVar[int]
    TRACKING_FIELD_NUMBER: _ClassVar[int]
    TTL_MS_FIELD_NUMBER: _ClassVar[int]
    agent_scoped_id: bool
    app_workspace: str
    authorization: _authority_pb2.AuthorizationContext
    await_reply: bool
    hops: int
    message_id: str
    message_type: MessageType
    metadata: _containers.ScalarMap[str, str]
    payload: bytes
    report_drop: bool
    request_id: str
    resumes_from: int
    sequence: int
    subject: str
    target_topic: str
    tracking: Tracking
    ttl_ms: int
    def __init__(self, target_topic: _Optional[str] = ..., payload: _Optional[bytes] = ..., message_type: _Optional[_Union[MessageType, str]] = ..., authorization: _Optional[_Union[_authority_pb2.AuthorizationContext, _Mapping]] = ..., app_workspace: _Optional[str] = ..., message_id: _Optional[str] = ..., request_id: _Optional[str] = ..., tracking: _Optional[_Union[Tracking, _Mapping]] = ..., subject: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., ttl_ms: _Optional[int] = ..., await_reply: bool = ..., sequence: _Optional[int] = ..., resumes_from: _Optional[int] = ..., agent_scoped_id: bool = ..., hops: _Optional[int] = ..., report_drop: bool = ...) -> None: ...

class SendReceipt(_message.Message):
    __slots__ = ["acked", "calls_only", "dropped", "duplicate", "eligible", "message_id", "no_consumers", "reason", "request_id", "status"]
    class Status(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    ACKED_FIELD_NUMBER: _ClassVar[int]
    CALLS_ONLY_FIELD_NUMBER: _ClassVar[int]
    DROPPED_FIELD_NUMBER: _ClassVar[int]
    DUPLICATE_FIELD_NUMBER: _ClassVar[int]
    ELIGIBLE_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_ID_FIELD_NUMBER: _ClassVar[int]
    NO_CONSUMERS_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STATUS_ACKED: SendReceipt.Status
    STATUS_FIELD_NUMBER: _ClassVar[int]
    STATUS_NACKED: SendReceipt.Status
    STATUS_STORED: SendReceipt.Status
    STATUS_TIMED_OUT: SendReceipt.Status
    STATUS_UNSPECIFIED: SendReceipt.Status
    acked: int
    calls_only: bool
    dropped: bool
    duplicate: bool
    eligible: int
    message_id: str
    no_consumers: bool
    reason: str
    request_id: str
    status: SendReceipt.Status
    def __init__(self, request_id: _Optional[str] = ..., message_id: _Optional[str] = ..., status: _Optional[_Union[SendReceipt.Status, str]] = ..., reason: _Optional[str] = ..., duplicate: bool = ..., acked: _Optional[int] = ..., eligible: _Optional[int] = ..., no_consumers: bool = ..., calls_only: bool = ..., dropped: bool = ...) -> None: ...

class Tracking(_message.Message):
    __slots__ = ["mode", "timeout_ms"]
    MODE_FIELD_NUMBER: _ClassVar[int]
    TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    mode: TrackingMode
    timeout_ms: int
    def __init__(self, mode: _Optional[_Union[TrackingMode, str]] = ..., timeout_ms: _Optional[int] = ...) -> None: ...

class MessageType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class TrackingMode(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
