import type { Clock } from "../clock.js";
import type { Fit } from "./fit.js";
import { Log } from "./log.js";
import type { Reaction } from "./numbers.js";
import type { Operation } from "./operation.js";
import type { Order } from "./order.js";
import { typeOf } from "./order.js";
import type { Replay } from "./replay.js";
import type { RunState } from "./runstate.js";
import type { TranscriptListener } from "./transcript.js";
import { Transcript } from "./transcript.js";

/** How a part of the engine reports that the state has changed, or will change. */
export interface Scheduler {
  /** Makes the engine do the next thing, once the handler is quiet. */
  nudge(): void;
  /** Nudges the engine after this time at the latest. */
  wakeIn(ms: number): void;
}

/** A wait for a callback's body or for messages. */
export interface InputWait {
  readonly callback: string;
  readonly position: number;
  /** Returns whether a timer that is due may fire, because no input can precede it. */
  catchUp(operation: Operation, timer: Operation, dueMs: bigint): boolean;
}

/** The data that the engine shares with its parts. It starts no work, and hands out no outcome. */
export class EngineState {
  ordered: boolean;
  /** The source of the step keys; "" if a worker that keeps no order, such as a browser, has begun the call. */
  readonly seed: string;
  /** The handler has returned or thrown. */
  closed: boolean = false;
  /** The handler has begun a question, a sleep, or a wait for input. */
  hasWait: boolean = false;
  /** The handler has read that a tool of a child was approved, which also counts as a wait. */
  followsApproval: boolean = false;
  replay: Replay | undefined;
  /** Set while a strict run has not repeated its journal. */
  fit: Fit | undefined;
  readonly clock: Clock;
  readonly open = new Map<string, Operation>();
  readonly reaction: Reaction = { cause: 0, prompt: false };
  readonly log: Log;
  readonly order: Order;
  readonly transcript: Transcript;
  /** The open timers and postponed steps that wait for their time. */
  readonly timers = new Set<Operation>();
  readonly receives = new Map<Operation, InputWait>();
  /** Set while the worker tries to release the call. */
  releasing: Promise<void> | undefined;
  readonly #clockOffset: number;

  constructor(
    readonly run: RunState,
    wantsOrder: boolean,
    listener: TranscriptListener,
  ) {
    this.seed = run.assignment.call?.keySeed ?? "";
    this.ordered = wantsOrder && this.seed !== "";
    this.clock = run.host.rpc.clock;
    this.#clockOffset = (Number(run.assignment.call?.nowMs) || Date.now()) - this.clock.now();
    this.log = new Log(run);
    this.order = this.log.order;
    this.transcript = new Transcript(run.output, this.reaction, listener);
  }

  /** The turn has ended under the handler. That abandons nothing. */
  get over(): boolean {
    return this.run.life.signal.aborted;
  }

  /** Outcomes take turns, and extend the order. */
  get records(): boolean {
    return this.ordered && !this.closed;
  }

  get handlerVersion(): number {
    return this.run.mode.version ?? 0;
  }

  /** The call's version. An adapter's journal has none, so it comes from the gateway. */
  get version(): number {
    return this.run.mode.ordered ? this.order.version : (this.run.assignment.call?.version ?? 0);
  }

  /** A call of version 0 keeps the rules with which it began, so an error fails it. */
  get holdsErrors(): boolean {
    return Boolean(this.run.mode.holdsErrors) && this.version > 0;
  }

  /** Returns the time by the gateway's clock. */
  nowMs(): bigint {
    return BigInt(Math.floor(this.#clockOffset + this.clock.now()));
  }

  /** Returns when a timer or a postponed step is due. */
  due(timer: Operation): bigint {
    const { atMs, durationMs } = this.order.begins.get(timer.id) ?? timer.begin;
    return timer.postponed?.dueMs ?? atMs + durationMs;
  }

  /** Returns the time until the first `call.timeout` passes. */
  msToLimit(): number {
    const limits: Operation[] = [...this.timers].filter(({ id }) => typeOf(id) === "timeout");
    return Math.max(Math.min(...limits.map((limit) => Number(this.due(limit) - this.nowMs()))), 0);
  }
}
