from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class LauncherReport(_message.Message):
    __slots__ = ["address", "exits", "failure", "host", "max_replicas", "min_replicas", "request_id", "running", "start", "wakeable"]
    class Exit(_message.Message):
        __slots__ = ["failure", "id"]
        FAILURE_FIELD_NUMBER: _ClassVar[int]
        ID_FIELD_NUMBER: _ClassVar[int]
        failure: str
        id: str
        def __init__(self, id: _Optional[str] = ..., failure: _Optional[str] = ...) -> None: ...
    class Host(_message.Message):
        __slots__ = ["free", "idle"]
        FREE_FIELD_NUMBER: _ClassVar[int]
        IDLE_FIELD_NUMBER: _ClassVar[int]
        free: int
        idle: int
        def __init__(self, free: _Optional[int] = ..., idle: _Optional[int] = ...) -> None: ...
    ADDRESS_FIELD_NUMBER: _ClassVar[int]
    EXITS_FIELD_NUMBER: _ClassVar[int]
    FAILURE_FIELD_NUMBER: _ClassVar[int]
    HOST_FIELD_NUMBER: _ClassVar[int]
    MAX_REPLICAS_FIELD_NUMBER: _ClassVar[int]
    MIN_REPLICAS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RUNNING_FIELD_NUMBER: _ClassVar[int]
    START_FIELD_NUMBER: _ClassVar[int]
    WAKEABLE_FIELD_NUMBER: _ClassVar[int]
    address: str
    exits: _containers.RepeatedCompositeFieldContainer[LauncherReport.Exit]
    failure: str
    host: LauncherReport.Host
    max_replicas: int
    min_replicas: int
    request_id: str
    running: _containers.RepeatedScalarFieldContainer[str]
    start: bool
    wakeable: bool
    def __init__(self, request_id: _Optional[str] = ..., address: _Optional[str] = ..., running: _Optional[_Iterable[str]] = ..., exits: _Optional[_Iterable[_Union[LauncherReport.Exit, _Mapping]]] = ..., start: bool = ..., failure: _Optional[str] = ..., min_replicas: _Optional[int] = ..., max_replicas: _Optional[int] = ..., wakeable: bool = ..., host: _Optional[_Union[LauncherReport.Host, _Mapping]] = ...) -> None: ...

class LauncherStatus(_message.Message):
    __slots__ = ["offline_launchers", "queued_messages", "queued_tasks", "replicas", "request_id", "start", "starting_elsewhere", "workers"]
    class Replica(_message.Message):
        __slots__ = ["activity", "arrived", "blocking_task", "ended", "failure", "id", "load", "online"]
        ACTIVITY_FIELD_NUMBER: _ClassVar[int]
        ARRIVED_FIELD_NUMBER: _ClassVar[int]
        BLOCKING_TASK_FIELD_NUMBER: _ClassVar[int]
        ENDED_FIELD_NUMBER: _ClassVar[int]
        FAILURE_FIELD_NUMBER: _ClassVar[int]
        ID_FIELD_NUMBER: _ClassVar[int]
        LOAD_FIELD_NUMBER: _ClassVar[int]
        ONLINE_FIELD_NUMBER: _ClassVar[int]
        activity: int
        arrived: bool
        blocking_task: str
        ended: bool
        failure: str
        id: str
        load: int
        online: bool
        def __init__(self, id: _Optional[str] = ..., arrived: bool = ..., online: bool = ..., load: _Optional[int] = ..., activity: _Optional[int] = ..., ended: bool = ..., failure: _Optional[str] = ..., blocking_task: _Optional[str] = ...) -> None: ...
    class Start(_message.Message):
        __slots__ = ["id", "identity", "token", "url"]
        IDENTITY_FIELD_NUMBER: _ClassVar[int]
        ID_FIELD_NUMBER: _ClassVar[int]
        TOKEN_FIELD_NUMBER: _ClassVar[int]
        URL_FIELD_NUMBER: _ClassVar[int]
        id: str
        identity: str
        token: str
        url: str
        def __init__(self, id: _Optional[str] = ..., identity: _Optional[str] = ..., token: _Optional[str] = ..., url: _Optional[str] = ...) -> None: ...
    OFFLINE_LAUNCHERS_FIELD_NUMBER: _ClassVar[int]
    QUEUED_MESSAGES_FIELD_NUMBER: _ClassVar[int]
    QUEUED_TASKS_FIELD_NUMBER: _ClassVar[int]
    REPLICAS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    STARTING_ELSEWHERE_FIELD_NUMBER: _ClassVar[int]
    START_FIELD_NUMBER: _ClassVar[int]
    WORKERS_FIELD_NUMBER: _ClassVar[int]
    offline_launchers: _containers.RepeatedScalarFieldContainer[str]
    queued_messages: int
    queued_tasks: int
    replicas: _containers.RepeatedCompositeFieldContainer[LauncherStatus.Replica]
    request_id: str
    start: LauncherStatus.Start
    starting_elsewhere: bool
    workers: int
    def __init__(self, request_id: _Optional[str] = ..., queued_tasks: _Optional[int] = ..., queued_messages: _Optional[int] = ..., workers: _Optional[int] = ..., starting_elsewhere: bool = ..., replicas: _Optional[_Iterable[_Union[LauncherStatus.Replica, _Mapping]]] = ..., start: _Optional[_Union[LauncherStatus.Start, _Mapping]] = ..., offline_launchers: _Optional[_Iterable[str]] = ...) -> None: ...

class LauncherWake(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...
