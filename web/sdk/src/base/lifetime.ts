/** A promise that never settles. The garbage collector removes it together with the code that awaits it. */
export function never(): Promise<never> {
  return new Promise((): void => undefined);
}

/** A signal that ends with a {@link Lifetime}. */
export interface Branch {
  signal: AbortSignal;
  abort(reason: unknown): void;
  /** Detaches the signal. */
  done(): void;
}

/** An abort signal for many concurrent operations. Each gets a branch, because Node warns of more than ten listeners. */
export class Lifetime {
  readonly #controller: AbortController = new AbortController();
  readonly #branches = new Set<AbortController>();

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  abort(reason: unknown): void {
    this.#controller.abort(reason);
    for (const branch of this.#branches) branch.abort(reason);
  }

  /** Resolves when the signal has aborted. */
  async ended(): Promise<void> {
    if (!this.signal.aborted) await new Promise((resolve) => this.signal.addEventListener("abort", resolve));
  }

  /** Returns a signal that aborts with this lifetime, or with `other`. */
  branch(other?: AbortSignal): Branch {
    const own: AbortController = new AbortController();
    const abort = (): void => own.abort(other?.reason);
    if (this.signal.aborted) own.abort(this.signal.reason);
    if (other?.aborted) abort();
    other?.addEventListener("abort", abort);
    this.#branches.add(own);
    return {
      signal: own.signal,
      abort: (reason: unknown): void => own.abort(reason),
      done: (): void => {
        other?.removeEventListener("abort", abort);
        this.#branches.delete(own);
      },
    };
  }
}
