import { AetherError } from "../errors.js";
import { invalid } from "../options.js";
import type { Outbox } from "../outbox.js";
import type { Outgoing, Receipt } from "../send.js";

/** Queues a send, and resolves with its message id once it has room. A later failure goes to `failed`. */
export function post(outbox: Outbox, send: Outgoing, signal: AbortSignal | undefined, failed: (error: AetherError) => void): Promise<string> {
  if (send.frame.tracking) throw invalid("a post has no receipt, so it cannot wait for receivers");
  const messageId: string = send.frame.messageId;
  return new Promise((resolve: (id: string) => void, reject: (error: AetherError) => void): void => {
    let report: (error: AetherError) => void = reject;
    const admitted = (): void => {
      report = failed;
      resolve(messageId);
    };
    const stored = (receipt: Receipt): void => {
      if (receipt.noConsumers) report(new AetherError("ERR_NOT_FOUND", "the pool has no worker and is not durable", { messageId, details: { reason: "no_consumers" } }));
    };
    outbox.send({ ...send, admitted }, signal).then(stored, (error: AetherError): void => report(error));
  });
}
