import { create } from "@bufbuild/protobuf";
import type { Branch, Lifetime } from "../base/lifetime.js";
import { withPosts } from "../base/posts.js";
import { diagnostic, maxDiagnostic } from "../base/text.js";
import { inWork, WorkRun } from "../base/work.js";
import { bytesOf, bytesType, jsonType, textOf } from "../calls/content.js";
import type { WireContent } from "../calls/files.js";
import type { Part } from "../calls/part.js";
import { StepCopy } from "../calls/stepcopy.js";
import { sleep } from "../clock.js";
import { lostTurn } from "../connection/responses.js";
import { AetherError, is, messageOf, reasonOf } from "../errors.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { CallStep } from "../gen/aether/v1/application_pb.js";
import { CallStepSchema } from "../gen/aether/v1/application_pb.js";
import type { JournalError } from "../gen/aether/v1/journal_pb.js";
import { drop, isDrop, nextAttemptOf, retryAfter, steersAttempt } from "../messages/retry.js";
import { invalid } from "../options.js";
import type { StateChange } from "./changes.js";
import { seedlessStepKey, stepKey } from "./digests.js";
import type { Engine } from "./engine.js";
import type { Attached } from "./log.js";
import type { Action, Operation } from "./operation.js";
import { diverged } from "./operation.js";
import type { Result } from "./order.js";
import { Kind, newEntry, newResult, stepCodes } from "./order.js";
import { checkRename, noteOf } from "./renames.js";
import type { Step } from "./steprun.js";
import { StepRun } from "./steprun.js";
import { graceMs } from "./work.js";

export const maxBackoffMs: number = 60_000;
/** The shortest wait after a strict step's `retryAfter`, and the shortest that frees the worker. */
const minPostponeMs: number = 10;
const minSleepMs: number = 1000;

/** A step's name with its options. */
export interface StepOptions {
  /** Unique in the call. */
  name: string;
  /** The tries before the handler sees a failure; at most 100. The default is the `attempts` of `serve`. They share one key, and none starts before the last has returned. */
  attempts?: number;
  /** After this time the signal of a try aborts with CLIENT_TIMEOUT. The last try then fails at once. */
  timeoutMs?: number;
  /** About the time before the second try; default 500. It doubles, up to a minute. */
  backoffMs?: number;
}

/** The options of a step whose result is more than JSON. */
export interface TypedStepOptions<S, R> extends StepOptions {
  /** Converts the stored result, alike in each run. For example, it is the `parse` of a zod schema. */
  parse: (stored: S) => R;
}

export type AnyStepOptions = StepOptions & Partial<TypedStepOptions<never, unknown>>;

type Encoded = Omit<WireContent, "files">;

/** Runs the function of a step, with its retries, and stores its result. */
export class StepAction implements Action {
  readonly hasEffect: boolean = true;
  value: unknown;
  /** What the function has thrown in this run. */
  #thrown: { error: unknown } | undefined;
  #tries: number = 0;
  #startedAt: number = 0;

  constructor(
    private readonly engine: Engine,
    private readonly options: AnyStepOptions,
    private readonly work: (step: Step) => unknown,
    private readonly patience: Lifetime,
  ) {}

  async load({ data: note }: Result): Promise<void> {
    await this.#restore(await this.engine.state.log.takeStep(this.options.name), note);
  }

  async restoreUnordered(): Promise<Result> {
    const stored: CallStep = await this.engine.state.log.takeStep(this.options.name);
    if (stored.failed) return newResult({ failed: true, error: { code: stepCodes.failed, message: `Error: ${textOf("", stored.data)}` } });
    await this.engine.work.during(this.#restore(stored));
    return newResult();
  }

  /** Returns the error that the handler gets. In a replay, a stand-in replaces what the function has thrown. */
  errorOf({ code, message, retryAfterMs, details }: JournalError): unknown {
    if (code === stepCodes.retryAfter) return this.#thrown?.error ?? retryAfter(new Error(message), Number(retryAfterMs));
    if (code === stepCodes.drop) {
      const dropped: Error = drop(new Error(message));
      // A drop that the step had wrapped is wrapped again, so that `tasks.hide_errors` still hides its text.
      return this.#thrown?.error ?? (details["chosen"] === "false" ? new Error(message, { cause: dropped }) : dropped);
    }
    const { name } = this.options;
    const [, type = "Error", reason = message] = /^([^\s:]+): (.*)$/s.exec(message) ?? [];
    const cause: unknown = this.#thrown ? this.#thrown.error : Object.assign(new Error(reason), { name: type });
    return new AetherError(stepCodes.failed, `the step "${name}" failed: ${reason}`, { details: { step: name, reason, type }, cause });
  }

  async perform(signal: AbortSignal, operation: Operation): Promise<Result> {
    const { work } = this.engine;
    const { run, clock, seed, order } = this.engine.state;
    const { name, backoffMs = 500 } = this.options;
    const attempts: number = this.options.attempts ?? (order.strict ? run.mode.attempts : undefined) ?? 1;
    const key: string = seed ? stepKey(seed, name) : seedlessStepKey(run.fence.taskId, name);
    this.#startedAt = clock.now();
    const earlier = order.tries.get(operation.id);
    if (earlier) {
      this.#tries = earlier.position;
      const leftMs: number = Math.max(Number(earlier.atMs - this.engine.state.nowMs()), 0);
      if (earlier.label !== stepCodes.retryAfter) await work.rest(operation, leftMs, signal);
      else if (leftMs > 0) await work.postpone(operation, { dueMs: earlier.atMs, sleeps: leftMs >= minSleepMs }, signal);
    }
    for (;;) {
      await run.turn.confirm();
      if (work.delayedTimer) await work.delayedTimer.promise;
      signal.throwIfAborted();
      const isLast: boolean = ++this.#tries >= attempts;
      const scope: Branch = run.life.branch(signal);
      const step: StepRun = new StepRun(run.output, name, key, scope.signal, (): boolean => this.engine.state.ordered && this.engine.state.over);
      if (this.engine.state.ordered) run.output.copies.set(name, new StepCopy(run.host.rpc.maxPayload));
      const tried = await this.#try(step, scope, operation, isLast).then((value) => ({ value }), (error: unknown) => ({ error }));
      const copy: StepCopy | undefined = run.output.copies.get(name);
      run.output.copies.delete(name);
      if ("value" in tried) {
        const storing: Promise<Result> = this.#storeValue(operation, step, tried.value, copy);
        step.storing = storing;
        return storing;
      }
      scope.done();
      await this.#discard(step);
      signal.throwIfAborted();
      const { dropped, delayMs } = nextAttemptOf(tried.error);
      if (!step.mayRetry && !dropped) return this.#storeFailure(operation, stepCodes.failed, tried.error);
      if (order.strict && codeOf(tried.error) === stepCodes.retryAfter) {
        await this.#postpone(operation, Math.max(delayMs || Math.ceil(backoffMs), minPostponeMs), signal);
        continue;
      }
      if (isLast || dropped || delayMs > maxBackoffMs) return this.#storeFailure(operation, codeOf(tried.error), tried.error);
      console.warn(`aether: try ${this.#tries} of the step "${name}" of call ${run.fence.taskId} failed; retrying: ${reasonOf(tried.error)}`);
      const longestMs: number = Math.min(backoffMs * 2 ** (this.#tries - 1), maxBackoffMs);
      const pauseMs: number = Math.ceil(Math.max((longestMs * (1 + clock.random())) / 2, delayMs));
      await this.#storeTry(operation, pauseMs);
      await work.rest(operation, pauseMs, signal);
    }
  }

  /** Follows a strict step's `retryAfter`, which costs no try. */
  async #postpone(operation: Operation, delayMs: number, signal: AbortSignal): Promise<void> {
    const sleeps: boolean = delayMs >= minSleepMs;
    const dueMs: bigint = this.engine.state.nowMs() + BigInt(delayMs);
    this.#tries--;
    if (sleeps) await this.#storeTry(operation, delayMs, stepCodes.retryAfter);
    await this.engine.work.postpone(operation, { dueMs, sleeps }, signal);
  }

  async #storeTry({ id }: Operation, pauseMs: number, label: string = ""): Promise<void> {
    const { state } = this.engine;
    if (!state.ordered) return;
    state.log.append(newEntry({ kind: Kind.TRY, id, label, position: this.#tries, atMs: state.nowMs() + BigInt(pauseMs) }));
    await state.log.flush();
  }

  /** Waits for the function, unless the step must end without it. */
  async #try(step: StepRun, scope: Branch, { cancellation }: Operation, isLast: boolean): Promise<unknown> {
    const { work } = this.engine;
    const { clock } = this.engine.state;
    const { timeoutMs } = this.options;
    const leftBehind: Deferred<never> = deferred();
    const waiting: Branch = this.patience.branch();
    const grace = (): Promise<void> => work.overrun(sleep(clock, graceMs, waiting.signal));
    const abandoned = (): void => void grace().then(() => leftBehind.reject(step.signal.reason));
    const expire = (): void => {
      scope.abort(new AetherError("CLIENT_TIMEOUT", `the try took more than ${timeoutMs} ms`));
      if (!isLast) return;
      leftBehind.reject(step.signal.reason);
      void work.during(grace());
    };
    const clearTimer = timeoutMs === undefined ? undefined : clock.after(timeoutMs, expire);
    cancellation.signal.addEventListener("abort", abandoned);
    const running: Promise<unknown> = this.#invoke(step);
    const result: Promise<unknown> = Promise.race([running, leftBehind.promise]);
    void Promise.allSettled([running]).then((): void => {
      clearTimer?.();
      cancellation.signal.removeEventListener("abort", abandoned);
      waiting.abort(null);
      waiting.done();
    });
    return result;
  }

  async #invoke(step: StepRun): Promise<unknown> {
    const { engine: { run }, work } = this;
    run.runningSteps++;
    try {
      const asWork = (): unknown => inWork(new WorkRun(step.key, undefined, run.work), (): unknown => work(step));
      const value: unknown = await run.host.context.run({ run, step }, (): unknown => withPosts(run.host.loosePosts, asWork));
      if (step.refused) throw step.signal.reason;
      if (run.output.incomplete(step.name)) throw invalid("the output ends inside a surrogate pair");
      return value;
    } finally {
      step.ended = true;
      run.runningSteps--;
    }
  }

  /** Withdraws the output and the changes of the state that a try has made. */
  async #discard(step: StepRun): Promise<void> {
    const { changes } = this.engine;
    const { run, over } = this.engine.state;
    if (over) return; // a step that still succeeds may have built on the changes
    changes.drop(step);
    if (step.wrote) await run.output.withdraw({ step: step.name });
  }

  async #storeValue(operation: Operation, step: StepRun, value: unknown, copy: StepCopy | undefined): Promise<Result> {
    const { changes } = this.engine;
    const { run, seed, log } = this.engine.state;
    let content: WireContent | undefined;
    let note: Uint8Array = new Uint8Array();
    let committed: { state: StateChange[]; included: Uint8Array } | undefined;
    const keepIfLate = (): void => {
      if (!content || !copy || !step.isLate()) return;
      const events: Part[] = copy.parts();
      const { state, included } = committed ?? changes.commit(step);
      const result: Result = newResult({ data: note, wrote: events.length > 0, atMs: this.engine.state.nowMs(), included });
      log.late.push({ id: operation.id, result, step: this.#stepOf(content, false), state, events });
    };
    try {
      const encoded: Encoded = encode(value);
      this.value = await this.#decode(encoded);
      if (this.options.parse && encoded.mediaType === jsonType && this.engine.state.order.strict) note = noteOf(textOf("", encoded.data), this.value);
      operation.endedMs = this.engine.state.nowMs(); // a time limit also covers `parse`
      content = { ...encoded, files: [] };
      content = await run.output.files.spill(encoded, { taskId: run.fence.taskId, signal: run.life.signal, patient: true });
    } catch (error) {
      keepIfLate();
      run.life.signal.throwIfAborted();
      await this.#discard(step);
      return this.#storeFailure(operation, stepCodes.unstorable, error);
    }
    const result: Result = newResult({ data: note, size: BigInt(content.data.length) });
    const store = async (events: Part[]): Promise<void> => {
      committed = changes.commit(step);
      result.wrote = run.output.writers.has(step.name);
      if (this.engine.state.ordered) result.included = committed.included;
      await this.#store(operation, result, content, { events, state: committed.state });
    };
    try {
      if (step.withholdsOutput) await step.releaseOutput();
      if (step.wrote && !seed) await run.output.flush();
      await (step.wrote && seed ? run.output.flushWith(store) : store([]));
      return result;
    } catch (error) {
      if (lostTurn(error)) run.turn.reject(error);
      if (is(error, AetherError) && error.code === "ERR_QUOTA_EXCEEDED") run.turn.lostResult = true;
      keepIfLate();
      await this.#discard(step);
      throw error;
    } finally {
      changes.drop(step);
    }
  }

  #storeFailure(operation: Operation, code: string, error: unknown): Promise<Result> {
    const { run, ordered } = this.engine.state;
    const reason: string = diagnostic(reasonOf(error), Math.min(maxDiagnostic, run.host.rpc.maxPayload));
    this.#thrown = { error };
    if (code === stepCodes.retryAfter || code === stepCodes.drop) {
      const details: Record<string, string> = code === stepCodes.drop && !isDrop(error) ? { chosen: "false" } : {};
      return this.#store(operation, newResult({ failed: true, error: { code, message: reason, details, retryAfterMs: BigInt(nextAttemptOf(error).delayMs) } }), undefined);
    }
    // Only the order stores the type, and each run must see the same.
    const message: string = `${ordered ? typeName(error) : "Error"}: ${reason}`;
    return this.#store(operation, newResult({ failed: true, error: { code, message } }), { mediaType: "", data: new TextEncoder().encode(reason), files: [] });
  }

  #stepOf(content: WireContent, failed: boolean): CallStep {
    const durationMs: bigint = BigInt(Math.ceil(this.engine.state.clock.now() - this.#startedAt));
    return create(CallStepSchema, { ...content, name: this.options.name, failed, tries: this.#tries, durationMs });
  }

  async #store(operation: Operation, result: Result, content: WireContent | undefined, attached: Attached = {}): Promise<Result> {
    const { log, ordered, seed } = this.engine.state;
    const step: CallStep | undefined = content && this.#stepOf(content, result.failed);
    operation.endedMs ??= this.engine.state.nowMs();
    result.atMs = operation.endedMs;
    if (ordered || (seed && step)) {
      log.append(newEntry({ kind: Kind.RESULT, id: operation.id, result }), { ...attached, step });
      await log.flush();
    } else {
      await log.saveSeparately({ ...attached, step });
    }
    return result;
  }

  async #restore(stored: CallStep, note: Uint8Array = new Uint8Array()): Promise<void> {
    const content: Encoded = await this.engine.run.fetch(stored);
    try {
      this.value = await this.#decode(content);
      const { parse } = this.options;
      if (parse && content.mediaType === jsonType) await checkRename(textOf("", content.data), this.value, note, parse);
    } catch (e) {
      const error: AetherError = diverged(`the result of the step "${stored.name}" no longer fits its type: ${messageOf(e)}`);
      this.engine.refuse(error);
      throw error;
    }
  }

  /** Python's typed results have a media type that ends in +json. */
  #decode({ mediaType, data }: Encoded): unknown {
    const { parse } = this.options;
    const stored: unknown = /[/+]json(;|$)/.test(mediaType) ? JSON.parse(textOf("", data)) : data;
    return parse ? parse(stored as never) : stored;
  }
}

function encode(value: unknown): Encoded {
  if (value instanceof Uint8Array) return { mediaType: bytesType, data: bytesOf("the result", value) };
  const json: string | undefined = JSON.stringify(value ?? null, rejectCollections);
  if (json === undefined) throw invalid("the result is neither a JSON value nor a Uint8Array");
  return { mediaType: jsonType, data: bytesOf("the result", json) };
}

/** JSON would store a Map or a Set as an empty object. A replacer gets the result of `toJSON`. */
function rejectCollections(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) throw invalid("the result has a Map or a Set; return an object or an array instead, or nothing");
  return value;
}

function codeOf(error: unknown): string {
  if (!steersAttempt(error)) return stepCodes.failed;
  return nextAttemptOf(error).dropped ? stepCodes.drop : stepCodes.retryAfter;
}

/** Returns an error's own name, or else that of its class. */
function typeName(error: unknown): string {
  try {
    const names: string[] = error instanceof Error ? [error.name, error.constructor.name] : [];
    return names.find((name) => name !== "Error" && /^[\w$.]{1,128}$/.test(name)) ?? "Error";
  } catch {
    return "Error"; // a getter or a proxy of the program has thrown
  }
}
