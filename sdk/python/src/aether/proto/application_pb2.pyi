from aether.proto import file_pb2 as _file_pb2
from aether.proto import task_pb2 as _task_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class CallDone(_message.Message):
    __slots__ = ["request_id"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ...) -> None: ...

class CallJournal(_message.Message):
    __slots__ = ["last_record", "next_page_token", "relayed", "request_id", "steps", "waits", "written"]
    class RelayedEntry(_message.Message):
        __slots__ = ["key", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: int
        def __init__(self, key: _Optional[str] = ..., value: _Optional[int] = ...) -> None: ...
    LAST_RECORD_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    RELAYED_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STEPS_FIELD_NUMBER: _ClassVar[int]
    WAITS_FIELD_NUMBER: _ClassVar[int]
    WRITTEN_FIELD_NUMBER: _ClassVar[int]
    last_record: int
    next_page_token: str
    relayed: _containers.ScalarMap[str, int]
    request_id: str
    steps: _containers.RepeatedCompositeFieldContainer[CallStep]
    waits: _containers.RepeatedCompositeFieldContainer[EndedWait]
    written: _containers.RepeatedCompositeFieldContainer[WrittenOutput]
    def __init__(self, request_id: _Optional[str] = ..., steps: _Optional[_Iterable[_Union[CallStep, _Mapping]]] = ..., waits: _Optional[_Iterable[_Union[EndedWait, _Mapping]]] = ..., written: _Optional[_Iterable[_Union[WrittenOutput, _Mapping]]] = ..., relayed: _Optional[_Mapping[str, int]] = ..., next_page_token: _Optional[str] = ..., last_record: _Optional[int] = ...) -> None: ...

class CallStateOperation(_message.Message):
    __slots__ = ["after", "file", "key", "known_sha256", "list_open_calls", "offset", "op", "request_id", "sliced", "stopped_tool", "task_id", "turn", "value"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AFTER_FIELD_NUMBER: _ClassVar[int]
    FILE_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    KNOWN_SHA256_FIELD_NUMBER: _ClassVar[int]
    LIST_OPEN_CALLS_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DELETE: CallStateOperation.OpType
    OP_TYPE_GET: CallStateOperation.OpType
    OP_TYPE_LIST: CallStateOperation.OpType
    OP_TYPE_PUT: CallStateOperation.OpType
    OP_TYPE_UNSPECIFIED: CallStateOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SLICED_FIELD_NUMBER: _ClassVar[int]
    STOPPED_TOOL_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    after: str
    file: _file_pb2.FileRef
    key: str
    known_sha256: bytes
    list_open_calls: bool
    offset: int
    op: CallStateOperation.OpType
    request_id: str
    sliced: bool
    stopped_tool: StoppedToolQuery
    task_id: str
    turn: int
    value: bytes
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., op: _Optional[_Union[CallStateOperation.OpType, str]] = ..., key: _Optional[str] = ..., value: _Optional[bytes] = ..., after: _Optional[str] = ..., file: _Optional[_Union[_file_pb2.FileRef, _Mapping]] = ..., sliced: bool = ..., offset: _Optional[int] = ..., known_sha256: _Optional[bytes] = ..., list_open_calls: bool = ..., stopped_tool: _Optional[_Union[StoppedToolQuery, _Mapping]] = ...) -> None: ...

class CallStateResponse(_message.Message):
    __slots__ = ["entries", "follows_stopped", "known", "more", "open_calls", "request_id", "stopped_tool"]
    class Entry(_message.Message):
        __slots__ = ["key", "sha256", "size", "value"]
        KEY_FIELD_NUMBER: _ClassVar[int]
        SHA256_FIELD_NUMBER: _ClassVar[int]
        SIZE_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        sha256: bytes
        size: int
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ..., size: _Optional[int] = ..., sha256: _Optional[bytes] = ...) -> None: ...
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    FOLLOWS_STOPPED_FIELD_NUMBER: _ClassVar[int]
    KNOWN_FIELD_NUMBER: _ClassVar[int]
    MORE_FIELD_NUMBER: _ClassVar[int]
    OPEN_CALLS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STOPPED_TOOL_FIELD_NUMBER: _ClassVar[int]
    entries: _containers.RepeatedCompositeFieldContainer[CallStateResponse.Entry]
    follows_stopped: bool
    known: bool
    more: bool
    open_calls: _containers.RepeatedScalarFieldContainer[str]
    request_id: str
    stopped_tool: StoppedTool
    def __init__(self, request_id: _Optional[str] = ..., entries: _Optional[_Iterable[_Union[CallStateResponse.Entry, _Mapping]]] = ..., more: bool = ..., known: bool = ..., follows_stopped: bool = ..., open_calls: _Optional[_Iterable[str]] = ..., stopped_tool: _Optional[_Union[StoppedTool, _Mapping]] = ...) -> None: ...

class CallStep(_message.Message):
    __slots__ = ["data", "duration_ms", "failed", "files", "media_type", "name", "tries"]
    DATA_FIELD_NUMBER: _ClassVar[int]
    DURATION_MS_FIELD_NUMBER: _ClassVar[int]
    FAILED_FIELD_NUMBER: _ClassVar[int]
    FILES_FIELD_NUMBER: _ClassVar[int]
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    TRIES_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    duration_ms: int
    failed: bool
    files: _containers.RepeatedCompositeFieldContainer[_file_pb2.FileRef]
    media_type: str
    name: str
    tries: int
    def __init__(self, name: _Optional[str] = ..., media_type: _Optional[str] = ..., data: _Optional[bytes] = ..., failed: bool = ..., duration_ms: _Optional[int] = ..., tries: _Optional[int] = ..., files: _Optional[_Iterable[_Union[_file_pb2.FileRef, _Mapping]]] = ...) -> None: ...

class ConversationInfo(_message.Message):
    __slots__ = ["context_id", "last_used_ms", "question", "target", "title", "workspace"]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    LAST_USED_MS_FIELD_NUMBER: _ClassVar[int]
    QUESTION_FIELD_NUMBER: _ClassVar[int]
    TARGET_FIELD_NUMBER: _ClassVar[int]
    TITLE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    context_id: str
    last_used_ms: int
    question: OpenQuestion
    target: str
    title: str
    workspace: str
    def __init__(self, context_id: _Optional[str] = ..., workspace: _Optional[str] = ..., title: _Optional[str] = ..., target: _Optional[str] = ..., last_used_ms: _Optional[int] = ..., question: _Optional[_Union[OpenQuestion, _Mapping]] = ...) -> None: ...

class ConversationList(_message.Message):
    __slots__ = ["conversations", "next_page_token", "request_id"]
    CONVERSATIONS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    conversations: _containers.RepeatedCompositeFieldContainer[ConversationInfo]
    next_page_token: str
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., conversations: _Optional[_Iterable[_Union[ConversationInfo, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class ConversationOperation(_message.Message):
    __slots__ = ["context_id", "end_user", "op", "request_id", "title", "workspace"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DELETE: ConversationOperation.OpType
    OP_TYPE_RENAME: ConversationOperation.OpType
    OP_TYPE_UNSPECIFIED: ConversationOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TITLE_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    context_id: str
    end_user: str
    op: ConversationOperation.OpType
    request_id: str
    title: str
    workspace: str
    def __init__(self, request_id: _Optional[str] = ..., op: _Optional[_Union[ConversationOperation.OpType, str]] = ..., context_id: _Optional[str] = ..., workspace: _Optional[str] = ..., end_user: _Optional[str] = ..., title: _Optional[str] = ...) -> None: ...

class EndedWait(_message.Message):
    __slots__ = ["key", "reply"]
    KEY_FIELD_NUMBER: _ClassVar[int]
    REPLY_FIELD_NUMBER: _ClassVar[int]
    key: str
    reply: _task_pb2.StoredEvent
    def __init__(self, key: _Optional[str] = ..., reply: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ...) -> None: ...

class ListConversations(_message.Message):
    __slots__ = ["end_user", "limit", "page_token", "request_id", "workspace"]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    end_user: str
    limit: int
    page_token: str
    request_id: str
    workspace: str
    def __init__(self, request_id: _Optional[str] = ..., workspace: _Optional[str] = ..., end_user: _Optional[str] = ..., limit: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListQuestions(_message.Message):
    __slots__ = ["end_user", "limit", "page_token", "request_id", "workspace"]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    LIMIT_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    end_user: str
    limit: int
    page_token: str
    request_id: str
    workspace: str
    def __init__(self, request_id: _Optional[str] = ..., workspace: _Optional[str] = ..., end_user: _Optional[str] = ..., limit: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class OpenQuestion(_message.Message):
    __slots__ = ["caller", "context_id", "event", "target", "task_id", "workspace"]
    CALLER_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    EVENT_FIELD_NUMBER: _ClassVar[int]
    TARGET_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    caller: str
    context_id: str
    event: _task_pb2.StoredEvent
    target: str
    task_id: str
    workspace: str
    def __init__(self, task_id: _Optional[str] = ..., event: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., target: _Optional[str] = ..., workspace: _Optional[str] = ..., context_id: _Optional[str] = ..., caller: _Optional[str] = ...) -> None: ...

class QuestionList(_message.Message):
    __slots__ = ["next_page_token", "questions", "request_id"]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    QUESTIONS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    next_page_token: str
    questions: _containers.RepeatedCompositeFieldContainer[OpenQuestion]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., questions: _Optional[_Iterable[_Union[OpenQuestion, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class ReadJournal(_message.Message):
    __slots__ = ["page_token", "request_id", "task_id", "turn"]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    page_token: str
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ReleaseCall(_message.Message):
    __slots__ = ["optional_turn", "parked_turn", "task_id", "turn"]
    OPTIONAL_TURN_FIELD_NUMBER: _ClassVar[int]
    PARKED_TURN_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    optional_turn: int
    parked_turn: int
    task_id: str
    turn: int
    def __init__(self, task_id: _Optional[str] = ..., turn: _Optional[int] = ..., optional_turn: _Optional[int] = ..., parked_turn: _Optional[int] = ...) -> None: ...

class SaveStep(_message.Message):
    __slots__ = ["offset", "request_id", "step", "task_id", "turn"]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    offset: int
    request_id: str
    step: CallStep
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., step: _Optional[_Union[CallStep, _Mapping]] = ..., offset: _Optional[int] = ...) -> None: ...

class StoppedTool(_message.Message):
    __slots__ = ["finished", "result"]
    FINISHED_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    finished: bool
    result: bytes
    def __init__(self, finished: bool = ..., result: _Optional[bytes] = ...) -> None: ...

class StoppedToolQuery(_message.Message):
    __slots__ = ["call_id", "tool_call_id", "uses"]
    CALL_ID_FIELD_NUMBER: _ClassVar[int]
    TOOL_CALL_ID_FIELD_NUMBER: _ClassVar[int]
    USES_FIELD_NUMBER: _ClassVar[int]
    call_id: str
    tool_call_id: str
    uses: int
    def __init__(self, call_id: _Optional[str] = ..., tool_call_id: _Optional[str] = ..., uses: _Optional[int] = ...) -> None: ...

class VoidOutput(_message.Message):
    __slots__ = ["child_id", "request_id", "step", "task_id", "text_of_steps", "turn"]
    CHILD_ID_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TEXT_OF_STEPS_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    child_id: str
    request_id: str
    step: str
    task_id: str
    text_of_steps: _containers.RepeatedScalarFieldContainer[str]
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., step: _Optional[str] = ..., child_id: _Optional[str] = ..., text_of_steps: _Optional[_Iterable[str]] = ...) -> None: ...

class WrittenOutput(_message.Message):
    __slots__ = ["name", "parts", "text_bytes"]
    NAME_FIELD_NUMBER: _ClassVar[int]
    PARTS_FIELD_NUMBER: _ClassVar[int]
    TEXT_BYTES_FIELD_NUMBER: _ClassVar[int]
    name: str
    parts: int
    text_bytes: int
    def __init__(self, name: _Optional[str] = ..., text_bytes: _Optional[int] = ..., parts: _Optional[int] = ...) -> None: ...
