import type { Clock } from "../clock.js";
import { sleep } from "../clock.js";
import { AetherError } from "../errors.js";
import type { Receipt, SendOptions } from "../send.js";

const retryMs: number = 1000;
const patienceMs: number = 60_000;

/** Sends a reply, and waits out an outage of the log, because a handler that fails runs again. */
export async function sendReply(clock: Clock, options: SendOptions, send: (options: SendOptions) => Promise<Receipt>): Promise<Receipt> {
  const began: number = clock.now();
  const next: SendOptions = { ...options };
  for (;;) {
    try {
      return await send(next);
    } catch (e) {
      if (!(e instanceof AetherError) || !["ERR_UNAVAILABLE", "ERR_PUBLISH_FAILED"].includes(e.code)) throw e;
      const spent: number = Math.ceil(clock.now() - began) + retryMs;
      if (!e.retryable || !e.messageId || options.failFast || spent >= Math.min(options.timeoutMs ?? patienceMs, patienceMs)) throw e;
      next.messageId ??= e.messageId;
      if (options.timeoutMs !== undefined) next.timeoutMs = options.timeoutMs - spent;
      await sleep(clock, retryMs, options.signal);
    }
  }
}
