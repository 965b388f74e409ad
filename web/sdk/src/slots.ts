/** A semaphore that serves its waiters in order. */
export class Slots {
  readonly #waiting = new Set<(acquired: boolean) => void>();
  #closed: boolean = false;

  constructor(private free: number) {}

  /** Waits for a slot. It resolves with false if `signal` aborts or {@link close} is called first. */
  acquire(signal: AbortSignal): Promise<boolean> {
    if (this.#closed || signal.aborted) return Promise.resolve(false);
    if (this.free > 0) {
      this.free--;
      return Promise.resolve(true);
    }
    return new Promise((resolve): void => {
      const abort = (): void => done(false);
      const done = (acquired: boolean): void => {
        this.#waiting.delete(done);
        signal.removeEventListener("abort", abort);
        resolve(acquired);
      };
      this.#waiting.add(done);
      signal.addEventListener("abort", abort);
    });
  }

  release(): void {
    const [next] = this.#waiting;
    if (next) next(true);
    else this.free++;
  }

  /** Grants no further slot. */
  close(): void {
    this.#closed = true;
    for (const done of this.#waiting) done(false);
  }
}
