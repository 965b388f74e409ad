import type { Lifetime } from "./lifetime.js";
import type { TraceStorage } from "./trace.js";
import { keepTracesIn } from "./trace.js";

/** The run of a handler to which running code belongs. */
export interface Place {
  run: { readonly over: boolean; readonly life: Lifetime };
}

/** The part of AsyncLocalStorage that the SDK uses. */
export interface AsyncStorage<P extends Place = Place> {
  run<T>(place: P | undefined, f: () => T): T;
  getStore(): P | undefined;
}

interface AsyncHooks {
  AsyncLocalStorage?: new () => AsyncStorage & TraceStorage;
}

interface Runtime extends AsyncHooks {
  process?: { versions?: { node?: string }; getBuiltinModule?(name: string): AsyncHooks };
}

let shared: Promise<AsyncStorage | undefined> | undefined;

/** Returns the process's storage, or undefined in a browser. Sessions share it, because each instance slows every promise. */
export function asyncStorage(): Promise<AsyncStorage | undefined> {
  shared ??= load("node:async_hooks").then(
    ({ AsyncLocalStorage }: AsyncHooks): AsyncStorage | undefined => {
      if (!AsyncLocalStorage) return undefined;
      keepTracesIn(new AsyncLocalStorage());
      return new AsyncLocalStorage();
    },
    (): undefined => undefined,
  );
  return shared;
}

/** The name is a parameter, so that bundlers do not resolve it. Node has getBuiltinModule from 20.16 on. */
async function load(name: string): Promise<AsyncHooks> {
  const runtime = globalThis as Runtime;
  if (!runtime.process?.versions?.node) return runtime;
  return runtime.process.getBuiltinModule?.(name) ?? import(/* webpackIgnore: true */ /* @vite-ignore */ name);
}

/** Stands in for AsyncLocalStorage. It knows the place only until the function's first await. */
export class SyncStorage implements AsyncStorage {
  #place: Place | undefined;

  run<T>(place: Place | undefined, f: () => T): T {
    const outer: Place | undefined = this.#place;
    this.#place = place;
    try {
      return f();
    } finally {
      this.#place = outer;
    }
  }

  getStore(): Place | undefined {
    return this.#place;
  }
}
