import { diagnostic, maxDiagnostic } from "../base/text.js";
import { requestPrefix } from "../calls.js";
import { CheckpointOperation_OpType, KVOperation_OpType } from "../gen/aether/v1/kv_pb.js";
import { randomId } from "../ids.js";
import type { Frame } from "../uplink.js";

const keyReads: readonly KVOperation_OpType[] = [KVOperation_OpType.GET, KVOperation_OpType.LIST, KVOperation_OpType.SET_CARD];
const checkpointReads: readonly CheckpointOperation_OpType[] = [CheckpointOperation_OpType.LOAD, CheckpointOperation_OpType.LIST];

/** Whether a frame of {@link prepare} may be sent again after a session may have applied it. */
export function idempotent(frame: Frame): boolean {
  switch (frame.case) {
    case "taskQuery":
    case "whereIs":
    case "taskOp":
    case "createTask":
      return true;
    case "kvOp":
      return keyReads.includes(frame.value.op ?? KVOperation_OpType.GET);
    case "checkpointOp":
      return checkpointReads.includes(frame.value.op ?? CheckpointOperation_OpType.SAVE);
    default:
      return false;
  }
}

/**
 * Returns a copy of a caller's frame with its diagnostic text repaired, and with the ids that
 * make a task operation idempotent. `maxPayload` is 0 if it is not known.
 */
export function prepare(frame: Frame, maxPayload: number): Frame {
  const clean = (text: string | undefined, limit: number): string => diagnostic(String(text ?? ""), limit);
  switch (frame.case) {
    case "createTask": {
      const { requestId, idempotencyKey } = frame.value;
      const drawnKey = idempotencyKey ? {} : { idempotencyKey: randomId(), idempotencyKeyDrawn: true };
      // With that prefix, concurrent creations share a request.
      return { ...frame, value: { ...frame.value, requestId: requestId || requestPrefix + randomId(), ...drawnKey } };
    }
    case "taskOp": {
      const { requestId, operationId, reason } = frame.value;
      const ids = { requestId: requestId || randomId(), operationId: operationId || randomId() };
      return { ...frame, value: { ...frame.value, ...ids, reason: clean(reason, maxDiagnostic) } };
    }
    case "progress": {
      // A report is one message, so its two texts leave half of the payload to the rest.
      const limit: number = Math.min(Math.floor(maxPayload / 4) || maxDiagnostic, maxDiagnostic);
      const { summary, step } = frame.value;
      const value = { ...frame.value, summary: clean(summary, limit), ...(step && { step: { ...step, detail: clean(step.detail, limit) } }) };
      return { ...frame, value } as Frame;
    }
    default:
      return frame;
  }
}
