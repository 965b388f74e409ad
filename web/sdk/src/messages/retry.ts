import { clampMs, is, messageOf } from "../errors.js";

class RetryAfterError extends Error {
  override readonly name: string = "RetryAfterError";

  constructor(
    cause: unknown,
    readonly delayMs: number,
  ) {
    super(messageOf(cause), { cause });
  }
}

class DropError extends Error {
  override readonly name: string = "DropError";

  constructor(cause: unknown) {
    super(messageOf(cause), { cause });
  }
}

/** Wraps a handler's error to reject the message, or fail the call, without a retry: `throw drop(error)`. */
export function drop(error: unknown): Error {
  return new DropError(error);
}

class DeadLetterError extends DropError {
  override readonly name: string = "DeadLetterError";
}

/**
 * Wraps a handler's error to say that no further attempt can succeed, as with a payload that cannot be decoded:
 * `throw deadLetter(error)`. The gateway moves the message to the dead-letter queue at once, where an operator can read the
 * error and replay the message. For a broadcast, a task or a call it acts like {@link drop}.
 */
export function deadLetter(error: unknown): Error {
  return new DeadLetterError(error);
}

class UnhandledError extends DeadLetterError {
  override readonly name: string = "UnhandledError";
}

/**
 * Wraps a handler's error to say that this program does not know a task's type or a message's subject: `throw unhandled(error)`.
 * During a rolling deploy a newer worker may know it, so a pool's task or job returns to its pool. That uses no attempt for the
 * first 20 times, which take about six minutes. For a request, and for all other work, it acts like {@link deadLetter}.
 */
export function unhandled(error: unknown): Error {
  return new UnhandledError(error);
}

/** Whether a thrown value has {@link unhandled}. */
export function isUnhandled(thrown: unknown): boolean {
  return wrappersOf(thrown).some((w: Wrapper): boolean => w instanceof UnhandledError);
}

/** Returns what a value that a handler has thrown means for its message. */
export function verdictOf(thrown: unknown): "dead-lettered" | "dropped" | "requeued" {
  if (wrappersOf(thrown).some((w: Wrapper): boolean => w instanceof DeadLetterError)) return "dead-lettered";
  return nextAttemptOf(thrown).dropped ? "dropped" : "requeued";
}

/** Whether a thrown value is itself from {@link drop}, so that the handler has chosen all of its text. */
export function isDrop(thrown: unknown): boolean {
  return is(thrown, DropError);
}

/**
 * Wraps a handler's error to set the delay before the next attempt, for example the Retry-After of an HTTP 429
 * response: `throw retryAfter(error, 5000)`. The delay is capped at one hour; 0 or less leaves it to the gateway's
 * backoff. The attempt counts as failed, unless a step throws it. That step waits and runs again, as often as it needs.
 */
export function retryAfter(error: unknown, delayMs: number): Error {
  return new RetryAfterError(error, Math.ceil(clampMs(delayMs)));
}

/** How many causes of an error are searched; a chain of causes may be a cycle. */
const maxCauses: number = 16;

/** What a handler has chosen for the next attempt. */
export interface NextAttempt {
  /** There is none. */
  dropped: boolean;
  /** 0 leaves the delay to the gateway. */
  delayMs: number;
}

/** Finds {@link drop} and {@link retryAfter} in a thrown value, its causes and the errors of an AggregateError. */
export function nextAttemptOf(thrown: unknown): NextAttempt {
  const wrappers: Wrapper[] = wrappersOf(thrown);
  if (wrappers.some((w: Wrapper): boolean => w instanceof DropError)) return { dropped: true, delayMs: 0 };
  const delays: number[] = wrappers.map((w: Wrapper): number => (w instanceof RetryAfterError ? w.delayMs : 0));
  return { dropped: false, delayMs: delays.find(Boolean) ?? 0 };
}

/** Whether a thrown value has {@link drop} or {@link retryAfter}, even without a delay. */
export function steersAttempt(thrown: unknown): boolean {
  return wrappersOf(thrown).length > 0;
}

type Wrapper = DropError | RetryAfterError;

function wrappersOf(thrown: unknown): Wrapper[] {
  return causesOf(thrown).filter((error: unknown) => is(error, DropError) || is(error, RetryAfterError));
}

/** Returns a thrown value, its causes and the errors of an AggregateError. */
export function causesOf(thrown: unknown): unknown[] {
  const errors: unknown[] = [thrown];
  try {
    for (let i: number = 0; i < errors.length && i < maxCauses; i++) {
      const error: unknown = errors[i];
      if (error instanceof AggregateError) errors.push(...error.errors.slice(0, maxCauses));
      if (error instanceof Error) errors.push(error.cause);
    }
  } catch {
    // A getter or a proxy of the program has thrown. The attempt fails like any other.
  }
  return errors.slice(0, maxCauses);
}

/** Whether the handler has chosen anything. Its failure is then no surprise. */
export function chosen(next: NextAttempt): boolean {
  return next.dropped || next.delayMs > 0;
}
