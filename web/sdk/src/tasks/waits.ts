import type { Rpc } from "../calls/rpc.js";
import { sleep } from "../clock.js";
import type { ProgressUpdate } from "../gen/aether/v1/progress_pb.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import { finalStates, noticedState, stateOf } from "./state.js";

/** The number of tasks that one `waitTasks` reads at a time. */
const windowSize: number = 16;
/** The polls are for a task whose end brings no notice, such as a task of another replica. */
const firstPollMs: number = 100;
const slowestPollMs: number = 5000;

/** The options of `waitTask` and `waitTasks`. */
export interface WaitTaskOptions {
  /** Ends the wait with the signal's reason, and cancels no task. Pass `AbortSignal.timeout(ms)` to limit the time. */
  signal?: AbortSignal;
}

/** Waits for the ends of tasks. Notices can be late, repeated or lost, so they only make a waiter read its task again. */
export class Waits {
  readonly #waiters = new Map<string, Set<AbortController>>(); // by task id; an abort wakes the waiter

  constructor(
    private readonly rpc: Rpc,
    private readonly get: (id: string, options: WaitTaskOptions) => Promise<TaskInfo>,
  ) {}

  heard(update: ProgressUpdate): void {
    if (finalStates.includes(update.state) && noticedState(update)) this.#wake(update.taskId);
  }

  /** A session has begun, or the last one has ended. */
  wakeAll(): void {
    for (const id of this.#waiters.keys()) this.#wake(id);
  }

  #wake(id: string): void {
    for (const woken of this.#waiters.get(id) ?? []) woken.abort();
  }

  async all(ids: readonly string[], { signal }: WaitTaskOptions): Promise<TaskInfo[]> {
    if (!Array.isArray(ids) || ids.some((id: unknown): boolean => typeof id !== "string")) throw invalid("expected the ids of tasks");
    signal?.throwIfAborted();
    const remaining: IterableIterator<[number, string]> = [...ids].entries();
    const ended: TaskInfo[] = [];
    const lanes: AbortController[] = ids.slice(0, windowSize).map((): AbortController => new AbortController());
    const stop = (): void => {
      for (const lane of lanes) lane.abort(signal?.reason);
    };
    signal?.addEventListener("abort", stop);
    try {
      await Promise.all(
        lanes.map(async (lane: AbortController): Promise<void> => {
          for (const [i, id] of remaining) ended[i] = await this.#one(id, lane.signal);
        }),
      );
      return ended;
    } finally {
      signal?.removeEventListener("abort", stop);
      stop();
    }
  }

  async #one(id: string, signal: AbortSignal): Promise<TaskInfo> {
    for (let pauseMs: number = firstPollMs; ; pauseMs = Math.min(2 * pauseMs, slowestPollMs)) {
      const woken: AbortController = new AbortController();
      const wake = (): void => woken.abort();
      const waiters: Set<AbortController> = this.#waiters.get(id) ?? new Set();
      this.#waiters.set(id, waiters.add(woken));
      signal.addEventListener("abort", wake);
      try {
        const task: TaskInfo = await this.rpc.persist((): Promise<TaskInfo> => this.get(id, { signal }), signal);
        if (finalStates.includes(stateOf(task.status))) return task;
        await sleep(this.rpc.clock, pauseMs, woken.signal);
      } finally {
        signal.removeEventListener("abort", wake);
        waiters.delete(woken);
        if (waiters.size === 0) this.#waiters.delete(id);
      }
    }
  }
}
