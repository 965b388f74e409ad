import type { Lifetime } from "./lifetime.js";
import type { PostStorage } from "./posts.js";
import { keepPostsIn } from "./posts.js";
import type { TraceStorage } from "./trace.js";
import { keepTracesIn } from "./trace.js";
import type { WorkStorage } from "./work.js";
import { keepWorkIn } from "./work.js";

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
  AsyncLocalStorage?: new () => AsyncStorage & TraceStorage & PostStorage & WorkStorage;
}

interface Runtime {
  process?: { versions?: { node?: string }; getBuiltinModule?(name: string): unknown };
}

let shared: Promise<AsyncStorage | undefined> | undefined;

/** Returns the process's storage, or undefined in a browser. Sessions share it, because each instance slows every promise. */
export function asyncStorage(): Promise<AsyncStorage | undefined> {
  shared ??= load<AsyncHooks>("node:async_hooks").then(
    ({ AsyncLocalStorage }: AsyncHooks): AsyncStorage | undefined => {
      if (!AsyncLocalStorage) return undefined;
      keepTracesIn(new AsyncLocalStorage());
      keepPostsIn(new AsyncLocalStorage());
      keepWorkIn(new AsyncLocalStorage());
      return new AsyncLocalStorage();
    },
    (): undefined => undefined,
  );
  return shared;
}

/**
 * Returns a module of Node, and elsewhere the global object. The name is a parameter, so that bundlers do not resolve it.
 * Node has getBuiltinModule from 20.16 on.
 */
export async function load<Module>(name: string): Promise<Partial<Module>> {
  const { process } = globalThis as Runtime;
  if (!process?.versions?.node) return globalThis as object;
  return process.getBuiltinModule?.(name) ?? import(/* webpackIgnore: true */ /* @vite-ignore */ name);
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
