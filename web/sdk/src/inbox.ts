import type { Verdict } from "./acks.js";
import { messageKey, Remembered } from "./dedupe.js";
import type { IncomingMessage } from "./gen/aether/v1/messaging_pb.js";
import type { Link } from "./link.js";
import type { MessageHome } from "./message.js";
import { correlationId, Message, replyTo } from "./message.js";
import { messageOf } from "./errors.js";
import { Turns } from "./turns.js";

/** Processes a message. What it throws brings the message back, a few times. */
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

/** Order is kept for each sender and address. */
const lineOf = ({ message }: Entry) => `${message.topic} ${message.source}`;

/** What an inbox is made of. */
export interface InboxParts {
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
      settle: (m, verdict, reason) => this.settle(m, verdict, reason),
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
    const message = new Message(m, this.#home);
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

  private settle(m: Message, verdict: Verdict, reason: string): void {
    const entry = this.#entries.get(m);
    if (!entry || entry.settled) return;
    entry.settled = true;
    if (entry.deliveries.length === 0) return;
    this.#open.delete(entry.key);
    // What failed is forgotten, because it is to be processed again.
    if (verdict !== "requeued") this.#done.add(entry.key);
    entry.deliveries.forEach(({ link, id }) => this.tell(link, id, verdict, reason));
  }

  private tell(link: Link, id: bigint, verdict: Verdict, reason: string): void {
    if (link.acks.settle(id, verdict, reason)) link.ackSoon();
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
        this.settle(entry.message, "requeued", messageOf(reason));
        this.parts.failed(reason);
      }
    }
    this.#running = false;
    this.#idle.splice(0).forEach((f) => f());
  }
}
