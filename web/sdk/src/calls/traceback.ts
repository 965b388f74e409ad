// Describes a handler's error to its two readers: the caller and the operators.

import { diagnostic } from "../base/text.js";
import { AetherError, is, messageOf, reasonOf } from "../errors.js";
import { isDrop } from "../messages/retry.js";
import type { Operation } from "./rpc.js";

/** The errors of one traceback, and the bytes of each one's message and of its frames. */
const maxErrors: number = 5;
const maxPart: number = 1536;
const notRunAgain: string = "the step was not run again, because the handler went on after this failure in an earlier attempt";

/** The fields of the FAIL for an error. */
export function describeFailure(error: unknown, { replayed = false }: { replayed?: boolean } = {}): Pick<Operation, "reason" | "failure"> {
  // The caller's own error says that a call has failed, so a step or a child adds no code.
  const passedOn: boolean = is(error, AetherError) && ["CLIENT_CALL_FAILED", "CLIENT_STEP_FAILED"].includes(error.code);
  const cause: string = passedOn ? messageOf(error) : reasonOf(error);
  return { reason: replayed ? diagnostic(`${cause}; ${notRunAgain}`) : cause, failure: { traceback: tracebackOf(error), chosen: isDrop(error) } };
}

export function tracebackOf(thrown: unknown): string {
  const errors: unknown[] = [thrown];
  const stacks: string[] = [];
  try {
    for (const error of errors) {
      if (stacks.length === maxErrors) break;
      stacks.push(error instanceof Error ? stackOf(error) : diagnostic(messageOf(error), maxPart));
      if (error instanceof Error && error.cause !== undefined) errors.push(error.cause);
      if (error instanceof AggregateError) errors.push(...error.errors.slice(0, maxErrors));
    }
  } catch {
    // A getter of the error has thrown. The earlier stacks still help.
  }
  return stacks.join("\nCaused by: ");
}

/** Cuts the message and the frames separately, so that a huge message does not displace the frames. */
function stackOf(error: Error): string {
  const stack: string = String(error.stack ?? "");
  const frames: string = stack.slice(stack.indexOf("\n    at ") + 1);
  return `${diagnostic(`${error.name}: ${error.message}`, maxPart)}\n${diagnostic(frames, maxPart)}`;
}
