// Decides whether a handler's error holds its call, instead of failing it.
//
// A call that has waited, for example for an approval, is costly to lose to a bug. With `onError: "hold"`
// it therefore keeps its journal, and waits for a deploy or for an operator's `gateway calls retry`.
import { tracebackOf } from "../calls/traceback.js";
import { AetherError, is, reasonOf } from "../errors.js";
import { causesOf, nextAttemptOf } from "../messages/retry.js";
import type { Engine } from "./engine.js";
import type { EngineState } from "./enginestate.js";
import type { Misfit } from "./hold.js";
import { HoldCall } from "./hold.js";
import type { Entry, Order } from "./order.js";
import { Kind, stepCodes, typeOf } from "./order.js";

/** An expiry or a child's failure is a regular end of a call, which no deploy would change. */
const regularEnds: readonly string[] = ["CLIENT_QUESTION_EXPIRED", "CLIENT_TIMEOUT", "CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED"];

/** Holds the call if the handler's error calls for that. `failedSteps` are the ids of the steps whose failure has caused the error. */
export function holdError(engine: Engine, error: unknown, failedSteps: string[]): void {
  const misfit: Misfit | undefined = reasonToHold(engine, error, failedSteps);
  if (misfit) engine.waits.holdCall({ ...misfit, traceback: tracebackOf(error) });
}

/** Returns the report for the operator, or undefined if the error fails the attempt. */
function reasonToHold({ run, state, waits }: Engine, error: unknown, failedSteps: string[]): Misfit | undefined {
  const requested: HoldCall | undefined = causesOf(error).find((cause) => is(cause, HoldCall));
  if (requested) return { description: requested.message, untilRetry: requested.untilRetry };
  if (!state.holdsErrors) return undefined;

  // A further attempt may succeed without an operator, and with `drop` the handler has chosen to fail.
  const attemptsRemain: boolean = run.assignment.attempt < (run.assignment.call?.maxAttempts ?? 0);
  if (attemptsRemain || nextAttemptOf(error).dropped) return undefined;

  if (run.mode.ordered) return reasonOfOrderedCall(state, error, failedSteps);
  // An adapter's journal has no order that shows which failures are final, so the operator decides on a retry.
  const hasWaited: boolean = waits.anyEnded || state.followsApproval;
  if (!hasWaited || isRegularEnd(error)) return undefined;
  return { description: `the agent throws: ${reasonOf(error)}`, untilRetry: true };
}

/** Returns a report if the call has begun a wait, and if a deploy or a retry could mend the error. */
function reasonOfOrderedCall({ order, hasWait, followsApproval }: EngineState, error: unknown, failedSteps: string[]): Misfit | undefined {
  if (!(hasWait || followsApproval)) return undefined;

  // A retry repeats only the failures at the journal's end, because the handler has acted on the earlier ones.
  const repeatable: Entry[] = order.tail().filter((entry) => order.isFailure(entry));
  const retryCanMend = (step: string): boolean => {
    const unstorable: boolean = order.results.get(step)?.error?.code === stepCodes.unstorable;
    return !unstorable && repeatable.some(({ id }) => id === step);
  };
  const stepFailed: boolean = failedSteps.length > 0;
  const mendable: boolean = stepFailed ? failedSteps.every(retryCanMend) : !isRegularEnd(error);
  if (!mendable) return undefined;

  return {
    description: `the handler throws: ${reasonOf(error)}`,
    // New code would only replay the step's stored failure, so a deploy is not enough.
    untilRetry: stepFailed,
    hasFailure: repeatable.some((entry) => needsNewAttempt(order, entry)),
  };
}

function isRegularEnd(error: unknown): boolean {
  return causesOf(error).some((cause) => is(cause, AetherError) && regularEnds.includes(cause.code));
}

/** Whether only a new attempt repeats the operation: an interrupted step, or one with an error. An expiry is no error. */
function needsNewAttempt(order: Order, { kind, id }: Entry): boolean {
  return kind === Kind.ABANDON ? typeOf(id) === "step" : order.results.get(id)?.error !== undefined;
}
