import type { MessageInitShape } from "@bufbuild/protobuf";
import { AetherError } from "./errors.js";
import { encodable } from "./frame.js";
import type { SendMessage, SendReceipt } from "./gen/aether/v1/messaging_pb.js";
import { SendMessageSchema, SendReceipt_Status, TrackingMode } from "./gen/aether/v1/messaging_pb.js";
import { fitMessageId } from "./messages/id.js";
import type { MessageKind } from "./messages/kind.js";
import { wireKind } from "./messages/kind.js";
import { invalid } from "./options.js";
import { byteLength, wellFormed } from "./base/text.js";
import { currentTrace } from "./base/trace.js";

/** The options of one send. */
export interface SendOptions {
  /** The message type; the default is the only one that an `event` or `metric` address accepts, or else "chat" for text and "opaque" for bytes. */
  type?: MessageKind;
  /** A dotted subject, by which receivers may filter. */
  subject?: string;
  metadata?: Readonly<Record<string, string>>;
  /** The idempotency key: the gateway deduplicates sends with the same id. Generated if absent. One above 64 bytes is replaced by its hex SHA-256. */
  messageId?: string;
  /**
   * The id belongs to the agent and not to this process: all agents and workers of its implementation share it, and its first message counts. So do the processes of a service, and the windows of a user.
   * It is true by default for an id that contains the key of a job, or the id of a pool's task, on which the session is working.
   */
  agentScopedId?: boolean;
  /**
   * Makes a request to an agent with a state safe to repeat, for example after a timeout. If the same user or program has already
   * used the key with this subject, the agent sends its first reply again, and runs no handler. Other receivers only find the key in the metadata.
   */
  requestKey?: string;
  /** @internal */
  hops?: number;
  /** The gateway does not deliver the message once it is older than this. */
  ttlMs?: number;
  /**
   * What the receipt waits for: storage, the first receiver's ack or nack, the acks of all receivers, or the mode that
   * operators declared for the address (`ack: {tracking: auto}`; storage if there is none).
   *
   * A nacked receipt has the receiver's own reason, or one of the gateway's. `no_eligible_subscribers` means that no
   * subscriber was connected, or that no filter matched. `subscriber_left`, `lagged` and `gateway_lost` mean that a
   * subscriber disconnected, fell behind, or was on a gateway that died. `too_many_unacknowledged` means that a
   * subscriber left 4,096 tracked broadcasts unanswered. `unfinished` means that a pool's worker nacked the last
   * attempt, `queue_full` that a full pool dropped the job, and `expired` that the message expired.
   */
  wait?: "stored" | "first" | "all" | "declared";
  /**
   * How long the gateway waits for receivers. The default is 30 s or, with "declared", the declared timeout of up to
   * an hour.
   */
  waitMs?: number;
  /**
   * The timeout of the send, including time without a connection. The default is 60 s or, with `wait`, 30 s more than
   * the wait for receivers. A send that waits for an unavailable log gets two minutes more than that default.
   *
   * A link must carry at least 32 kbit/s. On a slow link, give a large send a longer `timeoutMs`: 1 MB takes more than
   * a minute at 128 kbit/s. Later sends wait behind it.
   */
  timeoutMs?: number;
  /**
   * Fails at once when the gateway throttles the send or the SDK's queue is full. By default
   * the send waits and keeps its order, until `timeoutMs`, or for 30 s if that is not given.
   */
  failFast?: boolean;
  /** Aborts the wait; the message may still be stored. */
  signal?: AbortSignal;
  /** A grant, to send on behalf of its subject. */
  grantId?: string;
}

/** The outcome of a send. */
export interface Receipt {
  messageId: string;
  /** "stored" does not imply delivery. The other values occur only with `wait`. */
  status: "stored" | "acked" | "nacked" | "timedOut";
  /** Why it was nacked. */
  reason: string;
  /** The gateway had already stored this message id; the outcome is that of the first send. */
  duplicate: boolean;
  /** The number of receivers that acknowledged, and of eligible receivers. */
  acked: number;
  eligible: number;
  /** A job with `wait` is nacked, because its pool has no worker and is not durable. Any other send throws ERR_NOT_FOUND then. */
  noConsumers?: boolean;
  /** The pool's connected members take only calls. */
  callsOnly?: boolean;
  /** No receiver is left to answer a request with `wait`. */
  dropped?: boolean;
}

const defaultTimeoutMs = 60_000;
const defaultThrottleMs = 30_000;
const defaultWaitMs = 30_000;
const longestWaitMs = 3_600_000;
const onlyTypes: readonly MessageKind[] = ["event", "metric"];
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
  /** The program has chosen the message id. */
  hasOwnId: boolean;
  /** It waits out an outage of the log. */
  waitsForLog: boolean;
  /** `timeoutMs` also ends its wait for the log. */
  hasTimeout: boolean;
  /** Called when it has room in the queue. */
  admitted?: () => void;
}

/** Checks a send. The grammar of addresses is the gateway's to judge. */
export function outgoing(topic: string, payload: Uint8Array | string, o: SendOptions, newId: () => string): Outgoing {
  if (typeof topic !== "string" || topic === "") throw invalid("the address is empty");
  const text = typeof payload === "string";
  if (!text && !(payload instanceof Uint8Array)) throw invalid("the payload is neither text nor bytes");
  if (text && !wellFormed(payload)) throw invalid("the payload has a lone surrogate, which UTF-8 cannot encode");
  checkName("address", topic, maxAddress);
  checkName("subject", o.subject ?? "", maxSubject);
  const messageType = wireKind(o.type ?? onlyTypes.find((type: MessageKind): boolean => topic.startsWith(`${type}::`)) ?? (text ? "chat" : "opaque"));
  if (messageType === undefined) throw invalid(`type ${String(o.type)} is unknown`);
  const messageId = fitMessageId(o.messageId ?? newId());
  if (messageId === "") throw invalid("messageId is empty");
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
    agentScopedId: o.agentScopedId ?? false,
    hops: o.hops ?? 0,
    requestId: newId(),
    subject: o.subject ?? "",
    metadata: withTrace({ ...o.metadata, ...keyMetadata(o.requestKey) }),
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
  return { frame: message, bytes: size, timeoutMs, throttleMs, awaitReply: false, hasOwnId: o.messageId !== undefined, waitsForLog: false, hasTimeout: o.timeoutMs !== undefined };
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

function exceedsLimits(entries: [string, string][]): boolean {
  return entries.length > maxMetadataKeys || entries.reduce((n, [key, value]) => n + byteLength(key + value), 0) > maxMetadataBytes;
}

/** Adds the running handler's trace context to metadata that has none, if there is room for it. */
function withTrace(metadata: Record<string, string>): Record<string, string> {
  const traceparent: string = currentTrace();
  if (traceparent === "") return metadata;
  const traced: Record<string, string> = { traceparent, ...metadata };
  return exceedsLimits(Object.entries(traced)) ? metadata : traced;
}

function checkMetadata(metadata: Record<string, string>): void {
  const entries = Object.entries(metadata);
  if (exceedsLimits(entries)) {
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

/**
 * What the gateway's receipt means for a send, of which it may have got a number of `copies`. A job that its pool has discarded
 * fails, unless it is tracked or a request. So does a request whose id an earlier send has used.
 */
export function resultOf(send: Outgoing, r: SendReceipt, copies: number): Receipt | AetherError {
  const receipt: Receipt = receiptOf(r);
  // A browser may repeat an HTTP request by itself, so a drawn id can also be a duplicate at its first try.
  if (send.awaitReply && send.hasOwnId && r.duplicate && copies === 1 && !r.dropped) {
    const problem: string = "the request gets no reply, because an earlier message has used its message id; to repeat a request, pass requestKey instead";
    return new AetherError("CLIENT_NO_REPLY", problem, { details: { reason: "duplicate" } });
  }
  if (!r.noConsumers || receipt.status !== "stored" || send.awaitReply) return receipt;
  const problem: string = `the pool ${send.frame.targetTopic} has no worker and is not durable; connect a worker first`;
  return new AetherError("ERR_NOT_FOUND", problem, { details: { reason: "no_consumers" } });
}

function receiptOf(r: SendReceipt): Receipt {
  return {
    messageId: r.messageId,
    status: statuses[r.status] ?? "stored",
    reason: r.reason,
    duplicate: r.duplicate,
    acked: r.acked,
    eligible: r.eligible,
    ...(r.noConsumers && { noConsumers: true }),
    ...(r.callsOnly && { callsOnly: true }),
    ...(r.dropped && { dropped: true }),
  };
}

/** Returns the metadata that carries a request's key, if there is one. */
function keyMetadata(requestKey: string | undefined): Record<string, string> {
  if (requestKey === undefined) return {};
  if (typeof requestKey !== "string" || requestKey === "") throw invalid("requestKey must be a text that is not empty");
  return { "x-aether-request-key": requestKey };
}
