from aether.proto import live_pb2 as _live_pb2
from aether.proto import task_pb2 as _task_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AppendTaskEvents(_message.Message):
    __slots__ = ["check_permitted", "events", "offset", "request_id", "task_id", "turn"]
    CHECK_PERMITTED_FIELD_NUMBER: _ClassVar[int]
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    check_permitted: bool
    events: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    offset: int
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., offset: _Optional[int] = ..., events: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ..., check_permitted: bool = ...) -> None: ...

class AppendTaskEventsResponse(_message.Message):
    __slots__ = ["audience", "last_seq", "request_id"]
    AUDIENCE_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQ_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    audience: _live_pb2.Audience
    last_seq: int
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., last_seq: _Optional[int] = ..., audience: _Optional[_Union[_live_pb2.Audience, str]] = ...) -> None: ...

class ConversationEntry(_message.Message):
    __slots__ = ["events", "last_seq", "request", "task", "truncated"]
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQ_FIELD_NUMBER: _ClassVar[int]
    REQUEST_FIELD_NUMBER: _ClassVar[int]
    TASK_FIELD_NUMBER: _ClassVar[int]
    TRUNCATED_FIELD_NUMBER: _ClassVar[int]
    events: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    last_seq: int
    request: _task_pb2.StoredEvent
    task: _task_pb2.TaskInfo
    truncated: bool
    def __init__(self, task: _Optional[_Union[_task_pb2.TaskInfo, _Mapping]] = ..., request: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., events: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ..., last_seq: _Optional[int] = ..., truncated: bool = ...) -> None: ...

class ConversationQuery(_message.Message):
    __slots__ = ["context_id", "end_user", "limit", "omit_content", "page_token", "request_id", "task_id", "workspace"]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    OMIT_CONTENT_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    context_id: str
    end_user: str
    limit: int
    omit_content: bool
    page_token: str
    request_id: str
    task_id: str
    workspace: str
    def __init__(self, request_id: _Optional[str] = ..., context_id: _Optional[str] = ..., workspace: _Optional[str] = ..., task_id: _Optional[str] = ..., limit: _Optional[int] = ..., page_token: _Optional[str] = ..., end_user: _Optional[str] = ..., omit_content: bool = ...) -> None: ...

class ConversationResponse(_message.Message):
    __slots__ = ["entries", "next_page_token", "request_id"]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    entries: _containers.RepeatedCompositeFieldContainer[ConversationEntry]
    next_page_token: str
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., entries: _Optional[_Iterable[_Union[ConversationEntry, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class HandlerVersions(_message.Message):
    __slots__ = ["current", "oldest"]
    CURRENT_FIELD_NUMBER: _ClassVar[int]
    OLDEST_FIELD_NUMBER: _ClassVar[int]
    current: int
    oldest: int
    def __init__(self, current: _Optional[int] = ..., oldest: _Optional[int] = ...) -> None: ...

class ServeCalls(_message.Message):
    __slots__ = ["concurrency", "handler_id", "journal", "keep_state", "lingering", "max_attempts", "messages", "request_id", "resumable", "versions", "when_busy"]
    CONCURRENCY_FIELD_NUMBER: _ClassVar[int]
    HANDLER_ID_FIELD_NUMBER: _ClassVar[int]
    JOURNAL_FIELD_NUMBER: _ClassVar[int]
    KEEP_STATE_FIELD_NUMBER: _ClassVar[int]
    LINGERING_FIELD_NUMBER: _ClassVar[int]
    MAX_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    MESSAGES_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RESUMABLE_FIELD_NUMBER: _ClassVar[int]
    VERSIONS_FIELD_NUMBER: _ClassVar[int]
    WHEN_BUSY_FIELD_NUMBER: _ClassVar[int]
    concurrency: int
    handler_id: str
    journal: bool
    keep_state: bool
    lingering: int
    max_attempts: int
    messages: bool
    request_id: str
    resumable: bool
    versions: HandlerVersions
    when_busy: _task_pb2.WhenBusy
    def __init__(self, request_id: _Optional[str] = ..., concurrency: _Optional[int] = ..., max_attempts: _Optional[int] = ..., lingering: _Optional[int] = ..., resumable: bool = ..., when_busy: _Optional[_Union[_task_pb2.WhenBusy, str]] = ..., journal: bool = ..., keep_state: bool = ..., messages: bool = ..., handler_id: _Optional[str] = ..., versions: _Optional[_Union[HandlerVersions, _Mapping]] = ...) -> None: ...

class ServeCallsResponse(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class SubscribeTaskEvents(_message.Message):
    __slots__ = ["after_at_ms", "after_seq", "end_user", "explain_queue", "live", "max_bytes", "omit_task", "position", "request_id", "skip_output", "subscription_id", "task_id", "until"]
    class Until(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AFTER_AT_MS_FIELD_NUMBER: _ClassVar[int]
    AFTER_SEQ_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    EXPLAIN_QUEUE_FIELD_NUMBER: _ClassVar[int]
    LIVE_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    OMIT_TASK_FIELD_NUMBER: _ClassVar[int]
    POSITION_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SKIP_OUTPUT_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    UNTIL_FIELD_NUMBER: _ClassVar[int]
    UNTIL_STORED: SubscribeTaskEvents.Until
    UNTIL_UNSPECIFIED: SubscribeTaskEvents.Until
    UNTIL_WAITING: SubscribeTaskEvents.Until
    after_at_ms: int
    after_seq: int
    end_user: str
    explain_queue: bool
    live: bool
    max_bytes: int
    omit_task: bool
    position: _live_pb2.LivePosition
    request_id: str
    skip_output: bool
    subscription_id: str
    task_id: str
    until: SubscribeTaskEvents.Until
    def __init__(self, request_id: _Optional[str] = ..., subscription_id: _Optional[str] = ..., task_id: _Optional[str] = ..., after_seq: _Optional[int] = ..., until: _Optional[_Union[SubscribeTaskEvents.Until, str]] = ..., max_bytes: _Optional[int] = ..., skip_output: bool = ..., omit_task: bool = ..., end_user: _Optional[str] = ..., live: bool = ..., position: _Optional[_Union[_live_pb2.LivePosition, _Mapping]] = ..., after_at_ms: _Optional[int] = ..., explain_queue: bool = ...) -> None: ...

class SubscribeTaskEventsResponse(_message.Message):
    __slots__ = ["last_seq", "request_id", "task"]
    LAST_SEQ_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_FIELD_NUMBER: _ClassVar[int]
    last_seq: int
    request_id: str
    task: _task_pb2.TaskInfo
    def __init__(self, request_id: _Optional[str] = ..., task: _Optional[_Union[_task_pb2.TaskInfo, _Mapping]] = ..., last_seq: _Optional[int] = ...) -> None: ...

class TaskEventBatch(_message.Message):
    __slots__ = ["end", "error_code", "error_message", "events", "queue_reason", "status", "subscription_id", "target_unknown", "task_id"]
    class End(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    END_ERROR: TaskEventBatch.End
    END_FIELD_NUMBER: _ClassVar[int]
    END_LIMIT: TaskEventBatch.End
    END_STORED: TaskEventBatch.End
    END_TERMINAL: TaskEventBatch.End
    END_UNSPECIFIED: TaskEventBatch.End
    END_WAITING: TaskEventBatch.End
    ERROR_CODE_FIELD_NUMBER: _ClassVar[int]
    ERROR_MESSAGE_FIELD_NUMBER: _ClassVar[int]
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    QUEUE_REASON_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    TARGET_UNKNOWN_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    end: TaskEventBatch.End
    error_code: str
    error_message: str
    events: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    queue_reason: str
    status: _task_pb2.StoredEvent
    subscription_id: str
    target_unknown: bool
    task_id: str
    def __init__(self, subscription_id: _Optional[str] = ..., task_id: _Optional[str] = ..., events: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ..., end: _Optional[_Union[TaskEventBatch.End, str]] = ..., status: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., error_code: _Optional[str] = ..., error_message: _Optional[str] = ..., queue_reason: _Optional[str] = ..., target_unknown: bool = ...) -> None: ...

class TurnEnded(_message.Message):
    __slots__ = ["task_id", "turn"]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    task_id: str
    turn: int
    def __init__(self, task_id: _Optional[str] = ..., turn: _Optional[int] = ...) -> None: ...

class UnsubscribeTaskEvents(_message.Message):
    __slots__ = ["subscription_id"]
    SUBSCRIPTION_ID_FIELD_NUMBER: _ClassVar[int]
    subscription_id: str
    def __init__(self, subscription_id: _Optional[str] = ...) -> None: ...
