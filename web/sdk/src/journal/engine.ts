import { never } from "../base/lifetime.js";
import { diagnostic } from "../base/text.js";
import { tracebackOf } from "../calls/traceback.js";
import { messageOf, reasonOf } from "../errors.js";
import type { JournalPage } from "../gen/aether/v1/journal_pb.js";
import { nextAttemptOf } from "../messages/retry.js";
import { Changes } from "./changes.js";
import { crc32 } from "./digests.js";
import { EngineState } from "./enginestate.js";
import { Fit } from "./fit.js";
import { Numbers } from "./numbers.js";
import { Operation } from "./operation.js";
import type { Entry, Result } from "./order.js";
import { forgiveness, isTimer, Kind, newEntry, newResult, typeOf } from "./order.js";
import { Receive } from "./receive.js";
import { marginMs, Replay } from "./replay.js";
import type { Outcome, RunState } from "./runstate.js";
import type { TranscriptListener } from "./transcript.js";
import { missedSleep, swapTimeouts } from "./twins.js";
import type { WaitsScheduler } from "./waits.js";
import { varies, Waits } from "./waits.js";
import type { WorkScheduler } from "./work.js";
import { Work } from "./work.js";

/** Runs a function once no promise callback is left, so the handler is quiet. In Node, nothing else comes between two that are queued together. */
const whenQuiet: (run: () => void) => unknown = (globalThis as { setImmediate?: (run: () => void) => unknown }).setImmediate ?? setTimeout;

/**
 * Gives a resumable handler the outcomes of its operations, one at a time.
 *
 * During a replay, outcomes come from the stored order. Afterwards they come from `work`, and extend
 * the order. A call without an order gets each outcome at once, and stores no entries.
 */
export class Engine implements TranscriptListener, WaitsScheduler, WorkScheduler {
  readonly state: EngineState;
  readonly numbers: Numbers;
  readonly changes: Changes;
  readonly work: Work;
  readonly waits: Waits;
  /** The signals that a release does not lose: the handler's, and those of `call.timeout`. */
  readonly durableSignals = new WeakSet<AbortSignal>();
  readonly #listening = new WeakMap<AbortSignal, { operations: Set<Operation>; cancel: () => void }>();
  #startedAt: number | undefined;
  #nudged: boolean = false;
  #suspensions: number = 0;
  #outcomes: number = 0;
  #marked: bigint = 0n; // the size of the output at the last WRITE
  #writeWaitMs: bigint = 0n;
  #alarm: { due: number; clear: () => void } | undefined;

  constructor(
    readonly run: RunState,
    wantsOrder: boolean,
  ) {
    this.state = new EngineState(run, wantsOrder, this);
    this.numbers = new Numbers(this.state.reaction);
    this.changes = new Changes(this.state.order);
    this.work = new Work(this.state, this);
    this.waits = new Waits(this.state, this.work, this);
    this.durableSignals.add(run.life.signal);
    run.output.filter = this.state.transcript;
  }

  /** Reads what the earlier turns have stored. If that is nothing, the call takes the handler's version. */
  async prepare(): Promise<void> {
    const { state } = this;
    if (this.run.assignment.call?.replay) await this.#restore();
    if (state.ordered && state.log.isEmpty) state.order.version = this.run.mode.version ?? 0;
  }

  async #restore(): Promise<void> {
    const { state } = this;
    const page: JournalPage | undefined = state.ordered ? await state.log.open() : undefined;
    if (!page) {
      state.ordered = false;
      for await (const unordered of state.log.openUnordered()) {
        this.waits.restoreUnordered(unordered);
        state.transcript.restoreUnordered(unordered);
      }
      return;
    }
    const { attempt } = this.run.assignment;
    this.waits.restore(page);
    state.transcript.restore(page);
    if (attempt > state.order.attempt) state.log.append(newEntry({ kind: Kind.RETRY, attempt, atMs: state.nowMs() }));
    this.numbers.restore(state.order);
    state.replay = new Replay(state.order, state.transcript, state.clock);
    if (!state.order.strict) return;
    state.fit = new Fit(state);
    this.work.block();
    this.run.output.withhold();
  }

  /** A call's version may be stored only in its journal, where the gateway does not route by it. A strict run replays a newer call, to report what it leaves out. */
  #requireVersion(): void {
    const { state } = this;
    const { oldest = 0 } = this.run.mode;
    if (state.version >= oldest && (state.fit || state.version <= state.handlerVersion)) return;
    this.waits.holdCall({ description: `the call has version ${state.version}, and the handler takes ${oldest} to ${state.handlerVersion}` });
  }

  /** Resolves when the handler may run its first line, and never if the call is held for its version. */
  start(): Promise<void> {
    return new Promise((resolve) => {
      this.#react((): void => {
        this.#startedAt = this.state.clock.now();
        this.nudge();
        this.#requireVersion();
        if (!this.waits.misfit) resolve();
        else void this.run.life.ended().then(() => this.run.giveUp());
      });
    });
  }

  /** Holds a strict call that this handler cannot continue, and fails the attempt of any other. */
  refuse(error: unknown): void {
    if (this.state.order.strict && !this.state.closed) this.waits.holdCall({ description: messageOf(error) });
    else this.run.turn.reject(error);
  }

  /** Follows the handler's end, and holds a strict call if that has come before the journal's end. */
  requireFit({ thrown }: Outcome): void {
    const { fit } = this.state;
    fit?.noteEnd();
    if (!fit || this.#startedAt === undefined) return;
    if (!fit.isTooOld && (fit.isComplete || nextAttemptOf(thrown?.error).dropped)) return;
    this.waits.holdCall(thrown ? { ...fit.describe(`throws: ${reasonOf(thrown.error)}`), traceback: tracebackOf(thrown.error) } : fit.describe("returns"));
  }

  /**
   * Begins an operation, and resolves with its result. `signal` and an enclosing `call.timeout` cancel it.
   * A cancellation takes effect in its turn: if an earlier run has seen the result, the handler gets that.
   */
  execute(operation: Operation, signal?: AbortSignal): Promise<Result> {
    if (this.state.closed || this.run.released) return never();
    if (this.state.over) return Promise.reject(this.run.life.signal.reason);
    if (this.waits.misfit) return this.run.life.ended().then(() => this.execute(operation)); // the order ends at a hold
    operation.hasNativeSignal = signal !== undefined && !this.durableSignals.has(signal);
    for (const source of [signal, this.run.place?.limit]) {
      if (source) this.#cancelAt(source, operation);
    }
    void this.work.performWhenAdmitted(operation);
    this.#begin(operation);
    return operation.outcome.promise;
  }

  /** Executes a request to the gateway that is safe to repeat, and returns its data. */
  async request(id: string, send: (signal: AbortSignal) => Promise<unknown>, signal: AbortSignal | undefined): Promise<Uint8Array> {
    const perform = async (own: AbortSignal): Promise<Result> => {
      const data: unknown = await send(own);
      return newResult(data instanceof Uint8Array ? { data } : {});
    };
    const operation: Operation = new Operation(id, { hasEffect: typeOf(id) !== "get", perform });
    const { data } = await this.execute(operation, signal);
    operation.throwIfRejected();
    return data.slice(); // the handler may change it before it is stored
  }

  /** Notes that the handler has stopped waiting. */
  cancel(operation: Operation, reason: unknown): void {
    const { state } = this;
    if (operation.cancelled || state.over || !state.open.has(operation.id)) return;
    operation.cancellation.abort(reason);
    this.nudge();
    if (!state.replay) this.work.cancel(operation);
  }

  /** Extends the order, after the output that the handler has written so far. */
  record(entry: Entry): void {
    const { state } = this;
    if (!state.ordered) return;
    if (state.transcript.size > this.#marked) {
      this.#marked = state.transcript.size;
      state.log.append(newEntry({ kind: Kind.WRITE, output: { size: this.#marked }, waitMs: this.#writeWaitMs }));
      this.#writeWaitMs = 0n;
    }
    state.log.append(entry);
  }

  wrote(content: Uint8Array): void {
    const { state } = this;
    state.reaction.cause = crc32(content, state.reaction.cause);
    this.#writeWaitMs = this.#waitMs() || this.#writeWaitMs;
    if (state.replay) this.nudge();
  }

  /** Hands out nothing while a branch waits for the SDK's own I/O, so that no other branch overtakes it. */
  suspend(until: Promise<unknown>): void {
    const done = (): void => {
      this.#suspensions--;
      this.nudge();
    };
    this.#suspensions++;
    until.then(done, done);
  }

  /** Makes the engine do the next thing, once the handler is quiet. */
  nudge(): void {
    if (this.#nudged) return;
    this.#nudged = true;
    this.#react((): void => {
      this.#nudged = false;
      this.run.host.context.run({ run: this.run }, () => this.#advance());
    });
  }

  wakeIn(ms: number): void {
    const { state } = this;
    const due: number = state.clock.now() + ms;
    if (state.over || (this.#alarm && this.#alarm.due <= due)) return;
    this.#clearAlarm();
    this.#alarm = { due, clear: state.clock.after(ms, () => this.nudge()) };
  }

  /** Gives the handler an outcome. Without a result, the operation is abandoned. */
  hand(operation: Operation, result: Result | undefined): void {
    const { state } = this;
    const { id } = operation;
    if (!result && operation.result && typeOf(id) === "receive") {
      // The gateway takes the body for read, and does not warn.
      console.warn(`aether: call ${this.run.fence.taskId} has given up "${id}" although a body has come; only another wait gets it`);
    }
    if (state.replay) state.replay.step();
    else if (state.records && !result) this.record(newEntry({ kind: Kind.ABANDON, id, waitMs: this.#elapsedMs() }));
    else if (state.records) this.record(newEntry({ kind: Kind.END, id, ...(!state.order.results.has(id) && { result }) }));
    this.#deliver(operation, result);
  }

  #deliver(operation: Operation, result: Result | undefined): void {
    const { state } = this;
    const { id } = operation;
    state.replay?.noteOutcome(id, { wakes: typeOf(id) === "sleep" && result !== undefined });
    state.fit?.noteOutcome(id);
    this.#forget(operation);
    this.#outcomes++;
    state.reaction.cause = crc32(id);
    if (result) operation.outcome.resolve(result);
    else operation.outcome.reject(operation.cancellation.signal.reason);
    this.nudge();
  }

  /** Ends the operations after the turn's end. Those that are running follow when their work has ended. */
  abort(): void {
    this.#clearAlarm();
    for (const operation of this.state.open.values()) if (!operation.running) this.interrupt(operation);
  }

  /** Rejects an operation of a turn that has ended. A question or a sleep never settles, because a `catch` would continue past it. */
  interrupt(operation: Operation): void {
    this.#forget(operation);
    if (this.run.released || typeOf(operation.id) === "timeout") return;
    if (["ask", "sleep", "wait"].includes(typeOf(operation.id)) || operation.action instanceof Receive) this.run.giveUp();
    else operation.outcome.reject(this.run.life.signal.reason);
  }

  /** Waits for the work that the handler has left, so that a new attempt repeats no step. */
  async close({ completing }: { completing: boolean }): Promise<void> {
    const { state } = this;
    state.closed = true;
    this.#clearAlarm();
    await state.releasing;
    // A run that does not fit leaves the journal and the output as they are.
    if (this.run.released || state.fit?.isComplete === false || state.fit?.isTooOld) return;
    if (!state.over) {
      if (state.replay && !state.replay.expected({ quiet: true })) this.#goLive(state.replay);
      // An error amid a replay must not cost the order.
      else if (state.replay && completing) this.#diverge(state.replay, "returns early");
      if (state.fit) await this.#accept(state.fit);
      this.work.admit(completing || !this.waits.draining);
      for (const operation of state.open.values()) if (operation.action.childId && operation.result && !state.replay) this.hand(operation, operation.result);
    }
    await this.work.idle();
    if (state.over) return state.log.storeLate();
    if (!state.replay || this.#outcomes > 0) state.transcript.settle();
    if (!completing || state.transcript.diverged || state.log.owesEvents) await state.log.flush();
  }

  /** Runs a function when the handler is quiet. What the handler does until it is quiet again is prompt. */
  #react(act: () => void): void {
    whenQuiet((): void => {
      this.state.reaction.prompt = true;
      act();
    });
    whenQuiet((): void => {
      this.state.reaction.prompt = false;
    });
  }

  /** The operations share one listener, because Node warns of more than ten. */
  #cancelAt(signal: AbortSignal, operation: Operation): void {
    if (signal.aborted) {
      operation.cancellation.abort(signal.reason);
      return;
    }
    const listening = this.#listening.get(signal) ?? {
      operations: new Set<Operation>(),
      cancel: (): void => {
        for (const waiting of listening.operations) this.cancel(waiting, signal.reason);
      },
    };
    this.#listening.set(signal, listening);
    listening.operations.add(operation);
    signal.addEventListener("abort", listening.cancel);
    operation.cleanUps.push((): void => {
      listening.operations.delete(operation);
      if (listening.operations.size === 0) signal.removeEventListener("abort", listening.cancel);
    });
  }

  #forget(operation: Operation): void {
    this.state.open.delete(operation.id);
    this.work.remove(operation);
    for (const cleanUp of operation.cleanUps) cleanUp();
  }

  #begin(operation: Operation): void {
    const { state } = this;
    const entry: Entry = Object.assign(operation.begin, state.reaction, { waitMs: this.#waitMs(), turn: this.run.fence.turn });
    operation.isNew = !state.order.begins.has(operation.id);
    if (typeOf(operation.id) === "ask") {
      entry.position = this.#outcomes;
      entry.output = state.transcript.mark();
      if (state.replay?.isMisplaced(entry)) this.#diverge(state.replay, "asks a question at another point");
    }
    state.open.set(operation.id, operation);
    state.hasWait ||= ["ask", "sleep"].includes(typeOf(operation.id)) || operation.action instanceof Receive;
    state.fit?.noteBegin(operation);
    this.nudge();
    if (state.replay) {
      state.replay.early.set(operation.id, entry);
    } else {
      this.#recordBegin(entry);
      this.work.add(operation);
    }
  }

  #elapsedMs(): bigint {
    return BigInt(Math.ceil(this.state.clock.now() - (this.#startedAt ?? 0)));
  }

  /** How long a replay must wait for what the handler does now. A branch that is not prompt may have waited since the start. */
  #waitMs(): bigint {
    return this.state.reaction.prompt ? 0n : this.#elapsedMs();
  }

  #clearAlarm(): void {
    this.#alarm?.clear();
    this.#alarm = undefined;
  }

  #advance(): void {
    const { state } = this;
    if (this.#startedAt === undefined || state.closed || state.over || this.#suspensions > 0 || state.releasing !== undefined) return;
    this.#clearAlarm();
    if (!state.replay && !state.fit && !this.waits.misfit) this.#advanceLive();
    else if (this.waits.draining) this.waits.consider();
    else if (state.replay) this.#advanceReplay(state.replay);
    else if (state.fit) this.#advanceUnfit(state.fit);
  }

  #advanceLive(): void {
    this.waits.fireTimer();
    const [abandoned, ended] = [this.work.nextAbandoned(), this.work.nextEnded()];
    if (abandoned) this.hand(abandoned, undefined);
    else if (ended) this.#handResult(ended);
    else if (!this.#nudged) this.waits.consider(); // otherwise the handler has just got a timer without an order
  }

  #advanceReplay(replay: Replay): void {
    const expected: Entry | undefined = replay.expected({ quiet: true });
    const operation: Operation | undefined = this.state.open.get(expected?.id ?? "");
    if (!expected) this.#goLive(replay);
    else if (operation && expected.kind === Kind.END) this.#handResult(operation);
    else if (operation?.cancelled && expected.kind === Kind.ABANDON) this.hand(operation, undefined);
    // If no branch waits for the SDK, the handler may take its time.
    else if (this.state.open.size > 0) this.#awaitEntry(replay, expected);
  }

  /** Gives a strict run that has left the order its stored outcomes, and nothing else. */
  #advanceUnfit(fit: Fit): void {
    const { loose } = this.state.order;
    const abandoned: Operation | undefined = this.work.nextAbandoned();
    let ended: Operation | undefined = this.work.nextEnded();
    if (ended && !loose.has(ended.id) && this.waits.hasMissedTimer()) ended = undefined; // the timer may have come first
    // A time limit must not overtake what a slow branch has finished within it.
    const overtakes: boolean = ended !== undefined && typeOf(ended.id) === "timeout" && ended.id !== loose.keys().next().value;
    if (fit.isComplete) void this.#accept(fit);
    else if (abandoned) this.hand(abandoned, undefined);
    else if (ended && !overtakes) this.#handResult(ended);
    else if (!ended && fit.needsOnlyAQuestion()) void this.#accept(fit);
    else if (this.state.open.size > 0) this.#awaitFit(fit, ended);
  }

  #awaitFit(fit: Fit, firedLimit: Operation | undefined): void {
    const patienceMs: number = fit.patienceMs() + this.#ownTimeMs();
    if (patienceMs > 0) this.wakeIn(patienceMs);
    else if (firedLimit) this.#handResult(firedLimit);
    else this.waits.holdCall(fit.describe());
  }

  /** Lets a strict run store, show and start things. */
  async #accept(fit: Fit): Promise<void> {
    const { state } = this;
    if (fit.isTooOld) return this.waits.holdCall(fit.describe());
    if (!state.closed && fit.questions().some(({ id }) => this.waits.hasStruckOut(id))) return this.refuse(varies("a question"));
    for (const id of fit.missing()) state.log.append(forgiveness(id));
    state.fit = undefined;
    this.run.output.publish();
    const starting: Promise<void> = this.work.during(this.#startWork(fit));
    this.suspend(starting);
    await starting;
  }

  async #startWork({ restarts }: Fit): Promise<void> {
    for (const restart of restarts) await restart();
    if (!this.state.closed && this.waits.hasMissedTimer()) this.work.admit(false);
    this.work.unblock();
  }

  /** If only time limits are open, no branch waits for the SDK, and the handler may use up the shortest. */
  #ownTimeMs(): number {
    return Math.min(...[...this.state.open.values()].map(({ id, begin }) => (typeOf(id) === "timeout" ? Number(begin.durationMs) : 0)));
  }

  #awaitEntry(replay: Replay, expected: Entry): void {
    const missed: Operation | undefined = missedSleep(this.state, replay);
    const patienceMs: number = replay.patienceMs(expected, { brief: missed !== undefined }) + this.#ownTimeMs();
    if (swapTimeouts(this.state, expected)) this.nudge();
    // A sleep may become due meanwhile.
    else if (patienceMs > 0 && !replay.contradicts(expected)) this.wakeIn(Math.min(patienceMs, marginMs));
    else if (missed) this.#wakeAhead(replay, missed);
    else this.#diverge(replay, `does not repeat ${describe(expected)}`);
  }

  #wakeAhead(replay: Replay, sleep: Operation): void {
    replay.woken.set(sleep.id, { ahead: true });
    replay.restartPatience();
    sleep.result = newResult({ atMs: this.state.nowMs() });
    this.#deliver(sleep, sleep.result);
  }

  #handResult(operation: Operation): void {
    let loading: Promise<void> | undefined;
    if (!operation.result) {
      operation.result = this.state.order.results.get(operation.id) ?? newResult();
      loading = operation.result.error ? undefined : operation.action.load?.(operation.result);
    }
    if (loading === undefined) this.hand(operation, operation.result);
    else this.suspend(loading.catch((e: unknown): void => (this.state.fit || this.waits.misfit ? this.refuse(e) : this.run.turn.reject(e))));
  }

  #recordBegin(entry: Entry): void {
    const stored: Entry | undefined = isTimer(entry.id) ? this.state.order.begins.get(entry.id) : undefined;
    if (stored) Object.assign(entry, { atMs: stored.atMs, durationMs: stored.durationMs });
    this.record(entry);
  }

  #goLive({ early, woken }: Replay): void {
    const { state } = this;
    state.replay = undefined;
    this.#marked = state.order.entries.findLast(({ kind }) => kind === Kind.WRITE)?.output?.size ?? 0n;
    const recordEnd = (id: string): void => {
      if (woken.get(id)?.ahead) this.record(newEntry({ kind: Kind.END, id, result: { atMs: state.nowMs() } }));
    };
    for (const id of woken.keys()) if (!early.has(id)) recordEnd(id);
    for (const entry of early.values()) {
      this.#recordBegin(entry);
      recordEnd(entry.id);
    }
    if (this.waits.hasMissedTimer()) this.work.admit(false);
    for (const operation of state.open.values()) this.work.add(operation);
    this.nudge();
  }

  #diverge(replay: Replay, how: string): void {
    const { state } = this;
    console.warn(`aether: call ${this.run.fence.taskId} differs from its journal: the handler ${how}`);
    const id: string = replay.expected({ quiet: false })?.id ?? "";
    state.log.append(newEntry({ kind: Kind.CUT, id, label: diagnostic(how, 128), position: replay.position, atMs: state.nowMs() }));
    state.transcript.diverged = true;
    state.fit?.noteCut();
    this.#goLive(replay);
  }
}

function describe({ kind, id }: Entry): string {
  if (kind === Kind.ABANDON) return `the cancellation of "${id}"`;
  return kind === Kind.BEGIN ? `"${id}"` : "its output";
}
