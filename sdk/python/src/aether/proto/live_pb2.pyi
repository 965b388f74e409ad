from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

AUDIENCE_LIVE: Audience
AUDIENCE_STORED: Audience
AUDIENCE_UNSPECIFIED: Audience
DESCRIPTOR: _descriptor.FileDescriptor

class LiveOutput(_message.Message):
    __slots__ = ["pieces"]
    PIECES_FIELD_NUMBER: _ClassVar[int]
    pieces: _containers.RepeatedCompositeFieldContainer[LivePiece]
    def __init__(self, pieces: _Optional[_Iterable[_Union[LivePiece, _Mapping]]] = ...) -> None: ...

class LivePiece(_message.Message):
    __slots__ = ["event", "name", "offset", "previous_bytes", "task_id", "text", "turn"]
    EVENT_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PREVIOUS_BYTES_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TEXT_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    event: int
    name: str
    offset: int
    previous_bytes: int
    task_id: str
    text: bytes
    turn: int
    def __init__(self, task_id: _Optional[str] = ..., turn: _Optional[int] = ..., event: _Optional[int] = ..., offset: _Optional[int] = ..., previous_bytes: _Optional[int] = ..., name: _Optional[str] = ..., text: _Optional[bytes] = ...) -> None: ...

class LivePosition(_message.Message):
    __slots__ = ["at_ms", "event", "offset", "repeat_until", "reset_seq", "seq", "shown_sum", "stored_sum", "turn"]
    AT_MS_FIELD_NUMBER: _ClassVar[int]
    EVENT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    REPEAT_UNTIL_FIELD_NUMBER: _ClassVar[int]
    RESET_SEQ_FIELD_NUMBER: _ClassVar[int]
    SEQ_FIELD_NUMBER: _ClassVar[int]
    SHOWN_SUM_FIELD_NUMBER: _ClassVar[int]
    STORED_SUM_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    at_ms: int
    event: int
    offset: int
    repeat_until: int
    reset_seq: int
    seq: int
    shown_sum: int
    stored_sum: int
    turn: int
    def __init__(self, seq: _Optional[int] = ..., reset_seq: _Optional[int] = ..., turn: _Optional[int] = ..., event: _Optional[int] = ..., offset: _Optional[int] = ..., shown_sum: _Optional[int] = ..., stored_sum: _Optional[int] = ..., repeat_until: _Optional[int] = ..., at_ms: _Optional[int] = ...) -> None: ...

class ReaderJoined(_message.Message):
    __slots__ = ["task_id"]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    task_id: str
    def __init__(self, task_id: _Optional[str] = ...) -> None: ...

class Audience(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
