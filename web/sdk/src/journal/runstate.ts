import type { AsyncStorage, Place } from "../base/context.js";
import type { PostSet } from "../base/posts.js";
import { Lifetime, never } from "../base/lifetime.js";
import { WorkRun } from "../base/work.js";
import type { Feeds } from "../calls/feeds.js";
import type { WireContent } from "../calls/files.js";
import { Output } from "../calls/output.js";
import type { Operation, Rpc, RpcOptions } from "../calls/rpc.js";
import type { ResponseKind, ResponseOf } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { TaskAssignment } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import type { Receipt, SendOptions } from "../send.js";
import type { Frame } from "../uplink.js";
import type { JournalCache } from "./cache.js";
import type { StepRun } from "./steprun.js";

/** The parts of a session that its handlers use. */
export interface Host {
  rpc: Rpc;
  feeds: Feeds;
  context: AsyncStorage<RunPlace>;
  journals: JournalCache;
  loosePosts: PostSet;
  send(to: string, payload: Uint8Array | string, options: SendOptions): Promise<Receipt>;
}

/** The turn to which a run belongs. */
export interface OwnedTurn {
  /** The quota had no room for a step's result, so a further attempt would repeat the step. */
  lostResult: boolean;
  /** Rejects if the turn has ended. Await it before code that may have a side effect. */
  confirm(): Promise<void>;
  operate(operation: Operation): Promise<void>;
  /** Fails the attempt, whatever the handler does. */
  reject(error: unknown): void;
}

/** How a server runs its handler. */
export interface Mode {
  /** The handler may use steps and waits. The call itself is not resumable if a plain handler has begun it. */
  resumable: boolean;
  /** False for a handler that names each operation, and so needs no order. */
  ordered: boolean;
  /** The handler reads `call.messages()`. */
  messages?: boolean;
  /** That of the calls that the handler begins; 0 for a plain handler, and in a browser. */
  version?: number;
  oldest?: number;
  holdsErrors?: boolean;
  /** In a strict call, the tries of each step that sets none. */
  attempts?: number;
}

/** How a handler has ended. It has no field if the handler returned. */
export interface Outcome {
  thrown?: { error: unknown };
  /** No further attempt could succeed. */
  final?: boolean;
  /** The sleep before a step runs again. */
  sleep?: Operation;
}

/** What encloses the running code within its run. */
export interface RunPlace extends Place {
  step?: StepRun;
  /** The signal of the enclosing `call.timeout`. */
  limit?: AbortSignal;
}

/**
 * What the journal knows of one run of a handler: its turn, its output and its lifetime. The worker's `Run` adds the engine.
 *
 * A release aborts the handler's signal. The operations of a released handler never settle, because a
 * rejection would let a `catch` continue past a question that has no reply.
 */
export abstract class RunState {
  readonly output: Output;
  /** Identifies the turn in a request. */
  readonly fence: { taskId: string; turn: bigint };
  /** Has the keys of the tasks that the handler and its steps create. */
  readonly work: WorkRun;
  runningSteps: number = 0;
  /** The gateway may have accepted a release, and given the slot to another call. */
  leaving: boolean = false;
  /** The turn has ended only to wait. */
  released: boolean = false;
  /** The handler has ended, or was released. */
  over: boolean = false;
  readonly life: Lifetime = new Lifetime();

  constructor(
    readonly host: Host,
    readonly assignment: TaskAssignment,
    readonly mode: Mode,
    readonly turn: OwnedTurn,
  ) {
    this.fence = { taskId: assignment.taskId, turn: assignment.turn };
    this.work = new WorkRun(assignment.taskId);
    this.output = new Output(host.rpc, assignment.taskId, assignment.turn);
  }

  /** Stops waiting for a handler that will never return. */
  abstract giveUp(): void;

  /** Ends the handler's open operations, after its signal has aborted. */
  protected abstract abortOperations(): void;

  /** The place of the running code, if it is known to belong to this run. */
  get place(): RunPlace | undefined {
    const place: RunPlace | undefined = this.host.context.getStore();
    return place?.run === this ? place : undefined;
  }

  /** The step to which the running code belongs. It may have ended. */
  get step(): StepRun | undefined {
    return this.place?.step;
  }

  /** Steps run, and the runtime cannot tell whether the running code belongs to one. */
  get ambiguous(): boolean {
    return this.runningSteps > 0 && !this.place;
  }

  /** Throws if the running code belongs to a running step. */
  outsideStep(what: string): void {
    const { step } = this;
    if (step && !step.ended) throw invalid(`${what} cannot be used inside the step "${step.name}"${what === "sleep" ? "; to continue later, use call.schedule" : ""}`);
  }

  /** Ends the turn with a wait, or returns the call to its queue. If the gateway rejects that, it throws, and the handler continues. */
  async release(operation: Operation): Promise<void> {
    this.leaving = true;
    try {
      await this.turn.operate({ ...operation, offset: this.output.offset });
      this.interrupt(undefined);
    } catch (e) {
      this.leaving = this.released;
      throw e;
    }
  }

  /** Rejects further output, and aborts the handler's signal. During a release, the turn's end can arrive before the response, and confirms it. */
  interrupt(cause: unknown): void {
    if (this.life.signal.aborted) return;
    this.released = this.leaving;
    const reason: unknown = this.released ? new AetherError("CLIENT_RELEASED", "the worker has released the call, which continues in a new run of the handler") : cause;
    this.output.close(reason);
    this.life.abort(reason);
    this.abortOperations();
    if (this.released) this.giveUp();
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

  /** Sends a request. Without `timeoutMs` it retries as long as the handler may run. */
  request<K extends ResponseKind>(frame: Frame, response: K, o: RpcOptions = {}): Promise<ResponseOf<K>> {
    const patient: boolean = o.timeoutMs === undefined;
    return this.guard((signal: AbortSignal) => this.host.rpc.request(frame, response, { ...o, signal, patient }), o.signal);
  }
}
