/** The part of Node's `process` that this file uses. */
interface Process {
  pid: number;
  kill(pid: number, signal: string): unknown;
  listenerCount(signal: string): number;
  prependOnceListener(signal: string, listener: () => void): unknown;
  removeListener(signal: string, listener: () => void): unknown;
}

/** How long a drained program has to exit by itself. */
const exitMs: number = 1000;

const drains = new Set<() => Promise<void>>();

function nodeProcess(): Process | undefined {
  const { process } = globalThis as { process?: Process };
  return typeof process?.kill === "function" ? process : undefined;
}

/**
 * Delays the effect of SIGTERM until `drain` has resolved, unless the program listens to that signal. A second SIGTERM
 * takes effect at once. It does nothing in a browser. The result undoes it.
 */
export function onSigterm(drain: () => Promise<void>): () => void {
  // As the first listener, it still sees those that `once` added, and later ones do not see it.
  if (drains.size === 0) nodeProcess()?.prependOnceListener("SIGTERM", terminate);
  drains.add(drain);
  return (): void => {
    if (drains.delete(drain) && drains.size === 0) nodeProcess()?.removeListener("SIGTERM", terminate);
  };
}

function terminate(): void {
  const process: Process | undefined = nodeProcess();
  if (!process || process.listenerCount("SIGTERM") > 0) return;
  void Promise.allSettled([...drains].map((drain: () => Promise<void>): Promise<void> => drain())).then((): void => {
    const timer = setTimeout((): unknown => process.kill(process.pid, "SIGTERM"), exitMs) as { unref?(): void };
    timer.unref?.();
  });
}
