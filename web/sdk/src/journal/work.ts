import { sleep } from "../clock.js";
import { AetherError, is } from "../errors.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { EngineState, Scheduler } from "./enginestate.js";
import type { Operation } from "./operation.js";
import { diverged, failure } from "./operation.js";
import type { Entry, Result } from "./order.js";
import { forgiveness, isTimer, Kind, newResult, typeOf } from "./order.js";
import { marginMs } from "./replay.js";

/** How long the call waits for a function that ignores its time limit. JavaScript cannot stop it. */
export const graceMs: number = 30_000;

/** The time after which a strict step that has started at once stores its BEGIN. */
const unstoredBeginMs: number = 10;

/** After a divergence, the results of inserted steps go before the outcomes of earlier runs. */
const ranks = { inserted: 0, loose: 1, new: 2 } as const;

/** An operation whose result the handler has not got. */
interface Ended {
  operation: Operation;
  rank: number;
  key: number;
}

/** What the work asks of the engine above it. */
export interface WorkScheduler extends Scheduler {
  /** Gives the handler an outcome. Without a result, the operation is abandoned. */
  hand(operation: Operation, result: Result | undefined): void;
  /** Ends an operation whose turn has ended. */
  interrupt(operation: Operation): void;
}

/** Performs the operations of a run that has caught up, and selects the next outcome. */
export class Work {
  /** What an earlier run has abandoned, with the time by which this one must do so. */
  readonly stalled = new Map<Operation, number>();
  /** Set while a due timer is delayed. No effect begins, because the timer may cancel it. */
  delayedTimer: Deferred<void> | undefined;
  readonly #busy = new Set<object>();
  readonly #resting = new Set<object>();
  readonly #overrunning = new Set<Promise<void>>();
  #idle: Deferred<void> | undefined;
  #admitting: boolean = true;
  readonly #unadmitted = new Set<Operation>();
  /** Set while nothing starts and no timer runs, because the run may not fit its journal. */
  #blocked: Set<Operation> | undefined;
  readonly #inserted = new Set<Operation>();
  readonly #abandoned = new Set<Operation>();
  readonly #ended: Ended[] = [];
  #looseRanks: Map<string, number> | undefined;

  constructor(
    private readonly state: EngineState,
    private readonly scheduler: WorkScheduler,
  ) {}

  /** Some work keeps the call on its worker. */
  get busy(): boolean {
    return this.#busy.size > 0;
  }

  /** All work waits between two tries, which another worker can do too. */
  get rests(): boolean {
    return this.#resting.size === this.#busy.size;
  }

  /** Some work waits only for a release. */
  get hasUnadmitted(): boolean {
    return this.#unadmitted.size > 0;
  }

  add(operation: Operation): void {
    const { order, timers, clock } = this.state;
    const { id } = operation;
    const loose: Entry | undefined = order.loose.get(id);
    const stored: Result | undefined = order.results.get(id);
    if (loose?.kind === Kind.END) {
      this.#looseRanks ??= new Map([...order.loose.keys()].map((other, index) => [other, index]));
      this.#push({ operation, rank: ranks.loose, key: this.#looseRanks.get(id) ?? 0 });
    } else if (operation.cancelled) {
      this.cancel(operation);
    } else if (loose) {
      this.stalled.set(operation, clock.now() + Number(loose.waitMs) + marginMs);
    } else if (stored) {
      this.#push({ operation, rank: ranks.new, key: Number(stored.atMs) });
    } else if (this.#blocked) {
      this.#blocked.add(operation);
    } else if (isTimer(id)) {
      timers.add(operation);
    } else {
      if (order.loose.size > 0 && operation.isNew && typeOf(id) === "step") this.#inserted.add(operation);
      if (this.#admitting || operation.action.passive) this.#start(operation);
      else this.#unadmitted.add(operation);
    }
  }

  block(): void {
    this.#blocked = new Set();
  }

  unblock(): void {
    const blocked: Iterable<Operation> = this.#blocked ?? [];
    this.#blocked = undefined;
    for (const operation of blocked) this.add(operation);
  }

  cancel(operation: Operation): void {
    const { state } = this;
    if (state.order.loose.get(operation.id)?.kind === Kind.END) return; // an earlier run has seen its end
    this.remove(operation);
    if (state.records) this.#abandoned.add(operation);
    else this.scheduler.hand(operation, undefined);
  }

  remove(operation: Operation): void {
    for (const waiting of [this.#inserted, this.#unadmitted, this.#abandoned, this.stalled, this.state.timers, this.state.receives]) waiting.delete(operation);
    this.#blocked?.delete(operation);
    const index: number = this.#ended.findIndex((ended) => ended.operation === operation);
    if (index >= 0) this.#ended.splice(index, 1);
  }

  /** Lets new work start, or delays it while the call prepares to release its worker. */
  admit(admitting: boolean): void {
    this.#admitting = admitting;
    if (!admitting) return;
    for (const operation of this.#unadmitted) this.#start(operation);
    this.#unadmitted.clear();
  }

  /** Starts the delayed accesses to the state while a step runs, which may need their lock. */
  admitState(): void {
    if (this.#unadmitted.size === 0 || ![...this.state.open.values()].some(({ id, running }) => running && typeOf(id) === "step")) return;
    for (const operation of this.#unadmitted) {
      if (["get", "put"].includes(typeOf(operation.id)) && this.#unadmitted.delete(operation)) this.#start(operation);
    }
  }

  /** Keeps the call on its worker until `vacate`. */
  occupy(work: object): void {
    this.#busy.add(work);
  }

  vacate(work: object): void {
    this.#busy.delete(work);
    this.scheduler.nudge();
    if (this.busy) return;
    this.#idle?.resolve();
    this.#idle = undefined;
  }

  /** Keeps the call on its worker until a promise settles. */
  during<T>(work: Promise<T>): Promise<T> {
    this.occupy(work);
    return work.finally(() => this.vacate(work));
  }

  /** Waits between two tries of a step. */
  async rest(operation: Operation, ms: number, signal: AbortSignal): Promise<void> {
    const { state } = this;
    if (state.ordered) this.#resting.add(operation); // only the order stores the tries
    this.scheduler.nudge();
    await sleep(state.clock, ms, signal);
    await state.releasing;
    this.#resting.delete(operation);
  }

  /** Lets a step wait like a timer. It never resolves if the handler gives the step up, or the turn ends. */
  postpone(step: Operation, until: Operation["postponed"], signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    step.postponed = until;
    step.running = false;
    step.admission = deferred();
    this.state.timers.add(step);
    this.vacate(step);
    return step.admission.promise;
  }

  /** Delays new steps and children until `ended`, so that no compensation overtakes a function that ignores its time limit. */
  async overrun(ended: Promise<void>): Promise<void> {
    this.#overrunning.add(ended);
    await ended;
    this.#overrunning.delete(ended);
  }

  /** It leaves an operation half of the time until the next time limit. */
  async #awaitOverruns(signal: AbortSignal): Promise<void> {
    const { run, clock } = this.state;
    const waiting = run.life.branch(signal);
    await Promise.race([Promise.all(this.#overrunning), sleep(clock, Math.min(this.state.msToLimit() / 2, graceMs), waiting.signal)]);
    waiting.abort(null);
    waiting.done();
  }

  endTimerDelay(): void {
    this.delayedTimer?.resolve();
    this.delayedTimer = undefined;
  }

  async idle(): Promise<void> {
    this.endTimerDelay();
    if (!this.busy) return;
    this.#idle ??= deferred();
    await this.#idle.promise;
  }

  /** Performs an operation once it is admitted. The caller's asynchronous context, such as a trace, stays that of the work. */
  async performWhenAdmitted(operation: Operation): Promise<void> {
    const { state } = this;
    await operation.admission.promise;
    const { action, cancellation } = operation;
    const branch = state.run.life.branch(cancellation.signal);
    let result: Result;
    let clearTimer: (() => void) | undefined;
    try {
      if (action.hasEffect && !this.#isImplied(operation)) await state.log.flush();
      else if (action.hasEffect && state.order.strict) clearTimer = state.clock.after(unstoredBeginMs, () => this.#storeBegin());
      if (this.#overrunning.size > 0 && ["step", "child"].includes(typeOf(operation.id))) await this.#awaitOverruns(branch.signal);
      if (action.hasEffect && this.delayedTimer) await this.delayedTimer.promise;
      branch.signal.throwIfAborted();
      result = (await action.perform?.(branch.signal, operation)) ?? newResult();
    } catch (e) {
      if (is(e, AetherError) && e.code === "ERR_TURN_ENDED") state.run.turn.reject(e);
      operation.error = e;
      result = failure(e);
    }
    clearTimer?.();
    branch.done();
    operation.running = false;
    this.end(operation, result);
    this.vacate(operation);
  }

  end(operation: Operation, result: Result): void {
    const { state } = this;
    if (!state.open.has(operation.id)) return;
    if (state.over) {
      this.endTimerDelay();
      this.scheduler.interrupt(operation);
      return;
    }
    if (operation.cancelled) return;
    operation.result = result;
    state.timers.delete(operation);
    if (!state.records) {
      this.scheduler.hand(operation, result);
    } else if (this.#inserted.has(operation) && this.#ended.some(({ rank }) => rank === ranks.loose)) {
      this.#push({ operation, rank: ranks.inserted, key: 0 });
    } else {
      this.#inserted.delete(operation);
      this.#push({ operation, rank: ranks.new, key: Number(result.atMs || state.nowMs()) });
    }
  }

  nextAbandoned(): Operation | undefined {
    const [first] = this.#abandoned;
    return first;
  }

  /** Returns the operation whose result is next. It stays so until it is handed out. */
  nextEnded(): Operation | undefined {
    const [first] = this.#ended;
    return first?.rank === ranks.loose && this.#inserted.size > 0 ? undefined : first?.operation;
  }

  /** Fails a call whose new code would use what its old code has given up. A strict run gets here only if that is forgiven. */
  checkStalled(): void {
    const { state } = this;
    for (const [operation, due] of this.stalled) {
      const patienceMs: number = due - state.clock.now();
      if (patienceMs > 0) this.scheduler.wakeIn(patienceMs);
      else if (state.order.strict) this.#startForgiven(operation);
      else state.run.turn.reject(diverged(`an earlier run gave up "${operation.id}", but the handler now waits for it`));
    }
  }

  #startForgiven(operation: Operation): void {
    this.stalled.delete(operation);
    this.state.log.append(forgiveness(operation.id));
    this.add(operation);
    this.scheduler.nudge();
  }

  #storeBegin(): void {
    if (!this.state.over) this.state.log.flush().catch((): void => undefined); // the log fails the attempt itself
  }

  #push(ended: Ended): void {
    const before: number = this.#ended.findLastIndex(({ rank, key }) => rank < ended.rank || (rank === ended.rank && key <= ended.key));
    this.#ended.splice(before + 1, 0, ended);
    this.scheduler.nudge();
  }

  #start(operation: Operation): void {
    operation.running = true;
    if (!operation.action.passive) this.occupy(operation);
    operation.admission.resolve();
  }

  /**
   * Whether any later run begins the operation too, even without the unstored entries.
   * A lone operation after a stored success is implied, so a sequential step costs one write.
   */
  #isImplied(operation: Operation): boolean {
    const { open, order, log } = this.state;
    // Other code might not begin it, and only a step is stored soon.
    if (order.strict && typeOf(operation.id) !== "step") return false;
    if (open.size > 1 || order.entries.at(-1) !== operation.begin) return false;
    // Only its stored begin makes a failure final.
    if (order.tail(order.entries.length - 1).some((entry) => order.isFailure(entry))) return false;
    const earlier: Entry[] = log.unstored.map((item) => item.entry).filter(({ kind }) => kind !== Kind.WRITE).slice(0, -1);
    return earlier.length <= 1 && earlier.every(({ kind, id }) => kind === Kind.END && typeOf(id) === "step");
  }
}
