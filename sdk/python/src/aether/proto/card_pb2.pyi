from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AgentCard(_message.Message):
    __slots__ = ["description", "document", "input_modes", "input_schema", "max_attempts", "name", "output_modes", "protocol", "public", "skills", "version"]
    class Protocol(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = []
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    DOCUMENT_FIELD_NUMBER: _ClassVar[int]
    INPUT_MODES_FIELD_NUMBER: _ClassVar[int]
    INPUT_SCHEMA_FIELD_NUMBER: _ClassVar[int]
    MAX_ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    OUTPUT_MODES_FIELD_NUMBER: _ClassVar[int]
    PROTOCOL_A2A: AgentCard.Protocol
    PROTOCOL_FIELD_NUMBER: _ClassVar[int]
    PROTOCOL_MCP: AgentCard.Protocol
    PROTOCOL_UNSPECIFIED: AgentCard.Protocol
    PUBLIC_FIELD_NUMBER: _ClassVar[int]
    SKILLS_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    description: str
    document: bytes
    input_modes: _containers.RepeatedScalarFieldContainer[str]
    input_schema: str
    max_attempts: int
    name: str
    output_modes: _containers.RepeatedScalarFieldContainer[str]
    protocol: AgentCard.Protocol
    public: bool
    skills: _containers.RepeatedCompositeFieldContainer[AgentSkill]
    version: str
    def __init__(self, name: _Optional[str] = ..., description: _Optional[str] = ..., version: _Optional[str] = ..., skills: _Optional[_Iterable[_Union[AgentSkill, _Mapping]]] = ..., input_modes: _Optional[_Iterable[str]] = ..., output_modes: _Optional[_Iterable[str]] = ..., input_schema: _Optional[str] = ..., max_attempts: _Optional[int] = ..., public: bool = ..., protocol: _Optional[_Union[AgentCard.Protocol, str]] = ..., document: _Optional[bytes] = ...) -> None: ...

class AgentSkill(_message.Message):
    __slots__ = ["description", "examples", "id", "name", "tags"]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    EXAMPLES_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    TAGS_FIELD_NUMBER: _ClassVar[int]
    description: str
    examples: _containers.RepeatedScalarFieldContainer[str]
    id: str
    name: str
    tags: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, id: _Optional[str] = ..., name: _Optional[str] = ..., description: _Optional[str] = ..., tags: _Optional[_Iterable[str]] = ..., examples: _Optional[_Iterable[str]] = ...) -> None: ...
