// Decides what becomes of a call whose model request has failed, after the agent's own retries.
import { modelRefusal } from "../calls/reasons.js";
import { reasonOf } from "../errors.js";
import { WaitReason } from "../gen/aether/v1/task_pb.js";
import type { Engine } from "../journal/engine.js";
import { Operation } from "../journal/operation.js";
import { modelWait } from "../journal/waits.js";
import { drop, retryAfter } from "../messages/retry.js";
import { isOutage, isRefusal, retryAfterOf } from "./modelerrors.js";

const maxOutageMs: number = 3_600_000;
/** The metadata key of a call that a schedule has made. */
const scheduleKey: string = "aether.schedule";
const notice: string = "The model is unavailable. The call waits, and will then continue.";

/** Throws the handler's error, or releases the call if an outage would otherwise hold or lose it. */
export async function failOrWait(engine: Engine, request: number, error: unknown): Promise<never> {
  const { run: { assignment }, state, waits } = engine;
  const holds: boolean = state.holdsErrors && (waits.anyEnded || state.followsApproval);
  const attemptsRemain: boolean = assignment.attempt < (assignment.call?.maxAttempts ?? 0);
  // Some providers refuse at random, so a refusal uses the call's attempts.
  if (isRefusal(error) && !attemptsRemain && !holds) {
    console.warn(`aether: the model refused a request of call ${assignment.taskId}: ${reasonOf(error)}`);
    throw drop(new Error(modelRefusal, { cause: error }));
  }
  if (!isOutage(error)) throw error;
  if (attemptsRemain) throw retryAfter(error, retryAfterOf(error));
  // A caller who can ask again gets the error instead.
  const isUnattended: boolean = assignment.call?.trigger !== undefined || scheduleKey in assignment.metadata;
  if (holds || isUnattended) await backOff(engine, `${modelWait}${assignment.attempt}.${request}:`, error);
  throw error;
}

/** Returns only if the outage has lasted too long. The key of each wait ends with its time, so the journal needs no entry. */
async function backOff(engine: Engine, prefix: string, error: unknown): Promise<void> {
  const { run, state, waits, numbers } = engine;
  const nowMs: number = Number(state.nowMs());
  const times: number[] = waits.endedKeys.filter((key) => key.startsWith(prefix)).map((key) => Number(key.slice(prefix.length)));
  const waitedMs: number = nowMs - Math.min(nowMs, ...times);
  const backoffMs: number = Math.min(Math.max(waitedMs / 4, 1000), 60_000) * (1 - state.clock.random() / 5);
  const delayMs: number = Math.ceil(Math.max(backoffMs, retryAfterOf(error)));
  if (waitedMs + delayMs > maxOutageMs) return;
  console.warn(`aether: call ${run.fence.taskId} waits ${delayMs} ms for its model: ${reasonOf(error)}`);
  const spec = { reason: WaitReason.HIBERNATION, timeoutMs: BigInt(delayMs), key: prefix + nowMs };
  await engine.execute(new Operation(numbers.takeNext("wait:"), { passive: true, perform: (signal, operation) => waits.request(operation, spec, notice, signal) }));
}
