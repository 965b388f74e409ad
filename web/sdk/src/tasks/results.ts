import { bytesOf, textOf } from "../calls/content.js";
import type { Rpc } from "../calls/rpc.js";
import { rejection } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";

const maxResult: number = 256 << 10;
const unsupported: string = "ERR_NOT_IMPLEMENTED: the gateway keeps no results of tasks; upgrade the gateway";
const notRead: string = "ERR_INVALID_ARGUMENT: only task, waitTask and waitTasks return the result of a task";

/**
 * Returns the result of a completed task. It is undefined if the task has not completed or has no result, and for a viewer
 * or a watcher. If the task has completed without the result that its worker gave, this throws an `AetherError` with the cause.
 * Only `task`, `waitTask` and `waitTasks` read the result, so it also throws for a completed task of a list.
 *
 * A task also completes without its result if the storage quota is full.
 */
export function taskResult(task: TaskInfo): unknown {
  if (task.resultError) throw rejection(task.resultError);
  return task.result.length > 0 ? JSON.parse(textOf("", task.result)) : undefined;
}

/** Returns a value as JSON, or no bytes for undefined. It throws only an `AetherError`. */
export function encodeResult(rpc: Rpc, value: unknown): Uint8Array {
  if (value === undefined) return new Uint8Array();
  if (!rpc.keepsResults) throw rejection(unsupported);
  let json: string | undefined;
  try {
    json = JSON.stringify(value, rejectLossy);
  } catch (error) {
    // Another error may come from the program's own code, and its text is not meant for the task's creator.
    throw error instanceof AetherError && error.code === "ERR_INVALID_ARGUMENT" ? error : invalid("the result cannot be encoded as JSON; it may have a cycle");
  }
  if (json === undefined) throw invalid("the result is not a JSON value");
  return bytesOf("the result", json, Math.min(maxResult, Math.floor(rpc.maxPayload / 2)));
}

/** Rejects a value whose content JSON would lose, such as a Map or NaN. A replacer gets the result of `toJSON`, and `this` has the original. */
function rejectLossy(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original: unknown = this[key];
  if (original instanceof Uint8Array) throw invalid("the result has bytes, which JSON cannot hold");
  if (original instanceof Date && value === null) throw invalid("the result has an invalid Date, which JSON cannot hold");
  if (typeof value === "bigint") throw invalid("the result has a bigint, which JSON cannot hold");
  if (typeof value === "number" && !Number.isFinite(value)) throw invalid(`the result has ${value}, which JSON cannot hold`);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const kind: string = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (kind !== "Object") throw invalid(`the result has a value of the type ${kind}, which JSON cannot hold`);
  return value;
}

/** Marks a task from a response that carries no results, so that `taskResult` does not claim that it has none. */
export function withoutResult(task: TaskInfo): TaskInfo {
  if (task?.status === TaskStatus.COMPLETED && !task.call) task.resultError = notRead;
  return task;
}

/** Does the same for the response to a GET, if the gateway is too old. */
export function withResult(rpc: Rpc, task: TaskInfo): TaskInfo {
  if (task.status === TaskStatus.COMPLETED && !rpc.keepsResults) task.resultError = unsupported;
  return task;
}
