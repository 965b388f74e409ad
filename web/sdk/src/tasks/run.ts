import * as known from "../base/known.js";
import type { PostSet } from "../base/posts.js";
import { withPosts } from "../base/posts.js";
import { diagnostic } from "../base/text.js";
import { inTrace } from "../base/trace.js";
import { mayGoUnawaited } from "../base/unawaited.js";
import { inWork, WorkRun } from "../base/work.js";
import { clampedCompletion } from "../calls/completion.js";
import { textOf } from "../calls/content.js";
import type { Operation, Rpc } from "../calls/rpc.js";
import { describeFailure } from "../calls/traceback.js";
import { rejection } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { TaskAssignment, TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import type { NextAttempt } from "../messages/retry.js";
import { chosen, isUnhandled, nextAttemptOf } from "../messages/retry.js";
import type { KeptReports } from "./keptreports.js";
import type { Report, StoredReport } from "./progress.js";
import { storedReportOf } from "./progress.js";
import { encodeResult } from "./results.js";

/**
 * Runs a task. Returning completes the task, and throwing fails the attempt. The returned value is the task's result, which its
 * creators read with `taskResult`. If it is not JSON of up to 256 KiB, the task completes without it, and they get the cause.
 */
export type TaskHandler = (task: TaskRun) => unknown;

/** One run of a task handler. Its methods apply only to its own attempt, and throw ERR_TURN_ENDED once `signal` has aborted or the handler has returned. */
export interface TaskRun {
  readonly id: string;
  readonly type: string;
  readonly workspace: string;
  readonly payload: Uint8Array;
  readonly metadata: Readonly<Record<string, string>>;
  /** The identity that created the task. */
  readonly creator: string;
  /** The roles with which a user created the task, verified by the gateway. Only a test double omits them. */
  readonly roles?: readonly string[];
  /** The W3C trace context of this attempt, or "". Only a test double omits it. */
  readonly traceparent?: string;
  /** Counts from 1. A resumed task runs again in the same attempt. */
  readonly attempt: number;
  /**
   * The last stored report of an earlier attempt, or of the run before a pause. The gateway stores a report within about a
   * second, so the work may have come further.
   */
  readonly lastReport: StoredReport | undefined;
  /** Aborts when the task is cancelled, paused, timed out or lost, or the session has closed. The handler's result is then ignored. */
  readonly signal: AbortSignal;
  /** The payload as JSON; throws a SyntaxError if it is not valid JSON. */
  json(): unknown;
  /**
   * Reports the task's progress, with `completion` clamped to 0 to 1. If the gateway rejects the report, the error goes to
   * `onListenerError` and the task continues. A callback may call it without `await`, and then gets no error.
   */
  report(report: Omit<Report, "taskId" | "attempt">): Promise<void>;
  /** Fails the attempt with a reason that the setting `tasks.hide_errors` does not hide. The handler should then return, and its result is ignored. */
  fail(reason: string): Promise<void>;
}

/** What a run needs of its session. */
export interface RunParts {
  readonly rpc: Rpc;
  readonly reports: KeptReports;
  readonly loosePosts: PostSet;
  /** Gets the unexpected errors. */
  failed(error: unknown): void;
}

/** Calls a handler once, and finds the operation that reports its result. */
export class Runner {
  /** Is set when the handler has returned, unless it was cancelled before. */
  result: Operation | undefined;
  readonly #life: AbortController = new AbortController();
  #chosen: Operation | undefined;

  constructor(
    private readonly parts: RunParts,
    readonly info: TaskInfo,
  ) {}

  get running(): boolean {
    return !this.result && !this.#life.signal.aborted;
  }

  /** Any worker of a pool may run the task. */
  get pooled(): boolean {
    return this.info.targetTopic.startsWith("tb::");
  }

  cancel(): void {
    if (this.running) this.#life.abort(runEnded());
  }

  /** Resolves when the handler has returned, and never rejects. */
  async handle(handler: TaskHandler, assignment: TaskAssignment): Promise<void> {
    let result: Operation;
    try {
      const asWork = (): unknown => inWork(new WorkRun(this.info.taskId), (): unknown => handler(this.#view(assignment)));
      result = this.#completionWith(await inTrace(this.info.traceparent, (): unknown => withPosts(this.parts.loosePosts, asWork)));
    } catch (error) {
      const next: NextAttempt = nextAttemptOf(error);
      if (this.running && !chosen(next)) this.parts.failed(error);
      result = { op: Op.FAIL, final: next.dropped, retryAfterMs: BigInt(next.delayMs), ...describeFailure(error) };
      if (this.pooled && isUnhandled(error)) result = { ...result, final: false, failure: { ...result.failure, unhandled: true } } as Operation;
    }
    // A reason from `fail` stays, because the handler may not have awaited it.
    if (this.running) this.result = this.#chosen ?? result;
  }

  /** A handler may return anything, so a value that cannot be a result fails nothing. */
  #completionWith(value: unknown): Operation {
    try {
      return { op: Op.COMPLETE, result: encodeResult(this.parts.rpc, value) };
    } catch (error) {
      const { code, message } = error as AetherError;
      return { op: Op.COMPLETE, resultError: `${code}: ${diagnostic(message)}` };
    }
  }

  #view({ payload, metadata, roles }: TaskAssignment): TaskRun {
    const { taskId, taskType, workspace, creatorActorId, attempt, lastReport, traceparent } = this.info;
    return {
      id: taskId,
      type: taskType,
      workspace,
      payload: new Uint8Array(payload),
      metadata: { ...metadata },
      creator: creatorActorId,
      roles: [...roles],
      traceparent,
      attempt,
      lastReport: lastReport && storedReportOf(taskId, workspace, lastReport),
      signal: this.#life.signal,
      json: (): unknown => JSON.parse(textOf("", payload)),
      report: (report: Report): Promise<void> => mayGoUnawaited((): Promise<void> => this.#report(report)),
      fail: (reason: string): Promise<void> => mayGoUnawaited((): Promise<void> => this.#fail(reason)),
    };
  }

  async #report(report: Omit<Report, "taskId" | "attempt"> = {}): Promise<void> {
    known.check(report, known.reportOfRun);
    if (!this.running) throw runEnded();
    const { taskId, attempt } = this.info;
    const completion: number = clampedCompletion(report.completion ?? 0);
    await this.parts.reports.send({ ...report, completion, taskId, attempt }, attempt, {}).catch(this.parts.failed);
  }

  async #fail(reason: string): Promise<void> {
    if (!this.running) throw runEnded();
    const { taskId, attempt } = this.info;
    this.#chosen = { op: Op.FAIL, reason: String(reason ?? ""), operationId: randomId() };
    await operate(this.parts.rpc, { ...this.#chosen, taskId, attempt });
  }
}

/** Applies an operation once, across reconnects, outages and throttling. */
export function operate(rpc: Rpc, operation: Operation): Promise<TaskInfo | undefined> {
  const value: Operation = { operationId: randomId(), ...operation, reason: diagnostic(operation.reason ?? "") };
  const send = async (): Promise<TaskInfo | undefined> => {
    const { success, error, task } = await rpc.request({ case: "taskOp", value }, "taskOp");
    if (!success) throw rejection(error);
    return task;
  };
  return rpc.persist(send, undefined);
}

function runEnded(): AetherError {
  return new AetherError("ERR_TURN_ENDED", "this run of the task has ended");
}
