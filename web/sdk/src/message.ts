import * as known from "./base/known.js";
import { messageOf } from "./errors.js";
import type { IncomingMessage } from "./gen/aether/v1/messaging_pb.js";
import type { MessageKind } from "./messages/kind.js";
import { kindOf } from "./messages/kind.js";
import type { Metric } from "./messages/metric.js";
import { decodeMetric } from "./messages/metric.js";
import { invalid } from "./options.js";
import type { Receipt, SendOptions } from "./send.js";
import type { Verdict } from "./acks.js";

/** The metadata by which answers find their requests. */
export const correlationId = "correlation-id";
export const replyTo = "reply-to";

/** What a message needs of its session. */
export interface MessageHome {
  settle(m: Message, verdict: Verdict, reason: string, retryAfterMs?: number): void;
  send(topic: string, payload: Uint8Array | string, options: SendOptions): Promise<Receipt>;
}

/** A received message. */
export class Message {
  /** Its id: chosen by the sender, unique for its source and topic. */
  readonly id: string;
  /** The same for every copy of this message, whichever replica has sent it. No other agent can produce it. Store it to recognise a repeat. */
  readonly key: string;
  /** The sender's address, verified by the gateway. */
  readonly source: string;
  /** The address that it was sent to. */
  readonly topic: string;
  readonly payload: Uint8Array;
  readonly type: MessageKind;
  readonly subject: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly workspace: string;
  /** When the gateway accepted it. */
  readonly timestamp: Date;
  /** It may have been delivered before. */
  readonly redelivered: boolean;
  /** The number of this attempt, from 1. A nack or a crash of a handler counts; a reconnect does not. With `inOrder`, it counts this session's tries instead. */
  readonly attempt: number;
  /** Its position in the log, or undefined if unknown. */
  readonly position: bigint | undefined;
  /** The subject of the sender's grant, verified by the gateway; undefined if the sender used no grant. */
  readonly onBehalfOf: { type: string; id: string } | undefined;
  /** The roles of a sending user, verified by the gateway. Other users do not get them. */
  readonly roles: readonly string[];
  readonly #home: MessageHome;

  /** @internal */
  constructor(m: IncomingMessage, home: MessageHome) {
    this.id = m.messageId;
    this.key = m.key || `${m.sourceTopic} ${m.topic} ${m.messageId}`;
    this.source = m.sourceTopic;
    this.topic = m.topic;
    this.payload = m.payload;
    this.type = kindOf(m.messageType);
    this.subject = m.subject;
    this.metadata = m.metadata;
    this.workspace = m.workspace;
    this.timestamp = new Date(Number(m.timestampMs));
    this.redelivered = m.redelivered;
    this.attempt = m.failedAttempts + 1;
    this.position = m.position;
    this.onBehalfOf = m.onBehalfSubject && { type: m.onBehalfSubject.principalType, id: m.onBehalfSubject.principalId };
    this.roles = m.roles;
    this.#home = home;
  }

  /** The payload as text; invalid UTF-8 is replaced. */
  text(): string {
    return new TextDecoder().decode(this.payload);
  }

  /** The payload as JSON; throws a SyntaxError if it is not valid JSON. */
  json(): unknown {
    return JSON.parse(this.text());
  }

  /** Decodes the payload of a message of the type "metric". */
  metric(): Required<Metric> {
    if (this.type !== "metric") throw invalid("the message is not a metric");
    return decodeMetric(this.payload);
  }

  /** Acknowledges the message. Further calls have no effect. */
  ack(): void {
    this.#home.settle(this, "acked", "");
  }

  /**
   * Reports a failed attempt. The gateway retries the message after `retryAfterMs` (at most an
   * hour) or its own backoff, and dead-letters it after the last attempt. With `requeue: false`
   * it does not retry. The reason is repaired and truncated to 16 KiB. With `inOrder`, the session retries the message itself.
   */
  nack(options: { reason?: string; requeue?: boolean; retryAfterMs?: number } = {}): void {
    known.check(options, { reason: 0, requeue: 0, retryAfterMs: 0 });
    this.#home.settle(this, options.requeue === false ? "dropped" : "requeued", messageOf(options.reason ?? ""), options.retryAfterMs);
  }

  /** Moves the message to the dead-letter queue without a further attempt. */
  deadLetter(reason: string = ""): void {
    this.#home.settle(this, "dead-lettered", messageOf(reason));
  }

  /**
   * Sends a reply with the message's correlation id and type to the address in its `reply-to` metadata, or else to its
   * sender. The gateway rejects a `reply-to` that is not the sender's own address. A request
   * accepts one reply; stream with `send`. Without `failFast`, it retries for up to a minute while the log is unavailable.
   */
  reply(payload: Uint8Array | string, options: SendOptions = {}): Promise<Receipt> {
    const metadata = { [correlationId]: this.metadata[correlationId] || this.id, ...options.metadata };
    return this.#home.send(this.metadata[replyTo] || this.source, payload, { type: this.type, ...options, metadata });
  }
}
