import { never } from "../base/lifetime.js";
import { sleep } from "../clock.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import type { EngineState, InputWait } from "./enginestate.js";
import type { Action, Operation } from "./operation.js";
import type { Result } from "./order.js";
import { newResult } from "./order.js";
import type { Work } from "./work.js";

/** The time between two reads while other branches keep the call on its worker. */
const pollMs: number = 1000;

/** Returns the calls that the gateway completes once the handler has got these inputs. */
export const joinedCalls = (inputs: StoredEvent[]): string[] => inputs.flatMap((input) => input.callId || []);

/** How a result stores input. */
export interface InputCodec extends Pick<Action, "load"> {
  encode(inputs: [StoredEvent, ...StoredEvent[]]): Uint8Array;
}

/** Waits for the body of a callback at one position, or under the empty name for messages. That consumes nothing, so a cancellation loses no body. */
export class Receive implements Action, InputWait {
  readonly passive: boolean = true;
  /** It has missed no body that came before this time. */
  #readMs: bigint = 0n;
  #readAgain: (() => void) | undefined;

  constructor(
    private readonly state: EngineState,
    private readonly work: Work,
    readonly callback: string,
    readonly position: number,
    private readonly codec: InputCodec,
  ) {}

  load(result: Result): Promise<void> | undefined {
    return this.codec.load?.(result);
  }

  /** Returns whether a timer may fire. If a body may precede that, it reads again at once. */
  catchUp({ result }: Operation, timer: Operation, dueMs: bigint): boolean {
    // The worker's clock is too rough to call a body late that meets a timer of this run.
    if (result) return !timer.isNew && result.atMs > dueMs;
    if (this.#readMs < dueMs) this.#readAgain?.();
    return this.#readMs >= dueMs;
  }

  async perform(signal: AbortSignal, operation: Operation): Promise<Result> {
    const { state, work } = this;
    const { run } = state;
    state.receives.set(operation, this);
    work.occupy(operation); // until the first read: a body that is there needs no release
    do {
      const beganMs: bigint = state.nowMs();
      const value = { ...run.fence, callback: this.callback, after: this.position, joins: true };
      const [body, ...more] = (await run.request({ case: "readInput", value }, "inputPage", { signal })).inputs;
      if (body) {
        const result: Result = newResult({ data: this.codec.encode([body, ...more]), atMs: body.atMs, joined: joinedCalls([body, ...more]) });
        work.occupy(operation);
        await this.load(result);
        return result;
      }
      this.#readMs = beganMs;
      work.vacate(operation);
      await this.#pause(signal);
    } while (!state.closed && state.open.has(operation.id));
    return never();
  }

  async #pause(signal: AbortSignal): Promise<void> {
    const pause = this.state.run.life.branch(signal);
    this.#readAgain = (): void => pause.abort(null);
    await sleep(this.state.clock, pollMs, pause.signal);
    pause.done();
    signal.throwIfAborted();
  }
}
