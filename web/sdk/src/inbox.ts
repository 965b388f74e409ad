import type { Verdict } from "./acks.js";
import type { Clock } from "./clock.js";
import { messageKey, Remembered } from "./dedupe.js";
import { jobsExtension } from "./extensions.js";
import type { IncomingMessage } from "./gen/aether/v1/messaging_pb.js";
import type { Link } from "./link.js";
import type { MessageHome } from "./message.js";
import { correlationId, Message, replyTo } from "./message.js";
import { clampMs, messageOf } from "./errors.js";
import { delayOf } from "./retry.js";
import { diagnostic } from "./text.js";
import { Turns } from "./turns.js";

/** Processes a message. If it throws, the gateway retries the message with backoff; see {@link retryAfter}. */
export type Handler = (m: Message) => void | Promise<void>;

/** How many shared messages are remembered to recognise a repeat. */
const sharedWindow = 1024;
/** How many processed ones are remembered at least; a session may have 16 × maxUnacked beyond a hole. */
const leastWindow = 4096;

interface Entry {
  message: Message;
  key: string;
  /** Where it is to be acknowledged: a repeat, in a later session too, joins the one under way. */
  deliveries: { link: Link; id: bigint }[];
  settled: boolean;
}

/** A nack that a broken connection may have lost. */
interface SentNack {
  link: Link | undefined;
  attempt: number;
  reason: string;
  /** When the handler wants the retry, by the clock; undefined leaves it to the gateway. */
  retryAt: number | undefined;
}

/** Order is kept for each sender and address. */
const lineOf = ({ message }: Entry) => `${message.topic} ${message.source}`;

/** What an inbox is made of. */
export interface InboxParts {
  clock: Clock;
  home: Pick<MessageHome, "send">;
  maxUnacked: number;
  sharedBuffer: number;
  manual: boolean;
  /** Whether senders take turns at an address. */
  fair(topic: string): boolean;
  /** Takes a message that answers a request. */
  answered(correlation: string, m: Message): boolean;
  /** This principal's address. */
  self(): string;
  /** Broadcasts were dropped, because the handlers are too slow. */
  dropped(topic: string, count: number): void;
  failed(reason: unknown): void;
}

/**
 * What has come and is not processed: one after the other, in order. Messages that are to
 * be acknowledged are bounded by maxUnacked; broadcasts by sharedBuffer, and the oldest are
 * dropped with a notice.
 */
export class Inbox {
  #queue: Entry[] = [];
  #shared = 0;
  readonly #turns = new Turns<Entry>();
  readonly #open = new Map<string, Entry>(); // to be acknowledged, and not settled
  readonly #entries = new WeakMap<Message, Entry>();
  readonly #nacks = new Map<string, SentNack>(); // the last maxUnacked, oldest first
  readonly #done: Remembered;
  readonly #seen = new Remembered(sharedWindow);
  readonly #handlers = new Set<{ handler: Handler }>();
  readonly #home: MessageHome;
  #running = false;
  #closed = false;
  #idle: (() => void)[] = [];

  constructor(private readonly parts: InboxParts) {
    this.#done = new Remembered(Math.max(leastWindow, 17 * parts.maxUnacked));
    this.#home = {
      settle: (m, verdict, reason, retryAfterMs) => this.settle(m, verdict, reason, retryAfterMs),
      send: (topic, payload, options) => parts.home.send(topic, payload, options),
    };
  }

  /** Adds a handler; each message goes to all of them, one after the other. */
  handle(handler: Handler): () => void {
    const own = { handler };
    this.#handlers.add(own);
    void this.run();
    return () => this.#handlers.delete(own);
  }

  /** Wraps a message of the gateway. Unless {@link deliver} has queued it, its ack and nack do nothing. */
  message(m: IncomingMessage): Message {
    return new Message(m, this.#home);
  }

  /** Takes what the gateway has delivered. */
  deliver(link: Link, m: IncomingMessage): void {
    const id = m.deliveryId;
    const acked = id !== 0n;
    if (acked && !link.acks.received(id)) return;
    const key = messageKey(m.sourceTopic, m.topic, m.messageId);
    const open = this.#open.get(key);
    if (acked && open) {
      open.deliveries.push({ link, id });
      return;
    }
    if (m.messageId !== "" && (acked ? this.#done : this.#seen).has(key)) {
      if (acked) this.tell(link, id, "acked", "");
      return;
    }
    const message = this.message(m);
    if (acked && this.repeatNack(link, id, key, message)) return;
    const correlation = m.metadata[correlationId];
    // A request to oneself carries its own correlation.
    const ask = m.metadata[replyTo] && m.sourceTopic === this.parts.self();
    if (correlation && !ask && this.parts.answered(correlation, message)) {
      if (acked) {
        this.#done.add(key);
        this.tell(link, id, "acked", "");
      }
      return;
    }
    const entry: Entry = { message, key, deliveries: acked ? [{ link, id }] : [], settled: false };
    this.#entries.set(message, entry);
    if (acked) {
      this.#open.set(key, entry);
    } else {
      this.#seen.add(key);
      if (this.#shared >= this.parts.sharedBuffer) this.dropOldest();
      this.#shared++;
    }
    if (this.#turns.hold(lineOf(entry), entry, this.parts.fair(m.topic))) return;
    this.#queue.push(entry);
    void this.run();
  }

  /** Begins no further handler; resolves when the running one has ended. */
  async close(): Promise<void> {
    this.#closed = true;
    if (this.#running) await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  private settle(m: Message, verdict: Verdict, reason: string, retryAfterMs = 0): void {
    const entry = this.#entries.get(m);
    if (!entry || entry.settled) return;
    entry.settled = true;
    if (entry.deliveries.length === 0) return;
    this.#open.delete(entry.key);
    // What failed is forgotten, because it is to be processed again.
    if (verdict !== "requeued") this.#done.add(entry.key);
    else this.rememberNack(entry, reason, clampMs(retryAfterMs));
    entry.deliveries.forEach(({ link, id }) => this.tell(link, id, verdict, reason, retryAfterMs));
  }

  private rememberNack({ key, message, deliveries }: Entry, reason: string, retryAfterMs: number): void {
    const retryAt = retryAfterMs > 0 ? this.parts.clock.now() + retryAfterMs : undefined;
    this.#nacks.delete(key);
    this.#nacks.set(key, { link: deliveries.at(-1)?.link, attempt: message.attempt, reason: diagnostic(reason), retryAt });
    const [oldest] = this.#nacks.keys();
    if (oldest !== undefined && this.#nacks.size > this.parts.maxUnacked) this.#nacks.delete(oldest);
  }

  /** If a later session delivers an attempt that has failed, the nack was lost. Sends it again, in place of running the handler. */
  private repeatNack(link: Link, id: bigint, key: string, message: Message): boolean {
    const nack = this.#nacks.get(key);
    if (!nack || nack.link === link || nack.attempt !== message.attempt || !link.supports(jobsExtension)) return false;
    nack.link = link;
    this.tell(link, id, "requeued", nack.reason, nack.retryAt === undefined ? 0 : Math.max(nack.retryAt - this.parts.clock.now(), 1));
    return true;
  }

  private tell(link: Link, id: bigint, verdict: Verdict, reason: string, retryAfterMs = 0): void {
    if (link.acks.settle(id, verdict, reason, retryAfterMs)) link.ackSoon();
  }

  /** If most wait for their turn, it is at the cost of the sender who has the most. */
  private dropOldest(): void {
    const droppable = (e: Entry) => e.deliveries.length === 0;
    const flooded = 2 * this.#turns.held >= this.#shared;
    const oldest =
      (flooded ? this.#turns.shed(droppable) : undefined) ??
      this.remove(this.#queue.findIndex(droppable)) ??
      this.#turns.shed(droppable);
    if (!oldest) return;
    this.#shared--;
    this.parts.dropped(oldest.message.topic, 1);
  }

  /** Takes an entry out of the queue, and lets its sender's next one in. */
  private remove(at: number): Entry | undefined {
    const [entry] = at < 0 ? [] : this.#queue.splice(at, 1);
    const next = entry && this.#turns.after(lineOf(entry), entry);
    if (next) this.#queue.push(next);
    return entry;
  }

  private async run(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    // Not within the loop that reads the stream.
    await Promise.resolve();
    while (!this.#closed && this.#handlers.size > 0) {
      const entry = this.remove(0);
      if (!entry) break;
      if (entry.deliveries.length === 0) this.#shared--;
      try {
        for (const { handler } of [...this.#handlers]) await handler(entry.message);
        if (!this.parts.manual) this.settle(entry.message, "acked", "");
      } catch (reason) {
        this.settle(entry.message, "requeued", messageOf(reason), delayOf(reason));
        if (delayOf(reason) === 0) this.parts.failed(reason); // a retry that the handler scheduled is no surprise
      }
    }
    this.#running = false;
    this.#idle.splice(0).forEach((f) => f());
  }
}
