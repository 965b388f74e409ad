from aether.proto import authority_pb2 as _authority_pb2
from aether.proto import file_pb2 as _file_pb2
from aether.proto import live_pb2 as _live_pb2
from aether.proto import progress_pb2 as _progress_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

BACKOFF_STRATEGY_EXPLICIT_SCHEDULE: BackoffStrategy
BACKOFF_STRATEGY_EXPONENTIAL: BackoffStrategy
BACKOFF_STRATEGY_FIXED: BackoffStrategy
BACKOFF_STRATEGY_UNSPECIFIED: BackoffStrategy
DESCRIPTOR: _descriptor.FileDescriptor
TASK_ASSIGNMENT_MODE_POOL: TaskAssignmentMode
TASK_ASSIGNMENT_MODE_SELF_ASSIGN: TaskAssignmentMode
TASK_ASSIGNMENT_MODE_TARGETED: TaskAssignmentMode
TASK_CLASS_BACKGROUND: TaskClass
TASK_CLASS_BATCH: TaskClass
TASK_CLASS_INTERACTIVE: TaskClass
TASK_CLASS_UNSPECIFIED: TaskClass
TASK_PRIORITY_HIGH: TaskPriority
TASK_PRIORITY_LOW: TaskPriority
TASK_PRIORITY_NORMAL: TaskPriority
TASK_PRIORITY_PREEMPT: TaskPriority
TASK_PRIORITY_UNSPECIFIED: TaskPriority
TASK_PRIORITY_XLOW: TaskPriority
TASK_STATUS_CANCELLED: TaskStatus
TASK_STATUS_COMPLETED: TaskStatus
TASK_STATUS_FAILED: TaskStatus
TASK_STATUS_HIBERNATED: TaskStatus
TASK_STATUS_QUEUED: TaskStatus
TASK_STATUS_REJECTED: TaskStatus
TASK_STATUS_RUNNING: TaskStatus
TASK_STATUS_UNSPECIFIED: TaskStatus
TASK_STATUS_WAITING_AUTHORITY: TaskStatus
TASK_STATUS_WAITING_DEPENDENCY: TaskStatus
TASK_STATUS_WAITING_INPUT: TaskStatus
WAIT_REASON_AUTHORITY: WaitReason
WAIT_REASON_DEPENDENCY: WaitReason
WAIT_REASON_HIBERNATION: WaitReason
WAIT_REASON_INPUT: WaitReason
WAIT_REASON_UNSPECIFIED: WaitReason
WHEN_BUSY_EXCLUSIVE: WhenBusy
WHEN_BUSY_INTERRUPT: WhenBusy
WHEN_BUSY_PARALLEL: WhenBusy
WHEN_BUSY_QUEUE: WhenBusy
WHEN_BUSY_REJECT: WhenBusy
WHEN_BUSY_UNSPECIFIED: WhenBusy

class CallAssignment(_message.Message):
    __slots__ = ["borrowed", "caller", "context_id", "conversation_scope", "deadline_at_ms", "end_user", "files", "hops", "input", "key_owner", "key_seed", "max_attempts", "max_steps", "media_type", "now_ms", "parent_id", "parent_status", "replay", "resumable", "root_caller", "traceparent", "trigger", "user", "version", "wakes_for_messages"]
    BORROWED_FIELD_NUMBER: _ClassVar[int]
    CALLER_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    DEADLINE_AT_MS_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    FILES_FIELD_NUMBER: _ClassVar[int]
    HOPS_FIELD_NUMBER: _ClassVar[int]
    INPUT_FIELD_NUMBER: _ClassVar[int]
    KEY_OWNER_FIELD_NUMBER: _ClassVar[int]
    KEY_SEED_FIELD_NUMBER: _ClassVar[int]
    MAX_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    MAX_STEPS_FIELD_NUMBER: _ClassVar[int]
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    NOW_MS_FIELD_NUMBER: _ClassVar[int]
    PARENT_ID_FIELD_NUMBER: _ClassVar[int]
    PARENT_STATUS_FIELD_NUMBER: _ClassVar[int]
    REPLAY_FIELD_NUMBER: _ClassVar[int]
    RESUMABLE_FIELD_NUMBER: _ClassVar[int]
    ROOT_CALLER_FIELD_NUMBER: _ClassVar[int]
    TRACEPARENT_FIELD_NUMBER: _ClassVar[int]
    TRIGGER_FIELD_NUMBER: _ClassVar[int]
    USER_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    WAKES_FOR_MESSAGES_FIELD_NUMBER: _ClassVar[int]
    borrowed: bool
    caller: str
    context_id: str
    conversation_scope: str
    deadline_at_ms: int
    end_user: str
    files: _containers.RepeatedCompositeFieldContainer[_file_pb2.FileRef]
    hops: int
    input: StoredEvent
    key_owner: str
    key_seed: str
    max_attempts: int
    max_steps: int
    media_type: str
    now_ms: int
    parent_id: str
    parent_status: TaskStatus
    replay: bool
    resumable: bool
    root_caller: str
    traceparent: str
    trigger: CallTrigger
    user: str
    version: int
    wakes_for_messages: bool
    def __init__(self, caller: _Optional[str] = ..., context_id: _Optional[str] = ..., media_type: _Optional[str] = ..., input: _Optional[_Union[StoredEvent, _Mapping]] = ..., user: _Optional[str] = ..., end_user: _Optional[str] = ..., traceparent: _Optional[str] = ..., deadline_at_ms: _Optional[int] = ..., resumable: bool = ..., replay: bool = ..., borrowed: bool = ..., parent_id: _Optional[str] = ..., conversation_scope: _Optional[str] = ..., files: _Optional[_Iterable[_Union[_file_pb2.FileRef, _Mapping]]] = ..., key_owner: _Optional[str] = ..., root_caller: _Optional[str] = ..., now_ms: _Optional[int] = ..., parent_status: _Optional[_Union[TaskStatus, str]] = ..., key_seed: _Optional[str] = ..., max_attempts: _Optional[int] = ..., max_steps: _Optional[int] = ..., wakes_for_messages: bool = ..., version: _Optional[int] = ..., trigger: _Optional[_Union[CallTrigger, _Mapping]] = ..., hops: _Optional[int] = ...) -> None: ...

class CallParent(_message.Message):
    __slots__ = ["after_end", "link", "ordinal", "task_id", "turn"]
    class Link(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AFTER_END_FIELD_NUMBER: _ClassVar[int]
    LINK_CHILD: CallParent.Link
    LINK_DETACHED: CallParent.Link
    LINK_FIELD_NUMBER: _ClassVar[int]
    LINK_UNSPECIFIED: CallParent.Link
    ORDINAL_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    after_end: bool
    link: CallParent.Link
    ordinal: int
    task_id: str
    turn: int
    def __init__(self, task_id: _Optional[str] = ..., turn: _Optional[int] = ..., link: _Optional[_Union[CallParent.Link, str]] = ..., ordinal: _Optional[int] = ..., after_end: bool = ...) -> None: ...

class CallRequest(_message.Message):
    __slots__ = ["deadline_ms", "end_user", "files", "last_seen", "media_type", "parent", "replaces", "subscribe", "traceparent", "when_busy"]
    DEADLINE_MS_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    FILES_FIELD_NUMBER: _ClassVar[int]
    LAST_SEEN_FIELD_NUMBER: _ClassVar[int]
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    PARENT_FIELD_NUMBER: _ClassVar[int]
    REPLACES_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIBE_FIELD_NUMBER: _ClassVar[int]
    TRACEPARENT_FIELD_NUMBER: _ClassVar[int]
    WHEN_BUSY_FIELD_NUMBER: _ClassVar[int]
    deadline_ms: int
    end_user: str
    files: _containers.RepeatedCompositeFieldContainer[_file_pb2.FileRef]
    last_seen: str
    media_type: str
    parent: CallParent
    replaces: str
    subscribe: CallSubscription
    traceparent: str
    when_busy: WhenBusy
    def __init__(self, media_type: _Optional[str] = ..., parent: _Optional[_Union[CallParent, _Mapping]] = ..., deadline_ms: _Optional[int] = ..., when_busy: _Optional[_Union[WhenBusy, str]] = ..., replaces: _Optional[str] = ..., end_user: _Optional[str] = ..., traceparent: _Optional[str] = ..., last_seen: _Optional[str] = ..., files: _Optional[_Iterable[_Union[_file_pb2.FileRef, _Mapping]]] = ..., subscribe: _Optional[_Union[CallSubscription, _Mapping]] = ...) -> None: ...

class CallSubscription(_message.Message):
    __slots__ = ["explain_queue", "live", "max_bytes", "subscription_id"]
    EXPLAIN_QUEUE_FIELD_NUMBER: _ClassVar[int]
    LIVE_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    explain_queue: bool
    live: bool
    max_bytes: int
    subscription_id: str
    def __init__(self, subscription_id: _Optional[str] = ..., max_bytes: _Optional[int] = ..., live: bool = ..., explain_queue: bool = ...) -> None: ...

class CallTrigger(_message.Message):
    __slots__ = ["at_ms", "event_id", "name", "source", "subject"]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    EVENT_ID_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    at_ms: int
    event_id: str
    name: str
    source: str
    subject: str
    def __init__(self, name: _Optional[str] = ..., source: _Optional[str] = ..., subject: _Optional[str] = ..., event_id: _Optional[str] = ..., at_ms: _Optional[int] = ...) -> None: ...

class CreateTaskRequest(_message.Message):
    __slots__ = ["assignment_mode", "authorization", "call", "completion_event", "context_id", "correlation_id", "follows_key", "idempotency_key", "idempotency_key_drawn", "idempotency_key_of_work", "launch_param_overrides", "metadata", "notify", "outlives_process", "payload", "priority", "report_timeout_ms", "request_id", "retry_policy", "root_task_id", "separate_launch", "start_at_ms", "target_agent_id", "target_identity", "target_implementation", "task_class", "task_type", "traceparent", "viewer", "watchers", "workspace"]
    class LaunchParamOverridesEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    ASSIGNMENT_MODE_FIELD_NUMBER: _ClassVar[int]
    AUTHORIZATION_FIELD_NUMBER: _ClassVar[int]
    CALL_FIELD_NUMBER: _ClassVar[int]
    COMPLETION_EVENT_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    FOLLOWS_KEY_FIELD_NUMBER: _ClassVar[int]
    IDEMPOTENCY_KEY_DRAWN_FIELD_NUMBER: _ClassVar[int]
    IDEMPOTENCY_KEY_FIELD_NUMBER: _ClassVar[int]
    IDEMPOTENCY_KEY_OF_WORK_FIELD_NUMBER: _ClassVar[int]
    LAUNCH_PARAM_OVERRIDES_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    NOTIFY_FIELD_NUMBER: _ClassVar[int]
    OUTLIVES_PROCESS_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    PRIORITY_FIELD_NUMBER: _ClassVar[int]
    REPORT_TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RETRY_POLICY_FIELD_NUMBER: _ClassVar[int]
    ROOT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    SEPARATE_LAUNCH_FIELD_NUMBER: _ClassVar[int]
    START_AT_MS_FIELD_NUMBER: _ClassVar[int]
    TARGET_AGENT_ID_FIELD_NUMBER: _ClassVar[int]
    TARGET_IDENTITY_FIELD_NUMBER: _ClassVar[int]
    TARGET_IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    TASK_CLASS_FIELD_NUMBER: _ClassVar[int]
    TASK_TYPE_FIELD_NUMBER: _ClassVar[int]
    TRACEPARENT_FIELD_NUMBER: _ClassVar[int]
    VIEWER_FIELD_NUMBER: _ClassVar[int]
    WATCHERS_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    assignment_mode: TaskAssignmentMode
    authorization: _authority_pb2.AuthorizationContext
    call: CallRequest
    completion_event: TaskCompletionEvent
    context_id: str
    correlation_id: str
    follows_key: str
    idempotency_key: str
    idempotency_key_drawn: bool
    idempotency_key_of_work: bool
    launch_param_overrides: _containers.ScalarMap[str, str]
    metadata: _containers.ScalarMap[str, str]
    notify: bool
    outlives_process: bool
    payload: bytes
    priority: TaskPriority
    report_timeout_ms: int
    request_id: str
    retry_policy: RetryPolicy
    root_task_id: str
    separate_launch: bool
    start_at_ms: int
    target_agent_id: str
    target_identity: str
    target_implementation: str
    task_class: TaskClass
    task_type: str
    traceparent: str
    viewer: str
    watchers: _containers.RepeatedScalarFieldContainer[str]
    workspace: str
    def __init__(self, task_type: _Optional[str] = ..., workspace: _Optional[str] = ..., assignment_mode: _Optional[_Union[TaskAssignmentMode, str]] = ..., target_agent_id: _Optional[str] = ..., launch_param_overrides: _Optional[_Mapping[str, str]] = ..., metadata: _Optional[_Mapping[str, str]] = ..., payload: _Optional[bytes] = ..., target_implementation: _Optional[str] = ..., authorization: _Optional[_Union[_authority_pb2.AuthorizationContext, _Mapping]] = ..., request_id: _Optional[str] = ..., target_identity: _Optional[str] = ..., task_class: _Optional[_Union[TaskClass, str]] = ..., context_id: _Optional[str] = ..., retry_policy: _Optional[_Union[RetryPolicy, _Mapping]] = ..., priority: _Optional[_Union[TaskPriority, str]] = ..., idempotency_key: _Optional[str] = ..., correlation_id: _Optional[str] = ..., root_task_id: _Optional[str] = ..., completion_event: _Optional[_Union[TaskCompletionEvent, _Mapping]] = ..., separate_launch: bool = ..., call: _Optional[_Union[CallRequest, _Mapping]] = ..., report_timeout_ms: _Optional[int] = ..., viewer: _Optional[str] = ..., notify: bool = ..., outlives_process: bool = ..., start_at_ms: _Optional[int] = ..., traceparent: _Optional[str] = ..., watchers: _Optional[_Iterable[str]] = ..., idempotency_key_drawn: bool = ..., idempotency_key_of_work: bool = ..., follows_key: _Optional[str] = ...) -> None: ...

class CreateTaskResponse(_message.Message):
    __slots__ = ["assigned_to", "authority_grant_id", "error_code", "error_message", "notice_follows", "request_id", "status", "subscribed", "success", "task_id", "task_token"]
    ASSIGNED_TO_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    ERROR_CODE_FIELD_NUMBER: _ClassVar[int]
    ERROR_MESSAGE_FIELD_NUMBER: _ClassVar[int]
    NOTICE_FOLLOWS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIBED_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_TOKEN_FIELD_NUMBER: _ClassVar[int]
    assigned_to: str
    authority_grant_id: str
    error_code: str
    error_message: str
    notice_follows: bool
    request_id: str
    status: str
    subscribed: bool
    success: bool
    task_id: str
    task_token: str
    def __init__(self, success: bool = ..., task_id: _Optional[str] = ..., status: _Optional[str] = ..., error_code: _Optional[str] = ..., error_message: _Optional[str] = ..., request_id: _Optional[str] = ..., assigned_to: _Optional[str] = ..., task_token: _Optional[str] = ..., authority_grant_id: _Optional[str] = ..., subscribed: bool = ..., notice_follows: bool = ...) -> None: ...

class HandlerFailure(_message.Message):
    __slots__ = ["chosen", "traceback", "unhandled"]
    CHOSEN_FIELD_NUMBER: _ClassVar[int]
    TRACEBACK_FIELD_NUMBER: _ClassVar[int]
    UNHANDLED_FIELD_NUMBER: _ClassVar[int]
    chosen: bool
    traceback: str
    unhandled: bool
    def __init__(self, traceback: _Optional[str] = ..., chosen: bool = ..., unhandled: bool = ...) -> None: ...

class HibernationDescriptor(_message.Message):
    __slots__ = ["checkpoint_key", "escalation_policy", "resume_session_id", "wake_event_types"]
    CHECKPOINT_KEY_FIELD_NUMBER: _ClassVar[int]
    ESCALATION_POLICY_FIELD_NUMBER: _ClassVar[int]
    RESUME_SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    WAKE_EVENT_TYPES_FIELD_NUMBER: _ClassVar[int]
    checkpoint_key: str
    escalation_policy: str
    resume_session_id: str
    wake_event_types: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, checkpoint_key: _Optional[str] = ..., resume_session_id: _Optional[str] = ..., wake_event_types: _Optional[_Iterable[str]] = ..., escalation_policy: _Optional[str] = ...) -> None: ...

class HoldReport(_message.Message):
    __slots__ = ["description", "has_failure", "inserted", "keys", "missing", "traceback", "until_retry", "version"]
    class KeysEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    HAS_FAILURE_FIELD_NUMBER: _ClassVar[int]
    INSERTED_FIELD_NUMBER: _ClassVar[int]
    KEYS_FIELD_NUMBER: _ClassVar[int]
    MISSING_FIELD_NUMBER: _ClassVar[int]
    TRACEBACK_FIELD_NUMBER: _ClassVar[int]
    UNTIL_RETRY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    description: str
    has_failure: bool
    inserted: str
    keys: _containers.ScalarMap[str, str]
    missing: _containers.RepeatedScalarFieldContainer[str]
    traceback: str
    until_retry: bool
    version: int
    def __init__(self, description: _Optional[str] = ..., traceback: _Optional[str] = ..., missing: _Optional[_Iterable[str]] = ..., version: _Optional[int] = ..., until_retry: bool = ..., has_failure: bool = ..., inserted: _Optional[str] = ..., keys: _Optional[_Mapping[str, str]] = ...) -> None: ...

class Question(_message.Message):
    __slots__ = ["approvers", "choices", "data", "decisions", "media_type", "not_root_caller"]
    class DecisionsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    APPROVERS_FIELD_NUMBER: _ClassVar[int]
    CHOICES_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    DECISIONS_FIELD_NUMBER: _ClassVar[int]
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    NOT_ROOT_CALLER_FIELD_NUMBER: _ClassVar[int]
    approvers: _containers.RepeatedScalarFieldContainer[str]
    choices: _containers.RepeatedScalarFieldContainer[str]
    data: bytes
    decisions: _containers.ScalarMap[str, str]
    media_type: str
    not_root_caller: bool
    def __init__(self, media_type: _Optional[str] = ..., data: _Optional[bytes] = ..., choices: _Optional[_Iterable[str]] = ..., approvers: _Optional[_Iterable[str]] = ..., decisions: _Optional[_Mapping[str, str]] = ..., not_root_caller: bool = ...) -> None: ...

class RetryPolicy(_message.Message):
    __slots__ = ["backoff", "honor_retry_after", "initial_delay_ms", "jitter_factor", "max_attempts", "max_delay_ms", "retryable_status_codes", "schedule_ms"]
    BACKOFF_FIELD_NUMBER: _ClassVar[int]
    HONOR_RETRY_AFTER_FIELD_NUMBER: _ClassVar[int]
    INITIAL_DELAY_MS_FIELD_NUMBER: _ClassVar[int]
    JITTER_FACTOR_FIELD_NUMBER: _ClassVar[int]
    MAX_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    MAX_DELAY_MS_FIELD_NUMBER: _ClassVar[int]
    RETRYABLE_STATUS_CODES_FIELD_NUMBER: _ClassVar[int]
    SCHEDULE_MS_FIELD_NUMBER: _ClassVar[int]
    backoff: BackoffStrategy
    honor_retry_after: bool
    initial_delay_ms: int
    jitter_factor: float
    max_attempts: int
    max_delay_ms: int
    retryable_status_codes: _containers.RepeatedScalarFieldContainer[int]
    schedule_ms: _containers.RepeatedScalarFieldContainer[int]
    def __init__(self, max_attempts: _Optional[int] = ..., backoff: _Optional[_Union[BackoffStrategy, str]] = ..., initial_delay_ms: _Optional[int] = ..., max_delay_ms: _Optional[int] = ..., jitter_factor: _Optional[float] = ..., schedule_ms: _Optional[_Iterable[int]] = ..., retryable_status_codes: _Optional[_Iterable[int]] = ..., honor_retry_after: bool = ...) -> None: ...

class RunningTasks(_message.Message):
    __slots__ = ["turns"]
    class TurnsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: int
        def __init__(self, key: _Optional[str] = ..., value: _Optional[int] = ...) -> None: ...
    TURNS_FIELD_NUMBER: _ClassVar[int]
    turns: _containers.ScalarMap[str, int]
    def __init__(self, turns: _Optional[_Mapping[str, int]] = ...) -> None: ...

class StoredEvent(_message.Message):
    __slots__ = ["at_ms", "attempt", "by", "call_id", "child_id", "child_seq", "data", "decision", "files", "held", "interjected", "kind", "media_type", "name", "note", "origin_seq", "paused", "position", "question", "question_token", "seq", "status", "step", "trigger", "unread"]
    class Kind(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    BY_FIELD_NUMBER: _ClassVar[int]
    CALL_ID_FIELD_NUMBER: _ClassVar[int]
    CHILD_ID_FIELD_NUMBER: _ClassVar[int]
    CHILD_SEQ_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    DECISION_FIELD_NUMBER: _ClassVar[int]
    FILES_FIELD_NUMBER: _ClassVar[int]
    HELD_FIELD_NUMBER: _ClassVar[int]
    INTERJECTED_FIELD_NUMBER: _ClassVar[int]
    KIND_DATA: StoredEvent.Kind
    KIND_FIELD_NUMBER: _ClassVar[int]
    KIND_INPUT: StoredEvent.Kind
    KIND_RESET: StoredEvent.Kind
    KIND_STATUS: StoredEvent.Kind
    KIND_TEXT: StoredEvent.Kind
    KIND_UNSPECIFIED: StoredEvent.Kind
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    NOTE_FIELD_NUMBER: _ClassVar[int]
    ORIGIN_SEQ_FIELD_NUMBER: _ClassVar[int]
    PAUSED_FIELD_NUMBER: _ClassVar[int]
    POSITION_FIELD_NUMBER: _ClassVar[int]
    QUESTION_FIELD_NUMBER: _ClassVar[int]
    QUESTION_TOKEN_FIELD_NUMBER: _ClassVar[int]
    SEQ_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    TRIGGER_FIELD_NUMBER: _ClassVar[int]
    UNREAD_FIELD_NUMBER: _ClassVar[int]
    at_ms: int
    attempt: int
    by: str
    call_id: str
    child_id: str
    child_seq: int
    data: bytes
    decision: str
    files: _containers.RepeatedCompositeFieldContainer[_file_pb2.FileRef]
    held: bool
    interjected: bool
    kind: StoredEvent.Kind
    media_type: str
    name: str
    note: str
    origin_seq: int
    paused: bool
    position: _live_pb2.LivePosition
    question: Question
    question_token: str
    seq: int
    status: TaskStatus
    step: str
    trigger: CallTrigger
    unread: bool
    def __init__(self, seq: _Optional[int] = ..., attempt: _Optional[int] = ..., kind: _Optional[_Union[StoredEvent.Kind, str]] = ..., name: _Optional[str] = ..., media_type: _Optional[str] = ..., data: _Optional[bytes] = ..., at_ms: _Optional[int] = ..., status: _Optional[_Union[TaskStatus, str]] = ..., paused: bool = ..., origin_seq: _Optional[int] = ..., question: _Optional[_Union[Question, _Mapping]] = ..., question_token: _Optional[str] = ..., by: _Optional[str] = ..., step: _Optional[str] = ..., child_id: _Optional[str] = ..., child_seq: _Optional[int] = ..., files: _Optional[_Iterable[_Union[_file_pb2.FileRef, _Mapping]]] = ..., position: _Optional[_Union[_live_pb2.LivePosition, _Mapping]] = ..., note: _Optional[str] = ..., decision: _Optional[str] = ..., interjected: bool = ..., unread: bool = ..., held: bool = ..., trigger: _Optional[_Union[CallTrigger, _Mapping]] = ..., call_id: _Optional[str] = ...) -> None: ...

class TaskAssignment(_message.Message):
    __slots__ = ["assigned_at", "assigned_to", "attempt", "call", "checkpoint_key", "inherited", "launch_params", "launched_earlier", "metadata", "payload", "profile", "resume_session_id", "roles", "specifier", "status", "target_implementation", "task_class", "task_id", "task_type", "turn", "workspace"]
    class LaunchParamsEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    ASSIGNED_AT_FIELD_NUMBER: _ClassVar[int]
    ASSIGNED_TO_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    CALL_FIELD_NUMBER: _ClassVar[int]
    CHECKPOINT_KEY_FIELD_NUMBER: _ClassVar[int]
    INHERITED_FIELD_NUMBER: _ClassVar[int]
    LAUNCHED_EARLIER_FIELD_NUMBER: _ClassVar[int]
    LAUNCH_PARAMS_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    PROFILE_FIELD_NUMBER: _ClassVar[int]
    RESUME_SESSION_ID_FIELD_NUMBER: _ClassVar[int]
    ROLES_FIELD_NUMBER: _ClassVar[int]
    SPECIFIER_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    TARGET_IMPLEMENTATION_FIELD_NUMBER: _ClassVar[int]
    TASK_CLASS_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_TYPE_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    assigned_at: int
    assigned_to: str
    attempt: int
    call: CallAssignment
    checkpoint_key: str
    inherited: bool
    launch_params: _containers.ScalarMap[str, str]
    launched_earlier: bool
    metadata: _containers.ScalarMap[str, str]
    payload: bytes
    profile: str
    resume_session_id: str
    roles: _containers.RepeatedScalarFieldContainer[str]
    specifier: str
    status: TaskStatus
    target_implementation: str
    task_class: TaskClass
    task_id: str
    task_type: str
    turn: int
    workspace: str
    def __init__(self, task_id: _Optional[str] = ..., task_type: _Optional[str] = ..., assigned_to: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., assigned_at: _Optional[int] = ..., profile: _Optional[str] = ..., launch_params: _Optional[_Mapping[str, str]] = ..., target_implementation: _Optional[str] = ..., workspace: _Optional[str] = ..., specifier: _Optional[str] = ..., payload: _Optional[bytes] = ..., task_class: _Optional[_Union[TaskClass, str]] = ..., checkpoint_key: _Optional[str] = ..., resume_session_id: _Optional[str] = ..., attempt: _Optional[int] = ..., inherited: bool = ..., status: _Optional[_Union[TaskStatus, str]] = ..., turn: _Optional[int] = ..., call: _Optional[_Union[CallAssignment, _Mapping]] = ..., launched_earlier: bool = ..., roles: _Optional[_Iterable[str]] = ...) -> None: ...

class TaskAuthorityRequestEventRelay(_message.Message):
    __slots__ = ["event"]
    EVENT_FIELD_NUMBER: _ClassVar[int]
    event: _authority_pb2.AuthorityRequestEvent
    def __init__(self, event: _Optional[_Union[_authority_pb2.AuthorityRequestEvent, _Mapping]] = ...) -> None: ...

class TaskChildLifecycleEvent(_message.Message):
    __slots__ = ["child_status", "child_task_id", "lifecycle"]
    CHILD_STATUS_FIELD_NUMBER: _ClassVar[int]
    CHILD_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    LIFECYCLE_FIELD_NUMBER: _ClassVar[int]
    child_status: TaskStatus
    child_task_id: str
    lifecycle: str
    def __init__(self, child_task_id: _Optional[str] = ..., child_status: _Optional[_Union[TaskStatus, str]] = ..., lifecycle: _Optional[str] = ...) -> None: ...

class TaskCompletionEvent(_message.Message):
    __slots__ = ["enabled", "event_name", "on_statuses"]
    ENABLED_FIELD_NUMBER: _ClassVar[int]
    EVENT_NAME_FIELD_NUMBER: _ClassVar[int]
    ON_STATUSES_FIELD_NUMBER: _ClassVar[int]
    enabled: bool
    event_name: str
    on_statuses: _containers.RepeatedScalarFieldContainer[TaskStatus]
    def __init__(self, enabled: bool = ..., event_name: _Optional[str] = ..., on_statuses: _Optional[_Iterable[_Union[TaskStatus, str]]] = ...) -> None: ...

class TaskEvent(_message.Message):
    __slots__ = ["authority_request", "child_lifecycle", "emitted_at_unix_ms", "parent_task_id", "progress", "status_changed", "subscription_id", "task_id", "workspace"]
    AUTHORITY_REQUEST_FIELD_NUMBER: _ClassVar[int]
    CHILD_LIFECYCLE_FIELD_NUMBER: _ClassVar[int]
    EMITTED_AT_UNIX_MS_FIELD_NUMBER: _ClassVar[int]
    PARENT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    STATUS_CHANGED_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    authority_request: TaskAuthorityRequestEventRelay
    child_lifecycle: TaskChildLifecycleEvent
    emitted_at_unix_ms: int
    parent_task_id: str
    progress: TaskProgressEvent
    status_changed: TaskStatusChangedEvent
    subscription_id: str
    task_id: str
    workspace: str
    def __init__(self, task_id: _Optional[str] = ..., emitted_at_unix_ms: _Optional[int] = ..., workspace: _Optional[str] = ..., parent_task_id: _Optional[str] = ..., subscription_id: _Optional[str] = ..., status_changed: _Optional[_Union[TaskStatusChangedEvent, _Mapping]] = ..., progress: _Optional[_Union[TaskProgressEvent, _Mapping]] = ..., child_lifecycle: _Optional[_Union[TaskChildLifecycleEvent, _Mapping]] = ..., authority_request: _Optional[_Union[TaskAuthorityRequestEventRelay, _Mapping]] = ...) -> None: ...

class TaskFilter(_message.Message):
    __slots__ = ["authority_grant_id", "authority_mode", "context_id", "correlation_id", "creator_actor", "exclude_statuses", "exclude_task_classes", "include_descendants", "include_viewed", "key_prefix", "limit", "min_priority", "offset", "omit_total_count", "page_token", "parent_task_id", "priority", "root_authority_grant_id", "root_task_id", "status", "status_timestamp_after_unix_ms", "statuses", "subject_id", "subject_type", "task_class", "task_ids", "task_type", "workspace"]
    AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_MODE_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    CREATOR_ACTOR_FIELD_NUMBER: _ClassVar[int]
    EXCLUDE_STATUSES_FIELD_NUMBER: _ClassVar[int]
    EXCLUDE_TASK_CLASSES_FIELD_NUMBER: _ClassVar[int]
    INCLUDE_DESCENDANTS_FIELD_NUMBER: _ClassVar[int]
    INCLUDE_VIEWED_FIELD_NUMBER: _ClassVar[int]
    KEY_PREFIX_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    MIN_PRIORITY_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    OMIT_TOTAL_COUNT_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    PARENT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    PRIORITY_FIELD_NUMBER: _ClassVar[int]
    ROOT_AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    ROOT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    STATUSES_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    STATUS_TIMESTAMP_AFTER_UNIX_MS_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_ID_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_TYPE_FIELD_NUMBER: _ClassVar[int]
    TASK_CLASS_FIELD_NUMBER: _ClassVar[int]
    TASK_IDS_FIELD_NUMBER: _ClassVar[int]
    TASK_TYPE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    authority_grant_id: str
    authority_mode: str
    context_id: str
    correlation_id: str
    creator_actor: _authority_pb2.PrincipalRef
    exclude_statuses: _containers.RepeatedScalarFieldContainer[TaskStatus]
    exclude_task_classes: _containers.RepeatedScalarFieldContainer[TaskClass]
    include_descendants: bool
    include_viewed: bool
    key_prefix: str
    limit: int
    min_priority: TaskPriority
    offset: int
    omit_total_count: bool
    page_token: str
    parent_task_id: str
    priority: TaskPriority
    root_authority_grant_id: str
    root_task_id: str
    status: TaskStatus
    status_timestamp_after_unix_ms: int
    statuses: _containers.RepeatedScalarFieldContainer[TaskStatus]
    subject_id: str
    subject_type: str
    task_class: TaskClass
    task_ids: _containers.RepeatedScalarFieldContainer[str]
    task_type: str
    workspace: str
    def __init__(self, status: _Optional[_Union[TaskStatus, str]] = ..., workspace: _Optional[str] = ..., task_type: _Optional[str] = ..., limit: _Optional[int] = ..., offset: _Optional[int] = ..., statuses: _Optional[_Iterable[_Union[TaskStatus, str]]] = ..., subject_type: _Optional[str] = ..., subject_id: _Optional[str] = ..., authority_mode: _Optional[str] = ..., authority_grant_id: _Optional[str] = ..., root_authority_grant_id: _Optional[str] = ..., parent_task_id: _Optional[str] = ..., task_class: _Optional[_Union[TaskClass, str]] = ..., exclude_task_classes: _Optional[_Iterable[_Union[TaskClass, str]]] = ..., context_id: _Optional[str] = ..., exclude_statuses: _Optional[_Iterable[_Union[TaskStatus, str]]] = ..., creator_actor: _Optional[_Union[_authority_pb2.PrincipalRef, _Mapping]] = ..., status_timestamp_after_unix_ms: _Optional[int] = ..., page_token: _Optional[str] = ..., include_descendants: bool = ..., priority: _Optional[_Union[TaskPriority, str]] = ..., min_priority: _Optional[_Union[TaskPriority, str]] = ..., correlation_id: _Optional[str] = ..., root_task_id: _Optional[str] = ..., task_ids: _Optional[_Iterable[str]] = ..., include_viewed: bool = ..., key_prefix: _Optional[str] = ..., omit_total_count: bool = ...) -> None: ...

class TaskHibernated(_message.Message):
    __slots__ = ["descriptor", "task_id"]
    DESCRIPTOR_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    descriptor: HibernationDescriptor
    task_id: str
    def __init__(self, task_id: _Optional[str] = ..., descriptor: _Optional[_Union[HibernationDescriptor, _Mapping]] = ...) -> None: ...

class TaskInfo(_message.Message):
    __slots__ = ["assigned_to", "attempt", "authority_grant_id", "authority_mode", "call", "completed_at", "completion_event", "context_id", "conversation_scope", "correlation_id", "created_at", "creator_actor_id", "deadline_at_ms", "depends_on", "disconnected_at", "end_user", "error", "grace_window_ms", "held", "idempotency_key", "last_report", "max_attempts", "metadata", "notify", "parent_authority_grant_id", "parent_task_id", "paused_at", "priority", "queue_reason", "report_timeout_ms", "result", "result_error", "root_authority_grant_id", "root_subject_id", "root_subject_type", "root_task_id", "start_at_ms", "started_at", "status", "subject_id", "subject_type", "target_topic", "task_class", "task_id", "task_type", "traceparent", "trigger", "turn", "user", "viewer", "wait_spec", "watchers", "workspace"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    ASSIGNED_TO_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    AUTHORITY_MODE_FIELD_NUMBER: _ClassVar[int]
    CALL_FIELD_NUMBER: _ClassVar[int]
    COMPLETED_AT_FIELD_NUMBER: _ClassVar[int]
    COMPLETION_EVENT_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    CONVERSATION_SCOPE_FIELD_NUMBER: _ClassVar[int]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    CREATED_AT_FIELD_NUMBER: _ClassVar[int]
    CREATOR_ACTOR_ID_FIELD_NUMBER: _ClassVar[int]
    DEADLINE_AT_MS_FIELD_NUMBER: _ClassVar[int]
    DEPENDS_ON_FIELD_NUMBER: _ClassVar[int]
    DISCONNECTED_AT_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    GRACE_WINDOW_MS_FIELD_NUMBER: _ClassVar[int]
    HELD_FIELD_NUMBER: _ClassVar[int]
    IDEMPOTENCY_KEY_FIELD_NUMBER: _ClassVar[int]
    LAST_REPORT_FIELD_NUMBER: _ClassVar[int]
    MAX_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    NOTIFY_FIELD_NUMBER: _ClassVar[int]
    PARENT_AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    PARENT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    PAUSED_AT_FIELD_NUMBER: _ClassVar[int]
    PRIORITY_FIELD_NUMBER: _ClassVar[int]
    QUEUE_REASON_FIELD_NUMBER: _ClassVar[int]
    REPORT_TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    RESULT_ERROR_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    ROOT_AUTHORITY_GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_ID_FIELD_NUMBER: _ClassVar[int]
    ROOT_SUBJECT_TYPE_FIELD_NUMBER: _ClassVar[int]
    ROOT_TASK_ID_FIELD_NUMBER: _ClassVar[int]
    STARTED_AT_FIELD_NUMBER: _ClassVar[int]
    START_AT_MS_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_ID_FIELD_NUMBER: _ClassVar[int]
    SUBJECT_TYPE_FIELD_NUMBER: _ClassVar[int]
    TARGET_TOPIC_FIELD_NUMBER: _ClassVar[int]
    TASK_CLASS_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_TYPE_FIELD_NUMBER: _ClassVar[int]
    TRACEPARENT_FIELD_NUMBER: _ClassVar[int]
    TRIGGER_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    USER_FIELD_NUMBER: _ClassVar[int]
    VIEWER_FIELD_NUMBER: _ClassVar[int]
    WAIT_SPEC_FIELD_NUMBER: _ClassVar[int]
    WATCHERS_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    assigned_to: str
    attempt: int
    authority_grant_id: str
    authority_mode: str
    call: bool
    completed_at: int
    completion_event: TaskCompletionEvent
    context_id: str
    conversation_scope: str
    correlation_id: str
    created_at: int
    creator_actor_id: str
    deadline_at_ms: int
    depends_on: _containers.RepeatedScalarFieldContainer[str]
    disconnected_at: int
    end_user: str
    error: str
    grace_window_ms: int
    held: bool
    idempotency_key: str
    last_report: TaskProgressEvent
    max_attempts: int
    metadata: _containers.ScalarMap[str, str]
    notify: bool
    parent_authority_grant_id: str
    parent_task_id: str
    paused_at: int
    priority: TaskPriority
    queue_reason: str
    report_timeout_ms: int
    result: bytes
    result_error: str
    root_authority_grant_id: str
    root_subject_id: str
    root_subject_type: str
    root_task_id: str
    start_at_ms: int
    started_at: int
    status: TaskStatus
    subject_id: str
    subject_type: str
    target_topic: str
    task_class: TaskClass
    task_id: str
    task_type: str
    traceparent: str
    trigger: CallTrigger
    turn: int
    user: str
    viewer: str
    wait_spec: WaitSpec
    watchers: _containers.RepeatedScalarFieldContainer[str]
    workspace: str
    def __init__(self, task_id: _Optional[str] = ..., task_type: _Optional[str] = ..., status: _Optional[_Union[TaskStatus, str]] = ..., workspace: _Optional[str] = ..., target_topic: _Optional[str] = ..., assigned_to: _Optional[str] = ..., created_at: _Optional[int] = ..., started_at: _Optional[int] = ..., completed_at: _Optional[int] = ..., attempt: _Optional[int] = ..., max_attempts: _Optional[int] = ..., error: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., authority_mode: _Optional[str] = ..., subject_type: _Optional[str] = ..., subject_id: _Optional[str] = ..., root_subject_type: _Optional[str] = ..., root_subject_id: _Optional[str] = ..., authority_grant_id: _Optional[str] = ..., root_authority_grant_id: _Optional[str] = ..., parent_authority_grant_id: _Optional[str] = ..., creator_actor_id: _Optional[str] = ..., parent_task_id: _Optional[str] = ..., task_class: _Optional[_Union[TaskClass, str]] = ..., disconnected_at: _Optional[int] = ..., grace_window_ms: _Optional[int] = ..., wait_spec: _Optional[_Union[WaitSpec, _Mapping]] = ..., depends_on: _Optional[_Iterable[str]] = ..., context_id: _Optional[str] = ..., paused_at: _Optional[int] = ..., priority: _Optional[_Union[TaskPriority, str]] = ..., correlation_id: _Optional[str] = ..., root_task_id: _Optional[str] = ..., completion_event: _Optional[_Union[TaskCompletionEvent, _Mapping]] = ..., turn: _Optional[int] = ..., call: bool = ..., queue_reason: _Optional[str] = ..., user: _Optional[str] = ..., end_user: _Optional[str] = ..., deadline_at_ms: _Optional[int] = ..., conversation_scope: _Optional[str] = ..., held: bool = ..., trigger: _Optional[_Union[CallTrigger, _Mapping]] = ..., report_timeout_ms: _Optional[int] = ..., last_report: _Optional[_Union[TaskProgressEvent, _Mapping]] = ..., viewer: _Optional[str] = ..., notify: bool = ..., start_at_ms: _Optional[int] = ..., traceparent: _Optional[str] = ..., watchers: _Optional[_Iterable[str]] = ..., result: _Optional[bytes] = ..., result_error: _Optional[str] = ..., idempotency_key: _Optional[str] = ...) -> None: ...

class TaskOperation(_message.Message):
    __slots__ = ["attempt", "end_user", "events", "failure", "final", "interject", "offset", "omit_task", "op", "operation_id", "question", "question_token", "reason", "request_id", "result", "result_error", "retry_after_ms", "task_id", "turn", "wait_spec"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    FAILURE_FIELD_NUMBER: _ClassVar[int]
    FINAL_FIELD_NUMBER: _ClassVar[int]
    INTERJECT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    OMIT_TASK_FIELD_NUMBER: _ClassVar[int]
    OPERATION_ID_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_CANCEL: TaskOperation.OpType
    OP_TYPE_CLAIM: TaskOperation.OpType
    OP_TYPE_COMPLETE: TaskOperation.OpType
    OP_TYPE_FAIL: TaskOperation.OpType
    OP_TYPE_PAUSE: TaskOperation.OpType
    OP_TYPE_REJECT: TaskOperation.OpType
    OP_TYPE_RESUME: TaskOperation.OpType
    OP_TYPE_RETRY: TaskOperation.OpType
    OP_TYPE_WAIT_FOR: TaskOperation.OpType
    QUESTION_FIELD_NUMBER: _ClassVar[int]
    QUESTION_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RESULT_ERROR_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    WAIT_SPEC_FIELD_NUMBER: _ClassVar[int]
    attempt: int
    end_user: str
    events: _containers.RepeatedCompositeFieldContainer[StoredEvent]
    failure: HandlerFailure
    final: bool
    interject: bool
    offset: int
    omit_task: bool
    op: TaskOperation.OpType
    operation_id: str
    question: int
    question_token: str
    reason: str
    request_id: str
    result: bytes
    result_error: str
    retry_after_ms: int
    task_id: str
    turn: int
    wait_spec: WaitSpec
    def __init__(self, op: _Optional[_Union[TaskOperation.OpType, str]] = ..., task_id: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., wait_spec: _Optional[_Union[WaitSpec, _Mapping]] = ..., operation_id: _Optional[str] = ..., attempt: _Optional[int] = ..., turn: _Optional[int] = ..., events: _Optional[_Iterable[_Union[StoredEvent, _Mapping]]] = ..., offset: _Optional[int] = ..., interject: bool = ..., final: bool = ..., retry_after_ms: _Optional[int] = ..., omit_task: bool = ..., question: _Optional[int] = ..., question_token: _Optional[str] = ..., end_user: _Optional[str] = ..., failure: _Optional[_Union[HandlerFailure, _Mapping]] = ..., result: _Optional[bytes] = ..., result_error: _Optional[str] = ...) -> None: ...

class TaskOperationResponse(_message.Message):
    __slots__ = ["error", "message", "request_id", "success", "task"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TASK_FIELD_NUMBER: _ClassVar[int]
    error: str
    message: str
    request_id: str
    success: bool
    task: TaskInfo
    def __init__(self, success: bool = ..., message: _Optional[str] = ..., error: _Optional[str] = ..., task: _Optional[_Union[TaskInfo, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class TaskProgressEvent(_message.Message):
    __slots__ = ["age_ms", "at_ms", "attempt", "message", "metadata", "progress", "source", "state", "step"]
    class MetadataEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AGE_MS_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    METADATA_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    age_ms: int
    at_ms: int
    attempt: int
    message: str
    metadata: _containers.ScalarMap[str, str]
    progress: float
    source: str
    state: str
    step: _progress_pb2.ProgressStep
    def __init__(self, state: _Optional[str] = ..., progress: _Optional[float] = ..., message: _Optional[str] = ..., metadata: _Optional[_Mapping[str, str]] = ..., at_ms: _Optional[int] = ..., age_ms: _Optional[int] = ..., attempt: _Optional[int] = ..., source: _Optional[str] = ..., step: _Optional[_Union[_progress_pb2.ProgressStep, _Mapping]] = ...) -> None: ...

class TaskQuery(_message.Message):
    __slots__ = ["filter", "op", "request_id", "task_id"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    FILTER_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_GET: TaskQuery.OpType
    OP_TYPE_LIST: TaskQuery.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    filter: TaskFilter
    op: TaskQuery.OpType
    request_id: str
    task_id: str
    def __init__(self, op: _Optional[_Union[TaskQuery.OpType, str]] = ..., task_id: _Optional[str] = ..., filter: _Optional[_Union[TaskFilter, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class TaskQueryResponse(_message.Message):
    __slots__ = ["error", "next_page_token", "request_id", "success", "task", "tasks", "total_count"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TASKS_FIELD_NUMBER: _ClassVar[int]
    TASK_FIELD_NUMBER: _ClassVar[int]
    TOTAL_COUNT_FIELD_NUMBER: _ClassVar[int]
    error: str
    next_page_token: str
    request_id: str
    success: bool
    task: TaskInfo
    tasks: _containers.RepeatedCompositeFieldContainer[TaskInfo]
    total_count: int
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., task: _Optional[_Union[TaskInfo, _Mapping]] = ..., tasks: _Optional[_Iterable[_Union[TaskInfo, _Mapping]]] = ..., total_count: _Optional[int] = ..., request_id: _Optional[str] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class TaskStatusChangedEvent(_message.Message):
    __slots__ = ["from_status", "reason", "to_status"]
    FROM_STATUS_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    TO_STATUS_FIELD_NUMBER: _ClassVar[int]
    from_status: TaskStatus
    reason: str
    to_status: TaskStatus
    def __init__(self, from_status: _Optional[_Union[TaskStatus, str]] = ..., to_status: _Optional[_Union[TaskStatus, str]] = ..., reason: _Optional[str] = ...) -> None: ...

class TaskSubscriptionOperation(_message.Message):
    __slots__ = ["client_request_id", "op", "recursive", "start_timestamp_unix_ms", "subscription_id", "task_id"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    CLIENT_REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_SUBSCRIBE: TaskSubscriptionOperation.OpType
    OP_TYPE_UNSPECIFIED: TaskSubscriptionOperation.OpType
    OP_TYPE_UNSUBSCRIBE: TaskSubscriptionOperation.OpType
    RECURSIVE_FIELD_NUMBER: _ClassVar[int]
    START_TIMESTAMP_UNIX_MS_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    client_request_id: str
    op: TaskSubscriptionOperation.OpType
    recursive: bool
    start_timestamp_unix_ms: int
    subscription_id: str
    task_id: str
    def __init__(self, op: _Optional[_Union[TaskSubscriptionOperation.OpType, str]] = ..., task_id: _Optional[str] = ..., recursive: bool = ..., client_request_id: _Optional[str] = ..., start_timestamp_unix_ms: _Optional[int] = ..., subscription_id: _Optional[str] = ...) -> None: ...

class TaskSubscriptionOperationResponse(_message.Message):
    __slots__ = ["client_request_id", "error", "subscription_id", "success", "task_id"]
    CLIENT_REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    client_request_id: str
    error: str
    subscription_id: str
    success: bool
    task_id: str
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., client_request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., subscription_id: _Optional[str] = ...) -> None: ...

class WaitSpec(_message.Message):
    __slots__ = ["authority_request_id", "callbacks", "child_id", "child_question", "depends_on", "expected_principal", "hibernation", "hold", "input_match", "key", "ordered", "question", "reason", "scheduled_wake_unix_ms", "showing", "timeout_ms", "wake_after_ms", "wake_on_any"]
    class CallbacksEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: int
        def __init__(self, key: _Optional[str] = ..., value: _Optional[int] = ...) -> None: ...
    class InputMatchEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    AUTHORITY_REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CALLBACKS_FIELD_NUMBER: _ClassVar[int]
    CHILD_ID_FIELD_NUMBER: _ClassVar[int]
    CHILD_QUESTION_FIELD_NUMBER: _ClassVar[int]
    DEPENDS_ON_FIELD_NUMBER: _ClassVar[int]
    EXPECTED_PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    HIBERNATION_FIELD_NUMBER: _ClassVar[int]
    HOLD_FIELD_NUMBER: _ClassVar[int]
    INPUT_MATCH_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    ORDERED_FIELD_NUMBER: _ClassVar[int]
    QUESTION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    SCHEDULED_WAKE_UNIX_MS_FIELD_NUMBER: _ClassVar[int]
    SHOWING_FIELD_NUMBER: _ClassVar[int]
    TIMEOUT_MS_FIELD_NUMBER: _ClassVar[int]
    WAKE_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    WAKE_ON_ANY_FIELD_NUMBER: _ClassVar[int]
    authority_request_id: str
    callbacks: _containers.ScalarMap[str, int]
    child_id: str
    child_question: int
    depends_on: _containers.RepeatedScalarFieldContainer[str]
    expected_principal: str
    hibernation: HibernationDescriptor
    hold: HoldReport
    input_match: _containers.ScalarMap[str, str]
    key: str
    ordered: bool
    question: Question
    reason: WaitReason
    scheduled_wake_unix_ms: int
    showing: str
    timeout_ms: int
    wake_after_ms: int
    wake_on_any: bool
    def __init__(self, reason: _Optional[_Union[WaitReason, str]] = ..., expected_principal: _Optional[str] = ..., input_match: _Optional[_Mapping[str, str]] = ..., authority_request_id: _Optional[str] = ..., depends_on: _Optional[_Iterable[str]] = ..., wake_on_any: bool = ..., timeout_ms: _Optional[int] = ..., scheduled_wake_unix_ms: _Optional[int] = ..., hibernation: _Optional[_Union[HibernationDescriptor, _Mapping]] = ..., question: _Optional[_Union[Question, _Mapping]] = ..., key: _Optional[str] = ..., child_id: _Optional[str] = ..., child_question: _Optional[int] = ..., ordered: bool = ..., wake_after_ms: _Optional[int] = ..., showing: _Optional[str] = ..., callbacks: _Optional[_Mapping[str, int]] = ..., hold: _Optional[_Union[HoldReport, _Mapping]] = ...) -> None: ...

class WorkflowOperation(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class WorkflowResponse(_message.Message):
    __slots__ = ["error", "request_id", "success"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SUCCESS_FIELD_NUMBER: _ClassVar[int]
    error: str
    request_id: str
    success: bool
    def __init__(self, success: bool = ..., error: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class TaskAssignmentMode(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class TaskClass(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class TaskPriority(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class TaskStatus(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class BackoffStrategy(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class WaitReason(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []

class WhenBusy(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
