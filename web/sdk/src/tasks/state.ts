// The states of tasks, as the gateway's notices and responses give them.

import type { ProgressUpdate } from "../gen/aether/v1/progress_pb.js";
import { ProgressKind } from "../gen/aether/v1/progress_pb.js";
import type { TaskAssignment, TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";

export const finalStates: readonly string[] = ["completed", "failed", "cancelled", "rejected"];

/** A task's status in one of its attempts. */
export interface TaskState {
  readonly status: string;
  readonly attempt: number;
}

export function stateOf(status: TaskStatus): string {
  return (TaskStatus[status] ?? "").toLowerCase();
}

export function taskStateOf({ status, attempt }: TaskInfo | TaskAssignment): TaskState {
  return { status: stateOf(status), attempt };
}

/** Returns the state in the gateway's notice about a task, or undefined for a worker's report. */
export function noticedState(u: ProgressUpdate): TaskState | undefined {
  const attempt: number = Number(u.metadata["attempt"]);
  return u.kind === ProgressKind.TASK && u.recipient !== "" && Number.isInteger(attempt) ? { status: u.state, attempt } : undefined;
}

export function sameState(a: TaskState | undefined, b: TaskState | undefined): boolean {
  return a?.status === b?.status && a?.attempt === b?.attempt;
}

/** Returns the last attempt that has ended, or 0. */
export function lastEnded({ status, attempt }: TaskState): number {
  return finalStates.includes(status) ? attempt : attempt - 1;
}

/** Whether a task has launched this process, so that a clean close would complete it. */
export function isLaunch(a: TaskAssignment): boolean {
  return !a.inherited && a.status !== TaskStatus.QUEUED;
}
