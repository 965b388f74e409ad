// The gateway throttles a send that its log has failed. The outbox retries it as it does any throttled
// send, but with the limits of this file.
import { AetherError } from "../errors.js";
import type { Outgoing } from "../send.js";

/** How long a send that waits for the log does so, unless it has a timeout. */
export const outageLimitMs: number = 120_000;
/** How often the outbox checks the limits during an outage. */
export const outageTickMs: number = 100;
/** Ends any other send, counted from its call. The gateway answers within 5 s, and the manual promises 6 s. */
const briefLimitMs: number = 5500;
/** Replaces that for a tracked send, and leaves the gateway its five seconds. */
const trackedLimitMs: number = 800;
/** The gateway recognises a retry for ten minutes. */
const retryWindowMs: number = 9 * 60_000;
const reason: string = "log_unavailable";

/** A send that an outage may delay. */
export interface Delayed extends Outgoing {
  /** How many copies were handed to a gateway, which may have stored them. */
  tried: number;
  calledAt: number;
  /** When an outage first delayed it. */
  outageSince?: number;
}

export function isOutage(error: AetherError): boolean {
  return error.details["reason"] === reason;
}

/** Whether a send has used up its time for an outage. */
export function outwaited(send: Delayed, now: number): boolean {
  const age: number = now - send.calledAt;
  if (!send.waitsForLog) return age >= (send.frame.tracking ? trackedLimitMs : briefLimitMs);
  if (send.tried > 0 && age > retryWindowMs) return true;
  return !send.hasTimeout && now - (send.outageSince ?? now) >= outageLimitMs;
}

/** The error of a send that stops waiting for the log. */
export function outageError(send: Delayed): AetherError {
  const details: Record<string, string> = { reason, topic: send.frame.targetTopic, message_id: send.frame.messageId };
  if (send.tried === 0) return new AetherError("ERR_UNAVAILABLE", "the log is unavailable; the message is not stored", { retryable: true, details });
  return new AetherError("ERR_PUBLISH_FAILED", "the log did not confirm the message in time; retry with the same messageId", { retryable: true, details });
}
