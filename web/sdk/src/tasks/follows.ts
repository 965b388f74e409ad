import type { CallOptions } from "../calls.js";
import type { Rpc } from "../calls/rpc.js";
import { rejection, responseOf } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import type { TaskEvent, TaskStatus } from "../gen/aether/v1/task_pb.js";
import { TaskSubscriptionOperation_OpType as Op } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import type { Link } from "../link.js";
import type { Frame } from "../uplink.js";
import type { StoredReport } from "./progress.js";
import { storedReportOf } from "./progress.js";

/**
 * The start time with which a subscription always begins with the task's state. A later time could hide a change, because
 * changes can share a millisecond and the gateways' clocks differ.
 */
const sinceAnyTime: bigint = 1n;

/** The options of `followTask`. */
export interface FollowOptions extends CallOptions {
  /** Also follows the tasks below this one. */
  descendants?: boolean;
}

/** A followed task has changed its status, has reported progress, or has a child that changed. */
export interface TaskChange {
  taskId: string;
  /** The id that `followTask` returned. */
  subscription: string;
  timestamp: Date;
  /** The new status of the task, or of `child`. */
  status?: TaskStatus;
  /** The previous status, unless the change happened while the session was reconnecting. */
  before?: TaskStatus;
  reason?: string;
  /** The id of the child that has changed. */
  child?: string;
  progress?: StoredReport;
}

/** What the subscriptions need of their session. */
export interface FollowParts {
  rpc: Rpc;
  execute(frame: Frame, options: CallOptions & { repeat(link: Link): boolean }): Promise<DownstreamMessage[]>;
  changed(change: TaskChange): void;
  /** Gets the error with which a later session has rejected a subscription. */
  failed(error: unknown): void;
}

interface Subscription {
  readonly subscriptionId: string;
  readonly taskId: string;
  readonly recursive: boolean;
  /** The last reported change of the task's own status. */
  last?: { status: TaskStatus; atMs: bigint };
  /** The session that has got the last request. */
  link?: Link;
  /** A request is in flight, and moves to the next session by itself. */
  subscribing: boolean;
}

/** The followed tasks of a session, across reconnects. The gateway bounds their number. */
export class Follows {
  readonly #subscriptions = new Map<string, Subscription>();
  #link: Link | undefined;

  constructor(private readonly parts: FollowParts) {}

  /** A session has begun. */
  begin(link: Link): void {
    this.#link = link;
    for (const s of this.#subscriptions.values()) if (!s.subscribing) void this.#resume(s);
  }

  async follow(taskId: string, options: FollowOptions): Promise<string> {
    const s: Subscription = { subscriptionId: randomId(), taskId, recursive: options.descendants ?? false, subscribing: true };
    this.#subscriptions.set(s.subscriptionId, s);
    await this.#subscribe(s, (): Promise<void> => this.#request(Op.SUBSCRIBE, s, 0n, options));
    return s.subscriptionId;
  }

  async unfollow(subscription: string, options: CallOptions): Promise<void> {
    const s: Subscription | undefined = this.#subscriptions.get(subscription);
    if (!s) throw new AetherError("ERR_NOT_FOUND", "the session has no such subscription");
    this.#subscriptions.delete(subscription);
    if (!s.subscribing) await this.#unsubscribe(s, options);
  }

  /** Passes an event on; false if it belongs to none of these subscriptions, or is of another kind. */
  deliver({ taskId, subscriptionId, emittedAtUnixMs, workspace, event }: TaskEvent): boolean {
    const s: Subscription | undefined = this.#subscriptions.get(subscriptionId);
    if (!s) return false;
    const change: TaskChange = { taskId, subscription: subscriptionId, timestamp: new Date(Number(emittedAtUnixMs)) };
    switch (event.case) {
      case "statusChanged": {
        const { fromStatus, toStatus, reason } = event.value;
        if (taskId === s.taskId) {
          const isDuplicate: boolean = !fromStatus && s.last?.status === toStatus && s.last.atMs === emittedAtUnixMs;
          if (isDuplicate) return true;
          s.last = { status: toStatus, atMs: emittedAtUnixMs };
        }
        this.parts.changed({ ...change, status: toStatus, reason, ...(fromStatus ? { before: fromStatus } : {}) });
        return true;
      }
      case "childLifecycle":
        this.parts.changed({ ...change, child: event.value.childTaskId, status: event.value.childStatus });
        return true;
      case "progress":
        this.parts.changed({ ...change, progress: storedReportOf(taskId, workspace, event.value) });
        return true;
      default:
        return false;
    }
  }

  async #resume(s: Subscription): Promise<void> {
    const request = (options: CallOptions): Promise<void> => this.#request(Op.SUBSCRIBE, s, sinceAnyTime, options);
    try {
      await this.#subscribe(s, (): Promise<void> => this.parts.rpc.persist(request, undefined));
    } catch (error) {
      if (this.#link?.alive) this.parts.failed(error);
    }
  }

  /** Makes a request, and then catches up with an `unfollow` or a reconnect that has happened meanwhile. */
  async #subscribe(s: Subscription, request: () => Promise<void>): Promise<void> {
    s.subscribing = true;
    try {
      await request();
    } catch (error) {
      this.#subscriptions.delete(s.subscriptionId);
      throw error;
    } finally {
      s.subscribing = false;
    }
    if (!this.#subscriptions.has(s.subscriptionId)) await this.#unsubscribe(s, {});
    else if (s.link !== this.#link) void this.#resume(s);
  }

  async #unsubscribe(s: Subscription, options: CallOptions): Promise<void> {
    try {
      if (s.link?.alive) await this.#request(Op.UNSUBSCRIBE, s, 0n, options);
    } catch (error) {
      const hasEnded: boolean = error instanceof AetherError && error.code === "ERR_NOT_FOUND";
      if (!hasEnded) throw error;
    }
  }

  async #request(op: Op, s: Subscription, startTimestampUnixMs: bigint, options: CallOptions): Promise<void> {
    const { subscriptionId, taskId, recursive } = s;
    const frame: Frame = { case: "taskSubscriptionOp", value: { op, subscriptionId, taskId, recursive, startTimestampUnixMs, clientRequestId: randomId() } };
    const repeat = (link: Link): boolean => {
      s.link = link;
      return true;
    };
    const { success, error } = responseOf(await this.parts.execute(frame, { ...options, repeat }), "taskSubscriptionResponse");
    if (!success) throw rejection(error);
  }
}
