import { messageOf } from "./errors.js";

class RetryAfterError extends Error {
  override readonly name: string = "RetryAfterError";

  constructor(
    cause: unknown,
    readonly delayMs: number,
  ) {
    super(messageOf(cause), { cause });
  }
}

/**
 * Wraps a handler's error to set the delay before the next attempt, for example the Retry-After of an HTTP 429
 * response: `throw retryAfter(error, 5000)`. The delay is capped at one hour; 0 or less leaves it to the gateway's
 * backoff. The attempt counts as failed.
 */
export function retryAfter(error: unknown, delayMs: number): Error {
  return new RetryAfterError(error, delayMs);
}

/** How many causes of an error are searched; a chain of causes may be a cycle. */
const maxCauses: number = 16;

/** The delay that {@link retryAfter} gave to an error or to one of its causes, or 0. */
export function delayOf(error: unknown): number {
  for (let depth: number = 0; error instanceof Error && depth < maxCauses; depth++, error = error.cause) {
    if (error instanceof RetryAfterError) return error.delayMs;
  }
  return 0;
}
