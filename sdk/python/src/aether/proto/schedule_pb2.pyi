from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AgentSchedule(_message.Message):
    __slots__ = ["context_id", "cron", "name", "next_ms", "paused", "text", "timezone"]
    CONTEXT_ID_FIELD_NUMBER: _ClassVar[int]
    CRON_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    NEXT_MS_FIELD_NUMBER: _ClassVar[int]
    PAUSED_FIELD_NUMBER: _ClassVar[int]
    TEXT_FIELD_NUMBER: _ClassVar[int]
    TIMEZONE_FIELD_NUMBER: _ClassVar[int]
    context_id: str
    cron: str
    name: str
    next_ms: int
    paused: str
    text: str
    timezone: str
    def __init__(self, name: _Optional[str] = ..., text: _Optional[str] = ..., next_ms: _Optional[int] = ..., cron: _Optional[str] = ..., timezone: _Optional[str] = ..., context_id: _Optional[str] = ..., paused: _Optional[str] = ...) -> None: ...

class ScheduleList(_message.Message):
    __slots__ = ["request_id", "schedules"]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SCHEDULES_FIELD_NUMBER: _ClassVar[int]
    request_id: str
    schedules: _containers.RepeatedCompositeFieldContainer[AgentSchedule]
    def __init__(self, request_id: _Optional[str] = ..., schedules: _Optional[_Iterable[_Union[AgentSchedule, _Mapping]]] = ...) -> None: ...

class ScheduleOperation(_message.Message):
    __slots__ = ["at", "cron", "key", "name", "op", "request_id", "task_id", "text", "timezone", "turn"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    AT_FIELD_NUMBER: _ClassVar[int]
    CRON_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DELETE: ScheduleOperation.OpType
    OP_TYPE_LIST: ScheduleOperation.OpType
    OP_TYPE_PUT: ScheduleOperation.OpType
    OP_TYPE_UNSPECIFIED: ScheduleOperation.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TEXT_FIELD_NUMBER: _ClassVar[int]
    TIMEZONE_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    at: str
    cron: str
    key: str
    name: str
    op: ScheduleOperation.OpType
    request_id: str
    task_id: str
    text: str
    timezone: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., op: _Optional[_Union[ScheduleOperation.OpType, str]] = ..., name: _Optional[str] = ..., text: _Optional[str] = ..., at: _Optional[str] = ..., cron: _Optional[str] = ..., timezone: _Optional[str] = ..., key: _Optional[str] = ...) -> None: ...
