// Releases the worker of a resumable call: for a question, a timer, a callback, a child, a hold or a shutdown.
import { toBinary } from "@bufbuild/protobuf";
import type { Operation as TaskOperation } from "../calls/rpc.js";
import { sleep } from "../clock.js";
import { lostTurn, turnEnded } from "../connection/responses.js";
import { reasonOf } from "../errors.js";
import { deferred } from "../events.js";
import type { CallJournal, EndedWait } from "../gen/aether/v1/application_pb.js";
import type { JournalPage } from "../gen/aether/v1/journal_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as EventKind, TaskOperation_OpType as Op, StoredEventSchema, WaitReason } from "../gen/aether/v1/task_pb.js";
import type { EngineState, InputWait, Scheduler } from "./enginestate.js";
import type { Misfit } from "./hold.js";
import { holdOperation } from "./hold.js";
import type { Operation } from "./operation.js";
import { diverged, failure } from "./operation.js";
import type { Entry } from "./order.js";
import { isTimer, Kind, newEntry, newResult, typeOf } from "./order.js";
import type { Work } from "./work.js";

export const maxWaitMs: number = 365 * 86_400_000;
/** Begins the key of each wait of an adapter for its unavailable model. */
export const modelWait: string = "model:";
/** How long other branches may start new work while a question waits to be shown. */
const patienceMs: number = 5000;
/** How long a call then waits at the question, before those branches go on. */
const pauseMs: bigint = 1000n;
const maxStrikes: number = 3;
/** The time after which the worker repeats a hold that the gateway has rejected. */
const holdAgainMs: number = 5000;

export type WaitSpec = Exclude<TaskOperation["waitSpec"], { $typeName: string } | undefined>;

/** A question, or a sleep without an order. The gateway takes one at a time. */
interface Wait {
  id: string;
  spec: WaitSpec;
  text: string;
  since: number;
  reject(reason: unknown): void;
}

/** What the waits ask of the engine above them. */
export interface WaitsScheduler extends Scheduler {
  /** Extends the order. */
  record(entry: Entry): void;
  /** Holds a strict call, and fails the attempt of any other. */
  refuse(error: unknown): void;
}

/** Returns the operation with which an ordered call sleeps. */
export function hibernation(delayMs: bigint, key: string = "timer", callbacks: Record<string, number> = {}): TaskOperation {
  return { op: Op.WAIT_FOR, waitSpec: { reason: WaitReason.HIBERNATION, key, ordered: true, timeoutMs: delayMs || 1n, callbacks } };
}

/** The error of a handler that keeps losing the reply to a question. */
export function varies(question: string): Error {
  return diverged(`the handler differs in each run before ${question}; move what varies into a step, or give the question a key`);
}

/**
 * Ends the turn when the handler is quiet, all is stored, and no step runs. The handler is given up
 * only after the gateway has accepted the release, so it can catch the rejection of a question.
 */
export class Waits {
  /** The reads of children that may have ended while the call had no worker. */
  readonly catchingUp = new Set<Operation>();
  draining: boolean = false;
  /** Why the turn ends with a hold. */
  misfit: Misfit | undefined;
  readonly #ended = new Map<string, EndedWait[]>(); // of a call without an order: by key, oldest first
  readonly #pending = new Map<string, Wait>();
  #yielding: boolean = false;
  #deadlock: boolean = false;

  constructor(
    private readonly state: EngineState,
    private readonly work: Work,
    private readonly scheduler: WaitsScheduler,
  ) {}

  /** Adds the replies that the call has got, or its question's expiry, to the journal. */
  restore({ closing, missedReply, missedShowing }: JournalPage): void {
    const { order } = this.state;
    for (const [id, label] of order.unanswered) {
      if (missedReply && label === missedShowing) this.#closeQuestion(id, missedReply);
    }
    if (order.showing && closing) this.#closeQuestion(order.showing.id, closing);
  }

  #closeQuestion(id: string, event: StoredEvent): void {
    const outcome = event.kind === EventKind.INPUT ? { data: toBinary(StoredEventSchema, event) } : { failed: true };
    this.state.log.append(newEntry({ kind: Kind.RESULT, id, result: { atMs: event.atMs, ...outcome } }));
  }

  restoreUnordered({ waits }: CallJournal): void {
    for (const wait of waits) this.#ended.set(wait.key, [...(this.#ended.get(wait.key) ?? []), wait]);
  }

  /** Whether a call without an order has waited in an earlier turn, other than for its model. */
  get anyEnded(): boolean {
    return this.endedKeys.some((key: string): boolean => !key.startsWith(modelWait));
  }

  get endedKeys(): string[] {
    return [...this.#ended.keys()];
  }

  /** Removes and returns the oldest ended wait with a key, in a call without an order. */
  takeEnded(key: string): EndedWait | undefined {
    return this.#ended.get(key)?.shift();
  }

  /** Ends the turn for an operation. It throws the gateway's rejection, or the signal's reason. */
  request({ id }: Operation, spec: WaitSpec, text: string, signal: AbortSignal): Promise<never> {
    return new Promise<never>((_, reject) => {
      signal.throwIfAborted();
      signal.addEventListener("abort", () => reject(signal.reason));
      this.#pending.set(id, { id, spec, text, since: this.state.clock.now(), reject });
      this.scheduler.nudge();
    }).finally(() => this.#pending.delete(id));
  }

  /** Returns the call to its queue, as soon as no step runs. */
  drain(): void {
    this.draining = true;
    this.work.admit(false);
    this.scheduler.nudge();
  }

  /** Lets the call wait for other code, as soon as no step runs. */
  holdCall(misfit: Misfit): void {
    if (this.misfit || this.state.over) return;
    const until: string = misfit.untilRetry ? "`gateway calls retry`" : "a handler fits it";
    console.warn(`aether: call ${this.state.run.fence.taskId} is held until ${until}: ${misfit.description}\n${misfit.traceback ?? ""}`.trimEnd());
    this.misfit = misfit;
    this.drain();
  }

  /** Whether a question would probably lose its reply once more. */
  hasStruckOut(id: string): boolean {
    const { order } = this.state;
    return order.strikes >= maxStrikes && !(order.strict && order.isDistinct(id));
  }

  /** Releases the worker if the handler waits for its children. That would lose a native timeout, so a handler with one leaves only in a deadlock. */
  yieldSlot(deadlock: boolean): void {
    this.#deadlock = deadlock || (this.#yielding && this.#deadlock);
    this.#yielding = true;
    this.scheduler.nudge();
  }

  /** Ends the first timer if it is due, and otherwise sets the alarm for it. */
  fireTimer(): void {
    this.#resumeSteps();
    const [state, timer] = [this.state, this.#firstTimer()];
    if (!timer) return;
    const due: bigint = state.due(timer);
    // Even the shortest sleep releases the worker.
    const releases: boolean = timer.isNew && typeOf(timer.id) === "sleep" && timer.begin.durationMs > 0n && this.#onlySleeps();
    if (due > state.nowMs() || timer.postponed) {
      this.scheduler.wakeIn(Number(due - state.nowMs()));
      return;
    }
    // A callback may have come in time.
    const caughtUp: boolean[] = [...state.receives].map(([operation, receive]) => receive.catchUp(operation, timer, due));
    if (releases || caughtUp.includes(false) || (!timer.isNew && this.catchingUp.size > 0)) return;
    if (this.#stepDelaysTimer()) {
      this.work.delayedTimer ??= deferred();
      return;
    }
    const isLimit: boolean = typeOf(timer.id) === "timeout";
    if (isLimit && this.work.nextEnded()) this.work.admit(false); // the limit may cancel what follows that result
    this.work.end(timer, newResult({ atMs: due, failed: isLimit }));
  }

  /** Whether a step has ended before a timer that is due, and waits only for the gateway. */
  #stepDelaysTimer(): boolean {
    const [state, timer] = [this.state, this.#firstTimer()];
    if (!timer || state.due(timer) > state.nowMs()) return false;
    return [...state.open.values()].some((o) => o.running && !o.cancelled && o.endedMs !== undefined && o.endedMs <= state.due(timer));
  }

  /** Whether a timer of an earlier run is due, and the handler has not got it. Work that it would have prevented must not start. */
  hasMissedTimer(): boolean {
    const { state } = this;
    return [...state.open.values()].some((operation) => isTimer(operation.id) && !operation.isNew && state.due(operation) <= state.nowMs());
  }

  /** Starts a release if the handler can only wait. */
  consider(): void {
    const { work } = this;
    const { open, ordered, clock } = this.state;
    const wait: Wait | undefined = this.#nextWait();
    if (work.delayedTimer && !this.#stepDelaysTimer()) work.endTimerDelay();
    const overdue: boolean = wait !== undefined && (!ordered || clock.now() > wait.since + patienceMs);
    const missed: boolean = this.catchingUp.size + this.state.receives.size > 0 && this.hasMissedTimer();
    work.admit(!this.draining && !overdue && !missed);
    if (!missed) work.admitState();
    if (work.busy && !(this.draining && work.rests)) return;
    if (work.stalled.size > 0 && !this.draining) {
      work.checkStalled();
      return;
    }
    // The gateway repeats its request for the slot while other calls wait.
    this.#yielding &&= this.#children().length > 0 && (this.#deadlock || ![...open.values()].some((o) => o.action.childId && o.hasNativeSignal));
    if (!this.draining && !wait && !this.#yielding && !this.#onlySleeps()) return;
    work.admit(false);
    this.state.releasing = this.#release(this.draining ? undefined : wait).finally((): void => {
      this.state.releasing = undefined;
      this.scheduler.nudge();
    });
  }

  /** The end of the turn stores no entries, because the run may not fit the journal. */
  get #withholds(): boolean {
    return this.state.fit !== undefined || this.misfit !== undefined;
  }

  /** `consider` then starts the postponed steps that are due, unless a timer cancels them first. */
  #resumeSteps(): void {
    const { state } = this;
    for (const step of state.timers) {
      if (!step.postponed || step.postponed.dueMs > state.nowMs()) continue;
      step.postponed = undefined;
      state.timers.delete(step);
      this.work.admit(false);
      this.work.add(step);
    }
  }

  #firstTimer(): Operation | undefined {
    const { state } = this;
    let first: Operation | undefined;
    for (const timer of state.timers) if (!first || state.due(timer) < state.due(first)) first = timer;
    return first;
  }

  /** Returns the operations for which a call hibernates. */
  #sleeps(): Operation[] {
    return [...this.state.timers].filter((timer) => typeOf(timer.id) === "sleep" || timer.postponed?.sleeps).concat([...this.state.receives.keys()]);
  }

  #onlySleeps(): boolean {
    const { state } = this;
    return !this.work.busy && state.timers.size + state.receives.size === state.open.size && this.#sleeps().length > 0;
  }

  /** Returns the children that the handler is reading, except those that ask. */
  #children(): string[] {
    const children = new Set([...this.state.open.values()].flatMap(({ action }) => action.childId ?? []));
    for (const { spec } of this.#pending.values()) children.delete(spec.childId ?? "");
    return [...children];
  }

  #nextWait(): Wait | undefined {
    const [oldest] = this.#pending.values();
    return this.#pending.get(this.state.order.showing?.id ?? "") ?? oldest;
  }

  async #release(wait: Wait | undefined): Promise<void> {
    const { state, draining } = this;
    const waiting: Operation[] = [...state.open.values()];
    if (!draining) state.transcript.settle();
    if (wait && state.ordered && !wait.spec.childId) this.#show(wait);
    const pause = state.run.output.pause();
    try {
      await pause.flushed;
      // Without the entries of a failure, each try of the held call would run an interrupted step.
      if (!this.#withholds || (this.misfit?.hasFailure && !state.fit)) await state.log.flush();
      const moved: boolean = state.open.size !== waiting.length || waiting.some((o) => o.cancelled || o.result);
      if (state.closed || state.over || (!draining && (moved || this.draining))) return;
      state.log.remember();
      await state.run.release(draining ? this.#leave() : this.#propose(wait));
    } catch (e) {
      if (!state.over) await this.#rejected(wait, e);
    } finally {
      if (!state.run.released) pause.resume();
    }
  }

  #leave(): TaskOperation {
    return this.misfit ? holdOperation(this.misfit, this.state.handlerVersion) : { op: Op.REJECT };
  }

  #show({ id, text }: Wait): void {
    const { state } = this;
    const { order, run } = state;
    if (order.showing?.id === id) return;
    if (this.hasStruckOut(id)) {
      this.scheduler.refuse(varies(`the question "${text.slice(0, 256)}"`));
      return;
    }
    const label: string = `${run.fence.turn}.${order.entries.length}.${state.nowMs()}`;
    this.scheduler.record(newEntry({ kind: Kind.SHOW, id, label, output: state.transcript.mark(), atMs: state.nowMs() }));
  }

  #propose(wait: Wait | undefined): TaskOperation {
    const { ordered, order, run } = this.state;
    const [timer, children] = [this.#firstTimer(), this.#children()];
    const delayMs: bigint = timer && ordered ? BigInt(Math.min(Math.max(Number(this.state.due(timer) - this.state.nowMs()), 1), maxWaitMs)) : 0n;
    // Of two waits for one callback, the lower position counts.
    const receives: InputWait[] = [...this.state.receives.values()].sort((a, b) => b.position - a.position);
    const callbacks: Record<string, number> = Object.fromEntries(receives.map(({ callback, position }) => [callback, position]));
    // With this key, a worker without the order knows that the sleep is over.
    if (!wait && timer && children.length === 0) return hibernation(delayMs, `${typeOf(timer.id)}:${timer.begin.durationMs || 1n}`, callbacks);
    if (!wait && receives.length > 0 && children.length === 0) return hibernation(BigInt(maxWaitMs), "callback", callbacks);
    const showing: string = wait && order.showing?.id === wait.id ? order.showing.label : "";
    // The parents above a call cannot pass a reply down to it while it is awake.
    const mayWake: boolean = showing !== "" && !run.assignment.call?.parentId;
    const childWakes: boolean = children.length > 0 && (!wait || mayWake);
    const pauses: boolean = mayWake && this.work.hasUnadmitted && (delayMs === 0n || delayMs > pauseMs);
    const waitSpec: WaitSpec = { reason: WaitReason.DEPENDENCY, ...wait?.spec, ordered, wakeAfterMs: pauses ? pauseMs : delayMs, showing, callbacks, ...(childWakes && { dependsOn: children, wakeOnAny: true }) };
    return { op: Op.WAIT_FOR, reason: wait?.text ?? "", waitSpec };
  }

  async #rejected(wait: Wait | undefined, error: unknown): Promise<void> {
    const { run, clock } = this.state;
    if (lostTurn(error)) {
      run.turn.reject(turnEnded());
    } else if (this.#withholds) {
      console.warn(`aether: call ${run.fence.taskId} keeps its worker: ${reasonOf(error)}`);
      await sleep(clock, holdAgainMs, run.life.signal);
    } else if (wait) {
      wait.reject(error);
    } else if (this.draining || this.#yielding) {
      this.draining = false;
      this.#yielding = false;
    } else {
      for (const sleeper of this.#sleeps()) this.work.end(sleeper, failure(error));
    }
  }
}
