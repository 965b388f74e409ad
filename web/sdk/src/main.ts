// The main function of a program that serves one handler.
import * as known from "./base/known.js";
import type { StateChange } from "./connection.js";
import { processOptions } from "./connection/launch.js";
import type { ConnectOptions } from "./options.js";
import { invalid } from "./options.js";
import type { Session } from "./session.js";
import { connect } from "./session.js";
import type { TaskHandler } from "./tasks/run.js";
import type { CallHandler } from "./worker/call.js";
import type { ServeOptions } from "./worker/serve.js";

/** The options of {@link run}. */
export interface RunOptions extends ServeOptions {
  /** By default, the session uses the environment that `gateway run` has set. */
  connect?: ConnectOptions;
  /** Sets {@link ConnectOptions.waitForLog}. */
  waitForLog?: boolean;
  /** Sets {@link ConnectOptions.closeTimeoutMs}. */
  closeTimeoutMs?: number;
  /** Goes to `serveTasks`. A worker that has one needs no handler of calls. */
  taskHandler?: TaskHandler;
}

/**
 * Connects, and serves a handler with the defaults `resumable: true` and `onError: "hold"`. It resolves after SIGTERM, when
 * the running steps have ended. It rejects with the permanent failure that ends the session.
 */
export async function run(handler: CallHandler | undefined, options: RunOptions = {}): Promise<void> {
  known.check(options, { ...known.serveOptions, connect: known.connectOptions, waitForLog: 0, closeTimeoutMs: 0, taskHandler: 0 });
  const { connect: where, waitForLog, closeTimeoutMs, taskHandler, ...serving } = options;
  const [serveOption] = Object.keys(serving);
  if (!handler && serveOption) throw invalid(`the option ${serveOption} needs a handler of calls`);
  if (!handler && !taskHandler) throw invalid("run needs a handler or a taskHandler");
  const { resumable = true, onError = resumable || options.strict ? "hold" : "fail", ...others } = serving;
  const session: Session = await connect({ ...(where ?? processOptions()), ...(waitForLog !== undefined && { waitForLog }), ...(closeTimeoutMs !== undefined && { closeTimeoutMs }) });
  const closed = new Promise<StateChange>((resolve) => {
    session.on("state", (change: StateChange): void => {
      if (change.state === "closed") resolve(change);
    });
  });
  try {
    if (taskHandler) session.serveTasks(taskHandler);
    if (handler) await session.serve(handler, { ...others, resumable, onError });
    const { error } = await closed;
    if (error && error.code !== "CLIENT_CLOSED") throw error;
  } finally {
    await session.close();
  }
}
