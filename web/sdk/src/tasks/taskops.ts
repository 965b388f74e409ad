import { warnIfEmpty } from "../base/emptyoptions.js";
import type { CallOptions } from "../calls.js";
import { bytesOf } from "../calls/content.js";
import type { Execute } from "../connection/responses.js";
import { rejection, responseOf } from "../connection/responses.js";
import type { TaskAssignment, TaskInfo, TaskOperation_OpType, TaskStatus } from "../gen/aether/v1/task_pb.js";
import { TaskAssignmentMode } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";

const maxReportTimeoutMs: number = 7 * 24 * 3_600_000;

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
  /** An idempotency key: a repeated call returns the first task. */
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
   * `progress` event, and the next attempt prefers another worker. It needs `gateway migrate finalize`.
   */
  reportTimeoutMs?: number;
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
}

export function assignedTaskOf(a: TaskAssignment): AssignedTask {
  const { taskId: id, taskType: type, workspace, metadata, payload, attempt, inherited, status } = a;
  return { id, type, workspace, metadata, payload, attempt, inherited, status };
}

/** Creates a task, and returns its id. */
export async function createTask(execute: Execute, spec: TaskSpec, maxPayload: number, options: CallOptions): Promise<string> {
  const { to, pool, attempts = 1, backoffMs = 0, reportTimeoutMs } = spec;
  if (to !== undefined && pool !== undefined) throw invalid("a task targets an identity or a pool, not both");
  if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 100)) throw invalid("attempts must be 1 to 100");
  if (!(Number.isFinite(backoffMs) && backoffMs >= 0)) throw invalid(`backoffMs is ${backoffMs}`);
  if (reportTimeoutMs !== undefined && !(Number.isFinite(reportTimeoutMs) && reportTimeoutMs >= 1000 && reportTimeoutMs <= maxReportTimeoutMs)) {
    throw invalid(`reportTimeoutMs is ${reportTimeoutMs}; expected 1000 to ${maxReportTimeoutMs}`);
  }
  warnIfEmpty(execute, "a task", "key", spec.key);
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
  };
  const response = responseOf(await execute({ case: "createTask", value }, options), "createTask");
  if (!response.success) throw rejection(`${response.errorCode}: ${response.errorMessage}`);
  return response.taskId;
}

/** Applies an operation to a task, and returns the task's new state. */
export async function operateTask(execute: Execute, op: TaskOperation_OpType, taskId: string, reason: string, options: CallOptions): Promise<TaskInfo> {
  const response = responseOf(await execute({ case: "taskOp", value: { op, taskId, reason } }, options), "taskOp");
  if (!response.success) throw rejection(response.error);
  return response.task as TaskInfo;
}
