// Decides whether a handler's error holds its call, instead of failing it.
import { tracebackOf } from "../calls/traceback.js";
import { AetherError, is, reasonOf } from "../errors.js";
import { causesOf, nextAttemptOf } from "../messages/retry.js";
import type { Engine } from "./engine.js";
import { HoldCall } from "./hold.js";
import type { Entry, Order } from "./order.js";
import { Kind, stepCodes, typeOf } from "./order.js";

/** The codes of a call's regular ends, which no deploy mends. */
const outcomes: readonly string[] = ["CLIENT_QUESTION_EXPIRED", "CLIENT_TIMEOUT", "CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED"];

/** Holds the call if its handler asks for that. `failedSteps` are the ids of the steps whose failure has caused the error. */
export function holdError({ run, waits, state: { order, hasWait } }: Engine, error: unknown, failedSteps: string[]): void {
  const causes: unknown[] = causesOf(error);
  const wanted: HoldCall | undefined = causes.find((cause) => is(cause, HoldCall));
  if (wanted) waits.holdCall({ description: wanted.message, traceback: tracebackOf(error), untilRetry: wanted.untilRetry });
  const attemptsRemain: boolean = run.assignment.attempt < (run.assignment.call?.maxAttempts ?? 0);
  if (wanted || !run.mode.holdsErrors || attemptsRemain || nextAttemptOf(error).dropped) return;
  const isOutcome = (cause: unknown): boolean => is(cause, AetherError) && outcomes.includes(cause.code);
  if (!run.mode.ordered && waits.anyEnded && !causes.some(isOutcome)) {
    // An adapter's journal has no order, so it cannot tell which failures are final.
    waits.holdCall({ description: `the agent throws: ${reasonOf(error)}`, traceback: tracebackOf(error), untilRetry: true });
  }
  if (!(order.strict && hasWait)) return;

  const failures: Entry[] = order.tail().filter((entry) => order.isFailure(entry));
  const isFinal = (step: string): boolean => order.results.get(step)?.error?.code === stepCodes.unstorable || !failures.some(({ id }) => id === step);
  const untilRetry: boolean = failedSteps.length > 0;
  if (untilRetry ? failedSteps.some(isFinal) : causes.some(isOutcome)) return;
  const hasFailure: boolean = failures.some((entry) => needsRetry(order, entry));
  waits.holdCall({ description: `the handler throws: ${reasonOf(error)}`, traceback: tracebackOf(error), untilRetry, hasFailure });
}

/** Whether a step was interrupted, or an operation has an error. An expiry is no error. */
function needsRetry(order: Order, { kind, id }: Entry): boolean {
  return kind === Kind.ABANDON ? typeOf(id) === "step" : order.results.get(id)?.error !== undefined;
}
