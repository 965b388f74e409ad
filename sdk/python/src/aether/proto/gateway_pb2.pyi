from aether.proto import admin_pb2 as _admin_pb2
from aether.proto import application_pb2 as _application_pb2
from aether.proto import authority_pb2 as _authority_pb2
from aether.proto import call_pb2 as _call_pb2
from aether.proto import connection_pb2 as _connection_pb2
from aether.proto import file_pb2 as _file_pb2
from aether.proto import input_pb2 as _input_pb2
from aether.proto import journal_pb2 as _journal_pb2
from aether.proto import kv_pb2 as _kv_pb2
from aether.proto import launcher_pb2 as _launcher_pb2
from aether.proto import live_pb2 as _live_pb2
from aether.proto import messaging_pb2 as _messaging_pb2
from aether.proto import progress_pb2 as _progress_pb2
from aether.proto import schedule_pb2 as _schedule_pb2
from aether.proto import task_pb2 as _task_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class DownstreamMessage(_message.Message):
    __slots__ = ["acl", "active_extensions", "admin", "agent", "append_task_events", "audit_response", "authority_grant", "authority_grant_revocation", "authority_request_event", "authority_request_response", "batch", "call_done", "call_state", "callback_address", "checkpoint", "config", "connection_ack", "connection_status_response", "conversation", "conversation_list", "create_task", "credential_expiring", "dead_letter", "dropped_request", "error", "file", "gap", "heartbeat", "inbox_progress", "input_page", "journal", "journal_page", "kv", "launcher_status", "launcher_wake", "message_status", "msg", "progress_update", "proxy_http_body_chunk", "proxy_http_control", "proxy_http_request", "proxy_http_response", "question_list", "reader_joined", "reauthenticated", "receipt", "release_call", "reply", "resolve_authority_response", "running_tasks", "schedule_list", "serve_calls", "session_response", "signal", "submit_audit_event_response", "subscribe_task_events", "task_assignment", "task_event", "task_event_batch", "task_hibernated", "task_op", "task_query", "task_subscription_response", "token", "tunnel_ack", "tunnel_close", "tunnel_data", "turn_ended", "workflow_op", "workflow_response", "workspace", "workspace_switched"]
    ACL_FIELD_NUMBER: _ClassVar[int]
    ACTIVE_EXTENSIONS_FIELD_NUMBER: _ClassVar[int]
    ADMIN_FIELD_NUMBER: _ClassVar[int]
    AGENT_FIELD_NUMBER: _ClassVar[int]
    APPEND_TASK_EVENTS_FIELD_NUMBER: _ClassVar[int]
    AUDIT_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_GRANT_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_GRANT_REVOCATION_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_REQUEST_EVENT_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_REQUEST_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    CALLBACK_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    CALL_DONE_FIELD_NUMBER: _ClassVar[int]
    CALL_STATE_FIELD_NUMBER: _ClassVar[int]
    CHECKPOINT_FIELD_NUMBER: _ClassVar[int]
    CONFIG_FIELD_NUMBER: _ClassVar[int]
    CONNECTION_ACK_FIELD_NUMBER: _ClassVar[int]
    CONNECTION_STATUS_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_LIST_FIELD_NUMBER: _ClassVar[int]
    CREATE_TASK_FIELD_NUMBER: _ClassVar[int]
    CREDENTIAL_EXPIRING_FIELD_NUMBER: _ClassVar[int]
    DEAD_LETTER_FIELD_NUMBER: _ClassVar[int]
    DROPPED_REQUEST_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    FILE_FIELD_NUMBER: _ClassVar[int]
    GAP_FIELD_NUMBER: _ClassVar[int]
    HEARTBEAT_FIELD_NUMBER: _ClassVar[int]
    INBOX_PROGRESS_FIELD_NUMBER: _ClassVar[int]
    INPUT_PAGE_FIELD_NUMBER: _ClassVar[int]
    JOURNAL_FIELD_NUMBER: _ClassVar[int]
    JOURNAL_PAGE_FIELD_NUMBER: _ClassVar[int]
    KV_FIELD_NUMBER: _ClassVar[int]
    LAUNCHER_STATUS_FIELD_NUMBER: _ClassVar[int]
    LAUNCHER_WAKE_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_STATUS_FIELD_NUMBER: _ClassVar[int]
    MSG_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_UPDATE_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_BODY_CHUNK_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_CONTROL_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_REQUEST_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    QUESTION_LIST_FIELD_NUMBER: _ClassVar[int]
    READER_JOINED_FIELD_NUMBER: _ClassVar[int]
    REAUTHENTICATED_FIELD_NUMBER: _ClassVar[int]
    RECEIPT_FIELD_NUMBER: _ClassVar[int]
    RELEASE_CALL_FIELD_NUMBER: _ClassVar[int]
    REPLY_FIELD_NUMBER: _ClassVar[int]
    RESOLVE_AUTHORITY_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    RUNNING_TASKS_FIELD_NUMBER: _ClassVar[int]
    SCHEDULE_LIST_FIELD_NUMBER: _ClassVar[int]
    SERVE_CALLS_FIELD_NUMBER: _ClassVar[int]
    SESSION_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    SIGNAL_FIELD_NUMBER: _ClassVar[int]
    SUBMIT_AUDIT_EVENT_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIBE_TASK_EVENTS_FIELD_NUMBER: _ClassVar[int]
    TASK_ASSIGNMENT_FIELD_NUMBER: _ClassVar[int]
    TASK_EVENT_BATCH_FIELD_NUMBER: _ClassVar[int]
    TASK_EVENT_FIELD_NUMBER: _ClassVar[int]
    TASK_HIBERNATED_FIELD_NUMBER: _ClassVar[int]
    TASK_OP_FIELD_NUMBER: _ClassVar[int]
    TASK_QUERY_FIELD_NUMBER: _ClassVar[int]
    TASK_SUBSCRIPTION_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    TOKEN_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_ACK_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_CLOSE_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_DATA_FIELD_NUMBER: _ClassVar[int]
    TURN_ENDED_FIELD_NUMBER: _ClassVar[int]
    WORKFLOW_OP_FIELD_NUMBER: _ClassVar[int]
    WORKFLOW_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_SWITCHED_FIELD_NUMBER: _ClassVar[int]
    acl: _admin_pb2.ACLResponse
    active_extensions: _containers.RepeatedScalarFieldContainer[str]
    admin: _admin_pb2.AdminResponse
    agent: _admin_pb2.AgentResponse
    append_task_events: _call_pb2.AppendTaskEventsResponse
    audit_response: _admin_pb2.AuditQueryResponse
    authority_grant: _authority_pb2.AuthorityGrantResponse
    authority_grant_revocation: _authority_pb2.AuthorityGrantRevocation
    authority_request_event: _authority_pb2.AuthorityRequestEvent
    authority_request_response: _authority_pb2.AuthorityRequestOperationResponse
    batch: _containers.RepeatedCompositeFieldContainer[DownstreamMessage]
    call_done: _application_pb2.CallDone
    call_state: _application_pb2.CallStateResponse
    callback_address: _input_pb2.CallbackAddress
    checkpoint: _kv_pb2.CheckpointResponse
    config: _connection_pb2.ConfigSnapshot
    connection_ack: _connection_pb2.ConnectionAck
    connection_status_response: _connection_pb2.ConnectionStatusResponse
    conversation: _call_pb2.ConversationResponse
    conversation_list: _application_pb2.ConversationList
    create_task: _task_pb2.CreateTaskResponse
    credential_expiring: _connection_pb2.CredentialExpiring
    dead_letter: _messaging_pb2.DeadLetterNotice
    dropped_request: _messaging_pb2.DroppedRequest
    error: _connection_pb2.ErrorResponse
    file: _file_pb2.FileResponse
    gap: _messaging_pb2.HistoryGap
    heartbeat: _connection_pb2.Heartbeat
    inbox_progress: _messaging_pb2.InboxProgress
    input_page: _input_pb2.InputPage
    journal: _application_pb2.CallJournal
    journal_page: _journal_pb2.JournalPage
    kv: _kv_pb2.KVResponse
    launcher_status: _launcher_pb2.LauncherStatus
    launcher_wake: _launcher_pb2.LauncherWake
    message_status: _messaging_pb2.MessageStatus
    msg: _messaging_pb2.IncomingMessage
    progress_update: _progress_pb2.ProgressUpdate
    proxy_http_body_chunk: ProxyHttpBodyChunk
    proxy_http_control: ProxyHttpControl
    proxy_http_request: ProxyHttpRequest
    proxy_http_response: ProxyHttpResponse
    question_list: _application_pb2.QuestionList
    reader_joined: _live_pb2.ReaderJoined
    reauthenticated: _connection_pb2.Reauthenticated
    receipt: _messaging_pb2.SendReceipt
    release_call: _application_pb2.ReleaseCall
    reply: _messaging_pb2.IncomingMessage
    resolve_authority_response: _authority_pb2.ResolveAuthorityResponse
    running_tasks: _task_pb2.RunningTasks
    schedule_list: _schedule_pb2.ScheduleList
    serve_calls: _call_pb2.ServeCallsResponse
    session_response: _admin_pb2.SessionOperationResponse
    signal: _connection_pb2.Signal
    submit_audit_event_response: _admin_pb2.SubmitAuditEventResponse
    subscribe_task_events: _call_pb2.SubscribeTaskEventsResponse
    task_assignment: _task_pb2.TaskAssignment
    task_event: _task_pb2.TaskEvent
    task_event_batch: _call_pb2.TaskEventBatch
    task_hibernated: _task_pb2.TaskHibernated
    task_op: _task_pb2.TaskOperationResponse
    task_query: _task_pb2.TaskQueryResponse
    task_subscription_response: _task_pb2.TaskSubscriptionOperationResponse
    token: _admin_pb2.TokenResponse
    tunnel_ack: TunnelAck
    tunnel_close: TunnelClose
    tunnel_data: TunnelData
    turn_ended: _call_pb2.TurnEnded
    workflow_op: _task_pb2.WorkflowOperation
    workflow_response: _task_pb2.WorkflowResponse
    workspace: _admin_pb2.WorkspaceResponse
    workspace_switched: _connection_pb2.WorkspaceSwitched
    def __init__(self, msg: _Optional[_Union[_messaging_pb2.IncomingMessage, _Mapping]] = ..., config: _Optional[_Union[_connection_pb2.ConfigSnapshot, _Mapping]] = ..., signal: _Optional[_Union[_connection_pb2.Signal, _Mapping]] = ..., error: _Optional[_Union[_connection_pb2.ErrorResponse, _Mapping]] = ..., kv: _Optional[_Union[_kv_pb2.KVResponse, _Mapping]] = ..., task_assignment: _Optional[_Union[_task_pb2.TaskAssignment, _Mapping]] = ..., connection_ack: _Optional[_Union[_connection_pb2.ConnectionAck, _Mapping]] = ..., checkpoint: _Optional[_Union[_kv_pb2.CheckpointResponse, _Mapping]] = ..., admin: _Optional[_Union[_admin_pb2.AdminResponse, _Mapping]] = ..., session_response: _Optional[_Union[_admin_pb2.SessionOperationResponse, _Mapping]] = ..., task_query: _Optional[_Union[_task_pb2.TaskQueryResponse, _Mapping]] = ..., task_op: _Optional[_Union[_task_pb2.TaskOperationResponse, _Mapping]] = ..., workspace: _Optional[_Union[_admin_pb2.WorkspaceResponse, _Mapping]] = ..., agent: _Optional[_Union[_admin_pb2.AgentResponse, _Mapping]] = ..., acl: _Optional[_Union[_admin_pb2.ACLResponse, _Mapping]] = ..., progress_update: _Optional[_Union[_progress_pb2.ProgressUpdate, _Mapping]] = ..., workflow_response: _Optional[_Union[_task_pb2.WorkflowResponse, _Mapping]] = ..., workflow_op: _Optional[_Union[_task_pb2.WorkflowOperation, _Mapping]] = ..., token: _Optional[_Union[_admin_pb2.TokenResponse, _Mapping]] = ..., audit_response: _Optional[_Union[_admin_pb2.AuditQueryResponse, _Mapping]] = ..., authority_grant: _Optional[_Union[_authority_pb2.AuthorityGrantResponse, _Mapping]] = ..., create_task: _Optional[_Union[_task_pb2.CreateTaskResponse, _Mapping]] = ..., proxy_http_response: _Optional[_Union[ProxyHttpResponse, _Mapping]] = ..., proxy_http_body_chunk: _Optional[_Union[ProxyHttpBodyChunk, _Mapping]] = ..., tunnel_ack: _Optional[_Union[TunnelAck, _Mapping]] = ..., tunnel_close: _Optional[_Union[TunnelClose, _Mapping]] = ..., tunnel_data: _Optional[_Union[TunnelData, _Mapping]] = ..., proxy_http_request: _Optional[_Union[ProxyHttpRequest, _Mapping]] = ..., resolve_authority_response: _Optional[_Union[_authority_pb2.ResolveAuthorityResponse, _Mapping]] = ..., connection_status_response: _Optional[_Union[_connection_pb2.ConnectionStatusResponse, _Mapping]] = ..., authority_grant_revocation: _Optional[_Union[_authority_pb2.AuthorityGrantRevocation, _Mapping]] = ..., submit_audit_event_response: _Optional[_Union[_admin_pb2.SubmitAuditEventResponse, _Mapping]] = ..., authority_request_response: _Optional[_Union[_authority_pb2.AuthorityRequestOperationResponse, _Mapping]] = ..., authority_request_event: _Optional[_Union[_authority_pb2.AuthorityRequestEvent, _Mapping]] = ..., task_hibernated: _Optional[_Union[_task_pb2.TaskHibernated, _Mapping]] = ..., task_subscription_response: _Optional[_Union[_task_pb2.TaskSubscriptionOperationResponse, _Mapping]] = ..., task_event: _Optional[_Union[_task_pb2.TaskEvent, _Mapping]] = ..., receipt: _Optional[_Union[_messaging_pb2.SendReceipt, _Mapping]] = ..., gap: _Optional[_Union[_messaging_pb2.HistoryGap, _Mapping]] = ..., heartbeat: _Optional[_Union[_connection_pb2.Heartbeat, _Mapping]] = ..., credential_expiring: _Optional[_Union[_connection_pb2.CredentialExpiring, _Mapping]] = ..., workspace_switched: _Optional[_Union[_connection_pb2.WorkspaceSwitched, _Mapping]] = ..., message_status: _Optional[_Union[_messaging_pb2.MessageStatus, _Mapping]] = ..., reauthenticated: _Optional[_Union[_connection_pb2.Reauthenticated, _Mapping]] = ..., dead_letter: _Optional[_Union[_messaging_pb2.DeadLetterNotice, _Mapping]] = ..., reply: _Optional[_Union[_messaging_pb2.IncomingMessage, _Mapping]] = ..., dropped_request: _Optional[_Union[_messaging_pb2.DroppedRequest, _Mapping]] = ..., running_tasks: _Optional[_Union[_task_pb2.RunningTasks, _Mapping]] = ..., serve_calls: _Optional[_Union[_call_pb2.ServeCallsResponse, _Mapping]] = ..., append_task_events: _Optional[_Union[_call_pb2.AppendTaskEventsResponse, _Mapping]] = ..., subscribe_task_events: _Optional[_Union[_call_pb2.SubscribeTaskEventsResponse, _Mapping]] = ..., task_event_batch: _Optional[_Union[_call_pb2.TaskEventBatch, _Mapping]] = ..., conversation: _Optional[_Union[_call_pb2.ConversationResponse, _Mapping]] = ..., turn_ended: _Optional[_Union[_call_pb2.TurnEnded, _Mapping]] = ..., journal: _Optional[_Union[_application_pb2.CallJournal, _Mapping]] = ..., call_done: _Optional[_Union[_application_pb2.CallDone, _Mapping]] = ..., release_call: _Optional[_Union[_application_pb2.ReleaseCall, _Mapping]] = ..., question_list: _Optional[_Union[_application_pb2.QuestionList, _Mapping]] = ..., conversation_list: _Optional[_Union[_application_pb2.ConversationList, _Mapping]] = ..., call_state: _Optional[_Union[_application_pb2.CallStateResponse, _Mapping]] = ..., journal_page: _Optional[_Union[_journal_pb2.JournalPage, _Mapping]] = ..., callback_address: _Optional[_Union[_input_pb2.CallbackAddress, _Mapping]] = ..., input_page: _Optional[_Union[_input_pb2.InputPage, _Mapping]] = ..., schedule_list: _Optional[_Union[_schedule_pb2.ScheduleList, _Mapping]] = ..., reader_joined: _Optional[_Union[_live_pb2.ReaderJoined, _Mapping]] = ..., launcher_status: _Optional[_Union[_launcher_pb2.LauncherStatus, _Mapping]] = ..., launcher_wake: _Optional[_Union[_launcher_pb2.LauncherWake, _Mapping]] = ..., inbox_progress: _Optional[_Union[_messaging_pb2.InboxProgress, _Mapping]] = ..., file: _Optional[_Union[_file_pb2.FileResponse, _Mapping]] = ..., proxy_http_control: _Optional[_Union[ProxyHttpControl, _Mapping]] = ..., active_extensions: _Optional[_Iterable[str]] = ..., batch: _Optional[_Iterable[_Union[DownstreamMessage, _Mapping]]] = ...) -> None: ...

class ProxyError(_message.Message):
    __slots__ = ["kind", "message", "retry_after_ms"]
    class Kind(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    KIND_ACL_DENIED: ProxyError.Kind
    KIND_DECODE_FAILED: ProxyError.Kind
    KIND_DIAL_FAILED: ProxyError.Kind
    KIND_FIELD_NUMBER: _ClassVar[int]
    KIND_PAYLOAD_TOO_LARGE: ProxyError.Kind
    KIND_SIDECAR_UNAVAILABLE: ProxyError.Kind
    KIND_TIMEOUT: ProxyError.Kind
    KIND_UNKNOWN: ProxyError.Kind
    KIND_UPSTREAM_RESET: ProxyError.Kind
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    kind: ProxyError.Kind
    message: str
    retry_after_ms: int
    def __init__(self, kind: _Optional[_Union[ProxyError.Kind, str]] = ..., message: _Optional[str] = ..., retry_after_ms: _Optional[int] = ...) -> None: ...

class ProxyHttpBodyChunk(_message.Message):
    __slots__ = ["data", "fin", "is_request", "request_id", "seq"]
    DATA_FIELD_NUMBER: _ClassVar[int]
    FIN_FIELD_NUMBER: _ClassVar[int]
    IS_REQUEST_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SEQ_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    fin: bool
    is_request: bool
    request_id: str
    seq: int
    def __init__(self, request_id: _Optional[str] = ..., is_request: bool = ..., seq: _Optional[int] = ..., data: _Optional[bytes] = ..., fin: bool = ...) -> None: ...

class ProxyHttpControl(_message.Message):
    __slots__ = ["cancel", "credit", "is_request", "request_id"]
    CANCEL_FIELD_NUMBER: _ClassVar[int]
    CREDIT_FIELD_NUMBER: _ClassVar[int]
    IS_REQUEST_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    cancel: bool
    credit: int
    is_request: bool
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., is_request: bool = ..., credit: _Optional[int] = ..., cancel: bool = ...) -> None: ...

class ProxyHttpRequest(_message.Message):
    __slots__ = ["app_workspace", "authorization", "backend_name", "body", "body_chunked", "follow_redirects", "headers", "max_response_body_bytes", "method", "path", "proxy_chain_depth", "request_id", "stream_idle_timeout_ms", "stream_response_indefinitely", "target_topic", "timeout_ms"]
    class HeadersEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    APP_WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    AUTHORIZATION_FIELD_NUMBER: _ClassVar[int]
    BACKEND_NAME_FIELD_NUMBER: _ClassVar[int]
    BODY_CHUNKED_FIELD_NUMBER: _ClassVar[int]
    BODY_FIELD_NUMBER: _ClassVar[int]
    FOLLOW_REDIRECTS_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    MAX_RESPONSE_BODY_BYTES_FIELD_NUMBER: _ClassVar[int]
    METHOD_FIELD_NUMBER: _ClassVar[int]
    PATH_FIELD_NUMBER: _ClassVar[int]
    PROXY_CHAIN_DEPTH_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STREAM_IDLE_TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    STREAM_RESPONSE_INDEFINITELY_FIELD_NUMBER: _ClassVar[int]
    TARGET_TOPIC_FIELD_NUMBER: _ClassVar[int]
    TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    app_workspace: str
    authorization: _authority_pb2.AuthorizationContext
    backend_name: str
    body: bytes
    body_chunked: bool
    follow_redirects: bool
    headers: _containers.ScalarMap[str, str]
    max_response_body_bytes: int
    method: str
    path: str
    proxy_chain_depth: int
    request_id: str
    stream_idle_timeout_ms: int
    stream_response_indefinitely: bool
    target_topic: str
    timeout_ms: int
    def __init__(self, request_id: _Optional[str] = ..., target_topic: _Optional[str] = ..., method: _Optional[str] = ..., path: _Optional[str] = ..., headers: _Optional[_Mapping[str, str]] = ..., body: _Optional[bytes] = ..., body_chunked: bool = ..., authorization: _Optional[_Union[_authority_pb2.AuthorizationContext, _Mapping]] = ..., app_workspace: _Optional[str] = ..., timeout_ms: _Optional[int] = ..., follow_redirects: bool = ..., backend_name: _Optional[str] = ..., stream_response_indefinitely: bool = ..., stream_idle_timeout_ms: _Optional[int] = ..., max_response_body_bytes: _Optional[int] = ..., proxy_chain_depth: _Optional[int] = ...) -> None: ...

class ProxyHttpResponse(_message.Message):
    __slots__ = ["body", "body_chunked", "error", "headers", "more_cookies", "request_id", "status_code"]
    class HeadersEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    BODY_CHUNKED_FIELD_NUMBER: _ClassVar[int]
    BODY_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    MORE_COOKIES_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STATUS_CODE_FIELD_NUMBER: _ClassVar[int]
    body: bytes
    body_chunked: bool
    error: ProxyError
    headers: _containers.ScalarMap[str, str]
    more_cookies: _containers.RepeatedScalarFieldContainer[str]
    request_id: str
    status_code: int
    def __init__(self, request_id: _Optional[str] = ..., status_code: _Optional[int] = ..., headers: _Optional[_Mapping[str, str]] = ..., body: _Optional[bytes] = ..., body_chunked: bool = ..., error: _Optional[_Union[ProxyError, _Mapping]] = ..., more_cookies: _Optional[_Iterable[str]] = ...) -> None: ...

class TunnelAck(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class TunnelClose(_message.Message):
    __slots__ = ["detail", "reason", "tunnel_id"]
    class Reason(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    DETAIL_FIELD_NUMBER: _ClassVar[int]
    REASON_ERROR: TunnelClose.Reason
    REASON_FIELD_NUMBER: _ClassVar[int]
    REASON_UNSPECIFIED: TunnelClose.Reason
    TUNNEL_ID_FIELD_NUMBER: _ClassVar[int]
    detail: str
    reason: TunnelClose.Reason
    tunnel_id: str
    def __init__(self, tunnel_id: _Optional[str] = ..., reason: _Optional[_Union[TunnelClose.Reason, str]] = ..., detail: _Optional[str] = ...) -> None: ...

class TunnelData(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class TunnelOpen(_message.Message):
    __slots__ = ["tunnel_id"]
    TUNNEL_ID_FIELD_NUMBER: _ClassVar[int]
    tunnel_id: str
    def __init__(self, tunnel_id: _Optional[str] = ...) -> None: ...

class UpstreamMessage(_message.Message):
    __slots__ = ["ack", "acl_op", "active_extensions", "admin_query", "agent_op", "append_task_events", "audit_query", "authority_grant_op", "authority_request_op", "await_replies", "batch", "call_state_op", "checkpoint_op", "connection_status_request", "conversation_op", "conversation_query", "create_task", "drain_tasks", "file_request", "heartbeat", "inbox_query", "init", "kv_op", "launcher_report", "list_conversations", "list_questions", "live_output", "open_callback", "open_journal", "progress", "proxy_http_body_chunk", "proxy_http_control", "proxy_http_request", "proxy_http_response", "read_input", "read_journal", "read_steps", "reauthenticate", "repair_output", "resolve_authority_request", "save_step", "schedule_op", "send", "send_to_call", "serve_calls", "session_op", "submit_audit_event", "subscribe_task_events", "switch_workspace", "task_op", "task_query", "task_subscription_op", "token_op", "tunnel_ack", "tunnel_close", "tunnel_data", "tunnel_open", "unsubscribe_task_events", "update_filters", "void_output", "where_is", "workflow_op", "workflow_response", "workspace_op", "write_journal"]
    ACK_FIELD_NUMBER: _ClassVar[int]
    ACL_OP_FIELD_NUMBER: _ClassVar[int]
    ACTIVE_EXTENSIONS_FIELD_NUMBER: _ClassVar[int]
    ADMIN_QUERY_FIELD_NUMBER: _ClassVar[int]
    AGENT_OP_FIELD_NUMBER: _ClassVar[int]
    APPEND_TASK_EVENTS_FIELD_NUMBER: _ClassVar[int]
    AUDIT_QUERY_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_GRANT_OP_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_REQUEST_OP_FIELD_NUMBER: _ClassVar[int]
    AWAIT_REPLIES_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    CALL_STATE_OP_FIELD_NUMBER: _ClassVar[int]
    CHECKPOINT_OP_FIELD_NUMBER: _ClassVar[int]
    CONNECTION_STATUS_REQUEST_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_OP_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_QUERY_FIELD_NUMBER: _ClassVar[int]
    CREATE_TASK_FIELD_NUMBER: _ClassVar[int]
    DRAIN_TASKS_FIELD_NUMBER: _ClassVar[int]
    FILE_REQUEST_FIELD_NUMBER: _ClassVar[int]
    HEARTBEAT_FIELD_NUMBER: _ClassVar[int]
    INBOX_QUERY_FIELD_NUMBER: _ClassVar[int]
    INIT_FIELD_NUMBER: _ClassVar[int]
    KV_OP_FIELD_NUMBER: _ClassVar[int]
    LAUNCHER_REPORT_FIELD_NUMBER: _ClassVar[int]
    LIST_CONVERSATIONS_FIELD_NUMBER: _ClassVar[int]
    LIST_QUESTIONS_FIELD_NUMBER: _ClassVar[int]
    LIVE_OUTPUT_FIELD_NUMBER: _ClassVar[int]
    OPEN_CALLBACK_FIELD_NUMBER: _ClassVar[int]
    OPEN_JOURNAL_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_BODY_CHUNK_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_CONTROL_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_REQUEST_FIELD_NUMBER: _ClassVar[int]
    PROXY_HTTP_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    READ_INPUT_FIELD_NUMBER: _ClassVar[int]
    READ_JOURNAL_FIELD_NUMBER: _ClassVar[int]
    READ_STEPS_FIELD_NUMBER: _ClassVar[int]
    REAUTHENTICATE_FIELD_NUMBER: _ClassVar[int]
    REPAIR_OUTPUT_FIELD_NUMBER: _ClassVar[int]
    RESOLVE_AUTHORITY_REQUEST_FIELD_NUMBER: _ClassVar[int]
    SAVE_STEP_FIELD_NUMBER: _ClassVar[int]
    SCHEDULE_OP_FIELD_NUMBER: _ClassVar[int]
    SEND_FIELD_NUMBER: _ClassVar[int]
    SEND_TO_CALL_FIELD_NUMBER: _ClassVar[int]
    SERVE_CALLS_FIELD_NUMBER: _ClassVar[int]
    SESSION_OP_FIELD_NUMBER: _ClassVar[int]
    SUBMIT_AUDIT_EVENT_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIBE_TASK_EVENTS_FIELD_NUMBER: _ClassVar[int]
    SWITCH_WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    TASK_OP_FIELD_NUMBER: _ClassVar[int]
    TASK_QUERY_FIELD_NUMBER: _ClassVar[int]
    TASK_SUBSCRIPTION_OP_FIELD_NUMBER: _ClassVar[int]
    TOKEN_OP_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_ACK_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_CLOSE_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_DATA_FIELD_NUMBER: _ClassVar[int]
    TUNNEL_OPEN_FIELD_NUMBER: _ClassVar[int]
    UNSUBSCRIBE_TASK_EVENTS_FIELD_NUMBER: _ClassVar[int]
    UPDATE_FILTERS_FIELD_NUMBER: _ClassVar[int]
    VOID_OUTPUT_FIELD_NUMBER: _ClassVar[int]
    WHERE_IS_FIELD_NUMBER: _ClassVar[int]
    WORKFLOW_OP_FIELD_NUMBER: _ClassVar[int]
    WORKFLOW_RESPONSE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_OP_FIELD_NUMBER: _ClassVar[int]
    WRITE_JOURNAL_FIELD_NUMBER: _ClassVar[int]
    ack: _messaging_pb2.DeliveryAck
    acl_op: _admin_pb2.ACLOperation
    active_extensions: _containers.RepeatedScalarFieldContainer[str]
    admin_query: _admin_pb2.AdminQuery
    agent_op: _admin_pb2.AgentOperation
    append_task_events: _call_pb2.AppendTaskEvents
    audit_query: _admin_pb2.AuditQuery
    authority_grant_op: _authority_pb2.AuthorityGrantOperation
    authority_request_op: _authority_pb2.AuthorityRequestOperation
    await_replies: _messaging_pb2.AwaitReplies
    batch: _containers.RepeatedCompositeFieldContainer[UpstreamMessage]
    call_state_op: _application_pb2.CallStateOperation
    checkpoint_op: _kv_pb2.CheckpointOperation
    connection_status_request: _connection_pb2.ConnectionStatusRequest
    conversation_op: _application_pb2.ConversationOperation
    conversation_query: _call_pb2.ConversationQuery
    create_task: _task_pb2.CreateTaskRequest
    drain_tasks: _connection_pb2.DrainTasks
    file_request: _file_pb2.FileRequest
    heartbeat: _connection_pb2.Heartbeat
    inbox_query: _messaging_pb2.InboxQuery
    init: _connection_pb2.InitConnection
    kv_op: _kv_pb2.KVOperation
    launcher_report: _launcher_pb2.LauncherReport
    list_conversations: _application_pb2.ListConversations
    list_questions: _application_pb2.ListQuestions
    live_output: _live_pb2.LiveOutput
    open_callback: _input_pb2.OpenCallback
    open_journal: _journal_pb2.OpenJournal
    progress: _progress_pb2.ProgressReport
    proxy_http_body_chunk: ProxyHttpBodyChunk
    proxy_http_control: ProxyHttpControl
    proxy_http_request: ProxyHttpRequest
    proxy_http_response: ProxyHttpResponse
    read_input: _input_pb2.ReadInput
    read_journal: _application_pb2.ReadJournal
    read_steps: _journal_pb2.ReadSteps
    reauthenticate: _connection_pb2.Reauthenticate
    repair_output: _journal_pb2.RepairOutput
    resolve_authority_request: _authority_pb2.ResolveAuthorityRequest
    save_step: _application_pb2.SaveStep
    schedule_op: _schedule_pb2.ScheduleOperation
    send: _messaging_pb2.SendMessage
    send_to_call: _input_pb2.SendToCall
    serve_calls: _call_pb2.ServeCalls
    session_op: _admin_pb2.SessionOperation
    submit_audit_event: _admin_pb2.SubmitAuditEventRequest
    subscribe_task_events: _call_pb2.SubscribeTaskEvents
    switch_workspace: _connection_pb2.SwitchWorkspace
    task_op: _task_pb2.TaskOperation
    task_query: _task_pb2.TaskQuery
    task_subscription_op: _task_pb2.TaskSubscriptionOperation
    token_op: _admin_pb2.TokenOperation
    tunnel_ack: TunnelAck
    tunnel_close: TunnelClose
    tunnel_data: TunnelData
    tunnel_open: TunnelOpen
    unsubscribe_task_events: _call_pb2.UnsubscribeTaskEvents
    update_filters: _connection_pb2.DeliveryOptions
    void_output: _application_pb2.VoidOutput
    where_is: _messaging_pb2.MessageStatusRequest
    workflow_op: _task_pb2.WorkflowOperation
    workflow_response: _task_pb2.WorkflowResponse
    workspace_op: _admin_pb2.WorkspaceOperation
    write_journal: _journal_pb2.WriteJournal
    def __init__(self, init: _Optional[_Union[_connection_pb2.InitConnection, _Mapping]] = ..., send: _Optional[_Union[_messaging_pb2.SendMessage, _Mapping]] = ..., switch_workspace: _Optional[_Union[_connection_pb2.SwitchWorkspace, _Mapping]] = ..., kv_op: _Optional[_Union[_kv_pb2.KVOperation, _Mapping]] = ..., create_task: _Optional[_Union[_task_pb2.CreateTaskRequest, _Mapping]] = ..., checkpoint_op: _Optional[_Union[_kv_pb2.CheckpointOperation, _Mapping]] = ..., admin_query: _Optional[_Union[_admin_pb2.AdminQuery, _Mapping]] = ..., session_op: _Optional[_Union[_admin_pb2.SessionOperation, _Mapping]] = ..., task_query: _Optional[_Union[_task_pb2.TaskQuery, _Mapping]] = ..., task_op: _Optional[_Union[_task_pb2.TaskOperation, _Mapping]] = ..., workspace_op: _Optional[_Union[_admin_pb2.WorkspaceOperation, _Mapping]] = ..., agent_op: _Optional[_Union[_admin_pb2.AgentOperation, _Mapping]] = ..., acl_op: _Optional[_Union[_admin_pb2.ACLOperation, _Mapping]] = ..., progress: _Optional[_Union[_progress_pb2.ProgressReport, _Mapping]] = ..., workflow_op: _Optional[_Union[_task_pb2.WorkflowOperation, _Mapping]] = ..., workflow_response: _Optional[_Union[_task_pb2.WorkflowResponse, _Mapping]] = ..., token_op: _Optional[_Union[_admin_pb2.TokenOperation, _Mapping]] = ..., audit_query: _Optional[_Union[_admin_pb2.AuditQuery, _Mapping]] = ..., authority_grant_op: _Optional[_Union[_authority_pb2.AuthorityGrantOperation, _Mapping]] = ..., proxy_http_request: _Optional[_Union[ProxyHttpRequest, _Mapping]] = ..., proxy_http_body_chunk: _Optional[_Union[ProxyHttpBodyChunk, _Mapping]] = ..., tunnel_open: _Optional[_Union[TunnelOpen, _Mapping]] = ..., tunnel_data: _Optional[_Union[TunnelData, _Mapping]] = ..., tunnel_close: _Optional[_Union[TunnelClose, _Mapping]] = ..., proxy_http_response: _Optional[_Union[ProxyHttpResponse, _Mapping]] = ..., tunnel_ack: _Optional[_Union[TunnelAck, _Mapping]] = ..., resolve_authority_request: _Optional[_Union[_authority_pb2.ResolveAuthorityRequest, _Mapping]] = ..., connection_status_request: _Optional[_Union[_connection_pb2.ConnectionStatusRequest, _Mapping]] = ..., submit_audit_event: _Optional[_Union[_admin_pb2.SubmitAuditEventRequest, _Mapping]] = ..., authority_request_op: _Optional[_Union[_authority_pb2.AuthorityRequestOperation, _Mapping]] = ..., task_subscription_op: _Optional[_Union[_task_pb2.TaskSubscriptionOperation, _Mapping]] = ..., ack: _Optional[_Union[_messaging_pb2.DeliveryAck, _Mapping]] = ..., reauthenticate: _Optional[_Union[_connection_pb2.Reauthenticate, _Mapping]] = ..., update_filters: _Optional[_Union[_connection_pb2.DeliveryOptions, _Mapping]] = ..., heartbeat: _Optional[_Union[_connection_pb2.Heartbeat, _Mapping]] = ..., where_is: _Optional[_Union[_messaging_pb2.MessageStatusRequest, _Mapping]] = ..., await_replies: _Optional[_Union[_messaging_pb2.AwaitReplies, _Mapping]] = ..., serve_calls: _Optional[_Union[_call_pb2.ServeCalls, _Mapping]] = ..., append_task_events: _Optional[_Union[_call_pb2.AppendTaskEvents, _Mapping]] = ..., subscribe_task_events: _Optional[_Union[_call_pb2.SubscribeTaskEvents, _Mapping]] = ..., unsubscribe_task_events: _Optional[_Union[_call_pb2.UnsubscribeTaskEvents, _Mapping]] = ..., conversation_query: _Optional[_Union[_call_pb2.ConversationQuery, _Mapping]] = ..., read_journal: _Optional[_Union[_application_pb2.ReadJournal, _Mapping]] = ..., save_step: _Optional[_Union[_application_pb2.SaveStep, _Mapping]] = ..., void_output: _Optional[_Union[_application_pb2.VoidOutput, _Mapping]] = ..., list_questions: _Optional[_Union[_application_pb2.ListQuestions, _Mapping]] = ..., list_conversations: _Optional[_Union[_application_pb2.ListConversations, _Mapping]] = ..., conversation_op: _Optional[_Union[_application_pb2.ConversationOperation, _Mapping]] = ..., call_state_op: _Optional[_Union[_application_pb2.CallStateOperation, _Mapping]] = ..., open_journal: _Optional[_Union[_journal_pb2.OpenJournal, _Mapping]] = ..., write_journal: _Optional[_Union[_journal_pb2.WriteJournal, _Mapping]] = ..., read_steps: _Optional[_Union[_journal_pb2.ReadSteps, _Mapping]] = ..., repair_output: _Optional[_Union[_journal_pb2.RepairOutput, _Mapping]] = ..., open_callback: _Optional[_Union[_input_pb2.OpenCallback, _Mapping]] = ..., read_input: _Optional[_Union[_input_pb2.ReadInput, _Mapping]] = ..., send_to_call: _Optional[_Union[_input_pb2.SendToCall, _Mapping]] = ..., live_output: _Optional[_Union[_live_pb2.LiveOutput, _Mapping]] = ..., launcher_report: _Optional[_Union[_launcher_pb2.LauncherReport, _Mapping]] = ..., drain_tasks: _Optional[_Union[_connection_pb2.DrainTasks, _Mapping]] = ..., inbox_query: _Optional[_Union[_messaging_pb2.InboxQuery, _Mapping]] = ..., schedule_op: _Optional[_Union[_schedule_pb2.ScheduleOperation, _Mapping]] = ..., file_request: _Optional[_Union[_file_pb2.FileRequest, _Mapping]] = ..., proxy_http_control: _Optional[_Union[ProxyHttpControl, _Mapping]] = ..., active_extensions: _Optional[_Iterable[str]] = ..., batch: _Optional[_Iterable[_Union[UpstreamMessage, _Mapping]]] = ...) -> None: ...
