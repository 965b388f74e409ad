// Carries the W3C trace context of a handler to what it sends and creates.

/** The part of AsyncLocalStorage that holds a trace context. */
export interface TraceStorage {
  run<T>(traceparent: string, f: () => T): T;
  getStore(): string | undefined;
}

/** Matches the part of a trace context that all its versions have. */
const form: RegExp = /^[\da-f]{2}-[\da-f]{32}-[\da-f]{16}-[\da-f]{2}/;

let storage: TraceStorage | undefined;

/** Sets the process's storage. A browser has none, so its handlers continue no trace. */
export function keepTracesIn(own: TraceStorage): void {
  storage = own;
}

/** Returns the trace context of the running handler, or "". */
export function currentTrace(): string {
  return storage?.getStore() ?? "";
}

/** Runs a handler in a trace, or in none if the context is malformed. The storage slows every promise once it has run, so it runs only for a change. */
export function inTrace<T>(traceparent: string | undefined, handler: () => T): T {
  const valid: string = (traceparent && form.exec(traceparent)?.[0]) || "";
  return storage && valid !== currentTrace() ? storage.run(valid, handler) : handler();
}
