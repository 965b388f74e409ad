import { checkKey, warnIfEmpty } from "../base/emptyoptions.js";
import { currentTrace } from "../base/trace.js";
import type { CallOptions } from "../calls.js";
import { bytesOf, textOf } from "../calls/content.js";
import type { Execute } from "../connection/responses.js";
import { rejection, responseOf } from "../connection/responses.js";
import type { TaskAssignment, TaskInfo, TaskOperation_OpType, TaskStatus } from "../gen/aether/v1/task_pb.js";
import { TaskAssignmentMode } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import { withoutResult } from "./results.js";
import type { RunOfMessage } from "./taskkey.js";
import { keyOfWork } from "./taskkey.js";

const maxReportTimeoutMs: number = 7 * 24 * 3_600_000;
const maxWatchers: number = 16;
const maxInt32: number = 2 ** 31 - 1;

/** A new task. Set at most one of `to` and `pool`; with neither, the creator runs the task itself. */
export interface TaskSpec {
  /** The address of the identity that runs the task, online or offline. */
  to?: string;
  /** The implementation whose worker pool runs the task. */
  pool?: string;
  type?: string;
  payload?: Uint8Array | string;
  metadata?: Readonly<Record<string, string>>;
  /** Required if the creator has no workspace. */
  workspace?: string;
  /**
   * An idempotency key. It names one task of the user, pool, service or agent in a workspace, however that task ends. A repeat
   * returns that task, and a request for another task is ERR_KEY_REUSED.
   *
   * In the handler of a direct message or a job, a task without a key gets one that is the same in each run. In a browser, that
   * holds only until the handler's first `await`. If the payload or the metadata differs between runs, pass a key that contains
   * `message.key`. The id of the task or call in hand, and `step.key`, have the same effect.
   */
  key?: string;
  /** The maximum number of attempts, 1 to 100; default 1. */
  attempts?: number;
  /** The backoff before the second attempt, which doubles after that; default 1 s. */
  backoffMs?: number;
  /** Overrides launch parameters if the worker is launched on demand. */
  launchParams?: Readonly<Record<string, string>>;
  /**
   * If `to` is offline, its launch is a task of its own. The end of this task then leaves the agent's session open, and
   * the agent's `close` does not complete this task.
   */
  separateLaunch?: boolean;
  /**
   * Fails a running attempt whose worker does not `report` on the task for this long, from 1 s to 7 days. The worker gets a
   * `progress` event, and the next attempt prefers another worker.
   */
  reportTimeoutMs?: number;
  /**
   * The id of a user who may get, follow and cancel the task, but cannot read its payload or metadata. She gets its states and
   * its reports. The creator must be allowed to send to her.
   */
  viewer?: string;
  /**
   * Up to 16 further user ids, or roles in the form `role::NAME`. These users may get and follow the task by its id, and see what
   * `viewer` sees. They cannot list or cancel it, and get no notices. The task needs a `viewer`, and a user may name no watchers.
   */
  watchers?: readonly string[];
  /**
   * Sends the task's end to the creator as a stored message, at least once. Its subject is `task.completed`, `task.failed`,
   * `task.cancelled` or `task.rejected`, and its JSON has `task_id`, `task_type`, `status`, `reason`, `key`, and any `result` or
   * `result_error`. The creator's address must outlast its process.
   */
  notify?: boolean;
  /**
   * Delays the task until this time, by up to a year. A past time means now. It implies `separateLaunch`, and a task for oneself
   * launches its creator. The worker's address must outlast its process, so a replica names its `pool`.
   */
  startAt?: Date;
}

/** The options of `completeTask` and `failTask`. */
export interface AttemptOptions extends CallOptions {
  /**
   * The attempt of the assignment, so that a late result is rejected and does not end the next attempt. The default is the
   * last attempt that this session has claimed.
   */
  attempt?: number;
}

/** The options of `completeTask`. */
export interface CompleteOptions extends AttemptOptions {
  /** The task's result: a JSON value of up to 256 KiB. Any other value is rejected, and the task stays open. */
  result?: unknown;
}

/** Returns the attempt that the program has named, or 0. */
export function checkedAttempt(attempt: number | undefined): number {
  if (attempt !== undefined && !(Number.isInteger(attempt) && attempt >= 1 && attempt <= maxInt32)) throw invalid(`attempt must be a whole number from 1 to ${maxInt32}`);
  return attempt ?? 0;
}

/** A task that the gateway assigned to this worker, which claims, rejects, completes or fails it by its id. */
export interface AssignedTask {
  id: string;
  type: string;
  workspace: string;
  metadata: Readonly<Record<string, string>>;
  payload: Uint8Array;
  /** Counts from 1. */
  attempt: number;
  /** An earlier process of this identity began the task. Claim and finish it, or fail it. */
  inherited: boolean;
  /** QUEUED, unless the task is inherited or launched this worker. */
  status: TaskStatus;
  /** The payload as JSON; throws a SyntaxError if it is not valid JSON. */
  json(): unknown;
}

export function assignedTaskOf(a: TaskAssignment): AssignedTask {
  const { taskId: id, taskType: type, workspace, metadata, payload, attempt, inherited, status } = a;
  const task: AssignedTask = { id, type, workspace, metadata, payload, attempt, inherited, status, json: (): unknown => JSON.parse(textOf("", payload)) };
  return Object.defineProperty(task, "json", { enumerable: false }); // so that a program can post the task to a worker thread
}

/** What the creation of a task needs to know of its session. */
interface Creator {
  maxPayload: number;
  hasTaskHandler: boolean;
  runOfMessageIn: RunOfMessage;
}

/** Converts a start time for the protocol, in which 0 means none. */
function startAtMs(at: Date | undefined): bigint {
  if (at === undefined) return 0n;
  if (!(at instanceof Date) || Number.isNaN(at.getTime())) throw invalid("startAt must be a valid Date");
  return BigInt(Math.max(at.getTime(), 1));
}

/** Creates a task, and returns its id. */
export async function createTask(execute: Execute, spec: TaskSpec, { maxPayload, hasTaskHandler, runOfMessageIn }: Creator, options: CallOptions): Promise<string> {
  const { to, pool, attempts = 1, backoffMs = 0, reportTimeoutMs, viewer = "", watchers = [], notify = false } = spec;
  if (to !== undefined && pool !== undefined) throw invalid("a task targets an identity or a pool, not both");
  if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 100)) throw invalid("attempts must be 1 to 100");
  if (!(Number.isFinite(backoffMs) && backoffMs >= 0)) throw invalid(`backoffMs is ${backoffMs}`);
  if (reportTimeoutMs !== undefined && !(Number.isFinite(reportTimeoutMs) && reportTimeoutMs >= 1000 && reportTimeoutMs <= maxReportTimeoutMs)) {
    throw invalid(`reportTimeoutMs is ${reportTimeoutMs}; expected 1000 to ${maxReportTimeoutMs}`);
  }
  if (typeof viewer !== "string") throw invalid("viewer must be the id of a user");
  if (!Array.isArray(watchers) || watchers.some((name: unknown): boolean => typeof name !== "string")) throw invalid("watchers must be an array of user ids or roles");
  if (watchers.length > maxWatchers) throw invalid(`watchers has ${watchers.length} entries; the limit is ${maxWatchers}`);
  if (typeof notify !== "boolean") throw invalid("notify must be true or false");
  warnIfEmpty(execute, "a task", "viewer", spec.viewer);
  checkKey("a task", spec.key);
  const value = {
    ...(to !== undefined && { assignmentMode: TaskAssignmentMode.TARGETED, targetAgentId: to }),
    ...(pool !== undefined && { assignmentMode: TaskAssignmentMode.POOL, targetImplementation: pool }),
    ...(attempts > 1 && { retryPolicy: { maxAttempts: attempts, initialDelayMs: BigInt(Math.ceil(backoffMs)) } }),
    taskType: spec.type ?? "",
    payload: bytesOf("the payload", spec.payload ?? "", maxPayload),
    metadata: { ...spec.metadata },
    workspace: spec.workspace ?? "",
    idempotencyKey: spec.key ?? "",
    launchParamOverrides: { ...spec.launchParams },
    separateLaunch: spec.separateLaunch ?? false,
    reportTimeoutMs: BigInt(Math.ceil(reportTimeoutMs ?? 0)),
    viewer,
    watchers: [...watchers],
    notify,
    startAtMs: startAtMs(spec.startAt),
    outlivesProcess: hasTaskHandler && to === undefined && pool === undefined && spec.startAt === undefined,
    traceparent: currentTrace(),
  };
  const ofWork = keyOfWork(value, runOfMessageIn);
  const marked = ofWork ? { ...value, idempotencyKey: ofWork.key, idempotencyKeyOfWork: true } : value;
  try {
    const response = responseOf(await execute({ case: "createTask", value: marked }, options), "createTask");
    if (!response.success) throw rejection(`${response.errorCode}: ${response.errorMessage}`);
    return response.taskId;
  } catch (error) {
    ofWork?.undo();
    throw error;
  }
}

/** Applies an operation to a task, and returns the task's new state. */
export async function operateTask(execute: Execute, op: TaskOperation_OpType, taskId: string, reason: string, options: AttemptOptions, result: Uint8Array = new Uint8Array()): Promise<TaskInfo> {
  const response = responseOf(await execute({ case: "taskOp", value: { op, taskId, reason, result, attempt: checkedAttempt(options.attempt) } }, options), "taskOp");
  if (!response.success) throw rejection(response.error);
  return withoutResult(response.task as TaskInfo);
}
