// The operation with which a call waits for code that fits its journal.
import { diagnostic } from "../base/text.js";
import type { Operation as TaskOperation } from "../calls/rpc.js";
import { TaskOperation_OpType as Op, WaitReason } from "../gen/aether/v1/task_pb.js";

/** Callers read it, so it has no details. */
const notice: string = "The call waits for a fix of the agent, and will then continue.";

/** Why a handler cannot continue a call. Only operators read it. */
export interface Misfit {
  description: string;
  traceback?: string;
  /** The ids of the operations that the handler has not repeated. */
  missing?: string[];
  /** These four are as in aether.v1.HoldReport. */
  keys?: Record<string, string>;
  inserted?: string;
  untilRetry?: boolean;
  hasFailure?: boolean;
}

/** An adapter throws it to hold its call: until other code arrives, or `untilRetry`. */
export class HoldCall extends Error {
  readonly untilRetry: boolean;

  constructor(description: string, options: ErrorOptions & { untilRetry?: boolean } = {}) {
    super(description, options);
    this.untilRetry = options.untilRetry ?? false;
  }
}

export function holdOperation({ description, missing = [], ...details }: Misfit, version: number): TaskOperation {
  const hold = { ...details, description: diagnostic(description), missing, version };
  return { op: Op.WAIT_FOR, reason: notice, waitSpec: { reason: WaitReason.HIBERNATION, key: "held", ordered: true, hold } };
}
