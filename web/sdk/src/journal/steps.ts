import * as known from "../base/known.js";
import { Lifetime, never } from "../base/lifetime.js";
import { checkLabel } from "../calls/output.js";
import type { Operation as TaskOperation } from "../calls/rpc.js";
import { AetherError } from "../errors.js";
import type { JournalError } from "../gen/aether/v1/journal_pb.js";
import type { CallAssignment } from "../gen/aether/v1/task_pb.js";
import { causesOf, nextAttemptOf } from "../messages/retry.js";
import { invalid, milliseconds } from "../options.js";
import type { Engine } from "./engine.js";
import { Operation } from "./operation.js";
import type { Result } from "./order.js";
import { Kind, nameOf, newEntry, stepCodes, typeOf } from "./order.js";
import type { AnyStepOptions, StepOptions, TypedStepOptions } from "./stepaction.js";
import { maxBackoffMs, StepAction } from "./stepaction.js";
import type { Step } from "./steprun.js";
import { hibernation } from "./waits.js";

export type { AnyStepOptions, Step, StepOptions, TypedStepOptions };

/** In a call of version 0: how often a step's `retryAfter` makes the call sleep, before it costs an attempt. */
const maxRepeats: number = 10;

type Json<T> = T extends { toJSON(): infer J } ? J : T extends object ? { [K in keyof T]: Json<T[K]> } : T;

/** The result of a step after it was stored: a Uint8Array, or the value after `JSON.stringify` and `JSON.parse`. */
export type Stored<T> = T extends Uint8Array ? Uint8Array : T extends void ? null : Json<T>;

/** The steps of one run. */
export class Steps {
  /** Ends when the handler has returned. The call then does not wait for the functions that have exceeded a time limit. */
  readonly patience: Lifetime = new Lifetime();
  readonly #used = new Set<string>();
  #counted: Set<string> | undefined;
  /** The errors that the handler has got. */
  readonly #thrown = new Map<unknown, { id: string; stored: JournalError }>();

  constructor(private readonly engine: Engine) {}

  async step(named: string | AnyStepOptions, work: (step: Step) => unknown): Promise<unknown> {
    const { engine } = this;
    const options: AnyStepOptions = checked(typeof named === "object" ? { ...named } : { name: named });
    const { name } = options;
    if (typeof work !== "function") throw invalid(`the step "${name}" has no function`);
    if (engine.state.closed || engine.run.released) return never();
    engine.run.life.signal.throwIfAborted();
    this.#claim(name);
    const action: StepAction = new StepAction(engine, options, work, this.patience);
    const operation: Operation = new Operation(engine.numbers.takeNext(`step:${name}`), action);
    if (engine.state.order.results.get(operation.id)?.wrote) engine.state.transcript.reachStep(name);
    const { error: stored }: Result = await (!engine.state.ordered && engine.state.log.steps.has(name) ? action.restoreUnordered() : engine.execute(operation));
    if (!stored) return action.value;
    if (!Object.values<string>(stepCodes).includes(stored.code)) operation.throwIfRejected();
    if (stored.code === stepCodes.retryAfter) this.#used.delete(name); // the handler may wait, and try the step again
    const error: unknown = action.errorOf(stored);
    this.#thrown.set(error, { id: operation.id, stored });
    throw error;
  }

  /** Whether a handler has failed at a result that no attempt could store. */
  isFinal(error: unknown): boolean {
    return this.#causes(error).some(({ stored }) => stored.code === stepCodes.unstorable);
  }

  /** Returns the ids of the steps whose failure is an error, or one of its causes. */
  failedWithin(error: unknown): string[] {
    return this.#causes(error).map(({ id }) => id);
  }

  /** Whether a handler has thrown the failure of a step in an earlier attempt. */
  isReplayed(error: unknown): boolean {
    return this.#causes(error).some(({ id }) => this.engine.state.order.inherited.has(id));
  }

  /** Returns the sleep before a step runs again, if its `retryAfter` has left the handler. */
  async repeat(error: unknown): Promise<TaskOperation | undefined> {
    const { state } = this.engine;
    const [causes, next] = [this.#causes(error), nextAttemptOf(error)];
    const first: string | undefined = state.order.tail().find((entry) => causes.some(({ id }) => id === entry.id))?.id;
    if (!first || state.order.strict || state.replay || state.over || next.dropped || causes.some(({ stored }) => stored.code !== stepCodes.retryAfter)) return undefined;
    if ((state.order.repeats.get(first) ?? 0) >= maxRepeats) return undefined;
    state.log.append(newEntry({ kind: Kind.RETRY, id: first, atMs: state.nowMs() }));
    await state.log.flush();
    state.log.remember();
    return hibernation(BigInt(Math.max(next.delayMs, ...causes.map(({ stored }) => Number(stored.retryAfterMs)))));
  }

  #causes(error: unknown): { id: string; stored: JournalError }[] {
    return causesOf(error).flatMap((cause) => this.#thrown.get(cause) ?? []);
  }

  #claim(name: string): void {
    const { order, log, run } = this.engine.state;
    const { maxSteps } = run.assignment.call as CallAssignment;
    if (this.#used.has(name)) throw invalid(`the call already has a step "${name}"; in a loop, put the item's id into the name`);
    this.#counted ??= new Set([...order.results.keys()].filter((id) => typeOf(id) === "step").map(nameOf).concat([...log.steps.keys()]));
    // The gateway would reject the result only after the side effect.
    if (this.#counted.size >= maxSteps && !this.#counted.has(name)) throw new AetherError("ERR_CALL_LIMIT", `a call has at most ${maxSteps} steps`);
    this.#used.add(name);
    this.#counted.add(name);
  }
}

function checked(options: AnyStepOptions): AnyStepOptions {
  known.check(options, { name: 0, attempts: 0, timeoutMs: 0, backoffMs: 0, parse: 0 });
  const { name, attempts = 1, timeoutMs, backoffMs = 0, parse } = options;
  checkLabel("the step's name", name);
  if (name === "") throw invalid("the step's name is empty");
  if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 100)) throw invalid("attempts must be 1 to 100");
  if (timeoutMs !== undefined) milliseconds("timeoutMs", timeoutMs);
  if (!(typeof backoffMs === "number" && backoffMs >= 0 && backoffMs <= maxBackoffMs)) throw invalid(`backoffMs must be 0 to ${maxBackoffMs}`);
  if (parse !== undefined && typeof parse !== "function") throw invalid("parse is not a function");
  return options;
}
