import { ConnectError } from "@connectrpc/connect";
import { AetherError, statusError } from "../errors.js";

/** The trailer that a gateway adds to its errors. */
const errorMark: string = "aether-gateway";

/**
 * Returns a retryable error in place of a terminal one that the gateway did not send, and otherwise undefined. It is for
 * the time after a first session, when the URL is known to be right.
 */
export function foreignError(reason: unknown): AetherError | undefined {
  if (reason instanceof AetherError || !statusError(reason).terminal) return undefined;
  const e: ConnectError = ConnectError.from(reason);
  if (e.metadata.has(errorMark)) return undefined;
  return new AetherError("CLIENT_CONNECTION", `no gateway responded: ${e.rawMessage}`, { retryable: true, cause: reason });
}
