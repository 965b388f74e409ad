from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class DownloadRequest(_message.Message):
    __slots__ = ["offset"]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    offset: int
    def __init__(self, offset: _Optional[int] = ...) -> None: ...

class DownloadResponse(_message.Message):
    __slots__ = ["data"]
    DATA_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    def __init__(self, data: _Optional[bytes] = ...) -> None: ...

class FileRef(_message.Message):
    __slots__ = ["content", "id", "media_type", "name", "sha256", "size", "task_id"]
    CONTENT_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    MEDIA_TYPE_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHA256_FIELD_NUMBER: _ClassVar[int]
    SIZE_FIELD_NUMBER: _ClassVar[int]
    TASK_ID_FIELD_NUMBER: _ClassVar[int]
    content: bool
    id: str
    media_type: str
    name: str
    sha256: bytes
    size: int
    task_id: str
    def __init__(self, id: _Optional[str] = ..., task_id: _Optional[str] = ..., name: _Optional[str] = ..., media_type: _Optional[str] = ..., size: _Optional[int] = ..., sha256: _Optional[bytes] = ..., content: bool = ...) -> None: ...

class FileRequest(_message.Message):
    __slots__ = ["end_user", "file", "op", "request_id", "workspace"]
    class OpType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    END_USER_FIELD_NUMBER: _ClassVar[int]
    FILE_FIELD_NUMBER: _ClassVar[int]
    OP_FIELD_NUMBER: _ClassVar[int]
    OP_TYPE_DISCARD: FileRequest.OpType
    OP_TYPE_DOWNLOAD: FileRequest.OpType
    OP_TYPE_UNSPECIFIED: FileRequest.OpType
    OP_TYPE_UPLOAD: FileRequest.OpType
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    WORKSPACE_FIELD_NUMBER: _ClassVar[int]
    end_user: str
    file: FileRef
    op: FileRequest.OpType
    request_id: str
    workspace: str
    def __init__(self, request_id: _Optional[str] = ..., op: _Optional[_Union[FileRequest.OpType, str]] = ..., file: _Optional[_Union[FileRef, _Mapping]] = ..., workspace: _Optional[str] = ..., end_user: _Optional[str] = ...) -> None: ...

class FileResponse(_message.Message):
    __slots__ = ["expires_at_ms", "file", "request_id", "ticket", "url"]
    EXPIRES_AT_MS_FIELD_NUMBER: _ClassVar[int]
    FILE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    TICKET_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    expires_at_ms: int
    file: FileRef
    request_id: str
    ticket: str
    url: str
    def __init__(self, request_id: _Optional[str] = ..., file: _Optional[_Union[FileRef, _Mapping]] = ..., ticket: _Optional[str] = ..., url: _Optional[str] = ..., expires_at_ms: _Optional[int] = ...) -> None: ...

class UploadRequest(_message.Message):
    __slots__ = ["data"]
    DATA_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    def __init__(self, data: _Optional[bytes] = ...) -> None: ...

class UploadResponse(_message.Message):
    __slots__ = ["file"]
    FILE_FIELD_NUMBER: _ClassVar[int]
    file: FileRef
    def __init__(self, file: _Optional[_Union[FileRef, _Mapping]] = ...) -> None: ...
