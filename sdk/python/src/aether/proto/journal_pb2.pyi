from aether.proto import application_pb2 as _application_pb2
from aether.proto import task_pb2 as _task_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class IncludedChanges(_message.Message):
    __slots__ = ["keys"]
    class Access(_message.Message):
        __slots__ = ["checksum", "read", "whole_checksum"]
        CHECKSUM_FIELD_NUMBER: _ClassVar[int]
        READ_FIELD_NUMBER: _ClassVar[int]
        WHOLE_CHECKSUM_FIELD_NUMBER: _ClassVar[int]
        checksum: int
        read: JournalChange.StateChange
        whole_checksum: int
        def __init__(self, read: _Optional[_Union[JournalChange.StateChange, _Mapping]] = ..., checksum: _Optional[int] = ..., whole_checksum: _Optional[int] = ...) -> None: ...
    class OfKey(_message.Message):
        __slots__ = ["accesses", "key", "offset", "step"]
        ACCESSES_FIELD_NUMBER: _ClassVar[int]
        KEY_FIELD_NUMBER: _ClassVar[int]
        OFFSET_FIELD_NUMBER: _ClassVar[int]
        STEP_FIELD_NUMBER: _ClassVar[int]
        accesses: _containers.RepeatedCompositeFieldContainer[IncludedChanges.Access]
        key: str
        offset: int
        step: str
        def __init__(self, step: _Optional[str] = ..., key: _Optional[str] = ..., offset: _Optional[int] = ..., accesses: _Optional[_Iterable[_Union[IncludedChanges.Access, _Mapping]]] = ...) -> None: ...
    KEYS_FIELD_NUMBER: _ClassVar[int]
    keys: _containers.RepeatedCompositeFieldContainer[IncludedChanges.OfKey]
    def __init__(self, keys: _Optional[_Iterable[_Union[IncludedChanges.OfKey, _Mapping]]] = ...) -> None: ...

class JournalChange(_message.Message):
    __slots__ = ["events", "record", "showing", "state", "steps"]
    class StateChange(_message.Message):
        __slots__ = ["delete", "key", "value"]
        DELETE_FIELD_NUMBER: _ClassVar[int]
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        delete: bool
        key: str
        value: bytes
        def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ..., delete: bool = ...) -> None: ...
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    RECORD_FIELD_NUMBER: _ClassVar[int]
    SHOWING_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    STEPS_FIELD_NUMBER: _ClassVar[int]
    events: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    record: JournalRecord
    showing: str
    state: _containers.RepeatedCompositeFieldContainer[JournalChange.StateChange]
    steps: _containers.RepeatedCompositeFieldContainer[_application_pb2.CallStep]
    def __init__(self, record: _Optional[_Union[JournalRecord, _Mapping]] = ..., steps: _Optional[_Iterable[_Union[_application_pb2.CallStep, _Mapping]]] = ..., state: _Optional[_Iterable[_Union[JournalChange.StateChange, _Mapping]]] = ..., showing: _Optional[str] = ..., events: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ...) -> None: ...

class JournalEntry(_message.Message):
    __slots__ = ["at_ms", "attempt", "build", "cause", "duration_ms", "id", "key", "kind", "label", "output", "position", "prompt", "result", "turn", "wait_ms"]
    class Kind(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    BUILD_FIELD_NUMBER: _ClassVar[int]
    CAUSE_FIELD_NUMBER: _ClassVar[int]
    DURATION_MS_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    KIND_ABANDON: JournalEntry.Kind
    KIND_BEGIN: JournalEntry.Kind
    KIND_CUT: JournalEntry.Kind
    KIND_END: JournalEntry.Kind
    KIND_FIELD_NUMBER: _ClassVar[int]
    KIND_PART: JournalEntry.Kind
    KIND_REOPEN: JournalEntry.Kind
    KIND_RESULT: JournalEntry.Kind
    KIND_RETRY: JournalEntry.Kind
    KIND_SHOW: JournalEntry.Kind
    KIND_TRY: JournalEntry.Kind
    KIND_UNSPECIFIED: JournalEntry.Kind
    KIND_WRITE: JournalEntry.Kind
    LABEL_FIELD_NUMBER: _ClassVar[int]
    OUTPUT_FIELD_NUMBER: _ClassVar[int]
    POSITION_FIELD_NUMBER: _ClassVar[int]
    PROMPT_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    WAIT_MS_FIELD_NUMBER: _ClassVar[int]
    at_ms: int
    attempt: int
    build: int
    cause: int
    duration_ms: int
    id: str
    key: str
    kind: JournalEntry.Kind
    label: str
    output: OutputMark
    position: int
    prompt: bool
    result: JournalResult
    turn: int
    wait_ms: int
    def __init__(self, kind: _Optional[_Union[JournalEntry.Kind, str]] = ..., id: _Optional[str] = ..., wait_ms: _Optional[int] = ..., at_ms: _Optional[int] = ..., duration_ms: _Optional[int] = ..., cause: _Optional[int] = ..., position: _Optional[int] = ..., output: _Optional[_Union[OutputMark, _Mapping]] = ..., label: _Optional[str] = ..., result: _Optional[_Union[JournalResult, _Mapping]] = ..., attempt: _Optional[int] = ..., prompt: bool = ..., build: _Optional[int] = ..., turn: _Optional[int] = ..., key: _Optional[str] = ...) -> None: ...

class JournalError(_message.Message):
    __slots__ = ["code", "details", "message", "retry_after_ms", "retryable"]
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
    RETRYABLE_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MS_FIELD_NUMBER: _ClassVar[int]
    code: str
    details: _containers.ScalarMap[str, str]
    message: str
    retry_after_ms: int
    retryable: bool
    def __init__(self, code: _Optional[str] = ..., message: _Optional[str] = ..., retryable: bool = ..., retry_after_ms: _Optional[int] = ..., details: _Optional[_Mapping[str, str]] = ...) -> None: ...

class JournalPage(_message.Message):
    __slots__ = ["after_seq", "closing", "digest", "missed_reply", "missed_showing", "more", "own", "records", "request_id", "sources", "unordered"]
    AFTER_SEQ_FIELD_NUMBER: _ClassVar[int]
    CLOSING_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    MISSED_REPLY_FIELD_NUMBER: _ClassVar[int]
    MISSED_SHOWING_FIELD_NUMBER: _ClassVar[int]
    MORE_FIELD_NUMBER: _ClassVar[int]
    OWN_FIELD_NUMBER: _ClassVar[int]
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SOURCES_FIELD_NUMBER: _ClassVar[int]
    UNORDERED_FIELD_NUMBER: _ClassVar[int]
    after_seq: int
    closing: _task_pb2.StoredEvent
    digest: bytes
    missed_reply: _task_pb2.StoredEvent
    missed_showing: str
    more: bool
    own: _containers.RepeatedCompositeFieldContainer[OwnOutput]
    records: _containers.RepeatedCompositeFieldContainer[JournalRecord]
    request_id: str
    sources: _containers.RepeatedCompositeFieldContainer[OutputSource]
    unordered: bool
    def __init__(self, request_id: _Optional[str] = ..., after_seq: _Optional[int] = ..., records: _Optional[_Iterable[_Union[JournalRecord, _Mapping]]] = ..., digest: _Optional[bytes] = ..., more: bool = ..., unordered: bool = ..., closing: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., own: _Optional[_Iterable[_Union[OwnOutput, _Mapping]]] = ..., sources: _Optional[_Iterable[_Union[OutputSource, _Mapping]]] = ..., missed_reply: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., missed_showing: _Optional[str] = ...) -> None: ...

class JournalRecord(_message.Message):
    __slots__ = ["entries", "late"]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    LATE_FIELD_NUMBER: _ClassVar[int]
    entries: _containers.RepeatedCompositeFieldContainer[JournalEntry]
    late: LateOutput
    def __init__(self, entries: _Optional[_Iterable[_Union[JournalEntry, _Mapping]]] = ..., late: _Optional[_Union[LateOutput, _Mapping]] = ...) -> None: ...

class JournalResult(_message.Message):
    __slots__ = ["at_ms", "data", "error", "failed", "first_seq", "history", "included", "joined", "last", "last_seq", "size", "wrote"]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    FAILED_FIELD_NUMBER: _ClassVar[int]
    FIRST_SEQ_FIELD_NUMBER: _ClassVar[int]
    HISTORY_FIELD_NUMBER: _ClassVar[int]
    INCLUDED_FIELD_NUMBER: _ClassVar[int]
    JOINED_FIELD_NUMBER: _ClassVar[int]
    LAST_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQ_FIELD_NUMBER: _ClassVar[int]
    SIZE_FIELD_NUMBER: _ClassVar[int]
    WROTE_FIELD_NUMBER: _ClassVar[int]
    at_ms: int
    data: bytes
    error: JournalError
    failed: bool
    first_seq: int
    history: int
    included: bytes
    joined: _containers.RepeatedScalarFieldContainer[str]
    last: bool
    last_seq: int
    size: int
    wrote: bool
    def __init__(self, data: _Optional[bytes] = ..., failed: bool = ..., error: _Optional[_Union[JournalError, _Mapping]] = ..., at_ms: _Optional[int] = ..., wrote: bool = ..., size: _Optional[int] = ..., first_seq: _Optional[int] = ..., last_seq: _Optional[int] = ..., last: bool = ..., included: _Optional[bytes] = ..., history: _Optional[int] = ..., joined: _Optional[_Iterable[str]] = ...) -> None: ...

class LateOutput(_message.Message):
    __slots__ = ["events"]
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    events: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    def __init__(self, events: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ...) -> None: ...

class OpenJournal(_message.Message):
    __slots__ = ["after_seq", "digest", "request_id", "task_id", "turn"]
    AFTER_SEQ_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    after_seq: int
    digest: bytes
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., after_seq: _Optional[int] = ..., digest: _Optional[bytes] = ...) -> None: ...

class OutputMark(_message.Message):
    __slots__ = ["digest", "pieces", "size"]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    PIECES_FIELD_NUMBER: _ClassVar[int]
    SIZE_FIELD_NUMBER: _ClassVar[int]
    digest: bytes
    pieces: int
    size: int
    def __init__(self, size: _Optional[int] = ..., digest: _Optional[bytes] = ..., pieces: _Optional[int] = ...) -> None: ...

class OutputSource(_message.Message):
    __slots__ = ["child_id", "child_seq", "own_before", "step"]
    CHILD_ID_FIELD_NUMBER: _ClassVar[int]
    CHILD_SEQ_FIELD_NUMBER: _ClassVar[int]
    OWN_BEFORE_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    child_id: str
    child_seq: int
    own_before: int
    step: str
    def __init__(self, step: _Optional[str] = ..., child_id: _Optional[str] = ..., child_seq: _Optional[int] = ..., own_before: _Optional[int] = ...) -> None: ...

class OwnOutput(_message.Message):
    __slots__ = ["parts_sha256", "text_sha256", "written"]
    PARTS_SHA256_FIELD_NUMBER: _ClassVar[int]
    TEXT_SHA256_FIELD_NUMBER: _ClassVar[int]
    WRITTEN_FIELD_NUMBER: _ClassVar[int]
    parts_sha256: bytes
    text_sha256: bytes
    written: _application_pb2.WrittenOutput
    def __init__(self, written: _Optional[_Union[_application_pb2.WrittenOutput, _Mapping]] = ..., text_sha256: _Optional[bytes] = ..., parts_sha256: _Optional[bytes] = ...) -> None: ...

class ReadSteps(_message.Message):
    __slots__ = ["names", "request_id", "task_id", "turn"]
    NAMES_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    names: _containers.RepeatedScalarFieldContainer[str]
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., names: _Optional[_Iterable[str]] = ...) -> None: ...

class RepairOutput(_message.Message):
    __slots__ = ["offset", "request_id", "restore", "task_id", "turn"]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RESTORE_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    offset: int
    request_id: str
    restore: OutputSource
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., restore: _Optional[_Union[OutputSource, _Mapping]] = ..., offset: _Optional[int] = ...) -> None: ...

class WriteJournal(_message.Message):
    __slots__ = ["change", "digest", "end", "late", "more", "offset", "part", "request_id", "seq", "task_id", "turn"]
    CHANGE_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    END_FIELD_NUMBER: _ClassVar[int]
    LATE_FIELD_NUMBER: _ClassVar[int]
    MORE_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PART_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SEQ_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    change: bytes
    digest: bytes
    end: _task_pb2.TaskOperation
    late: bool
    more: bool
    offset: int
    part: int
    request_id: str
    seq: int
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., seq: _Optional[int] = ..., digest: _Optional[bytes] = ..., change: _Optional[bytes] = ..., part: _Optional[int] = ..., more: bool = ..., offset: _Optional[int] = ..., end: _Optional[_Union[_task_pb2.TaskOperation, _Mapping]] = ..., late: bool = ...) -> None: ...
