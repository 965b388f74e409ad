import * as known from "../base/known.js";
import { ActivityWriter } from "../calls/activity.js";
import type { Attachment, FileOptions } from "../calls/files.js";
import type { Output } from "../calls/output.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import { invalid } from "../options.js";

/** A running step, as its function sees it. */
export interface Step extends ActivityWriter {
  /** An idempotency key for other systems. It is the same in every run of this step, also in a new attempt. */
  readonly key: string;
  /** Aborts with the handler's signal, and at a time limit. Writes then fail. A release does not abort it while the step runs. */
  readonly signal: AbortSignal;
  /** Appends text to the main output, or to a named one. A step's output is valid only if its result is stored. */
  write(text: string, options?: { name?: string }): Promise<void>;
  /** Adds a file to the output. A StoredFile is not copied. */
  writeFile(file: Attachment, options?: FileOptions): Promise<void>;
  /** Adds a whole part to the output, such as JSON or an image. */
  writeData(mediaType: string, data: Uint8Array | string, options?: { name?: string }): Promise<void>;
}

/** One try of a step's function. */
export class StepRun extends ActivityWriter implements Step {
  /** The function has returned or thrown. */
  ended: boolean = false;
  /** Settles when the value that it has returned is stored or discarded. */
  storing: Promise<unknown> | undefined;
  wrote: boolean = false;
  /** It has written after its signal aborted, so its output or its state is incomplete. */
  refused: boolean = false;
  /** False once it has used a key of the state that another step owns. */
  mayRetry: boolean = true;
  /** The keys of its `call.send`. */
  readonly sent: Set<string> = new Set();
  /** How often its `call.schedule` has used each name. */
  readonly scheduled: Map<string, number> = new Map();
  readonly #output: Output;
  #withheld: (() => Promise<void>)[] | undefined;

  constructor(
    output: Output,
    readonly name: string,
    readonly key: string,
    readonly signal: AbortSignal,
    /** Whether the call has ended, and may still take the step's result. Its writes then fail, but count if it succeeds. */
    readonly isLate: () => boolean,
  ) {
    super();
    this.#output = output;
  }

  readonly write = (text: string, options: { name?: string } = {}): Promise<void> => {
    known.check(options, known.outputOptions);
    return this.#write(() => this.#output.text(options.name ?? "", text, this.name));
  };

  readonly writeData = (mediaType: string, data: Uint8Array | string, options: { name?: string } = {}): Promise<void> => {
    known.check(options, known.outputOptions);
    return this.#write(() => this.#output.data(options.name ?? "", mediaType, data, this.name));
  };

  readonly writeFile = (file: Attachment, options: FileOptions = {}): Promise<void> => {
    known.check(options, known.fileOptions);
    return this.#write(() => this.#output.file(file, options, this.name));
  };

  /** Keeps further writes for the request that stores the step, so a reader sees them only if it is stored. */
  withholdOutput(): void {
    this.#withheld ??= [];
  }

  /** Buffers the withheld writes, in the pass in which the step is stored. */
  async releaseOutput(): Promise<void> {
    for (const write of this.#withheld?.splice(0) ?? []) await write();
  }

  get withholdsOutput(): boolean {
    return this.#withheld !== undefined;
  }

  /** Rejects a write. A program need not await one, so the rejection may go unheard. */
  refuse(): Promise<void> {
    const refusal: Deferred<void> = deferred();
    this.refused ||= !this.isLate();
    refusal.reject(this.signal.reason);
    return refusal.promise;
  }

  #write(write: () => Promise<void>): Promise<void> {
    if (this.ended) throw invalid(`the step "${this.name}" has ended, and cannot write`);
    if (this.signal.aborted && !this.isLate()) return this.refuse();
    this.wrote = true;
    if (!this.#withheld) return write();
    this.#withheld.push(write);
    return Promise.resolve();
  }
}
