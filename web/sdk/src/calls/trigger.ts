import type { CallTrigger } from "../gen/aether/v1/task_pb.js";

/** Describes the event of which a trigger has made a call. Only the gateway sets it. */
export interface Trigger {
  /** The trigger's name in the gateway's configuration. */
  readonly name: string;
  /** The verified sender of the event. */
  readonly source: string;
  /** The event's subject, or "". */
  readonly subject: string;
  /** The event's message id. It and the timestamp are missing if the call was stored without them. */
  readonly id?: string;
  /** When the gateway accepted the event. */
  readonly timestamp?: Date;
}

/** @internal */
export function triggerOf(wire: CallTrigger | undefined): Trigger | undefined {
  const event = wire?.atMs ? { id: wire.eventId, timestamp: new Date(Number(wire.atMs)) } : {};
  return wire && { name: wire.name, source: wire.source, subject: wire.subject, ...event };
}
