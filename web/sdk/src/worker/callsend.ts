// The messages that a resumable handler sends, each as a step or as a part of one.
import * as known from "../base/known.js";
import { sleep as pause } from "../clock.js";
import { AetherError, is, reasonOf } from "../errors.js";
import { stepKey } from "../journal/digests.js";
import { sleep } from "../journal/pauses.js";
import type { Step, StepRun } from "../journal/steprun.js";
import { retryAfter, steersAttempt } from "../messages/retry.js";
import { invalid } from "../options.js";
import type { SendOptions } from "../send.js";
import type { Run } from "./run.js";

/** The options of `call.send`. */
export interface CallSendOptions extends Pick<SendOptions, "subject" | "metadata" | "ttlMs"> {
  /** The name of the step that sends, unique in the call. Inside another step, it must be unique only there. */
  key: string;
}

/** The time limit of one try, and the pause after it. */
const retryMs: number = 5000;

/** Throws a refusal, or an error of `retryAfter` for an outage. */
type Try = (messageId: string, signal: AbortSignal) => Promise<void>;

export async function sendFromCall(run: Run, to: string, content: string | object, options: CallSendOptions): Promise<void> {
  known.check(options, { key: 0, subject: 0, metadata: 0, ttlMs: 0 });
  if (typeof options?.key !== "string" || options.key === "") throw invalid("call.send needs the option key");
  if (run.ambiguous) throw invalid("the runtime cannot tell whether this send belongs to a running step; await the steps first");
  const payload: Uint8Array | string = payloadOf(content);
  const hops: number = (run.assignment.call?.hops ?? 0) + 1;
  const { key: _, ...sending } = options;
  const once: Try = async (messageId, signal) => {
    try {
      await run.host.send(to, payload, { ...sending, messageId, agentScopedId: true, hops, timeoutMs: retryMs, signal });
    } catch (e) {
      throw is(e, AetherError) && (e.retryable || !e.code.startsWith("ERR_")) ? retryAfter(e, retryMs) : e;
    }
  };
  return run.step?.ended === false ? sendInStep(run, run.step, options.key, once) : sendAsStep(run, options.key, once);
}

function payloadOf(content: string | object): Uint8Array | string {
  try {
    return typeof content === "string" || content instanceof Uint8Array ? content : JSON.stringify(content);
  } catch (e) {
    throw invalid(`the content cannot be encoded as JSON: ${reasonOf(e)}`);
  }
}

async function sendAsStep(run: Run, key: string, once: Try): Promise<void> {
  const { engine, steps } = run.durable("send");
  for (;;) {
    try {
      await steps.step({ name: key, attempts: 1 }, (step: Step): Promise<void> => once(step.key, step.signal));
      return;
    } catch (e) {
      if (!steersAttempt(e)) throw refusalIn(e);
    }
    await sleep(engine, retryMs, { key }); // a strict step waits by itself
  }
}

/** Waits out an outage in place, because a new try would repeat the step's other effects. */
async function sendInStep(run: Run, step: StepRun, key: string, once: Try): Promise<void> {
  if (step.sent.has(key)) throw invalid(`the step "${step.name}" has already sent with the key "${key}"; in a loop, put the item's id into the key`);
  step.sent.add(key);
  for (;;) {
    step.signal.throwIfAborted();
    try {
      return await once(stepKey(step.key, key), step.signal);
    } catch (e) {
      if (!steersAttempt(e)) throw e;
    }
    await pause(run.host.rpc.clock, retryMs, step.signal);
  }
}

/** Gives a step's failure the code of the refusal that has caused it, whichever SDK has stored that. */
export function refusalIn(error: unknown): unknown {
  if (!is(error, AetherError) || error.code !== "CLIENT_STEP_FAILED") return error;
  const [, code, message = ""] = /(ERR_[A-Z_]+): (.*)/s.exec(error.message) ?? [];
  return code ? new AetherError(code, message, { cause: error }) : error;
}
