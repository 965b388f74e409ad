import type { CallOptions } from "./calls.js";
import type { AsyncStorage } from "./context.js";
import { AetherError } from "./errors.js";
import type { Deferred } from "./events.js";
import { deferred } from "./events.js";
import { appsExtension } from "./extensions.js";
import type { Feeds } from "./feeds.js";
import type { WireContent } from "./files.js";
import type { TaskAssignment } from "./gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, WaitReason } from "./gen/aether/v1/task_pb.js";
import { Journal } from "./journal.js";
import { Lifetime } from "./lifetime.js";
import { invalid } from "./options.js";
import { Output } from "./output.js";
import type { ResponseKind, ResponseOf } from "./responses.js";
import type { Operation, Rpc } from "./rpc.js";
import type { StepRun } from "./steps.js";
import type { Frame } from "./uplink.js";

/** The parts of a session that its handlers use. */
export interface Host {
  rpc: Rpc;
  feeds: Feeds;
  context: AsyncStorage;
}

/** How a handler has ended. It has neither field if the handler returned. */
export interface Outcome {
  thrown?: { error: unknown };
  /** The operation that releases the worker. */
  release?: Operation;
}

/** One wait of the handler for a child. */
export interface ChildRead {
  childId: string;
  /** It has a signal of its own, which may be a timeout. */
  timed: boolean;
}

/** A promise that never settles. The garbage collector removes it together with the code that awaits it. */
export function never(): Promise<never> {
  return new Promise((): void => undefined);
}

/**
 * One run of a handler.
 *
 * A release starts no further step, waits for the running ones, and then aborts the handler's signal. The operations
 * of a released handler never settle. A rejection would let a `catch` continue past a question that has no reply.
 */
export class Run {
  readonly output: Output;
  /** Identifies the turn in a request. */
  readonly fence: { taskId: string; turn: bigint };
  /** Only a resumable run has one. */
  readonly journal: Journal | undefined;
  /** The handler's reads of children outside steps. */
  readonly reading = new Set<ChildRead>();
  /** The worker has given up the handler. */
  released: boolean = false;
  /** The handler has ended, or was released. */
  over: boolean = false;
  readonly life: Lifetime = new Lifetime();
  readonly #steps = new Set<Promise<unknown>>(); // the running ones
  readonly #left: Deferred<Outcome> | undefined;
  #release: Operation | undefined;
  #returned: boolean = false;

  /** `resumable` is the option of `serve`. The call itself is not resumable if a plain handler has begun it. */
  constructor(
    readonly host: Host,
    readonly assignment: TaskAssignment,
    readonly resumable: boolean,
    /** Rejects if the turn has ended. Await it before code that may have a side effect. */
    readonly confirm: () => Promise<void>,
  ) {
    this.fence = { taskId: assignment.taskId, turn: assignment.turn };
    this.output = new Output(host.rpc, assignment.taskId, assignment.turn);
    if (resumable && assignment.call?.resumable) {
      this.journal = new Journal();
      this.#left = deferred();
    }
  }

  /** No further step, question or sleep may begin. */
  get stopping(): boolean {
    return this.#release !== undefined || this.#returned;
  }

  /** The step to which the running code belongs. It may have ended. */
  get step(): StepRun | undefined {
    const place = this.host.context.getStore();
    return place?.run === this ? place.step : undefined;
  }

  /** Steps run, and the runtime cannot tell whether the running code belongs to one. */
  get ambiguous(): boolean {
    return this.#steps.size > 0 && this.host.context.getStore()?.run !== this;
  }

  /** Throws if the running code belongs to a running step. */
  outsideStep(what: string): void {
    const { step } = this;
    if (step && !step.ended) throw invalid(`${what} cannot be used inside the step "${step.name}"`);
  }

  /** Returns the journal, or throws if `what` cannot be used here. */
  durable(what: string): Journal {
    if (!this.resumable) throw invalid(`${what} needs the option resumable of serve`);
    if (!this.journal) throw invalid(`${what} cannot be used, because a handler that is not resumable has begun this call`);
    this.outsideStep(what);
    return this.journal;
  }

  /** Runs a handler until it ends or is released, and then waits for its running steps. */
  async execute(handler: () => Promise<void>): Promise<Outcome> {
    const ended: Promise<Outcome> = this.#replay(handler).then(
      (): Outcome => ({}),
      (error: unknown): Outcome => ({ thrown: { error } }),
    );
    const outcome: Outcome = await (this.#left ? Promise.race([ended, this.#left.promise]) : ended);
    this.#returned = true;
    if (this.#steps.size > 0) await Promise.allSettled(this.#steps);
    // A handler that returns after it has asked has not waited for the reply.
    const release: Operation | undefined = outcome.thrown ? undefined : this.#release;
    if (release) {
      this.released = true;
      this.interrupt(new AetherError("CLIENT_RELEASED", "the worker has released the call, which continues in a new run of the handler"));
    }
    this.over = true;
    return release ? { release } : outcome;
  }

  async #replay(handler: () => Promise<void>): Promise<void> {
    if (this.journal && this.assignment.call?.replay) {
      await this.journal.read(this);
      this.output.skip(this.journal.written);
    }
    if (!this.stopping) await this.host.context.run({ run: this }, handler);
  }

  /** Counts a step as running until `work` settles. */
  async track<T>(work: Promise<T>): Promise<T> {
    this.#steps.add(work);
    try {
      return await work;
    } finally {
      this.#steps.delete(work);
    }
  }

  /** Ends the turn of a resumable run with an operation, once no step runs. The first release counts. */
  release(operation: Operation): void {
    if (!this.#left || this.stopping) return;
    this.#release = operation;
    // The timer lets the handler fail with the error of its last step.
    void Promise.allSettled(this.#steps).then((): unknown => setTimeout((): void => this.#left?.resolve({}), 0));
  }

  /** Releases the worker if the handler waits for children. That would lose a timeout, so a handler with one leaves only in a deadlock. */
  releaseSlot(deadlock: boolean): void {
    const reads: ChildRead[] = [...this.reading];
    if (!deadlock && reads.some((read: ChildRead): boolean => read.timed)) return;
    const dependsOn: string[] = [...new Set(reads.map((read: ChildRead): string => read.childId))];
    if (dependsOn.length > 0) this.release({ op: Op.WAIT_FOR, waitSpec: { reason: WaitReason.DEPENDENCY, wakeOnAny: true, dependsOn } });
  }

  /** Rejects further output, and aborts the handler's signal. */
  interrupt(reason: unknown): void {
    this.output.close(reason);
    this.life.abort(reason);
  }

  /** Runs an operation of the handler. Its signal aborts with the handler's, or with `signal`. */
  async guard<T>(work: (signal: AbortSignal) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const branch = this.life.branch(signal);
    try {
      branch.signal.throwIfAborted();
      return await work(branch.signal);
    } catch (e) {
      if (this.released) await never();
      throw e;
    } finally {
      branch.done();
    }
  }

  /** Completes content that has travelled as a file. */
  fetch<T extends WireContent>(content: T): T | Promise<T> {
    return content.files.length === 0 ? content : this.guard((signal: AbortSignal) => this.output.files.fetch(content, { signal, patient: true }));
  }

  /** Sends a request of urn:aether:apps. Without `timeoutMs` it retries as long as the handler may run. */
  request<K extends ResponseKind>(frame: Frame, response: K, o: CallOptions = {}): Promise<ResponseOf<K>> {
    const patient: boolean = o.timeoutMs === undefined;
    return this.guard((signal: AbortSignal) => this.host.rpc.request(frame, response, { ...o, signal, patient, extension: appsExtension }), o.signal);
  }
}
