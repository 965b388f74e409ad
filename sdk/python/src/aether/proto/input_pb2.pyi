from aether.proto import task_pb2 as _task_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class CallbackAddress(_message.Message):
    __slots__ = ["repeats", "request_id", "url"]
    REPEATS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    repeats: bool
    request_id: str
    url: str
    def __init__(self, request_id: _Optional[str] = ..., url: _Optional[str] = ..., repeats: bool = ...) -> None: ...

class InputPage(_message.Message):
    __slots__ = ["inputs", "request_id"]
    INPUTS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    inputs: _containers.RepeatedCompositeFieldContainer[_task_pb2.StoredEvent]
    request_id: str
    def __init__(self, request_id: _Optional[str] = ..., inputs: _Optional[_Iterable[_Union[_task_pb2.StoredEvent, _Mapping]]] = ...) -> None: ...

class OpenCallback(_message.Message):
    __slots__ = ["name", "repeats", "request_id", "task_id", "turn"]
    NAME_FIELD_NUMBER: _ClassVar[int]
    REPEATS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    name: str
    repeats: bool
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., name: _Optional[str] = ..., repeats: bool = ...) -> None: ...

class ReadInput(_message.Message):
    __slots__ = ["after", "callback", "joins", "request_id", "task_id", "turn"]
    AFTER_FIELD_NUMBER: _ClassVar[int]
    CALLBACK_FIELD_NUMBER: _ClassVar[int]
    JOINS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    TURN_FIELD_NUMBER: _ClassVar[int]
    after: int
    callback: str
    joins: bool
    request_id: str
    task_id: str
    turn: int
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., turn: _Optional[int] = ..., callback: _Optional[str] = ..., after: _Optional[int] = ..., joins: bool = ...) -> None: ...

class SendToCall(_message.Message):
    __slots__ = ["end_user", "key", "message", "request_id", "task_id"]
    END_USER_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    end_user: str
    key: str
    message: _task_pb2.StoredEvent
    request_id: str
    task_id: str
    def __init__(self, request_id: _Optional[str] = ..., task_id: _Optional[str] = ..., key: _Optional[str] = ..., message: _Optional[_Union[_task_pb2.StoredEvent, _Mapping]] = ..., end_user: _Optional[str] = ...) -> None: ...
