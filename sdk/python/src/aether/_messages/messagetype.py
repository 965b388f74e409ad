"""The types of messages, which senders and receivers share."""

from typing import Literal, TypeAlias

from .. import proto as pb

MessageType: TypeAlias = Literal["chat", "control", "tool_call", "event", "metric", "opaque"]

TYPES: dict[str, pb.MessageType] = {
    "chat": pb.MESSAGE_TYPE_CHAT,
    "control": pb.MESSAGE_TYPE_CONTROL,
    "tool_call": pb.MESSAGE_TYPE_TOOL_CALL,
    "event": pb.MESSAGE_TYPE_EVENT,
    "metric": pb.MESSAGE_TYPE_METRIC,
    "opaque": pb.MESSAGE_TYPE_OPAQUE,
}
