import type { MessageInitShape } from "@bufbuild/protobuf";
import { AetherError } from "./errors.js";
import { encodable } from "./frame.js";
import type { SendMessage, SendReceipt } from "./gen/aether/v1/messaging_pb.js";
import { SendMessageSchema, SendReceipt_Status, TrackingMode } from "./gen/aether/v1/messaging_pb.js";
import type { MessageKind } from "./message.js";
import { wireKind } from "./message.js";
import { invalid } from "./options.js";
import { byteLength, wellFormed } from "./text.js";

/** What a send may say beside its payload. */
export interface SendOptions {
  /** What the payload is: "chat" for text, "opaque" for bytes. */
  type?: MessageKind;
  /** A dotted subject, by which receivers may filter. */
  subject?: string;
  metadata?: Readonly<Record<string, string>>;
  /** Under which it is stored once, however often it is sent: 1 to 64 bytes. Made up if there is none. */
  messageId?: string;
  /** It is not delivered any more when it is older than this. */
  ttlMs?: number;
  /**
   * What the receipt waits for: that it is stored, that the first receiver has voted, that all have acknowledged,
   * or what operators have declared for the address (`ack: {tracking: auto}`; where they have not, that it is stored).
   */
  wait?: "stored" | "first" | "all" | "declared";
  /** How long the gateway waits for receivers; 30 s, with "declared" as is declared, which may be an hour. */
  waitMs?: number;
  /**
   * How long the send lives, also while there is no connection; 60 s. With `wait`, half a
   * minute more than that waits, if this is not given.
   */
  timeoutMs?: number;
  /**
   * Fails at once when the gateway throttles the send or the SDK's queue is full. By default
   * the send waits and keeps its order, until `timeoutMs`, or for 30 s if that is not given.
   */
  failFast?: boolean;
  /** Ends the waiting: the send itself may still be stored. */
  signal?: AbortSignal;
  /** The grant of somebody else, to act in their name. */
  grantId?: string;
}

/** What became of a send. */
export interface Receipt {
  messageId: string;
  /** "stored" says that it is kept, not that somebody listens. The others are for `wait`. */
  status: "stored" | "acked" | "nacked" | "timedOut";
  /** Why it was nacked. */
  reason: string;
  /** It had been sent before; the outcome is that of the first time. */
  duplicate: boolean;
  /** Receivers that acknowledged, of those that could. */
  acked: number;
  eligible: number;
  /** True if the address is a worker pool that has no worker and is not durable, so that no worker will receive the message. Absent otherwise. */
  noConsumers?: boolean;
}

const defaultTimeoutMs = 60_000;
const defaultThrottleMs = 30_000;
const defaultWaitMs = 30_000;
const longestWaitMs = 3_600_000;
const trackingModes = new Map([
  ["first", TrackingMode.FIRST],
  ["all", TrackingMode.ALL],
  ["declared", TrackingMode.UNSPECIFIED],
]);

/** A send as the gateway reads it, and how long it lives. */
export interface Outgoing {
  frame: SendMessage;
  /** Encoded. */
  bytes: number;
  timeoutMs: number;
  /** How long it waits out throttling or a full queue; 0 is fail-fast. */
  throttleMs: number;
  /** It is a request, whose correlation id the gateway registers. */
  awaitReply: boolean;
}

/** Checks a send. The grammar of addresses is the gateway's to judge. */
export function outgoing(topic: string, payload: Uint8Array | string, o: SendOptions, newId: () => string): Outgoing {
  if (typeof topic !== "string" || topic === "") throw invalid("the address is empty");
  const text = typeof payload === "string";
  if (!text && !(payload instanceof Uint8Array)) throw invalid("the payload is neither text nor bytes");
  if (text && !wellFormed(payload)) throw invalid("the payload has a lone surrogate, which UTF-8 cannot encode");
  checkName("address", topic, maxAddress);
  checkName("subject", o.subject ?? "", maxSubject);
  const messageType = wireKind(o.type ?? (text ? "chat" : "opaque"));
  if (messageType === undefined) throw invalid(`type ${String(o.type)} is unknown`);
  const messageId = o.messageId ?? newId();
  if (messageId === "" || new TextEncoder().encode(messageId).length > 64) throw invalid("messageId has not 1 to 64 bytes");
  for (const [name, ms] of Object.entries({ ttlMs: o.ttlMs, waitMs: o.waitMs, timeoutMs: o.timeoutMs })) {
    if (ms !== undefined && !(ms >= 1 && ms <= Number.MAX_SAFE_INTEGER)) throw invalid(`${name} is ${ms}`);
  }
  // A copy: what the caller does with its own afterwards changes nothing, also when it is sent again.
  const bytes = text ? new TextEncoder().encode(payload) : payload.slice();
  const frame: MessageInitShape<typeof SendMessageSchema> = {
    targetTopic: topic,
    payload: bytes,
    messageType,
    messageId,
    requestId: newId(),
    subject: o.subject ?? "",
    metadata: { ...o.metadata },
    ttlMs: BigInt(Math.round(o.ttlMs ?? 0)),
  };
  const wait = o.wait ?? "stored";
  let timeoutMs = o.timeoutMs ?? defaultTimeoutMs;
  if (wait !== "stored") {
    const mode = trackingModes.get(wait);
    if (mode === undefined) throw invalid(`wait ${String(wait)} is unknown`);
    const ms = Math.round(o.waitMs ?? (wait === "declared" ? 0 : defaultWaitMs)); // 0 leaves it to the gateway
    frame.tracking = { mode, timeoutMs: BigInt(ms) };
    timeoutMs = o.timeoutMs ?? (ms || longestWaitMs) + defaultWaitMs;
  }
  if (o.grantId !== undefined) frame.authorization = { authorityMode: "on_behalf_of", grantId: o.grantId };
  const { message, size } = encodable(SendMessageSchema, frame);
  checkMetadata(message.metadata);
  const throttleMs = o.failFast ? 0 : (o.timeoutMs ?? defaultThrottleMs);
  return { frame: message, bytes: size, timeoutMs, throttleMs, awaitReply: false };
}

const maxAddress = 1024;
const maxSubject = 256;
const maxMetadataKeys = 64;
const maxMetadataBytes = 16 << 10;

function checkName(what: string, name: string, limit: number): void {
  if (byteLength(name) > limit || !wellFormed(name)) {
    throw new AetherError("ERR_INVALID_TOPIC", `the ${what} has more than ${limit} bytes or a lone surrogate`);
  }
}

function checkMetadata(metadata: Record<string, string>): void {
  const entries = Object.entries(metadata);
  if (entries.length > maxMetadataKeys || entries.reduce((n, [key, value]) => n + byteLength(key + value), 0) > maxMetadataBytes) {
    throw invalid(`the metadata has more than ${maxMetadataKeys} keys or ${maxMetadataBytes} bytes`);
  }
  if (entries.some(([key]) => key.startsWith("aether-"))) throw invalid('metadata keys that begin with "aether-" are reserved');
}

const statuses: Record<SendReceipt_Status, Receipt["status"]> = {
  [SendReceipt_Status.UNSPECIFIED]: "stored",
  [SendReceipt_Status.STORED]: "stored",
  [SendReceipt_Status.ACKED]: "acked",
  [SendReceipt_Status.NACKED]: "nacked",
  [SendReceipt_Status.TIMED_OUT]: "timedOut",
};

/** A receipt of the gateway. */
export function receiptOf(r: SendReceipt): Receipt {
  return {
    messageId: r.messageId,
    status: statuses[r.status] ?? "stored",
    reason: r.reason,
    duplicate: r.duplicate,
    acked: r.acked,
    eligible: r.eligible,
    ...(r.noConsumers && { noConsumers: true }),
  };
}
