import { create } from "@bufbuild/protobuf";
import type { CallOptions, Calls } from "../calls.js";
import type { ResponseOf } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import { Waker } from "../events.js";
import type { TaskEventBatch } from "../gen/aether/v1/call_pb.js";
import { SubscribeTaskEvents_Until as Until, TaskEventBatch_End as End } from "../gen/aether/v1/call_pb.js";
import type { LivePosition } from "../gen/aether/v1/live_pb.js";
import type { CallRequest, StoredEvent } from "../gen/aether/v1/task_pb.js";
import { CallSubscriptionSchema, TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { Link } from "../link.js";
import type { Frame } from "../uplink.js";
import type { Rpc, RpcOptions } from "./rpc.js";

/** How much a subscription may send before the program has read it. It bounds the buffer of a feed. */
const feedBytes: bigint = 1n << 20n;
/** Tells the SDK's subscriptions from those of raw frames. */
const prefix: string = "sdk-";
/** With this many subscriptions, a new call gets none before it is read. */
const maxEarly: number = 256;
/** How much a subscription that begins with its call may send before the program has read it. */
const earlyBytes: bigint = 64n << 10n;
/** How long such a subscription waits for its reader. */
const keepEarlyMs: number = 1000;
/** The unknown targets that a session remembers having logged. */
const maxUnknown: number = 256;

/** Where a subscription begins. */
export interface Cursor {
  afterSeq: bigint;
  /** The time of that event, by which the gateway tells whether the database has lost it. */
  afterAtMs?: bigint;
  live?: boolean;
  position?: LivePosition;
  /** The subscription from {@link Feeds.create}. Only the first read gets it. */
  early?: string;
  skipOutput?: boolean;
  /** The default is WAITING. */
  until?: Until;
}

/** One subscription to task events. */
interface Feed {
  readonly id: string;
  readonly batches: TaskEventBatch[];
  readonly waker: Waker;
  link?: Link;
  /** The gateway has ended it. */
  ended?: boolean;
  /** Set while it has begun with its call and has no reader. */
  cancelExpiry?: (() => void) | undefined;
}

/** A session's subscriptions to task events. */
export class Feeds {
  readonly #open = new Map<string, Feed>();
  readonly #unknown = new Set<string>();
  #opened: number = 0;

  constructor(
    private readonly rpc: Rpc,
    private readonly calls: Calls,
  ) {}

  /** Takes a batch from the stream; false if it belongs to a raw subscription. */
  deliver(link: Link, batch: TaskEventBatch): boolean {
    const feed: Feed | undefined = this.#open.get(batch.subscriptionId);
    if (feed) {
      feed.ended = batch.end !== End.UNSPECIFIED;
      if (batch.targetUnknown) this.logUnknown(batch);
      feed.batches.push(batch);
      feed.waker.wake();
    }
    if (!batch.subscriptionId.startsWith(prefix)) return false;
    // Its reader left before the response.
    if (!feed && batch.end === End.UNSPECIFIED) this.unsubscribe(link, batch.subscriptionId);
    return true;
  }

  /** An unknown target is usually a typing error, so the session logs it, once for each address. */
  private logUnknown({ taskId, queueReason }: TaskEventBatch): void {
    if (this.#unknown.has(queueReason)) return;
    if (this.#unknown.size === maxUnknown) this.#unknown.clear();
    this.#unknown.add(queueReason);
    console.warn(`aether: call ${taskId} waits; check its address: ${queueReason}`);
  }

  /** A session has ended, and its subscriptions with it. */
  end(): void {
    for (const feed of this.#open.values()) {
      this.dropEarly(feed.id);
      feed.waker.wake();
    }
  }

  /** Sends a frame that creates a call, and subscribes in the same frame if it can. Returns the response and {@link Cursor.early}. */
  async create(frame: Frame, live: boolean, options: RpcOptions): Promise<[ResponseOf<"createTask">, string]> {
    let feed: Feed | undefined;
    const repeat = (link: Link, sent: Frame): boolean => {
      const { call } = sent.value as { call: CallRequest };
      if (feed) this.close(feed);
      // To the gateway, a subscription to a linked call means that its parent waits.
      feed = this.#open.size < maxEarly && !call.parent ? this.open() : undefined;
      if (feed) feed.link = link;
      call.subscribe = feed && create(CallSubscriptionSchema, { subscriptionId: feed.id, maxBytes: earlyBytes, live, explainQueue: true });
      return true;
    };
    try {
      const response: ResponseOf<"createTask"> = await this.rpc.request(frame, "createTask", { ...options, repeat });
      const id: string = feed?.id ?? "";
      if (response.subscribed && feed?.link?.alive) feed.cancelExpiry = this.rpc.clock.after(keepEarlyMs, (): void => this.dropEarly(id));
      else this.#open.delete(id);
      return [response, id];
    } catch (e) {
      if (feed) this.close(feed);
      throw e;
    }
  }

  /** Ends a subscription from {@link create}, unless it has a reader. */
  dropEarly(id: string | undefined): void {
    const feed: Feed | undefined = this.takeEarly(id);
    if (feed) this.close(feed);
  }

  private takeEarly(id: string = ""): Feed | undefined {
    const feed: Feed | undefined = this.#open.get(id);
    if (!feed?.cancelExpiry) return undefined;
    feed.cancelExpiry();
    feed.cancelExpiry = undefined;
    const last: TaskStatus | undefined = feed.batches.at(-1)?.status?.status;
    if (last === undefined || last === TaskStatus.COMPLETED) return feed;
    this.close(feed); // a reply or a retry may have changed the status since
    return undefined;
  }

  /** Yields the batches after `cursor()`, and subscribes again whenever a subscription ends. The reader stops it. */
  async *read(taskId: string, endUser: string, cursor: () => Cursor, signal: AbortSignal | undefined): AsyncGenerator<TaskEventBatch, void> {
    for (;;) {
      const { early, ...from } = cursor();
      const feed: Feed = this.takeEarly(early) ?? (await this.rpc.persist((options: CallOptions) => this.subscribe(taskId, endUser, from, options), signal));
      // A released handler never resumes its loop, so the abort itself ends the subscription.
      const stop = (): void => {
        this.close(feed);
        feed.waker.wake();
      };
      signal?.addEventListener("abort", stop);
      try {
        while (feed.batches.length > 0 || (!feed.ended && feed.link?.alive)) {
          signal?.throwIfAborted();
          const batch: TaskEventBatch | undefined = feed.batches.shift();
          if (batch?.end === End.ERROR) throw new AetherError(batch.errorCode, batch.errorMessage);
          if (batch) yield batch;
          else await feed.waker.next();
        }
      } finally {
        signal?.removeEventListener("abort", stop);
        this.close(feed);
      }
    }
  }

  /** Yields the events that are already stored. */
  async *stored(taskId: string, endUser: string, from: Cursor, signal: AbortSignal): AsyncGenerator<StoredEvent, void> {
    const cursor: Cursor = { ...from, until: Until.STORED };
    for await (const { events, end } of this.read(taskId, endUser, () => cursor, signal)) {
      yield* events;
      if (end !== End.UNSPECIFIED && end !== End.LIMIT) return;
      cursor.afterSeq = events.at(-1)?.seq ?? cursor.afterSeq;
    }
  }

  /** Each try has a subscription id of its own, so no batch arrives twice. */
  private async subscribe(taskId: string, endUser: string, cursor: Cursor, options: CallOptions): Promise<Feed> {
    const feed: Feed = this.open();
    const repeat = (link: Link): boolean => {
      feed.link = link;
      return false;
    };
    try {
      const value = { subscriptionId: feed.id, taskId, endUser, until: Until.WAITING, ...cursor, omitTask: true, explainQueue: true, maxBytes: feedBytes };
      await this.rpc.request({ case: "subscribeTaskEvents", value }, "subscribeTaskEvents", { ...options, repeat });
      return feed;
    } catch (e) {
      this.close(feed);
      throw e;
    }
  }

  private open(): Feed {
    const feed: Feed = { id: prefix + ++this.#opened, batches: [], waker: new Waker() };
    this.#open.set(feed.id, feed);
    return feed;
  }

  private close(feed: Feed): void {
    if (this.#open.delete(feed.id) && feed.link && !feed.ended) this.unsubscribe(feed.link, feed.id);
  }

  private unsubscribe(link: Link, subscriptionId: string): void {
    if (!link.alive) return;
    // If it fails, the next batch repeats it.
    this.calls.execute({ case: "unsubscribeTaskEvents", value: { subscriptionId } }, { repeat: false }).catch((): undefined => undefined);
  }
}
