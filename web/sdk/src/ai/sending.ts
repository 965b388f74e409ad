// A chat has two states for a message without an answer: it is pending, or it has failed and is not sent.
// So a send can fail only before it begins, and never ends with an unknown outcome, after which a retry could repeat it.
import type { CallOptions } from "../calls.js";
import { AetherError } from "../errors.js";
import type { Unsubscribe } from "../events.js";
import type { Session } from "../session.js";

/** How long a send waits for a connection before it begins. */
const maxOfflineMs: number = 30_000;

/** Keeps a send that has begun pending across reconnects, until the gateway responds or the session ends. It is the longest timeout of a timer. */
export const untilResponse: CallOptions = { timeoutMs: 2 ** 31 - 1 };

/** Waits while the session reconnects, and throws CLIENT_NOT_SENT if that takes too long. */
export async function whenOnline(session: Session): Promise<void> {
  if (session.state !== "reconnecting") return;
  let unsubscribe: Unsubscribe | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    await new Promise<void>((resolve, reject): void => {
      timer = setTimeout(reject, maxOfflineMs, new AetherError("CLIENT_NOT_SENT", "the chat is offline, so nothing was sent", { retryable: true }));
      unsubscribe = session.on("state", (): void => {
        if (session.state !== "reconnecting") resolve();
      });
    });
  } finally {
    clearTimeout(timer);
    unsubscribe?.();
  }
}
