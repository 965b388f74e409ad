import type { PostSet } from "../base/posts.js";
import type { AetherError } from "../errors.js";
import { invalid } from "../options.js";
import type { Outbox } from "../outbox.js";
import type { Outgoing } from "../send.js";

/** Queues a send, and resolves with its message id once it has room. A later failure goes to `failed`, and to `posts`. */
export function post(outbox: Outbox, send: Outgoing, signal: AbortSignal | undefined, posts: PostSet, failed: (error: AetherError) => void): Promise<string> {
  if (send.frame.tracking) throw invalid("a post has no receipt, so it cannot wait for receivers");
  const messageId: string = send.frame.messageId;
  return new Promise((resolve: (id: string) => void, reject: (error: AetherError) => void): void => {
    let returned: boolean = false;
    const admitted = (): void => {
      returned = true;
      resolve(messageId);
    };
    const report = (error: AetherError): AetherError | undefined => {
      if (!returned) return void reject(error);
      failed(error);
      return error;
    };
    posts.add(outbox.send({ ...send, admitted }, signal).then((): undefined => undefined, report));
  });
}
