/** Removes a listener. */
export type Unsubscribe = () => void;

/** Listeners by name of event. A listener that throws does not keep others from being called. */
export class Emitter<Events extends object> {
  readonly #listeners = new Map<keyof Events, Set<(event: never) => void>>();

  constructor(private readonly failed: (reason: unknown) => void) {}

  on<K extends keyof Events>(name: K, listener: (event: Events[K]) => void): Unsubscribe {
    let set = this.#listeners.get(name);
    if (!set) this.#listeners.set(name, (set = new Set()));
    // The same function twice is two listeners.
    const own = (event: Events[K]) => listener(event);
    set.add(own as (event: never) => void);
    return () => set.delete(own as (event: never) => void);
  }

  /** Whether an event has a listener. */
  has(name: keyof Events): boolean {
    return (this.#listeners.get(name)?.size ?? 0) > 0;
  }

  emit<K extends keyof Events>(name: K, event: Events[K]): void {
    for (const listener of [...(this.#listeners.get(name) ?? [])]) {
      try {
        // A listener may be async all the same.
        const result: unknown = (listener as (event: Events[K]) => unknown)(event);
        if (result instanceof Promise) result.catch(this.failed);
      } catch (e) {
        this.failed(e);
      }
    }
  }
}

/** A promise with its ends outside. */
export interface Deferred<T> {
  promise: Promise<T>;
  resolve(value: T): void;
  reject(reason: unknown): void;
}

/** Makes a {@link Deferred}, whose rejection may go unheard. */
export function deferred<T>(): Deferred<T> {
  let resolve!: (value: T) => void;
  let reject!: (reason: unknown) => void;
  const promise = new Promise<T>((a, b) => {
    resolve = a;
    reject = b;
  });
  promise.catch(() => undefined);
  return { promise, resolve, reject };
}

/** Wakes a loop that waits for a change. A wake without a waiter is dropped, so the loop checks its state first. */
export class Waker {
  #waiting: (() => void) | undefined;

  readonly wake = (): void => this.#waiting?.();

  /** Resolves at the next wake. One loop may wait at a time. */
  next(): Promise<void> {
    return new Promise((resolve) => (this.#waiting = resolve));
  }
}
