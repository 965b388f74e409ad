import type { Verdict } from "./acks.js";
import type { Clock } from "./clock.js";
import { messageKey, Remembered } from "./dedupe.js";
import type { IncomingMessage } from "./gen/aether/v1/messaging_pb.js";
import type { Link } from "./link.js";
import type { MessageHome } from "./message.js";
import { correlationId, Message, replyTo } from "./message.js";
import { clampMs, messageOf } from "./errors.js";
import { supports, triesExtension } from "./connection/extensions.js";
import type { Prefetch } from "./connection/prefetch.js";
import { Prefetcher } from "./connection/prefetch.js";
import type { FailedTries } from "./messages/ordering.js";
import { isBroadcast, Ordering } from "./messages/ordering.js";
import type { Recovery } from "./messages/recovery.js";
import { chosen, isDrop, isUnhandled, nextAttemptOf, verdictOf } from "./messages/retry.js";
import type { PostSet } from "./base/posts.js";
import { WorkPosts } from "./base/posts.js";
import { diagnostic } from "./base/text.js";
import { inTrace } from "./base/trace.js";
import { inWork, WorkRun } from "./base/work.js";
import { Turns } from "./turns.js";

/** Processes a message. If it throws, the gateway retries the message with backoff; see {@link retryAfter} and {@link drop}. */
export type Handler = (m: Message) => void | Promise<void>;

/** How many shared messages are remembered to recognise a repeat. */
const sharedWindow = 1024;
/** How long a new session expects redeliveries. A message may have expired. */
const redeliveryWaitMs = 2000;
/** How many processed ones are remembered at least; a session may have 16 × maxUnacked beyond a hole. */
const leastWindow = 4096;

interface Entry {
  message: Message;
  key: string;
  /** Where it is to be acknowledged: a repeat, in a later session too, joins the one under way. */
  deliveries: { link: Link; id: bigint }[];
  settled: boolean;
  /** Its handlers have started, and have not returned. */
  handling?: boolean;
  /** It belongs to an earlier history of the store, so its result does not count. */
  isVoid?: boolean;
  /** A pool job, which this worker returns if it cannot start it. */
  job: boolean;
  /** With `inOrder`, the frame from which each try gets its message. A broadcast has none. */
  frame: IncomingMessage | undefined;
  /** Is set when the handlers get the message. */
  posts?: WorkPosts;
  /** When the message was first stored. It is undefined for a broadcast, whose receivers share its key. */
  storedMs: bigint | undefined;
  /** The latest run of its handlers. */
  work?: WorkRun;
}

/** A nack that a broken connection may have lost. */
interface SentNack {
  link: Link | undefined;
  attempt: number;
  reason: string;
  /** When the handler wants the retry, by the clock; undefined leaves it to the gateway. */
  retryAt: number | undefined;
  verdict: Verdict;
  thrown: boolean;
  /** The tries of `inOrder` that a dead letter has had. */
  tries: number;
}

/** Order is kept for each sender and address. */
const lineOf = ({ message }: Entry) => `${message.topic} ${message.source}`;

/** The sender of a request is waiting, so a request never waits for a newer worker. */
function failureOf({ job, message }: Entry, thrown: unknown): Verdict {
  return job && !message.metadata[replyTo] && isUnhandled(thrown) ? "unhandled" : verdictOf(thrown);
}

/** What an inbox is made of. */
export interface InboxParts {
  clock: Clock;
  home: Pick<MessageHome, "send">;
  maxUnacked: number;
  sharedBuffer: number;
  manual: boolean;
  concurrency: number;
  unordered: boolean;
  inOrder: boolean;
  /** Whether an outage of the log delays the session's sends. */
  logIsDown(): boolean;
  /** This principal is a pool worker. */
  pooled: boolean;
  recovery: Recovery | undefined;
  loosePosts: PostSet;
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
 * Queues messages and runs their handlers, up to `concurrency` at once. Messages that are to
 * be acknowledged are bounded by maxUnacked; broadcasts by sharedBuffer, and the oldest are
 * dropped with a notice.
 */
export class Inbox {
  /** The settlements that wait for posts. */
  readonly held: Set<Promise<void>> = new Set();
  #queue: Entry[] = [];
  #shared = 0;
  readonly #turns = new Turns<Entry>();
  readonly #open = new Map<string, Entry>(); // to be acknowledged, and not settled
  readonly #undone = new Map<string, Entry>(); // void, but their handlers still run; a redelivery waits for them
  readonly #entries = new WeakMap<Message, Entry>();
  readonly #nacks = new Map<string, SentNack>(); // the last maxUnacked, oldest first
  readonly #done: Remembered;
  readonly #seen = new Remembered(sharedWindow);
  readonly #handlers = new Set<{ handler: Handler }>();
  readonly #home: MessageHome;
  readonly #ordered: boolean; // several handlers, but one at a time for each sender
  readonly #busy = new Set<string>(); // the senders whose messages are being handled
  readonly #prefetcher: Prefetcher<Entry>;
  readonly #ordering: Ordering | undefined;
  #pool: Link | undefined; // the current session, if it takes a prefetch
  readonly #unsentAcks = new Set<string>(); // acknowledged after their session's end, so each needs a redelivery
  #redeliveriesUntil = Infinity; // infinite between sessions
  #handling = 0;
  #scheduled = false;
  #closed = false;
  #idle: (() => void)[] = [];

  constructor(private readonly parts: InboxParts) {
    this.#done = new Remembered(Math.max(leastWindow, 17 * parts.maxUnacked));
    this.#ordered = parts.concurrency > 1 && !parts.unordered;
    this.#prefetcher = new Prefetcher({
      clock: parts.clock,
      concurrency: parts.concurrency,
      maxUnacked: parts.maxUnacked,
      ordered: this.#ordered,
      deliveries: (job) => job.deliveries.filter(({ link }) => link === this.#pool).length,
      shrunk: () => this.adapt(),
      overdue: () => this.releaseUnstarted(),
    });
    if (parts.inOrder) this.#ordering = new Ordering({ ...parts, wake: (): void => this.schedule() });
    this.#home = {
      settle: (m, verdict, reason, retryAfterMs) => this.settleAfterPosts(m, verdict, reason, retryAfterMs),
      send: (topic, payload, options) => parts.home.send(topic, payload, options),
    };
  }

  /** Adds a handler; each message goes to all of them, one after the other. */
  handle(handler: Handler): () => void {
    const own = { handler };
    this.#handlers.add(own);
    this.schedule();
    return () => {
      this.#handlers.delete(own);
      this.adapt();
    };
  }

  /** The prefetch that fits a pool worker's present state. */
  get prefetch(): Prefetch {
    if (this.#closed || this.#handlers.size === 0) return { jobs: 0, onePerSender: false };
    return this.#prefetcher.wanted(this.#handling, this.parts.concurrency - this.#handling);
  }

  /** Whether an id contains the key of a job that the program is working on. */
  hasJobIn(messageId: string): boolean {
    return this.#prefetcher.startedJobs.some((job: Entry): boolean => messageId.includes(job.message.key));
  }

  /** The number of handlers that run. */
  get running(): number {
    return this.#handling;
  }

  /** With `inOrder`, whether a message has failed and is not settled yet. */
  get retrying(): boolean {
    return this.#ordering?.retrying ?? false;
  }

  get unsentAcks(): number {
    return this.#unsentAcks.size;
  }

  /** Whether unsent acks wait for redeliveries that may still come. */
  get awaitsRedeliveries(): boolean {
    return this.unsentAcks > 0 && this.parts.clock.now() < this.#redeliveriesUntil;
  }

  /** A session has begun. */
  begin(link: Link): void {
    this.#redeliveriesUntil = this.parts.clock.now() + redeliveryWaitMs;
    link.acks.reportsTries = supports(link.ack, triesExtension);
    if (this.parts.pooled) this.#pool = link;
    this.#ordering?.begin(link);
    this.adapt();
  }

  /** The session has ended. The gateway delivers its unstarted jobs again, possibly to another worker. */
  end(): void {
    if (!this.awaitsRedeliveries) this.#unsentAcks.clear();
    this.#redeliveriesUntil = Infinity;
    this.#pool = undefined;
    this.releaseUnstarted();
    if (this.#ordering) this.forgetUnstartedTries();
  }

  /** Makes each redelivery a new message, which keeps its place in the queue. Those of the earlier history are void. */
  forgetHistory(): void {
    for (const [key, entry] of this.#open) {
      if (isBroadcast(entry.message.topic)) continue;
      entry.isVoid = true;
      this.#open.delete(key);
      if (entry.handling) this.#undone.set(key, entry);
    }
    this.#done.clear();
    this.#nacks.clear();
    this.#unsentAcks.clear();
  }

  /** Another process may finish these messages, so they wait for their redelivery. */
  private forgetUnstartedTries(): void {
    for (const entry of this.#queue) if (entry.frame) this.#open.delete(entry.key);
    this.#queue = this.#queue.filter((entry: Entry): boolean => !entry.frame);
    this.schedule(); // broadcasts may have waited behind a backoff
  }

  /** Wraps a message of the gateway. Unless {@link deliver} has queued it, its ack and nack do nothing. */
  message(m: IncomingMessage): Message {
    return new Message(m, this.#home);
  }

  /** Returns the run of an unsettled message whose key is a part of a task's key. It serves code that has lost its handler's context. */
  runOfMessageIn(key: string): WorkRun | undefined {
    if (!key.includes("::")) return undefined; // the key of a message has its address
    return [...this.#open.values()].find(({ work }: Entry): boolean => work?.isIn(key) === true)?.work;
  }

  /** Takes what the gateway has delivered. */
  deliver(link: Link, m: IncomingMessage): void {
    const id = m.deliveryId;
    const acked = id !== 0n;
    if (acked && !link.acks.received(id)) return;
    const key = messageKey(m.key || m.sourceTopic, m.topic, m.messageId);
    const open = this.#open.get(key);
    if (acked && open) {
      open.deliveries.push({ link, id });
      this.adapt();
      return;
    }
    if (m.messageId !== "" && (acked ? this.#done : this.#seen).has(key)) {
      this.#unsentAcks.delete(key);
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
    const job = acked && link === this.#pool && m.topic.startsWith("tb::");
    if (job && this.#closed) return this.tell(link, id, "released", "");
    const frame: IncomingMessage | undefined = this.#ordering && acked && !isBroadcast(m.topic) ? m : undefined;
    const storedMs: bigint | undefined = acked && m.messageId !== "" && !isBroadcast(m.topic) ? m.firstStoredMs || m.timestampMs : undefined;
    const entry: Entry = { message, key, deliveries: acked ? [{ link, id }] : [], settled: false, job, frame, storedMs };
    this.#entries.set(message, entry);
    this.parts.recovery?.queued(message);
    if (acked) {
      this.#open.set(key, entry);
    } else {
      this.#seen.add(key);
      if (this.#shared >= this.parts.sharedBuffer) this.dropOldest();
      this.#shared++;
    }
    if (frame) this.reportTries(entry);
    if (job) this.#prefetcher.queued(entry);
    else if (this.#turns.hold(lineOf(entry), entry, this.parts.fair(m.topic))) return;
    this.#queue.push(entry);
    this.schedule();
  }

  /** Begins no further handler, and returns the unstarted jobs; resolves when the running handlers have ended. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#ordering?.stop();
    this.releaseUnstarted();
    if (this.#handling > 0) await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  private releaseUnstarted(): void {
    const jobs = this.#queue.filter((e) => e.job);
    this.#queue = this.#queue.filter((e) => !e.job);
    this.#prefetcher.reset();
    for (const { message } of jobs) this.settle(message, "released", "");
    this.adapt();
  }

  /** Sends the gateway a pool worker's prefetch if it has changed. */
  private adapt(): void {
    this.#pool?.acks.prefetch(this.prefetch);
    this.#pool?.ackNext();
  }

  /** Settles a message for the program, once its posts have their outcomes. The next handler can run meanwhile. A failed post turns an ack into a nack. */
  private settleAfterPosts(m: Message, verdict: Verdict, reason: string, retryAfterMs: number = 0, thrown: boolean = false): void {
    const entry: Entry | undefined = this.#entries.get(m);
    if (!entry?.posts || entry.posts.ended) return;
    entry.posts.ended = true;
    if (!entry.posts.hasAny || entry.deliveries.length === 0 || verdict === "requeued") return this.settle(m, verdict, reason, retryAfterMs, thrown);
    const hold: Promise<void> = entry.posts.wait().then((failure: Error | undefined): void => {
      this.held.delete(hold);
      this.schedule();
      if (!failure || verdict !== "acked") return this.settle(m, verdict, reason, retryAfterMs, thrown);
      this.settle(m, "requeued", messageOf(failure), 0, true);
      this.parts.failed(failure);
    });
    this.held.add(hold);
  }

  private settle(m: Message, verdict: Verdict, reason: string, retryAfterMs = 0, thrown: boolean = false): void {
    const entry = this.#entries.get(m);
    if (!entry || entry.settled) return;
    entry.settled = true;
    if (entry.isVoid) return this.#prefetcher.settled(entry, true);
    if (entry.deliveries.length === 0) return;
    this.#open.delete(entry.key);
    let tries: number = 1;
    if (this.#ordering && entry.frame) {
      tries += this.#ordering.failuresOf(entry.key)?.counted ?? 0;
      if (verdict === "requeued") {
        if (this.#ordering.fail(entry.key, m, diagnostic(reason), clampMs(retryAfterMs))) return this.queueRetry(entry);
        verdict = "dead-lettered";
        retryAfterMs = 0;
      }
      this.#ordering.settled(entry.key);
    }
    // What failed is forgotten, because it is to be processed again.
    if (verdict === "requeued" || verdict === "unhandled" || verdict === "dead-lettered") this.rememberNack(entry, verdict, reason, clampMs(retryAfterMs), thrown, tries);
    else if (verdict !== "released") this.#done.add(entry.key);
    if (!entry.deliveries.at(-1)?.link.alive && verdict === "acked" && this.unsentAcks < this.parts.maxUnacked) this.#unsentAcks.add(entry.key);
    entry.deliveries.forEach(({ link, id }) => this.tell(link, id, verdict, reason, retryAfterMs, thrown, tries));
    this.#prefetcher.settled(entry, verdict === "requeued" || verdict === "unhandled");
    this.adapt();
  }

  /** Puts a failed message back at the head, unless its session has ended. Then it waits for a redelivery. */
  private queueRetry(failed: Entry): void {
    if (!failed.deliveries.at(-1)?.link.alive) return;
    const retry: Entry = { ...failed, settled: false, handling: false };
    this.#open.set(retry.key, retry);
    this.#queue.unshift(retry);
    this.reportTries(retry);
  }

  /** Tells the session why a message waits for another try, if it has failed before. */
  private reportTries({ key, deliveries }: Entry): void {
    const failed: FailedTries | undefined = this.#ordering?.failuresOf(key);
    const latest: Entry["deliveries"][number] | undefined = deliveries.at(-1);
    if (!failed || !latest) return;
    latest.link.acks.tried(latest.id, failed.counted, failed.reason);
    latest.link.ackSoon();
  }

  private rememberNack({ key, message, deliveries }: Entry, verdict: Verdict, reason: string, retryAfterMs: number, thrown: boolean, tries: number): void {
    const retryAt = retryAfterMs > 0 ? this.parts.clock.now() + retryAfterMs : undefined;
    this.#nacks.delete(key);
    this.#nacks.set(key, { link: deliveries.at(-1)?.link, attempt: message.attempt, reason: diagnostic(reason), retryAt, verdict, thrown, tries });
    const [oldest] = this.#nacks.keys();
    if (oldest !== undefined && this.#nacks.size > this.parts.maxUnacked) this.#nacks.delete(oldest);
  }

  /** If a later session delivers an attempt that has failed, the nack was lost. Sends it again, in place of running the handler. */
  private repeatNack(link: Link, id: bigint, key: string, message: Message): boolean {
    const nack = this.#nacks.get(key);
    if (!nack || nack.link === link || nack.attempt !== message.attempt) return false;
    nack.link = link;
    this.tell(link, id, nack.verdict, nack.reason, nack.retryAt === undefined ? 0 : Math.max(nack.retryAt - this.parts.clock.now(), 1), nack.thrown, nack.tries);
    return true;
  }

  private tell(link: Link, id: bigint, verdict: Verdict, reason: string, retryAfterMs = 0, thrown: boolean = false, tries: number = 1): void {
    if (!link.acks.settle(id, verdict, reason, retryAfterMs, thrown, tries)) return;
    if (link === this.#pool) link.ackNext();
    else link.ackSoon();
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
    this.parts.recovery?.dequeued(oldest.message);
  }

  /** Takes an entry out of the queue, and lets its sender's next one in. */
  private remove(at: number): Entry | undefined {
    const [entry] = at < 0 ? [] : this.#queue.splice(at, 1);
    const next = entry && this.#turns.after(lineOf(entry), entry);
    if (next) this.#queue.push(next);
    return entry;
  }

  /** Dispatches soon, but not within the loop that reads the stream. */
  private schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    queueMicrotask(() => {
      this.#scheduled = false;
      this.dispatch();
    });
  }

  /** Starts handlers while there is room, each on the oldest message whose sender is free. */
  private dispatch(): void {
    while (!this.#closed && this.#handlers.size > 0 && this.#handling < this.parts.concurrency) {
      if (this.#ordering && this.held.size > 0) break; // a post can still fail the last try
      const at: number = this.#queue.findIndex((e) => !this.#busy.has(e.message.source) && !this.#undone.has(e.key));
      const entry: Entry | undefined = this.#queue[at];
      if (entry?.isVoid) {
        this.remove(at);
        continue;
      }
      const message: Message | undefined = entry && this.messageForTry(entry);
      if (!entry || !message) break;
      this.remove(at);
      void this.run(entry, message);
    }
    this.adapt();
  }

  /** Returns the message for the handlers, or undefined if its try must wait. With `inOrder`, each try gets its own copy. */
  private messageForTry(entry: Entry): Message | undefined {
    const { frame } = entry;
    if (!frame) return entry.message;
    const numbering: Partial<IncomingMessage> | undefined = this.#ordering?.startTry(entry.key);
    if (!numbering) return undefined;
    const message: Message = this.message({ ...frame, ...numbering, payload: new Uint8Array(frame.payload), metadata: { ...frame.metadata } });
    this.#entries.set(message, entry);
    return message;
  }

  private async run(entry: Entry, message: Message): Promise<void> {
    this.#handling++;
    entry.handling = true;
    this.parts.recovery?.dequeued(entry.message);
    if (this.#ordered) this.#busy.add(message.source);
    if (entry.deliveries.length === 0) this.#shared--;
    if (entry.job) this.#prefetcher.started(entry);
    const work: WorkRun = new WorkRun(message.key, entry.storedMs);
    entry.work = work;
    const posts: WorkPosts = new WorkPosts(this.parts.loosePosts);
    entry.posts = posts;
    let failure: { reason: unknown } | undefined;
    try {
      for (const { handler } of [...this.#handlers]) await inTrace(message.metadata["traceparent"], () => posts.run(() => inWork(work, () => handler(message))));
    } catch (reason) {
      failure = { reason };
    }
    work.storedMs = undefined; // code that outlives the handlers is no part of them
    this.#handling--;
    entry.handling = false;
    if (this.#undone.get(entry.key) === entry) this.#undone.delete(entry.key);
    this.#busy.delete(message.source);
    this.schedule();
    const next = nextAttemptOf(failure?.reason);
    const verdict: Verdict = failure ? failureOf(entry, failure.reason) : "acked";
    if (failure) this.settleAfterPosts(message, verdict, messageOf(failure.reason), next.delayMs, !isDrop(failure.reason));
    else if (!this.parts.manual) this.settleAfterPosts(message, "acked", "");
    if (this.#handling === 0) this.#idle.splice(0).forEach((f) => f());
    if (next.dropped) console.warn(`aether: the handler ${verdict === "unhandled" ? "passed on" : verdict} the message ${message.id} from ${message.source}: ${messageOf(failure?.reason)}`);
    if (failure && !chosen(next)) this.parts.failed(failure.reason);
  }
}
