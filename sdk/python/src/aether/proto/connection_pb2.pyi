from aether.proto import authority_pb2 as _authority_pb2
from aether.proto import card_pb2 as _card_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

ACK_MODE_AUTO: AckMode
ACK_MODE_CLIENT: AckMode
ACK_MODE_UNSPECIFIED: AckMode
DESCRIPTOR: _descriptor.FileDescriptor
LIVENESS_ENFORCED: Liveness
LIVENESS_MONITORED: Liveness
LIVENESS_UNSPECIFIED: Liveness

class AgentIdentity(_message.Message):
    __slots__ = ["implementation", "specifier", "workspace"]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    implementation: str
    specifier: str
    workspace: str
    def __init__(self, workspace: _Optional[str] = ..., implementation: _Optional[str] = ..., specifier: _Optional[str] = ...) -> None: ...

class BridgeIdentity(_message.Message):
    __slots__ = ["implementation", "specifier"]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    implementation: str
    specifier: str
    def __init__(self, implementation: _Optional[str] = ..., specifier: _Optional[str] = ...) -> None: ...

class BuildInfo(_message.Message):
    __slots__ = ["built_at", "commit", "os", "runtime"]
    BUILT_AT_FIELD_NUMBER: _ClassVar[int]
    COMMIT_FIELD_NUMBER: _ClassVar[int]
    OS_FIELD_NUMBER: _ClassVar[int]
    RUNTIME_FIELD_NUMBER: _ClassVar[int]
    built_at: str
    commit: str
    os: str
    runtime: str
    def __init__(self, commit: _Optional[str] = ..., built_at: _Optional[str] = ..., runtime: _Optional[str] = ..., os: _Optional[str] = ...) -> None: ...

class ConfigSnapshot(_message.Message):
    __slots__ = ["global_exclusive_kv", "global_kv", "kv", "task_context", "truncated", "workspace_exclusive_kv"]
    class GlobalExclusiveKvEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...
    class GlobalKvEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...
    class KvEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...
    class TaskContextEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    class WorkspaceExclusiveKvEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...
    GLOBAL_EXCLUSIVE_KV_FIELD_NUMBER: _ClassVar[int]
    GLOBAL_KV_FIELD_NUMBER: _ClassVar[int]
    KV_FIELD_NUMBER: _ClassVar[int]
    TASK_CONTEXT_FIELD_NUMBER: _ClassVar[int]
    TRUNCATED_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_EXCLUSIVE_KV_FIELD_NUMBER: _ClassVar[int]
    global_exclusive_kv: _containers.ScalarMap[str, bytes]
    global_kv: _containers.ScalarMap[str, bytes]
    kv: _containers.ScalarMap[str, bytes]
    task_context: _containers.ScalarMap[str, str]
    truncated: bool
    workspace_exclusive_kv: _containers.ScalarMap[str, bytes]
    def __init__(self, kv: _Optional[_Mapping[str, bytes]] = ..., global_kv: _Optional[_Mapping[str, bytes]] = ..., task_context: _Optional[_Mapping[str, str]] = ..., workspace_exclusive_kv: _Optional[_Mapping[str, bytes]] = ..., global_exclusive_kv: _Optional[_Mapping[str, bytes]] = ..., truncated: bool = ...) -> None: ...

class ConnectionAck(_message.Message):
    __slots__ = ["agent_scoped_ids", "assigned_id", "batch", "credential_expires_at_ms", "epoch", "heartbeat_interval_ms", "history_id", "initial_connection_unix_ms", "marks_errors", "max_payload_bytes", "negotiated_extensions", "public_url", "pulse_ticket", "reconnection_count", "recovery_ticket", "resume_secret", "resumed", "server_build_info", "server_supported_extensions", "server_version", "session_id", "workspace"]
    AGENT_SCOPED_IDS_FIELD_NUMBER: _ClassVar[int]
    ASSIGNED_ID_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    CREDENTIAL_EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    EPOCH_FIELD_NUMBER: _ClassVar[int]
    HEARTBEAT_INTERVAL_MS_FIELD_NUMBER: _ClassVar[int]
    HISTORY_ID_FIELD_NUMBER: _ClassVar[int]
    INITIAL_CONNECTION_UNIX_MS_FIELD_NUMBER: _ClassVar[int]
    MARKS_ERRORS_FIELD_NUMBER: _ClassVar[int]
    MAX_PAYLOAD_BYTES_FIELD_NUMBER: _ClassVar[int]
    NEGOTIATED_EXTENSIONS_FIELD_NUMBER: _ClassVar[int]
    PUBLIC_URL_FIELD_NUMBER: _ClassVar[int]
    PULSE_TICKET_FIELD_NUMBER: _ClassVar[int]
    RECONNECTION_COUNT_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_TICKET_FIELD_NUMBER: _ClassVar[int]
    RESUMED_FIELD_NUMBER: _ClassVar[int]
    RESUME_SECRET_FIELD_NUMBER: _ClassVar[int]
    SERVER_BUILD_INFO_FIELD_NUMBER: _ClassVar[int]
    SERVER_SUPPORTED_EXTENSIONS_FIELD_NUMBER: _ClassVar[int]
    SERVER_VERSION_FIELD_NUMBER: _ClassVar[int]
    SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    agent_scoped_ids: bool
    assigned_id: str
    batch: bool
    credential_expires_at_ms: int
    epoch: int
    heartbeat_interval_ms: int
    history_id: str
    initial_connection_unix_ms: int
    marks_errors: bool
    max_payload_bytes: int
    negotiated_extensions: _containers.RepeatedCompositeFieldContainer[NegotiatedExtension]
    public_url: str
    pulse_ticket: str
    reconnection_count: int
    recovery_ticket: bytes
    resume_secret: str
    resumed: bool
    server_build_info: BuildInfo
    server_supported_extensions: _containers.RepeatedScalarFieldContainer[str]
    server_version: str
    session_id: str
    workspace: str
    def __init__(self, session_id: _Optional[str] = ..., resumed: bool = ..., assigned_id: _Optional[str] = ..., negotiated_extensions: _Optional[_Iterable[_Union[NegotiatedExtension, _Mapping]]] = ..., server_supported_extensions: _Optional[_Iterable[str]] = ..., server_version: _Optional[str] = ..., server_build_info: _Optional[_Union[BuildInfo, _Mapping]] = ..., initial_connection_unix_ms: _Optional[int] = ..., reconnection_count: _Optional[int] = ..., max_payload_bytes: _Optional[int] = ..., heartbeat_interval_ms: _Optional[int] = ..., credential_expires_at_ms: _Optional[int] = ..., epoch: _Optional[int] = ..., batch: bool = ..., resume_secret: _Optional[str] = ..., public_url: _Optional[str] = ..., marks_errors: bool = ..., pulse_ticket: _Optional[str] = ..., agent_scoped_ids: bool = ..., recovery_ticket: _Optional[bytes] = ..., workspace: _Optional[str] = ..., history_id: _Optional[str] = ...) -> None: ...

class ConnectionStatusRequest(_message.Message):
    __slots__ = ["principal", "request_id"]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    principal: _authority_pb2.PrincipalRef
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., principal: _Optional[_Union[_authority_pb2.PrincipalRef, _Mapping]] = ...) -> None: ...

class ConnectionStatusResponse(_message.Message):
    __slots__ = ["connected", "error", "last_seen_at", "ok", "request_id"]
    CONNECTED_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    LAST_SEEN_AT_FIELD_NUMBER: _ClassVar[int]
    OK_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    connected: bool
    error: str
    last_seen_at: int
    ok: bool
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., ok: bool = ..., error: _Optional[str] = ..., connected: bool = ..., last_seen_at: _Optional[int] = ...) -> None: ...

class CredentialExpiring(_message.Message):
    __slots__ = ["expires_at_ms"]
    EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    expires_at_ms: int
    def __init__(self, expires_at_ms: _Optional[int] = ...) -> None: ...

class DeliveryOptions(_message.Message):
    __slots__ = ["ack_mode", "batch", "durable", "echo", "filters", "max_unacked", "not_durable", "prefetch"]
    ACK_MODE_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    DURABLE_FIELD_NUMBER: _ClassVar[int]
    ECHO_FIELD_NUMBER: _ClassVar[int]
    FILTERS_FIELD_NUMBER: _ClassVar[int]
    MAX_UNACKED_FIELD_NUMBER: _ClassVar[int]
    NOT_DURABLE_FIELD_NUMBER: _ClassVar[int]
    PREFETCH_FIELD_NUMBER: _ClassVar[int]
    ack_mode: AckMode
    batch: bool
    durable: bool
    echo: bool
    filters: _containers.RepeatedCompositeFieldContainer[TopicFilter]
    max_unacked: int
    not_durable: bool
    prefetch: Prefetch
    def __init__(self, ack_mode: _Optional[_Union[AckMode, str]] = ..., max_unacked: _Optional[int] = ..., filters: _Optional[_Iterable[_Union[TopicFilter, _Mapping]]] = ..., echo: bool = ..., batch: bool = ..., prefetch: _Optional[_Union[Prefetch, _Mapping]] = ..., durable: bool = ..., not_durable: bool = ...) -> None: ...

class DrainTasks(_message.Message):
    __slots__ = ["return_unclaimed"]
    RETURN_UNCLAIMED_FIELD_NUMBER: _ClassVar[int]
    return_unclaimed: bool
    def __init__(self, return_unclaimed: bool = ...) -> None: ...

class ErrorResponse(_message.Message):
    __slots__ = ["code", "details", "message", "request_id", "retry_after_ms", "retryable"]
    class DetailsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    CODE_FIELD_NUMBER: _ClassVar[int]
    DETAILS_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RETRYABLE_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    code: str
    details: _containers.ScalarMap[str, str]
    message: str
    request_id: str
    retry_after_ms: int
    retryable: bool
    def __init__(self, code: _Optional[str] = ..., message: _Optional[str] = ..., retryable: bool = ..., retry_after_ms: _Optional[int] = ..., request_id: _Optional[str] = ..., details: _Optional[_Mapping[str, str]] = ...) -> None: ...

class ExtensionDeclaration(_message.Message):
    __slots__ = ["json_schema", "required", "uri", "version"]
    JSON_SCHEMA_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_FIELD_NUMBER: _ClassVar[int]
    URI_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    json_schema: str
    required: bool
    uri: str
    version: str
    def __init__(self, uri: _Optional[str] = ..., version: _Optional[str] = ..., required: bool = ..., json_schema: _Optional[str] = ...) -> None: ...

class Heartbeat(_message.Message):
    __slots__ = ["recovery_ticket", "sent_at_ms"]
    RECOVERY_TICKET_FIELD_NUMBER: _ClassVar[int]
    SENT_AT_MS_FIELD_NUMBER: _ClassVar[int]
    recovery_ticket: bytes
    sent_at_ms: int
    def __init__(self, sent_at_ms: _Optional[int] = ..., recovery_ticket: _Optional[bytes] = ...) -> None: ...

class InitConnection(_message.Message):
    __slots__ = ["agent", "bridge", "card", "client_build_info", "client_instance", "client_sdk", "client_version", "credentials", "delivery", "drain_tasks", "extensions", "liveness", "max_tasks", "metrics_bridge", "orchestrator", "recovery", "resume_secret", "resume_session_id", "running_tasks", "service", "task", "user", "workflow_engine", "workspace"]
    class CredentialsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AGENT_FIELD_NUMBER: _ClassVar[int]
    BRIDGE_FIELD_NUMBER: _ClassVar[int]
    CARD_FIELD_NUMBER: _ClassVar[int]
    CLIENT_BUILD_INFO_FIELD_NUMBER: _ClassVar[int]
    CLIENT_INSTANCE_FIELD_NUMBER: _ClassVar[int]
    CLIENT_SDK_FIELD_NUMBER: _ClassVar[int]
    CLIENT_VERSION_FIELD_NUMBER: _ClassVar[int]
    CREDENTIALS_FIELD_NUMBER: _ClassVar[int]
    DELIVERY_FIELD_NUMBER: _ClassVar[int]
    DRAIN_TASKS_FIELD_NUMBER: _ClassVar[int]
    EXTENSIONS_FIELD_NUMBER: _ClassVar[int]
    LIVENESS_FIELD_NUMBER: _ClassVar[int]
    MAX_TASKS_FIELD_NUMBER: _ClassVar[int]
    METRICS_BRIDGE_FIELD_NUMBER: _ClassVar[int]
    ORCHESTRATOR_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_FIELD_NUMBER: _ClassVar[int]
    RESUME_SECRET_FIELD_NUMBER: _ClassVar[int]
    RESUME_SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    RUNNING_TASKS_FIELD_NUMBER: _ClassVar[int]
    SERVICE_FIELD_NUMBER: _ClassVar[int]
    TASK_FIELD_NUMBER: _ClassVar[int]
    USER_FIELD_NUMBER: _ClassVar[int]
    WORKFLOW_ENGINE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    agent: AgentIdentity
    bridge: BridgeIdentity
    card: _card_pb2.AgentCard
    client_build_info: BuildInfo
    client_instance: str
    client_sdk: str
    client_version: str
    credentials: _containers.ScalarMap[str, str]
    delivery: DeliveryOptions
    drain_tasks: DrainTasks
    extensions: _containers.RepeatedCompositeFieldContainer[ExtensionDeclaration]
    liveness: Liveness
    max_tasks: int
    metrics_bridge: MetricsBridgeIdentity
    orchestrator: OrchestratorIdentity
    recovery: RecoveryCursor
    resume_secret: str
    resume_session_id: str
    running_tasks: bool
    service: ServiceIdentity
    task: TaskIdentity
    user: UserIdentity
    workflow_engine: WorkflowEngineIdentity
    workspace: str
    def __init__(self, agent: _Optional[_Union[AgentIdentity, _Mapping]] = ..., task: _Optional[_Union[TaskIdentity, _Mapping]] = ..., user: _Optional[_Union[UserIdentity, _Mapping]] = ..., orchestrator: _Optional[_Union[OrchestratorIdentity, _Mapping]] = ..., workflow_engine: _Optional[_Union[WorkflowEngineIdentity, _Mapping]] = ..., metrics_bridge: _Optional[_Union[MetricsBridgeIdentity, _Mapping]] = ..., bridge: _Optional[_Union[BridgeIdentity, _Mapping]] = ..., service: _Optional[_Union[ServiceIdentity, _Mapping]] = ..., credentials: _Optional[_Mapping[str, str]] = ..., resume_session_id: _Optional[str] = ..., extensions: _Optional[_Iterable[_Union[ExtensionDeclaration, _Mapping]]] = ..., client_version: _Optional[str] = ..., client_sdk: _Optional[str] = ..., client_build_info: _Optional[_Union[BuildInfo, _Mapping]] = ..., delivery: _Optional[_Union[DeliveryOptions, _Mapping]] = ..., workspace: _Optional[str] = ..., client_instance: _Optional[str] = ..., resume_secret: _Optional[str] = ..., max_tasks: _Optional[int] = ..., running_tasks: bool = ..., drain_tasks: _Optional[_Union[DrainTasks, _Mapping]] = ..., card: _Optional[_Union[_card_pb2.AgentCard, _Mapping]] = ..., liveness: _Optional[_Union[Liveness, str]] = ..., recovery: _Optional[_Union[RecoveryCursor, _Mapping]] = ...) -> None: ...

class MetricsBridgeIdentity(_message.Message):
    __slots__ = ["instance_id"]
    INSTANCE_ID_FIELD_NUMBER: _ClassVar[int]
    instance_id: str
    def __init__(self, instance_id: _Optional[str] = ...) -> None: ...

class NegotiatedExtension(_message.Message):
    __slots__ = ["rejection_reason", "supported", "uri", "version"]
    REJECTION_REASON_FIELD_NUMBER: _ClassVar[int]
    SUPPORTED_FIELD_NUMBER: _ClassVar[int]
    URI_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    rejection_reason: str
    supported: bool
    uri: str
    version: str
    def __init__(self, uri: _Optional[str] = ..., version: _Optional[str] = ..., supported: bool = ..., rejection_reason: _Optional[str] = ...) -> None: ...

class OrchestratorIdentity(_message.Message):
    __slots__ = ["implementation", "specifier", "supported_profiles"]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    SUPPORTED_PROFILES_FIELD_NUMBER: _ClassVar[int]
    implementation: str
    specifier: str
    supported_profiles: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, implementation: _Optional[str] = ..., specifier: _Optional[str] = ..., supported_profiles: _Optional[_Iterable[str]] = ...) -> None: ...

class Prefetch(_message.Message):
    __slots__ = ["jobs", "one_per_sender"]
    JOBS_FIELD_NUMBER: _ClassVar[int]
    ONE_PER_SENDER_FIELD_NUMBER: _ClassVar[int]
    jobs: int
    one_per_sender: bool
    def __init__(self, jobs: _Optional[int] = ..., one_per_sender: bool = ...) -> None: ...

class PulseRequest(_message.Message):
    __slots__ = ["ticket"]
    TICKET_FIELD_NUMBER: _ClassVar[int]
    ticket: str
    def __init__(self, ticket: _Optional[str] = ...) -> None: ...

class PulseResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class Reauthenticate(_message.Message):
    __slots__ = ["credentials"]
    class CredentialsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    CREDENTIALS_FIELD_NUMBER: _ClassVar[int]
    credentials: _containers.ScalarMap[str, str]
    def __init__(self, credentials: _Optional[_Mapping[str, str]] = ...) -> None: ...

class Reauthenticated(_message.Message):
    __slots__ = ["expires_at_ms"]
    EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    expires_at_ms: int
    def __init__(self, expires_at_ms: _Optional[int] = ...) -> None: ...

class RecoveryCursor(_message.Message):
    __slots__ = ["positions", "ticket"]
    class PositionsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: int
        def __init__(self, key: _Optional[str] = ..., value: _Optional[int] = ...) -> None: ...
    POSITIONS_FIELD_NUMBER: _ClassVar[int]
    TICKET_FIELD_NUMBER: _ClassVar[int]
    positions: _containers.ScalarMap[str, int]
    ticket: bytes
    def __init__(self, ticket: _Optional[bytes] = ..., positions: _Optional[_Mapping[str, int]] = ...) -> None: ...

class ServiceIdentity(_message.Message):
    __slots__ = ["implementation", "no_pool_consumer", "replica", "specifier"]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    NO_POOL_CONSUMER_FIELD_NUMBER: _ClassVar[int]
    REPLICA_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    implementation: str
    no_pool_consumer: bool
    replica: bool
    specifier: str
    def __init__(self, implementation: _Optional[str] = ..., specifier: _Optional[str] = ..., no_pool_consumer: bool = ..., replica: bool = ...) -> None: ...

class Signal(_message.Message):
    __slots__ = ["code", "reason", "reconnect_after_ms", "type"]
    class SignalType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    CODE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    RECONNECT_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    SIGNAL_TYPE_FORCE_DISCONNECT: Signal.SignalType
    SIGNAL_TYPE_GRACEFUL_DISCONNECT: Signal.SignalType
    TYPE_FIELD_NUMBER: _ClassVar[int]
    code: str
    reason: str
    reconnect_after_ms: int
    type: Signal.SignalType
    def __init__(self, type: _Optional[_Union[Signal.SignalType, str]] = ..., reason: _Optional[str] = ..., reconnect_after_ms: _Optional[int] = ..., code: _Optional[str] = ...) -> None: ...

class SwitchWorkspace(_message.Message):
    __slots__ = ["new_workspace_id"]
    NEW_WORKSPACE_ID_FIELD_NUMBER: _ClassVar[int]
    new_workspace_id: str
    def __init__(self, new_workspace_id: _Optional[str] = ...) -> None: ...

class TaskIdentity(_message.Message):
    __slots__ = ["implementation", "unique_specifier", "workspace"]
    IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    UNIQUE_SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    implementation: str
    unique_specifier: str
    workspace: str
    def __init__(self, workspace: _Optional[str] = ..., implementation: _Optional[str] = ..., unique_specifier: _Optional[str] = ...) -> None: ...

class TopicFilter(_message.Message):
    __slots__ = ["fair", "subjects", "topic_prefix"]
    FAIR_FIELD_NUMBER: _ClassVar[int]
    SUBJECTS_FIELD_NUMBER: _ClassVar[int]
    TOPIC_PREFIX_FIELD_NUMBER: _ClassVar[int]
    fair: bool
    subjects: _containers.RepeatedScalarFieldContainer[str]
    topic_prefix: str
    def __init__(self, topic_prefix: _Optional[str] = ..., subjects: _Optional[_Iterable[str]] = ..., fair: bool = ...) -> None: ...

class UserIdentity(_message.Message):
    __slots__ = ["user_id", "window_id"]
    USER_ID_FIELD_NUMBER: _ClassVar[int]
    WINDOW_ID_FIELD_NUMBER: _ClassVar[int]
    user_id: str
    window_id: str
    def __init__(self, user_id: _Optional[str] = ..., window_id: _Optional[str] = ...) -> None: ...

class WorkflowEngineIdentity(_message.Message):
    __slots__ = ["instance_id"]
    INSTANCE_ID_FIELD_NUMBER: _ClassVar[int]
    instance_id: str
    def __init__(self, instance_id: _Optional[str] = ...) -> None: ...

class WorkspaceSwitched(_message.Message):
    __slots__ = ["recovery_ticket", "workspace"]
    RECOVERY_TICKET_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    recovery_ticket: bytes
    workspace: str
    def __init__(self, workspace: _Optional[str] = ..., recovery_ticket: _Optional[bytes] = ...) -> None: ...

class Liveness(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class AckMode(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
