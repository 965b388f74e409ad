// The operation with which a call waits for code that fits its journal.
import { TaskOperation_OpType as Op, WaitReason } from "../gen/aether/v1/task_pb.js";
import type { Operation as TaskOperation } from "../rpc.js";
import { diagnostic } from "../text.js";

/** Callers read it, so it has no details. */
const notice: string = "The call waits for a fix of the agent, and will then continue.";
const maxMissing: number = 1000;
const maxBackoffMs: number = 600_000;

/** Why a handler cannot continue a call. Only operators read it. */
export interface Misfit {
  description: string;
  traceback?: string;
  /** The ids of the operations that the handler has not repeated. */
  missing?: string[];
}

export function holdOperation({ description, traceback = "", missing = [] }: Misfit, version: number, holds: bigint): TaskOperation {
  const hold = { description: diagnostic(description), traceback, missing: missing.slice(0, maxMissing), version };
  // Only a gateway of 0.4.0 uses this backoff.
  const timeoutMs: bigint = BigInt(Math.round(Math.min(1000 * 1.3 ** Number(holds), maxBackoffMs)));
  return { op: Op.WAIT_FOR, reason: notice, waitSpec: { reason: WaitReason.HIBERNATION, key: "held", ordered: true, timeoutMs, hold } };
}
