import { ActivityWriter } from "./activity.js";
import { bytesOf, bytesType, decodeValue, jsonType } from "./content.js";
import { AetherError, reasonOf } from "./errors.js";
import type { Attachment, FileOptions, WireContent } from "./files.js";
import type { CallStep } from "./gen/aether/v1/application_pb.js";
import type { Journal } from "./journal.js";
import { digest } from "./journal.js";
import { invalid } from "./options.js";
import { checkLabel } from "./output.js";
import { steersAttempt } from "./retry.js";
import type { Run } from "./run.js";
import { never } from "./run.js";
import { diagnostic, maxDiagnostic } from "./text.js";

/** The gateway's limit of steps in a call. */
const maxSteps: number = 1000;

/** A running step, as its function sees it. */
export interface Step extends ActivityWriter {
  /** An idempotency key for other systems. It is the same in every run of this step, also in a new attempt. */
  readonly key: string;
  /** The handler's signal. A release does not abort it while the step runs. */
  readonly signal: AbortSignal;
  /** As `call.write`. The output is valid only if the step's result is stored. */
  write(text: string, options?: { name?: string }): Promise<void>;
  /** As `call.writeFile`. */
  writeFile(file: Attachment, options?: FileOptions): Promise<void>;
  /** As `call.writeData`. */
  writeData(mediaType: string, data: Uint8Array | string, options?: { name?: string }): Promise<void>;
}

type Json<T> = T extends { toJSON(): infer J } ? J : T extends object ? { [K in keyof T]: Json<T[K]> } : T;

/** The result of a step after it was stored: a Uint8Array, or the value after `JSON.stringify` and `JSON.parse`. */
export type Stored<T> = T extends Uint8Array ? Uint8Array : T extends void ? null : Json<T>;

type Result = Pick<CallStep, "mediaType" | "data" | "failed">;

/** One run of a step's function. */
export class StepRun extends ActivityWriter implements Step {
  ended: boolean = false;
  wrote: boolean = false;
  readonly signal: AbortSignal;
  readonly #run: Run;

  constructor(
    run: Run,
    readonly name: string,
    readonly key: string,
  ) {
    super();
    this.#run = run;
    this.signal = run.life.signal;
  }

  readonly write = (text: string, options: { name?: string } = {}): Promise<void> => this.#run.output.text(options.name ?? "", text, this.#writer());

  readonly writeData = (mediaType: string, data: Uint8Array | string, options: { name?: string } = {}): Promise<void> =>
    this.#run.output.data(options.name ?? "", mediaType, data, this.#writer());

  readonly writeFile = (file: Attachment, options: FileOptions = {}): Promise<void> => this.#run.output.file(file, options, this.#writer());

  #writer(): string {
    if (this.ended) throw invalid(`the step "${this.name}" has ended, and cannot write`);
    this.wrote = true;
    return this.name;
  }
}

/** The steps of one run. */
export class Steps {
  readonly #used = new Set<string>();
  #added: number = 0; // the used names that the journal lacks

  constructor(private readonly run: Run) {}

  async step(name: string, work: (step: Step) => unknown): Promise<unknown> {
    const journal: Journal = this.run.durable("step");
    checkLabel("the step's name", name);
    if (name === "") throw invalid("the step's name is empty");
    if (typeof work !== "function") throw invalid(`the step "${name}" has no function`);
    if (this.run.stopping) return never();
    this.run.life.signal.throwIfAborted();
    if (this.#used.has(name)) throw invalid(`the call already has a step "${name}"; in a loop, put an index into the name`);
    this.#used.add(name);
    const stored: CallStep | undefined = journal.steps.get(name);
    if (stored) return resultOf(name, await this.run.fetch(stored));
    // The gateway would reject the result only after the side effect.
    if (journal.steps.size + ++this.#added > maxSteps) throw new AetherError("ERR_CALL_LIMIT", `a call has at most ${maxSteps} steps`);
    return this.run.track(this.#execute(name, work));
  }

  async #execute(name: string, work: (step: Step) => unknown): Promise<unknown> {
    const { run } = this;
    const { maxPayload, maxContent } = run.host.rpc;
    const step: StepRun = new StepRun(run, name, await digest(`${run.fence.taskId}/${name}`));
    await run.confirm();
    let result: Result;
    let cause: unknown;
    let spilled: WireContent | undefined;
    try {
      try {
        step.signal.throwIfAborted();
        result = encodeResult(await run.host.context.run({ run, step }, (): unknown => work(step)), maxContent);
        if (run.output.incomplete(name)) throw invalid("the output ends inside a surrogate pair");
        spilled = await run.output.files.spill(result, { taskId: run.fence.taskId, signal: step.signal, patient: true });
      } catch (e) {
        if (step.signal.aborted || steersAttempt(e)) throw e;
        cause = e;
        result = { mediaType: "", data: new TextEncoder().encode(diagnostic(reasonOf(e), Math.min(maxDiagnostic, maxPayload))), failed: true };
      } finally {
        step.ended = true;
      }
      if (step.wrote) await run.output.flush();
      await run.request({ case: "saveStep", value: { ...run.fence, offset: run.output.offset, step: { name, ...result, ...spilled } } }, "callDone");
    } catch (e) {
      if (step.wrote && !step.signal.aborted) await run.output.withdraw({ step: name });
      throw e;
    }
    return resultOf(name, result, cause);
  }
}

function encodeResult(value: unknown, limit: number): Result {
  if (value instanceof Uint8Array) return { mediaType: bytesType, data: bytesOf("the result", value, limit), failed: false };
  const json: string | undefined = JSON.stringify(value ?? null);
  if (json === undefined) throw invalid("the result is neither a JSON value nor a Uint8Array");
  return { mediaType: jsonType, data: bytesOf("the result", json, limit), failed: false };
}

function resultOf(name: string, { mediaType, data, failed }: Result, cause?: unknown): unknown {
  if (!failed) return decodeValue(mediaType, data);
  const reason: string = new TextDecoder().decode(data);
  throw new AetherError("CLIENT_STEP_FAILED", `the step "${name}" failed: ${reason}`, { details: { step: name, reason }, cause });
}
