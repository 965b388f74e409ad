import { MessageType } from "../gen/aether/v1/messaging_pb.js";

/** The type of a payload. */
export type MessageKind = "chat" | "control" | "toolCall" | "event" | "metric" | "opaque";

const kinds: Record<MessageKind, MessageType> = {
  chat: MessageType.CHAT,
  control: MessageType.CONTROL,
  toolCall: MessageType.TOOL_CALL,
  event: MessageType.EVENT,
  metric: MessageType.METRIC,
  opaque: MessageType.OPAQUE,
};

/** Returns the protocol's number for a kind, or undefined for an invalid kind. */
export function wireKind(kind: MessageKind): MessageType | undefined {
  return Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
}

/** Returns the kind for the protocol's number. A number that this package does not know is opaque. */
export function kindOf(type: MessageType): MessageKind {
  for (const [kind, number] of Object.entries(kinds)) {
    if (number === type) return kind as MessageKind;
  }
  return "opaque";
}
