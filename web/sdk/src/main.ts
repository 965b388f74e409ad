// The main function of a program that serves one handler.
import type { StateChange } from "./connection.js";
import type { ConnectOptions } from "./options.js";
import type { Session } from "./session.js";
import { connect } from "./session.js";
import type { CallHandler } from "./worker/call.js";
import type { ServeOptions } from "./worker/serve.js";

/** The options of {@link run}. */
export interface RunOptions extends ServeOptions {
  /** By default, the session uses the environment that `gateway run` has set. */
  connect?: ConnectOptions;
}

/**
 * Connects, and serves a handler with the defaults `strict: true` and `onError: "hold"`. It resolves after SIGTERM, when
 * the running steps have ended. It rejects with the permanent failure that ends the session.
 */
export async function run(handler: CallHandler, options: RunOptions = {}): Promise<void> {
  const { connect: where, strict = options.resumable ?? true, onError = strict ? "hold" : "fail", ...others } = options;
  const session: Session = await (where ? connect(where) : connect());
  const closed = new Promise<StateChange>((resolve) => {
    session.on("state", (change: StateChange): void => {
      if (change.state === "closed") resolve(change);
    });
  });
  try {
    await session.serve(handler, { ...others, strict, onError });
    const { error } = await closed;
    if (error && error.code !== "CLIENT_CLOSED") throw error;
  } finally {
    await session.close();
  }
}
