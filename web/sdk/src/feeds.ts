import type { CallOptions, Calls } from "./calls.js";
import { AetherError } from "./errors.js";
import { Waker } from "./events.js";
import type { TaskEventBatch } from "./gen/aether/v1/call_pb.js";
import { SubscribeTaskEvents_Until as Until, TaskEventBatch_End as End } from "./gen/aether/v1/call_pb.js";
import type { LivePosition } from "./gen/aether/v1/live_pb.js";
import { randomId } from "./ids.js";
import type { Link } from "./link.js";
import type { Rpc } from "./rpc.js";

/** How much a subscription may send before the program has read it. It bounds the buffer of a feed. */
const feedBytes: bigint = 1n << 20n;
/** Tells the SDK's subscriptions from those of raw frames. */
const prefix: string = "sdk-";

/** Where a subscription begins. */
export interface Cursor {
  afterSeq: bigint;
  live?: boolean;
  position?: LivePosition;
}

/** One subscription to task events. */
interface Feed {
  readonly id: string;
  readonly batches: TaskEventBatch[];
  readonly waker: Waker;
  link?: Link;
  /** The gateway has ended it. */
  ended?: boolean;
}

/** A session's subscriptions to task events. */
export class Feeds {
  readonly #open = new Map<string, Feed>();

  constructor(
    private readonly rpc: Rpc,
    private readonly calls: Calls,
  ) {}

  /** Takes a batch from the stream; false if it belongs to a raw subscription. */
  deliver(link: Link, batch: TaskEventBatch): boolean {
    const feed: Feed | undefined = this.#open.get(batch.subscriptionId);
    if (feed) {
      feed.ended = batch.end !== End.UNSPECIFIED;
      feed.batches.push(batch);
      feed.waker.wake();
    }
    if (!batch.subscriptionId.startsWith(prefix)) return false;
    // Its reader left before the response.
    if (!feed && batch.end === End.UNSPECIFIED) this.unsubscribe(link, batch.subscriptionId);
    return true;
  }

  /** A session has ended, and its subscriptions with it. */
  end(): void {
    for (const feed of this.#open.values()) feed.waker.wake();
  }

  /** Yields the batches after `cursor()`, and subscribes again whenever a subscription ends. The reader stops it. */
  async *read(taskId: string, endUser: string, cursor: () => Cursor, signal: AbortSignal | undefined): AsyncGenerator<TaskEventBatch, void> {
    for (;;) {
      const feed: Feed = await this.rpc.persist((options: CallOptions) => this.subscribe(taskId, endUser, cursor(), options), signal);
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

  /** Each try has a subscription id of its own, so no batch arrives twice. */
  private async subscribe(taskId: string, endUser: string, cursor: Cursor, options: CallOptions): Promise<Feed> {
    const feed: Feed = { id: prefix + randomId(), batches: [], waker: new Waker() };
    const repeat = (link: Link): boolean => {
      feed.link = link;
      return false;
    };
    this.#open.set(feed.id, feed);
    try {
      const value = { subscriptionId: feed.id, taskId, endUser, ...cursor, omitTask: true, until: Until.WAITING, maxBytes: feedBytes };
      await this.rpc.request({ case: "subscribeTaskEvents", value }, "subscribeTaskEvents", { ...options, repeat });
      return feed;
    } catch (e) {
      this.close(feed);
      throw e;
    }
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
